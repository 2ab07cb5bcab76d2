//! Finds the event at which each request takes effect. Its row stands there.
//!
//! | request | effect |
//! |---|---|
//! | a write to a consensus group | its commit |
//! | any other request to such a group | its reply, which the server makes from its state |
//! | a request to a paused server | the first thing that the server does about it |
//! | any other | its arrival |

use lockscope_core::sim::{EventId, MsgId, sort_by_key};
use lockscope_core::systems::Commit;

use super::draft::Plot;

/// A request, and where it takes effect.
#[derive(Clone, Copy)]
pub(super) struct Effect {
    pub request: MsgId,
    pub event: EventId,
    /// For a commit, the first event after those that report it.
    pub commit_end: Option<EventId>,
}

impl Plot<'_> {
    /// The effects of these requests and of all commits, in the order of their events.
    pub(super) fn effects(&self, requests: impl Iterator<Item = MsgId>) -> Vec<Effect> {
        let mut is_committed = vec![false; self.run.record.messages.len()];
        let mut effects = Vec::new();
        for commit in &self.commits {
            let Some(request) = self.request_of_commit(commit) else { continue };
            if !std::mem::replace(&mut is_committed[request.0 as usize], true) {
                let (event, commit_end) = (self.event_of_commit(commit), Some(commit.events.end));
                effects.push(Effect { request, event, commit_end });
            }
        }
        for request in requests.filter(|request| !is_committed[request.0 as usize]) {
            if let Some(event) = self.effect_without_commit(request) {
                effects.push(Effect { request, event, commit_end: None });
            }
        }
        sort_by_key(&mut effects, |effect| effect.event);
        effects
    }

    /// A commit that reports nothing, such as that of a new session, takes the event before it.
    fn event_of_commit(&self, commit: &Commit) -> EventId {
        EventId(commit.events.start.0 - u32::from(commit.events.is_empty()))
    }

    /// The last three cases of the table above. `None` if the request never takes effect.
    fn effect_without_commit(&self, request: MsgId) -> Option<EventId> {
        let message = self.run.record.message(request);
        let asks_a_group = self.run.names().deployment.is_consensus()
            && self.is_service(message.to)
            && !self.is_service(message.from)
            && (message.body.request != 0 || self.run.label(request).is_some());
        if asks_a_group {
            let answered = self.run.record.message(self.pairs.reply(request)?).sent;
            if self.trigger(answered) != Some(request) {
                return Some(answered);
            }
        }
        self.handling(request)
    }

    /// The event at which a server takes a message from its inbox.
    fn handling(&self, id: MsgId) -> Option<EventId> {
        let (record, message) = (&self.run.record, self.run.record.message(id));
        let arrival = message.delivered?;
        let pause = self.spans.pauses.iter().find(|pause| {
            pause.node == message.to
                && pause.event < arrival
                && pause.ended.is_none_or(|end| arrival < end)
        });
        let Some(pause) = pause else {
            let is_ignored = self.restart_delays.iter().any(|delay| {
                delay.node == message.to && (delay.from..delay.to).contains(&self.instant(arrival))
            });
            return (!is_ignored).then_some(arrival);
        };
        let later = (pause.ended?.0..record.events.len() as u32).map(EventId);
        later
            .take_while(|event| self.time(*event) == pause.to)
            .find(|event| record.event(*event).causes.iter().any(|cause| cause == arrival))
    }
}
