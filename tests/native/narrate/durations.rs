//! Each duration in a verdict, worked out again from the events of the log.

use std::collections::BTreeSet;

use lockscope_core::judge::{Ask, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, Micros, ProcId, What};
use lockscope_narrate::headline;

use crate::support::{Draws, HAND_MADE, hand_made, random_faults, replaying, seeds};

/// What the log says of the lock between two events.
#[derive(Clone, Default)]
struct State {
    /// The grants that the service records, each with its client.
    assigned: Vec<(usize, ProcId)>,
    believers: BTreeSet<ProcId>,
    /// The clients that have asked for the lock, and have neither got it nor ended.
    waiting: BTreeSet<ProcId>,
    ended: BTreeSet<ProcId>,
}

/// A server may report an expiry later than it happened.
fn moment(event: &Event<Testimony>) -> Micros {
    match event.note() {
        Some(Testimony::Free(_, TruthEnd::Expired(at))) => *at,
        _ => event.at,
    }
}

/// Each state with its length in microseconds.
fn states(run: &Run) -> Vec<(State, u64)> {
    let mut events = Vec::from_iter(run.record.events.iter().enumerate());
    events.sort_by_key(|(_, event)| moment(event));
    let (mut state, mut all) = (State::default(), Vec::new());
    for (place, &(index, event)) in events.iter().enumerate() {
        let node = event.node;
        match (&event.what, event.note()) {
            (What::Crash(_) | What::End(0), _) => {
                state.believers.remove(&node);
                state.waiting.remove(&node);
                state.ended.insert(node);
            }
            (_, Some(Testimony::Grant { client, .. })) => state.assigned.push((index, *client)),
            (_, Some(Testimony::Free(grant, _))) => {
                state.assigned.retain(|own| own.0 != grant.0.0 as usize)
            }
            (_, Some(Testimony::Believe(..))) => {
                state.believers.insert(node);
                state.waiting.remove(&node);
            }
            (_, Some(Testimony::Doubt(..))) => _ = state.believers.remove(&node),
            (_, Some(Testimony::Ask { ask: Ask::Acquire | Ask::Enter, .. })) => {
                _ = state.waiting.insert(node)
            }
            _ => {}
        }
        let next = events.get(place + 1).map_or(run.end, |next| moment(next.1));
        all.push((state.clone(), next.since(moment(event)).0));
    }
    all
}

/// Each duration of a text in microseconds, with the words of its sentence before it.
fn durations(text: &str) -> Vec<(String, u64)> {
    let mut found = Vec::new();
    for sentence in text.split(". ") {
        let words: Vec<&str> = sentence.split(' ').collect();
        for (at, pair) in words.windows(2).enumerate() {
            let unit = match pair[1].trim_end_matches(['.', ',']) {
                "s" => 1e6,
                "ms" => 1e3,
                "µs" => 1.0,
                _ => continue,
            };
            let number: f64 = pair[0].parse().expect(sentence);
            found.push((words[..at].join(" "), (number * unit).round() as u64));
        }
    }
    found
}

/// The times from the end of a grant or a belief of a client to its later operations.
fn latenesses(run: &Run, client: ProcId) -> Vec<u64> {
    let events = &run.record.events;
    let is_end = |event: &&Event<Testimony>| match event.note() {
        Some(Testimony::Free(grant, _)) => {
            matches!(run.record.event(grant.0).note(), Some(Testimony::Grant { client: own, .. }) if *own == client)
        }
        note => {
            event.node == client
                && (matches!(event.what, What::Crash(_))
                    || matches!(note, Some(Testimony::Doubt(..))))
        }
    };
    let is_operation = |event: &&Event<Testimony>| {
        event.note().and_then(Testimony::operation).is_some_and(|op| op.section.client == client)
    };
    let since = |end| events.iter().filter(is_operation).map(move |op| op.at.since(end).0);
    events.iter().filter(is_end).map(moment).flat_map(since).collect()
}

