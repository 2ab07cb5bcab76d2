//! The sandbox's editors: one for each program, and one for the data.

use std::rc::Rc;

use lockscope_editor::{LineMark, Mistake, Word, rewritten};
use lockscope_lesson::sandbox::{Mistakes, data_words, program_words, service_for};
use lockscope_state::problem::variables::{ClientVariables, client_variables};
use lockscope_state::strings;
use yew::prelude::*;

use super::draft::Draft;
use crate::browser::{keep_focus, reveal};
use crate::view::editor::ProgramEditor;
use crate::view::widgets::button;

/// What the editors show beside their texts.
pub struct Texts {
    clients: Vec<ClientVariables>,
    words: Rc<Vec<Word>>,
    mistakes: Rc<Mistakes>,
    /// By client.
    marks: Rc<Vec<Vec<LineMark>>>,
}

#[hook]
pub fn use_texts(draft: &Draft) -> Texts {
    let state = &draft.page.state;
    Texts {
        clients: client_variables(state),
        words: use_memo(draft.setup.system.clone(), |system| program_words(state.lesson(), system)),
        mistakes: use_memo(draft.setup.clone(), |setup| setup.mistakes(state.lesson())),
        marks: use_memo(state.clone(), |state| state.line_marks()),
    }
}

impl Texts {
    /// The editor for the own program of the client with this index.
    pub fn program(&self, draft: &Draft, client: usize) -> Html {
        let label = strings::program_title(&draft.setup, client);
        let marks = self.marks.get(client).filter(|_| !draft.is_ahead());
        let (setup, sandbox) = (draft.setup.clone(), draft.page.state.lesson().clone());
        let compiles = Callback::from(move |text: String| {
            let mut setup = (*setup).clone();
            setup.clients[client].program = Some(text);
            setup.mistakes(&sandbox).programs[client].is_empty()
        });
        html! {
            <div>
                { head(draft, &label) }
                { other_service(draft, client, &self.mistakes.programs[client]) }
                <ProgramEditor
                    id={format!("setup-program-{client}")}
                    {label}
                    text={draft.setup.program(client).to_owned()}
                    on_change={draft.typing(move |setup, text| setup.clients[client].program = Some(text))}
                    on_submit={draft.running(|_, _, ()| ())}
                    words={&self.words}
                    mistakes={self.mistakes.programs[client].clone()}
                    {compiles}
                    clients={self.clients.clone()}
                    marks={marks.cloned().unwrap_or_default()}
                />
            </div>
        }
    }

    /// The editor for the cells, tables and rows. It is folded, because the examples bring their own.
    pub fn data(&self, draft: &Draft) -> Html {
        html! {
            <details class="setup-part">
                <summary><h2>{ strings::FIRST_DATA }</h2></summary>
                <ProgramEditor
                    id="setup-data"
                    label={strings::FIRST_DATA}
                    text={draft.setup.data.clone()}
                    on_change={draft.typing(|setup, text| setup.data = text)}
                    on_submit={draft.running(|_, _, ()| ())}
                    words={Rc::new(data_words())}
                    mistakes={self.mistakes.data.clone()}
                />
            </details>
        }
    }
}

/// Offers the service that has a command which this one refuses, also if a rewrite would send it.
fn other_service(draft: &Draft, client: usize, mistakes: &[Mistake]) -> Html {
    let (sandbox, setup) = (draft.page.state.lesson(), &draft.setup);
    let program =
        if mistakes.is_empty() { String::new() } else { rewritten(setup.program(client), &[]) };
    let Some(service) = program.lines().find_map(|line| service_for(sandbox, &setup.system, line))
    else {
        return html! {};
    };
    let name = service.name.clone();
    let onclick = draft.running(move |setup, lesson, _| *setup = setup.on_system(&name, lesson));
    html! {
        <p class="note">
            { strings::NEEDS_OTHER_SERVICE }{ " " }
            { button("plain", onclick, strings::switch_service(&service.title)) }
        </p>
    }
}

/// Each program has the buttons, because the others may be out of sight.
fn head(draft: &Draft, title: &str) -> Html {
    let running = draft.running.clone();
    // On a phone, the picture is far above this button.
    let run = draft.running(|setup, sandbox, _| {
        if setup.refusal(sandbox).is_none() {
            // The button is hidden until the next change.
            keep_focus("main");
            reveal("stage");
        }
    });
    let discard = draft.running(move |setup, _, _| setup.clone_from(&running));
    html! {
        <>
            <div class="client-row text-head">
                <h2>{ title }</h2>
                if draft.is_ahead() {
                    { button("quietly", discard, strings::DISCARD_DRAFT) }
                }
                <button
                    type="button"
                    class="plain"
                    aria-disabled={(!draft.is_ahead()).then_some("true")}
                    aria-keyshortcuts="Control+Enter"
                    title={strings::RUN_KEYS}
                    onclick={run}
                >
                    { strings::RUN_DRAFT }
                </button>
            </div>
            if let Some(why) = draft.refusal() {
                <p class="wrong" aria-hidden="true">{ strings::not_built(why) }</p>
            }
        </>
    }
}
