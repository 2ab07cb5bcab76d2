//! Marks for client-managed lock queues: queue entries, watches and wake-up counts.

use std::rc::Rc;

use super::Composer;
use super::labels::{LabelRequest, LabelText, TextLine};
use crate::diagram::palette::Role;
use crate::diagram::picture::{Lane, Point, SEAT, Shape, seat_width};
use crate::diagram::scene::labels::short;
use crate::judge::{LockId, Seat, Testimony};
use crate::run::{NodeKind, Run};
use crate::sim::{EventId, Micros, ProcId, Table};

/// The number of queue entries to draw. The rest appear as a count.
const DRAWN: usize = 6;
/// Events closer together than this belong to one burst.
pub(crate) const BURST: Micros = Micros::from_millis(150);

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

/// The number of clients that one change woke, and the running total.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Woken {
    pub event: EventId,
    pub at: Micros,
    pub count: u32,
    pub all: u32,
}

/// The queue states of all locks, in time order.
pub(crate) fn turns(run: &Run) -> Vec<QueueState> {
    let events = run.record.events.iter().enumerate();
    let turns = events.filter_map(|(index, event)| match event.note() {
        Some(Testimony::Line(_, seats)) => {
            let (event, at) = (EventId(index as u32), event.at);
            Some(QueueState { event, at, seats: seats.clone() })
        }
        _ => None,
    });
    turns.collect()
}

/// All watches, in time order.
pub(crate) fn glances(run: &Run) -> Vec<QueueWatch> {
    let mut open: Table<(LockId, ProcId), usize> = Table::new();
    let mut glances: Vec<QueueWatch> = Vec::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let (id, server, at) = (EventId(index as u32), event.node, event.at);
        match event.note() {
            Some(Testimony::Watched { lock, watcher, of }) => {
                open.insert((*lock, *watcher), glances.len());
                let (watcher, of, event) = (*watcher, *of, id);
                glances.push(QueueWatch { event, at, watcher, server, of, fired: None });
            }
            Some(Testimony::Wake(lock, watcher)) => {
                let message = event.message().map(|m| run.record.message(m));
                let came = message.and_then(|m| m.delivered).map(|e| run.record.event(e).at);
                let place = open.remove(&(*lock, *watcher));
                if let (Some(glance), Some(came)) =
                    (place.and_then(|place| glances.get_mut(place)), came)
                {
                    glance.fired = Some((id, at, came));
                }
            }
            _ => {}
        }
    }
    glances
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
            Some(Testimony::Wake(..)) => {
                all += 1;
                match woken.last_mut().filter(|_| !anew) {
                    Some(last) => {
                        *last = Woken { event: id, at, count: last.count + 1, all };
                    }
                    None => woken.push(Woken { event: id, at, count: 1, all }),
                }
                anew = false;
            }
            _ => {}
        }
    }
    woken
}

/// Watches that are drawn as one mark.
#[derive(Default)]
struct WatchGroup {
    first: Option<EventId>,
    /// The time of the latest watch event in the mark.
    shown: Micros,
    ends: Vec<[Point; 2]>,
}

impl WatchGroup {
    fn add(&mut self, event: EventId, at: Micros, ends: [Point; 2]) {
        self.first.get_or_insert(event);
        self.shown = self.shown.max(at);
        self.ends.push(ends);
    }
}

