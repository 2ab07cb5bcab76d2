//! The top of a lesson's page: its first slide, which stands until the program takes the page over.

use lockscope_diagram::Element;
use lockscope_documents::prose::{Prose, plain, tag, text_tag};
use lockscope_lesson::{Block, Lesson};

use super::elements::{button, link};
use super::still_frame::StillFrame;

const LOADING: &str = "Loading the simulation…";
const PRESSED: &str = "The lesson goes on as soon as the simulation has loaded.";
const READ: &str = "Read as one page";
const TRY_AGAIN: &str = "Try again";

/// A lesson's first slide.
#[derive(Debug)]
pub struct Opening<'l> {
    /// The hook, if the slide shows it.
    pub hook: Option<&'l str>,
    /// The introduction, and the words of the first part. Either may be empty.
    pub blocks: [&'l [Block]; 2],
    /// What the main button says.
    pub button: String,
    /// The pictures. The page fits them to any size.
    pub pictures: Element,
}

/// The slide, with the download's progress on its main button.
pub(super) fn first_screen(lesson: &Lesson, opening: &Opening<'_>) -> Element {
    let prose = Prose { lesson, links: false };
    let blocks = opening.blocks.iter().filter(|blocks| !blocks.is_empty());
    let slide = tag("section", "slide", [text_tag("h1", "", &lesson.title)])
        .holding(opening.hook.map(|hook| text_tag("p", "hook", hook)))
        .holding(blocks.map(|blocks| tag("div", "prose", prose.blocks(blocks))));
    let read = link(READ, "#read");
    let frame = StillFrame {
        top: vec![tag("div", "words-head", [read])],
        body: vec![slide],
        options: Vec::new(),
        foot: first_press(&opening.button).into_iter().chain([loading()]).collect(),
        pictures: opening.pictures.clone(),
        caption: None,
        steps: None,
    };
    tag("div", "opening", [tag("main", "stage-frame has-story is-bare", frame.regions())])
}

/// The main button, and the note that a press opens. That needs no script, so no press comes too
/// early. `static/boot.js` tells the program whether the note is open.
fn first_press(label: &str) -> [Element; 2] {
    let button = button("main-button primary", label);
    let note = text_tag("p", "aloud", PRESSED).with("id", "pressed").with("popover", "manual");
    let button = button.with("popovertarget", "pressed").with("popovertargetaction", "show");
    [note.with("role", "status"), button]
}

/// The download's progress, which `static/loader.js` keeps up to date.
pub(super) fn loading() -> Element {
    let label = text_tag("label", "", LOADING).with("for", "loading-progress");
    let progress = Element::new("progress").with("id", "loading-progress").with("max", 1);
    tag("div", "", [progress.with("value", 0), label.with("id", "loading-words")])
        .with("id", "loading")
}

/// The note in which `static/loader.js` explains a failed start.
pub(super) fn trouble_note() -> Element {
    let problem = tag("p", "", []).with("id", "loading-problem").with("role", "alert");
    let retry = tag("button", "plain", [plain(TRY_AGAIN)]).with("type", "button");
    let note = tag("div", "note screen", [problem, retry.with("id", "loading-retry")]);
    note.with("id", "loading-trouble").with("hidden", "")
}
