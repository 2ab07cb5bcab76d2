//! Leaves out the least telling steps of the evidence, if too many remain after folding.

use std::cmp::Reverse;

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::sim::{Instr, Line, Outcome, Turn, sort_by_key};
use lockscope_core::systems::Op;

use super::folding::Entry;
use super::steps::{Focus, Step};
use crate::narrator::Narrator;

const MOST_ROWS: usize = 16;

/// How much a step tells, the most telling first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The verdict speaks of it, or a task has stopped there.
    Key,
    /// It changes the lock or a row, a call fails, or a value decides on such a step.
    Change,
    /// Any other request or event, and the branch after a failure.
    Call,
    /// Work, and any other branch on a value.
    Work,
    /// An assignment, and a refusal that a later attempt follows.
    Computation,
    Routine,
    /// It is one of many alike, or a loop that began before all that the verdict speaks of.
    Repeat,
}

impl<'r> Narrator<'r> {
    /// The steps to show, and how many more there are after folding.
    pub(super) fn select(&self, steps: Vec<Step<'r>>, focus: &Focus) -> (Vec<Step<'r>>, usize) {
        let mut all = Vec::new();
        for stream in self.folded_streams(steps, focus) {
            let ranks = Vec::from_iter(
                (0..stream.len()).map(|at| self.rank(&stream[..=at], &stream[at + 1..], focus)),
            );
            all.extend(ranks.into_iter().zip(stream));
        }
        sort_by_key(&mut all, |(rank, entry)| (*rank, Reverse(entry.index)));
        let left_out = all.len().saturating_sub(MOST_ROWS);
        all.truncate(MOST_ROWS);
        sort_by_key(&mut all, |(_, entry)| entry.index);
        (all.into_iter().map(|(_, entry)| entry.step).collect(), left_out)
    }

    /// The rank of the last step of `so_far`, which the steps of `later` follow in its stream.
    fn rank(&self, so_far: &[Entry], later: &[Entry], focus: &Focus) -> Rank {
        let Some((Entry { shape, step, .. }, earlier)) = so_far.split_last() else {
            return Rank::Routine;
        };
        let is_same = |other: &Entry| other.shape == *shape;
        let is_stuck = Some(focus.until) == self.last()
            && shape.line.is_some_and(|line| self.run.cut_off.contains(&line.client));
        let is_retried = || {
            let verb = step.call().and_then(|call| call.waiting).map(|waiting| waiting.verb);
            let is_poll = step.repeats.is_some() && Some(focus.until) != self.last();
            (is_poll || verb == Some(Ask::Acquire.kind()))
                && later.iter().any(|other| other.shape.line == shape.line)
        };
        // The round that leads to a key step is the one that matters.
        let is_repeated = || {
            later.iter().take_while(|other| other.shape.key.is_none()).any(is_same)
                && !earlier
                    .iter()
                    .rev()
                    .take_while(|other| !is_same(other))
                    .any(|other| other.shape.key.is_some())
        };
        let is_old = || {
            let is_before_keys = focus.keys.iter().all(|key| step.before < *key);
            step.repeats.is_some() && is_before_keys && Some(focus.until) != self.last()
        };
        let leads_to_change = || {
            let mut next = later.iter().take_while(|other| other.shape.branch.is_none());
            next.any(|other| {
                other.shape.key.is_some() || self.rank_of_action(&other.step) == Rank::Change
            })
        };
        match &step.fault {
            Some(strike) if focus.faults.contains(&strike.edit) => Rank::Key,
            Some(_) => Rank::Call,
            None if shape.key.is_some() => Rank::Key,
            None if is_stuck && later.is_empty() && step.repeats.is_none() => Rank::Key,
            None if is_old() || is_repeated() && earlier.iter().rev().any(is_same) => Rank::Repeat,
            None if shape.outcome == Some(Outcome::Refused) && is_retried() => Rank::Computation,
            None if shape.branch.is_none() => self.rank_of_action(step),
            None if step.repeats.is_none() && !self.tests_outcome(step) && leads_to_change() => {
                Rank::Change
            }
            None if is_stuck && !later.iter().any(is_same) => Rank::Work,
            None if step.repeats.is_some() => Rank::Routine,
            None if !self.tests_outcome(step) => Rank::Work,
            None if earlier.last().is_some_and(|call| call.step.has_failed()) => Rank::Call,
            None => Rank::Routine,
        }
    }

    fn tests_outcome(&self, step: &Step) -> bool {
        step.turns.iter().all(|turn| matches!(self.instruction(turn).instr, Instr::OnOutcome(..)))
    }

    pub(super) fn instruction(&self, turn: &Turn) -> &'r Line<Op> {
        let tasks = &self.run.compiled.plan.procs[usize::from(turn.line.client.0)].tasks;
        &tasks[turn.line.task].lines[turn.pc]
    }

    fn rank_of_action(&self, step: &Step) -> Rank {
        let of_events = step.events.iter().map(|id| match self.run.record.event(*id).note() {
            Some(
                Testimony::Grant { .. }
                | Testimony::Extend(..)
                | Testimony::Free(..)
                | Testimony::Job { .. },
            ) => Rank::Change,
            Some(Testimony::Own(own)) if own.writer().is_some() => Rank::Change,
            Some(_) => Rank::Call,
            None => Rank::Work,
        });
        let of_turns = step.turns.iter().map(|turn| match turn.waiting {
            Some(_) if step.has_failed() => Rank::Change,
            Some(_) => Rank::Call,
            None if step.has_failed() => Rank::Call,
            None if turn.returned.is_some() => Rank::Work,
            None if matches!(self.instruction(turn).instr, Instr::Work(_)) => Rank::Work,
            None if !turn.values.is_empty() => Rank::Computation,
            None => Rank::Routine,
        });
        of_events.chain(of_turns).min().unwrap_or(Rank::Routine)
    }
}
