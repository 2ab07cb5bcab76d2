//! The warning that the browser cannot store the learner's work, and the button that saves the work
//! to a file.

use lockscope_state::action::PageAction;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::translation::translatable;
use super::widgets::button;
use crate::browser::dispatch::StateProps;
use crate::browser::{self, drafts, storage, students};

/// Warns that the browser cannot store the work, and offers remedies. The learner can dismiss the
/// warning.
#[component]
pub fn StorageWarning(props: &StateProps) -> Html {
    let read = use_state_eq(|| false);
    let Some((words, discards)) = storage::keeping().filter(|_| !*read) else { return html! {} };
    let (state, to) = (props.state.clone(), props.to.clone());
    let discard = Callback::from(move |_: MouseEvent| storage::discard(&state, &to));
    let close = Callback::from(move |_: MouseEvent| {
        read.set(true);
        browser::focus("lesson");
    });
    translatable(html! {
        <section class="note" id="keeping" role="alert">
            <p>{ words }</p>
            <p class="pair">
                { save_button(props) }
                if discards {
                    { button("quietly", discard, strings::DISCARD) }
                }
                { button("quietly", close, strings::CLOSE) }
            </p>
        </section>
    })
}

/// Downloads all saved work, and says how that went.
pub fn save_work(open: Option<&State>) -> &'static str {
    // A student may hand in this file, and leave a shared computer.
    if drafts::draft("homework.opened").is_some() {
        students::set_has_left(true);
    }
    storage::save_file(open)
}

/// The button that exports all branches.
pub fn save_button(props: &StateProps) -> Html {
    let (state, to) = (props.state.clone(), props.to.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Page(PageAction::Notice(save_work(Some(&state)))));
    });
    button("plain", onclick, strings::SAVE_WORK)
}
