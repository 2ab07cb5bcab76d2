//! Arranges the sandbox's controls.

use lockscope_lesson::Lesson;
use lockscope_lesson::sandbox::{MOST_CLIENTS, systems};
use lockscope_narrate::isolated;
use lockscope_state::model::DialogKind;
use lockscope_state::strings;
use yew::prelude::*;

use super::clients::{changing, client};
use super::saving::Saving;
use crate::browser::dispatch::StateProps;
use crate::view::dialogs::frame::opener;
use crate::view::widgets::Choice;

/// The controls in place of the words.
pub fn sandbox(props: &StateProps) -> Html {
    html! {
        <>
            <h1>{ isolated(props.state.run_name().unwrap_or(&props.state.lesson.title)) }</h1>
            { controls(props) }
        </>
    }
}

/// The same controls at the top of the workbench, for screens on which the workbench replaces the words.
pub fn sandbox_in_workbench(props: &StateProps) -> Html {
    html! {
        if props.state.is_sandbox() {
            <details class="panel task-brief" open=true>
                <summary>{ strings::SETUP }</summary>
                { controls(props) }
            </details>
        }
    }
}

fn controls(props: &StateProps) -> Html {
    let (state, setup) = (&props.state, props.state.setup());
    let choose = changing(props, |setup, system| setup.system = system);
    let add = changing(props, |setup, _: MouseEvent| setup.add_client());
    // An error without an edit belongs to the setup.
    let wrong = state.editing.wrong.as_ref().filter(|(edit, _)| edit.is_empty());
    html! {
        <div class="setup">
            <p class="incident-offer">
                { opener(&props.to, DialogKind::Incident, strings::MY_INCIDENT) }
                <span class="quiet">{ strings::INCIDENT_OFFER }</span>
            </p>
            { system_choice(&state.lesson, strings::LOCK_SERVICE, setup.system.clone(), choose) }
            <div role="alert">
                if let Some((_, why)) = wrong {
                    <p class="wrong">{ strings::not_built(why) }</p>
                }
            </div>
            for index in 0..setup.clients.len() {
                { client(props, &setup, index) }
            }
            if setup.clients.len() < MOST_CLIENTS {
                <p>
                    <button type="button" class="plain" onclick={add}>
                        { strings::ADD_CLIENT }
                    </button>
                </p>
            }
            if state.variant > 0 {
                <p class="quiet">{ strings::POINT_AT_A_LANE }</p>
            }
            <Saving ..props.clone() />
        </div>
    }
}

/// The dropdown of the sandbox's systems.
pub fn system_choice(
    sandbox: &Lesson,
    label: &'static str,
    value: String,
    on_choice: Callback<String>,
) -> Html {
    let options: Vec<_> =
        systems(sandbox).map(|system| (system.name.clone(), system.title.clone())).collect();
    html! { <Choice {label} class="stack" {options} {value} {on_choice} /> }
}
