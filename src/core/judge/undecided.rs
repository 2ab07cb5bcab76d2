//! Whether a run decides what a search asks, and how the run without faults can prove a stall.

use super::question::Question;
use super::verdict::{Judgement, Stall};
use crate::sim::ProcId;

/// What the same scenario does without faults.
#[derive(Clone, Debug)]
pub(crate) struct CalmRun {
    /// The clients that still have effects at its end.
    working: Vec<ProcId>,
    /// Nobody is kept waiting at its end.
    has_no_wait: bool,
}

impl Judgement {
    /// Whether a search for harm can count this run as free of it.
    pub fn decides_harm(&self) -> bool {
        self.arithmetic_error.is_none() && !self.questions.iter().any(Question::is_about_data)
    }

    /// Whether a search for outages can count this run as free of them.
    pub fn decides_progress(&self) -> bool {
        self.arithmetic_error.is_none() && self.questions.iter().all(Question::is_about_data)
    }

    pub(crate) fn calm_run(self) -> CalmRun {
        let is_idle = self.suspects.iter().any(|suspect| suspect.1 != Stall::InVain);
        let has_no_wait = self.stalled.is_empty() && !is_idle && self.decides_progress();
        CalmRun { working: self.working, has_no_wait }
    }

    /// Counts the suspects as stalled if they do better without faults.
    pub(crate) fn compare_with(&mut self, calm: &CalmRun) {
        let is_proven = |(client, how): &(ProcId, Stall)| match how {
            Stall::InVain => calm.working.contains(client),
            _ => calm.has_no_wait,
        };
        let proven =
            Vec::from_iter(std::mem::take(&mut self.suspects).into_iter().filter(is_proven));
        if !proven.is_empty() {
            self.questions.retain(Question::is_about_data);
            self.stalled = proven;
            self.count_stalls_and_questions();
        }
    }

    pub(super) fn count_stalls_and_questions(&mut self) {
        self.verdict.stalled = self.stalled.len() as u64;
        self.verdict.undecided = (self.questions.len() + self.arithmetic_error.iter().len()) as u64;
    }
}
