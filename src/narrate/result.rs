//! Decides a run's result from the judge's findings, and names it in at most six words.
//!
//! The story needs only this. The sentences that explain a result are in `headline`.

use lockscope_core::judge::{Cells, Finding, IntervalKind, Judgement, Rejection, Stall, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros};

use super::narrator::Narrator;

/// The severity of a verdict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    /// Nothing went wrong.
    Calm,
    /// A near miss: harm was possible but did not occur.
    Near,
    /// The resource was harmed.
    Harm,
    /// A stale write was rejected.
    Fenced,
}

/// The verdict in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Headline {
    /// The severity.
    pub tone: Tone,
    /// The result in at most six words, with a full stop: `Lost update.`
    pub word: String,
    /// The explanation that follows `word`.
    pub rest: String,
}

/// The results, in the order of their priority.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "`tone_and_word` has the words")]
pub enum Ending {
    LostUpdate,
    HalfFinished,
    Inconsistent,
    CommitLost,
    WrongData,
    Duplicate,
    Missed,
    /// No client has ever held a lock, and those that are stalled in this way have tried.
    NoHolder(Stall),
    Stalled(Stall),
    HolderRejected,
    Harmless,
    RejectedByLuck,
    Rejected,
    NeverApplied,
    NearMiss,
    Safe,
}

impl Ending {
    /// The result of a whole run.
    pub fn of(run: &Run) -> Ending {
        Narrator::of(run).ending()
    }

    /// The interim result of the events up to `last`.
    pub fn at(run: &Run, judged: &Judgement, last: EventId, now: Micros) -> Ending {
        Narrator::at(run, judged, last, now).ending()
    }

    pub(super) const fn tone_and_word(self) -> (Tone, &'static str) {
        match self {
            Ending::LostUpdate => (Tone::Harm, "Lost update."),
            Ending::HalfFinished => (Tone::Harm, "Half-finished update."),
            Ending::Inconsistent => (Tone::Harm, "Inconsistent data."),
            Ending::CommitLost => (Tone::Harm, "Commit lost."),
            Ending::WrongData => (Tone::Harm, "Wrong data."),
            Ending::Duplicate => (Tone::Harm, "Duplicate work."),
            Ending::Missed => (Tone::Harm, "Missed work."),
            Ending::NoHolder(_) => (Tone::Near, "No client got the lock."),
            Ending::Stalled(Stall::Victim) => (Tone::Near, "Deadlock."),
            Ending::Stalled(_) => (Tone::Near, "No progress."),
            Ending::HolderRejected => (Tone::Near, "The lock holder was rejected."),
            Ending::Harmless => (Tone::Near, "Harmless."),
            Ending::RejectedByLuck => (Tone::Near, "Stale write rejected by luck."),
            Ending::Rejected => (Tone::Fenced, "Stale write rejected."),
            Ending::NeverApplied => (Tone::Near, "Write never applied."),
            Ending::NearMiss => (Tone::Near, "Near miss."),
            Ending::Safe => (Tone::Calm, "Safe."),
        }
    }
}

/// The verdict on a whole run, without its explanation.
pub fn result(run: &Run) -> Headline {
    let (narrator, verdict) = (Narrator::of(run), &run.judgement.verdict);
    let ending = narrator.ending();
    let is_open = run.limit().is_some()
        || !run.cut_off.is_empty()
        || ending == Ending::Safe && (verdict.invariant_judged == Some(0) || verdict.stalled > 0);
    let mut result = named(ending, is_open);
    if ending == Ending::Safe && narrator.nobody_left() {
        // Crashed clients do no harm, but that does not make the run safe.
        result.word = "All clients are down.".into();
    }
    result
}

/// The interim verdict on the events up to `last`, without its explanation.
pub fn result_at(run: &Run, judged: &Judgement, last: EventId, now: Micros) -> Headline {
    let ending = Ending::at(run, judged, last, now);
    let mut result = named(ending, true);
    if let Ending::NoHolder(_) = ending {
        result.word = format!("No client has the {} yet.", run.names().wording.lock);
    }
    result
}

/// With `is_open`, the verdict can still get worse.
fn named(ending: Ending, is_open: bool) -> Headline {
    let (tone, word) = ending.tone_and_word();
    let word = match ending {
        Ending::Safe if is_open => "Safe so far.",
        Ending::Harmless if is_open => "Harmless so far.",
        _ => word,
    };
    Headline { tone, word: word.into(), rest: String::new() }
}

