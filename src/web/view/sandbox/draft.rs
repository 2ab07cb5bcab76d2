//! The setup as the learner has typed it, which may be ahead of the run on screen.

use std::rc::Rc;

use lockscope_lesson::Lesson;
use lockscope_lesson::sandbox::{ProgramSetup, SANDBOX};
use lockscope_state::action::EditAction;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser::dispatch::StateProps;
use crate::browser::drafts::{self, keep_draft, use_draft};
use crate::browser::{keep_focus, window};

#[derive(Clone)]
pub struct Draft {
    pub page: StateProps,
    /// What the controls show.
    pub setup: Rc<ProgramSetup>,
    /// The setup of the run on screen.
    pub running: Rc<ProgramSetup>,
    keep: Callback<Option<String>>,
    /// The last setup that did not run, with the reason.
    refused: UseStateHandle<Option<(ProgramSetup, String)>>,
}

/// Each run has a draft of its own. So a link or *Undo* overwrites none.
#[hook]
pub fn use_setup_draft(page: &StateProps) -> Draft {
    let running = Rc::new(page.state.program_setup());
    let (text, keep) = use_draft(page.state.draft_key());
    let setup = text.as_deref().and_then(ProgramSetup::parse).map_or(running.clone(), Rc::new);
    Draft { page: page.clone(), setup, running, keep, refused: use_state_eq(|| None) }
}

/// The setup in which the learner has typed last, on any visit.
pub fn last_typed() -> Option<ProgramSetup> {
    ProgramSetup::parse(&drafts::draft(SANDBOX)?)
}

impl Draft {
    /// Whether the run on screen is of another setup.
    pub fn is_ahead(&self) -> bool {
        self.setup != self.running
    }

    /// Why the draft did not run. The details after the colon already stand at their line.
    pub fn refusal(&self) -> Option<&str> {
        let (_, why) = self.refused.as_ref().filter(|(setup, _)| *setup == *self.setup)?;
        why.split(':').next()
    }

    fn store(&self, setup: &ProgramSetup) {
        self.keep.emit((*setup != *self.running).then(|| setup.to_string()));
    }

    /// A callback that changes a text, and leaves the run as it is.
    pub fn typing(&self, change: impl Fn(&mut ProgramSetup, String) + 'static) -> Callback<String> {
        let draft = self.clone();
        Callback::from(move |text| {
            let mut setup = (*draft.setup).clone();
            change(&mut setup, text);
            keep_draft(SANDBOX, Some(setup.to_string()));
            draft.store(&setup);
        })
    }

    /// A callback that changes the setup, and runs it with the same faults if it can.
    pub fn running<T>(
        &self,
        change: impl Fn(&mut ProgramSetup, &Lesson, T) + 'static,
    ) -> Callback<T> {
        let draft = self.clone();
        Callback::from(move |value| {
            let (StateProps { state, to }, mut setup) = (&draft.page, (*draft.setup).clone());
            change(&mut setup, &state.lesson, value);
            let agrees = || {
                window().is_some_and(|w| w.confirm_with_message(strings::DROP_TYPED) == Ok(true))
            };
            if state.loses_typed(&draft.setup, &setup) && !agrees() {
                return;
            }
            if let Some(why) = setup.refusal(&state.lesson) {
                draft.store(&setup);
                draft.refused.set(Some((setup, why)));
            } else {
                draft.keep.emit(None);
                if setup != *draft.running {
                    to.dispatch(Action::Edit(EditAction::Build(
                        setup.to_string(),
                        Rc::new(state.edits.clone()),
                    )));
                }
            }
            // The change may remove its own button.
            keep_focus("main");
        })
    }
}
