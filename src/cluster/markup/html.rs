//! Small pieces of HTML.

use lockscope_core::sim::Micros;
use lockscope_diagram::Element;
use lockscope_narrate::isolated;

use crate::hand::Act;

pub const PADLOCK: &str = "M5 9h10v8H5zM7 9V6a3 3 0 0 1 6 0v3";
pub const PAUSE: &str = "M7 5v10M13 5v10";
pub const PLAY: &str = "M6.5 4.5v11l9-5.5z";
pub const POWER: &str = "M10 3v7M6.2 5.4a6 6 0 1 0 7.6 0";
pub const SERVER: &str = "M3.5 4h13v5h-13zM3.5 11h13v5h-13zM6.5 6.5h.1M6.5 13.5h.1";
pub const DIAL: &str = "M10 2a8 8 0 1 0 .01 0z";
pub const MORE: &str = "M4.5 10h.1M10 10h.1M15.5 10h.1";
pub const SCISSORS: &str =
    "M7.5 12.5 14 3M12.5 12.5 6 3M8 14.5a2.2 2.2 0 1 1-.1-.6M16.4 14.5a2.2 2.2 0 1 1-.1-.6";

pub fn tag(name: &'static str, class: &str, children: Vec<Element>) -> Element {
    let element = Element { children, ..Element::new(name) };
    if class.is_empty() { element } else { set(element, "class", class.trim_end()) }
}

pub fn set(mut element: Element, name: &'static str, value: &str) -> Element {
    element.attributes.push((name, value.into()));
    element
}

pub fn words(class: &str, text: &str) -> Element {
    Element { text: isolated(text), ..tag("span", class, Vec::new()) }
}

/// Words for a screen reader only.
pub fn aloud(text: &str) -> Element {
    words("aloud", text)
}

/// An empty element. It keeps the place of one that comes and goes, so that its siblings stay the
/// same elements and keep the focus.
pub fn nothing() -> Element {
    set(Element::new("span"), "hidden", "")
}

pub fn icon(path: &str) -> Element {
    let svg = tag("svg", "symbol", vec![set(Element::new("path"), "d", path)]);
    set(set(svg, "viewBox", "0 0 20 20"), "aria-hidden", "true")
}

/// A button. `stop` names it for the keyboard, and stays the same when its act changes.
pub fn button(class: &str, act: Act, stop: &str, name: &str, content: Vec<Element>) -> Element {
    let mut button = tag("button", class, content);
    let attributes =
        [("type", "button"), ("data-stop", stop), ("aria-label", name), ("title", name)];
    for (name, value) in attributes {
        button = set(button, name, value);
    }
    set(button, "data-act", &act.text())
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
