//! Everything that can happen to an open lesson. Each part defines its own actions.
#![allow(missing_docs, reason = "the names say it")]

use lockscope_core::sim::Micros;

pub use crate::current_run::action::{DragAction, EditAction};
pub use crate::page::action::{PageAction, PresentAction};
pub use crate::saved_work::action::WorkAction;
pub use crate::stage::action::{GuideAction, PlaybackAction, StageAction, TimingChange};
pub use crate::story::action::{AnswerAction, DebateAction, StoryAction, TaskAction};
pub use crate::workbench::action::{Against, SearchAction, SelectAction, WorkbenchAction};

/// What the reducer takes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    Edit(EditAction),
    Drag(DragAction),

    Story(StoryAction),
    Answer(AnswerAction),
    Task(TaskAction),
    Debate(DebateAction),

    Playback(PlaybackAction),
    Stage(StageAction),
    Guide(GuideAction),
    /// A press on the cluster, at this time of the run.
    Hand(lockscope_cluster::Act, Micros),

    Workbench(WorkbenchAction),
    Select(SelectAction),
    Search(SearchAction),

    Work(WorkAction),

    Page(PageAction),
    Present(PresentAction),
}
