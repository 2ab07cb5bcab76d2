//! The programs as the learner has typed them, with one editor for each role.

use std::rc::Rc;

use lockscope_editor::Word;
use lockscope_narrate::isolated;
use lockscope_problem::{Problem, RoleMistake};
use lockscope_state::problem::{PackedProblem, ProblemLink};
use lockscope_state::strings::problem as strings;
use yew::prelude::*;

use super::stage::Replay;
use crate::browser;
use crate::browser::dispatch::Shared;
use crate::browser::drafts::use_drafts;
use crate::browser::versioned_draft::VersionedDraft;
use crate::view::editor::{ProgramEditor, earlier_versions, replacing, storage_note};
use crate::view::widgets::button;

/// All lists but `mistakes` and `words` have one entry for each role.
pub struct Programs {
    pub texts: Vec<String>,
    pub mistakes: Rc<Vec<RoleMistake>>,
    pub kept: VersionedDraft,
    words: Rc<Vec<Word>>,
    redraw: UseForceUpdateHandle,
}

#[hook]
pub fn use_programs(problem: &Problem, link: &ProblemLink) -> Programs {
    let kept = VersionedDraft::of_programs(problem, link);
    use_memo((), |()| kept.store_again());
    let texts = kept.texts();
    Programs {
        mistakes: use_memo(texts.clone(), |texts| problem.mistakes(texts)),
        words: use_memo((), |()| problem.words()),
        redraw: use_drafts(),
        texts,
        kept,
    }
}

/// The id of a role's text field.
pub fn field_id(role: usize) -> String {
    format!("program-{role}")
}

impl Programs {
    pub fn editors(
        &self,
        packed: &Shared<PackedProblem>,
        replay: &Replay,
        on_submit: &Callback<()>,
    ) -> Html {
        let editor = |role: usize| {
            let (label, packed) = (strings::editor_title(&packed.problem, role), packed.clone());
            let compiles = Callback::from(move |text: String| packed.problem.compiles(role, &text));
            let mistakes = self.mistakes.iter().filter(|one| one.role == role);
            let marks = replay.marks.iter().filter(|one| one.role == role);
            html! {
                <div class="role">
                    <h2>{ isolated(&label) }</h2>
                    { self.start_again(role) }
                    <ProgramEditor
                        id={field_id(role)}
                        {label}
                        text={self.texts[role].clone()}
                        on_change={self.typing(role)}
                        {on_submit}
                        {compiles}
                        clients={replay.clients.clone()}
                        words={&self.words}
                        mistakes={Vec::from_iter(mistakes.map(|one| one.mistake.clone()))}
                        marks={Vec::from_iter(marks.map(|one| one.mark.clone()))}
                    />
                </div>
            }
        };
        html! {
            <>
                { storage_note() }
                { for (0..self.texts.len()).map(editor) }
                { earlier_versions(&self.kept, <[String]>::to_vec, &self.redraw) }
            </>
        }
    }

    /// A callback that acts on the programs, or else leads to their first mistake.
    pub fn if_they_compile(&self, act: impl Fn(Vec<String>) + 'static) -> Callback<()> {
        let (texts, wrong_field) =
            (self.texts.clone(), self.mistakes.first().map(|mistake| field_id(mistake.role)));
        Callback::from(move |()| match &wrong_field {
            Some(field) => {
                browser::focus(field);
                browser::scroll_to_nearest(&format!("{field}-notes"));
            }
            None => act(texts.clone()),
        })
    }

    fn typing(&self, role: usize) -> Callback<String> {
        let (kept, redraw) = (self.kept.clone(), self.redraw.clone());
        Callback::from(move |text| {
            let mut texts = kept.texts();
            texts[role] = text;
            kept.change(&texts);
            redraw.force_update();
        })
    }

    /// Sets the typed text aside for the first one, or brings it back.
    fn start_again(&self, role: usize) -> Html {
        let (first, versions) = (&self.kept.first[role], self.kept.versions());
        let aside =
            versions.all().iter().filter_map(|one| one.texts.get(role)).find(|text| *text != first);
        let (words, next) = match aside {
            _ if self.texts[role] != *first => (strings::START_AGAIN, first),
            Some(earlier) => (strings::BRING_BACK, earlier),
            None => return html! {},
        };
        let mut texts = self.texts.clone();
        texts[role].clone_from(next);
        let onclick = replacing(&self.kept, &self.redraw).reform(move |_| texts.clone());
        button("quietly", onclick, words)
    }
}
