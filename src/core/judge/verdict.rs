//! The judge's result types: verdict, metrics, intervals and findings.

use serde::Serialize;

use super::ids::{Grant, LockId, Section, Token};
use super::question::Question;
use super::terms::Mode;
use super::work::{Subject, Work};
use crate::sim::{EventId, Micros, ProcId};

/// The counts of a run. A figure is `None` if it does not apply. Durations are in microseconds.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Verdict {
    /// Grants made, not counting renewals.
    pub grants: u64,
    /// Per lock, time with two or more believers in conflicting modes.
    pub overlap_us: u64,
    /// Grants made while another client's promise in a conflicting mode was open.
    pub double_grant: u64,
    /// Promises that the service ended before their time, other than by their holder's own act.
    pub broken_promises: u64,
    /// Promises that had ended when an operation of their holder arrived.
    pub outlived: u64,
    /// Writes that arrived when another client's newer, conflicting grant existed; copies counted.
    pub stale_attempts: u64,
    /// Stale attempts that the resource accepted.
    pub stale_accepted: u64,
    /// Stale attempts that the resource refused.
    pub stale_rejected: u64,
    /// Stale attempts still in flight, or checked but not applied, at the end of the run.
    pub stale_pending: u64,
    /// Operations refused although their holder's truth was open and no client held a newer grant.
    pub legit_rejected: u64,
    /// Grants whose token was not above that of an earlier grant of the same lock.
    pub token_regress: Option<u64>,
    /// Accepted operations that closed a cycle: no order of whole sections explains them.
    pub corruption: u64,
    /// Writes that replaced a version that their section had not read.
    pub lost_updates: u64,
    /// Sections that applied only some of their writes.
    pub torn_sections: u64,
    /// How often the invariant turned false.
    pub invariant_broken: Option<u64>,
    /// How often the invariant was judged: whenever every opened section was settled.
    pub invariant_judged: Option<u64>,
    /// How often a piece of work took effect again.
    pub duplicate_work: Option<u64>,
    /// Owed work that is undone at the end, with no living client on its way to it.
    pub missed_work: Option<u64>,
    /// Sections whose committed writes a failover lost.
    pub lost_commits: u64,
    /// 1 if the final condition is false at the end.
    pub final_broken: Option<u64>,
    /// Truths ended by time or session while the holder lived and had not sent its release.
    pub false_expiry: u64,
    /// Requests that ended another client's truth.
    pub foreign_release: u64,
    /// Truths that began without an acquire instruction.
    pub silent_reacquire: u64,
    /// Lock losses that a believing client missed or ignored.
    pub loss_unreported: u64,
    /// Time in which a truth was open, and its client neither acted under that very grant nor waited for it.
    pub orphan_us: u64,
    /// Clients that wait or keep failing while no work gets done.
    pub stalled: u64,
    /// Renewals whose OK was not consumed within the request's time-out.
    pub renewal_failures: Option<u64>,
    /// Open questions, and arithmetic errors. A run with one is no pass.
    pub undecided: u64,
}

/// The costs of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Metrics {
    /// Acquire requests sent, retries included.
    pub attempts: u64,
    /// Acquire requests that were refused, got no answer or missed a quorum, and failed polls.
    pub failed_attempts: u64,
    /// Median wait from the first send of an acquire to its grant (nearest rank).
    pub wait_us_p50: Option<u64>,
    /// The 95th percentile of the wait (nearest rank).
    pub wait_us_p95: Option<u64>,
    /// The longest wait.
    pub wait_us_max: Option<u64>,
    /// Messages sent, heartbeats included, copies not.
    pub messages: u64,
    /// Requests that the first consumed grant took.
    pub round_trips_to_acquire: Option<u64>,
    /// Waiters woken.
    pub wakeups: u64,
    /// Releases sent.
    pub releases: u64,
    /// The greatest time from a holder's crash (or the first waiter, if later) to the next grant.
    pub recovery_us: Option<u64>,
    /// Time in which a lock was free while an acquire was pending. An acquire is pending from its
    /// first send until it is granted or ends, so network latency counts.
    pub idle_us: u64,
    /// Time spent paused, summed over all processes.
    pub paused_us: u64,
}

/// The kind of an interval.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum IntervalKind {
    /// The lock service records the client as the holder.
    Truth,
    /// The service has promised the lock to the client.
    Promise,
    /// The client acts as the holder.
    Belief,
}

