//! Clauses that the headline adds: counts, blame, the client's knowledge, and orphaned locks.

use super::format::{and, capital, count, one_line, span};
use super::narrator::Narrator;
use crate::judge::{
    BeliefEnd, Finding, Interval, IntervalKind, Mode, Orphaned, Rejection, Testimony, TruthEnd,
    Unmet,
};
use crate::sim::{EventId, Micros, What};

impl Narrator<'_> {
    /// Assigns blame: `Lock service broke its promise to Client A and granted the lock twice`. The
    /// service must have done both. If a client only assumed its grant, the clause blames that
    /// client instead.
    pub fn service_fault(&self) -> Option<String> {
        self.broke_promise().or_else(|| self.took_for_granted())
    }

    fn broke_promise(&self) -> Option<String> {
        let mut findings = self.judged.findings.iter();
        let (lock, to) = findings.find_map(|f| match f {
            Finding::Broken { event, grant } => {
                // If a client removed another client's grant, the service is not solely at fault.
                let asked = matches!(
                    self.run.record.event(*event).note(),
                    Some(Testimony::Free(_, TruthEnd::Removed(_)))
                );
                let truth = self.interval(IntervalKind::Truth, *grant)?;
                (!asked).then_some((truth.lock, truth.client))
            }
            _ => None,
        })?;
        let twice = |f: &Finding| match f {
            Finding::DoubleGrant { event } => matches!(
                self.run.record.event(*event).note(),
                Some(Testimony::Grant { lock: of, .. }) if *of == lock
            ),
            _ => false,
        };
        self.judged.findings.iter().any(twice).then(|| {
            let (service, who, lock) = (self.service(), self.label(to), self.lock(lock));
            format!("{} broke its promise to {who} and granted {lock} twice", capital(&service))
        })
    }

    /// Describes a foreign release, if any: `Client B ended Client A's lock`.
    pub fn stranger(&self) -> Option<String> {
        self.events.iter().find_map(|event| match event.note()? {
            Testimony::Free(grant, TruthEnd::Removed(by)) => {
                let whose = self.holder(*grant).filter(|client| client != by)?;
                Some(format!("{} ended {} lock", self.label(*by), self.whose(whose)))
            }
            _ => None,
        })
    }

    /// Describes a client that assumed, by its own rule, a lock that another client held.
    fn took_for_granted(&self) -> Option<String> {
        let intervals = &self.judged.intervals;
        let truths = || intervals.iter().filter(|i| i.kind == IntervalKind::Truth);
        let own = truths().find(|own| {
            let beside = |other: &&Interval| {
                other.lock == own.lock
                    && other.client != own.client
                    && other.mode.conflicts(own.mode)
                    && other.from <= own.from
                    && own.from < other.to
            };
            self.is_only_assumed(own.grant) && truths().any(|o| beside(&o))
        })?;
        let (who, lock) = (self.label(own.client), self.lock(own.lock));
        Some(format!("{who} took {lock} for granted while another client was promised it"))
    }

    /// `, the first of five`, if several late writes were accepted. Also adds the client's
    /// knowledge at send time.
    pub fn among(&self, event: EventId) -> String {
        let late = self.judged.findings.iter().filter_map(|f| match f {
            Finding::StaleAccepted { event } => Some(*event),
            _ => None,
        });
        let late: Vec<EventId> = late.collect();
        let many = match late.len() {
            n if n > 1 && late.first() == Some(&event) => format!(", the first of {}", count(n)),
            n if n > 1 && late.contains(&event) => format!(", one of {} late ones", count(n)),
            _ => String::new(),
        };
        let knew = self.knew(event).map(|knew| format!(", sent although {knew}"));
        many + &knew.or_else(|| self.intruded(event)).unwrap_or_default()
    }

    /// `, made although Client A held the lock`, for an accepted write from a client without the
    /// lock.
    fn intruded(&self, event: EventId) -> Option<String> {
        let Some(Testimony::Accept(op, ..)) = self.run.record.event(event).note() else {
            return None;
        };
        let holder = self.other_holder(op.lock, op.section.client, event)?;
        let own = |i: &Interval| (i.lock, i.client) == (op.lock, op.section.client);
        let held = self.open_at(IntervalKind::Truth, event).any(own);
        let (who, lock) = (self.label(holder.client), self.lock(op.lock));
        (!held && !self.is_late(event)).then(|| format!(", made although {who} held {lock}"))
    }

    /// The clause from [`Narrator::among`] with a closing comma, so that a verb can follow.
    pub fn aside(&self, event: EventId) -> String {
        let aside = self.among(event);
        if aside.is_empty() { aside } else { format!("{aside},") }
    }

    /// `Client A knew that its lock was gone`, if the client's belief ended before it sent the
    /// write.
    pub fn knew(&self, event: EventId) -> Option<String> {
        let (op, msg) = match self.run.record.event(event).note()? {
            Testimony::Accept(op, _, _, msg) | Testimony::Reject(op, Some((_, msg)), _) => {
                (op, *msg)
            }
            _ => return None,
        };
        let sent = self.run.record.sending(msg);
        let (why, gone) = self.lost_before(op, sent)?;
        let (who, lock) = (self.label(op.section.client), self.lock(op.lock));
        Some(match why {
            BeliefEnd::Released => format!("{who} had released {lock}"),
            _ if gone => format!("{who} knew that its lock was gone"),
            _ => format!("{who} no longer believed that it held {lock}"),
        })
    }

    /// Describes orphaned locks, if any. Example: `; but for 8 s Lock service kept the lock for
    /// Client A, which no longer believed that it held it, and meanwhile Client B waited for 7 s`.
    pub fn kept(&self) -> String {
        let orphaned = &self.judged.orphaned;
        let Some(most) = orphaned.iter().max_by_key(|o| o.us) else { return String::new() };
        let (service, total) = (self.service(), self.judged.verdict.orphan_us);
        let lock = self.lock(most.lock);
        let [one] = &orphaned[..] else {
            let total = span(Micros(total));
            return format!(
                "; but for {total} altogether {service} kept locks for clients that did not believe \
                 that they held them, the longest for {}",
                self.label(most.client)
            );
        };
        let (who, how) = (self.label(one.client), self.why_in_vain(one));
        let waited: Vec<String> = one
            .waited
            .iter()
            .map(|(who, us)| format!("{} waited for {}", self.label(*who), span(Micros(*us))))
            .collect();
        let waited = match waited.is_empty() {
            true => String::new(),
            false => format!(", and meanwhile {}", and(&waited)),
        };
        let us = span(Micros(one.us));
        format!("; but for {us} {service} kept {lock} for {who}, which {how}{waited}")
    }

    /// Why a client did not believe in a lock that it held. The text follows `which`.
    fn why_in_vain(&self, orphaned: &Orphaned) -> &'static str {
        let beliefs = self.judged.intervals.iter().filter(|i| {
            i.kind == IntervalKind::Belief
                && (i.lock, i.client) == (orphaned.lock, orphaned.client)
                && i.to <= orphaned.from
        });
        let Some(last) = beliefs.max_by_key(|i| i.to) else {
            return "did not know that it held it";
        };
        let ended = last.ended.map(|end| self.run.record.event(end));
        match ended.map(|e| (e.note(), &e.what)) {
            Some((Some(Testimony::Doubt(_, BeliefEnd::Released)), _)) => "had sent its release",
            Some((Some(Testimony::Doubt(_, BeliefEnd::GivenUp)), _)) => "had declared it lost",
            Some((Some(Testimony::Doubt(_, BeliefEnd::Exited)), _)) => "had ended its program",
            Some((Some(Testimony::Doubt(_, BeliefEnd::Crashed)), _))
            | Some((None, What::Crash(_))) => "had crashed",
            _ => "no longer believed that it held it",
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
                let mut who: Vec<_> = here().map(|i| i.client).collect();
                crate::sim::sort(&mut who);
                who.dedup();
                most = most.max(who.len());
            }
        }
        most
    }

    /// `Client B's second insert of sent was refused`, if a unique key prevented a duplicate.
    pub fn second_insert(&self) -> Option<String> {
        self.events.iter().find_map(|e| match e.note() {
            Some(Testimony::Reject(op, Some(_), Rejection::Unmet(Unmet::Fresh))) => {
                let cell = one_line(self.run.names().cell(op.cell));
                Some(format!(
                    "{} second insert of {cell} was refused",
                    self.whose(op.section.client)
                ))
            }
            _ => None,
        })
    }
}
