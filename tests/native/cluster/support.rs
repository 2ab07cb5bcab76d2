//! Reads a cluster's markup as a learner does.

use lockscope::diagram::Element;
use lockscope_cluster::Act;

/// An element and all below it.
pub fn descendants(element: &Element) -> Vec<&Element> {
    std::iter::once(element).chain(element.children.iter().flat_map(descendants)).collect()
}

pub fn attribute<'e>(element: &'e Element, name: &str) -> Option<&'e str> {
    element.attributes.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_str())
}

/// The name and the act of each button.
pub fn buttons(picture: &Element) -> Vec<(String, Act)> {
    let all = descendants(picture).into_iter().filter(|element| element.tag == "button");
    all.map(|button| {
        let act = attribute(button, "data-act").and_then(Act::parse).expect("a button acts");
        (attribute(button, "aria-label").expect("a button has a name").into(), act)
    })
    .collect()
}

/// All words, those for a screen reader too, with one space between them.
pub fn text(picture: &Element) -> String {
    let words = descendants(picture).into_iter().flat_map(|e| e.text.split_whitespace());
    words.collect::<Vec<_>>().join(" ")
}
