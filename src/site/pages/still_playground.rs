//! The playground's first story as static HTML, with one still for each of its stops.
//!
//! `static/playground.js` turns to the next still at each press, so the story need not wait for the program.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::handout::patterns;
use lockscope_playground::{Next, Play, markup, words};

use super::still_frame::{StillFrame, still_pictures};

/// Each still adds a few kilobytes to the start page, and an author's story may have any length.
const MOST_STILLS: usize = 5;

/// The frame with the first still, followed by a template for each further one. `heading` goes
/// above the tabs.
pub fn still_playground(play: &Play, heading: [Element; 2]) -> Vec<Element> {
    let mut stops = vec![play.clone()];
    while let Some(next) = stops.last().and_then(next_stop).filter(|_| stops.len() < MOST_STILLS) {
        stops.push(next);
    }
    let mut frames =
        stops.iter().enumerate().map(|(index, stop)| still(stop, index + 1 < stops.len()));
    let first = frames.next().map(|mut frame| {
        frame.top = heading.into_iter().chain([markup::tabs(play, 0)]).collect();
        frame.foot.extend(notes());
        let regions = frame.regions().into_iter().chain([patterns()]);
        tag("div", "stage-frame play is-bare", regions)
            .with("data-still", "")
            .with("data-stage", "")
    });
    // In a template, the ids of a still do not clash with those of the one on screen.
    first.into_iter().chain(frames.map(|frame| tag("template", "", frame.regions()))).collect()
}

/// The stop to which the main button leads. `None` at the end of the story.
fn next_stop(play: &Play) -> Option<Play> {
    let goes_on = !play.is_scenario_over()
        && (play.state.is_guided() || play.offered_act().is_some() || play.asks_for_switch());
    goes_on.then(|| play.at_stop_after_press())
}

fn still(play: &Play, has_next: bool) -> StillFrame {
    let (state, options) = (&play.state, play.options());
    let mut pictures = still_pictures(state, &options);
    let turning_act = play.offered_act().filter(|_| has_next).map(|act| act.text());
    disable_other_buttons(&mut pictures, turning_act.as_deref());
    let words = tag("div", "caption-words", [markup::caption(play, &words(play))]);
    StillFrame {
        top: Vec::new(),
        body: Vec::new(),
        caption: Some(words.with("aria-live", "polite").with("aria-atomic", "true")),
        foot: vec![main_button(play, has_next)],
        options: Vec::from_iter(
            play.offers_switch().then(|| markup::switch(play).with("disabled", "")),
        ),
        steps: state.show().cluster().steps(state.head().moment(), &options),
        pictures,
    }
}

/// Only the button that does the same as the main button works without the program.
fn disable_other_buttons(element: &mut Element, act: Option<&str>) {
    let does_act = |(name, value): &(&str, String)| *name == "data-act" && Some(&**value) == act;
    if element.tag != "button" {
        element.attributes.retain(|(name, _)| *name != "data-act");
    } else if !element.attributes.iter().any(does_act) {
        element.attributes.push(("disabled", String::new()));
    }
    element.children.iter_mut().for_each(|child| disable_other_buttons(child, act));
}

/// It turns to the next still. After the last one, it asks for the next tab, or waits for the program.
fn main_button(play: &Play, has_next: bool) -> Element {
    let label = play.main_label().unwrap_or_default();
    match play.next() {
        _ if has_next => markup::button("main-button primary", "main", &label),
        Some(Next::Tab(tab, _)) => {
            markup::button("main-button primary", "tab", &label).with("data-tab", tab)
        }
        _ => markup::button("main-button plain", "wait", "Loading the simulation…")
            .with("aria-disabled", "true"),
    }
}

/// What the style sheet shows in place of the main button, if the story cannot go on.
fn notes() -> [Element; 3] {
    let failure = [
        text_tag("span", "", "The simulation has not loaded. You can still read the lessons. "),
        markup::button("link", "reload", "Try again"),
    ];
    [
        text_tag("p", "play-waiting", "The simulation is loading…").with("role", "status"),
        tag("p", "play-failed", failure),
        text_tag("p", "play-no-script", "This picture needs JavaScript to move."),
    ]
}
