//! The transport's buttons: *Play*, *Back*, *Step*, the speed and *Undo*.

use lockscope_state::action::{EditAction, PlaybackAction};
use lockscope_state::stage::{SPEEDS, StepSize};
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser::animation::Nodes;
use crate::browser::dispatch::{StateProps, on_click};
use crate::view::widgets::{BACK_ICON, Choice, FORWARD_ICON, PAUSE_ICON, PLAY_ICON, icon};

/// The value of `aria-disabled`. Unlike `disabled`, it lets a button keep the focus.
fn disabled(state: &State, action: &Action) -> Option<&'static str> {
    (!state.allows(action)).then_some("true")
}

/// Starts and stops time. With `on_renew`, it asks for another run instead.
pub fn play_button(StateProps { state, to }: &StateProps, on_renew: Option<Callback<()>>) -> Html {
    let (path, words, action) = if state.playback().playing {
        (PAUSE_ICON, strings::STOP_PLAYING, PlaybackAction::Pause)
    } else if state.at_end() && on_renew.is_none() {
        (PLAY_ICON, strings::REPLAY, PlaybackAction::Play)
    } else {
        (PLAY_ICON, strings::PLAY_STORY, PlaybackAction::Play)
    };
    let action = Action::Playback(action);
    let is_disabled = disabled(state, &action);
    let onclick = match on_renew {
        Some(on_renew) => on_renew.reform(|_| ()),
        None => on_click(to, action),
    };
    html! {
        <button type="button" id="play" class={state.playback().playing.then_some("is-playing")} aria-disabled={is_disabled} {onclick}>
            { icon(path) }
            <span>{ words }</span>
        </button>
    }
}

/// *Step*, or *Back*.
pub fn step_button(StateProps { state, to }: &StateProps, is_forward: bool) -> Html {
    let (path, words) = if is_forward {
        (FORWARD_ICON, strings::playground::STEP)
    } else {
        (BACK_ICON, strings::playground::BACK)
    };
    let [back, forward] = if state.steps_by_call() || state.workbench.is_open() {
        [strings::STEP_BACK, strings::STEP_FORWARD]
    } else {
        [strings::ONE_EVENT_BACK, strings::frame::STEP_ONE_EVENT]
    };
    let size = if state.workbench.is_open() { state.playback().size } else { StepSize::Event };
    let name = if is_forward { forward } else { back };
    let action = Action::Playback(PlaybackAction::Step(size, is_forward));
    html! {
        <button
            type="button"
            class={if is_forward { "step-forward" } else { "step-back" }}
            aria-label={name}
            title={name}
            aria-disabled={disabled(state, &action)}
            onclick={on_click(to, action)}
        >
            { icon(path) }
            <span>{ words }</span>
        </button>
    }
}

pub fn undo_button(StateProps { state, to }: &StateProps) -> Html {
    html! {
        <button
            type="button"
            class="quietly undo"
            aria-disabled={disabled(state, &Action::Edit(EditAction::Undo))}
            onclick={on_click(to, Action::Edit(EditAction::Undo))}
        >
            { strings::UNDO }
        </button>
    }
}

/// The speed, and how much faster a wait runs just now.
pub fn speed(StateProps { state, to }: &StateProps, nodes: &Nodes) -> Html {
    let options = Vec::from(SPEEDS.map(|speed| (speed.to_string(), strings::speed(speed))));
    let on_choice = to.0.filter_reform(|speed: String| {
        Some(Action::Playback(PlaybackAction::Speed(speed.parse().ok()?)))
    });
    html! {
        <div class="speed">
            <span class="haste" title={strings::WAITS_RUN_FASTER} aria-hidden="true" ref={&nodes.haste} />
            <Choice
                label={strings::PLAY_SPEED}
                unseen=true
                {options}
                value={state.playback().speed.to_string()}
                on_choice={move |speed| _ = on_choice.emit(speed)}
            />
        </div>
    }
}
