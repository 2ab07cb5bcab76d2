//! The setup as the learner has typed it, which may be ahead of the run on screen.

use std::rc::Rc;

use lockscope_lesson::Lesson;
use lockscope_lesson::sandbox::{ProgramSetup, SANDBOX};
use lockscope_state::action::{EditAction, PageAction, PlaybackAction};
use lockscope_state::page::DialogKind;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser::dispatch::StateProps;
use crate::browser::drafts::{self, keep_draft, use_drafts};
use crate::browser::versioned_draft::VersionedDraft;
use crate::browser::{confirm, keep_focus};
use crate::view::editor::earlier_versions;

#[derive(Clone)]
pub struct Draft {
    pub page: StateProps,
    /// What the controls show.
    pub setup: Rc<ProgramSetup>,
    /// The setup of the run on screen.
    pub running: Rc<ProgramSetup>,
    kept: VersionedDraft,
    redraw: UseForceUpdateHandle,
    /// The last setup that did not run, with the reason.
    refused: UseStateHandle<Option<(ProgramSetup, String)>>,
}

/// Each run has a draft of its own. So a link or *Undo* overwrites none.
#[hook]
pub fn use_setup_draft(page: &StateProps) -> Draft {
    let running = Rc::new(page.state.program_setup());
    let kept =
        VersionedDraft::new(SANDBOX, vec![page.state.draft_key()], vec![running.to_string()]);
    use_memo(kept.clone(), VersionedDraft::store_again);
    let typed = Some(kept.texts()).filter(|texts| *texts != kept.first);
    let setup = typed
        .and_then(|texts| ProgramSetup::parse(&texts.concat()))
        .map_or(running.clone(), Rc::new);
    Draft {
        page: page.clone(),
        setup,
        running,
        kept,
        redraw: use_drafts(),
        refused: use_state_eq(|| None),
    }
}

/// Lets every button that plays run the draft first. A draft with mistakes stops the playback.
#[hook]
pub fn use_playing_draft(draft: &Draft) {
    let state = &draft.page.state;
    let now = (state.playback().playing, state.work.branch());
    let (before, draft) = (use_mut_ref(|| now), draft.clone());
    use_effect_with(now, move |&(plays, run)| {
        // A run that begins to play as it appears, such as an attack, is meant as it is.
        if before.replace((plays, run)) == (false, run) && plays && draft.is_ahead() {
            let StateProps { state, to } = &draft.page;
            draft.running(|_, _, ()| ()).emit(());
            let runs = draft.setup.refusal(state.lesson()).is_none();
            to.dispatch(Action::Playback(if runs {
                PlaybackAction::Play
            } else {
                PlaybackAction::Pause
            }));
        }
    });
}

/// Lets *Share* run the draft first, so that the link has what the editors show. A draft with
/// mistakes closes the dialog.
#[hook]
pub fn use_shared_draft(draft: &Draft) {
    let draft = draft.clone();
    use_effect_with(draft.page.state.page.dialog(), move |dialog| {
        if *dialog == Some(DialogKind::Share) && draft.is_ahead() {
            draft.running(|_, _, ()| ()).emit(());
            if draft.setup.refusal(draft.page.state.lesson()).is_some() {
                draft.page.to.dispatch(Action::Page(PageAction::Dialog(None)));
            }
        }
    });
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
        self.kept.change(&[setup.to_string()]);
        self.redraw.force_update();
    }

    /// The setups that another tab or visit has typed over.
    pub fn versions(&self) -> Html {
        let programs = |texts: &[String]| {
            let setup = ProgramSetup::parse(&texts.concat());
            setup
                .iter()
                .flat_map(|setup| &setup.clients)
                .filter_map(|client| client.program.clone())
                .collect()
        };
        earlier_versions(&self.kept, programs, &self.redraw)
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
            change(&mut setup, state.lesson(), value);
            if state.loses_typed(&draft.setup, &setup) && !confirm(strings::DROP_TYPED) {
                return;
            }
            if let Some(why) = setup.refusal(state.lesson()) {
                draft.store(&setup);
                draft.refused.set(Some((setup, why)));
            } else {
                draft.store(&draft.running);
                if setup != *draft.running {
                    to.dispatch(Action::Edit(EditAction::Build(
                        setup.to_string(),
                        Rc::new(state.edits().to_vec()),
                    )));
                }
            }
            // The change may remove its own button.
            keep_focus("main");
        })
    }
}
