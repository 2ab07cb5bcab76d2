//! Topology view of the lock queue and its watches.

use lockscope_core::judge::{ServerRole, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, ProcId};
use lockscope_core::systems::Fact;

use super::builder::TopologyBuilder;
use crate::layout::short_names::cut_short;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Point, Shape, Words};
use crate::scene::queue::watches;
use crate::text_width::{SIZE, fit};

/// The size of a queue entry's box, and the room above it for watches.
const WIDE: i32 = 34;
const HIGH: i32 = 34;
const ABOVE: i32 = 20;
/// The width of the label before the first entry.
const LABEL: i32 = 46;

/// A queue entry as one server knows it.
struct QueueBox {
    client: ProcId,
    number: i64,
    holds: bool,
}

impl TopologyBuilder<'_> {
    /// The best-informed server: the leader, or else the first running server.
    pub(super) fn leader(&self) -> Option<ProcId> {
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
                lockscope_core::sim::What::Note(note)
                | lockscope_core::sim::What::Send(_, Some(note)) => note,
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
}
