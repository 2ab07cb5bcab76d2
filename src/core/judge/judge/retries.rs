//! Finds an update that takes effect twice, because its client got no answer and made it again.
//!
//! A `job` line names such work. These rules are for programs without one.

use super::Judge;
use crate::judge::ids::Section;
use crate::judge::question::Question;
use crate::judge::terms::Retry;
use crate::judge::unconfirmed::Place;
use crate::judge::work::{Subject, Work};
use crate::sim::EventId;

impl Judge {
    /// Judges an applied write. `adds` says that its effect builds on what was there.
    pub(super) fn check_retry(
        &mut self,
        event: EventId,
        section: Section,
        (place, subject): (Place, Subject),
        retry: Retry,
        adds: bool,
    ) {
        let task = self.tasks.of(section);
        let is_twice = task.unconfirmed.apply(section, place) && adds;
        match retry {
            _ if !is_twice || task.named.is_some() || task.taken.is_some() => {}
            Retry::Surely => self.duplicate(event, section, Work::unnamed(subject)),
            Retry::OrNextRound if self.setup.final_condition.is_none() => {
                self.out.questions.push(Question::Retried(section.client));
            }
            _ => {}
        }
    }
}
