//! Follows a result back: to the lock that was lost, and to the faults that made a client lose it.

use lockscope_core::judge::{Finding, Grant, IntervalKind, Section, Testimony, Work};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, sort_by_key};
use lockscope_core::systems::Mechanism;

use super::faults::{Strike, StrikeKind, without};
use super::loss::{Loss, LossKind, between};
use crate::narrator::Narrator;
use crate::result::Ending;

/// A verdict names at most this many faults for each lost lock: the latest ones.
const MOST_STRIKES: usize = 3;

/// It follows a chain of releases back through this many lost locks.
const MOST_LOSSES: usize = 4;

/// What led to a result.
#[derive(Default)]
pub(crate) struct Cause<'r> {
    /// The lost locks, oldest first. The last one led to the result, and each other to the next.
    pub losses: Vec<Loss>,
    pub(super) strikes: Vec<Strike<'r>>,
    /// The event that shows the result. What comes later is no part of its cause.
    pub(super) until: Option<EventId>,
    /// The events involved in the result, such as a write and the earlier write that it overwrote.
    pub(super) parts: Vec<EventId>,
}

/// Where a result shows.
struct Symptom {
    event: EventId,
    /// The events whose clients take part in it.
    parts: Vec<EventId>,
}

/// The lost locks behind some operations, such as a write and the one that it has erased. Without
/// operations, those behind the run's end.
pub fn losses_behind(run: &Run, operations: &[EventId]) -> Vec<Loss> {
    let narrator = Narrator::of(run);
    let event = operations.iter().copied().max().or(narrator.last());
    event.map_or_else(Vec::new, |event| {
        narrator.losses(&Symptom { event, parts: operations.to_vec() })
    })
}

