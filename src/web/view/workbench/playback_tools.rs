//! The workbench's playback tools: play, step, step size, speed and going to a step.

use lockscope_state::action::{PageAction, PlaybackAction};
use lockscope_state::model::DialogKind;
use lockscope_state::playhead::StepSize;
use lockscope_state::{Action, SPEEDS, strings};
use yew::prelude::*;

use crate::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::view::widgets::{Choice, icon};

const TO_START: &str = "M5 4v12M16 4l-8 6 8 6z";
const BACK: &str = "M12 5l-5 5M7 10l5 5";
const PLAY: &str = "M6 3.5v13l10-6.5z";
const PAUSE: &str = "M6 4h3v12H6zM11.5 4h3v12h-3z";
const FORWARD: &str = "M8 5l5 5M13 10l-5 5";

pub fn playback_tools(StateProps { state, to }: &StateProps) -> Html {
    let playback = &state.playback;
    let button = |name: &'static str, path, action| {
        let onclick = on_click(to, Action::Playback(action));
        html! {
            <button type="button" class="square" aria-label={name} title={name} {onclick}>
                { icon(path) }
            </button>
        }
    };
    let toggle = if playback.playing {
        button(strings::STOP_RUN, PAUSE, PlaybackAction::Pause)
    } else {
        button(strings::PLAY_RUN, PLAY, PlaybackAction::Play)
    };
    // A node does not know how many events the whole run has.
    let position = match state.seen_so_far() {
        Some(seen) => strings::events_seen(seen.len()),
        None => strings::event_number(state.show.step(state.head), state.show.stops.len()),
    };
    let sizes =
        [StepSize::Event, StepSize::Decision, StepSize::Beat].into_iter().zip(strings::STEP_SIZES);
    let sizes = sizes.map(|(size, word)| (PlaybackAction::Size(size), word.into()));
    let speeds = SPEEDS.iter().map(|s| (PlaybackAction::Speed(*s), strings::speed(*s)));
    let (size, speed) =
        (PlaybackAction::Size(playback.size), PlaybackAction::Speed(playback.speed));
    let go = on_click(to, Action::Page(PageAction::Dialog(Some(DialogKind::GoToStep))));
    html! {
        <div class="playback-tools" role="group" aria-label={strings::PLAYBACK}>
            { button(strings::REWIND, TO_START, PlaybackAction::Start) }
            { button(strings::STEP_BACK, BACK, PlaybackAction::Step(playback.size, false)) }
            { toggle }
            { button(strings::STEP_FORWARD, FORWARD, PlaybackAction::Step(playback.size, true)) }
            <button type="button" class="link go-to-step" aria-haspopup="dialog" onclick={go}>
                <span class="event-number">{ position }</span>
                { " " }
                <span>{ strings::GO_TO_STEP }</span>
            </button>
            <div class="pace">
                { choice(to, strings::STEP_BY, sizes.collect(), &size) }
                { choice(to, strings::PLAY_SPEED, speeds.collect(), &speed) }
            </div>
        </div>
    }
}

/// A dropdown whose options are actions.
fn choice(
    to: &Dispatcher,
    label: &'static str,
    all: Vec<(PlaybackAction, String)>,
    now: &PlaybackAction,
) -> Html {
    let options: Vec<_> = all.iter().map(|(_, word)| (word.clone(), word.clone())).collect();
    let value = all.iter().find(|o| o.0 == *now).map(|o| o.1.clone()).unwrap_or_default();
    let to = to.clone();
    let on_choice = Callback::from(move |word: String| {
        if let Some((action, _)) = all.iter().find(|o| o.1 == word) {
            to.dispatch(Action::Playback(action.clone()));
        }
    });
    html! { <Choice {label} class="filter" {options} {value} {on_choice} /> }
}
