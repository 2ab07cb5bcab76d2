//! The page of a scenario without a story, until the program takes it over.

use lockscope_documents::prose::{tag, text_tag};
use lockscope_lesson::Lesson;

use crate::pages::header::header;
use crate::pages::opening::{loading, trouble_note};
use crate::pages::static_page::{Shell, app, document};

const NO_SCRIPTS: &str = "This page needs JavaScript. The lessons open without it.";

pub fn scenario_page(scenario: &Lesson, shell: &Shell<'_>) -> String {
    program_page(&scenario.title, &scenario.hook, shell)
}

/// A page that has only its title and one paragraph without the program.
pub fn program_page(title: &str, about: &str, shell: &Shell<'_>) -> String {
    let parts = [
        text_tag("h1", "", title),
        text_tag("p", "", about),
        loading().with("class", "needs-script"),
        text_tag("noscript", "", NO_SCRIPTS),
        trouble_note(),
    ];
    let static_part = tag("div", "static-part", [tag("main", "shell", parts)]);
    document(shell, title, about, &header(shell.home, false), [static_part, app()])
}
