//! Finds the request behind an event at a server, and the program line behind that request.

use lockscope_core::internal::{ProgramLine, Turn, commits, turns};
use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{EventId, MessageInfo, ProcId, What, statements};
use lockscope_core::systems::Body;

use super::loss::between;
use crate::adversary::request_of;
use crate::format::quoted;
use crate::narrator::Narrator;

/// The events that tell how a statement on rows has ended. The first four also name its request.
const ROW_RESULTS: [&str; 7] =
    ["select", "insert", "update", "delete", "no-row", "conflict", "skip"];

/// A verdict shortens a line with more characters.
const LONGEST_CODE: usize = 64;

/// The client's request that has led to an event. For an event at that client, it is the last
/// request that the client has sent.
pub fn request_behind(run: &Run, id: EventId, client: ProcId) -> Option<&MessageInfo<Body>> {
    let (record, event) = (&run.record, run.record.event(id));
    let is_own = |message: &&MessageInfo<Body>| message.from == client;
    // In a consensus group, an event's causes lead to heartbeats, and not to the request.
    if let Some(commit) = commits(run).iter().find(|commit| commit.events.contains(&id)) {
        return commit.request.map(|request| record.message(request)).filter(is_own);
    }
    let mut requests = between(run, EventId(0), id).filter_map(|(_, own)| match own.what {
        What::Send(id, Some(_)) | What::Deliver(id) if own.node == event.node => {
            Some(record.message(id)).filter(is_own)
        }
        _ => None,
    });
    let asks_for_lock = |request: &&MessageInfo<Body>| {
        let sending = record.event(request.copy_of.map_or(request.sent, |of| record.sending(of)));
        matches!(sending.note(), Some(Testimony::Ask { ask: Ask::Acquire, .. }))
    };
    match event.note() {
        Some(Testimony::Own(own)) if ROW_RESULTS.contains(&own.spec.kind) => {
            let verb = if own.spec.kind == "conflict" { "insert" } else { own.spec.kind };
            // A connection that has been closed gets no reply.
            let named = || requests.clone().find(|request| request.body.name == verb);
            answered_statement(run, id).filter(is_own).or_else(named).or_else(|| requests.next())
        }
        // Another client's release, or an expiry, causes the grant to a client in a queue.
        Some(Testimony::Grant { woken: true, .. }) => requests.find(asks_for_lock),
        _ => handled_message(run, id).filter(is_own).or_else(|| requests.next()),
    }
}

/// A statement can wait for a row while its client sends others on a new connection. So the reply
/// that follows its result tells the statement, and not the latest request.
fn answered_statement(run: &Run, result: EventId) -> Option<&MessageInfo<Body>> {
    let event = run.record.event(result);
    let at_once =
        run.record.events[result.0 as usize..].iter().take_while(|own| own.at == event.at);
    let mut answered = at_once.filter_map(|own| match own.what {
        What::Send(reply, _) if own.node == event.node => request_of(run, reply.0 as usize),
        _ => None,
    });
    let client = event.note()?.client()?;
    answered.find(|request| request.from == client && ROW_RESULTS.contains(&request.body.name))
}

/// The message that a server is handling in an event. After a pause, that need not be the last one
/// that has arrived.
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

/// The line that has caused an event at a client. `None` for what a library does by itself, such as
/// a watchdog's renewal.
pub fn program_line(run: &Run, id: EventId) -> Option<ProgramLine> {
    let narrator = Narrator::of(run);
    let (id, client) = (first_attempt(run, id), run.record.event(id).node);
    let earlier = narrator.turns_of(client, id);
    if let Some(turn) = earlier.clone().next().filter(|turn| turn.events.contains(&id)) {
        return Some(turn.line);
    }
    // Otherwise a library has caused it, for a call that is still waiting.
    let tasks = 0..run.names().tasks.get(usize::from(client.0))?.len();
    let event = run.record.event(id);
    let asks = match event.note() {
        Some(Testimony::Ask { ask, .. }) => Some(*ask),
        _ => None,
    };
    let fits = |turn: &&Turn| {
        let Some(waiting) = turn.waiting else { return false };
        let is_for_storage = run.names().node(waiting.on).kind == NodeKind::Resource;
        (asks.is_none() || !is_for_storage)
            && (asks != Some(Ask::Renew) || waiting.verb == "renew")
            && narrator.is_under_way(turn, id)
    };
    let latest = tasks.filter_map(|task| earlier.clone().find(|turn| turn.line.task == task));
    let has_other_verb =
        |turn: &&Turn| turn.waiting.map(|own| own.verb) != Some(event::kind(event));
    latest.filter(fits).min_by_key(has_other_verb).map(|turn| turn.line)
}

