//! The event handlers that several views share.

use lockscope_state::Action;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::dispatch::Dispatcher;
use crate::browser::{self, pending};

/// The text of the field in which the learner has typed.
pub fn typed(event: InputEvent) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// A click handler for an action that may remove its own button, so that the focus must move on.
pub fn on_click_then(to: &Dispatcher, action: Action, move_focus: fn()) -> Callback<MouseEvent> {
    let to = to.clone();
    Callback::from(move |_| {
        to.dispatch(action.clone());
        move_focus();
    })
}

/// A click handler that copies a text, and then tells whether the clipboard has taken it.
pub fn on_copy(text: String, tell: Callback<bool>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let (text, tell) = (text.clone(), tell.clone());
        pending::spawn("copy", async move { tell.emit(browser::copy(text).await) });
    })
}

/// A callback that changes one answer in a form.
pub fn setting<Form: Clone + 'static, T: 'static>(
    form: &UseStateHandle<Form>,
    change: fn(&mut Form, T),
) -> Callback<T> {
    let form = form.clone();
    Callback::from(move |value| {
        let mut changed = (*form).clone();
        change(&mut changed, value);
        form.set(changed);
    })
}
