//! Builds HTML elements, for the cluster and for the static pages alike.

use super::primitives::Element;

/// An element with a class and children.
pub fn tag(
    name: &'static str,
    class: &str,
    children: impl IntoIterator<Item = Element>,
) -> Element {
    with_class(name, class).holding(children)
}

/// An element with a class and text.
pub fn text_tag(name: &'static str, class: &str, text: impl Into<String>) -> Element {
    Element { text: text.into(), ..with_class(name, class) }
}

fn with_class(name: &'static str, class: &str) -> Element {
    let element = Element::new(name);
    if class.is_empty() { element } else { element.with("class", class.trim_end()) }
}
