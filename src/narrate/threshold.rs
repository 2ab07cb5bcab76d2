//! Describes a threshold: the two events that swap order when a fault lasts one millisecond longer.

use lockscope_core::judge::{IntervalKind, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::search::Threshold;
use lockscope_core::sim::{EventId, Halt, What};

use super::format::span;
use super::narrator::Narrator;

/// Names the two events that swap order at the threshold.
pub fn turned(edge: &Threshold) -> Option<String> {
    let swap = edge.swap?;
    let first = thing(&edge.safe_run, swap.first.0)?;
    let second = thing(&edge.safe_run, swap.second.0)?;
    Some(format!(
        "If the fault lasts 1 ms longer, {first} comes after {second} instead of before it."
    ))
}

/// Says why a pause that is shorter than the TTL is enough.
pub fn lease_used(edge: &Threshold) -> Option<String> {
    let (run, events) = (&edge.harmful_run, &edge.harmful_run.record.events);
    let pause = events
        .iter()
        .find(|e| matches!(e.what, What::Halt(Halt::Pause, lasts) if lasts == edge.harmful))?;
    let lease = run.judgement.intervals.iter().find(|i| {
        (i.kind, i.client) == (IntervalKind::Truth, pause.node)
            && (i.from..i.to).contains(&pause.at)
    })?;
    let expires =
        matches!(run.record.event(lease.ended?).note()?, Testimony::Free(_, TruthEnd::Expired(_)));
    expires.then(|| format!(
        "When the pause begins, {} has already held the lock for {}. Its lease expires {} later.",
        Narrator::of(run).name(pause.node), span(pause.at.since(lease.from)), span(lease.to.since(pause.at)),
    ))
}

fn thing(run: &Run, id: EventId) -> Option<String> {
    let narrator = Narrator::of(run);
    match run.record.event(id).note()? {
        Testimony::Grant { client, token, .. } => {
            let of = token.map_or_else(String::new, |t| format!(" of {}", narrator.token(t)));
            Some(format!("the grant{of} to {}", narrator.name(*client)))
        }
        _ => narrator.operation(id, false),
    }
}
