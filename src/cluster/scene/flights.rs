//! The messages on the wires, with their labels.

use lockscope_core::judge::{Ask, Rejection, Testimony, Token, Unmet};
use lockscope_core::run::{EditTarget, event};
use lockscope_core::sim::{MessageInfo, MsgId, What};
use lockscope_core::systems::Body;
use lockscope_diagram::{Role, message_label};

use super::model::Flight;
use super::reading::{CONFLICT, LINGER, Reading};
use super::storage::role_of_rejection;
use crate::traffic::Traffic;

impl Reading<'_> {
    pub(super) fn flights(&self) -> Vec<Flight> {
        let record = &self.run.record;
        let seen = self.moment.count() + self.leaving();
        let sent = record.messages.partition_point(|message| (message.sent.0 as usize) < seen);
        let mut flights = Vec::new();
        for (index, message) in record.messages[..sent].iter().enumerate() {
            let has_ended =
                message.delivered.or(message.lost).is_some_and(|e| self.moment.has_seen(e));
            if has_ended && message.lost.is_none() || self.traffic[index] == Traffic::Hidden {
                continue;
            }
            let (id, sent) = (MsgId(index as u32), record.event(message.sent).at);
            let is_news = self.traffic[index] == Traffic::News;
            // A message that is lost as it leaves would never be seen.
            let is_lost = message.lost.is_some_and(|lost| record.event(lost).at == sent);
            if has_ended && !(is_lost && is_news && self.moment.at < sent.plus(LINGER)) {
                continue;
            }
            let Some(wire) = self.tiers.wire(message.from, message.to) else { continue };
            let (label, token, role) =
                if is_news { self.label(id, message) } else { (String::new(), None, Role::Muted) };
            let arrives = message.delivered.or(message.lost).filter(|_| !is_lost);
            flights.push(Flight {
                id,
                wire,
                is_down: wire.0 == self.tiers.place(message.from),
                label,
                token,
                rider: is_news.then(|| self.rider(id)).flatten(),
                role,
                sent,
                arrives: arrives.map(|event| record.event(event).at),
                is_lost,
                is_held: self.is_held(message),
            });
        }
        flights
    }

    /// The number of events that only send what the last event has decided: its reply, or the same
    /// request to further servers. No step stops at them, so they belong to that event's picture.
    fn leaving(&self) -> usize {
        let (past, ahead) = self.run.record.events.split_at(self.moment.count());
        let Some(last) = past.last().filter(|last| last.note().is_some()) else { return 0 };
        let same_step =
            ahead.iter().take_while(|next| (next.node, next.at) == (last.node, last.at));
        same_step.take_while(|next| matches!(next.what, What::Send(_, None))).count()
    }

    fn is_held(&self, message: &MessageInfo<Body>) -> bool {
        let mut edits = self.run.compiled.edits.iter().zip(&self.run.edit_events);
        edits.any(|(edit, began)| {
            *began == Some(message.sent)
                && edit.fault.word == "delay"
                && matches!(edit.target, EditTarget::Message(..))
        })
    }

    /// A request has the word of its step, and a reply says what was decided.
    fn label(&self, id: MsgId, message: &MessageInfo<Body>) -> (String, Option<Token>, Role) {
        let record = &self.run.record;
        let sending = record.event(record.sending(id));
        let (words, token, _) = message_label(self.run, id, message);
        let cause = sending.causes.iter().next().and_then(|cause| record.event(cause).note());
        let (words, role) = match (sending.note(), cause) {
            (Some(Testimony::Ask { lock, .. }), _) if self.run.names().locks.len() > 1 => {
                (format!("{} {}", event::kind(sending), self.run.names().lock(*lock)), Role::Ink)
            }
            (Some(Testimony::Ask { .. }), _) => {
                return (event::kind(sending).into(), None, Role::Ink);
            }
            (Some(Testimony::Wake(..)), _) => ("wake up".into(), Role::Ink),
            (Some(note), _) => {
                let grant = note.operation().and_then(|op| op.grant);
                let is_stale = grant.is_some_and(|g| self.truths.iter().all(|t| t.grant != g));
                (words, if is_stale { Role::Stale } else { Role::Ink })
            }
            (None, Some(Testimony::Grant { .. } | Testimony::Mint(..))) if words.is_empty() => {
                ("granted".into(), Role::Hold)
            }
            (None, Some(Testimony::Accept(..))) if self.answers_commit(id) => {
                ("committed".into(), Role::Ink)
            }
            (None, Some(Testimony::Accept(..) | Testimony::Mark(_))) => {
                ("accepted".into(), Role::Ink)
            }
            (None, Some(Testimony::Reject(.., Rejection::Unmet(Unmet::Cells)))) => {
                ("rejected".into(), Role::Ink)
            }
            (None, Some(Testimony::Reject(..))) => {
                let rejection = sending.causes.iter().next().unwrap_or(message.sent);
                ("rejected".into(), role_of_rejection(&self.run.judgement.findings, rejection))
            }
            (None, Some(Testimony::Own(own))) if own.spec.kind == CONFLICT => {
                ("key exists".into(), Role::Fenced)
            }
            (None, Some(Testimony::Refuse(..) | Testimony::Decline(..))) => {
                ("no".into(), Role::Ink)
            }
            (None, _) if let Some(words) = self.step_answered(id) => (words.into(), Role::Ink),
            (None, _) if words.is_empty() => ("OK".into(), Role::Ink),
            // One of several requests that a client sends at once shares the label of the first.
            (None, _) => {
                match id.0.checked_sub(1).map(MsgId).filter(|other| self.is_twin(id, *other)) {
                    Some(twin) => return self.label(twin, record.message(twin)),
                    None => (words, Role::Ink),
                }
            }
        };
        (words, token, role)
    }

    /// The plain word for the reply to a step of the queue's recipe, in place of the protocol's.
    fn step_answered(&self, id: MsgId) -> Option<&'static str> {
        match self.request_of(id)? {
            Testimony::Ask { ask: Ask::List, .. } => Some("the queue"),
            Testimony::Ask { ask: Ask::Watch | Ask::WatchAll, .. } => Some("reply"),
            _ => None,
        }
    }

    fn answers_commit(&self, id: MsgId) -> bool {
        matches!(self.request_of(id), Some(Testimony::Own(own)) if own.text.as_deref() == Some("commit"))
    }

    /// What the client said as it sent the request that this message answers.
    fn request_of(&self, id: MsgId) -> Option<&Testimony> {
        let (record, reply) = (&self.run.record, self.run.record.message(id));
        let mut earlier = record.messages[..id.0 as usize].iter().rev();
        let request = earlier.find(|other| (other.from, other.to) == (reply.to, reply.from))?;
        record.event(request.sent).note().filter(|_| request.body.request == reply.body.request)
    }

    fn is_twin(&self, one: MsgId, other: MsgId) -> bool {
        let outline = |id| {
            let message = self.run.record.message(id);
            (message.from, message.body.name, self.run.record.event(message.sent).at)
        };
        outline(one) == outline(other)
    }
}
