//! Decides a run's result from the judge's findings, and names it in at most six words.
//!
//! A run can have many findings but only one result, its `Ending`. `judged_ending` picks it: harm
//! comes first, then a stall, and then whatever came closest to harm.
//!
//! The story needs only this. The sentences that explain a result are in `headline`.

use lockscope_core::judge::{Harm, IntervalKind, Judgement, Rejection, Stall, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId, sort};

use super::account::{Severity, Tone, WriteFate, only_repeats};
use super::narrator::Narrator;

/// The verdict on a whole run, without its explanation.
pub fn result(run: &Run) -> Headline {
    result_as(run, Ending::of(run))
}

/// The result's name up to 0.4.0, which an assertion may still use. It is `Safe.` although a write
/// never arrived, and `Duplicate work.` although money was counted twice.
pub fn former_result(run: &Run) -> String {
    result_as(run, Narrator::of(run).judged_ending()).word
}

fn result_as(run: &Run, ending: Ending) -> Headline {
    let (narrator, verdict) = (Narrator::of(run), &run.judgement.verdict);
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
    let ending = Narrator::at(run, judged, last, now).ending();
    let mut result = named(ending, true);
    if let Ending::NoHolder(_) = ending {
        result.word = format!("No client has the {} yet.", run.names().wording.lock);
    }
    result
}

/// With `is_open`, the verdict can still get worse.
fn named(ending: Ending, is_open: bool) -> Headline {
    let (severity, word) = ending.severity_and_word();
    let tone = if severity == Severity::Waste { Tone::Harm } else { severity.tone() };
    let word = match ending {
        Ending::Safe if is_open => "Safe so far.",
        Ending::Harmless if is_open => "Harmless so far.",
        _ => word,
    };
    Headline { ending, tone, word: word.into(), rest: String::new() }
}

impl Narrator<'_> {
    pub(super) fn ending(&self) -> Ending {
        match self.judged_ending() {
            Ending::Duplicate if self.counted_twice().is_some() => Ending::CountedTwice,
            Ending::Rejected | Ending::NearMiss | Ending::Safe
                if !self.unanswered_writers().is_empty() =>
            {
                Ending::NeverApplied
            }
            ending => ending,
        }
    }

    /// The result by the judge's findings alone.
    pub(super) fn judged_ending(&self) -> Ending {
        let error = self.judged.arithmetic_error.map(|_| Ending::ArithmeticError);
        // Work is missed because an error has ended the programs.
        let harm = self.harm().filter(|harm| error.is_none() || *harm != Ending::Missed);
        let question = || self.judged.questions.first().map(|_| Ending::CannotTell);
        harm.or(error)
            .or_else(|| self.stall())
            .or_else(question)
            .unwrap_or_else(|| self.without_harm())
    }

    fn harm(&self) -> Option<Ending> {
        let v = &self.judged.verdict;
        let (is_lost, is_torn) = (v.has(Harm::LostUpdate), v.has(Harm::Torn));
        let is_wrong = v.has(Harm::InvariantBroken) || v.has(Harm::FinalBroken);
        let (is_doubled, is_missed) = (v.has(Harm::Duplicate), v.missed_work > Some(0));
        let is_only_doubled =
            is_doubled && !is_torn && !is_wrong && only_repeats(self.run, &self.judged.findings);
        let harms = [
            (is_lost && !is_only_doubled, Ending::LostUpdate),
            // What is left of missed work matters less than the work.
            (is_torn && !is_missed, Ending::HalfFinished),
            (v.has(Harm::Corruption) && !is_lost, Ending::Inconsistent),
            (v.has(Harm::LostCommit), Ending::CommitLost),
            // Duplicate work is only wasteful, so wrong data takes priority.
            (is_wrong, Ending::WrongData),
            (is_doubled, Ending::Duplicate),
            (is_missed, Ending::Missed),
        ];
        harms.into_iter().find_map(|(applies, ending)| applies.then_some(ending))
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
        // A program without a `locked` line shows only by its work that it has had the lock.
        let has_worked = || {
            let mut accesses = (0..)
                .map(EventId)
                .zip(self.events)
                .filter_map(|(id, event)| Some((id, event.note()?.operation()?)));
            accesses.any(|(id, op)| self.holds_at(op.section.client, op.lock, id))
        };
        let is_held =
            || judged.intervals.iter().any(|i| i.kind == IntervalKind::Belief) || has_worked();
        let no_holder = tried.filter(|_| !is_held() && self.uses_locks()).map(Ending::NoHolder);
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

    /// The clients whose last write the storage never decided on, once all programs are over.
    fn unanswered_writers(&self) -> Vec<ProcId> {
        if !self.tells_all() || !self.run.cut_off.is_empty() {
            return Vec::new();
        }
        let account = self.account();
        let is_open = |own: &ProcId| {
            matches!(account.node(*own).write, WriteFate::UnderWay | WriteFate::Unanswered)
                || self.judged.unanswered.contains(own)
        };
        account.clients().filter(is_open).collect()
    }

    /// The clients that have ended without making their write.
    pub(super) fn unmade_writers(&self) -> Vec<ProcId> {
        let mut all = self.unanswered_writers();
        all.extend(self.judged.unmade.iter().map(|unmade| unmade.0));
        sort(&mut all);
        all.dedup();
        all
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
        let account = self.account();
        account.clients().next().is_some()
            && account.clients().all(|client| account.node(client).is_down())
    }
}

