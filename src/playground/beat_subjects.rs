//! Works out what a scenario's words are about, so that the rest of the stage can recede.

use std::ops::Range;

use lockscope_cluster::short_name;
use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{Event, EventId, ProcId};

/// Whether an event is a call to the lock service or its notification, and not a result.
pub fn is_call(run: &Run, id: EventId) -> bool {
    matches!(run.record.event(id).note(), Some(Testimony::Ask { .. } | Testimony::Wake(..)))
}

/// The nodes that a beat is about: the clients and servers that it names, the node of its first
/// event, and the servers that those clients deal with meanwhile. A beat that names no client is
/// about all that take part. The client of its first event comes first.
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
        // Only the first request of a broadcast is reported.
        let is_broadcast = names.deployment.is_independent()
            && message.is_some_and(|message| names.member(message.to).is_some());
        nodes.extend(names.of_kind(NodeKind::Service).filter(|_| is_broadcast));
        nodes.extend(message.map(|message| message.to).into_iter().chain([event.node]));
    }
    // The lock that runs out while its holder is stopped is part of the picture.
    if first.note().is_none() {
        nodes.extend(names.of_kind(NodeKind::Service).filter(|_| is_client(&first.node)));
    }
    let mut unique = Vec::new();
    for node in nodes {
        if !unique.contains(&node.0) {
            unique.push(node.0);
        }
    }
    unique
}
