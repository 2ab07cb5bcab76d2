//! Finds the section that performs some work, where that is not the one that named or took it.

use super::Judge;
use crate::judge::ids::{Section, Targets};
use crate::judge::tasks::TaskState;
use crate::sim::ProcId;

impl Judge {
    /// A job that is named just before a section begins belongs to that section.
    pub(super) fn begin_section(&mut self, section: Section) {
        let task = self.tasks.of(section);
        let named = task.named.filter(|_| task.has_just_named);
        task.section = Some(section);
        let state = self.sections.state(section);
        (state.performs, state.serves[0]) = (named, named);
    }

    /// A spawned task works on the message or row of the task that spawns it. That work is done
    /// only when each task that writes for it has done its part.
    pub(super) fn spawned(&mut self, client: ProcId, task: u16) {
        let Some(&(by, writes_later)) = self.setup.workers.get(&(client, task)) else { return };
        let parent = self.tasks.0.entry((client, by)).or_default();
        parent.index = by;
        if let Some(state) = parent.section.map(|section| self.sections.state(section)) {
            state.to_come = state.to_come.without(Targets::TASK);
        }
        let TaskState { at_hand, delivery, taken, batch, unmade, .. } = parent.clone();
        let child = self.tasks.0.entry((client, task)).or_default();
        if taken.is_some() {
            child.conclude_all(&mut self.ledger);
            child.succeed();
            for work in batch.iter().chain(&taken) {
                let tally = self.ledger.entry(*work).or_default();
                tally.is_handed_on = true;
                for part in
                    (writes_later || unmade.is_some()).then_some(by).into_iter().chain([task])
                {
                    tally.parts.entry(part).or_insert(false);
                }
            }
            (child.index, child.taken, child.batch, child.is_unfinished) =
                (task, taken, batch, true);
        }
        (child.at_hand, child.delivery) = (at_hand.or(child.at_hand), delivery);
    }

    /// A call of this section has failed, or has got no answer.
    pub(super) fn note_failed_attempt(&mut self, section: Section) {
        let (task, state) = (self.tasks.of(section), self.sections.get(section));
        task.unconfirmed.fail();
        if task.named.is_some() && state.is_some_and(|state| state.performs == task.named) {
            task.failed_attempt = Some(section);
        }
    }

    /// A later section that writes the same data as a failed attempt tries the same job again.
    pub(super) fn resume_job(&mut self, section: Section) {
        let (task, sections) = (self.tasks.of(section), &self.sections);
        let is_retried = |failed: &mut Section| {
            let both = sections.get(*failed).zip(sections.get(section));
            *failed != section && both.is_some_and(|(old, new)| old.shares_data_with(new))
        };
        if task.failed_attempt.take_if(is_retried).is_some() {
            self.sections.state(section).performs = task.named;
        }
    }
}
