//! The dialog that jumps to a step.

use lockscope_state::action::PlaybackAction;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::frame::{Dialog, select_on_focus};
use crate::browser;
use crate::browser::dispatch::{Dispatcher, Shared};

/// The dialog that jumps to a step by its number.
pub fn go(state: &Shared<State>, to: &Dispatcher, on_close: Callback<()>) -> Html {
    let (all, step) = (state.show().stops.len(), state.show().step(state.head()));
    let (stops, to, done) = (state.clone(), to.clone(), on_close.clone());
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let number = browser::typed("go-step").and_then(|text| text.trim().parse::<usize>().ok());
        let Some(number) = number.filter(|n| *n <= all) else { return };
        let stop = number.checked_sub(1).and_then(|i| stops.show().stops.get(i)).copied();
        to.dispatch(Action::Playback(PlaybackAction::GoTo(stop)));
        done.emit(());
    });
    html! {
        <Dialog title={strings::GO} {on_close}>
            <form class="row" {onsubmit}>
                <label class="stack">
                    { strings::step_up_to(all) }
                    <input
                        type="number"
                        id="go-step"
                        autofocus=true
                        onfocus={select_on_focus()}
                        required=true
                        min="0"
                        max={all.to_string()}
                        step="1"
                        ~defaultValue={step.to_string()}
                        inputmode="numeric"
                    />
                </label>
                <button type="submit" class="plain">{ strings::GO_BUTTON }</button>
            </form>
        </Dialog>
    }
}
