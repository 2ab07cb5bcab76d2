//! The programs as the learner has typed them, with one editor for each role.

use std::rc::Rc;

use lockscope_editor::Word;
use lockscope_narrate::isolated;
use lockscope_problem::{Problem, RoleMark, RoleMistake};
use lockscope_state::problem::ProblemLink;
use lockscope_state::strings::problem as strings;
use yew::prelude::*;

use crate::browser::drafts::{draft, keep_draft};
use crate::view::editor::ProgramEditor;

/// All lists but `mistakes` and `words` have one entry for each role.
pub struct Programs {
    pub texts: Vec<String>,
    pub mistakes: Rc<Vec<RoleMistake>>,
    first: Vec<String>,
    keys: Vec<String>,
    words: Rc<Vec<Word>>,
    redraw: UseForceUpdateHandle,
}

#[hook]
pub fn use_programs(problem: &Problem, link: &ProblemLink) -> Programs {
    let first = link.first_programs(problem);
    let keys = Vec::from_iter((0..first.len()).map(|role| link.draft_key(problem, role)));
    let text = |(key, first): (&String, &String)| draft(key).unwrap_or_else(|| first.clone());
    let texts = Vec::from_iter(keys.iter().zip(&first).map(text));
    Programs {
        mistakes: use_memo(texts.clone(), |texts| problem.mistakes(texts)),
        words: use_memo((), |()| problem.words()),
        redraw: use_force_update(),
        texts,
        first,
        keys,
    }
}

/// The id of a role's text field.
pub fn field_id(role: usize) -> String {
    format!("program-{role}")
}

impl Programs {
    pub fn editors(&self, problem: &Problem, marks: &[RoleMark], on_submit: &Callback<()>) -> Html {
        let editor = |role: usize| {
            let label = strings::editor_title(problem, role);
            let mistakes = self.mistakes.iter().filter(|one| one.role == role);
            let marks = marks.iter().filter(|one| one.role == role);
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
                        words={&self.words}
                        mistakes={Vec::from_iter(mistakes.map(|one| one.mistake.clone()))}
                        marks={Vec::from_iter(marks.map(|one| one.mark.clone()))}
                    />
                </div>
            }
        };
        (0..self.texts.len()).map(editor).collect()
    }

    fn typing(&self, role: usize) -> Callback<String> {
        let (key, redraw) = (self.keys[role].clone(), self.redraw.clone());
        Callback::from(move |text| {
            keep_draft(&key, Some(text));
            redraw.force_update();
        })
    }

    /// Sets the typed text aside for the first one, or brings it back.
    fn start_again(&self, role: usize) -> Html {
        let (aside, text) = (format!("{}.aside", self.keys[role]), self.texts[role].clone());
        let (words, next) = match draft(&aside) {
            _ if text != self.first[role] => (strings::START_AGAIN, self.first[role].clone()),
            Some(earlier) if earlier != text => (strings::BRING_BACK, earlier),
            _ => return html! {},
        };
        let onclick = self.typing(role).reform(move |_| {
            keep_draft(&aside, Some(text.clone()));
            next.clone()
        });
        html! { <button type="button" class="link" {onclick}>{ words }</button> }
    }
}
