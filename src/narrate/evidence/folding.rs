//! Folds the repeated rounds of the evidence.

use lockscope_core::run::event;
use lockscope_core::sim::{Outcome, ProcId, ProgramLine, Table};

use super::steps::{Focus, PROMPT, Step};
use crate::narrator::Narrator;

/// The most steps in a round that is still recognised.
const LONGEST_ROUND: usize = 40;

/// Steps of equal shape differ only in their times and values.
#[derive(Clone, PartialEq)]
pub(super) struct Shape {
    pub line: Option<ProgramLine>,
    pub outcome: Option<Outcome>,
    pub branch: Option<bool>,
    /// The kind of each event, and the client that it is about.
    events: Vec<(&'static str, Option<ProcId>)>,
    fault: Option<String>,
    /// A step that the verdict speaks of has no equal.
    pub key: Option<usize>,
}

/// A step with its index in the order of time.
pub(super) struct Entry<'r> {
    pub index: usize,
    pub shape: Shape,
    pub step: Step<'r>,
}

impl<'r> Narrator<'r> {
    /// The steps of each stream, with its rounds folded.
    pub(super) fn folded_streams(
        &self,
        steps: Vec<Step<'r>>,
        focus: &Focus,
    ) -> Vec<Vec<Entry<'r>>> {
        let mut streams: Table<_, Vec<Entry>> = Table::new();
        for (index, step) in steps.into_iter().enumerate().filter(|own| !self.is_idle(&own.1)) {
            let shape = self.shape(&step, index, focus);
            streams.entry(self.stream(&step)).or_default().push(Entry { index, shape, step });
        }
        // The second pass folds a loop around a loop.
        streams.into_values().map(|stream| fold(fold(stream))).collect()
    }

    /// The sequence in which a step can repeat: a task's lines, the faults, or a node's other events.
    fn stream(&self, step: &Step) -> Option<(ProcId, Option<usize>)> {
        match (step.turns.first(), step.events.first()) {
            _ if step.fault.is_some() => None,
            (Some(turn), _) => Some((turn.line.client, Some(turn.line.task))),
            (None, id) => Some((self.run.record.event(*id?).node, None)),
        }
    }

    /// Whether a step says nothing: the jump of an `else` or an `end`, or a call that has only just
    /// begun.
    fn is_idle(&self, step: &Step) -> bool {
        let Some(turn) = step.turns.last().filter(|_| step.fault.is_none()) else { return false };
        let word = self.instruction(turn).text.split_whitespace().next();
        let has_begun = turn.waiting.is_some() && self.now.since(turn.at) < PROMPT;
        matches!(word, Some("else" | "end")) && step.branch().is_none()
            || has_begun && step.returned.is_none() && step.events.is_empty()
    }

    fn shape(&self, step: &Step, index: usize, focus: &Focus) -> Shape {
        let kind = |id| (event::kind(self.run.record.event(id)), self.client(id));
        Shape {
            line: step.turns.first().map(|turn| turn.line),
            outcome: step.outcome(),
            branch: step.branch(),
            events: step.events.iter().copied().map(kind).collect(),
            fault: step.fault.as_ref().map(|strike| self.fault_in_words(strike, false)),
            key: step.events.iter().any(|id| focus.keys.contains(id)).then_some(index),
        }
    }
}

/// Folds each round that directly repeats the one before it into that one.
fn fold(stream: Vec<Entry<'_>>) -> Vec<Entry<'_>> {
    let (mut rest, mut folded) = (stream.into_iter(), Vec::new());
    while !rest.as_slice().is_empty() {
        let all = rest.as_slice();
        let repeated = |length: usize| {
            all[length..]
                .iter()
                .zip(all)
                .take_while(|(later, own)| later.shape == own.shape)
                .count()
        };
        let lengths = 1..=LONGEST_ROUND.min(all.len() / 2);
        let found = lengths
            .map(|length| (length, repeated(length)))
            .find(|(length, count)| count >= length);
        let (length, mut count) = found.unwrap_or((1, 0));
        // An incomplete round is the way out of the loop, unless nothing follows it.
        if length + count < all.len() {
            count -= count % length;
        }
        let start = folded.len();
        folded.extend(rest.by_ref().take(length));
        for (place, Entry { mut step, .. }) in
            (start..start + length).cycle().zip(rest.by_ref().take(count))
        {
            let repeats = &mut folded[place].step.repeats;
            let so_far = repeats.as_ref().map_or(0, |(times, _)| *times);
            let (more, last) = step.repeats.take().unwrap_or_else(|| (0, Box::new(step)));
            *repeats = Some((so_far + 1 + more, last));
        }
    }
    folded
}
