//! A position in a run, and the step sizes that move it.

use lockscope_cluster::Moment;
use lockscope_core::sim::Micros;

/// The step size.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepSize {
    /// To the next beat of the story.
    Beat,
    /// To the next event.
    Event,
    /// To the next decision.
    Decision,
}

/// The playhead: the learner's position in a run. Everything up to `event` has happened.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Playhead {
    /// The last event that has happened; none at the very start.
    pub event: Option<u32>,
    /// The time: at or after that event, and before the next one.
    pub at: Micros,
}

impl Playhead {
    /// The same position for the cluster.
    pub fn moment(self) -> Moment {
        Moment { event: self.event, at: self.at }
    }
}
