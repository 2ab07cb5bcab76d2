//! The page of a scenario without a story, until the program takes it over.

use lockscope_documents::prose::{said, tag};
use lockscope_lesson::Lesson;

use crate::pages::opening::{loading, trouble_note};
use crate::pages::static_page::{Shell, document, header};

const NO_SCRIPTS: &str = "This page needs JavaScript. The lessons open without it.";

/// The sandbox's page.
pub fn sandbox_page(sandbox: &Lesson, shell: &Shell<'_>) -> String {
    scenario_page(sandbox, shell)
}

pub fn scenario_page(scenario: &Lesson, shell: &Shell<'_>) -> String {
    let parts = [
        said("h1", "", &scenario.title),
        said("p", "", &scenario.hook),
        loading().with("class", "needs-script"),
        said("noscript", "", NO_SCRIPTS),
        trouble_note(),
    ];
    let static_part = tag("div", "static-part", [header(shell), tag("main", "shell", parts)]);
    let app = tag("div", "", []).with("id", "app").with("hidden", "");
    document(shell, &scenario.title, &scenario.hook, [static_part, app])
}
