//! Sentences for messages that leave, arrive, are lost or are held up.

use crate::judge::Testimony;
use crate::narrate::format::carried;
use crate::narrate::narrator::Narrator;
use crate::run::NodeKind;
use crate::sim::{EventId, MsgId, What};

impl Narrator<'_> {
    /// Appends the full command to a request's sentence, if the system can print it.
    pub(super) fn in_full(&self, id: EventId, asked: String) -> String {
        let message = self.run.record.event(id).message();
        let body = message.map(|m| &self.run.record.message(m).body);
        match body.and_then(|body| body.in_full(&self.run.names().locks)) {
            Some(full) => format!("{}: {full}.", asked.trim_end_matches('.')),
            None => asked,
        }
    }

    /// A message in full, or else its name with ` (token 41)`. Replication messages use ` (zxid
    /// 41)` instead.
    fn written(&self, msg: MsgId) -> String {
        let body = &self.run.record.message(msg).body;
        let names = self.run.names();
        let changes = names.deployment.replicates(body.name);
        let word = if changes { names.wording.change } else { "token" };
        body.in_full(&names.locks).unwrap_or_else(|| match carried(names, body) {
            Some(token) => format!("{} ({word} {token})", body.name),
            None => body.name.into(),
        })
    }

    fn sends(&self, msg: MsgId) -> String {
        let info = self.run.record.message(msg);
        let (from, to, name) = (self.label(info.from), self.label(info.to), self.written(msg));
        let does = if self.is_answer(msg) { "answers" } else { "sends" };
        let to = if does == "sends" { format!("to {to}") } else { to };
        format!("{from} {does} {to}: {name}.")
    }

    pub fn arrives(&self, msg: MsgId) -> String {
        let info = self.run.record.message(msg);
        let (from, to, name) = (self.whose_copy(msg), self.label(info.to), self.written(msg));
        if self.is_answer(msg) {
            return format!("{from} answer reaches {to}: {name}.");
        }
        format!("{from} {name} reaches {to}.")
    }

    /// `Client A’s`, or `a copy of Client A’s`.
    fn whose_copy(&self, msg: MsgId) -> String {
        let info = self.run.record.message(msg);
        let copy = if info.copy_of.is_some() { "a copy of " } else { "" };
        format!("{copy}{}", self.whose(info.from))
    }

    /// A message as the subject of a sentence.
    pub(super) fn message(&self, msg: MsgId) -> String {
        let info = self.run.record.message(msg);
        let (from, to, name) = (self.whose_copy(msg), self.label(info.to), self.written(msg));
        if self.is_answer(msg) {
            return format!("{from} answer to {to}, {name},");
        }
        format!("{from} {name} to {to}")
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
        match what {
            What::Send(msg, _) => self.sends(*msg),
            What::Copy(msg, _) => {
                let copy = self.message(*msg);
                format!("{} sets out on a connection of its own.", copy.trim_end_matches(','))
            }
            What::Deliver(msg) => self.arrives(*msg),
            What::Lose(msg) => format!("{} is lost.", self.message(*msg)),
            What::Hold(msg) => {
                format!("{} is held up where the link is cut.", self.message(*msg))
            }
            _ => String::new(),
        }
    }
}
