//! Stands in for each evidence page while `cargo xtask serve` still compiles their code.

use lockscope_documents::prose::{tag, text_tag};

use super::static_page::{Shell, page};

const TITLE: &str = "Evidence";
const WORDS: &str = "This page is not compiled yet. The command “cargo xtask serve” compiles it \
    after the simulation, and it then reloads.";

pub(crate) fn evidence_pending_page(shell: &Shell<'_>) -> String {
    let main =
        tag("main", "handout site", [text_tag("h1", "", TITLE), text_tag("p", "hook", WORDS)]);
    page(shell, TITLE, WORDS, main)
}
