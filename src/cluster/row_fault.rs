//! The faults that a row of the sequence diagram offers. Each goes back to its message's moment.

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, MsgId, What};

/// A fault that is aimed at one message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RowFault {
    /// Pauses a client before it sends this request.
    PauseBeforeCall(MsgId),
    /// Pauses a client when it has sent this request.
    PauseBeforeReply(MsgId),
    /// Pauses a client when it has got this reply.
    PauseAfterReply(MsgId),
    /// Holds a message back until the learner delivers it.
    Delay(MsgId),
    /// Loses a message.
    Lose(MsgId),
}

impl RowFault {
    /// The event at which it strikes. `None` for a pause after a reply that never arrives.
    pub fn event(self, run: &Run) -> Option<EventId> {
        use RowFault::{Delay, Lose, PauseAfterReply, PauseBeforeCall, PauseBeforeReply};
        let message = |id: MsgId| run.record.messages.get(id.0 as usize);
        match self {
            PauseAfterReply(reply) => message(reply)?.delivered,
            PauseBeforeCall(id) | PauseBeforeReply(id) | Delay(id) | Lose(id) => {
                message(id).map(|_| run.record.sending(id))
            }
        }
    }

    /// Maps this fault to the message with the same name in another run of the same programs.
    /// `None` if that run has no such message.
    pub fn in_other_run(self, run: &Run, other: &Run) -> Option<RowFault> {
        let (id, fault): (MsgId, fn(MsgId) -> RowFault) = match self {
            RowFault::PauseBeforeCall(id) => (id, RowFault::PauseBeforeCall),
            RowFault::PauseBeforeReply(id) => (id, RowFault::PauseBeforeReply),
            RowFault::PauseAfterReply(id) => (id, RowFault::PauseAfterReply),
            RowFault::Delay(id) => (id, RowFault::Delay),
            RowFault::Lose(id) => (id, RowFault::Lose),
        };
        let name = run.names().message(run.record.messages.get(id.0 as usize)?);
        message_named(other, &name).map(fault)
    }

    /// Turns a pause after a reply into a pause before the client's next call, if the client sends
    /// one in the same instant. Otherwise the call would leave before the pause begins. Any other
    /// fault is returned unchanged.
    #[must_use]
    pub fn before_next_call(self, run: &Run) -> RowFault {
        let RowFault::PauseAfterReply(_) = self else { return self };
        let later = &run.record.events[self.event(run).map_or(0, |event| event.0 as usize)..];
        let mut instant = later.iter().take_while(|event| event.at == later[0].at);
        let call = instant.find_map(|event| match event.what {
            What::Send(id, _) if event.node == later[0].node => Some(id),
            _ => None,
        });
        call.map_or(self, RowFault::PauseBeforeCall)
    }

    /// The edit of a pause that lasts until the learner ends it. `later` is a time just after its event.
    ///
    /// A client may get a reply, check its lease and write in one instant. Only an instruction,
    /// such as `before write#1`, names a place in between.
    pub(crate) fn pause_edit(self, run: &Run, later: Micros) -> Option<String> {
        let (id, events) = (self.event(run)?, &run.record.events);
        let (client, at) = (run.record.event(id).node, run.record.event(id).at);
        let first_from = |time| events.partition_point(|event| event.at < time) as u32;
        let words_until = |end| run.compiled.words_within(client, first_from(at)..end).into_iter();
        let (instruction, time) = match self {
            RowFault::PauseBeforeCall(_) => (words_until(id.0 + 1).next_back(), at),
            RowFault::PauseAfterReply(_) => {
                (words_until(first_from(at.plus(Micros(1)))).next(), later)
            }
            RowFault::PauseBeforeReply(_) => (None, later),
            RowFault::Delay(_) | RowFault::Lose(_) => return None,
        };
        let (name, open) = (&run.names().node(client).id, run.compiled.plan.until);
        Some(match instruction {
            Some((word, number)) => format!("pause {name} before {word}#{number} for {open}"),
            None => format!("at {time} pause {name} for {open}"),
        })
    }
}

/// Finds a message by the name that edits use for it, such as `storage>client-a#1`.
pub fn message_named(run: &Run, name: &str) -> Option<MsgId> {
    let index = run.record.messages.iter().position(|sent| run.names().message(sent) == name)?;
    Some(MsgId(index as u32))
}
