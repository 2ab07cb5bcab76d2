//! Renders a lesson's real-server exercises as a document section.

use lockscope_diagram::Element;
use lockscope_lesson::{Lesson, RealServer};

use super::markup;
use super::prose::{tag, text_tag};

const MACHINE: &str = "Do it on your machine";
const NEEDS: &str = "You need: ";

/// The commands to type, each followed by its output and a remark.
pub fn shell_lines(server: &RealServer) -> Element {
    let line = |typed: &lockscope_lesson::Typed| {
        let prints = typed.prints.as_ref().map(|p| text_tag("samp", "", format!("\n{}", p.text)));
        let note =
            typed.note.as_ref().map(|note| text_tag("span", "remark", format!("   # {note}")));
        let end = text_tag("span", "", "\n");
        [Some(text_tag("code", "", &typed.text.text)), prints, note, Some(end)]
            .into_iter()
            .flatten()
    };
    tag("pre", "machine", server.lines.iter().flat_map(line))
}

/// The section with all real-server exercises of a lesson.
pub fn section(lesson: &Lesson) -> Option<Element> {
    let each = |server: &RealServer| {
        [
            text_tag("h3", "", &server.title),
            text_tag("p", "quiet", format!("{}{}", NEEDS, server.needs)),
            shell_lines(server),
        ]
    };
    let all = lesson.machines.iter().flat_map(each);
    (!lesson.machines.is_empty()).then(|| markup::section("", MACHINE, all))
}
