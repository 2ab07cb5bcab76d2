//! Sentences for messages that leave, arrive, are lost or are held up.

use lockscope_core::judge::Testimony;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, MsgId, What};

use crate::format::{carried, quoted};
use crate::narrator::Narrator;

impl Narrator<'_> {
    /// Appends the full command to a request's sentence, if the system can print it.
    pub(super) fn in_full(&self, id: EventId, asked: String) -> String {
        let message = self.run.record.event(id).message();
        let body = message.map(|m| &self.run.record.message(m).body);
        match body.and_then(|body| body.in_full(&self.run.names().locks)) {
            Some(full) => format!("{} ({full}).", asked.trim_end_matches('.')),
            None => asked,
        }
    }

    /// Whether event `id` sends a `SET` or a similar command that is written in the client's
    /// program, rather than sent by a library.
    pub fn sends_own_set(&self, id: EventId) -> bool {
        let event = self.run.record.event(id);
        let verbs = ["SET", "SETEX", "PSETEX", "GETSET"];
        let full = event
            .message()
            .and_then(|sent| self.run.record.message(sent).body.in_full(&self.run.names().locks));
        let verb = full.as_deref().and_then(|full| full.split(' ').next());
        verb.is_some_and(|verb| verbs.contains(&verb) && self.has_verb(event.node, verb))
    }

    /// `“granted” reply (token 41)`, or the message in full if the system can print it.
    fn written(&self, msg: MsgId) -> String {
        let (body, names) = (&self.run.record.message(msg).body, self.run.names());
        let noun = if self.is_answer(msg) { "reply" } else { "message" };
        if let Some(full) = body.in_full(&names.locks) {
            return format!("{noun} ({full})");
        }
        let sent = self.run.record.event(self.run.record.sending(msg)).note();
        let word = match sent.and_then(Testimony::operation) {
            _ if names.deployment.replicates(body.name) => names.wording.change,
            Some(op) => self.number_word(op),
            None if self.run.has_ordered_tokens() => "token",
            None => names.wording.token,
        };
        let number = carried(names, body).map(|number| format!(" ({word} {number})"));
        format!("{} {noun}{}", quoted(body.name), number.unwrap_or_default())
    }

    fn sends(&self, msg: MsgId) -> String {
        let info = self.run.record.message(msg);
        let (from, to, name) = (self.name(info.from), self.name(info.to), self.written(msg));
        format!("{from} sends its {name} to {to}.")
    }

    pub fn arrives(&self, msg: MsgId) -> String {
        let to = self.name(self.run.record.message(msg).to);
        format!("{to} receives {}.", self.message(msg))
    }

    /// `Client A's “renew” message`, or a copy of it.
    fn message(&self, msg: MsgId) -> String {
        let info = self.run.record.message(msg);
        let copy = if info.copy_of.is_some() { "a copy of " } else { "" };
        format!("{copy}{} {}", self.whose(info.from), self.written(msg))
    }

    /// Whether a message is a reply: it has a request number and no testimony. Clients never send
    /// replies.
    pub fn is_answer(&self, msg: MsgId) -> bool {
        if self.run.record.message(msg).body.request == 0 {
            return false;
        }
        let sent = self.run.record.event(self.run.record.sending(msg));
        let nodes = &self.run.names().nodes;
        let client =
            nodes.get(usize::from(sent.node.0)).is_some_and(|node| node.kind == NodeKind::Client);
        matches!(sent.what, What::Send(_, None)) && !client
    }

    /// The sentence for an event in the life of a message.
    pub(super) fn message_sentence(&self, what: &What<Testimony>) -> String {
        let (msg, before, after) = match *what {
            What::Send(msg, _) => return self.sends(msg),
            What::Deliver(msg) => return self.arrives(msg),
            What::Copy(msg, _) => (msg, "travels", " on a separate connection"),
            What::Lose(msg) => (msg, "is lost on its way", ""),
            What::Hold(msg) => (msg, "is held up because the link", " is cut"),
            _ => return String::new(),
        };
        let to = self.name(self.run.record.message(msg).to);
        format!("{} {before} to {to}{after}.", self.message(msg))
    }
}
