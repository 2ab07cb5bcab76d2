//! The data of an open lesson: [`State`] and its parts. The logic of each part has its own file.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_core::run::perspective::Perspective;
use lockscope_core::run::{Branch, Divergence, EditNumber, Run, RunKey};
use lockscope_core::sim::{Micros, ProcId, Table};
use lockscope_diagram::Frozen;
use lockscope_lesson::{Class, Design, Lesson, Level, RunOutcome};
use lockscope_narrate::{Tone, Why};
pub use lockscope_player::Playback;

use super::announcer::Announcement;
use super::answer::CommittedAnswer;
use super::own_file::OwnFile;
use super::playhead::Playhead;
use super::saved_work::{SavedWork, Snapshot};
use super::script::Script;
use super::shown_run::ShownRun;
use super::workbench_logic::WorkbenchLogic;
use crate::strings;

/// Everything about an open lesson.
#[derive(Clone, Debug)]
pub struct State {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The user's file, unless the lesson comes from the site.
    pub own_file: Option<Rc<OwnFile>>,
    /// The variant that the learner started from. The variant determines the clients.
    pub variant: usize,
    /// All edits of the run on screen, the variant's own first.
    pub edits: Vec<String>,
    /// The runs that the beats were written for, by variant; none for a variant without beats or questions.
    pub written: Rc<Vec<Option<Rc<Run>>>>,
    /// The run on screen.
    pub show: Rc<ShownRun>,
    /// The box that shows the picture.
    pub stage: Stage,
    /// The playhead.
    pub head: Playhead,
    /// The position in the story.
    pub story: Story,
    /// The learner's and the class's answers.
    pub answers: Answers,
    /// The learner's position in the debate.
    pub debate: DebatePosition,
    /// The label on the current design, with the attack outcomes.
    pub trial: Option<Rc<Trial>>,
    /// The node whose program is shown.
    pub program: ProcId,
    /// The lesson's original seed. The `lesson` field carries the current run's seed.
    pub own_seed: u64,
    /// The open comparison of two runs.
    pub comparison: Option<Rc<Comparison>>,
    /// The selection, view and perspective.
    pub selection: Selection,
    /// Whether the workbench is open.
    pub workbench: bool,
    /// `None` until the workbench's code has loaded.
    pub logic: Option<&'static WorkbenchLogic>,
    /// What the workbench shows.
    pub tools: Tools,
    /// The open dialog.
    pub dialog: Option<DialogKind>,
    /// What the page tells the learner beside the run.
    pub notices: Notices,
    /// The class view.
    pub presenter: Presenter,
    /// The progress of the tasks.
    pub tasks: Tasks,
    /// The saved work and its branches.
    pub work: Work,
    /// The edit in progress, and the history of edits.
    pub editing: Editing,
    /// How the playhead moves.
    pub playback: Playback,
}

/// The box that shows the picture. Lengths are in the picture's pixels.
#[derive(Clone, Copy, Debug)]
pub struct Stage {
    /// The visible width.
    pub width: i32,
    /// The visible height, including the header.
    pub height: i32,
    /// The height that the story's picture is laid out for.
    pub layout_height: i32,
    /// The playhead came to its place by a single step.
    pub stepped: bool,
    /// The latest event that the learner has seen in this run.
    pub furthest_event: Option<u32>,
}

/// The size that is assumed until the page has measured the stage.
impl Default for Stage {
    fn default() -> Stage {
        Stage { width: 800, height: 600, layout_height: 600, stepped: false, furthest_event: None }
    }
}