/// The results, in the order of their priority.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "`severity_and_word` has the words")]
pub enum Ending {
    LostUpdate,
    HalfFinished,
    Inconsistent,
    CommitLost,
    WrongData,
    /// Duplicate work that has added a sum of money again.
    CountedTwice,
    Duplicate,
    Missed,
    ArithmeticError,
    /// No client has ever held a lock, and those that are stalled in this way have tried.
    NoHolder(Stall),
    Stalled(Stall),
    /// The result depends on what the programs are meant to do.
    CannotTell,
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

    /// How bad the result is.
    pub const fn severity(self) -> Severity {
        self.severity_and_word().0
    }

    /// The tone to show the result in.
    pub const fn tone(self) -> Tone {
        self.severity().tone()
    }

    /// Whether the explanation of this ending also describes a stall, if there is one. After data
    /// is damaged, a stall is not worth mentioning.
    pub(super) const fn explains_stall(self) -> bool {
        matches!(
            self,
            Ending::NoHolder(_) | Ending::Stalled(_) | Ending::Missed | Ending::Duplicate
        )
    }

    pub(super) const fn severity_and_word(self) -> (Severity, &'static str) {
        match self {
            Ending::LostUpdate => (Severity::Damage, "Lost update."),
            Ending::HalfFinished => (Severity::Damage, "Half-finished update."),
            Ending::Inconsistent => (Severity::Damage, "Inconsistent data."),
            Ending::CommitLost => (Severity::Damage, "Commit lost."),
            Ending::WrongData | Ending::CountedTwice => (Severity::Damage, "Wrong data."),
            Ending::Duplicate => (Severity::Waste, "Duplicate work."),
            Ending::Missed => (Severity::Damage, "Missed work."),
            Ending::ArithmeticError => (Severity::Risk, "Arithmetic error."),
            Ending::CannotTell => (Severity::Risk, "Cannot tell."),
            Ending::NoHolder(_) => (Severity::Risk, "No client got the lock."),
            Ending::Stalled(Stall::Victim) => (Severity::Risk, "Deadlock."),
            Ending::Stalled(_) => (Severity::Risk, "No progress."),
            Ending::HolderRejected => (Severity::Risk, "The lock holder was rejected."),
            Ending::Harmless => (Severity::Risk, "Harmless."),
            Ending::RejectedByLuck => (Severity::Risk, "Stale write rejected by luck."),
            Ending::Rejected => (Severity::Prevented, "Stale write rejected."),
            Ending::NeverApplied => (Severity::Risk, "Write never applied."),
            Ending::NearMiss => (Severity::Risk, "Near miss."),
            Ending::Safe => (Severity::None, "Safe."),
        }
    }
}

/// The verdict in words.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// Which of the results it is.
    pub ending: Ending,
    /// The severity. Here, duplicate work is harm even if it leaves nothing to repair.
    pub tone: Tone,
    /// The result in at most six words, with a full stop: `Lost update.`
    pub word: String,
    /// The explanation that follows `word`.
    pub rest: String,
}
