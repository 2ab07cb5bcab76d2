//! Small pieces of HTML.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::Micros;
use lockscope_diagram::{Element, hue_class, tag, text_tag};
use lockscope_narrate::isolated;
use lockscope_narrate::short_name;

use crate::hand::Act;

pub const DIAL: &str = "M10 2a8 8 0 1 0 .01 0z";
pub const TICK: &str = "M4 10.5 8 15l8-10";
pub const MORE: &str = "M5.5 8 10 12.5 14.5 8";
pub const MAIL: &str = "M2.5 4.5h15v11h-15zM2.5 5 10 11l7.5-6";
pub const QUEUE: &str = "M2 6h16M2 14h16M7 6v8M11 6v8M15 6v8";
pub const SCISSORS: &str =
    "M6.5 7.5 19 15M6.5 12.5 19 5M6.5 7.5a2.7 2.7 0 1 0-.1.1M6.5 12.5a2.7 2.7 0 1 1-.1-.1";

pub fn words(class: &str, text: &str) -> Element {
    text_tag("span", class, isolated(text))
}

/// Words that the browser may translate.
pub fn sentence(class: &str, text: &str) -> Element {
    words(class, text).with("translate", "yes")
}

/// The same with code, which a translator leaves as it is. A translator may reorder the pieces, so
/// the key makes the page replace them all when the words change.
pub fn sentence_with_code(text: &str) -> Element {
    tag("span", "", with_code(&isolated(text))).with("translate", "yes").with("data-key", text)
}

/// Backticks enclose code.
pub fn with_code(text: &str) -> impl Iterator<Item = Element> {
    let pieces = text.split('`').zip(["span", "code"].into_iter().cycle());
    pieces.filter(|(text, _)| !text.is_empty()).map(|(text, kind)| text_tag(kind, "", text))
}

/// Words for a screen reader only.
pub fn aloud(text: &str) -> Element {
    words("aloud", text)
}

/// An empty element. It keeps the place of one that comes and goes, so that its siblings stay the
/// same elements and keep the focus.
pub fn nothing() -> Element {
    Element::new("span").with("hidden", "")
}

pub fn icon(path: &str) -> Element {
    let svg = tag("svg", "symbol", [Element::new("path").with("d", path)]);
    svg.with("viewBox", "0 0 20 20").with("aria-hidden", "true")
}

/// A button. `stop` names it for the keyboard, and stays the same when its act changes.
pub fn button(class: &str, act: Act, stop: &str, name: &str, content: Vec<Element>) -> Element {
    let button = tag("button", class, content).with("type", "button").with("data-stop", stop);
    button.with("aria-label", name).with("title", name).with("data-act", act.text())
}

/// `7.2 s`. It rounds up, so that nothing has expired while it still shows time.
pub fn seconds(span: Micros) -> String {
    let tenths = span.0.div_ceil(100_000);
    match tenths {
        0..1_000 => format!("{}.{}\u{a0}s", tenths / 10, tenths % 10),
        1_000..72_000 => format!("{}\u{a0}s", tenths / 10),
        _ => format!("{}\u{a0}h", tenths / 36_000),
    }
}

/// Thousandths as a CSS percentage.
pub fn percent(thousandths: u64) -> String {
    format!("{}.{}%", thousandths / 10, thousandths % 10)
}

/// Class names with a space after them, if it applies.
pub fn when(applies: bool, class: &'static str) -> &'static str {
    if applies { class } else { "" }
}

/// Words in which each client's letter has its hue.
pub fn with_hues(run: &Run, text: &str) -> Vec<Element> {
    let plain = |text: &str| Element { text: isolated(text), ..Element::new("") };
    let (mut parts, mut rest) = (Vec::new(), String::new());
    for piece in text.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphanumeric());
        let mut clients = run.names().of_kind(NodeKind::Client).filter(|_| word.len() == 1);
        match clients.find(|client| short_name(run, *client) == word) {
            Some(client) => {
                let class = format!("letter {}", hue_class(run, client));
                let letter = words(&class, word).with("translate", "no");
                parts.extend([plain(&std::mem::take(&mut rest)), letter]);
                rest += &piece[word.len()..];
            }
            None => rest += piece,
        }
    }
    parts.push(plain(&rest));
    parts
}
