//! Log lines for the raw server commands in a program, and for their replies. A command such as
//! `TTL` changes nothing, so the log would otherwise omit it, although its reply can reveal the
//! bug.

use std::collections::BTreeMap;

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, MsgId, ProcId, ProgramLine, Turn, What};

use super::articles::sentence_case;
use super::format::{and, one_line};
use super::narrator::Narrator;

/// ZooKeeper's raw calls. Redis commands and SQL statements are recognised by their capital letter.
const CALLS: [&str; 4] = ["create", "getChildren", "exists", "delete"];

/// The first word of a program line, if the line is a raw server command.
pub(super) fn command_of(line: &str) -> Option<&str> {
    let word = line.split_whitespace().next()?;
    (word.starts_with(char::is_uppercase) || CALLS.contains(&word)).then_some(word)
}

/// Log sentences by event: one for each raw command whose event has no note to describe it, and one
/// for each group of equal replies.
pub(super) fn typed_commands(run: &Run) -> BTreeMap<EventId, String> {
    let (narrator, mut lines) = (Narrator::of(run), BTreeMap::new());
    let programs = &run.names().programs;
    if programs.iter().flatten().flatten().all(|line| command_of(line).is_none()) {
        return lines;
    }
    let replies = replies(run);
    for turn in &run.turns().all {
        let ProgramLine { client, written_in, index, .. } = turn.line;
        let text = programs[usize::from(client.0)][written_in].get(index);
        let Some(command) = text.and_then(|text| command_of(text)) else { continue };
        let requests = narrator.requests_of(turn);
        lines.extend(narrator.command_line(&requests));
        let answers = requests.iter().filter_map(|request| replies.get(&key(run, *request)));
        lines.extend(narrator.reply_lines(client, command.trim_end_matches(';'), answers.copied()));
    }
    lines.values_mut().for_each(|line| *line = sentence_case(run.names(), line));
    lines
}

/// What a request has in common with its reply: the client, the server and the request's number.
type Key = (ProcId, ProcId, u64);

fn key(run: &Run, request: MsgId) -> Key {
    let message = run.record.message(request);
    (message.from, message.to, message.body.request)
}

/// Indexes the delivered messages so that looking up a request's [`key`] finds its reply.
fn replies(run: &Run) -> BTreeMap<Key, MsgId> {
    let numbered = (0..).map(MsgId).zip(&run.record.messages);
    let delivered =
        numbered.filter(|(_, message)| message.delivered.is_some() && message.body.request > 0);
    delivered.map(|(id, message)| ((message.to, message.from, message.body.request), id)).collect()
}

impl Narrator<'_> {
    /// The messages that an instruction has sent.
    pub(super) fn requests_of(&self, turn: &Turn) -> Vec<MsgId> {
        let events =
            (turn.events.start.0..turn.events.end.0).map(|id| self.run.record.event(EventId(id)));
        let requests = events.filter_map(|event| match event.what {
            What::Send(request, _) => Some(request),
            _ => None,
        });
        requests.collect()
    }

    /// `A sends COMMAND to SERVERS.`, with the event of the first request. `None` if that event has
    /// a note, which gets its own sentence.
    fn command_line(&self, requests: &[MsgId]) -> Option<(EventId, String)> {
        let record = &self.run.record;
        let first = record.message(*requests.first()?);
        let command = first.body.in_full(&self.run.names().locks)?;
        let servers = Vec::from_iter(requests.iter().map(|id| self.name(record.message(*id).to)));
        let line = format!("{} sends {command} to {}.", self.name(first.from), and(&servers));
        record.event(first.sent).note().is_none().then_some((first.sent, line))
    }

    /// A reply as its server spells it.
    pub(super) fn reply_text(&self, reply: MsgId) -> String {
        let body = &self.run.record.message(reply).body;
        let label = || self.run.label(reply).map(|label| format!("{} {}", label.code, label.gloss));
        let text = body.in_full(&self.run.names().locks).or_else(label);
        one_line(text.as_deref().unwrap_or(body.name).trim())
    }

    /// The log lines for a command's replies, each with its arrival event. Equal replies that
    /// arrive at the same time share a line.
    fn reply_lines(
        &self,
        client: ProcId,
        command: &str,
        replies: impl Iterator<Item = MsgId>,
    ) -> Vec<(EventId, String)> {
        let mut groups: BTreeMap<_, (EventId, Vec<String>)> = BTreeMap::new();
        for id in replies {
            let reply = self.run.record.message(id);
            let Some(arrival) = reply.delivered else { continue };
            let group = groups.entry((self.run.record.event(arrival).at, self.reply_text(id)));
            group.or_insert((arrival, Vec::new())).1.push(self.name(reply.from));
        }
        let who = self.name(client);
        let lines = groups.into_iter().map(|((_, text), (arrival, servers))| {
            (
                arrival,
                format!("{who} gets the reply to its {command} from {}: {text}.", and(&servers)),
            )
        });
        lines.collect()
    }
}
