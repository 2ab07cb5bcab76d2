//! What the page knows beyond the released fields of `State`, which can get no new ones.
//!
//! It is stored with the shown run, the only part of the state that has private fields.

use std::rc::Rc;

use lockscope_core::sim::EventId;
use lockscope_diagram::StoryStop;
use lockscope_player::StageBeat;

/// The way to one stop of a scenario.
#[derive(Clone, Debug)]
pub struct Leg {
    /// The event at which time stops.
    pub stop: u32,
    /// The captions on the way there.
    pub beats: Vec<StageBeat>,
    /// The events that the captions and the stop are about. The diagram shows their calls.
    pub subjects: Vec<EventId>,
}

/// How far the learner is with finding the shortest harmful length of a fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Puzzle {
    /// The band is covered where the learner has not dragged.
    Open,
    /// The learner has pressed *Show me*, and the band may still be filling.
    GivenUp,
    /// The page has shown the answer.
    Shown,
    /// The learner has found it.
    Found,
}

/// The state of the stage's timing diagram.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct TimingView {
    /// It is the picture in front.
    pub is_shown: bool,
    /// Set in a scenario that asks for the shortest harmful length.
    pub puzzle: Option<Puzzle>,
    /// The positions of the handle that the learner has tried, one bit for each.
    pub uncovered: u64,
    /// The index of the edit that the learner has dragged or chosen.
    pub(crate) edit: Option<usize>,
}

/// The page's own fields.
#[derive(Clone, Default, Debug)]
pub(crate) struct PageState {
    /// The stage has no sequence diagram beside its cluster.
    pub hides_diagram: bool,
    /// The last stop at which time has waited.
    pub last_stop: Option<StoryStop>,
    /// What a scenario has written for this run.
    pub legs: Rc<[Leg]>,
    /// Playback may stop to show what came of the last fault.
    pub is_experiment: bool,
    pub timing: TimingView,
}

impl PageState {
    /// The event of the scenario's last stop in this run.
    pub fn guided_until(&self) -> Option<u32> {
        self.legs.last().map(|leg| leg.stop)
    }
}
