//! The headline: a run's result, then a few sentences that explain it.

use lockscope_core::judge::{
    Finding, IntervalKind, Judgement, Mode, Rejection, Section, Stall, Testimony, Verdict,
};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, Micros, ProcId, Set};

use super::account::{Severity, Tone};
use super::articles::sentence_case;
use super::cause::{Cause, LossKind};
use super::evidence::Evidence;
use super::format::{count, quoted, span, times};
use super::headline_clauses::{VERSION_RULE, in_total, paragraph};
use super::narrator::Narrator;
use super::result::{Ending, Headline, result, result_at};
use super::values::named_rule;

/// A verdict in words, and the lines that led to it.
pub type Explained = (Headline, Evidence);

/// The verdict in words. Harm takes priority, then near misses, then prevented harm.
///
/// It simulates the run again without each fault, so a run with many faults takes longer.
pub fn headline(run: &Run) -> Headline {
    let narrator = Narrator::of(run);
    headline_with(run, &narrator.cause(narrator.ending()))
}

/// The verdict on a whole run, with its evidence.
pub fn explained(run: &Run) -> Explained {
    let narrator = Narrator::of(run);
    let cause = narrator.cause(narrator.ending());
    (headline_with(run, &cause), narrator.evidence(&cause))
}

fn headline_with(run: &Run, cause: &Cause) -> Headline {
    let (narrator, result) = (Narrator::of(run), result(run));
    let mut rest = narrator.explanation(cause) + &narrator.ended_early().unwrap_or_default();
    if run.judgement.verdict.invariant_judged == Some(0) {
        let began = |e: &Event<Testimony>| matches!(e.note(), Some(Testimony::Begin(_)));
        let why = if run.record.events.iter().any(began) {
            "a critical section was still unfinished"
        } else {
            "no client entered a critical section"
        };
        rest.push_str(&format!(" The invariant was never checked because {why}."));
    }
    if narrator.nobody_left() && result.tone == Tone::Calm {
        rest.push_str(" But every client was down at the end.");
    }
    Headline { rest: rest.trim_start().into(), ..result }
}

/// The interim verdict on the events up to `last`, judged at `now`, with its evidence. Both omit
/// later events and the end of the run.
pub fn explained_at(run: &Run, judged: &Judgement, last: EventId, now: Micros) -> Explained {
    let narrator = Narrator::at(run, judged, last, now);
    let cause = narrator.cause(narrator.ending());
    let rest = narrator.explanation(&cause);
    (Headline { rest, ..result_at(run, judged, last, now) }, narrator.evidence(&cause))
}

/// For a run that is judged by other goals than the verdict: how a lock was lost or what keeps the
/// clients from finishing, and the evidence. `is_harm` says that the verdict's harm is what matters.
pub fn explained_for_goal(run: &Run, is_harm: bool) -> (Vec<String>, Evidence) {
    let narrator = Narrator::of(run);
    if !is_harm {
        let cause = Cause { until: narrator.last(), ..Cause::default() };
        return (narrator.why_unfinished(), narrator.evidence_for(&cause, &run.cut_off, true));
    }
    let cause = narrator.cause_without_faults(narrator.ending());
    let said = narrator.cause_in_words(&cause).map(|words| sentence_case(run.names(), &words));
    (Vec::from_iter(said), narrator.evidence_for(&cause, &[], true))
}

const UNHARMED: &str = "The data was not harmed.";