/// The edit in progress, and the history of edits.
#[derive(Clone, Default, Debug)]
pub struct Editing {
    /// The invalid edit and its error message.
    pub wrong: Option<(String, String)>,
    /// The drag in progress.
    pub drag: Option<Drag>,
    /// The field that is being nudged or dragged. The whole series is one undo step.
    pub nudged: Option<Field>,
    /// A pointer is dragging a number field.
    pub tuning: bool,
    /// The pending text in a number field, and why it was rejected.
    pub typed: Option<(Field, String, Option<&'static str>)>,
    /// The undo stack, newest last.
    pub past: Vec<Snapshot>,
    /// The redo stack, newest last.
    pub future: Vec<Snapshot>,
}

/// The saved work and its branches.
#[derive(Clone, Default, Debug)]
pub struct Work {
    /// The saved work, which outlives the page.
    pub kept: Rc<SavedWork>,
    /// The branch on screen.
    pub branch: u64,
    /// The branch that the last nudge created. The next nudge replaces it.
    pub fresh: Option<u64>,
    /// The branch that was just deleted.
    pub deleted: Option<Branch>,
    /// The id of a run that could not be put on screen, and why.
    pub unopened: Option<(u64, String)>,
    /// The cached verdicts of branches.
    pub verdicts: Verdicts,
    /// Counts the changes that need saving.
    pub keeps: u32,
}

/// The progress of the tasks.
#[derive(Clone, Default, Debug)]
pub struct Tasks {
    /// The current task, or `None` for the story.
    pub level: Option<Level>,
    /// For each task step, whether the task's initial run completes it.
    pub given: Vec<bool>,
    /// Whether each task is solved, by index. The page announces each success once.
    pub solved: Vec<bool>,
    /// The learner requested the shown solution instead of finding it.
    pub shown_solution: bool,
}

/// The class view.
#[derive(Clone, Default, Debug)]
pub struct Presenter {
    /// The class view is on.
    pub present: bool,
    /// The screen is black.
    pub blank: bool,
}

/// What the page tells the learner beside the run.
#[derive(Clone, Debug)]
pub struct Notices {
    /// Problems with the opened link, one sentence each.
    pub notes: Vec<String>,
    /// The latest screen reader announcement. The counter distinguishes identical announcements.
    pub spoken: (u32, Announcement),
    /// A short-lived visible notice.
    pub notice: Option<&'static str>,
}

/// The position in the story.
#[derive(Clone, Debug)]
pub struct Story {
    /// All slides.
    pub script: Rc<Script>,
    /// The index of the slide on screen, or of the one that a task or an own run has replaced.
    pub slide: usize,
    /// How well that slide describes the run on screen.
    pub fit: Fit,
    /// The run for which `fit` was decided.
    pub run_id: u64,
    /// Whether and how the story moves.
    pub pace: Pace,
    /// How far the last press takes the story.
    pub stride: Stride,
    /// Always true.
    #[deprecated(since = "0.4.0", note = "every slide waits for a press")]
    pub always_waits: bool,
}

/// How well words describe a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fit {
    /// They were written for it.
    Exact,
    /// Only live numbers differ, and the outcome is the same.
    Retimed,
    /// They may be false.
    Other,
}

/// How far one press takes the story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stride {
    /// One slide, as in a presentation.
    Slide,
    /// One slide, and a question then ignores hurried presses.
    GuardedSlide,
    /// The same as `GuardedSlide`.
    #[deprecated(since = "0.4.0", note = "use `GuardedSlide`")]
    ToNextStop,
}

/// Whether and how the story moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// The story waits for the learner.
    Still,
    /// The run plays up to the slide with this index.
    Travel(usize),
    /// The same as `Still`.
    #[deprecated(since = "0.4.0", note = "use `Still`")]
    Read,
    /// A question has just appeared. A press that was meant to hurry the story must not skip it.
    Guard,
}

/// The hands for one answer, in the first vote and after talking.
pub type Hands = [Option<u16>; 2];

/// The answers given so far. All lists are in the order of the lesson file.
#[derive(Clone, Debug)]
pub struct Answers {
    /// The learner's guess for each question.
    pub guesses: Vec<Option<CommittedAnswer>>,
    /// The class's hands for each answer of each question.
    pub hands: Vec<Vec<Hands>>,
    /// The tray that the learner chose for each card.
    pub trays: Vec<Option<Class>>,
}

/// The kind of picture that shows the run.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum View {
    /// The history: a space-time diagram, with time running down.
    #[default]
    Diagram,
    /// The nodes at one moment.
    Cluster,
}

/// An open “why?” query.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Explanation {
    /// The causes of an event.
    Event(Rc<Why>),
    /// A node's obstacles and the beliefs it relies on.
    Node(ProcId),
}

/// The learner's selection, view and perspective.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Selection {
    /// The event that is selected.
    pub chosen: Option<u32>,
    /// The query whose answer is on screen.
    pub asked: Option<Explanation>,
    /// The current view.
    pub view: View,
    /// One node's observations, while the page shows that node's perspective.
    pub perspective: Option<Rc<Perspective>>,
}

impl View {
    /// The other picture.
    #[must_use]
    pub const fn other(self) -> View {
        match self {
            View::Diagram => View::Cluster,
            View::Cluster => View::Diagram,
        }
    }

