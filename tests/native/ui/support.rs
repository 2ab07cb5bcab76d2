//! Helpers that open lessons and apply actions to them.

use lockscope_lesson as lesson;
use lockscope_lesson::{Lesson, Located};
use lockscope_state::action::{AnswerAction, PlaybackAction, StoryAction, WorkbenchAction};
use lockscope_state::story::script::Content;
use lockscope_state::{Action, Destination, State};

use crate::support::{released, released_text};

/// Opens a lesson at its start.
pub fn opened(lesson: Lesson) -> State {
    State::open(lesson, &Destination::default()).expect("the lesson runs")
}

/// Opens a released lesson by its file name.
pub fn open(file: &str) -> State {
    opened(released(file))
}

/// The released lesson about a lease that expires during a pause.
pub fn race_lesson() -> Lesson {
    released("05-lease-expiration")
}

/// Opens [`race_lesson`].
pub fn race() -> State {
    opened(race_lesson())
}

/// The state after all these actions.
pub fn after(state: State, actions: impl IntoIterator<Item = Action>) -> State {
    actions.into_iter().fold(state, |state, action| state.after(action))
}

/// Replaces the first `from` in a released lesson. Returns the new text and its errors.
pub fn spoilt(file: &str, from: &str, to: &str) -> (String, Vec<Located>) {
    let text = released_text(file);
    assert!(text.contains(from), "{from}");
    let text = text.replacen(from, to, 1);
    let wrong = match lesson::parse(&text) {
        Ok(lesson) => lesson::check(&lesson).failed,
        Err(errors) => errors,
    };
    (text, wrong)
}

/// Does the animation's work: brings a playing story to its next slide.
pub fn arrived(state: State) -> State {
    if !state.is_travelling() {
        return state;
    }
    state.after(Action::Playback(PlaybackAction::Arrived(state.halts()[0])))
}

/// Plays to the next slide.
pub fn next_slide(state: &State) -> State {
    arrived(state.after(Action::Story(StoryAction::Next)))
}

/// Opens the first question and answers it.
pub fn guessed(state: State, answer: usize) -> State {
    let open = Action::Story(StoryAction::Open(Content::Question(0)));
    arrived(after(state, [open, Action::Answer(AnswerAction::Guess(answer))]))
}

/// Opens [`race_lesson`] in the workbench with every message, where the playhead passes questions.
pub fn race_in_workbench() -> State {
    after(
        race(),
        [WorkbenchAction::Open(true), WorkbenchAction::EveryMessage(true)].map(Action::Workbench),
    )
}
