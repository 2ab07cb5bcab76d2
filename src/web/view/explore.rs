//! *Explore*, which brings back the controls that a story hides.

use lockscope_state::action::StageAction;
use lockscope_state::page::settings::EXPLORE;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::Dispatcher;

/// Whether the learner wants all controls. A stage without its page has no button to ask for them.
pub fn is_exploring() -> bool {
    let root = browser::document().and_then(|document| document.document_element());
    browser::settings().is_on(&EXPLORE)
        || root.is_some_and(|root| root.class_name().contains("stage-alone"))
}

pub fn explore_button(to: &Dispatcher) -> Html {
    let (is_on, to) = (browser::settings().is_on(&EXPLORE), to.clone());
    let onclick = move |_| {
        browser::change_setting(&EXPLORE, if is_on { "off" } else { "on" });
        to.dispatch(Action::Stage(StageAction::Explore(!is_on)));
    };
    html! {
        <button type="button" class="plain explore" title={strings::frame::ABOUT_EXPLORE} aria-pressed={is_on.to_string()} {onclick}>
            { strings::frame::EXPLORE }
        </button>
    }
}