/// A library may retry a release long after the program has moved on.
fn first_attempt(run: &Run, id: EventId) -> EventId {
    let event = run.record.event(id);
    let Some(&Testimony::Ask { lock, ask, first: false, .. }) = event.note() else { return id };
    let is_first = |note: &Testimony| matches!(*note, Testimony::Ask { lock: of, ask: kind, first: true, .. } if (of, kind) == (lock, ask));
    let mut notes = Narrator::of(run).notes_of(event.node, id);
    notes.find(|(_, note)| ask == Ask::Release && is_first(note)).map_or(id, |(first, _)| first)
}

impl<'r> Narrator<'r> {
    /// A client's turns that have begun by an event, the latest first.
    pub(super) fn turns_of(
        &self,
        client: ProcId,
        last: EventId,
    ) -> impl Iterator<Item = &'r Turn> + Clone + use<'r> {
        let all = turns(self.run);
        let begun = &all[..all.partition_point(|turn| turn.events.start <= last)];
        begun.iter().rev().filter(move |turn| turn.line.client == client)
    }

    /// Whether the task of its latest turn has neither ended nor crashed before an event.
    fn is_under_way(&self, turn: &Turn, id: EventId) -> bool {
        let mut since = between(self.run, turn.events.start, id);
        !since.any(|(_, event)| {
            event.node == turn.line.client
                && match event.what {
                    What::End(task) => task == 0 || task == turn.line.task,
                    _ => matches!(event.what, What::Crash(_)),
                }
        })
    }

    /// The turn that a client's main task is in at an event, unless the client has stopped.
    pub(super) fn main_turn(&self, client: ProcId, id: EventId) -> Option<&'r Turn> {
        self.last_main_turn(client, id).filter(|turn| self.is_under_way(turn, id))
    }

    /// The latest turn of a client's main task. One such as `await` can follow the event without
    /// causing another.
    pub(super) fn last_main_turn(&self, client: ProcId, id: EventId) -> Option<&'r Turn> {
        let mut turns = self.turns_of(client, EventId(id.0 + 1));
        turns
            .find(|turn| turn.line.task == 0 && (turn.events.start <= id || turn.events.is_empty()))
    }

    /// The line of a client that has led to an event, at that client or at a server.
    pub(crate) fn line_behind(&self, id: EventId, client: ProcId) -> Option<ProgramLine> {
        if self.run.record.event(id).node == client {
            return program_line(self.run, id);
        }
        let request = request_behind(self.run, id, client)?;
        program_line(
            self.run,
            request.copy_of.map_or(request.sent, |of| self.run.record.sending(of)),
        )
    }

    /// The test with which a client has judged the reply that arrives in an event.
    pub(super) fn test_after(&self, id: EventId) -> Option<ProgramLine> {
        let (all, client) = (turns(self.run), self.run.record.event(id).node);
        let later = &all[all.partition_point(|turn| turn.events.start <= id)..];
        later.iter().find(|turn| turn.line.client == client)?.test
    }

    /// A line's statement on one line, without its comments.
    pub(super) fn code(&self, line: ProgramLine) -> String {
        let text = &self.run.names().programs[usize::from(line.client.0)][line.written_in];
        let all = statements(text);
        let on_line = all.iter().filter(|statement| statement.lines.contains(&line.index));
        Vec::from_iter(on_line.flat_map(|statement| statement.code.split_whitespace())).join(" ")
    }

    /// Whether a line is a command for the server, and not a call of a library.
    pub(super) fn is_typed(&self, line: ProgramLine) -> bool {
        self.code(line).starts_with(char::is_uppercase)
    }

    /// `“DEL lock” (line 3)`, and its task if that is not the main one.
    pub(crate) fn cite(&self, line: ProgramLine) -> String {
        let mut code = self.code(line);
        if let Some((end, _)) = code.char_indices().nth(LONGEST_CODE) {
            code.truncate(code[..end].rfind(' ').unwrap_or(end));
            code += " …";
        }
        let task = match line.task {
            0 => String::new(),
            task => {
                let name = &self.run.names().tasks[usize::from(line.client.0)][task];
                format!(", in the task {}", quoted(name))
            }
        };
        format!("{} (line {}{task})", quoted(&code), line.index + 1)
    }

    /// ` with “DEL lock” (line 3)`, or nothing if the line is unknown.
    pub(crate) fn with(&self, line: Option<ProgramLine>) -> String {
        line.map(|line| format!(" with {}", self.cite(line))).unwrap_or_default()
    }
}
