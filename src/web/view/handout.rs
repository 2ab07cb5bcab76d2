//! The printable hand-out. Its DOM nodes exist only while the browser prints.

use lockscope_core::sim::EventId;
use lockscope_diagram::layout;
use lockscope_documents as documents;
use lockscope_documents::PrintedRun;
use lockscope_state::{State, strings};
use yew::prelude::*;

use crate::browser::svg_nodes::node;

/// The whole story while it is on screen. Any other run prints by itself.
pub fn handout(state: &State) -> Html {
    if state.shows_story() {
        node(&documents::story_handout(state.lesson()))
    } else {
        run_handout(state)
    }
}

/// This run's beats, then its decisions after it diverges from the story.
fn run_handout(state: &State) -> Html {
    let (lesson, show) = (state.lesson(), state.show());
    let picture = layout(&show.run, documents::WIDTH);
    let event = |i: &usize| Some((*i, EventId(*show.beats.get(*i)?.as_ref().ok()?)));
    let told: Vec<(usize, EventId)> = show.story.iter().filter_map(event).collect();
    let leaves = show.leaves.map(|(event, _)| EventId(event));
    let (frames, left) = documents::story(lesson, &show.run, &told, leaves);
    let variant = state.exact_variant();
    let title =
        variant.map_or_else(|| strings::YOUR_OWN_RUN.into(), |v| documents::heading(&v.title));
    let scene = PrintedRun { title, run: &show.run, picture: &picture, frames, left };
    node(&documents::handout(lesson, &[scene], state.current.written()))
}