impl Narrator<'_> {
    /// Explains the result, causes first.
    fn explanation(&self, cause: &Cause) -> String {
        let unharmed = || Some(UNHARMED.to_string());
        let ending = self.ending();
        let what = match ending {
            _ if ending.severity() >= Severity::Waste => self.harms(ending),
            Ending::NoHolder(_) | Ending::Stalled(_) => {
                let (kept, cause) = (self.unused_until_now(), self.why_stalled());
                let who = self.who_is_stalled(ending).map(|who| self.unharmed_but(&who));
                paragraph(&[who, self.last_rejection(), kept, cause, self.unmade()])
            }
            Ending::ArithmeticError => self.sql_error().unwrap_or_default(),
            Ending::CannotTell => paragraph(&[self.fenced(), self.open_question()]),
            Ending::HolderRejected => {
                let stale = self.stale_and_accepted().or_else(|| self.fenced());
                paragraph(&[stale, self.rejected_holder(), self.luck(), self.unmade()])
            }
            Ending::Harmless => {
                let end =
                    self.second_insert().or(Some("The data was not harmed this time.".into()));
                paragraph(&[self.stale_and_accepted(), end])
            }
            Ending::RejectedByLuck | Ending::Rejected => {
                paragraph(&[self.fenced(), unharmed(), self.luck(), self.unmade()])
            }
            Ending::NeverApplied => {
                let cause = self
                    .judged
                    .unmade
                    .iter()
                    .find_map(|&(client, event)| self.why_unmade(client, event));
                paragraph(&[self.fenced().or(cause), self.unmade(), unharmed()])
            }
            Ending::NearMiss => self.near_miss(&self.judged.verdict),
            _ => self.calm(&self.judged.verdict),
        };
        let is_removal = cause.losses.iter().any(|loss| matches!(loss.kind, LossKind::Removed(_)));
        let said = [
            self.cause_in_words(cause),
            self.overlap(),
            self.stranger().filter(|_| !is_removal),
            self.worked_without_lock().filter(|_| ending == Ending::NearMiss),
            Some(what),
            self.broken_rule(),
            self.ran_in_vain(),
            self.guess(),
            self.sql_error().filter(|_| ending != Ending::ArithmeticError),
        ];
        sentence_case(self.run.names(), &paragraph(&said))
    }

    /// `That breaks the rule “…”.`, if the lesson names a rule and the run has broken it by now.
    fn broken_rule(&self) -> Option<String> {
        let rule = named_rule(self.run)?;
        let is_broken = rule.broken_at.is_some_and(|at| Some(at) <= self.last());
        is_broken.then(|| format!("That breaks the rule {}.", quoted(rule.name)))
    }

    /// Names a statement that has overflowed. An error in a program ends the run, and `ended_early` names it.
    fn sql_error(&self) -> Option<String> {
        let event = self.judged.arithmetic_error?;
        self.own_event(event).map(|_| self.dated_sentence(event))
    }

    /// A clause as a sentence. It speaks of the data only if there is any.
    fn unharmed_but(&self, clause: &str) -> String {
        match self.can_judge_harm() {
            true => format!("The data was not harmed, but {clause}."),
            false => format!("{clause}."),
        }
    }

    fn find<T>(&self, pick: impl Fn(&Finding) -> Option<T>) -> Option<T> {
        self.judged.findings.iter().find_map(pick)
    }

    fn first_event(&self, is_wanted: fn(&Finding) -> bool) -> Option<EventId> {
        self.judged.findings.iter().find(|finding| is_wanted(finding)).map(Finding::event)
    }

    /// Why the run ended before all programs had finished, if it did.
    fn ended_early(&self) -> Option<String> {
        let run = self.run;
        let (clients, end) = (self.names(run.cut_off.iter()), span(run.end));
        match run.limit() {
            Some((limit, node)) => {
                Some(format!(" The run stopped at {end} because {}.", self.limited(limit, node)))
            }
            None if run.cut_off.is_empty() => None,
            None if run.stuck => Some(format!(" The run got stuck before {clients} could finish.")),
            None => Some(format!(" The run stopped at {end}, before {clients} had finished.")),
        }
    }

    /// Describes any overlap of holders.
    fn overlap(&self) -> Option<String> {
        let overlaps = Vec::from_iter(self.judged.findings.iter().filter_map(|f| match f {
            Finding::Overlap { lock, clients, .. } => Some((*lock, clients)),
            _ => None,
        }));
        let (first, _) = *overlaps.first()?;
        let who = Set::from_iter(overlaps.iter().flat_map(|(_, clients)| *clients).copied());
        let lock = match overlaps.iter().all(|(lock, _)| *lock == first) {
            true => self.lock(first),
            false => format!("A {}", self.run.names().wording.lock),
        };
        let total = span(Micros(self.judged.verdict.overlap_us));
        let together = if overlaps.len() > 1 { " in total" } else { "" };
        let at_once = self.most_at_once().min(who.len());
        let up_to = if at_once > 2 { "up to " } else { "" };
        let involved = match at_once < who.len() {
            true => format!(" The overlaps involved {} clients.", count(who.len())),
            false => String::new(),
        };
        let many = count(at_once);
        Some(format!("{lock} had {up_to}{many} holders at once for {total}{together}.{involved}"))
    }

    /// Describes each kind of harm that occurred.
    fn harms(&self, ending: Ending) -> String {
        let (lost, torn) = (self.lost_update(), self.torn_section());
        // A lost update already explains why the data is inconsistent.
        let corrupted = self.corruption().filter(|_| lost.is_none());
        let wrong = self.find(|f| match f {
            Finding::InvariantBroken { event } => Some(self.wrong_data(*event)),
            Finding::FinalBroken { .. } => Some(self.final_broken()),
            _ => None,
        });
        let uncommitted = self.find(|f| match f {
            Finding::LostCommit { event, section } => Some(self.lost_commit(*event, *section)),
            _ => None,
        });
        let twice = self.duplicated();
        let twice = twice.map(|(event, work, n)| {
            let sum = self.counted_twice().map(|words| format!(", so {words}"));
            self.repeated(event, work, &times(n)) + &sum.unwrap_or_default() + "."
        });
        let stalled = || Some(self.who_is_stalled(self.stall()?)? + ".");
        let later_stall = (ending == Ending::Duplicate)
            .then(|| Some(paragraph(&[Some(stalled()?), self.why_stalled()])))
            .flatten();
        let cause = match ending {
            Ending::WrongData => self.stale_and_accepted(),
            Ending::Missed => {
                let why = self.why_waiting(&self.blocked_clients(ending));
                let kept_out = paragraph(&[stalled(), self.unused(), why]);
                self.fenced().or((!kept_out.is_empty()).then_some(kept_out))
            }
            _ => None,
        };
        let missed = self.missed_work();
        paragraph(&[cause, uncommitted, lost, torn, corrupted, twice, missed, wrong, later_stall])
    }

    /// Describes the first accepted stale write.
    fn stale_and_accepted(&self) -> Option<String> {
        let event = self.first_event(|f| matches!(f, Finding::StaleAccepted { .. }))?;
        let (resource, operation) = (self.actor(event), self.named(event));
        Some(format!("{resource} accepted {operation}.{}", self.circumstances(event)))
    }

    /// Gives the reason, if the event is a rejection.
    fn was_rejected(&self, event: EventId) -> Option<String> {
        let Testimony::Reject(op, _, why) = self.run.record.event(event).note()? else {
            return None;
        };
        let (resource, operation) = (self.actor(event), self.named(event));
        Some(format!("{resource} rejected {operation} because {}.", self.reason(op, *why)))
    }

    /// Why a client's write has failed in this event: by a check, or by an error in its transaction.
    fn why_unmade(&self, client: ProcId, failure: EventId) -> Option<String> {
        for id in (0..=failure.0).rev().map(EventId) {
            match self.run.record.event(id).note() {
                Some(Testimony::Reject(..)) if id == failure => return self.was_rejected(id),
                Some(Testimony::Own(statement)) if statement.is_failure_of(client) => {
                    return Some(self.dated_sentence(id));
                }
                Some(Testimony::Begin(section)) if section.client == client => break,
                _ => {}
            }
        }
        None
    }

    /// Describes the last rejection of a client that retries in vain, unless a write followed it.
    fn last_rejection(&self) -> Option<String> {
        let last = self.events.iter().rposition(|event| match event.note() {
            Some(Testimony::Reject(op, ..)) => {
                self.judged.stalled.contains(&(op.section.client, Stall::InVain))
            }
            note => matches!(note, Some(Testimony::Accept(..))),
        })?;
        self.was_rejected(EventId(last as u32))
    }

    fn corruption(&self) -> Option<String> {
        let (event, culprit) = self.find(|f| match f {
            Finding::Corruption { event, culprit, .. } => Some((*event, *culprit)),
            _ => None,
        })?;
        let effect = match self.run.record.event(event).note() {
            Some(Testimony::Own(_)) => return Some(self.outdated(event, culprit)),
            Some(Testimony::Accept(..)) => "left the data inconsistent",
            _ => "saw inconsistent data",
        };
        let (operation, began) = (self.named(event), self.stale_before(event, culprit));
        let more = self.circumstances(culprit);
        Some(format!("{operation} {effect} because critical sections interleaved.{began}{more}"))
    }

    fn lost_update(&self) -> Option<String> {
        let (event, lost) = self.find(|f| match f {
            Finding::LostUpdate { event, lost } => Some((*event, *lost)),
            _ => None,
        })?;
        let culprit = self.find(|f| match f {
            Finding::Corruption { event: at, culprit, .. } if *at == event => Some(*culprit),
            _ => None,
        });
        if !self.is_accepted(lost) {
            return Some(self.lost_change(event, lost));
        }
        let culprit = culprit.unwrap_or(event);
        let (write, value) = (self.named(event), self.overwritten(event, lost));
        let (began, more) = (self.stale_before(event, culprit), self.circumstances(culprit));
        Some(format!("{write} overwrote {value}.{began}{more}"))
    }

    fn torn_section(&self) -> Option<String> {
        let (event, section) = self.find(|f| match f {
            Finding::Torn { event, section } => Some((*event, *section)),
            _ => None,
        })?;
        let (who, half) = (self.name(section.client), self.half(section, event));
        let rejected = self.rejected_of(section, event).map(|rejected| {
            let (resource, write) = (self.actor(rejected), self.named(rejected));
            format!("{resource} rejected {write}, but a rejection does not undo other writes.")
        });
        Some(paragraph(&[Some(format!("{who} {half}.")), rejected]))
    }

    /// The last write of a section that was rejected up to an event.
    fn rejected_of(&self, section: Section, event: EventId) -> Option<EventId> {
        (0..=event.0).rev().map(EventId).find(|id| {
            let note = self.note(*id);
            matches!(note, Some(Testimony::Reject(op, Some(_), _)) if op.section == section)
        })
    }

    fn near_miss(&self, v: &Verdict) -> String {
        let is_contested = v.overlap_us > 0 || self.assumed_grant().is_some();
        let what = match (v.stale_pending > 0, is_contested, self.tells_all()) {
            (true, _, true) => Some("A stale write was still pending when the run ended.".into()),
            (true, _, false) => Some("A stale write is still pending.".into()),
            (_, true, _) if !self.can_judge_harm() => self.checked(),
            (_, true, true) => Some("No stale write reached the data.".into()),
            (_, true, false) => Some("No stale write has reached the data so far.".into()),
            _ => self.near_without_overlap().or_else(|| self.checked()),
        };
        what.unwrap_or_default()
    }

    fn fenced(&self) -> Option<String> {
        let event = self.first_event(|f| matches!(f, Finding::StaleRejected { .. }))?;
        let Testimony::Reject(op, _, why) = self.run.record.event(event).note()? else {
            return None;
        };
        let (resource, whose) = (self.actor(event), self.whose(op.section.client));
        let reason = self.reason(op, *why);
        let rejected = format!("{resource} rejected {whose} stale write because {reason}.");
        let total = in_total(self.judged.verdict.stale_rejected, "stale writes were rejected");
        Some(paragraph(&[Some(rejected), total]))
    }

    fn rejected_holder(&self) -> Option<String> {
        let event = self.first_event(|f| matches!(f, Finding::LegitRejected { .. }))?;
        let Testimony::Reject(op, _, why) = self.run.record.event(event).note()? else {
            return None;
        };
        let (who, lock) = (self.name(op.section.client), self.lock(op.lock));
        Some(paragraph(&[
            self.was_rejected(event),
            Some(format!("{who} held {lock} at the time.")),
            (*why == Rejection::Version).then(|| VERSION_RULE.into()),
            in_total(self.judged.verdict.legit_rejected, "requests from a holder were rejected"),
        ]))
    }

    fn near_without_overlap(&self) -> Option<String> {
        let noun = self.run.names().wording.lock;
        self.find(|f| match f {
            Finding::DoubleGrant { event } => {
                let who = self.name(self.client(*event)?);
                Some(format!("{who} got the {noun} while another client was entitled to it."))
            }
            Finding::Broken { .. } => Some("No stale write followed.".into()),
            Finding::Outlived { event, grant } => {
                let (operation, why) = (self.named(*event), self.outlived(*grant, *event));
                let all = &self.judged.intervals;
                let own = all.iter().find(|i| i.grant == *grant)?;
                let at = self.run.record.event(*event).at;
                let other = all.iter().rfind(|i| {
                    (i.kind, i.lock) == (IntervalKind::Truth, own.lock)
                        && i.client != own.client
                        && i.began < *event
                        && (i.began > grant.0 || i.to >= at)
                });
                let others = match other {
                    Some(other) => format!("after {} had got the {noun}", self.name(other.client)),
                    None => format!("but no other client had the {noun}"),
                };
                Some(format!("{operation} arrived too late, {others}. {why}"))
            }
            _ => None,
        })
    }

    fn calm(&self, v: &Verdict) -> String {
        if v.stalled > 0 {
            let stalled = &self.judged.stalled;
            let who = self.names(stalled.iter().map(|s| &s.0));
            let wait = match (self.tells_all(), stalled.len()) {
                (true, 1) => "was still waiting at the end",
                (true, _) => "were still waiting at the end",
                (false, 1) => "is still waiting",
                (false, _) => "are still waiting",
            };
            let what = self.unharmed_but(&format!("{who} {wait}"));
            return paragraph(&[Some(what), self.why_stalled(), self.checked()]);
        }
        if !self.uses_locks() {
            let unharmed = self.can_judge_harm().then(|| UNHARMED.into());
            return paragraph(&[unharmed, self.unmade(), self.checked()]);
        }
        if v.grants == 0 {
            return paragraph(&[Some("No client got a lock.".into()), self.checked()]);
        }
        let several = self.run.names().locks.len() > 1;
        let it = if several { "Each" } else { "The" };
        let noun = self.run.names().wording.lock;
        let shared = self.judged.intervals.iter().any(|i| i.mode == Mode::Shared);
        let what = if shared {
            "An exclusive holder never overlapped with another holder.".into()
        } else {
            format!("{it} {noun} had at most one holder at a time.")
        };
        paragraph(&[Some(what), self.unused(), self.delay(), self.unmade(), self.checked()])
    }
}
