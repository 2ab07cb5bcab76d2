//! The printable hand-out. Its DOM nodes exist only while the browser prints.

use yew::{Html, hook, use_effect_with, use_state_eq};

use crate::diagram::{Layout, layout};
use crate::documents::{self, PrintedRun};
use crate::sim::EventId;
use crate::ui::browser::html::html;
use crate::ui::browser::svg_nodes::node;
use crate::ui::browser::{self, Listener, use_media};
use crate::ui::state::State;
use crate::ui::state::model::Fit;
use crate::ui::strings;

/// Renders the hand-out during printing. The hand-out must come first in the DOM, so that its
/// diagrams use its own SVG patterns. Patterns in hidden elements do not render.
///
/// Some browsers signal printing through the media query, others through the event.
#[hook]
pub fn use_handout(state: &State) -> Html {
    let media = use_media("print");
    let asked = use_state_eq(|| false);
    let setter = asked.setter();
    use_effect_with((), move |()| {
        let listeners = browser::window().map(|window| {
            [("beforeprint", true), ("afterprint", false)].map(|(name, now)| {
                let setter = setter.clone();
                Listener::new(&window, name, move |_| {
                    setter.set(now);
                    // The browser prints the DOM as it is when this handler returns.
                    browser::flush_renders();
                })
            })
        });
        move || drop(listeners)
    });
    if media || *asked {
        handout(state)
    } else {
        html! {}
    }
}

/// The whole story while it is on screen. Any other run prints by itself.
fn handout(state: &State) -> Html {
    // Some slides, such as the summary, stay beside a run of the learner's own.
    let is_told = state.story.fit != Fit::Other || state.exact_variant().is_some();
    if state.shows_slide() && is_told {
        node(&documents::story_handout(&state.lesson))
    } else {
        run_handout(state)
    }
}

/// This run's beats, then its decisions after it diverges from the story.
fn run_handout(state: &State) -> Html {
    let (lesson, show) = (&state.lesson, &state.show);
    let picture = layout(&show.run, &Layout { width: documents::WIDTH, ..Layout::default() });
    let event = |i: &usize| Some((*i, EventId(*show.beats.get(*i)?.as_ref().ok()?)));
    let told: Vec<(usize, EventId)> = show.story.iter().filter_map(event).collect();
    let leaves = show.leaves.map(|(event, _)| EventId(event));
    let (frames, left) = documents::story(lesson, &show.run, &told, leaves);
    let variant = state.exact_variant();
    let title =
        variant.map_or_else(|| strings::YOUR_OWN_RUN.into(), |v| documents::heading(&v.title));
    let scene = PrintedRun { title, run: &show.run, picture: &picture, frames, left };
    node(&documents::handout(lesson, &[scene], &state.written))
}
