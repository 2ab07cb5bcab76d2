//! The page that says what Lockscope is, and how to report a mistake.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::prose::plain;

use super::elements::{button, link};
use super::report::{self, REPORT};
use super::static_page::{Shell, page};

const TITLE: &str = "About Lockscope";
const WHAT: &str = "Lockscope teaches distributed locks, for interview preparation and for \
    classrooms. Its clients and servers are simulated in your browser, and it sends nothing to anyone.";
const CHECKS: &str = "Every picture is drawn from a simulated run, and assertions check what the \
    lessons say about their runs. The servers are models, and they leave things out. Tests compare \
    most of them with recordings of real servers: see ";
const UNTRIED: &str = "No class has used Lockscope yet.";
const OWN_PROBLEMS: &str = "A problem is one TOML file: the task, the starting code, and right and \
    wrong solutions. Start a course with “lockscope new my-lessons”. Copy a file from \
    lessons/problems in Lockscope’s source to my-lessons/problems, give it a new id, and change it. \
    “lockscope check my-lessons” tests it, and “lockscope build my-lessons --out site” writes a site \
    on which you can set it. In the source, docs/problem-format.md explains each key.";
const HOW_TO_REPORT: &str = "Copy this text, add what is wrong, and send it to whoever runs this \
    site. If the site has a repository, the link “Report a mistake” opens an issue there instead.";

pub fn about_page(shell: &Shell<'_>) -> String {
    let release = format!(
        "This is version {}. It is open source, under the MIT or the Apache 2.0 licence as you prefer, and it contains ",
        env!("CARGO_PKG_VERSION")
    );
    let paragraph = |before: &str, link: Element| tag("p", "", [plain(before), link, plain(".")]);
    let text = text_tag("textarea", "", report::text(""))
        .with("rows", 6)
        .with("aria-labelledby", "report");
    let copy = button("plain needs-script", "Copy").with("aria-live", "polite");
    let parts = [
        text_tag("h1", "", TITLE),
        text_tag("p", "", WHAT),
        paragraph(&release, link("other open-source software", "third-party-notices.txt")),
        text_tag("h2", "", "How it is checked"),
        paragraph(CHECKS, link("the evidence", "evidence/index.html")),
        text_tag("p", "", UNTRIED),
        text_tag("h2", "", "Write your own problem").with("id", "own-problems"),
        text_tag("p", "", OWN_PROBLEMS),
        text_tag("h2", "", REPORT).with("id", "report"),
        text_tag("p", "", HOW_TO_REPORT),
        tag("div", "report-text", [text, copy]),
    ];
    page(shell, TITLE, WHAT, tag("main", "home about", parts))
}
