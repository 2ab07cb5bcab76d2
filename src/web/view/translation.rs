//! Lets the browser translate the page.
//!
//! A translator replaces text nodes with its own. Yew would go on writing into the old ones, and
//! would panic when it inserts something before one. So `#app` has `translate="no"`, and each text
//! that may be translated gets an element whose key is that text. When the words change, Yew
//! replaces the whole element, and never touches what is inside it.

use std::rc::Rc;

use lockscope_state::page::client_letters::{Piece, pieces};
use yew::prelude::*;
use yew::virtual_dom::{VList, VNode, VTag, VText};

/// The element around a text. Unlike a `span`, it matches no rule of the style sheets.
const WRAPPER: &str = "translated-text";
/// These hold code, a user's own text, or no elements.
const LEFT_ALONE: [&str; 7] = ["code", "pre", "kbd", "bdi", "svg", "select", "textarea"];

/// The view, with all its words open to translation. This does not reach into other components.
pub fn translatable(mut view: Html) -> Html {
    wrap_texts(&mut view);
    view
}

/// Wraps each text below a node, except in code and in elements that set `translate` themselves.
fn wrap_texts(node: &mut VNode) {
    match node {
        VNode::VText(text) if has_word(&text.text) => *node = wrapped(&text.text),
        VNode::VList(list) => {
            let children = Rc::make_mut(list);
            join_texts(children);
            children.iter_mut().for_each(wrap_texts);
        }
        VNode::VTag(tag) if !is_decided(tag) => {
            Rc::make_mut(tag).children_mut().into_iter().for_each(wrap_texts);
        }
        _ => {}
    }
}

fn is_decided(tag: &VTag) -> bool {
    LEFT_ALONE.contains(&tag.tag()) || tag.attributes.iter().any(|(name, _)| name == "translate")
}

/// `7.2 s` has no word, and changes too often for a translator.
fn has_word(text: &str) -> bool {
    text.chars().filter(|letter| letter.is_alphabetic()).nth(1).is_some()
}

/// Moves each run of neighbouring texts into its last one. Neighbours are parts of one sentence. An
/// emptied text keeps its place, because Yew pairs children by their positions.
fn join_texts(children: &mut [VNode]) {
    for index in 1..children.len() {
        if let [VNode::VText(first), VNode::VText(second)] = &mut children[index - 1..=index] {
            second.text = format!("{}{}", std::mem::take(&mut first.text), second.text).into();
        }
    }
}

/// A text in an element that may be translated, except for the clients' letters.
fn wrapped(text: &str) -> VNode {
    let mut wrapper = VTag::new(WRAPPER);
    wrapper.key = Some(text.into());
    wrapper.add_attribute("translate", "yes");
    for piece in pieces(text) {
        wrapper.add_child(match piece {
            Piece::Words(words) => VText::new(words.to_owned()).into(),
            Piece::Client(letter) => {
                html! { <client-letter translate="no">{ letter }</client-letter> }
            }
        });
    }
    // In a list of its own, the key cannot clash with that of an equal text beside it.
    VList::with_children(vec![wrapper.into()], None).into()
}
