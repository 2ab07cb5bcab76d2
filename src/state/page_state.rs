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
}

impl PageState {
    /// The event of the scenario's last stop in this run.
    pub fn guided_until(&self) -> Option<u32> {
        self.legs.last().map(|leg| leg.stop)
    }
}
