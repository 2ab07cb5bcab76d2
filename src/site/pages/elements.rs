//! Small elements that many pages have.

use lockscope_diagram::{Element, text_tag};

pub fn link(words: impl Into<String>, address: impl ToString) -> Element {
    text_tag("a", "", words).with("href", address)
}

/// A button that submits no form.
pub fn button(class: &str, words: &str) -> Element {
    text_tag("button", class, words).with("type", "button")
}

/// `kind` is the attribute that holds the name, such as `property`.
pub fn meta(kind: &'static str, name: &str, content: &str) -> Element {
    Element::new("meta").with(kind, name).with("content", content)
}
