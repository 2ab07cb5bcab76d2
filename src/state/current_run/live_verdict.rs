//! Computes the verdict at the playhead incrementally.
//!
//! The judge consumes events in order and cannot undo one. It resumes from its last position, or
//! from a checkpoint after a step back.

use std::rc::Rc;

use lockscope_core::judge::{Finding, Judge, Judgement, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, sort};
use lockscope_narrate::{self as narrate, Explained, Headline};

/// The number of events between checkpoints.
const APART: u32 = 4096;
/// The maximum number of checkpoints.
const COPIES: usize = 2;

/// An incremental judge that follows the playhead through one run.
#[derive(Clone, Default, Debug)]
pub struct LiveVerdict {
    /// The checkpoints, then the current judge. Each has its count of consumed events, in ascending
    /// order.
    judges: Vec<(u32, Judge)>,
    /// The events that can change the verdict. Computed on first use.
    turns: Option<Vec<u32>>,
    /// The cached verdict, with its event and time.
    told: Option<(EventId, Micros, Rc<Headline>)>,
    /// The same for its explanation, which costs further runs.
    explained: Option<(EventId, Micros, Rc<Explained>)>,
}

impl LiveVerdict {
    /// The verdict on the events up to `last`, at time `now`. The result is cached. Judging a long
    /// run costs as much as many steps, and most steps leave the verdict unchanged.
    pub(crate) fn result(&mut self, run: &Run, last: EventId, now: Micros) -> Rc<Headline> {
        let (last, now) = self.last_change(run, last, now);
        let cached = self.told.take().filter(|own| (own.0, own.1) == (last, now));
        let told = cached.unwrap_or_else(|| {
            (last, now, Rc::new(narrate::result_at(run, &self.judge(run, last, now), last, now)))
        });
        self.told.insert(told).2.clone()
    }

    /// That verdict with its explanation and evidence.
    pub fn explained(&mut self, run: &Run, last: EventId, now: Micros) -> Rc<Explained> {
        let (last, now) = self.last_change(run, last, now);
        let cached = self.explained.take().filter(|own| (own.0, own.1) == (last, now));
        let told = cached.unwrap_or_else(|| {
            (last, now, Rc::new(narrate::explained_at(run, &self.judge(run, last, now), last, now)))
        });
        self.explained.insert(told).2.clone()
    }

    /// The moment since which the verdict has been the same.
    fn last_change(&mut self, run: &Run, last: EventId, now: Micros) -> (EventId, Micros) {
        let grows = run
            .judgement
            .findings
            .iter()
            .take_while(|f| f.event() <= last)
            .any(|f| matches!(f, Finding::Overlap { to, .. } if *to > now));
        let turns = self.turns.get_or_insert_with(|| turns(run));
        let turn = turns.partition_point(|turn| *turn <= last.0).checked_sub(1);
        match turn.and_then(|turn| turns.get(turn)).filter(|_| !grows) {
            Some(turn) => (EventId(*turn), run.record.event(EventId(*turn)).at),
            None => (last, now),
        }
    }

    /// Judges the events up to `last`, at time `now`.
    pub fn judge(&mut self, run: &Run, last: EventId, now: Micros) -> Judgement {
        let wanted = last.0 + 1;
        self.judges.retain(|(heard, _)| *heard <= wanted);
        let (mut heard, mut judge) = match self.judges.last() {
            // Clone a checkpoint so that it stays available.
            Some((heard, judge)) if heard % APART == 0 => (*heard, judge.clone()),
            Some(_) => self.judges.pop().unwrap_or_default(),
            None => (0, Judge::new(run.compiled.setup.clone())),
        };
        for event in run.record.events.iter().take(wanted as usize).skip(heard as usize) {
            judge.hear(EventId(heard), event);
            heard += 1;
            if heard % APART == 0 {
                self.judges.push((heard, judge.clone()));
                let over = self.judges.len().saturating_sub(COPIES);
                self.judges.drain(..over);
            }
        }
        let judgement = judge.clone().close(now);
        if heard % APART != 0 {
            self.judges.push((heard, judge));
        }
        judgement
    }
}

/// The events where a finding occurs, an overlap ends, a write is rejected, a lock is deleted, or
/// a client turns out to have worked without its lock.
fn turns(run: &Run) -> Vec<u32> {
    let events = &run.record.events;
    let refusals_and_deletions = events.iter().enumerate().filter(|(_, event)| {
        matches!(
            event.note(),
            Some(Testimony::Reject(..) | Testimony::Free(_, TruthEnd::Removed(_)))
        )
    });
    let mut turns: Vec<u32> = refusals_and_deletions.map(|(index, _)| index as u32).collect();
    turns.extend(narrate::unprotected_release(run).map(|event| event.0));
    for finding in &run.judgement.findings {
        turns.push(finding.event().0);
        if let Finding::Overlap { to, .. } = finding {
            turns.push(events.partition_point(|event| event.at < *to) as u32);
        }
    }
    turns.retain(|turn| (*turn as usize) < events.len());
    sort(&mut turns);
    turns.dedup();
    turns
}
