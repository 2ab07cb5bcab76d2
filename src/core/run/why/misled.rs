//! Causes of wrong decisions: a lagging server, or a client that sorts the lock queue differently.

use super::walk::{Walk, answer};
use crate::judge::{Ask, Grant, Interval, IntervalKind, Rejection, Seat, Testimony};
use crate::run::run::Run;
use crate::sim::{EventId, ProcId, What};

/// A lagging server that denied a valid grant, because it had not learned of the grant yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Lag {
    /// The server.
    pub server: ProcId,
    /// The grant.
    pub grant: Grant,
    /// The cause of the lag: the first message from a peer that had not reached the server.
    pub kept: Option<EventId>,
}

/// The lagging server whose reply made a resource reject an operation, if any.
pub fn lag(run: &Run, id: EventId) -> Option<Lag> {
    let event = run.record.events.get(id.0 as usize)?;
    let Testimony::Reject(op, _, Rejection::NotHolder) = event.note()? else { return None };
    let delivered = event.causes.iter().find_map(|cause| match run.record.event(cause).what {
        What::Deliver(msg) => Some(msg),
        _ => None,
    })?;
    let said = run.record.message(delivered);
    let stood = |i: &&Interval| {
        let open = i.began < said.sent && i.ended.is_none_or(|end| end > said.sent);
        i.kind == IntervalKind::Truth && (Some(i.grant), i.token) == (op.grant, op.token) && open
    };
    let grant = run.judgement.intervals.iter().find(stood)?.grant;
    if !run.names().deployment.is_consensus() {
        return None;
    }
    let under_way = |of: &Option<EventId>| of.is_none_or(|event| event > said.sent);
    let lacks = run.record.messages.iter().position(|m| {
        let by_peer = m.to == said.from && run.names().member(m.from).is_some();
        by_peer && m.sent < said.sent && under_way(&m.delivered) && under_way(&m.lost)
    });
    let kept = lacks.map(|index| {
        let sent = run.record.messages[index].sent;
        let mut since = (sent.0..said.sent.0).map(EventId);
        let holds = |id: &EventId| matches!(run.record.event(*id).what, What::Hold(m) if m.0 as usize == index);
        since.find(holds).unwrap_or(sent)
    });
    Some(Lag { server: said.from, grant, kept })
}

/// The queue listing that made a client wrongly assume that it held a lock.
#[derive(Clone, PartialEq, Debug)]
pub struct MisreadQueue {
    /// The client's request to list the queue.
    pub asked: EventId,
    /// The client's own entry at that time.
    pub own: Seat,
    /// The entry that held the lock.
    pub first: Seat,
}

/// Whether a client assumes a grant by its own rule in this event.
pub fn is_presumed(run: &Run, id: EventId) -> bool {
    let event = run.record.event(id);
    matches!(event.note(), Some(Testimony::Grant { client, .. }) if *client == event.node)
        && !crate::run::event::is_declared(event)
}

/// The queue as a client saw it when it assumed a lock that another client held.
pub fn look(run: &Run, id: EventId) -> Option<MisreadQueue> {
    let event = run.record.events.get(id.0 as usize)?;
    let Testimony::Grant { lock, client, .. } = event.note()? else { return None };
    if *client != event.node {
        return None;
    }
    let walk = Walk { run, id, event };
    let looks = |n: &Testimony| matches!(n, Testimony::Ask { lock: of, ask: Ask::List | Ask::WatchAll, .. } if of == lock);
    let asked = walk.said(event.node, looks)?;
    let answered = answer(run, run.record.event(asked).message()?, id)?;
    let at = run.record.message(answered).sent;
    let mut before = run.record.events.iter().take(at.0 as usize).rev();
    let seats = before.find_map(|event| match event.note()? {
        Testimony::Line(of, seats) if of == lock => Some(seats),
        _ => None,
    })?;
    let own = *seats.iter().find(|seat| seat.client == *client && !seat.holds)?;
    let first = *seats.iter().find(|seat| seat.holds)?;
    Some(MisreadQueue { asked, own, first })
}
