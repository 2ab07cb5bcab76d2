//! The event record: a run's events and messages in order, with their causes. The record is stored
//! outside the world.

use super::domain::{ConnId, CrashKind, Domain, EventId, Halt, MsgId, ProcId};
use super::evaluation::ArithmeticError;
use super::time::{Micros, Ratio};

/// Up to three events that caused another event, the nearest first.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Causes([u32; 3]);

/// No event has this id: a run ends long before.
const NOBODY: u32 = u32::MAX;

impl Causes {
    /// No cause within the run. The event comes from an edit or the start.
    pub const NONE: Causes = Causes([NOBODY; 3]);

    /// A single cause.
    pub const fn one(id: EventId) -> Causes {
        Causes([id.0, NOBODY, NOBODY])
    }

    /// These causes and one more, if it is new and there is room.
    #[must_use]
    #[inline]
    pub fn and(mut self, id: Option<EventId>) -> Causes {
        let Some(id) = id else { return self };
        // The causes fill from the front, so a known one comes before the first free place.
        if let Some(place) = self.0.iter_mut().find(|c| **c == NOBODY || **c == id.0) {
            *place = id.0;
        }
        self
    }

    /// The causes, nearest first.
    pub fn iter(&self) -> impl Iterator<Item = EventId> + '_ {
        self.0.iter().filter(|c| **c != NOBODY).map(|c| EventId(*c))
    }
}

/// The kind and data of an event. The set is closed, so every reader handles every case.
#[derive(Clone, PartialEq, Debug)]
pub enum What<N> {
    /// A process starts for the first time.
    Start,
    /// A process sends a message. The note gives its purpose, unless the message is only a reply.
    Send(MsgId, Option<N>),
    /// The network duplicates a message on a separate connection, without the sender's knowledge.
    /// The fields are the copy and the original.
    Copy(MsgId, MsgId),
    /// A message reaches its process's inbox.
    Deliver(MsgId),
    /// A message is lost: it was dropped, followed a dropped message, or its receiver is gone.
    Lose(MsgId),
    /// A message reached the place of a cut and is held there until the link heals.
    Hold(MsgId),
    /// A connection is reset because the peer crashed or restarted. A stopped process learns of the
    /// reset when it resumes.
    Reset(ProcId),
    /// A task begins to use the processor for that long.
    Work(Micros),
    /// A task sets a timer and waits.
    Sleep(Micros),
    /// A notice starts a handler task with this index.
    Handle(usize),
    /// A task ended. The process ends with its first task.
    End(usize),
    /// A process stops for this duration. The kind of stop decides which clocks keep running.
    Halt(Halt, Micros),
    /// A stopped process resumes.
    Resume,
    /// Stopped clocks run again, while a longer stop of another kind continues.
    Wake,
    /// One task of a process stops for that long.
    PauseTask(usize, Micros),
    /// A paused task resumes.
    ResumeTask(usize),
    /// A process dies.
    Crash(CrashKind),
    /// A crashed process starts again.
    Restart,
    /// The link from this event's node to the given node is cut.
    Cut(ProcId),
    /// The link from this event's node to the given node heals.
    Heal(ProcId),
    /// The generic event of a fault that has no event of its own. The fields are the keyword and
    /// the index of its edit.
    Fault(&'static str, usize),
    /// A clock runs at another rate.
    ClockRate(Ratio),
    /// A setting changed from here on. The index identifies the edit.
    Set(usize),
    /// An external message reaches a process's inbox. The index identifies the edit.
    Outside(usize),
    /// A limit is reached, and the run ends.
    Limit(Limit),
    /// A statement by an actor.
    Note(N),
}

/// A limit that ends a run early.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// The node's program executed [`super::MOST_STEPS`] lines in a row without waiting.
    Steps,
    /// The run has [`super::MOST_EVENTS`] events.
    Events,
    /// [`super::MOST_AT_ONCE`] events happened without time advancing.
    AtOnce,
    /// The programs have used up the run's budget of instructions, or have stored or scanned too much.
    Budget,
    /// The instruction at `pc` in one of the node's tasks has no value.
    #[allow(missing_docs, reason = "said above")]
    Arithmetic { error: ArithmeticError, task: u16, pc: u16 },
}

