//! Sentences that the headline adds: counts, the client's knowledge, and orphaned locks.

use lockscope_core::judge::{
    BeliefEnd, Interval, IntervalKind, Mode, Orphaned, Rejection, Testimony, TruthEnd, Unmet,
};
use lockscope_core::run::Run;
use lockscope_core::run::event::is_overwrite;
use lockscope_core::sim::{EventId, Micros, Set, What};

use super::format::{and, count, span};
use super::narrator::Narrator;

/// Why a stale write can pass a check that then rejects the true holder.
pub const VERSION_RULE: &str =
    "The version check rejects an outdated read, whoever holds the lock.";

/// An unused lock that delays no client is worth a sentence only if it lasts longer than this.
const BRIEF: Micros = Micros::from_millis(100);

/// Joins the sentences that apply.
pub(super) fn paragraph(sentences: &[Option<String>]) -> String {
    sentences.iter().flatten().map(String::as_str).collect::<Vec<_>>().join(" ")
}

/// `In total, five stale writes were accepted.`, if there are several.
pub(super) fn in_total(n: u64, what: &str) -> Option<String> {
    (n > 1).then(|| format!("In total, {} {what}.", count(n as usize)))
}

/// The verb for a client's request that has ended another one's grant: `deleted` or `overwrote`.
pub fn removed(run: &Run, free: EventId) -> &'static str {
    if is_overwrite(&run.record, free) { "overwrote" } else { "deleted" }
}

