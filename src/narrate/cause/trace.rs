//! Follows a result back to the lock that was lost.

use lockscope_core::judge::{Finding, Grant, IntervalKind, Section, Testimony, Work};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId};

use super::faults::{Faults, Identity};
use super::loss::{Loss, LossKind};
use crate::narrator::Narrator;
use crate::result::Ending;

/// It follows a chain of releases back through this many lost locks.
const MOST_LOSSES: usize = 4;

/// What led to a result.
#[derive(Default)]
pub(crate) struct Cause<'r> {
    /// The lost locks, oldest first. The last one led to the result, and each other to the next.
    pub losses: Vec<Loss>,
    pub faults: Faults<'r>,
    /// The event that shows the result. What comes later is no part of its cause.
    pub until: Option<EventId>,
    /// The events involved in the result, such as a write and the earlier write that it overwrote.
    pub parts: Vec<EventId>,
}

/// Where a result shows.
struct Symptom {
    event: EventId,
    /// The events whose clients take part in it.
    parts: Vec<EventId>,
}

impl<'r> Narrator<'r> {
    /// What led to a result, with the faults that an experiment proves to matter.
    pub(crate) fn cause(&self, ending: Ending) -> Cause<'r> {
        let cause = self.cause_without_faults(ending);
        let Some(until) = cause.until else { return cause };
        let is_stall = matches!(ending, Ending::NoHolder(_) | Ending::Stalled(_));
        let faults = match self.deciding_finding(ending).filter(|_| !is_stall) {
            Some(finding) => {
                let own = Identity::of(self.run, finding);
                self.experiment(until, &cause.losses, &|other: &Run| {
                    other.judgement.findings.iter().any(|found| Identity::of(other, found) == own)
                })
            }
            // These experiments compare how runs end, so they say nothing about an earlier moment.
            None if !self.tells_all() || ending == Ending::Safe => Faults::default(),
            None => self.experiment(until, &cause.losses, &|other: &Run| {
                let is_stalled =
                    |client| other.judgement.stalled.iter().any(|(own, _)| *own == client);
                match Ending::of(other) {
                    Ending::NoHolder(_) | Ending::Stalled(_) if is_stall => {
                        self.judged.stalled.iter().all(|(client, _)| is_stalled(*client))
                    }
                    other => other == ending,
                }
            }),
        };
        Cause { faults, ..cause }
    }

    /// The part of [`Self::cause`] that needs no further run.
    pub(crate) fn cause_without_faults(&self, ending: Ending) -> Cause<'r> {
        let Some(last) = self.last() else { return Cause::default() };
        let symptom = self.deciding_finding(ending).map(|finding| self.symptom(finding));
        let mut cause = match symptom.or_else(|| self.symptom_without_finding(ending)) {
            Some(symptom) => Cause {
                losses: self.losses(&symptom),
                until: Some(symptom.event),
                parts: symptom.parts,
                faults: Faults::default(),
            },
            None => Cause { until: Some(last), ..Cause::default() },
        };
        if self.stall().is_some() && ending.explains_stall() {
            cause.until = Some(last);
            // A client that waits for nothing may lose its lock in each round.
            if cause.losses.is_empty() && self.why_stalled().is_none() {
                let is_stalled =
                    |client| self.judged.stalled.iter().any(|(stalled, _)| *stalled == client);
                cause.losses.extend(self.last_loss_in_use(last, &is_stalled));
            }
        }
        cause
    }

    /// The first finding of the kind that gives a result its name, or else the nearest miss.
    pub(crate) fn deciding_finding(&self, ending: Ending) -> Option<&'r Finding> {
        let rank = |finding: &Finding| match (finding, ending) {
            (Finding::LostUpdate { .. }, Ending::LostUpdate)
            | (Finding::Torn { .. }, Ending::HalfFinished)
            | (Finding::Corruption { .. }, Ending::Inconsistent)
            | (Finding::LostCommit { .. }, Ending::CommitLost)
            | (Finding::InvariantBroken { .. } | Finding::FinalBroken { .. }, Ending::WrongData)
            | (Finding::Duplicate { .. }, Ending::Duplicate | Ending::CountedTwice)
            | (Finding::Missed { .. }, Ending::Missed) => Some(0),
            (Finding::StaleAccepted { .. }, _) => Some(1),
            (Finding::StaleRejected { .. }, _) => Some(2),
            (Finding::Overlap { .. }, _) => Some(3),
            (Finding::Broken { .. } | Finding::Outlived { .. }, Ending::NearMiss) => Some(4),
            (Finding::LegitRejected { .. }, _) => Some(5),
            _ => None,
        };
        let ranked = self.judged.findings.iter().filter_map(|own| Some((rank(own)?, own)));
        Some(ranked.min_by_key(|(rank, _)| *rank)?.1)
    }

    fn symptom(&self, finding: &Finding) -> Symptom {
        let event = finding.event().min(self.last().unwrap_or(EventId(0)));
        let parts = match *finding {
            Finding::LostUpdate { lost, .. } => vec![event, lost],
            Finding::Corruption { culprit, .. } => vec![culprit, event],
            Finding::Torn { section, .. } | Finding::LostCommit { section, .. } => {
                Vec::from_iter(self.beginning(section, event))
            }
            Finding::Duplicate { job, subject, .. } => {
                self.first_start(Work { job, subject }, event)
            }
            Finding::Broken { grant, .. } => vec![grant.0],
            Finding::Overlap { lock, .. } => {
                let beliefs = self.open_at(IntervalKind::Belief, event);
                beliefs.filter(|belief| belief.lock == lock).map(|belief| belief.began).collect()
            }
            Finding::StaleAccepted { .. }
            | Finding::StaleRejected { .. }
            | Finding::Outlived { .. } => vec![event],
            _ => Vec::new(),
        };
        Symptom { event, parts }
    }

    fn symptom_without_finding(&self, ending: Ending) -> Option<Symptom> {
        let part = match ending {
            Ending::NeverApplied => self.unmade_writers().first().and_then(|client| {
                let mut notes = self.notes_of(*client, self.last()?);
                notes.find_map(|(id, note)| matches!(note, Testimony::Begin(_)).then_some(id))
            }),
            _ => self.assumed_grant().map(|truth| truth.began),
        };
        Some(Symptom { event: self.last()?, parts: vec![part?] })
    }

    /// Where the work that this event repeats was first begun. That client has lost its lock to the others.
    fn first_start(&self, work: Work, repeat: EventId) -> Vec<EventId> {
        let begins_it = |id: &EventId| match self.run.record.event(*id).note() {
            Some(&Testimony::Job { job, subject, .. }) => Work { job, subject } == work,
            _ => false,
        };
        Vec::from_iter((0..=repeat.0).map(EventId).find(begins_it))
    }

    fn beginning(&self, section: Section, before: EventId) -> Option<EventId> {
        let mut notes = self.notes_of(section.client, before);
        notes.find_map(|(id, note)| (*note == Testimony::Begin(section)).then_some(id))
    }

    fn takes_part(&self, client: ProcId, symptom: &Symptom) -> bool {
        let whose =
            |part: &EventId| self.client(*part).unwrap_or(self.run.record.event(*part).node);
        self.run.names().node(client).kind == NodeKind::Client
            && (symptom.parts.is_empty() || symptom.parts.iter().any(|part| whose(part) == client))
    }

    /// When the first of the critical sections began that take part in a symptom.
    fn onset(&self, symptom: &Symptom) -> Micros {
        let began = symptom.parts.iter().map(|part| {
            let section = match self.run.record.event(*part).note() {
                Some(Testimony::Own(own)) => own.writer(),
                note => note.and_then(Testimony::operation).map(|op| op.section),
            };
            section.and_then(|section| self.beginning(section, *part)).unwrap_or(*part)
        });
        began.min().map_or(Micros::ZERO, |first| self.run.record.event(first).at)
    }

    fn losses(&self, symptom: &Symptom) -> Vec<Loss> {
        let direct = symptom.parts.iter().filter_map(|part| {
            let event = self.run.record.event(*part);
            let loss = Loss::of(self.run, lockscope_core::run::event::grant(*part, event)?)?;
            let is_operation = event.note().and_then(Testimony::operation).is_some();
            (loss.event <= if is_operation { *part } else { symptom.event }).then_some(loss)
        });
        let loss = direct.min_by_key(|loss| loss.event).or_else(|| {
            let loss =
                self.last_loss_in_use(symptom.event, &|client| self.takes_part(client, symptom));
            loss.filter(|loss| loss.at >= self.onset(symptom))
        });
        let loss = loss.or_else(|| self.undeclared_loss(symptom));
        // A client that removes another's lock has mostly lost its own before.
        let chain = std::iter::successors(loss, |loss| {
            // A client that wrongly assumes it holds the lock may have held it earlier, and lost it
            // before starting to use it.
            if loss.kind == LossKind::NeverHeld {
                let earlier = Loss::of_last_attempt(self.run, loss.client, loss.grant.0)?;
                return (earlier.event < loss.grant.0).then_some(earlier);
            }
            let LossKind::Removed(by) = loss.kind else { return None };
            let earlier = Loss::of(self.run, self.last_grant(by, loss)?)?;
            (earlier.event < loss.event && earlier.kind != LossKind::Released).then_some(earlier)
        });
        let mut chain = Vec::from_iter(chain.take(MOST_LOSSES));
        chain.reverse();
        chain
    }

    /// The earliest loss of a lock before one of the symptom's operations, for a program without a
    /// `locked` line. Its operations carry no grant, so this uses the client's last acquire
    /// attempt.
    fn undeclared_loss(&self, symptom: &Symptom) -> Option<Loss> {
        let losses = symptom.parts.iter().filter_map(|part| {
            let op = self.run.record.event(*part).note()?.operation()?;
            let loss = Loss::of_last_attempt(self.run, op.section.client, *part)?;
            (op.grant.is_none() && loss.event <= *part).then_some(loss)
        });
        losses.min_by_key(|loss| loss.event)
    }

    /// A client's latest grant of the same lock before somebody's loss.
    fn last_grant(&self, client: ProcId, loss: &Loss) -> Option<Grant> {
        let mut earlier = self.judged.intervals.iter().filter(|held| held.began < loss.event);
        Some(earlier.rfind(|held| (held.client, held.lock) == (client, loss.lock))?.grant)
    }

    /// The latest grant that ended before its client had finished with it. One that let another
    /// client in comes first.
    fn last_loss_in_use(&self, by: EventId, is_one: &dyn Fn(ProcId) -> bool) -> Option<Loss> {
        let beliefs = self.judged.intervals.iter().rev().filter(|held| {
            held.kind == IntervalKind::Belief && held.began <= by && is_one(held.client)
        });
        let mut losses = beliefs.filter_map(|belief| {
            let loss = Loss::of(self.run, belief.grant).filter(|loss| loss.event <= by)?;
            let earlier_end = belief.ended.filter(|end| *end <= loss.event);
            let has_finished = earlier_end.is_some_and(|end| {
                let note = self.run.record.event(end).note();
                !matches!(note, Some(Testimony::Doubt(_, why)) if why.is_loss())
            });
            (!has_finished && loss.kind != LossKind::Released).then_some(loss)
        });
        let has_successor = |loss: &Loss| {
            let mut later = self.intervals_between(loss.grant, by).iter();
            later.any(|held| held.lock == loss.lock && held.client != loss.client)
        };
        losses.clone().find(has_successor).or_else(|| losses.next())
    }
}