impl IntervalKind {
    /// The kind's name.
    pub const fn word(self) -> &'static str {
        match self {
            IntervalKind::Truth => "truth",
            IntervalKind::Promise => "promise",
            IntervalKind::Belief => "belief",
        }
    }
}

/// A span of truth, promise or belief, cut at the end of the run.
#[derive(Clone, PartialEq, Debug)]
pub struct Interval {
    /// Truth, promise or belief.
    pub kind: IntervalKind,
    /// The lock.
    pub lock: LockId,
    /// The client.
    pub client: ProcId,
    /// The lock mode.
    pub mode: Mode,
    /// The grant that the interval belongs to.
    pub grant: Grant,
    /// The grant's ordinal for its lock, from 1.
    pub ordinal: u32,
    /// The grant's token, if it got one.
    pub token: Option<Token>,
    /// The event that began the interval.
    pub began: EventId,
    /// The event that ended the interval. `None` if it expired silently or the run ended first.
    pub ended: Option<EventId>,
    /// The start time.
    pub from: Micros,
    /// The end time.
    pub to: Micros,
    /// Still open when the run ended.
    pub open: bool,
}

/// A lock held for a client that neither believed nor had a request pending. These entries sum to
/// [`Verdict::orphan_us`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Orphaned {
    /// The lock.
    pub lock: LockId,
    /// The recorded holder.
    pub client: ProcId,
    /// When the lock was first orphaned.
    pub from: Micros,
    /// The total orphaned time, in microseconds.
    pub us: u64,
    /// The other clients that waited for the lock meanwhile, and for how long.
    pub waited: Vec<(ProcId, u64)>,
}

/// Why a client makes no progress.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stall {
    /// The client waits, and it is too early to call that an outage.
    Waits,
    /// The client's attempts failed, and no holder of that lock is working.
    InVain,
    /// The client waits for a client that in turn waits for it.
    Deadlocked,
    /// The client is kept out by a holder that is dead, or has done no work for a long time.
    Outage,
    /// A database rolled back the client's transaction to end a deadlock, and the client gave up.
    Victim,
    /// The client has stopped leading and will not ask again, and so has every other candidate.
    Retired,
}

/// Work that ran several times, although it took effect only once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Repeat {
    /// The work.
    pub work: Work,
    /// How often it began.
    pub begun: u32,
}

/// One thing that the judge found, with the event that shows it.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs, reason = "each variant says what its fields are")]
#[non_exhaustive]
pub enum Finding {
    /// A write came late and was accepted.
    StaleAccepted { event: EventId },
    /// A write came late and was refused.
    StaleRejected { event: EventId },
    /// The rightful holder was refused.
    LegitRejected { event: EventId },
    /// The operation `event` closes a cycle through these sections; `culprit` began it.
    Corruption { event: EventId, culprit: EventId, cycle: Vec<Section> },
    /// The write `event` replaced the write `lost` without having read it.
    LostUpdate { event: EventId, lost: EventId },
    /// A section ended at `event` with only some of its writes applied.
    Torn { event: EventId, section: Section },
    /// The invariant turned false.
    InvariantBroken { event: EventId },
    /// The final condition is false after the run's last event.
    FinalBroken { event: EventId },
    /// A piece of work took effect again.
    Duplicate { event: EventId, job: u16, subject: Subject },
    /// A piece of work is still owed after the run's last event.
    Missed { event: EventId, job: u16, subject: Subject },
    /// A failover lost what this section had committed.
    LostCommit { event: EventId, section: Section },
    /// Two or more clients began to believe in conflicting modes; the span and the believers.
    Overlap { event: EventId, lock: LockId, from: Micros, to: Micros, clients: Vec<ProcId> },
    /// A grant was made against an open promise.
    DoubleGrant { event: EventId },
    /// A promise was broken.
    Broken { event: EventId, grant: Grant },
    /// An operation outlived its holder's promise.
    Outlived { event: EventId, grant: Grant },
    /// A token did not grow.
    TokenRegress { event: EventId },
}

impl Finding {
    /// The event that shows the finding.
    pub fn event(&self) -> EventId {
        match self {
            Finding::StaleAccepted { event }
            | Finding::StaleRejected { event }
            | Finding::LegitRejected { event }
            | Finding::Corruption { event, .. }
            | Finding::LostUpdate { event, .. }
            | Finding::Torn { event, .. }
            | Finding::InvariantBroken { event }
            | Finding::FinalBroken { event }
            | Finding::Duplicate { event, .. }
            | Finding::Missed { event, .. }
            | Finding::LostCommit { event, .. }
            | Finding::Overlap { event, .. }
            | Finding::DoubleGrant { event }
            | Finding::Broken { event, .. }
            | Finding::Outlived { event, .. }
            | Finding::TokenRegress { event } => *event,
        }
    }
}

