//! Describes a threshold: the two events that swap order when a fault lasts one millisecond longer.

use super::narrator::Narrator;
use crate::judge::Testimony;
use crate::run::Run;
use crate::search::Threshold;
use crate::sim::EventId;

/// Names the two events that swap order at the threshold.
pub fn turned(edge: &Threshold) -> Option<String> {
    let swap = edge.swap?;
    let first = thing(&edge.safe_run, swap.first.0)?;
    let second = thing(&edge.safe_run, swap.second.0)?;
    Some(format!(
        "If the fault lasts 1 ms longer, {first} comes after {second} instead of before it."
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