impl Narrator<'_> {
    pub(super) fn ending(&self) -> Ending {
        self.harm().or_else(|| self.stall()).unwrap_or_else(|| self.without_harm())
    }

    fn harm(&self) -> Option<Ending> {
        let v = &self.judged.verdict;
        let (is_lost, is_torn) = (v.lost_updates > 0, v.torn_sections > 0);
        let is_wrong = v.invariant_broken > Some(0) || v.final_broken > Some(0);
        let (is_doubled, is_missed) = (v.duplicate_work > Some(0), v.missed_work > Some(0));
        let is_only_doubled = is_doubled && !is_torn && !is_wrong && self.loses_only_repeats();
        let harms = [
            (is_lost && !is_only_doubled, Ending::LostUpdate),
            // What is left of missed work matters less than the work.
            (is_torn && !is_missed, Ending::HalfFinished),
            (v.corruption > 0 && !is_lost, Ending::Inconsistent),
            (v.lost_commits > 0, Ending::CommitLost),
            // Duplicate work is only wasteful, so wrong data takes priority.
            (is_wrong, Ending::WrongData),
            (is_doubled, Ending::Duplicate),
            (is_missed, Ending::Missed),
        ];
        harms.into_iter().find_map(|(applies, ending)| applies.then_some(ending))
    }

    /// Whether every lost update only replaces a constant with the same constant.
    fn loses_only_repeats(&self) -> bool {
        let constant = |id| match self.run.record.event(id).note() {
            Some(Testimony::Accept(_, write, ..)) if write.from == Cells::default() => {
                Some(write.value)
            }
            _ => None,
        };
        self.judged.findings.iter().all(|finding| match *finding {
            Finding::LostUpdate { event, lost } => {
                constant(event).is_some() && constant(event) == constant(lost)
            }
            _ => true,
        })
    }

    pub(super) fn stall(&self) -> Option<Ending> {
        let judged = self.judged;
        let has = |how: Stall| judged.stalled.iter().any(|stalled| stalled.1 == how);
        let first = |kinds: &[(Stall, bool)]| {
            kinds.iter().find(|(how, counts)| *counts && has(*how)).map(|kind| kind.0)
        };
        let has_failed = judged.metrics.failed_attempts > 0;
        let tried = first(&[
            (Stall::InVain, true),
            (Stall::Waits, has_failed),
            (Stall::Outage, has_failed),
        ]);
        let is_held = judged.intervals.iter().any(|i| i.kind == IntervalKind::Belief);
        let no_holder = tried.filter(|_| !is_held && self.uses_locks()).map(Ending::NoHolder);
        // An outage at the playhead may end with the next expiry.
        let is_over = self.tells_all();
        let stalled = first(&[
            (Stall::Deadlocked, true),
            (Stall::InVain, true),
            (Stall::Retired, true),
            (Stall::Outage, is_over),
            (Stall::Waits, is_over && self.run.stuck && !self.run.cut_off.is_empty()),
            (Stall::Victim, true),
        ]);
        no_holder.or(stalled.map(Ending::Stalled))
    }

    fn without_harm(&self) -> Ending {
        let v = &self.judged.verdict;
        let near_misses =
            [v.stale_pending, v.overlap_us, v.double_grant, v.broken_promises, v.outlived];
        match () {
            () if v.legit_rejected > 0 => Ending::HolderRejected,
            () if v.stale_accepted > 0 => Ending::Harmless,
            () if v.stale_rejected > 0 && self.is_lucky() => Ending::RejectedByLuck,
            () if v.stale_rejected > 0 => Ending::Rejected,
            () if !self.judged.unmade.is_empty() => Ending::NeverApplied,
            () if near_misses != [0; 5] || self.assumed_grant().is_some() => Ending::NearMiss,
            () if self.unprotected_work().is_some() => Ending::NearMiss,
            () => Ending::Safe,
        }
    }

    /// Whether a rejection rests on the order of values that have none.
    pub(super) fn is_lucky(&self) -> bool {
        let mut notes = self.events.iter().map(|event| event.note());
        notes.any(|note| match note {
            Some(Testimony::Reject(op, _, Rejection::Lower(_))) => self.run.carries_lock_value(op),
            _ => false,
        })
    }

    /// Whether every client had crashed and none had started again when the run ended.
    pub(super) fn nobody_left(&self) -> bool {
        let mut clients = self.run.names().of_kind(NodeKind::Client).peekable();
        clients.peek().is_some()
            && clients.all(|client| self.is_down(client, EventId(u32::MAX - 1)))
    }
}
