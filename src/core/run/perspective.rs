//! One node's perspective on a run: its actions and its sent and received messages, by its own
//! clock.
//!
//! All other events are hidden from the node. A process sees a message when it reads it, not on
//! arrival. So a stopped process sees nothing. A process does not notice its own pause. Afterwards
//! its clock has jumped. A restarted process remembers nothing from before the restart.

use super::run::Run;
use crate::judge::Testimony;
use crate::sim::{ClockKind, Discard, Event, EventId, Local, MsgId, ProcId, What};

/// One event that a node has seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Observation {
    /// The event.
    pub event: EventId,
    /// The event at which the node learns of `event`. A paused process reads its messages later.
    pub since: EventId,
    /// The reading of the node's monotonic clock.
    pub local: Local,
    /// The readings of the node's wall clock and boot clock.
    pub others: [Local; 2],
    /// The node's part in the event.
    pub what: ObservationKind,
}

/// A node's part in an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ObservationKind {
    /// The node acted, or reported its own state.
    Did,
    /// The node sent this message.
    Sent(MsgId),
    /// The node read this message.
    Got(MsgId),
    /// The node learned that its connection to this peer is gone.
    Gone(ProcId),
}

/// A node's perspective: every event that it has seen in a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Perspective {
    /// The observing node.
    pub node: ProcId,
    /// The events seen, in order.
    pub seen: Vec<Observation>,
}

impl Perspective {
    /// Computes a node's perspective on a run.
    pub fn of(run: &Run, node: ProcId) -> Perspective {
        let mut sink =
            PerspectiveSink { run, node, seen: Vec::new(), unread: Vec::new(), alive: true };
        let mut world = run.compiled.world();
        loop {
            let first = world.events();
            let stood = world.halt(node).is_some();
            if !world.step(&mut Discard) {
                break;
            }
            let [local, wall, boot] = [ClockKind::Mono, ClockKind::Wall, ClockKind::Boot]
                .map(|kind| world.clocks(node).get(kind).read(world.now()));
            let now = (local, [wall, boot]);
            sink.step(first..world.events(), now, stood, world.halt(node).is_some());
        }
        Perspective { node, seen: sink.seen }
    }

    /// The events that the node has seen between its latest start and `last`.
    pub fn until(&self, run: &Run, last: Option<EventId>) -> &[Observation] {
        let Some(last) = last else { return &[] };
        let seen = &self.seen[..self.seen.partition_point(|s| s.since <= last)];
        let starts =
            |s: &Observation| matches!(run.record.event(s.event).what, What::Start | What::Restart);
        let dies = |e: &Event<Testimony>| e.node == self.node && matches!(e.what, What::Crash(_));
        let events = &run.record.events;
        let past = events.get(..=last.0 as usize).unwrap_or(events);
        let died = past.iter().rposition(dies);
        let born = seen.iter().rposition(starts).unwrap_or(0);
        match (died, seen.get(born)) {
            // A crashed node sees nothing.
            (Some(died), Some(start)) if start.event.0 < died as u32 => &[],
            _ => &seen[born..],
        }
    }
}

/// A node's clock readings: monotonic, then wall and boot.
type ClockReadings = (Local, [Local; 2]);

struct PerspectiveSink<'r> {
    run: &'r Run,
    node: ProcId,
    seen: Vec<Observation>,
    /// Messages and connection resets that the node has not read yet.
    unread: Vec<(EventId, ObservationKind)>,
    alive: bool,
}

impl PerspectiveSink<'_> {
    /// Processes the events of one simulation step.
    fn step(
        &mut self,
        events: std::ops::Range<u32>,
        now: ClockReadings,
        mut stood: bool,
        stands: bool,
    ) {
        for id in events.clone().map(EventId) {
            let event = self.run.record.event(id);
            if event.node != self.node {
                continue;
            }
            match &event.what {
                What::Resume => stood = false,
                What::Crash(_) => {
                    self.alive = false;
                    self.unread.clear();
                }
                What::Start | What::Restart => self.alive = true,
                _ => {}
            }
            let Some(what) = part_in(event).filter(|_| self.alive) else { continue };
            if matches!(what, ObservationKind::Got(_) | ObservationKind::Gone(_)) {
                if stood {
                    self.unread.push((id, what));
                    continue;
                }
            } else {
                self.read(event, id, now);
            }
            let (local, others) = now;
            self.seen.push(Observation { event: id, since: id, local, others, what });
        }
        if !stood
            && !stands
            && let Some(last) = events.last()
        {
            self.read_all(usize::MAX, EventId(last), now);
        }
    }

    /// Marks a message as read before any event that it causes.
    fn read(&mut self, event: &Event<Testimony>, id: EventId, now: ClockReadings) {
        let letter = |u: &(EventId, ObservationKind)| event.causes.iter().any(|c| c == u.0);
        if let Some(place) = self.unread.iter().position(letter) {
            self.read_all(place + 1, id, now);
        }
    }

    fn read_all(&mut self, count: usize, since: EventId, now: ClockReadings) {
        let count = count.min(self.unread.len());
        for (event, what) in self.unread.drain(..count) {
            let (local, others) = now;
            self.seen.push(Observation { event, since, local, others, what });
        }
    }
}

/// A node's part in an event on its lane. `None` if only an observer can see the event.
fn part_in(event: &Event<Testimony>) -> Option<ObservationKind> {
    match event.what {
        What::Send(msg, _) => Some(ObservationKind::Sent(msg)),
        What::Deliver(msg) => Some(ObservationKind::Got(msg)),
        What::Reset(peer) => Some(ObservationKind::Gone(peer)),
        What::Start
        | What::Restart
        | What::Work(_)
        | What::Sleep(_)
        | What::Handle(_)
        | What::End(_) => Some(ObservationKind::Did),
        // Only the judge knows when a truth will end in true time.
        What::Note(Testimony::Expires(..) | Testimony::Moves(..)) => None,
        What::Note(_) => Some(ObservationKind::Did),
        _ => None,
    }
}