impl Composer<'_> {
    /// Lays out watches as dashed lines with an eye at the watcher's end. When a watch fires, the
    /// eye opens and the line is solid. Watches of one instant share a mark. In a crowd, watches of
    /// one burst do.
    pub(crate) fn glances(&mut self) {
        let burst = |at: Micros| Micros(if self.crowd { at.0 / BURST.0 } else { at.0 });
        let mut marks: Table<(bool, Micros, ProcId, bool), WatchGroup> = Table::new();
        for glance in &self.story.glances {
            let x = self.x(glance.watcher);
            let far = self.x(glance.of.unwrap_or(glance.server));
            let y = self.y(glance.at);
            let whole = glance.of.is_none();
            let key = (false, burst(glance.at), glance.server, whole);
            let ends = [Point { x, y }, Point { x: far, y }];
            marks.entry(key).or_default().add(glance.event, glance.at, ends);
            let Some((event, left, came)) = glance.fired else { continue };
            let from = Point { x, y: self.y(came) };
            // A watch on the whole queue needs no curve: the server's notification already has an
            // arrow.
            let to = match glance.of {
                Some(_) => Point { x: far, y: self.y(left) },
                None => from,
            };
            let key = (true, burst(came), glance.server, whole);
            marks.entry(key).or_default().add(event, came, [from, to]);
        }
        for ((fired, ..), WatchGroup { first, shown, ends }) in marks {
            let (Some(event), role) = (first, if fired { Role::Ink } else { Role::Muted }) else {
                continue;
            };
            ends.iter().for_each(|ends| self.board.block(Shape::eye(ends[0])));
            self.push(event, role, shown, None, Shape::Watch { ends, fired });
        }
    }

    /// The number of queue entries that fit beside the servers.
    fn drawn(&self) -> usize {
        let names = self.run.names();
        let served = |lane: &&Lane| names.node(lane.node).kind == NodeKind::Service;
        let last = self.picture.lanes.iter().rfind(served);
        let next = last.and_then(|l| self.picture.lanes.get(usize::from(l.node.0) + 1));
        let (Some(last), Some(next)) = (last, next) else { return DRAWN };
        // A queue may cross the next lifeline if labels may.
        let room = match self.across() {
            true => self.picture.width - last.x - 14 - 8,
            false => next.x - self.reach(next.node) - last.x - 14 - 30,
        };
        let widest = self.picture.lanes.iter().filter(|l| l.kind == NodeKind::Client);
        let widest = widest.map(|l| seat_width(&short(self.run, l.node))).max().unwrap_or(SEAT);
        usize::try_from(room / widest).unwrap_or(1).clamp(2, DRAWN)
    }

    /// Lays out the queue and the wake-up count after each change. When a crowd joins in a burst,
    /// only the last state is shown.
    pub(crate) fn turns(&mut self) {
        let most = self.drawn();
        for (index, turn) in self.story.turns.iter().enumerate() {
            let next = self.story.turns.get(index + 1);
            let grows = next.is_some_and(|next| {
                next.seats.len() > turn.seats.len() && next.at.since(turn.at) < BURST
            });
            if self.crowd && grows {
                continue;
            }
            let seat = |seat: &Seat| (short(self.run, seat.client), seat.holds);
            let all = turn.seats.len();
            let shown = if all <= most + 1 { all } else { most };
            let seats: Vec<(String, bool)> = turn.seats.iter().take(shown).map(seat).collect();
            let face = LabelText::Seats(seats, all - shown);
            let y = self.y(turn.at);
            let spots = self.in_column(&face, y + 18);
            let (event, from, role, needed) = (turn.event, turn.at, Role::Hold, !self.crowd);
            self.wants.push(LabelRequest { event, role, from, face, spots, turn: 1, y, needed });
        }
        let most = self.story.woken.iter().map(|w| w.count).max();
        for woken in &self.story.woken {
            let line = |text: String, strong| TextLine { text, strong };
            let first = line(format!("{} woken", woken.count), true);
            let second = line(format!("{} in all", woken.all), false);
            let face = LabelText::Blocks(vec![vec![first, second]]);
            let y = self.y(woken.at);
            let spots = self.in_column(&face, y + 24);
            let (event, from, role) = (woken.event, woken.at, Role::Ink);
            // The count is optional if no change wakes more than one client.
            let needed = most > Some(1);
            self.wants.push(LabelRequest { event, role, from, face, spots, turn: 2, y, needed });
        }
    }
}
