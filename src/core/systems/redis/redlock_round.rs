//! A Redlock round: one request to all masters, and the count of their replies.

use super::redlock::quorum;
use crate::judge::{Ask, LockId};
use crate::sim::{Local, Micros, Outcome};

/// The purpose of a round.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum RoundPurpose {
    Acquire,
    /// Gives the keys that were just set their full TTL.
    Settle,
    Extend,
    Release,
    /// Deletes the keys of a failed attempt.
    Clean,
}

impl RoundPurpose {
    pub const fn ask(self) -> Ask {
        match self {
            RoundPurpose::Acquire | RoundPurpose::Settle => Ask::Acquire,
            RoundPurpose::Extend => Ask::Renew,
            RoundPurpose::Release | RoundPurpose::Clean => Ask::Release,
        }
    }
}

/// One request to all masters, and their replies so far.
#[derive(Clone, Debug)]
pub(super) struct Round {
    pub id: u64,
    pub aim: RoundPurpose,
    pub task: usize,
    pub lock: LockId,
    pub value: i64,
    /// The start of the round, on the client's configured clock.
    pub sent: Local,
    /// The moment from which the client counts the TTL, if earlier than the round's start.
    pub since: Option<Local>,
    /// The wanted lock duration, the keys' TTL and the drift allowance. All three are fixed at the
    /// round's start. Later setting changes affect neither its requests nor its count.
    pub lease: Micros,
    pub ttl: Micros,
    pub drift: Micros,
    /// The deadline of the whole acquire.
    pub until: Option<Local>,
    /// The number of earlier attempts.
    pub tries: u64,
    /// The outcome of the last failed attempt: refused, unanswered or too late.
    pub failed: Outcome,
    /// Whether the client backs off and retries after this round.
    pub resumes: bool,
    /// Yes, no or pending for each master. A master that failed to answer counts as no.
    pub answers: Vec<Option<bool>>,
    /// The index of the next master, if masters are asked sequentially.
    pub next: usize,
    /// The masters that did not answer.
    pub silent: Vec<usize>,
}

impl Round {
    /// The outcome of a failed attempt: no time left, too many refusals or too few replies.
    pub fn failure(&self) -> Outcome {
        let (masters, no) =
            (self.answers.len(), self.answered().filter(|said| *said == Some(false)));
        match no.count() {
            _ if self.count(true) >= quorum(masters) => Outcome::Lost,
            no if no + quorum(masters) > masters => Outcome::Refused,
            _ => Outcome::Timeout,
        }
    }

    /// The moment from which the client counts the TTL.
    pub fn counts_from(&self) -> Local {
        self.since.unwrap_or(self.sent)
    }

    /// The masters that are still to be asked.
    pub fn unasked(&self) -> impl Iterator<Item = usize> + '_ {
        (self.next..self.answers.len()).filter(|node| self.answers[*node].is_none())
    }

    /// The number of masters with this answer. A master that failed to answer counts as no.
    pub fn count(&self, said: bool) -> usize {
        self.answers.iter().filter(|answer| **answer == Some(said)).count()
    }

    /// The answers in master order, with `None` for a missing one.
    pub fn answered(&self) -> impl Iterator<Item = Option<bool>> + '_ {
        self.answers.iter().enumerate().map(|(n, said)| said.filter(|_| !self.silent.contains(&n)))
    }
}
