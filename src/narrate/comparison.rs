//! Describes the comparison of two runs: their divergence and the verdict counts that differ.

use lockscope_core::run::{Divergence, Run};
use lockscope_core::sim::EventId;

use super::format::moment;
use super::sentence::sentence;
use super::verdict_counts::{Count, counts};

/// Says until when two runs are the same, and what happens next in each.
/// `sides` are the words for the two: `in run 1` and `In run 2`.
pub fn divergence(
    here: &Run,
    there: &Run,
    divergence: Option<&Divergence>,
    sides: [&str; 2],
) -> String {
    let Some(divergence) = divergence else {
        return "Both runs are the same from the first event to the last.".into();
    };
    let (one, other) = (side(here, divergence.here), side(there, divergence.there));
    let until = match divergence.at.0 {
        0 => "The runs differ from the start.".to_string(),
        _ => format!("Both runs are the same until {}.", moment(divergence.at)),
    };
    let at = |run: &Run, id: Option<EventId>| id.map(|id| run.record.event(id).at);
    let (a, b) = (at(here, divergence.here), at(there, divergence.there));
    // If the differing events have different times, give each side its own time.
    let when = |at: Option<_>| {
        at.filter(|_| a != b).map_or_else(String::new, |at| format!(", at {}", moment(at)))
    };
    format!("{until} Then {}{}: {one} {}{}: {other}", sides[0], when(a), sides[1], when(b))
}

fn side(run: &Run, event: Option<EventId>) -> String {
    event.map_or_else(|| "Nothing more happens.".into(), |id| sentence(run, id))
}

/// The wake-ups and the counts of the verdict that differ, each with its two values.
pub fn differing(here: &Run, there: &Run) -> Vec<(Count, Count)> {
    let all = |run: &Run| {
        let value = Some(run.judgement.metrics.wakeups);
        [Count { key: "wakeups", value, about: "wake-ups of waiting clients" }]
            .into_iter()
            .chain(counts(run))
    };
    let pairs = all(here).zip(all(there));
    pairs.filter(|(a, b)| a.value != b.value).collect()
}
