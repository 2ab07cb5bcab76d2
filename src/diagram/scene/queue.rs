//! Finds what a client-managed lock queue shows: its entries, watches and wake-up counts.

use std::rc::Rc;

use lockscope_core::judge::{LockId, Seat, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId, Table};

/// The queue of a lock from one moment on.
#[derive(Clone, Debug)]
pub(crate) struct QueueState {
    pub event: EventId,
    pub at: Micros,
    pub seats: Rc<[Seat]>,
}

/// A client's watch on another client's queue entry, or on the whole queue.
#[derive(Clone, Copy, Debug)]
pub(crate) struct QueueWatch {
    pub event: EventId,
    pub at: Micros,
    pub watcher: ProcId,
    pub server: ProcId,
    pub of: Option<ProcId>,
    /// The notification's event, send time and arrival time.
    pub fired: Option<(EventId, Micros, Micros)>,
}

/// The clients that one change woke, and the running total.
#[derive(Clone, Debug)]
pub(crate) struct Woken {
    pub event: EventId,
    pub at: Micros,
    pub clients: Vec<ProcId>,
    pub all: u32,
}

/// The queue states of all locks, in time order.
pub(super) fn queue_states(run: &Run) -> Vec<QueueState> {
    let events = (0..).map(EventId).zip(&run.record.events);
    let queue_states = events.filter_map(|(id, event)| match event.note() {
        Some(Testimony::Line(_, seats)) => {
            Some(QueueState { event: id, at: event.at, seats: seats.clone() })
        }
        _ => None,
    });
    queue_states.collect()
}

/// All watches, in time order.
pub(crate) fn watches(run: &Run) -> Vec<QueueWatch> {
    let mut open: Table<(LockId, ProcId), usize> = Table::new();
    let mut watches: Vec<QueueWatch> = Vec::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let (id, server, at) = (EventId(index as u32), event.node, event.at);
        match event.note() {
            Some(Testimony::Watched { lock, watcher, of }) => {
                open.insert((*lock, *watcher), watches.len());
                let (watcher, of, event) = (*watcher, *of, id);
                watches.push(QueueWatch { event, at, watcher, server, of, fired: None });
            }
            Some(Testimony::Wake(lock, watcher)) => {
                let message = event.message().map(|m| run.record.message(m));
                let came = message.and_then(|m| m.delivered).map(|e| run.record.event(e).at);
                let place = open.remove(&(*lock, *watcher));
                if let (Some(place), Some(came)) = (place, came) {
                    watches[place].fired = Some((id, at, came));
                }
            }
            _ => {}
        }
    }
    watches
}

/// Counts the clients that each change woke. A new count starts whenever a client leaves a queue.
pub(crate) fn woken(run: &Run) -> Vec<Woken> {
    let mut woken: Vec<Woken> = Vec::new();
    let (mut all, mut anew) = (0, true);
    let mut stood: Table<LockId, usize> = Table::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let (id, at) = (EventId(index as u32), event.at);
        match event.note() {
            Some(Testimony::Line(lock, seats)) => {
                let before = stood.insert(*lock, seats.len());
                anew |= before.is_some_and(|before| seats.len() <= before);
            }
            Some(Testimony::Wake(_, client)) => {
                all += 1;
                match woken.last_mut().filter(|_| !anew) {
                    Some(last) => {
                        (last.event, last.at, last.all) = (id, at, all);
                        last.clients.push(*client);
                    }
                    None => woken.push(Woken { event: id, at, clients: vec![*client], all }),
                }
                anew = false;
            }
            _ => {}
        }
    }
    woken
}
