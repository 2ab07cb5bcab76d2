//! What each task works on, and whether its attempt has gone wrong.

use super::ids::Section;
use super::sections::SectionState;
use super::terms::SectionEnd;
use super::unconfirmed::Unconfirmed;
use super::work::{Ledger, Subject, Work};
use crate::sim::{EventId, ProcId, Table};

/// The row or message that a task has taken. It is the default subject of the task's jobs.
#[derive(Clone, Copy, Debug)]
pub(super) struct AtHand {
    pub subject: Subject,
    /// The only section in which it is the subject, if it does not carry over.
    pub only_in: Option<Section>,
    /// The statement returned the row's key.
    pub is_picked: bool,
}

#[derive(Clone, Default, Debug)]
pub(super) struct TaskState {
    /// The task's place in its client's program, once it shares work with another.
    pub index: u16,
    pub at_hand: Option<AtHand>,
    /// The queued work that the task has taken.
    pub taken: Option<Work>,
    /// The message that the task's writes are for, and the event that delivered it.
    pub delivery: Option<(Work, EventId)>,
    /// The task was spawned to do the queued work, and has not reached its end.
    pub is_unfinished: bool,
    /// The earlier messages that the task has polled and done nothing with so far.
    pub batch: Vec<Work>,
    /// The work that the task named last.
    pub named: Option<Work>,
    /// The task's latest section.
    pub section: Option<Section>,
    /// The task has named a job with a write to follow, and has done nothing since.
    pub has_just_named: bool,
    /// The section in which an attempt at the named work has failed.
    pub failed_attempt: Option<Section>,
    /// The latest section that had a write applied.
    pub has_written_in: Option<Section>,
    /// A call failed or a section was cut short, and nothing has succeeded since.
    pub has_failed: bool,
    /// The event at which a write failed, unless a later one has succeeded.
    pub unmade: Option<EventId>,
    pub unconfirmed: Unconfirmed,
}

impl TaskState {
    fn conclude(&self, work: Option<Work>, ledger: &mut Ledger) {
        if let Some(tally) = work.and_then(|work| ledger.get_mut(&work)) {
            tally.lacks_write |= self.unmade.is_some() && tally.is_undone();
            if !self.has_failed && self.unmade.is_none() {
                tally.excuse(self.index);
            }
        }
    }

    /// Ends the attempt at the named work.
    pub fn conclude_job(&mut self, ledger: &mut Ledger) {
        let named = self.named.take();
        self.failed_attempt = None;
        self.conclude(named, ledger);
    }

    /// Ends the attempts at the named work and at the queued work.
    pub fn conclude_all(&mut self, ledger: &mut Ledger) {
        self.has_failed |= std::mem::take(&mut self.is_unfinished);
        self.conclude_job(ledger);
        self.delivery = None;
        let taken = self.taken.take();
        self.conclude(taken, ledger);
        for message in std::mem::take(&mut self.batch) {
            self.conclude(Some(message), ledger);
        }
    }

    /// Whether a later section has written. A failure of this one then no longer matters.
    pub fn is_past(&self, section: Section) -> bool {
        self.has_written_in > Some(section)
    }

    /// Whether a write of this section is missing, and the task has not given it up.
    pub fn still_lacks(&self, section: Section, state: &SectionState) -> bool {
        state.has_unapplied() && state.closed != Some(SectionEnd::Aborted) && !self.is_past(section)
    }

    /// A write was applied, or its own condition found that there was nothing to do.
    pub fn succeed(&mut self) {
        (self.has_failed, self.unmade) = (false, None);
    }
}

#[derive(Clone, Default, Debug)]
pub(super) struct Tasks(pub Table<(ProcId, u16), TaskState>);

impl Tasks {
    pub fn of(&mut self, section: Section) -> &mut TaskState {
        self.0.entry((section.client, section.task)).or_default()
    }

    pub fn of_client(&mut self, client: ProcId) -> impl Iterator<Item = &mut TaskState> {
        self.0.iter_mut().filter(move |task| task.0.0 == client).map(|task| task.1)
    }
}