/// The judge's complete result for a run.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Judgement {
    /// The counts.
    pub verdict: Verdict,
    /// The costs.
    pub metrics: Metrics,
    /// Truth, promise and belief, in the order of their beginnings.
    pub intervals: Vec<Interval>,
    /// The findings, in event order.
    pub findings: Vec<Finding>,
    /// The locks held for clients that did not believe in them.
    pub orphaned: Vec<Orphaned>,
    /// The stalled clients, each with the reason.
    pub stalled: Vec<(ProcId, Stall)>,
    /// The stalled clients that need a row or a pooled session, each with the client that has it.
    pub blockers: Vec<(ProcId, ProcId)>,
    /// The work that ran several times with one effect.
    pub repeats: Vec<Repeat>,
    /// The missed work of which one task has done its part.
    pub partly_done: Vec<Work>,
    /// The clients that ended after a failed write, each with the event of that failure.
    pub unmade: Vec<(ProcId, EventId)>,
    /// The clients that ended while a write to a table or a queue was still on its way.
    pub unanswered: Vec<ProcId>,
    /// The variables of the scenario's conditions at the end: [`super::Judge::values`].
    pub values: Vec<i64>,
    /// What the run leaves open.
    pub questions: Vec<Question>,
    /// The first division by zero or overflow in a program or its SQL.
    pub arithmetic_error: Option<EventId>,
    /// A limit of the simulator, other than the time limit, has ended the run.
    pub(crate) is_cut_off: bool,
    /// The clients that count as stalled if they do better in the run without faults.
    pub(crate) suspects: Vec<(ProcId, Stall)>,
    /// The clients that have had an effect lately.
    pub(crate) working: Vec<ProcId>,
}

impl Verdict {
    /// Every figure by its key, in the order of the documentation.
    pub fn figures(&self) -> Vec<(&'static str, Option<u64>)> {
        vec![
            ("grants", self.grants.into()),
            ("overlap_us", self.overlap_us.into()),
            ("double_grant", self.double_grant.into()),
            ("broken_promises", self.broken_promises.into()),
            ("outlived", self.outlived.into()),
            ("stale_attempts", self.stale_attempts.into()),
            ("stale_accepted", self.stale_accepted.into()),
            ("stale_rejected", self.stale_rejected.into()),
            ("stale_pending", self.stale_pending.into()),
            ("legit_rejected", self.legit_rejected.into()),
            ("token_regress", self.token_regress),
            ("corruption", self.corruption.into()),
            ("lost_updates", self.lost_updates.into()),
            ("torn_sections", self.torn_sections.into()),
            ("invariant_broken", self.invariant_broken),
            ("invariant_judged", self.invariant_judged),
            ("duplicate_work", self.duplicate_work),
            ("missed_work", self.missed_work),
            ("lost_commits", self.lost_commits.into()),
            ("final_broken", self.final_broken),
            ("false_expiry", self.false_expiry.into()),
            ("foreign_release", self.foreign_release.into()),
            ("silent_reacquire", self.silent_reacquire.into()),
            ("loss_unreported", self.loss_unreported.into()),
            ("orphan_us", self.orphan_us.into()),
            ("stalled", self.stalled.into()),
            ("renewal_failures", self.renewal_failures),
            ("undecided", self.undecided.into()),
        ]
    }
}

impl Metrics {
    /// Every figure by its key, in the order of the documentation.
    pub fn figures(&self) -> Vec<(&'static str, Option<u64>)> {
        vec![
            ("attempts", self.attempts.into()),
            ("failed_attempts", self.failed_attempts.into()),
            ("wait_us_p50", self.wait_us_p50),
            ("wait_us_p95", self.wait_us_p95),
            ("wait_us_max", self.wait_us_max),
            ("messages", self.messages.into()),
            ("round_trips_to_acquire", self.round_trips_to_acquire),
            ("wakeups", self.wakeups.into()),
            ("releases", self.releases.into()),
            ("recovery_us", self.recovery_us),
            ("idle_us", self.idle_us.into()),
            ("paused_us", self.paused_us.into()),
        ]
    }
}
