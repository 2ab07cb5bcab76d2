//! Keeps a tree of DOM nodes equal to a picture's [`Element`], and touches only what has changed.
//!
//! Yew would first copy the whole tree into its virtual DOM. It also pairs children from the last
//! one on, so one more child makes it rewrite all of its siblings.

use std::collections::VecDeque;
use std::mem::take;

use lockscope_diagram::Element;
use wasm_bindgen::JsCast;
use web_sys::{Document, Node};
use yew::prelude::*;

use super::dom::document;

const SVG: &str = "http://www.w3.org/2000/svg";
/// Tells an element from its siblings as they come and go. The DOM does not get it.
const KEY: &str = "data-key";

/// An element and its DOM node.
pub struct DomTree {
    /// It has given its children to the trees below.
    element: Element,
    pub node: Node,
    children: Vec<DomTree>,
    is_svg: bool,
}

/// The node for an element, which is patched in each render. Its tag must not change.
#[hook]
pub fn use_dom_tree(element: Element) -> Html {
    let kept = use_mut_ref(|| None::<DomTree>);
    let (mut kept, document) = (kept.borrow_mut(), document());
    match (&mut *kept, document) {
        (Some(tree), Some(document)) => tree.patch(element, &document),
        (None, Some(document)) => *kept = DomTree::new(element, false, &document),
        (_, None) => {}
    }
    kept.as_ref().map(|tree| Html::VRef(tree.node.clone())).unwrap_or_default()
}

fn key_of(element: &Element) -> Option<&str> {
    element.attributes.iter().find(|(name, _)| *name == KEY).map(|(_, key)| key.as_str())
}

impl DomTree {
    pub fn new(element: Element, is_in_svg: bool, document: &Document) -> Option<DomTree> {
        let is_svg = is_in_svg || element.tag == "svg";
        let node: Node = match element.tag {
            "" => document.create_text_node("").into(),
            tag if is_svg => document.create_element_ns(Some(SVG), tag).ok()?.into(),
            tag => document.create_element(tag).ok()?.into(),
        };
        let mut tree =
            DomTree { element: Element::new(element.tag), node, children: Vec::new(), is_svg };
        tree.patch(element, document);
        Some(tree)
    }

    /// Turns the node into another element with the same tag.
    pub fn patch(&mut self, mut element: Element, document: &Document) {
        let (old, new) = (&self.element.attributes, &element.attributes);
        if old != new {
            let real = self.node.unchecked_ref::<web_sys::Element>();
            for (name, _) in old.iter().filter(|old| new.iter().all(|new| new.0 != old.0)) {
                let _ = real.remove_attribute(name);
            }
            for (name, value) in new.iter().filter(|new| new.0 != KEY && !old.contains(new)) {
                let _ = real.set_attribute(name, value);
            }
        }
        if self.element.text != element.text {
            // This also removes what a browser's translation has put in the text's place.
            self.node.set_text_content(Some(&element.text));
            self.children.clear();
        }
        self.patch_children(take(&mut element.children), document);
        self.element = element;
    }

    fn patch_children(&mut self, children: Vec<Element>, document: &Document) {
        let mut old = VecDeque::from(take(&mut self.children));
        self.children.reserve_exact(children.len());
        let remove = |gone: DomTree| _ = self.node.remove_child(&gone.node);
        for child in children {
            let key = key_of(&child);
            let has_key = |tree: &DomTree| key_of(&tree.element) == key;
            let place = match key {
                Some(_) => old.iter().position(has_key),
                None => old.front().filter(|next| has_key(next)).map(|_| 0),
            };
            old.drain(..place.unwrap_or(0)).for_each(remove);
            match place.and_then(|_| old.pop_front()) {
                Some(mut same) if same.element.tag == child.tag => {
                    same.patch(child, document);
                    self.children.push(same);
                }
                other => {
                    other.into_iter().for_each(remove);
                    let Some(new) = DomTree::new(child, self.is_svg, document) else { continue };
                    let _ = self.node.insert_before(&new.node, old.front().map(|next| &next.node));
                    self.children.push(new);
                }
            }
        }
        old.into_iter().for_each(remove);
    }
}
