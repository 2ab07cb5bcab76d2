//! Reads a cluster's markup as a learner does.

use std::rc::Rc;

use lockscope_cluster::{Act, Cluster, Moment, Options};
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_diagram::Element;

use crate::playground::learner::parsed;
use crate::support::lines;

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

pub fn with_class<'e>(element: &'e Element, class: &str) -> Vec<&'e Element> {
    let has_class = |classes: &str| classes.split(' ').any(|name| name == class);
    let mut all = descendants(element);
    all.retain(|part| attribute(part, "class").is_some_and(has_class));
    all
}

/// The clients of this edition start together, so their calls overlap.
const FILE: &str = include_str!("../../../lessons/earlier/playground-3.toml");

/// A tab of the start page, with further edits.
pub fn tab(variant: &str, edits: &str) -> Cluster {
    Cluster::of(Rc::new(Run::of(parsed(FILE).compile(variant, &lines(edits)).expect("it runs"))))
}

pub fn moment_at(cluster: &Cluster, time: &str) -> Moment {
    Moment::at(cluster.run(), Micros::parse(time).expect(time))
}

pub fn cards_at(cluster: &Cluster, time: &str) -> String {
    text(&cluster.picture(moment_at(cluster, time), &Options::default()))
}

pub fn caption_at(cluster: &Cluster, time: &str) -> String {
    let caption = cluster.caption(moment_at(cluster, time));
    format!("{} {}", caption.title, caption.text)
}

#[track_caller]
pub fn has(text: &str, part: &str) {
    assert!(text.contains(part), "no “{part}” in: {text}");
}

#[track_caller]
pub fn lacks(text: &str, part: &str) {
    assert!(!text.contains(part), "“{part}” in: {text}");
}