impl Narrator<'_> {
    /// Describes a foreign release, if any: `Client B deleted Client A's lock.` One that takes the
    /// lock from a client at work comes before one that only clears a dead holder away.
    pub fn stranger(&self) -> Option<String> {
        let mut all = (0..).map(EventId).zip(self.events).filter_map(|(id, event)| {
            let Testimony::Free(grant, TruthEnd::Removed(by)) = event.note()? else { return None };
            Some((id, *grant, *by, self.holder(*grant).filter(|client| client != by)?))
        });
        let wrongful = all.clone().find(|(id, grant, ..)| self.believes(*grant, *id));
        let (id, _, by, holder) = wrongful.or_else(|| all.next())?;
        Some(format!("{} {} {} lock.", self.name(by), removed(self.run, id), self.whose(holder)))
    }

    /// A grant that a client assumed by its own rule, and acted on or had beside the true holder.
    pub(super) fn assumed_grant(&self) -> Option<&Interval> {
        let intervals = &self.judged.intervals;
        let truths = || intervals.iter().filter(|i| i.kind == IntervalKind::Truth);
        truths().find(|own| {
            let beside = |other: &&Interval| {
                other.lock == own.lock
                    && other.client != own.client
                    && other.mode.conflicts(own.mode)
                    && other.from <= own.from
                    && own.from < other.to
            };
            let mut operations = self.events.iter().filter_map(|event| event.note()?.operation());
            self.is_only_assumed(own.grant)
                && (truths().any(|o| beside(&o))
                    || operations.any(|op| op.grant == Some(own.grant)))
        })
    }

    /// Sentences to append to an accepted write: who held the lock, and how many writes were
    /// stale.
    pub fn circumstances(&self, event: EventId) -> String {
        let total = in_total(self.judged.verdict.stale_accepted, "stale writes were accepted");
        let said = [self.intruded(event), total.filter(|_| self.is_stale(event))];
        said.into_iter().flatten().map(|sentence| format!(" {sentence}")).collect()
    }

    /// Describes an accepted write from a client without the lock.
    fn intruded(&self, event: EventId) -> Option<String> {
        let Some(Testimony::Accept(op, ..)) = self.run.record.event(event).note() else {
            return None;
        };
        let holder = self.other_holder(op.lock, op.section.client, event)?;
        let own = |i: &Interval| (i.lock, i.client) == (op.lock, op.section.client);
        let held = self.open_at(IntervalKind::Truth, event).any(own);
        let (who, lock) = (self.name(holder.client), self.lock(op.lock));
        (!held && !self.is_stale(event))
            .then(|| format!("{} wrote while {who} held {lock}.", self.name(op.section.client)))
    }

    /// Describes orphaned locks, if any, and the waits that they caused.
    pub fn unused(&self) -> Option<String> {
        let orphaned = &self.judged.orphaned;
        let most = orphaned.iter().max_by_key(|o| o.us)?;
        if orphaned.iter().all(|o| o.us <= BRIEF.0 && o.waited.is_empty()) {
            return None;
        }
        let noun = self.run.names().wording.lock;
        let total = self.judged.verdict.orphan_us;
        let lock = self.lock(most.lock);
        let [one] = &orphaned[..] else {
            let total = span(Micros(total));
            return Some(format!(
                "A {noun} stayed assigned but unused for {total} in total, the longest with {}.",
                self.name(most.client)
            ));
        };
        let (who, how) = (self.name(one.client), self.why_in_vain(one));
        let waited: Vec<String> = one
            .waited
            .iter()
            .map(|(who, us)| format!("{} waited for {}", self.name(*who), span(Micros(*us))))
            .collect();
        let waited = match waited.is_empty() {
            true => String::new(),
            false => format!(" Meanwhile, {}.", and(&waited)),
        };
        let us = span(Micros(one.us));
        Some(format!("{lock} stayed assigned to {who} for {us} although {who} {how}.{waited}"))
    }

    /// Why a client did not believe in a lock that it held. The text follows its name.
    fn why_in_vain(&self, orphaned: &Orphaned) -> &'static str {
        let beliefs = self.judged.intervals.iter().filter(|i| {
            i.kind == IntervalKind::Belief
                && (i.lock, i.client) == (orphaned.lock, orphaned.client)
                && i.to <= orphaned.from
        });
        let Some(last) = beliefs.max_by_key(|i| i.to) else {
            return "did not know that it was the holder";
        };
        let ended = last.ended.map(|end| self.run.record.event(end));
        match ended.map(|e| (e.note(), &e.what)) {
            Some((Some(Testimony::Doubt(_, BeliefEnd::Released)), _)) => "had stopped using it",
            Some((Some(Testimony::Doubt(_, BeliefEnd::GivenUp)), _)) => "had abandoned it",
            Some((Some(Testimony::Doubt(_, BeliefEnd::Exited)), _)) => "had finished",
            Some((Some(Testimony::Doubt(_, BeliefEnd::Crashed)), _))
            | Some((None, What::Crash(_))) => {
                match self.went_down(last.client, last.ended.unwrap_or(last.began)) {
                    "crashed" => "had crashed",
                    _ => "had shut down",
                }
            }
            _ => "no longer thought it was the holder",
        }
    }

    /// The largest number of clients with conflicting beliefs at one time.
    pub fn most_at_once(&self) -> usize {
        let beliefs = self.judged.intervals.iter().filter(|i| i.kind == IntervalKind::Belief);
        let (mut open, mut most): (Vec<&Interval>, usize) = (Vec::new(), 0);
        // The intervals are sorted by start time.
        for one in beliefs {
            open.retain(|i| i.to > one.from);
            open.push(one);
            let here = || open.iter().filter(|i| i.lock == one.lock);
            if here().any(|i| i.mode == Mode::Exclusive) {
                most = most.max(Set::from_iter(here().map(|i| i.client)).len());
            }
        }
        most
    }

    /// Says that a unique key prevented a duplicate, if one did.
    pub fn second_insert(&self) -> Option<String> {
        self.events.iter().find_map(|e| match e.note() {
            Some(Testimony::Reject(op, Some(_), Rejection::Unmet(Unmet::Fresh))) => {
                let (resource, whose) = (self.name(e.node), self.whose(op.section.client));
                let insert = format!("{whose} duplicate insert of {}", self.cell(op));
                Some(format!("{resource} rejected {insert}, so the data was not harmed."))
            }
            _ => None,
        })
    }
}
