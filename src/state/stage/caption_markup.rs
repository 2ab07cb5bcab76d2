//! The caption as HTML, for the stage, its still picture and the slides.

use lockscope_cluster::Caption;
use lockscope_diagram::{Element, tag};
use lockscope_narrate::Tone;

use crate::State;

/// The caption, in which each client's letter has its hue.
pub fn caption_markup(state: &State, caption: &Caption, prompt: &str) -> Element {
    let (cluster, Caption { tone, title, text }) = (state.show().cluster(), caption);
    let tone = match tone {
        Tone::Calm => "calm",
        Tone::Near => "near",
        Tone::Harm => "harm",
        Tone::Fenced => "fenced",
    };
    let line = |name, words: &str| tag(name, "", cluster.with_hues(&with_unbroken_seconds(words)));
    let lines = [line("strong", title), line("span", &format!("{text} ")), line("b", prompt)];
    tag("p", "caption-text", lines).with("data-tone", tone)
}

/// Keeps a line from breaking between a number and its `s`.
fn with_unbroken_seconds(words: &str) -> String {
    let mut kept = String::new();
    for word in words.split(' ') {
        let is_unit = word.trim_end_matches(['.', ',', ':']) == "s";
        let space = if is_unit { "\u{a0}" } else { " " };
        kept.extend([if kept.is_empty() { "" } else { space }, word]);
    }
    kept
}
