//! The button that changes the stage's picture.

use lockscope_state::action::SelectAction;
use lockscope_state::model::View;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::view::widgets::icon;

const CLUSTER: &str = "M7 2.5h6v4H7zM2 13.5h6v4H2zM12 13.5h6v4h-6zM9 6.5l-4 7M11 6.5l4 7";
const HISTORY: &str = "M4 2.5v15M16 2.5v15M4 6l12 3M16 12 4 15";

/// Leads to the picture that is not in front. A sweep and a node's perspective have no other.
pub fn picture_button(StateProps { state, to }: &StateProps) -> Html {
    let other = state.selection.view.other();
    let (path, words) = match other {
        View::Cluster => (CLUSTER, strings::CLUSTER),
        View::Diagram => (HISTORY, strings::HISTORY),
    };
    html! {
        if state.shown_sweep().is_none() && state.selection.perspective.is_none() {
            <button
                type="button"
                class="quietly picture-button"
                aria-label={strings::show_picture(words)}
                onclick={on_click(to, Action::Select(SelectAction::View(other)))}
            >
                { icon(path) }
                <span>{ words }</span>
            </button>
        }
    }
}
