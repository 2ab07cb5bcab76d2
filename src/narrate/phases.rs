//! Splits a run into phases by lock holders and beliefs. The log uses the phases as headings.

use lockscope_core::judge::{Finding, Interval, IntervalKind, LockId, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, Micros, ProcId, Set, What, sort};

use super::format::{and, capital};
use super::narrator::Narrator;

/// A part of a run with unchanged holders and beliefs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Phase {
    /// The first event. The phase lasts until the next phase begins.
    pub from: EventId,
    /// `Client A holds the lock (token 41)`, as a heading.
    pub title: String,
}

/// The phases of a run from its first event on. Adjacent phases differ. A state inside a step is
/// not a phase: it has no duration, and the diagram shows whole steps.
pub fn phases(run: &Run) -> Vec<Phase> {
    let narrator = Narrator::of(run);
    let mut turns = vec![EventId(0)];
    for interval in &run.judgement.intervals {
        if interval.kind == IntervalKind::Truth {
            turns.push(interval.began);
            turns.push(interval.ended.unwrap_or_else(|| first_from(run, interval.to)));
        }
    }
    for finding in &run.judgement.findings {
        if let Finding::Overlap { event, to, .. } = finding {
            turns.extend([*event, first_from(run, *to)]);
        }
    }
    sort(&mut turns);
    turns.dedup();
    turns.retain(|turn| (turn.0 as usize) < run.record.events.len());
    let mut phases: Vec<Phase> = Vec::new();
    for step in turns.chunk_by(|one, next| in_one_step(run, *one, *next)) {
        let [from, ..] = *step else { continue };
        let title = narrator.phase(step.last().copied().unwrap_or(from));
        if phases.last().is_none_or(|p| p.title != title) {
            phases.push(Phase { from, title });
        }
    }
    phases
}

/// Whether two events belong to one step: one node, one instant, and no delivery in between. A
/// delivery starts a new step.
fn in_one_step(run: &Run, one: EventId, next: EventId) -> bool {
    let events = run.record.events.get(one.0 as usize..=next.0 as usize).unwrap_or_default();
    let alike =
        |pair: &[Event<Testimony>]| (pair[0].node, pair[0].at) == (pair[1].node, pair[1].at);
    events.windows(2).all(|pair| alike(pair) && !matches!(pair[1].what, What::Deliver(_)))
}

/// The first event that happens at a moment or after it.
fn first_from(run: &Run, at: Micros) -> EventId {
    EventId(run.record.events.partition_point(|e| e.at < at) as u32)
}

impl Narrator<'_> {
    /// The phase title after an event.
    fn phase(&self, id: EventId) -> String {
        let noun = self.run.names().wording.lock;
        let locks = (0..self.run.names().locks.len() as u16).map(LockId);
        let parts: Vec<String> = locks.filter_map(|lock| self.standing(lock, id)).collect();
        match parts.len() {
            0 if self.run.names().locks.len() > 1 => format!("All {noun}s are free"),
            0 => format!("The {noun} is free"),
            _ => capital(&parts.join("; ")),
        }
    }

    fn standing(&self, lock: LockId, id: EventId) -> Option<String> {
        let name = self.lock(lock);
        let together = self.together(lock, id);
        if !together.is_empty() {
            let word = if together.len() == 2 { "both" } else { "all" };
            return Some(format!("{} {word} think they hold {name}", self.names(together.iter())));
        }
        let holds = |i: &Interval| {
            format!("{} holds {name}{}", self.name(i.client), self.in_brackets(i.token))
        };
        let holders = Vec::from_iter(self.holders(lock, id).into_iter().map(holds));
        (!holders.is_empty()).then(|| and(&holders))
    }

    /// The clients with conflicting beliefs at an event.
    fn together(&self, lock: LockId, id: EventId) -> Set<ProcId> {
        let at = self.run.record.event(id).at;
        let overlaps = self.judged.findings.iter().filter_map(|finding| match finding {
            Finding::Overlap { event, lock: of, to, clients, .. } => {
                (*of == lock && *event <= id && at < *to).then_some(clients)
            }
            _ => None,
        });
        overlaps.flatten().copied().collect()
    }
}
