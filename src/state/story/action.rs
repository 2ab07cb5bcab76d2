//! The actions of the story, its questions, its tasks and its debate.
#![allow(missing_docs, reason = "the names say it")]

use lockscope_lesson::{Class, Level};

use super::script::Content;

/// Moves through the story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StoryAction {
    /// Plays to the next slide and waits there.
    Next,
    /// Like `Next`, but hurried presses do not pass a question.
    GoOn,
    Back,
    /// The question with this index has been on screen long enough to take presses.
    Read(usize),
    Open(Content),
    /// Returns from a task or an own run to the slide that it replaced.
    Resume,
    /// Shows a variant that the words link to.
    Follow(usize),
    /// Puts the run's pause before this instruction.
    MovePause(String),
}

/// Answers a question of the story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AnswerAction {
    /// Commits an answer, by its place in the lesson file, and plays on.
    Guess(usize),
    /// Puts the card on screen into a tray.
    Sort(Class),
    /// Sets the hands for an answer in one round of a vote.
    Hands { answer: usize, round: usize, count: Option<u16> },
}

/// Opens or solves a task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TaskAction {
    /// Switches to a task or to the story.
    Level(Option<Level>),
    /// Puts a task's solution in place of the edits.
    Solve,
    /// Takes back all of the learner's edits.
    Restart,
}

/// Moves through the debate, or tests a design.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DebateAction {
    /// Opens a debate point with one of its runs.
    Point(usize, usize),
    /// Opens or closes the table of all claims.
    AllClaims(bool),
    /// Pins the label on the design on screen.
    PinLabel,
    /// Runs the next attack against the labelled design.
    TryAttack,
    /// Shows an attack against the current design.
    ShowAttack(usize),
}
