//! The actions that change the state of an open lesson, as a tree with one enum for each feature.
#![allow(missing_docs, reason = "the names say it")]

use std::rc::Rc;

use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson::live::LiveValue;
use lockscope_lesson::{Class, Level};

use super::faults::Injection;
use super::model::{DialogKind, Field, Number, Panel, Tab, View};
use super::playhead::StepSize;
use super::saved_work::SavedWork;
use super::script::Content;

/// Everything that can happen to a [`State`](super::State).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    Playback(PlaybackAction),
    Story(StoryAction),
    Answer(AnswerAction),
    Edit(EditAction),
    Drag(DragAction),
    Task(TaskAction),
    Debate(DebateAction),
    Search(SearchAction),
    Work(WorkAction),
    Present(PresentAction),
    Page(PageAction),
    Select(SelectAction),
    /// A press on the cluster, at this time of the run.
    Hand(lockscope_cluster::Act, Micros),
}

/// Moves the playhead, or changes how it moves.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PlaybackAction {
    Play,
    Pause,
    /// Playback passed this event.
    Reached(u32),
    /// Playback reached an event where it stops.
    Arrived(u32),
    Seek(Micros),
    GoTo(Option<u32>),
    Step(StepSize, bool),
    Start,
    End,
    Size(StepSize),
    Speed(u32),
}

/// Moves through the story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StoryAction {
    /// The same as `GoOn`.
    #[deprecated(since = "0.4.0", note = "use `GoOn`")]
    Play,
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
    /// Sets whether the story waits after every slide.
    Wait(bool),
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

/// Changes the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EditAction {
    Defend(usize),
    Inject(Injection),
    /// Adds typed edits, separated by line breaks or semicolons.
    Add(String),
    Remove(usize),
    /// Shows the run of this variant with these edits, at this event.
    Open(usize, Vec<String>, u32),
    /// Plays the run of this variant with these edits on the cluster.
    Watch(usize, Vec<String>),
    /// Shows the sandbox's setup with this text, and those of the edits that fit it.
    Build(String, Rc<Vec<String>>),
    /// Runs the same edits with this seed.
    Seed(u64),
    /// Sets the TTL of the lock.
    Ttl(Micros),
    Variant(usize),
    /// Sends a token to the resource by hand.
    Send(i64),
    Undo,
    Redo,
}

/// Changes a number of the run: by pointer, key or field.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DragAction {
    /// Starts dragging an edge of a pause.
    Grab(Number),
    /// Drags to this y coordinate. The flag requests millisecond precision.
    Move(i32, bool),
    LetGo,
    /// Cancels the drag and restores the previous state.
    Cancel,
    /// Changes a duration by this many microseconds, or a count by this much.
    Nudge(Field, i64),
    /// A pointer drags a field to this value, until `LetGo`.
    Tune(Field, LiveValue),
    /// Updates the pending text of a field.
    Type(Field, String),
    /// Applies the typed value.
    Enter(Field),
    /// Drops the typed text, or takes back a series of nudges.
    Revert(Field),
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

/// Sets the run against other runs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchAction {
    /// Compares the current run with another. `None` closes the comparison.
    Compare(Option<Against>),
    /// Puts one of the two compared runs on screen.
    Side(usize),
}

/// Changes the saved work.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WorkAction {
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
}

/// Controls the class view.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PresentAction {
    Enter,
    Leave,
    /// Blanks or restores the screen.
    Blank(bool),
}

/// Changes the page around the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PageAction {
    /// The stage has a new size, in the picture's pixels.
    Resize { width: i32, height: i32 },
    /// Shows and announces a notice.
    Notice(&'static str),
    /// Hides the notice.
    HideNotice,
    /// Dismisses the notes about the link.
    HideLinkNotes,
    /// Opens or closes the workbench.
    Workbench(bool),
    /// The download of the workbench's code has ended. The page then repeats the actions that waited.
    WorkbenchLoadEnded,
    /// Asks for the verdict's explanation, whose code loads with the workbench.
    Explain,
    /// Makes the history the dense diagram, or the story's again.
    EveryMessage(bool),
    /// Opens the workbench at a tab.
    Tab(Tab),
    /// Opens the workbench at a panel, and focuses the panel.
    Panel(Panel),
    /// Opens a dialog. `None` closes it.
    Dialog(Option<DialogKind>),
}

/// An action that changes the selection, view or perspective.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SelectAction {
    /// Shows the program of a node.
    Program(ProcId),
    /// Selects a node and announces it.
    Node(ProcId),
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

/// The run to compare the current run with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Against {
    /// A branch, by its id.
    Branch(u64),
    /// The same run with one defence switched the other way.
    Defence(usize),
}
