//! SVG layers that write diagram marks directly to the DOM and recycle their nodes.
//!
//! A jump in a long run replaces all marks at once. Creating a virtual and a real node for each
//! took longer than a frame. New marks therefore reuse the nodes of removed marks, and only
//! attributes change.

use std::collections::VecDeque;
use std::mem::{discriminant, take};
use std::ops::Range;
use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_diagram::{Mark, Picture, Style, mark_hue};
use web_sys::Document;
use yew::prelude::*;

use super::dispatch::Shared;
use super::dom_tree::DomTree;
use super::svg_nodes::group;
use crate::browser;

#[derive(Clone, Properties, PartialEq)]
pub struct LayerProps {
    pub run: Shared<Run>,
    pub picture: Shared<Picture>,
    /// Whether the layer holds marks that grow over time, rather than marks that appear whole.
    #[prop_or_default]
    pub grows: bool,
    /// The time up to which marks are drawn, or `None` before the first event.
    #[prop_or_default]
    pub at: Option<Micros>,
    /// The time of the next event. The clip uncovers growing marks until then without a render.
    #[prop_or_default]
    pub next: Option<Micros>,
    /// The events at the time `at` that have not happened yet.
    #[prop_or_default]
    pub pending: Range<u32>,
    /// The vertical range to draw.
    pub stretch: (i32, i32),
    /// The highlighted events.
    pub lit: Rc<Vec<u32>>,
}

impl LayerProps {
    fn holds(&self, mark: &Mark) -> bool {
        let (top, bottom) = self.stretch;
        let near = mark.bounds.bottom >= top && mark.bounds.top <= bottom;
        let is_past = || {
            self.at.is_some_and(|at| self.picture.has_appeared(&self.run, mark, at, &self.pending))
        };
        // In the story's picture, a bar may begin on a row that the clip has already passed.
        let is_clipped = || {
            self.picture.style == Style::Full
                || self.at < Some(mark.from)
                    && self.picture.y_of(mark.from.since(Micros(1))) <= mark.bounds.top
        };
        near && mark.grows() == self.grows
            && (is_past() || Some(mark.from) <= self.next && is_clipped())
    }
}

/// A layer of marks. The layer renders when playback reaches an event, not in between.
#[component]
pub fn Layer(props: &LayerProps) -> Html {
    let place = use_node_ref();
    let drawn = use_mut_ref(Drawn::default);
    let here = place.clone();
    use_effect_with(props.clone(), move |props| {
        if let (Some(place), Some(document)) = (here.cast(), browser::document()) {
            drawn.borrow_mut().show(props, &place, &document);
        }
    });
    html! { <g ref={place} clip-path={props.grows.then_some("url(#past)")} /> }
}

/// The current contents of a layer.
#[derive(Default)]
struct Drawn {
    picture: Option<Shared<Picture>>,
    marks: Vec<DrawnMark>,
}

/// A mark that is drawn.
struct DrawnMark {
    /// The mark's index in the picture.
    index: usize,
    /// Its hue, and whether it is highlighted.
    look: (&'static str, bool),
    node: DomTree,
}

impl Drawn {
    fn show(&mut self, props: &LayerProps, place: &web_sys::Element, document: &Document) {
        let picture = &props.picture;
        let before = self.picture.replace(picture.clone()).unwrap_or_else(|| picture.clone());
        let look =
            |mark: &Mark| (mark_hue(&props.run, picture, mark), props.lit.contains(&mark.event.0));
        let wanted = picture.marks.iter().enumerate().filter(|(_, mark)| props.holds(mark));
        // A press gives a new picture with the same past. Its marks keep their nodes untouched,
        // so the browser has no need to lay them out again.
        let (mut old, mut spare) = (VecDeque::from(take(&mut self.marks)), Vec::new());
        let wanted = Vec::from_iter(wanted.map(|(index, mark)| {
            let found = match before == *picture {
                true => old.binary_search_by_key(&index, |shown| shown.index).ok(),
                false => old.iter().position(|shown| before.marks[shown.index] == *mark),
            };
            spare.extend(old.drain(..found.unwrap_or(0)));
            (index, mark, found.and_then(|_| old.pop_front()))
        }));
        spare.extend(old);
        let mut moved = false;
        for (index, mark, found) in wanted {
            let look = look(mark);
            let like = |shown: &DrawnMark| {
                discriminant(&before.marks[shown.index].shape) == discriminant(&mark.shape)
            };
            moved |= found.is_none();
            let node = match found {
                Some(shown) if shown.look == look => Some(shown.node),
                found => {
                    let element = group(picture.style, mark, look.0, look.1);
                    match found.or_else(|| spare.iter().position(like).map(|i| spare.remove(i))) {
                        Some(mut shown) => {
                            shown.node.patch(element, document);
                            Some(shown.node)
                        }
                        None => DomTree::new(element, true, document),
                    }
                }
            };
            self.marks.extend(node.map(|node| DrawnMark { index, look, node }));
        }
        spare.iter().for_each(|gone| _ = place.remove_child(&gone.node.node));
        if moved {
            self.order(place);
        }
    }

    /// Sorts the DOM nodes into mark order. Most are already in place.
    fn order(&self, place: &web_sys::Element) {
        let mut next: Option<&web_sys::Node> = None;
        for shown in self.marks.iter().rev() {
            let real = &shown.node.node;
            if real.parent_node().is_none() || real.next_sibling().as_ref() != next {
                let _ = place.insert_before(real, next);
            }
            next = Some(real);
        }
    }
}
