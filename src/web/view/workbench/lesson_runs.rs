//! The list of the lesson's own runs.

use lockscope_narrate::isolated;
use lockscope_state::action::EditAction;
use lockscope_state::{Action, own_edits, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};

pub fn lesson_runs(StateProps { state, to }: &StateProps) -> Html {
    // In a task and in the sandbox, the learner builds the run.
    if state.story.level().is_some() || state.is_sandbox() {
        return html! {};
    }
    let shown =
        Some(state.show().variant).filter(|v| own_edits(state.lesson(), *v) == state.edits());
    let runs = state.lesson().variants.iter().enumerate().map(|(i, variant)| {
        let onclick = on_click(to, Action::Edit(EditAction::Variant(i)));
        html! {
            <li>
                <button type="button" aria-current={(shown == Some(i)).then_some("true")} {onclick}>
                    { isolated(&variant.title) }
                </button>
            </li>
        }
    });
    html! {
        <details class="panel lesson-runs">
            <summary><h2>{ strings::LESSON_RUNS }</h2></summary>
            <ul>{ for runs }</ul>
        </details>
    }
}
