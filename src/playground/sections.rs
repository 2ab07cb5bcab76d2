//! Tells how far a client has come with its deposit.

use lockscope_core::judge::{Finding, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, Micros, ProcId, What};

/// The events up to this time.
pub fn until(run: &Run, at: Micros) -> &[Event<Testimony>] {
    let events = &run.record.events;
    &events[..events.partition_point(|event| event.at <= at)]
}

/// The events after this time.
pub fn after(run: &Run, at: Micros) -> &[Event<Testimony>] {
    &run.record.events[until(run, at).len()..]
}

/// The client whose write the storage accepts in this event.
pub fn depositor(event: &Event<Testimony>) -> Option<ProcId> {
    match event.note()? {
        Testimony::Accept(operation, ..) => Some(operation.section.client),
        _ => None,
    }
}

/// The events since a client's read, if it has not sent its write yet. A pause now can lose money.
pub fn since_read(run: &Run, client: ProcId, at: Micros) -> Option<&[Event<Testimony>]> {
    let events = until(run, at);
    for (index, event) in events.iter().enumerate().rev() {
        match event.note().filter(|_| event.node == client) {
            Some(Testimony::Read(_)) => return Some(&events[index..]),
            Some(Testimony::Write(..) | Testimony::Believe(..)) => break,
            _ => {}
        }
    }
    None
}

/// Whether another client has deposited since this client read the balance.
pub fn is_overtaken(run: &Run, client: ProcId, at: Micros) -> bool {
    let is_other = |event| depositor(event).is_some_and(|other| other != client);
    since_read(run, client, at).is_some_and(|events| events.iter().any(is_other))
}

/// The start of the earliest pause that has interrupted a deposit which is still unfinished at `at`.
/// A deposit is finished when its client has the storage's answer.
pub fn interrupted_at(run: &Run, at: Micros) -> Option<Micros> {
    // For each node: whether it is depositing, and its first pause since then.
    let mut nodes = vec![(false, None); run.names().nodes.len()];
    for event in until(run, at) {
        let Some((is_depositing, paused)) = nodes.get_mut(usize::from(event.node.0)) else {
            continue;
        };
        match (event.note(), &event.what) {
            (Some(Testimony::Ask { .. }), _) => *is_depositing = true,
            (Some(Testimony::Told(..)), _) => (*is_depositing, *paused) = (false, None),
            (_, What::Halt(..)) if *is_depositing => *paused = paused.or(Some(event.at)),
            _ => {}
        }
    }
    nodes.iter().filter_map(|node| node.1).min()
}

/// The time of the grant behind the latest stale write up to this time.
pub fn stale_grant(run: &Run, at: Micros) -> Option<Micros> {
    let past = until(run, at);
    run.judgement.findings.iter().rev().find_map(|finding| {
        let (Finding::StaleAccepted { event } | Finding::StaleRejected { event }) = finding else {
            return None;
        };
        let grant = past.get(event.0 as usize)?.note()?.operation()?.grant?;
        Some(run.record.event(grant.0).at)
    })
}

/// The start of the latest pause up to this time.
pub fn last_pause(run: &Run, at: Micros) -> Option<Micros> {
    let is_pause = |event: &&Event<Testimony>| matches!(event.what, What::Halt(..));
    until(run, at).iter().rfind(is_pause).map(|event| event.at)
}
