//! Arranges the sandbox's controls.

use lockscope_lesson::sandbox::{Example, services};
use lockscope_narrate::isolated;
use lockscope_state::page::DialogKind;
use lockscope_state::{Destination, State, strings};
use yew::prelude::*;

use super::clients::clients;
use super::draft::{Draft, last_typed, use_playing_draft, use_setup_draft, use_shared_draft};
use super::incident::{forget_incident, system_choice};
use super::saving::Saving;
use super::texts::use_texts;
use crate::browser::dispatch::StateProps;
use crate::browser::drafts;
use crate::view::dialogs::adversary::break_button;
use crate::view::dialogs::frame::opener;
use crate::view::editor::storage_note;
use crate::view::translation::translatable;
use crate::view::widgets::button;
use crate::view::workbench::edits::faults;

/// An example in place of the empty sandbox, unless a link or a draft has something for it.
pub fn or_example(state: State, place: &Destination) -> State {
    // A run that was exported from the sandbox has its id, and the state does not know its file yet.
    let is_sandbox = state.is_sandbox() && !place.own_file;
    let is_empty = is_sandbox && place.variant.is_none() && state.edits().is_empty();
    if !is_empty || drafts::draft(&state.draft_key()).is_some() {
        return state;
    }
    state.with_first_example(place).unwrap_or(state)
}

/// The controls in place of the words.
pub fn sandbox(props: &StateProps) -> Html {
    html! {
        <>
            <h1>{ isolated(props.state.run_name().unwrap_or(&props.state.lesson().title)) }</h1>
            <Controls ..props.clone() />
        </>
    }
}

#[component]
fn Controls(page: &StateProps) -> Html {
    let (state, draft) = (&page.state, use_setup_draft(page));
    use_playing_draft(&draft);
    use_shared_draft(&draft);
    let texts = use_texts(&draft);
    let system = draft.setup.system.clone();
    let examples = use_memo(system.clone(), |_| draft.setup.examples(state.lesson()));
    let choose =
        draft.running(|setup, lesson, system: String| *setup = setup.on_system(&system, lesson));
    translatable(html! {
        <div class={classes!("setup", draft.is_ahead().then_some("is-ahead"))}>
            <div class="beside-editor">
                <p>{ strings::frame::ABOUT_SANDBOX }</p>
                { system_choice(services(state.lesson()), strings::LOCK_SERVICE, system, choose) }
                { starters(page, &draft, &examples) }
                // An open workbench has these too.
                if state.variant() > 0 && !state.workbench.is_open() {
                    <div class="setup-part">{ faults(page) }<p class="acts">{ break_button(page) }</p></div>
                }
                { clients(&draft) }
                <Saving ..page.clone() />
            </div>
            <div class="setup-texts">
                <div role="alert" class="aloud">
                    if let Some(why) = draft.refusal() {
                        { strings::not_built(why) }
                    }
                </div>
                { storage_note() }
                { texts.program(&draft, 0) }
                for (index, _) in draft.setup.clients.iter().enumerate().skip(1).filter(|(_, client)| client.program.is_some()) {
                    { texts.program(&draft, index) }
                }
                { draft.versions() }
                { texts.data(&draft) }
            </div>
        </div>
    })
}

/// The buttons that fill the editors: from an example, or from questions about an incident.
fn starters(page: &StateProps, draft: &Draft, examples: &[&'static Example]) -> Html {
    let last = last_typed().filter(|last| last.program(0) != draft.setup.program(0));
    let start_from = |example: &'static Example| {
        draft.running(move |setup, lesson, _: MouseEvent| {
            forget_incident();
            *setup = setup.with_example(example, lesson);
        })
    };
    html! {
        <p class="acts starters">
            <span class="quiet">{ strings::START_FROM }</span>
            for example in examples.iter().copied() {
                { button("plain", start_from(example), example.title) }
            }
            if let Some(last) = last {
                { button("plain", draft.running(move |setup, _, _| setup.clone_from(&last)), strings::LAST_TYPED) }
            }
            { opener(&page.to, DialogKind::Incident, strings::MY_INCIDENT) }
        </p>
    }
}
