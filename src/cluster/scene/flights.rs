//! The messages on the wires, with their labels.

use lockscope_core::judge::{EventMeaning, Testimony, Token};
use lockscope_core::run::EditTarget;
use lockscope_core::sim::{MessageInfo, Micros, MsgId, What};
use lockscope_core::systems::Body;
use lockscope_diagram::{Role, message_words, usual_travel};

use super::model::Flight;
use super::reading::{LINGER, Reading};
use crate::traffic::Traffic;

impl Reading<'_> {
    pub(super) fn flights(&self) -> Vec<Flight> {
        let record = &self.run.record;
        let seen = self.moment.count() + self.leaving();
        let sent_so_far =
            record.messages.partition_point(|message| (message.sent.0 as usize) < seen);
        let mut flights = Vec::new();
        for (index, message) in record.messages[..sent_so_far].iter().enumerate() {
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
            if self.is_abandoned(message, &record.messages[index..sent_so_far]) {
                continue;
            }
            let (label, token, role) =
                if is_news { self.label(id) } else { (String::new(), None, Role::Muted) };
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
                delay: self.delay_of(message),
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

    /// Whether a cut has held a message up until its client has connected anew. All servers of a
    /// group share one wire, on which the message would stay beside the client's new ones.
    fn is_abandoned(&self, message: &MessageInfo<Body>, later: &[MessageInfo<Body>]) -> bool {
        let (group, time) = (&self.tiers.group, |event| self.run.record.event(event).at);
        let client = if group.contains(&message.to) { message.from } else { message.to };
        let is_late = |arrival| time(arrival) > time(message.sent).plus(usual_travel(self.run));
        let is_on_new_connection = |other: &MessageInfo<Body>| {
            other.from == client && group.contains(&other.to) && other.conn > message.conn
        };
        (group.contains(&message.from) || group.contains(&message.to))
            && message.delivered.or(message.lost).is_none_or(is_late)
            && self.delay_of(message).is_none()
            && later.iter().any(is_on_new_connection)
    }

    fn delay_of(&self, message: &MessageInfo<Body>) -> Option<Micros> {
        let mut edits = self.run.compiled.edits.iter().zip(&self.run.edit_events);
        let (edit, _) = edits.find(|(edit, began)| {
            **began == Some(message.sent)
                && edit.fault.word == "delay"
                && !lockscope_narrate::is_latency(self.run, edit)
                && matches!(edit.target, EditTarget::Message(..))
        })?;
        edit.lasts
    }

    /// The words and the token of a message, and what it means for the data.
    fn label(&self, id: MsgId) -> (String, Option<Token>, Role) {
        let record = &self.run.record;
        let sending = record.event(record.sending(id));
        let cause = sending.causes.iter().next();
        let role = match (sending.note(), cause.and_then(|cause| record.event(cause).note())) {
            (Some(note), _) => {
                let grant = note.operation().and_then(|op| op.grant);
                let is_stale = grant.is_some_and(|grant| !self.account.is_held(grant));
                if is_stale { Role::Stale } else { Role::Ink }
            }
            (None, Some(Testimony::Grant { .. } | Testimony::Mint(..))) => Role::Hold,

            (None, Some(Testimony::Reject(..))) => {
                cause.map_or(Role::Fenced, |id| self.role_of(id, Role::Ink))
            }
            (None, Some(note)) if note.meaning() == Some(EventMeaning::Conflict) => Role::Fenced,
            (None, _) => Role::Ink,
        };
        let (words, token) = message_words(self.run, id);
        (words, token, role)
    }
}
