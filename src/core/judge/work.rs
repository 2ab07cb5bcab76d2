//! Pieces of work: what identifies one, and how often each was begun and took effect.

use super::ids::{Grant, LockId, RowId, Section};
use crate::sim::{EventId, Micros, ProcId, Table};

/// What tells two instances of one job apart.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Subject {
    /// The job has only one instance.
    None,
    /// A number that the program computed.
    Value(i64),
    /// The n-th period of the client's wall clock, from 0.
    Period(i64),
    /// The row that the task picked.
    Row(RowId),
    /// The message that the broker first appended in this event.
    Message(EventId),
}

/// A piece of work: a job with its subject.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Work {
    /// The job's index in the scenario, or [`Work::UNNAMED`].
    pub job: u16,
    /// The instance.
    pub subject: Subject,
}

impl Subject {
    pub(super) const fn value(self) -> Option<i64> {
        if let Subject::Value(value) = self { Some(value) } else { None }
    }
}

impl Work {
    /// The job of a message or a write for which no program has a name.
    pub const UNNAMED: u16 = u16::MAX;

    pub(super) const fn is_message(self) -> bool {
        self.job == Work::UNNAMED && matches!(self.subject, Subject::Message(_))
    }

    pub(super) const fn unnamed(subject: Subject) -> Work {
        Work { job: Work::UNNAMED, subject }
    }
}

/// A job that a client's program owes without being handed a message or a row.
#[derive(Clone, Debug)]
pub(crate) struct Duty {
    pub client: ProcId,
    pub job: u16,
    /// The job's subject, if that is a number which is known before the run.
    pub subject: Option<i64>,
    /// The program reaches the job whatever it reads, if its calls succeed.
    pub is_certain: bool,
    /// The job is in a loop that looks whether there is anything to do.
    pub is_on_demand: bool,
    /// The job is due once in each period of this length.
    pub period: Option<Micros>,
}

/// The work that living clients can still reach when a run ends.
#[derive(Clone, Default, Debug)]
pub(crate) struct Ahead {
    /// Each job with its subject, if that is known before the run.
    pub jobs: Vec<(u16, Option<i64>)>,
    /// A client can still reach a loop that does work.
    pub serves: bool,
    /// The clients that can still poll a message or pick a row.
    pub pollers: Vec<ProcId>,
    /// Nothing is due any more, so whoever waits does so for ever.
    pub is_stuck: bool,
    /// No event tells a dropped or delayed message from any other.
    pub last_message_fault: Micros,
    /// The consumers that wait for their next message.
    pub idle: Vec<ProcId>,
    /// The clients whose main task waits for a notification.
    pub awaiting: Vec<ProcId>,
    /// The clients that are in a loop with a command such as `EXISTS`, which the judge does not hear.
    pub probing: Vec<ProcId>,
    /// The leaders whose locals keep them from all further work.
    pub silent: Vec<ProcId>,
}

impl Ahead {
    /// Whether a client can still reach a job. An unknown subject may turn out to be any.
    pub(super) fn has_job(&self, job: u16, subject: Option<i64>) -> bool {
        self.jobs.iter().any(|&(other, of)| other == job && may_be_same(of, subject))
    }
}

/// Whether two subjects can be the same, where `None` is not known before the run.
pub(super) fn may_be_same(one: Option<i64>, other: Option<i64>) -> bool {
    one.zip(other).is_none_or(|(one, other)| one == other)
}

/// What has happened to one piece of work.
#[derive(Clone, Default, Debug)]
pub(super) struct Tally {
    /// How often a `job` line named it or a poll returned it, and at which client last.
    pub begun: u32,
    pub last_by: Option<ProcId>,
    /// When a `job` line named it first.
    pub first_named: Option<Micros>,
    /// The sections in which it took effect.
    pub performers: Vec<Section>,
    /// A program named it, or it waits in a queue.
    pub is_owed: bool,
    /// A task saw it through without a failure, so a missing effect was the task's own decision.
    pub is_excused: bool,
    /// A write for it has been applied.
    pub has_effect: bool,
    /// A row that waits, and that no worker has picked.
    pub is_unpicked: bool,
    /// The workers have gone past it, and will not come back to it.
    pub is_passed: bool,
    /// A message's partition and its latest offset.
    pub place: Option<(LockId, usize)>,
    /// When a message was appended last.
    pub queued: Micros,
    /// The grant under which a message was delivered last. It does not come again while that lasts.
    pub delivered_under: Option<Grant>,
    /// The task that polled the message last has spawned a task for it.
    pub is_handed_on: bool,
    /// The tasks that share the work, and whether each has done its part.
    pub parts: Table<u16, bool>,
    /// A write for it has failed, and no attempt has had an effect.
    pub lacks_write: bool,
}

impl Tally {
    pub fn begin(&mut self, client: ProcId) {
        (self.begun, self.last_by) = (self.begun + 1, Some(client));
    }

    /// A task has had an effect on the work, or has seen it through.
    pub fn excuse(&mut self, task: u16) {
        self.is_excused = true;
        self.parts.get_mut(&task).into_iter().for_each(|is_done| *is_done = true);
    }

    pub fn is_undone(&self) -> bool {
        let is_done = self.is_excused && self.parts.values().all(|is_done| *is_done);
        self.is_owed && self.performers.is_empty() && !is_done
    }
}

pub(super) type Ledger = Table<Work, Tally>;
