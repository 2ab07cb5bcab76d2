//! Counts what a job has simulated.

use std::ops::Add;

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Default, Debug, Serialize, Deserialize)]
pub(crate) struct Work {
    pub runs: u64,
    pub events: u64,
    /// The runs that reached the simulator's limit of events.
    pub cut_short: u64,
    /// The runs that leave open whether they meet a goal.
    pub undecided: u64,
}

impl Add for Work {
    type Output = Work;

    fn add(self, other: Work) -> Work {
        Work {
            runs: self.runs + other.runs,
            events: self.events + other.events,
            cut_short: self.cut_short + other.cut_short,
            undecided: self.undecided + other.undecided,
        }
    }
}
