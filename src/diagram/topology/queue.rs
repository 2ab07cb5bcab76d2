//! Topology view of consensus systems: the lock queue, watches, session countdowns and compact
//! boxes for many clients.

use super::builder::{Spot, TopologyBuilder};
use crate::diagram::layout::short_names::cut_short;
use crate::diagram::palette::Role;
use crate::diagram::picture::{Anchor, Area, Point, Shape, Words};
use crate::diagram::scene::queue::watches;
use crate::diagram::text_width::{SIZE, fit};
use crate::judge::{IntervalKind, ServerRole, Testimony};
use crate::run::NodeKind;
use crate::sim::{EventId, Micros, ProcId};
use crate::systems::Fact;

/// The size of a queue entry's box, and the room above it for watches.
const WIDE: i32 = 34;
const HIGH: i32 = 34;
const ABOVE: i32 = 20;
/// The width of the label before the first entry.
const LABEL: i32 = 46;
/// The size of a client's box in a crowd.
const CELL: [i32; 2] = [38, 28];

/// A queue entry as one server knows it.
struct QueueBox {
    client: ProcId,
    number: i64,
    holds: bool,
}

impl TopologyBuilder<'_> {
    /// A server's current consensus role.
    pub(super) fn server_role(&self, node: ProcId) -> Option<ServerRole> {
        let last = self.last.filter(|_| !self.world.is_down(node))?;
        let past = self.run.record.events.iter().take(last.0 as usize + 1).rev();
        past.filter(|event| event.node == node).find_map(|event| match event.note() {
            Some(Testimony::Stand(server_role)) => Some(*server_role),
            _ => None,
        })
    }

    /// The best-informed server: the leader, or else the first running server.
    fn leader(&self) -> Option<ProcId> {
        let servers = || self.run.names().of_kind(NodeKind::Service);
        let up = |node: &ProcId| !self.world.is_down(*node);
        let leads = |node: &ProcId| matches!(self.server_role(*node), Some(ServerRole::Leads(_)));
        servers().filter(up).find(leads).or_else(|| servers().find(up))
    }

    /// Reserves room below the servers if the run ever has a queue. Returns the y coordinate below
    /// that room.
    pub(super) fn line(&mut self, above: i32, left: i32, right: i32) -> i32 {
        let events = self.run.record.events.iter();
        let most = events.filter_map(|event| match event.note() {
            Some(Testimony::Line(_, seats)) => Some(seats.len() as i32),
            _ => None,
        });
        let Some(most) = most.max() else { return above };
        let left = left + if right < 550 { 14 } else { 36 };
        let rows = (most + self.fitting(left, right) - 1) / self.fitting(left, right);
        let bottom = above + 14 + rows.max(1) * (HIGH + ABOVE);
        self.queue = Area { left, top: above + 14, right, bottom };
        bottom
    }

    fn fitting(&self, left: i32, right: i32) -> i32 {
        ((right - left - LABEL) / WIDE).max(1)
    }

    /// The box of the queue entry at `index`.
    fn seat(&self, index: usize) -> Area {
        let fitting = self.fitting(self.queue.left, self.queue.right);
        let (row, column) = (index as i32 / fitting, index as i32 % fitting);
        let left = self.queue.left + LABEL + column * WIDE;
        let top = self.queue.top + row * (HIGH + ABOVE) + ABOVE;
        Area { left, top, right: left + WIDE - 4, bottom: top + HIGH }
    }

    /// Draws the current queue and its watches.
    pub(super) fn seats(&mut self) {
        let (Some(server), true) = (self.leader(), self.queue != Area::default()) else { return };
        if self.last.is_none() {
            return;
        }
        let facts = self.world.facts(server);
        let places = facts.into_iter().filter_map(|fact| match fact {
            Fact::Seat { client, number, holds, .. } => Some(QueueBox { client, number, holds }),
            _ => None,
        });
        let places: Vec<QueueBox> = places.collect();
        let changed = self.previous(|_, what| {
            let note = match what {
                crate::sim::What::Note(note) | crate::sim::What::Send(_, Some(note)) => note,
                _ => return false,
            };
            matches!(note, Testimony::Line(..))
        });
        let at = Point { x: self.queue.left, y: self.queue.top + ABOVE + 22 };
        self.words(changed, Role::Muted, "queue", at, Anchor::Start);
        for (index, place) in places.iter().enumerate() {
            self.sit(changed, self.seat(index), place);
        }
        self.arcs(&places);
    }

    fn sit(&mut self, event: EventId, area: Area, place: &QueueBox) {
        let middle = (area.left + area.right) / 2;
        let number = place.number.to_string();
        let number = fit(&number, WIDE - 6, SIZE, false);
        let at = Point { x: middle, y: area.top + 13 };
        let name = cut_short(self.run, place.client, WIDE - 8, SIZE, true);
        if place.holds {
            let lower = Area { top: area.top + 17, ..area };
            self.push(event, Role::Hold, Shape::Box { area });
            self.push(event, Role::Hold, Shape::Plaque { area: lower, text: name });
        } else {
            self.push(event, Role::Muted, Shape::Box { area });
            let (size, strong, mono, halo) = (SIZE, true, false, false);
            let (at, anchor) = (Point { x: middle, y: area.top + 30 }, Anchor::Middle);
            let words = Words { text: name, at, anchor, size, strong, mono, halo };
            self.push(event, Role::Ink, Shape::Words(words));
        }
        let (anchor, size, strong, mono, halo) = (Anchor::Middle, SIZE, false, false, false);
        let words = Words { text: number, at, anchor, size, strong, mono, halo };
        self.push(event, Role::Muted, Shape::Words(words));
    }

    /// Draws the watches above the queue entries. A watch that has just fired is solid.
    fn arcs(&mut self, places: &[QueueBox]) {
        let top = |node: ProcId| {
            let index = places.iter().position(|place| place.client == node)?;
            let area = self.seat(index);
            Some(Point { x: (area.left + area.right) / 2, y: area.top - 7 })
        };
        let whole = Point { x: self.queue.left + 16, y: self.queue.top + ABOVE + 6 };
        let Some(last) = self.last else { return };
        let now = self.world.now();
        let mut arcs = Vec::new();
        for watch in watches(self.run) {
            let fired = watch.fired.filter(|fired| fired.0 <= last);
            if watch.event > last || fired.is_some_and(|fired| fired.2 < now) {
                continue;
            }
            let Some(from) = top(watch.watcher) else { continue };
            let to = match watch.of {
                Some(of) => top(of),
                None => Some(whole),
            };
            // The watched entry may already be gone.
            let to = to.unwrap_or(Point { x: whole.x + 24, y: from.y });
            let event = fired.map_or(watch.event, |fired| fired.0);
            arcs.push((event, from, to, fired.is_some()));
        }
        for (event, from, to, fired) in arcs {
            let role = if fired { Role::Ink } else { Role::Muted };
            let ends = vec![[from, to]];
            self.push(event, role, Shape::Watch { ends, fired });
        }
    }

    /// Draws the remaining session time, as the leader counts it, in the corner of the client's
    /// box.
    pub(super) fn session(&mut self, node: ProcId, area: Area) {
        if self.kind(node) != NodeKind::Client || self.last.is_none() {
            return;
        }
        let Some(server) = self.leader() else { return };
        // Use the client's latest session.
        let found = self.world.facts(server).into_iter().filter_map(|fact| match fact {
            Fact::Session { client, which, until, span, rounded } if client == node => {
                Some((which, until, span, rounded))
            }
            _ => None,
        });
        let found = found.max_by_key(|session| session.0);
        let Some((_, until, span, rounded)) = found else { return };
        let now = self.world.now();
        let whole = u128::from(span.0.saturating_add(rounded.0).max(1));
        let share = |left: Micros| (u128::from(left.0) * 1_000 / whole).min(1_000) as u16;
        let left = until.map(|until| {
            let left = until.since(now);
            let up = left.min(rounded);
            [share(left.since(up)), share(up)]
        });
        let event = self.previous(|n, _| n == node);
        let at = Point { x: area.right - 13, y: area.top + 14 };
        self.push(event, Role::Hold, Shape::Session { at, left });
    }

    /// Gives each client of a crowd a small box. Returns the y coordinate below the boxes.
    pub(super) fn cells(&mut self, clients: &[ProcId], left: i32, wide: i32) -> i32 {
        let [cell, high] = CELL;
        let each = (wide / cell).max(1);
        let mut reach = 0;
        for (index, node) in clients.iter().copied().enumerate() {
            let (row, column) = (index as i32 / each, index as i32 % each);
            let (left, top) = (left + column * cell, 10 + row * high);
            let area = Area { left, top, right: left + cell - 4, bottom: top + high - 4 };
            let label = self.run.names().node(node).label.clone();
            self.out.spots.push(Spot { node, area, label, says: String::new() });
            reach = area.bottom;
        }
        reach + 10
    }

    /// Draws the name, belief and truth of a client in a crowd. Returns a suffix for its status
    /// text.
    pub(super) fn cell(&mut self, node: ProcId, area: Area, event: EventId) -> &'static str {
        let name = cut_short(self.run, node, CELL[0] - 18, SIZE, true);
        let at = Point { x: area.right - 5, y: area.top + 16 };
        let (anchor, size, strong, mono, halo) = (Anchor::End, SIZE, false, false, false);
        let words = Words { text: name, at, anchor, size, strong, mono, halo };
        self.push(event, Role::Ink, Shape::Words(words));
        let bar = |left: i32| Area {
            left: area.left + left,
            top: area.top + 4,
            right: area.left + left + 5,
            bottom: area.bottom - 4,
        };
        let role = self.role(node);
        let belief = self.open(IntervalKind::Belief, node).map(|i| i.began);
        let truth = self.open(IntervalKind::Truth, node).map(|i| i.began);
        if let Some(event) = belief {
            self.push(event, role, Shape::Belief { area: bar(4) });
        }
        if let Some(event) = truth {
            self.push(event, Role::Hold, Shape::Truth { area: bar(11) });
        }
        if self.world.is_down(node) { ", down" } else { "" }
    }
}