/// The kind of a duration, and the least and the most that the log allows for it.
fn bounds(run: &Run, before: &str, said: u64) -> (&'static str, u64, u64) {
    let nodes = (0..).map(ProcId).zip(&run.names().nodes);
    let named = nodes.max_by_key(|(_, node)| before.rfind(&node.label)).expect("a run has nodes").0;
    let states = states(run);
    let time = |holds: &dyn Fn(&State) -> bool| -> u64 {
        states.iter().filter(|(state, _)| holds(state)).map(|(_, lasts)| lasts).sum()
    };
    // A holder that waits for the service's answer does not count as idle, so there is a range.
    let idle = |state: &State| state.assigned.iter().any(|own| !state.believers.contains(&own.1));
    let gone = |state: &State| state.assigned.iter().any(|own| state.ended.contains(&own.1));
    if before.ends_with("at once for") {
        let overlap = time(&|state| state.believers.len() > 1);
        ("overlap", overlap, overlap)
    } else if before.ends_with("had ended") {
        let nearest = latenesses(run, named).into_iter().min_by_key(|us| us.abs_diff(said));
        ("late", nearest.expect(before), nearest.expect(before))
    } else if before.ends_with("waited for") {
        // Nobody knows whether a client that died in its sleep would have tried again.
        let has_crashed =
            run.record.events.iter().any(|e| e.node == named && matches!(e.what, What::Crash(_)));
        let waits = |state: &State| state.waiting.contains(&named);
        (
            "wait",
            time(&|state| gone(state) && waits(state) && !has_crashed),
            time(&|state| idle(state) && waits(state)),
        )
    } else if before.contains("stayed assigned to") || before.ends_with("unused for") {
        ("unused", time(&gone), time(&idle))
    } else if before.ends_with("The run stopped at") {
        ("end", run.end.0, run.end.0)
    } else {
        let (kind, all) = spans_of_a_cause(run, before);
        let nearest = all.into_iter().min_by_key(|us| us.abs_diff(said)).expect(before);
        (kind, nearest, nearest)
    }
}

/// The durations that a sentence on a fault or an expiry can mean.
fn spans_of_a_cause(run: &Run, before: &str) -> (&'static str, Vec<u64>) {
    let leases = run.record.events.iter().filter_map(|event| match *event.note()? {
        Testimony::Grant { term, expires, .. } | Testimony::Extend(_, term, expires, _) => {
            term.zip(expires)
        }
        _ => None,
    });
    let ends = |endings: &[&str]| endings.iter().any(|words| before.ends_with(words));
    if ends(&["paused for", "delayed by"]) || before.starts_with("A partition") && ends(&["for"]) {
        ("fault", run.compiled.edits.iter().filter_map(|edit| Some(edit.lasts?.0)).collect())
    } else if ends(&["expired after", "expired"]) {
        ("expiry", leases.map(|(ttl, _)| ttl.0).collect())
    } else if ends(&["lease has", "take over at"]) {
        ("expiry", leases.flat_map(|(_, end)| [end.0, end.since(run.end).0]).collect())
    } else {
        panic!("no check knows the duration after “{before}”")
    }
}

#[test]
fn each_duration_in_a_verdict_agrees_with_the_log() {
    let mut kinds = BTreeSet::new();
    for seed in seeds(600) {
        let case = hand_made(HAND_MADE[seed as usize % HAND_MADE.len()]);
        let case = random_faults(case, &mut Draws::new(seed), 60_000);
        let run = case.run();
        let said = headline(&run).rest;
        for (before, us) in durations(&said) {
            let (kind, least, most) = bounds(&run, &before, us);
            // A sentence gives whole milliseconds, and Redis keeps a key for one more than its TTL.
            assert!(
                (least.saturating_sub(1_000)..=most + 1_000).contains(&us),
                "{kind} of {least} to {most}: {said} {:?}",
                case.edits
            );
            kinds.insert(kind);
        }
    }
    assert!(
        replaying()
            || ["late", "overlap", "unused", "wait"].iter().all(|kind| kinds.contains(kind))
    );
}
