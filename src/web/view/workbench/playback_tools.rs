//! The workbench's extra playback controls: step size, rewind and going to a step.

use lockscope_state::action::PlaybackAction;
use lockscope_state::page::DialogKind;
use lockscope_state::stage::StepSize;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::view::dialogs::frame::opener;
use crate::view::widgets::{Choice, button};

const SIZES: [StepSize; 3] = [StepSize::Event, StepSize::Decision, StepSize::Beat];

pub fn playback_tools(StateProps { state, to }: &StateProps) -> Html {
    // A node does not know how many events the whole run has.
    let position = match state.seen_so_far() {
        Some(seen) => strings::events_seen(seen.len()),
        None => strings::event_number(state.show().step(state.head()), state.show().stops.len()),
    };
    let sizes = || SIZES.into_iter().zip(strings::STEP_SIZES);
    let options = Vec::from_iter(sizes().map(|(_, word)| (word.to_owned(), word.to_owned())));
    let value =
        sizes().find(|(size, _)| *size == state.playback().size).map_or("", |(_, word)| word);
    let sender = to.clone();
    let on_choice = move |chosen: String| {
        if let Some((size, _)) = sizes().find(|(_, word)| *word == chosen) {
            sender.dispatch(Action::Playback(PlaybackAction::Size(size)));
        }
    };
    html! {
        <details class="panel playback-tools">
            <summary><h2>{ strings::PLAYBACK }</h2></summary>
            <Choice label={strings::STEP_BY} class="setting" {options} value={value.to_owned()} {on_choice} />
            <p class="event-number">{ position }</p>
            <p class="acts">
                { opener(to, DialogKind::GoToStep, strings::GO_TO_STEP) }
                { button("plain", on_click(to, Action::Playback(PlaybackAction::Start)), strings::REWIND) }
            </p>
        </details>
    }
}
