//! The actions that change the state of an open lesson.

use std::rc::Rc;

use super::answer::{CommittedAnswer, ResourceOutcome};
use super::faults::Injection;
use super::model::{Number, View};
use super::playhead::StepSize;
use super::saved_work::SavedWork;
use crate::lesson::{Class, Level};
use crate::sim::{Micros, ProcId};

/// Everything that can happen to a [`State`](super::State).
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Action {
    Width(i32),
    Play,
    Pause,
    /// Playback passed this event.
    Reached(u32),
    /// Playback reached an event where it stops.
    Arrived(u32),
    /// Playback paused at this time, between two events.
    Rested(Micros),
    Seek(Micros),
    GoTo(Option<u32>),
    Step(StepSize, bool),
    Start,
    End,
    Beat(usize),
    Size(StepSize),
    Speed(u32),
    StopAtBeats(bool),
    Program(ProcId),
    Defend(usize),
    Break(Injection),
    Add(String),
    Remove(usize),
    /// Starts dragging an edge of a pause.
    Grab(Number),
    /// Drags to this y coordinate. The flag requests millisecond precision.
    Drag(i32, bool),
    LetGo,
    /// Cancels the drag and restores the previous state.
    Cancel,
    /// Changes an edit's time value by this many microseconds.
    Nudge(Number, i64),
    /// Updates the pending text of a time field.
    Type(Number, String),
    /// Applies the typed value.
    Enter(Number),
    /// Finds the threshold duration of the edit with this index. `None` closes the result.
    Find(Option<usize>),
    /// Shows the run with these edits at this event.
    Open(Vec<String>, u32),
    Variant(usize),
    Undo,
    Redo,
    Commit(usize, CommittedAnswer),
    /// Selects a node and announces it.
    Select(ProcId),
    /// Shows and announces a notice.
    Notice(&'static str),
    /// Hides the notice.
    Seen,
    /// Blanks or restores the screen.
    Blank(bool),
    /// Enters presenter mode.
    Present,
    /// Leaves the vote, or else presenter mode.
    Leave,
    /// Moves to the next or previous beat in presenter mode, unless a vote comes first.
    Turn(bool),
    /// Updates the vote tally.
    Count(HandCountChange),
    /// Records the learner's observation at the resource.
    Look(usize, ResourceOutcome),
    /// Switches to a task or to the story.
    Level(Option<Level>),
    /// Puts a task's solution in place of the edits.
    Solve,
    /// Runs a variant that the current text links to. The text stays.
    Follow(usize),
    /// Moves forward or back in the story, and switches runs if needed.
    Next(bool),
    /// Changes the selection, the “why?” query, the view or the perspective.
    See(SelectAction),
    /// Sends a token to the resource by hand.
    Send(i64),
    /// Puts a card on top.
    Deal(usize),
    /// Puts the card on top into a tray.
    Sort(Class),
    /// Leaves the cards or the debate, and resumes the story.
    Story,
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
    /// Dismisses the notes about the link.
    Heard,
    /// Puts a branch on screen.
    Branch(u64),
    /// Gives a branch a name.
    Rename(u64, String),
    /// Deletes a branch.
    Delete(u64),
    /// Brings back the branch that was deleted last.
    Revive,
    /// Merges saved work from another tab or a file.
    TakeOver(Rc<SavedWork>),
    /// Clears the learner's answers and solved tasks.
    Forget,
    /// Compares the current run with another. `None` closes the comparison.
    Compare(Option<Against>),
    /// Puts one of the two compared runs on screen.
    Side(usize),
}

/// An action that changes the selection, view or perspective.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SelectAction {
    /// Selects an event.
    Event(u32),
    /// Selects the latest event of a line of a program: node, task, line.
    Line(ProcId, usize, usize),
    /// Clears the selection and the query.
    Clear,
    /// Asks why this event happened, by default the selected one. Asking again closes the answer.
    Why(Option<u32>),
    /// Asks what a node waits for and relies on.
    WhyNode(ProcId),
    /// Switches the view.
    View(View),
    /// Switches to a node's perspective, or to the global view with `None`.
    Perspective(Option<ProcId>),
}

/// A change to a tally.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HandCountChange {
    /// Sets the count for an answer.
    Set(usize, u32),
    /// Starts the second round, after the discussion.
    Again,
    /// Closes the vote.
    Over,
}

/// The run to compare the current run with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Against {
    /// A branch, by its id.
    Branch(u64),
    /// The same run with one defence switched the other way.
    Defence(usize),
}
