//! Decides whether an action stops the story.

use crate::Action;
use crate::action::{
    DebateAction, PageAction, PlaybackAction, StageAction, TimingChange, WorkAction,
    WorkbenchAction,
};

/// What an action means for the story.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StoryRole {
    /// The action chooses the slide itself.
    Leads,
    /// The learner does something else, so the story stops.
    Interrupts,
    /// The story plays on.
    Passes,
}

impl StoryRole {
    pub fn of(action: &Action) -> StoryRole {
        match action {
            Action::Story(_)
            | Action::Answer(_)
            | Action::Hand(..)
            | Action::Debate(DebateAction::Point(..)) => StoryRole::Leads,
            Action::Page(PageAction::Dialog(Some(_)))
            | Action::Workbench(WorkbenchAction::Open(true) | WorkbenchAction::Panel(_))
            | Action::Stage(StageAction::Timing(
                TimingChange::ShowEdit(_) | TimingChange::ShowPause,
            )) => StoryRole::Interrupts,
            Action::Playback(
                PlaybackAction::Reached(_) | PlaybackAction::Arrived(_) | PlaybackAction::Speed(_),
            )
            | Action::Work(WorkAction::TakeOver(_))
            | Action::Stage(_)
            | Action::Guide(_)
            | Action::Workbench(_)
            | Action::Page(_) => StoryRole::Passes,
            Action::Playback(_)
            | Action::Edit(_)
            | Action::Drag(_)
            | Action::Task(_)
            | Action::Debate(_)
            | Action::Search(_)
            | Action::Work(_)
            | Action::Present(_)
            | Action::Select(_) => StoryRole::Interrupts,
        }
    }
}
