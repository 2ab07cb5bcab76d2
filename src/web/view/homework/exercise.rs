//! Opens a lesson within an assignment, and keeps its run as the answer to an exercise.

use std::cell::{Cell, RefCell};

use lockscope_homework::{Grade, Item, Task, grade_exercise, strings};
use lockscope_lesson::Lesson;
use lockscope_state::action::PlaybackAction;
use lockscope_state::strings::USE_AS_ANSWER;
use lockscope_state::{Action, Destination, State};
use yew::prelude::*;

use super::answers::KeptAnswer;
use super::in_task::{ask_who_is_there, is_homework, storage_warning, student_name};
use crate::browser::dispatch::StateProps;
use crate::browser::{self, assignment, drafts, site};
use crate::view::translation::translatable;
use crate::view::widgets::button;

thread_local! {
    /// The edits of the link that has opened the lesson.
    static LINKED: RefCell<Vec<String>> = RefCell::default();
    /// Whether the student has changed or taken over that run. Until then, it may be anybody's.
    static IS_OWN: Cell<bool> = const { Cell::new(false) };
}

/// [`State::open`], within the assignment if there is one.
pub fn open_lesson(lesson: Lesson, place: &Destination) -> Result<State, String> {
    ask_who_is_there(
        |item| matches!(item, Item::Exercise(id, _, level) if *id == lesson.id && Some(*level) == place.level),
    );
    let mut state = State::open(lesson, place)?;
    LINKED.set(state.edits().to_vec());
    IS_OWN.set(false);
    // A teacher wants to see how a student's run ends.
    if site::author().is_some() && place.event.is_none() {
        state = state.after(Action::Playback(PlaybackAction::End));
    }
    Ok(if is_homework() { state.in_homework() } else { state })
}

/// Whether the run on screen is the one that has opened the lesson.
pub fn is_linked_run(state: &State) -> bool {
    LINKED.with_borrow(|linked| *linked == state.edits())
}

/// What the assignment has of an exercise.
#[derive(Clone, Copy)]
enum Kept {
    NotAssigned,
    Pass,
    /// The run on screen would pass, but it has come with the link.
    LinkedPass,
    /// The run on screen is a solution that this browser has shown.
    Shown,
    NoPass,
}

/// Keeps the run on screen as the exercise's answer, and says whether it counts.
#[component]
pub fn ExerciseStatus(StateProps { state, .. }: &StateProps) -> Html {
    let redraw = drafts::use_drafts();
    IS_OWN.set(IS_OWN.get() || !is_linked_run(state));
    let kept =
        use_memo((state.story.level(), state.edits().to_vec(), IS_OWN.get()), |_| keep(state));
    let words = match *kept {
        Kept::NotAssigned => strings::NOT_ASSIGNED,
        Kept::Pass => strings::ANSWER_KEPT,
        Kept::LinkedPass => strings::RUN_FROM_LINK,
        Kept::Shown => strings::WAS_SHOWN,
        Kept::NoPass if state.at_goal() => strings::OTHER_SCENARIO,
        Kept::NoPass => "",
    };
    let warning = storage_warning().filter(|_| !matches!(*kept, Kept::NotAssigned));
    let onclick = move |_| {
        IS_OWN.set(true);
        redraw.force_update();
        browser::keep_focus("main");
    };
    translatable(html! {
        <>
            if let Some(warning) = warning {
                <p class="note" role="alert">{ warning }</p>
            }
            <p class="quiet" role="status">{ words }</p>
            if let Kept::LinkedPass = *kept {
                <p>{ button("plain", onclick, USE_AS_ANSWER) }</p>
            }
            <p>{ student_name() }</p>
        </>
    })
}

fn keep(state: &State) -> Kept {
    let (Some(level), mut lesson) = (state.story.level(), Lesson::clone(state.lesson())) else {
        return Kept::NotAssigned;
    };
    let item = Item::Exercise(lesson.id.clone(), lesson.edition, level);
    if state.current.own_file().is_some()
        || assignment::current().is_none_or(|one| !one.items.contains(&item))
    {
        return Kept::NotAssigned;
    }
    lesson.scenario.seed = state.current.own_seed();
    let kept = KeptAnswer::of(&item, &Task::Exercise(lesson.clone().into(), level));
    let passes = |edits: &[String]| grade_exercise(&lesson, level, edits).grade == Grade::Passed;
    let is_pass = passes(state.edits());
    kept.store_again();
    if state.shows_solution() {
        return Kept::Shown;
    }
    if IS_OWN.get() {
        kept.attempt(state.edits(), is_pass);
    }
    if is_pass && IS_OWN.get()
        || kept.candidates().iter().chain(&kept.draft()).any(|edits| passes(edits))
    {
        Kept::Pass
    } else if is_pass {
        Kept::LinkedPass
    } else {
        Kept::NoPass
    }
}
