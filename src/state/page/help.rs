//! The help: what to press, how to read the pictures, and the keys. A lesson shows it in a dialog,
//! and other pages link to it.

use lockscope_diagram::{Element, help_legend, tag, text_tag};

use crate::strings;

/// The help's sections. `heading` is the tag of their titles, such as `h2`.
pub fn sections(heading: &'static str) -> Vec<Element> {
    let title = |words: &str| text_tag(heading, "", words);
    let legend = help_legend().into_iter().map(|(sample, name, meaning)| {
        tag("div", "", [text_tag("dt", "", name).holding(sample), text_tag("dd", "", meaning)])
    });
    let keys = [
        text_tag("summary", "", strings::KEYS_TITLE),
        text_tag("p", "quiet", strings::KEYS_NOTE),
        definitions(strings::KEYS),
        title(strings::LETTERS),
        definitions(strings::LETTER_KEYS),
        title(strings::WORKBENCH_KEYS_TITLE),
        definitions(strings::WORKBENCH_KEYS),
        title(strings::PRESENT_KEYS_TITLE),
        definitions(strings::PRESENT_KEYS),
    ];
    vec![
        title(strings::HOW_TO_READ),
        tag("dl", "pairs", legend),
        title(strings::PRESSES_TITLE),
        definitions(strings::PRESSES),
        tag("details", "keys", keys),
    ]
}

fn definitions(pairs: &[(&str, &str)]) -> Element {
    let rows = pairs.iter().map(|(term, meaning)| {
        tag("div", "", [text_tag("dt", "", *term), text_tag("dd", "", *meaning)])
    });
    tag("dl", "pairs", rows)
}
