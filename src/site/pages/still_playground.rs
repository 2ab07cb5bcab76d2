//! The playground's first moment as static HTML. `static/playground.js` notes the presses on it.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::handout::patterns;
use lockscope_narrate::isolated;
use lockscope_playground::{Play, markup, words};
use lockscope_state::caption_markup::caption_markup;
use lockscope_state::strings::playground as strings;

use super::still_frame::{StillFrame, still_pictures};

/// The frame with a play in it, under the course's heading.
pub fn still_playground(play: &Play, heading: Element) -> Element {
    let (state, options) = (&play.state, play.options());
    let frame = StillFrame {
        top: [heading, markup::tabs(play, 0)].into_iter().chain(scenarios(play)).collect(),
        body: Vec::from_iter(state.show.cluster().steps(state.head.moment(), &options)),
        options: vec![markup::switch(play), markup::ways(play)],
        foot: vec![main_button(play), markup::button("main-button", "reload", "Try again")],
        pictures: still_pictures(state, &options),
        caption: Some(caption(play).holding([patterns()])),
    };
    tag("div", "stage-frame play", frame.regions()).with("data-still", "").with("data-stage", "")
}

/// The list of scenarios, in the place that it will have.
fn scenarios(play: &Play) -> Option<Element> {
    let option = text_tag("option", "", isolated(play.scenario_title()?));
    let list = tag("select", "", [option]).with("disabled", "");
    Some(tag("label", "play-scenario", [text_tag("span", "aloud", strings::SCENARIO), list]))
}

fn main_button(play: &Play) -> Element {
    let button = markup::button("main-button", "main", &play.main_label().unwrap_or_default());
    match play.offered_act() {
        Some(act) => button.with("data-act", act.text()),
        None => button.with("disabled", "").with("hidden", ""),
    }
}

/// The first caption, and a note each for an early press, a failed download and a browser without
/// scripts. The style sheet shows at most one of the notes, in the caption's place.
fn caption(play: &Play) -> Element {
    let note = |class, title, text| {
        tag("p", class, [text_tag("strong", "", title), text_tag("span", "", text)])
    };
    let lines = [
        caption_markup(&play.state, &words(play).caption, "The simulation is loading…"),
        note("play-early", "Your press counts.", "The simulation is still loading."),
        note("play-failed", "The simulation has not loaded.", "You can still read the lessons."),
        note(
            "play-no-script",
            "This picture needs JavaScript to move.",
            "One client holds the lock.",
        ),
    ];
    tag("div", "caption-words", lines).with("aria-live", "polite")
}