impl<'r> Narrator<'r> {
    pub(crate) fn cause(&self, ending: Ending) -> Cause<'r> {
        let mut cause = self.cause_of_finding(ending);
        // An experiment compares whole runs, so it says nothing about an earlier moment.
        let is_stall = self.stall().is_some() && self.tells_all() && ending.explains_stall();
        if let Some(last) = self.last().filter(|_| is_stall) {
            cause.strikes.extend(self.needed_for_stall(last));
            cause.until = Some(last);
            // A client that waits for nothing may lose its lock in each round.
            if cause.losses.is_empty() && self.why_stalled().is_none() {
                let is_stalled =
                    |client| self.judged.stalled.iter().any(|(stalled, _)| *stalled == client);
                cause.losses.extend(self.last_loss_in_use(last, &is_stalled));
            }
        }
        sort_by_key(&mut cause.strikes, |strike| strike.event);
        cause.strikes.dedup_by_key(|strike| strike.edit);
        cause
    }

    /// The faults without which one of the stalled clients would go on.
    fn needed_for_stall(&self, last: EventId) -> Vec<Strike<'r>> {
        let is_needed = |strikes: &[Strike]| {
            let still_stalled = without(self.run, strikes).judgement.stalled;
            let goes_on = |client| still_stalled.iter().all(|(other, _)| other != client);
            self.judged.stalled.iter().any(|(client, _)| goes_on(client))
        };
        // A clock stays wrong after its jump.
        let lasts = |strike: &Strike| strike.until >= self.now || strike.hurries().is_some();
        by_experiment(&crate::facts::strikes(self.run, last), &lasts, &is_needed)
    }

    /// The lost locks and the faults behind a run's verdict. If no loss leads to a fault, runs
    /// without each fault decide.
    fn cause_of_finding(&self, ending: Ending) -> Cause<'r> {
        let finding = self.deciding_finding(ending);
        let symptom = finding.map(|finding| self.symptom(finding));
        let Some(symptom) = symptom.or_else(|| self.symptom_without_finding(ending)) else {
            return Cause::default();
        };
        let (losses, all) = (self.losses(&symptom), crate::facts::strikes(self.run, symptom.event));
        let mut strikes = Vec::from_iter(losses.iter().flat_map(|loss| {
            let since = self.last_heard(loss);
            latest(&all, &|strike| self.leads_to(strike, (loss, since), &symptom))
        }));
        // A restart, a failover and an eviction are faults themselves.
        let is_explained = losses.iter().any(|loss| {
            matches!(
                loss.kind,
                LossKind::Forgotten(_) | LossKind::Failover(..) | LossKind::Evicted(_)
            )
        });
        if strikes.is_empty() && !is_explained {
            strikes = self.needed(&all, &symptom, finding);
        } else if is_explained && self.run.mechanism() == Mechanism::Quorum {
            // One node's restart breaks a quorum only if the client had few votes to begin with. So
            // also look for the message faults and partitions that cost it votes.
            let mut others = all.clone();
            others.retain(|strike| {
                matches!(strike.kind, StrikeKind::Message(..) | StrikeKind::Partition(_))
            });
            strikes.extend(self.needed(&others, &symptom, finding));
        }

        Cause { losses, strikes, until: Some(symptom.event), parts: symptom.parts }
    }

    /// The first finding of the kind that gives a result its name, or else the nearest miss.
    pub(super) fn deciding_finding(&self, ending: Ending) -> Option<&'r Finding> {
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
        self.judged
            .findings
            .iter()
            .filter(|finding| rank(finding).is_some())
            .min_by_key(|finding| rank(finding))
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
        self.is_client(client)
            && (symptom.parts.is_empty() || symptom.parts.iter().any(|part| whose(part) == client))
    }

    fn is_client(&self, node: ProcId) -> bool {
        self.run.names().node(node).kind == NodeKind::Client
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
    pub(super) fn last_grant(&self, client: ProcId, loss: &Loss) -> Option<Grant> {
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

    /// When the service last heard from a holder. Nothing that was over by then has cost it its lock.
    fn last_heard(&self, loss: &Loss) -> Micros {
        let lapse = between(self.run, loss.grant.0, loss.event).find_map(|(_, event)| match *event
            .note(
        )? {
            Testimony::Lapse { client, heard, .. } if client == loss.client => Some(heard),
            _ => None,
        });
        lapse.unwrap_or(self.run.record.event(loss.renewed).at)
    }

    /// Whether a fault lies on the direct way to a loss.
    fn leads_to(&self, strike: &Strike, (loss, since): (&Loss, Micros), symptom: &Symptom) -> bool {
        let hits_holder = strike.hit.contains(&loss.client);
        let keeps_time = |node: &ProcId| match self.run.mechanism() {
            Mechanism::Record => self.is_client(*node) && *node != loss.client,
            _ => self.run.names().node(*node).kind == NodeKind::Service,
        };
        let is_early = loss.early_by(self.run).is_some();
        match (&loss.kind, strike.kind, strike.hurries()) {
            (LossKind::Expired, _, Some(true)) => {
                is_early && strike.meets(since, loss.at) && strike.hit.iter().any(keeps_time)
            }
            (LossKind::Expired | LossKind::SessionEnded | LossKind::LeftGroup, _, None) => {
                !is_early && hits_holder && strike.meets(since, loss.at)
            }
            (LossKind::Released, ..) => symptom.parts.iter().any(|part| self.delays(strike, *part)),
            (LossKind::Removed(_) | LossKind::StrayRelease, ..) => self.delays(strike, loss.event),
            (
                LossKind::Failover(_, old),
                StrikeKind::Stop | StrikeKind::Partition(_) | StrikeKind::Message(..),
                _,
            ) => strike.hit.contains(old) && strike.meets(since, loss.at),
            _ => false,
        }
    }

    /// Whether a fault has held back or repeated the message that brings about an event.
    fn delays(&self, strike: &Strike, event: EventId) -> bool {
        let (record, StrikeKind::Message(struck, _)) = (&self.run.record, strike.kind) else {
            return false;
        };
        let mut causes =
            std::iter::successors(Some(event), |id| record.event(*id).causes.iter().next());
        let arrived = causes.find_map(|id| record.event(id).message());
        arrived.is_some_and(|id| record.sending(id) == record.sending(struck))
    }

    /// Where no fault lies on a direct way, only an experiment tells a cause from a coincidence:
    /// the result must go away without the fault.
    fn needed(
        &self,
        all: &[Strike<'r>],
        symptom: &Symptom,
        finding: Option<&Finding>,
    ) -> Vec<Strike<'r>> {
        let (from, until) = (self.onset(symptom), self.run.record.event(symptom.event).at);
        let is_needed = |strikes: &[Strike]| {
            let other = without(self.run, strikes);
            let Some(finding) = finding else { return Ending::of(&other) != Ending::of(self.run) };
            let is_last = symptom.event.0 as usize + 1 == self.run.record.events.len();
            !other.judgement.findings.iter().any(|found| {
                let at = other.record.events.get(found.event().0 as usize).map(|event| event.at);
                std::mem::discriminant(found) == std::mem::discriminant(finding)
                    && (is_last || at <= Some(until))
            })
        };
        by_experiment(all, &|strike| strike.meets(from, until), &is_needed)
    }
}

/// The faults that a result needs. `is_needed` says whether the result goes away without the given
/// ones. Those for which `is_near` holds are tried first.
fn by_experiment<'r>(
    all: &[Strike<'r>],
    is_near: &dyn Fn(&Strike) -> bool,
    is_needed: &dyn Fn(&[Strike]) -> bool,
) -> Vec<Strike<'r>> {
    for suspects in [latest(all, is_near), latest(all, &|strike| !is_near(strike))] {
        let mut needed_alone = suspects.clone();
        needed_alone.retain(|strike| is_needed(std::slice::from_ref(strike)));
        if !needed_alone.is_empty() {
            return needed_alone;
        }
        // Each of two faults may be enough alone.
        if suspects.len() > 1 && is_needed(&suspects) {
            return suspects;
        }
    }
    Vec::new()
}

fn latest<'r>(all: &[Strike<'r>], is_one: &dyn Fn(&Strike) -> bool) -> Vec<Strike<'r>> {
    all.iter().rev().filter(|strike| is_one(strike)).take(MOST_STRIKES).cloned().collect()
}
