//! Places what runs along the lanes: lifelines, bars, pauses, cuts and breaks in time.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId, Set, Table};

use super::canvas::Canvas;
use super::plot::model::Standing;
use super::rows::IDLE;
use crate::palette::Role;
use crate::picture::{Area, Point, Shape};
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
            if !thin {
                self.uprights.draw(Point { x, y: top }, Point { x, y: end });
            }
            for down in plot.spans.downs.iter().filter(|down| single && down.node == node) {
                let (crash, bottom) =
                    (self.y(down.from), down.ended.map_or(end, |_| self.y(down.to)));
                self.put(EventId(0), Role::Ink, from, alive(top, crash));
                let dead = Shape::Lifeline { x, top: crash, bottom, dashed: true };
                self.put(down.event, Role::Muted, down.from, dead);
                (top, from) = (bottom, down.to);
            }
            self.put(EventId(0), Role::Ink, from, alive(top, end));
            for pause in plot.spans.pauses.iter().filter(|pause| single && pause.node == node) {
                let ladder = Shape::Ladder { x, top: self.y(pause.from), bottom: self.y(pause.to) };
                self.stand(pause.event, Role::Muted, [pause.from, pause.to], ladder);
            }
        }
    }

    /// A client with several grants or places at once has their bars side by side.
    pub(super) fn client_bars(&mut self) {
        let (reach, wide) = self.bar_measures();
        let mut columns: Table<(ProcId, bool), [Micros; 3]> = Table::new();
        for bar in &self.plot.bars {
            let ends = columns.entry((bar.client, bar.standing == Standing::Queued)).or_default();
            let column = ends.iter().position(|end| *end <= bar.from).unwrap_or(0);
            ends[column] = ends[column].max(bar.to);
            let left = self.x(bar.client) - reach - column as i32 * (wide + 2);
            let area =
                Area { left, top: self.y(bar.from), right: left + wide, bottom: self.y(bar.to) };
            let (role, shape) = match bar.standing {
                Standing::Holds => (Role::Hold, Shape::Truth { area }),
                Standing::Stale => (Role::Stale, Shape::Belief { area }),
                Standing::Queued => (Role::Hold, Shape::Valid { area }),
                Standing::Unlocked => (Role::Muted, Shape::Section { area }),
            };
            self.stand(bar.event, role, [bar.from, bar.to], shape);
        }
    }

    /// Shows whose the lock is at each server of a majority lock. Call this after the signs.
    pub(super) fn server_bars(&mut self) {
        let run = self.plot.run;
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
            if let Some(area) = squares.find(|square| self.space.is_free(square)) {
                self.space.block(area);
                let from = self.picture.time_of(area.bottom);
                self.put(record.event, Role::Hold, from, Shape::Plaque { area, text });
            }
        }
    }

    /// Where the link between two nodes is cut: beside the client, or else beside the left one.
    pub(super) fn cut_x(&self, a: ProcId, b: ProcId) -> i32 {
        let client = [(a, b), (b, a)].into_iter().find(|pair| self.plot.is_client(pair.0));
        match client.map(|(client, peer)| (self.x(client), self.x(peer))) {
            Some((x, peer)) if peer < x => x - self.bar_measures().0 - 9,
            Some((x, _)) => x + 15,
            None => self.x(a).min(self.x(b)) + 15,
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
        let plot = self.plot;
        let mut across: Vec<(i32, i32)> = Vec::new();
        for lane in &self.picture.lanes {
            let bar = if plot.is_client(lane.node) { self.bar_measures().0 } else { 0 };
            let (left, right) = (lane.x - ((bar + 2) / 8 + 1) * 8, lane.x + 8);
            match across.last_mut().filter(|last| last.1 >= left) {
                Some(last) => last.1 = right,
                None => across.push((left, right)),
            }
        }
        for pair in self.picture.knots.clone().windows(2) {
            if pair[1].at.since(pair[0].at) < IDLE {
                continue;
            }
            let y = pair[1].y - 26;
            for lane in &across {
                self.space.block(Shape::Fold { across: vec![*lane], y }.bounds());
            }
            let before = plot.run.record.events.partition_point(|event| event.at <= pair[0].at);
            let (event, from) = (EventId(before.saturating_sub(1) as u32), self.picture.time_of(y));
            self.put(event, Role::Muted, from, Shape::Fold { across: across.clone(), y });
        }
    }
}
