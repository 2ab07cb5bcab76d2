//! Places what runs along the lanes: lifelines, bars, pauses, cuts, breaks in time, and a crowd's dots.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId, Set, Table};

use super::canvas::Canvas;
use super::plot::model::Standing;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Point, Shape, Words};
use crate::scene::model::CutSpan;
use crate::scene::names::short;
use crate::scene::votes::held_by;

/// The side of the square that names the holder on a server's bar.
const HOLDER: i32 = 16;
/// The length of the line for a cut from some servers of a group.
const STUB: i32 = 24;

impl Canvas<'_> {
    pub(super) fn lifelines(&mut self) {
        let (plot, end) = (self.plot, self.picture.height - 8);
        let lanes =
            self.picture.lanes.iter().map(|lane| (lane.node, lane.x, lane.folded.is_empty()));
        for (node, x, single) in lanes.collect::<Vec<_>>() {
            let (mut top, mut from) = (self.picture.header_height, Micros::ZERO);
            let thin = plot.crowd && plot.is_client(node);
            let alive = |top, bottom| match thin {
                true => Shape::Guide { from: Point { x, y: top }, to: Point { x, y: bottom } },
                false => Shape::Lifeline { x, top, bottom, dashed: false },
            };
            for down in plot.spans.downs.iter().filter(|down| single && down.node == node) {
                let (crash, bottom) =
                    (self.y(down.from), down.ended.map_or(end, |_| self.y(down.to)));
                self.put(EventId(0), Role::Muted, from, alive(top, crash));
                let dead = Shape::Lifeline { x, top: crash, bottom, dashed: true };
                self.put(down.event, Role::Muted, down.from, dead);
                (top, from) = (bottom, down.to);
            }
            self.put(EventId(0), Role::Muted, from, alive(top, end));
            for pause in plot.spans.pauses.iter().filter(|pause| single && pause.node == node) {
                // A client's bar stands on its lifeline.
                let x = if plot.is_client(node) && !thin { x - self.half_bar() - 8 } else { x };
                let ladder = Shape::Ladder { x, top: self.y(pause.from), bottom: self.y(pause.to) };
                self.stand(pause.event, Role::Muted, [pause.from, pause.to], ladder);
            }
        }
    }

    /// A client with several grants or places at once has their bars side by side.
    pub(super) fn client_bars(&mut self) {
        let (reach, wide) = (self.half_bar(), 2 * self.half_bar());
        let mut columns: Table<(ProcId, bool), [Micros; 3]> = Table::new();
        for bar in &self.plot.bars {
            let ends = columns.entry((bar.client, bar.standing == Standing::Queued)).or_default();
            let column = ends.iter().position(|end| *end <= bar.from).unwrap_or(0);
            ends[column] = ends[column].max(bar.to);
            let left = self.x(bar.client) - reach + column as i32 * (wide + 2);
            let (top, bottom) = (self.y(bar.from), self.y(bar.to));
            let area = Area { left, top, right: left + wide, bottom };
            let (role, shape) = match bar.standing {
                Standing::Holds => (Role::Hold, Shape::Truth { area }),
                Standing::Stale => (Role::Stale, Shape::Belief { area }),
                Standing::Queued => (Role::Hold, Shape::Valid { area }),
                Standing::Unlocked => (Role::Muted, Shape::Section { area }),
            };
            self.stand(bar.event, role, [bar.from, bar.to], shape);
        }
    }

    /// Shows whose the lock is at each server of a majority lock.
    pub(super) fn server_bars(&mut self) {
        let run = self.plot.run;
        let is_on_server = |area: &Area| area.left < self.x(ProcId(0));
        let signs = self.picture.marks.iter().filter(|mark| mark.shape.icon().is_some());
        let signs = Vec::from_iter(signs.map(|mark| mark.bounds).filter(is_on_server));
        for record in held_by(run) {
            let (top, bottom) = (self.y(record.from), self.y(record.to));
            let lane = self.picture.lane(record.node).filter(|lane| lane.grouped);
            // An attempt that the plot leaves out has no rows, so its bar would be a sliver.
            let Some(lane) = lane.filter(|_| bottom - top > HOLDER / 2) else { continue };
            let area = Area::sized(lane.x - HOLDER / 2, top, HOLDER, bottom - top - 1);
            self.stand(record.event, Role::Hold, [record.from, record.to], Shape::Truth { area });
            let name = short(run, record.client);
            let text = name.rsplit(' ').next().unwrap_or_default().chars().take(1).collect();
            let tops = (top..bottom - HOLDER).step_by(4).take(16);
            let mut squares = tops.map(|top| Area::sized(area.left, top, HOLDER, HOLDER));
            if let Some(area) = squares.find(|square| !signs.iter().any(|sign| sign.meets(square)))
            {
                let from = self.picture.time_of(area.bottom);
                self.put(record.event, Role::Hold, from, Shape::Plaque { area, text });
            }
        }
    }

    fn spares_a_server(&self, cut: &CutSpan) -> bool {
        let names = self.plot.run.names();
        let (client, peer) = (cut.from.min(cut.to), cut.from.max(cut.to));
        let alike = |other: &&CutSpan| other.at == cut.at && other.from.min(other.to) == client;
        self.plot.is_client(client)
            && names.member(peer).is_some()
            && self.plot.spans.cuts.iter().filter(alike).count()
                < names.of_kind(NodeKind::Service).count()
    }

    pub(super) fn cuts(&mut self) {
        let mut drawn = Set::new();
        for cut in &self.plot.spans.cuts {
            let (x, top, bottom) =
                (self.cut_x(cut.from, cut.to), self.y(cut.at), self.y(cut.until));
            // A line of full length would seem to cut a client off from all servers.
            let bottom = if self.spares_a_server(cut) { bottom.min(top + STUB) } else { bottom };
            if drawn.insert((x, top, bottom)) {
                self.stand(
                    cut.event,
                    Role::Muted,
                    [cut.at, cut.until],
                    Shape::Cut { x, top, bottom },
                );
            }
        }
    }

    pub(super) fn breaks(&mut self) {
        let mut across: Vec<(i32, i32)> = Vec::new();
        for lane in &self.picture.lanes {
            let is_client = self.plot.is_client(lane.node) && !self.plot.crowd;
            let (left, right) = (lane.x - if is_client { 24 } else { 8 }, lane.x + 8);
            match across.last_mut().filter(|last| last.1 >= left) {
                Some(last) => last.1 = right,
                None => across.push((left, right)),
            }
        }
        for (y, since) in std::mem::take(&mut self.breaks) {
            let before = self.plot.run.record.events.partition_point(|event| event.at <= since);
            let (event, from) = (EventId(before.saturating_sub(1) as u32), self.picture.time_of(y));
            self.put(event, Role::Muted, from, Shape::Fold { across: across.clone(), y });
        }
    }

    /// One dot for each client of a crowd that is woken or refused.
    pub(super) fn crowd_dots(&mut self) {
        if self.plot.crowd {
            self.wake_ups();
            self.refusals();
        }
    }

    /// One row for each change that wakes clients, with their number at its end where that fits.
    fn wake_ups(&mut self) {
        let (plot, size) = (self.plot, self.picture.style.text());
        let radius = self.half_bar() + i32::from(self.half_bar() > 4);
        let last = self.picture.lanes.iter().rfind(|lane| plot.is_client(lane.node));
        let end = last.map_or(0, |lane| lane.x + 12);
        let words = self.picture.marks.iter().filter(|mark| matches!(mark.shape, Shape::Words(_)));
        let mut taken = Vec::from_iter(words.map(|mark| mark.bounds));
        for row in &plot.woken {
            let y = self.y(row.at);
            let xs = row.clients.iter().map(|client| self.x(*client)).collect();
            let dots = Shape::Dots { xs, y, radius };
            let from = Point { x: self.x(plot.run.record.event(row.event).node), y };
            let guide = Shape::Guide { from, to: Point { x: dots.bounds().right, y } };
            self.put(row.event, Role::Muted, row.at, guide);
            self.put(row.event, Role::Ink, row.at, dots);
            let at = Point { x: end, y: y + 4 };
            let count = Words::new(row.clients.len().to_string(), at, Anchor::Start);
            let count = Words { strong: true, size, ..count };
            let area = count.bounds();
            if area.top >= self.picture.header_height && !taken.iter().any(|own| own.meets(&area)) {
                taken.push(Area { bottom: area.bottom + 12, ..area });
                self.put(row.event, Role::Ink, row.at, Shape::Words(count));
            }
        }
    }

    /// Refusals of one height share a mark.
    fn refusals(&mut self) {
        let record = &self.plot.run.record;
        let mut rows: Table<i32, (EventId, Vec<i32>)> = Table::new();
        for (id, event) in (0..).map(EventId).zip(&record.events) {
            if let Some(Testimony::Refuse(_, client, Ask::Acquire, _)) = event.note() {
                let row = rows.entry(self.y(event.at)).or_insert((id, Vec::new()));
                row.0 = id;
                row.1.push(self.x(*client));
            }
        }
        for (y, (last, xs)) in rows {
            self.put(last, Role::Stale, record.event(last).at, Shape::Dots { xs, y, radius: 2 });
        }
    }
}
