//! The workbench's extra playback controls: rewind, step size, speed and going to a step.

use lockscope_state::action::{PageAction, PlaybackAction};
use lockscope_state::model::DialogKind;
use lockscope_state::playhead::StepSize;
use lockscope_state::{Action, SPEEDS, strings};
use yew::prelude::*;

use crate::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::view::widgets::{Choice, icon};

const TO_START: &str = "M5 4v12M16 4l-8 6 8 6z";

pub fn playback_tools(StateProps { state, to }: &StateProps) -> Html {
    let playback = &state.playback;
    let rewind = on_click(to, Action::Playback(PlaybackAction::Start));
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
            <button type="button" class="square" aria-label={strings::REWIND} title={strings::REWIND} onclick={rewind}>
                { icon(TO_START) }
            </button>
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