/// One event of a run.
#[derive(Clone, PartialEq, Debug)]
pub struct Event<N> {
    /// The true time of the event.
    pub at: Micros,
    /// The node where the event happened.
    pub node: ProcId,
    /// The event's kind and data.
    pub what: What<N>,
    /// The events that caused this one.
    pub causes: Causes,
}

impl<N> Event<N> {
    /// The actor's note in this event, if any.
    pub fn note(&self) -> Option<&N> {
        match &self.what {
            What::Note(note) | What::Send(_, Some(note)) => Some(note),
            _ => None,
        }
    }

    /// The message that this event is about.
    pub fn message(&self) -> Option<MsgId> {
        match self.what {
            What::Send(id, _)
            | What::Copy(id, _)
            | What::Deliver(id)
            | What::Lose(id)
            | What::Hold(id) => Some(id),
            _ => None,
        }
    }
}

/// The record of a sent message.
#[derive(Clone, Debug)]
pub struct MessageInfo<B> {
    /// The sender.
    pub from: ProcId,
    /// The receiver.
    pub to: ProcId,
    /// The connection that carried the message. Each direction is one FIFO stream.
    pub conn: ConnId,
    /// Which send of that ordered pair, from 1: the number of `client-a>resource#1`. A copy has
    /// the number of its original.
    pub number: u32,
    /// The original, if this message is a copy.
    pub copy_of: Option<MsgId>,
    /// The payload.
    pub body: B,
    /// The event of its sending.
    pub sent: EventId,
    /// The event of its arrival, if it arrived.
    pub delivered: Option<EventId>,
    /// The event of its loss, if it was lost.
    pub lost: Option<EventId>,
}

/// The receiver of a world's events and messages.
pub trait Sink<D: Domain> {
    /// Takes the next event; ids count up from 0.
    fn event(&mut self, event: Event<D::Note>);
    /// Takes the next message, not yet delivered or lost; ids count up from 0. Its sending is the
    /// next event.
    fn message(&mut self, message: MessageInfo<D::Body>);
}

/// A sink that discards everything. Seeking uses it, because the record already exists.
#[derive(Clone, Copy, Debug)]
pub struct Discard;

impl<D: Domain> Sink<D> for Discard {
    fn event(&mut self, _: Event<D::Note>) {}
    fn message(&mut self, _: MessageInfo<D::Body>) {}
}

/// All events and messages of a run.
#[derive(Debug)]
pub struct Record<D: Domain> {
    /// Events in order; [`EventId`] is the index.
    pub events: Vec<Event<D::Note>>,
    /// Messages in the order of sending; [`MsgId`] is the index.
    pub messages: Vec<MessageInfo<D::Body>>,
}

impl<D: Domain> Default for Record<D> {
    fn default() -> Self {
        Record { events: Vec::new(), messages: Vec::new() }
    }
}

impl<D: Domain> Record<D> {
    /// The event with this id.
    pub fn event(&self, id: EventId) -> &Event<D::Note> {
        &self.events[id.0 as usize]
    }

    /// The message with this id.
    pub fn message(&self, id: MsgId) -> &MessageInfo<D::Body> {
        &self.messages[id.0 as usize]
    }

    /// The send event of a message. For a copy, the send event of the original.
    pub fn sending(&self, id: MsgId) -> EventId {
        let message = self.message(id);
        message.copy_of.map_or(message.sent, |of| self.message(of).sent)
    }
}

impl<D: Domain> Sink<D> for Record<D> {
    fn event(&mut self, event: Event<D::Note>) {
        let id = EventId(self.events.len() as u32);
        match event.what {
            What::Deliver(msg) => self.messages[msg.0 as usize].delivered = Some(id),
            What::Lose(msg) => self.messages[msg.0 as usize].lost = Some(id),
            _ => {}
        }
        self.events.push(event);
    }

    fn message(&mut self, message: MessageInfo<D::Body>) {
        self.messages.push(message);
    }
}
