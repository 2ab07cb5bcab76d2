//! Places and labels the marks of client-managed lock queues: entries, watches and wake-up counts.

use lockscope_core::judge::Seat;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId, Table};
use lockscope_narrate::short_name;

use super::composer::Composer;
use super::labels::{LabelText, Placement, TextLine};
use crate::palette::Role;
use crate::picture::{Point, SEAT, Shape, seat_width};
use crate::scene::crowd::BURST;

/// The number of queue entries to draw. The rest appear as a count.
const DRAWN: usize = 6;

/// Watches that are drawn as one mark.
struct WatchGroup {
    first: EventId,
    /// The time of the latest watch event in the mark.
    shown: Micros,
    ends: Vec<[Point; 2]>,
}

impl Composer<'_> {
    /// Lays out watches as dashed lines with an eye at the watcher's end. When a watch fires, the
    /// eye opens and the line is solid. Watches of one instant share a mark. In a crowd, watches of
    /// one burst do.
    pub(super) fn watches(&mut self) {
        let burst = |at: Micros| Micros(if self.scene.crowd { at.0 / BURST.0 } else { at.0 });
        let mut marks: Table<(bool, Micros, ProcId, bool), WatchGroup> = Table::new();
        let mut add = |key, event, at, ends| {
            let new = WatchGroup { first: event, shown: at, ends: Vec::new() };
            let group = marks.entry(key).or_insert(new);
            group.shown = group.shown.max(at);
            group.ends.push(ends);
        };
        for watch in &self.scene.watches {
            let x = self.x(watch.watcher);
            let far = self.x(watch.of.unwrap_or(watch.server));
            let y = self.y(watch.at);
            let whole = watch.of.is_none();
            let key = (false, burst(watch.at), watch.server, whole);
            add(key, watch.event, watch.at, [Point { x, y }, Point { x: far, y }]);
            let Some((event, left, came)) = watch.fired else { continue };
            let from = Point { x, y: self.y(came) };
            // A watch on the whole queue needs no curve: the server's notification already has an
            // arrow.
            let to = match watch.of {
                Some(_) => Point { x: far, y: self.y(left) },
                None => from,
            };
            let key = (true, burst(came), watch.server, whole);
            add(key, event, came, [from, to]);
        }
        for ((fired, ..), WatchGroup { first, shown, ends }) in marks {
            let role = if fired { Role::Ink } else { Role::Muted };
            ends.iter().for_each(|ends| self.space.block(Shape::eye(ends[0])));
            self.push(first, role, shown, None, Shape::Watch { ends, fired });
        }
    }

    /// The number of queue entries that fit beside the servers.
    fn entries_that_fit(&self) -> usize {
        let last = self.picture.lanes.iter().rfind(|lane| lane.kind == NodeKind::Service);
        let next = last.and_then(|l| self.picture.lanes.get(self.position(l.node) + 1));
        let (Some(last), Some(next)) = (last, next) else { return DRAWN };
        // A queue may cross the next lifeline if labels may.
        let room = match self.labels_cross_lanes() {
            true => self.picture.width - last.x - 14 - 8,
            false => next.x - self.reach(next.node) - last.x - 14 - 30,
        };
        let widest = self.picture.lanes.iter().filter(|l| l.kind == NodeKind::Client);
        let widest =
            widest.map(|l| seat_width(&short_name(self.run, l.node))).max().unwrap_or(SEAT);
        usize::try_from(room / widest).unwrap_or(1).clamp(2, DRAWN)
    }

    /// Lays out the queue and the wake-up count after each change. When a crowd joins in a burst,
    /// only the last state is shown.
    pub(super) fn queue_states(&mut self) {
        let most = self.entries_that_fit();
        for (index, state) in self.scene.queue_states.iter().enumerate() {
            let next = self.scene.queue_states.get(index + 1);
            let grows = next.is_some_and(|next| {
                next.seats.len() > state.seats.len() && next.at.since(state.at) < BURST
            });
            if self.scene.crowd && grows {
                continue;
            }
            let seat = |seat: &Seat| (short_name(self.run, seat.client), seat.holds);
            let all = state.seats.len();
            let shown = if all <= most + 1 { all } else { most };
            let seats: Vec<(String, bool)> = state.seats.iter().take(shown).map(seat).collect();
            let text = LabelText::Seats(seats, all - shown);
            let y = self.y(state.at);
            let slots = self.in_column(&text, y + 18);
            let placement = Placement { priority: 1, y, needed: !self.scene.crowd };
            self.label(state.event, Role::Hold, state.at, text, slots, placement);
        }
        let most = self.scene.woken.iter().map(|w| w.clients.len()).max();
        for woken in &self.scene.woken {
            let line = |text: String, strong| TextLine { text, strong };
            let first = line(format!("{} notified", woken.clients.len()), true);
            let second = line(format!("{} total", woken.all), false);
            let text = LabelText::Blocks(vec![vec![first, second]]);
            let y = self.y(woken.at);
            let slots = self.in_column(&text, y + 24);
            // The count is optional if no change wakes more than one client.
            let placement = Placement { priority: 2, y, needed: most > Some(1) };
            self.label(woken.event, Role::Ink, woken.at, text, slots, placement);
        }
    }
}
