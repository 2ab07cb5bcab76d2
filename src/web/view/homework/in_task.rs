//! What an assignment adds to the page of a problem or an exercise.

use lockscope_homework::{Grade, Item, grade_exercise, strings};
use lockscope_lesson::Lesson;
use lockscope_state::strings::BACK_TO_ASSIGNMENT;
use lockscope_state::{Destination, State};
use yew::prelude::*;

use super::answers::{keep_edits, kept_edits};
use crate::browser::dispatch::StateProps;
use crate::browser::{assignment, drafts};

/// Such a page offers no solution.
pub fn is_homework() -> bool {
    assignment::current().is_some()
}

/// Leads back to the assignment, if the learner has come from one.
pub fn assignment_link(class: Option<&'static str>) -> Html {
    html! {
        if let Some(one) = assignment::current() {
            <a {class} href={assignment::homework_url(&one.query())}>{ BACK_TO_ASSIGNMENT }</a>
        }
    }
}

/// [`State::open`], within the assignment if there is one.
pub fn open_lesson(lesson: Lesson, place: &Destination) -> Result<State, String> {
    let mut state = State::open(lesson, place)?;
    if is_homework() {
        state.begin_homework();
    }
    Ok(state)
}

/// Keeps the run on screen as the exercise's answer, and says whether it counts.
#[component]
pub fn KeptAnswer(StateProps { state, .. }: &StateProps) -> Html {
    let has_pass = use_memo((state.tasks.level, state.edits.clone()), |_| keep(state));
    let words = match *has_pass {
        None => strings::NOT_ASSIGNED,
        _ if drafts::is_refused() => strings::NOT_KEPT,
        Some(true) => strings::ANSWER_KEPT,
        Some(false) if state.at_goal() => strings::OTHER_SCENARIO,
        Some(false) => "",
    };
    html! { <p class="quiet" role="status">{ words }</p> }
}

/// Only a pass replaces a pass, so a student can play on. Returns whether the kept answer passes,
/// or `None` if the assignment lacks this task.
fn keep(state: &State) -> Option<bool> {
    let ((_, task), mut lesson) = (state.task()?, Lesson::clone(&state.lesson));
    let item = Item::Exercise(lesson.id.clone(), lesson.edition, task.level);
    if state.own_file.is_some() || !assignment::current()?.items.contains(&item) {
        return None;
    }
    lesson.scenario.seed = state.own_seed;
    let passes =
        |edits: &[String]| grade_exercise(&lesson, task.level, edits).grade == Grade::Passed;
    let is_pass = passes(&state.edits);
    if !is_pass && kept_edits(&item).is_some_and(|kept| passes(&kept)) {
        return Some(true);
    }
    if lesson.variant(&task.variant)?.edits.iter().map(|edit| &edit.text).ne(&state.edits) {
        keep_edits(&item, &state.edits);
    }
    Some(is_pass)
}
