//! Finds the request behind an event at a server, and the program line behind that request.

use lockscope_core::judge::{Ask, EventMeaning, Testimony};
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{
    EventId, MessageInfo, Outcome, ProcId, ProgramLine, Turn, What, statements,
};
use lockscope_core::systems::Body;

use super::loss::between;
use crate::adversary::request_of;
use crate::narrator::Narrator;

/// The names of the requests that carry a SQL statement. Each is also the kind of its usual result.
const ROW_REQUESTS: [&str; 4] = ["select", "insert", "update", "delete"];

/// The events that report a SQL statement's result.
const ROW_RESULTS: [EventMeaning; 7] = {
    use EventMeaning::{Conflict, Delete, Insert, NoRow, Select, Skip, Update};
    [Select, Insert, Update, Delete, NoRow, Conflict, Skip]
};

/// The request of `client` that caused event `id`. For an event at the client itself, this is the
/// last request that it sent.
pub fn request_behind(run: &Run, id: EventId, client: ProcId) -> Option<&MessageInfo<Body>> {
    let (record, event) = (&run.record, run.record.event(id));
    let is_own = |message: &&MessageInfo<Body>| message.from == client;
    // In a consensus group, an event's causes lead to heartbeats, and not to the request.
    if let Some(commit) = run.commits().iter().find(|commit| commit.events.contains(&id)) {
        return commit.request.map(|request| record.message(request)).filter(is_own);
    }
    // The client's requests that this node has sent or received so far, the latest first.
    let mut requests = between(run, EventId(0), id).filter_map(|(_, past)| match past.what {
        What::Send(message, Some(_)) | What::Deliver(message) if past.node == event.node => {
            Some(record.message(message)).filter(is_own)
        }
        _ => None,
    });
    let asks_for_lock = |request: &&MessageInfo<Body>| {
        let sending = record.event(request.copy_of.map_or(request.sent, |of| record.sending(of)));
        matches!(sending.note(), Some(Testimony::Ask { ask: Ask::Acquire, .. }))
    };
    match event.note() {
        Some(Testimony::Own(own)) if ROW_RESULTS.contains(&own.spec.meaning) => {
            let verb =
                if own.spec.meaning == EventMeaning::Conflict { "insert" } else { own.spec.kind };
            // A closed connection gets no reply, so fall back on the last request of that name.
            let named = || requests.clone().find(|request| request.body.name == verb);
            answered_statement(run, id).filter(is_own).or_else(named).or_else(|| requests.next())
        }
        // Another client's release, or an expiry, causes the grant to a client in a queue.
        Some(Testimony::Grant { woken: true, .. }) => requests.find(asks_for_lock),
        _ => handled_message(run, id).filter(is_own).or_else(|| requests.next()),
    }
}

/// The SQL request that produced the event `result`, found through the reply that the server sends
/// at the same instant. It need not be the client's latest request, because a statement can wait
/// for a row while the client sends others on a new connection.
fn answered_statement(run: &Run, result: EventId) -> Option<&MessageInfo<Body>> {
    let event = run.record.event(result);
    let at_once =
        run.record.events[result.0 as usize..].iter().take_while(|later| later.at == event.at);
    let mut answered = at_once.filter_map(|later| match later.what {
        What::Send(reply, _) if later.node == event.node => request_of(run, reply.0 as usize),
        _ => None,
    });
    let client = event.note()?.client()?;
    answered.find(|request| request.from == client && ROW_REQUESTS.contains(&request.body.name))
}

/// The message that a server is handling in event `id`. After a pause, it may not be the last one
/// that arrived.
fn handled_message(run: &Run, id: EventId) -> Option<&MessageInfo<Body>> {
    let (record, node) = (&run.record, run.record.event(id).node);
    if run.names().node(node).kind == NodeKind::Client {
        return None;
    }
    let causes = std::iter::successors(Some(id), |id| record.event(*id).causes.iter().next());
    let mut here = causes.map(|id| record.event(id)).take_while(|event| event.node == node);
    here.find_map(|event| match event.what {
        What::Deliver(message) => Some(record.message(message)),
        _ => None,
    })
}

/// The program line that caused an event at a client. `None` for what a client library does by
/// itself, such as a watchdog's renewal.
pub fn program_line(run: &Run, id: EventId) -> Option<ProgramLine> {
    Some(turn_behind(run, id)?.line)
}

pub(crate) fn turn_behind(run: &Run, id: EventId) -> Option<&Turn> {
    let (id, client) = (first_attempt(run, id), run.record.event(id).node);
    let turns = run.turns().under_way(client, id);
    if let Some(turn) = turns.clone().find(|turn| turn.events.contains(&id)) {
        return Some(turn);
    }
    // Otherwise the client library may have caused it on behalf of a call that is still waiting.
    let event = run.record.event(id);
    let asks = match event.note() {
        Some(Testimony::Ask { ask, .. }) => Some(*ask),
        _ => None,
    };
    let fits = |turn: &&Turn| {
        let Some(waiting) = turn.waiting else { return false };
        let is_for_storage = run.names().node(waiting.on).kind == NodeKind::Resource;
        (asks.is_none() || !is_for_storage) && (asks != Some(Ask::Renew) || waiting.verb == "renew")
    };
    // If several tasks are waiting, prefer the call whose verb matches the event.
    let has_other_verb =
        |turn: &&Turn| turn.waiting.map(|waiting| waiting.verb) != Some(event::kind(event));
    turns.filter(fits).min_by_key(has_other_verb)
}

/// If event `id` is a retry of a release, returns the first attempt, and otherwise `id`. A library
/// may retry long after the program has left the line that asked for the release.
fn first_attempt(run: &Run, id: EventId) -> EventId {
    let event = run.record.event(id);
    let release = |note: &Testimony| match *note {
        Testimony::Ask { lock, ask: Ask::Release, first, .. } => Some((lock, first)),
        _ => None,
    };
    let Some((lock, false)) = event.note().and_then(release) else { return id };
    let mut notes = Narrator::of(run).notes_of(event.node, id);
    notes.find(|(_, note)| release(note) == Some((lock, true))).map_or(id, |(first, _)| first)
}

impl Narrator<'_> {
    /// What the program saw, if event `id` is its library's report on the end of a call.
    pub(crate) fn outcome_seen(&self, id: EventId) -> Option<Outcome> {
        let turns = self.run.turns().under_way(self.run.record.event(id).node, id);
        let mut returns = turns.filter_map(|turn| turn.returned.as_ref());
        Some(returns.find(|returned| returned.events.contains(&id))?.outcome)
    }

    /// The source of the statements at `line`, joined into one line and without comments.
    pub(crate) fn code(&self, line: ProgramLine) -> String {
        let text = &self.run.names().programs[usize::from(line.client.0)][line.written_in];
        let all = statements(text);
        let on_line = all.iter().filter(|statement| statement.lines.contains(&line.index));
        Vec::from_iter(on_line.flat_map(|statement| statement.code.split_whitespace())).join(" ")
    }
}
