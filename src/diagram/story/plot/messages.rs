//! Chooses the messages that get an arrow.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::sim::MsgId;

use super::draft::Plot;
use crate::scene::message_words::is_first_connect;

impl Plot<'_> {
    /// Whether a message is neither a reply nor a notification.
    pub fn is_request(&self, id: MsgId) -> bool {
        self.pairs.request(id).is_none() && !self.is_client(self.run.record.message(id).to)
    }

    /// Whether a message goes to or comes from one of several independent servers.
    pub fn is_with_a_voter(&self, id: MsgId) -> bool {
        let message = self.run.record.message(id);
        self.run.names().deployment.is_independent()
            && self.is_service(message.from) != self.is_service(message.to)
    }

    /// Whether a message gets an arrow. One that a fault or a lesson concerns always does. Pings,
    /// the first `connect`, closed sockets and the talk among a group's servers stay out.
    pub(super) fn shows(&self, id: MsgId) -> bool {
        let (record, names) = (&self.run.record, self.run.names());
        let message = record.message(id);
        if self.wanted.contains(&id) {
            return true;
        }
        if let Some(request) = self.pairs.request(id) {
            return self.shows(request) && !self.only_confirms_a_release(request, id);
        }
        if self.crowd
            || is_first_connect(self.run, id)
            || names.deployment.beats().contains(&message.body.name)
        {
            return false;
        }
        if self.is_service(message.from) && self.is_service(message.to) {
            return names.group.is_none() && self.request(message.sent).is_some();
        }
        message.body.request != 0 || record.event(message.sent).note().is_some()
    }

    /// Whether a reply says no more than that a release has worked. The end of a bar already shows
    /// that.
    pub(super) fn only_confirms_a_release(&self, request: MsgId, reply: MsgId) -> bool {
        let record = &self.run.record;
        let asked = record.event(record.sending(self.pairs.first_twin(request))).note();
        let mut causes = record.event(record.sending(reply)).causes.iter();
        let frees = causes.any(|id| matches!(record.event(id).note(), Some(Testimony::Free(..))));
        matches!(asked, Some(Testimony::Ask { ask: Ask::Release, .. }))
            && (frees || self.run.names().deployment.is_independent())
    }
}
