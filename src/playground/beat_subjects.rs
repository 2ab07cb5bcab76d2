//! Finds the nodes that a scenario's caption is about, so that the stage can dim the others.

use std::ops::Range;

use lockscope_cluster::short_name;
use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{Event, EventId, ProcId, Set};

/// Whether an event is a call to the lock service or a notification from it. A call's result is
/// neither.
pub fn is_call(run: &Run, id: EventId) -> bool {
    matches!(run.record.event(id).note(), Some(Testimony::Ask { .. } | Testimony::Wake(..)))
}

/// The nodes to highlight during a beat: those named in its caption `says`, the node of its first
/// event, and the servers that the highlighted clients talk to during `events`. If the caption
/// names no client, every client with a reported message is included. The first event's client
/// comes first.
pub fn nodes_of_beat(run: &Run, events: Range<u32>, says: &str) -> Vec<u16> {
    let (names, record) = (run.names(), &run.record);
    let during = &record.events[events.start as usize..events.end as usize];
    let client_of = |event: &Event<Testimony>| event::client(record, event).unwrap_or(event.node);
    let is_client = |node: &ProcId| names.node(*node).kind == NodeKind::Client;
    let padded = format!(" {} ", says.replace(|c: char| !c.is_alphanumeric(), " "));
    let all = (0..names.nodes.len() as u16).map(ProcId);
    let named = all.filter(|node| padded.contains(&format!(" {} ", short_name(run, *node))));
    let first = record.event(EventId(events.start));
    let mut nodes = Vec::from_iter([client_of(first), first.node].into_iter().chain(named.clone()));
    let reports = during.iter().filter(|event| event.note().is_some());
    if !named.clone().any(|node| is_client(&node)) {
        nodes.extend(reports.clone().filter(|event| event.message().is_some()).map(client_of));
    }
    let clients = Vec::from_iter(nodes.iter().copied().filter(is_client));
    for event in reports.filter(|event| clients.contains(&client_of(event))) {
        let message = event.message().map(|id| record.message(id));
        // A broadcast is reported only by its first request, so add all of the lock servers.
        let is_broadcast = names.deployment.is_independent()
            && message.is_some_and(|message| names.member(message.to).is_some());
        nodes.extend(names.of_kind(NodeKind::Service).filter(|_| is_broadcast));
        nodes.extend(message.map(|message| message.to).into_iter().chain([event.node]));
    }
    // If the beat begins with an unreported event at a client, such as a pause, add the lock
    // servers too: the client's lock may expire there meanwhile.
    if first.note().is_none() {
        nodes.extend(names.of_kind(NodeKind::Service).filter(|_| is_client(&first.node)));
    }
    // What happens at one of several independent servers usually happens at the others too.
    let is_at_voter = names.deployment.is_independent() && names.member(first.node).is_some();
    if is_at_voter && first.note().is_some() && named.clone().all(|node| is_client(&node)) {
        nodes.extend(names.of_kind(NodeKind::Service));
    }
    let mut seen = Set::new();
    nodes.iter().map(|node| node.0).filter(|node| seen.insert(*node)).collect()
}