    /// The view's name in a URL.
    pub const fn word(self) -> &'static str {
        match self {
            View::Diagram => "diagram",
            View::Cluster => "cluster",
        }
    }

    /// The announcement after a switch to this view.
    pub fn announcement(self) -> String {
        match self {
            View::Diagram => strings::SHOWS_DIAGRAM.into(),
            View::Cluster => strings::SHOWS_CLUSTER.into(),
        }
    }
}

/// Identifies one time value of an edit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Number {
    /// The index of the edit.
    pub edit: usize,
    /// The time value within that edit.
    pub span: EditNumber,
}

/// Identifies the number that a field changes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Field {
    /// A time value of an edit.
    Edit(Number),
    /// A live number of the lesson's words, by its name.
    Live(String),
}

/// A drag in progress.
#[derive(Clone, Debug)]
pub struct Drag {
    /// The value that the drag changes.
    pub number: Number,
    /// The current time of the dragged edge.
    pub edge: Micros,
    pub(super) map: Rc<Frozen>,
    /// The time that the value is measured from.
    pub(super) from: Micros,
    pub(super) show: Rc<ShownRun>,
    pub(super) before: Snapshot,
}

/// The learner's position in the debate.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct DebatePosition {
    /// Which of the open point's runs is on screen.
    pub run: usize,
    /// All claims are shown side by side.
    pub table: bool,
}

/// A label on a design, with the outcomes of the attacks so far.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Trial {
    /// The labelled design.
    pub design: Design,
    /// The outcome of each attack, in order.
    pub outcomes: Vec<RunOutcome>,
}

/// A cache of verdicts by branch id, so that each run is judged once.
pub type Verdicts = Rc<RefCell<Table<u64, Option<(Tone, String)>>>>;

/// One of the two runs.
#[derive(Debug)]
pub struct ComparedRun {
    /// The display name.
    pub name: String,
    /// The inputs that determine the run.
    pub run_key: RunKey,
    /// The run, or the reason why it cannot be simulated.
    pub run: Result<Run, String>,
}

/// A comparison of two runs.
#[derive(Debug)]
pub struct Comparison {
    /// The comparison's title.
    pub title: String,
    /// The two runs. The current run comes first, or for a defence, the run with the defence on.
    pub sides: [ComparedRun; 2],
    /// The names of the two runs in sentences.
    pub called: [&'static str; 2],
    /// The divergence. `None` if the runs are equal or one cannot be simulated.
    pub divergence: Option<Divergence>,
}

/// What the workbench shows.
#[derive(Clone, Default, Debug)]
pub struct Tools {
    /// The id of the run that the last change led to, and that change in words.
    pub report: Option<(u64, String)>,
    /// The tab in front.
    pub tab: Tab,
    /// The panel that last asked for the focus. The counter distinguishes equal requests.
    pub focus: (u32, Option<Panel>),
    /// The history is the dense diagram.
    pub every_message: bool,
}

/// A tab of the workbench.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Tab {
    /// Faults, fixes and searches.
    #[default]
    Change,
    /// What each node knows, the program and the log.
    Inspect,
    /// The lesson's runs and the learner's branches.
    Runs,
    /// Real servers, rules, settings and help.
    More,
}

/// A place that a key can focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Panel {
    /// The event log.
    Log,
    /// The picture.
    Diagram,
    /// The program of the selected node.
    Program,
    /// What each node knows.
    Knows,
    /// The first duration in the list of faults.
    Length,
}

/// A dialog.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DialogKind {
    /// The fault menu for the selected node, with an optional default fault.
    Fault(Option<Act>),
    /// Jumps to a step by its number.
    GoToStep,
    /// Copies the link, and exports the run.
    Share,
    /// Lists the keys, and explains the picture.
    Help,
    /// Changes the settings.
    Settings,
    /// Builds the sandbox's run from five answers.
    Incident,
    /// Varies a value of the run on screen over many runs.
    Sweep,
    /// Lets the adversary try one pause on the variant with this index.
    EveryPause(usize),
    /// Lets the adversary attack the run on screen.
    Adversary,
}

/// The fault that Enter injects in the fault menu.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Act {
    /// Pauses the node.
    Pause,
    /// Crashes or restarts the node.
    Crash,
    /// Cuts or heals a link.
    Cut,
    /// Sets the node's clock.
    Clock,
}
