//! Marks the terms that explain themselves. `static/terms.js` knows them, and shows their meanings.

use std::rc::Rc;

use lockscope_state::State;
use wasm_bindgen::JsCast;
use yew::prelude::*;
use yew::virtual_dom::VNode;

use crate::browser::site::{FoundTerm, find_terms};

/// These react to a press themselves, ask for one, or are no running text.
const LEFT_ALONE: [&str; 9] = ["button", "b", "a", "label", "summary", "legend", "h1", "h2", "pre"];

/// The view, with the first mention of each term marked. This does not reach into other components.
pub fn with_terms(state: &State, view: Html) -> Html {
    with_terms_of(&state.show().run.compiled.scenario.system, view)
}

/// The same for a text about this system.
pub fn with_terms_of(system: &str, mut view: Html) -> Html {
    Marker { system, marked: Vec::new() }.visit(&mut view);
    view
}

struct Marker<'s> {
    system: &'s str,
    marked: Vec<u32>,
}

impl Marker<'_> {
    /// Marks the terms in all running text below a node.
    fn visit(&mut self, node: &mut VNode) {
        let is_hidden = |(name, _): (&str, &str)| matches!(name, "popover" | "aria-hidden");
        match node {
            VNode::VText(text) => {
                if let Some(marked) = self.mark(&text.text) {
                    *node = marked;
                }
            }
            VNode::VList(list) => Rc::make_mut(list).iter_mut().for_each(|child| self.visit(child)),
            VNode::VTag(tag)
                if !LEFT_ALONE.contains(&tag.tag()) && !tag.attributes.iter().any(is_hidden) =>
            {
                Rc::make_mut(tag).children_mut().into_iter().for_each(|child| self.visit(child));
            }
            _ => {}
        }
    }

    /// A text with a button on each term that is not marked yet. `None` if it has no such term.
    fn mark(&mut self, text: &str) -> Option<Html> {
        let (mut pieces, mut done) = (Vec::new(), 0);
        for found in find_terms(text, self.system).iter().map(FoundTerm::unchecked_from_js) {
            let (start, word, term) = (found.before().len(), found.word(), found.term());
            if self.marked.contains(&term) {
                continue;
            }
            self.marked.push(term);
            pieces.push(Html::from(text.get(done..start)?));
            done = start + word.len();
            // A button could not wrap with its line.
            pieces.push(html! {
                <span role="button" tabindex="0" aria-expanded="false" data-term={term.to_string()}>{ word }</span>
            });
        }
        let rest = text.get(done..).filter(|_| done > 0)?;
        Some(pieces.into_iter().chain([Html::from(rest)]).collect())
    }
}
