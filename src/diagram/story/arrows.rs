//! Places what runs across the lanes: messages with their tokens, watches and wake-ups.

use lockscope_core::judge::{Ask, Testimony, Token};
use lockscope_core::sim::{EventId, ProcId, Table};
use lockscope_narrate as narrate;

use super::canvas::Canvas;
use super::plot::model::{Arrow, Note};
use crate::label_placer::height;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Fate, Mark, Point, Shape, Words};
use crate::scene::model::{End, Flight};
use crate::text_width::{FIGURES, width};

impl Canvas<'_> {
    /// Draws a message. `sign` is the centre and radius of the sign that it causes.
    pub(super) fn arrow(&mut self, flight: &Flight, arrow: Arrow, sign: Option<(Point, i32)>) {
        let x = |node| match self.picture.lane(node) {
            Some(lane) if arrow.whole_group && lane.grouped && !self.plot.is_client(node) => {
                self.group_edge(node) + 12
            }
            _ => self.x(node),
        };
        let (tail, far) = (Point { x: x(flight.from), y: self.y(flight.sent) }, x(flight.to));
        if tail.x == far {
            return;
        }
        let side = (far - tail.x).signum();
        let mut track = vec![tail];
        if let Some((from, until, _)) = flight.held {
            let x = self.cut_x(flight.from, flight.to);
            let ends = [from, until].map(|at| Point { x, y: self.y(at).max(tail.y + 1) });
            track.extend(&ends[..if matches!(flight.end, End::Arrives(_)) { 2 } else { 1 }]);
        }
        let (fate, arrives, head) = match flight.end {
            End::Arrives(at) => {
                let sign = sign
                    .filter(|(centre, _)| centre.x == far && self.picture.time_of(centre.y) <= at);
                let edge = far - side * sign.map_or(0, |sign| sign.1);
                (Fate::Arrives, Some(at), Point { x: edge, y: self.y(at).max(tail.y + 1) })
            }
            End::Lost(at, _) => {
                (Fate::Lost, Some(at), Point { x: far - side * 28, y: self.y(at).max(tail.y + 8) })
            }
            End::Open => {
                (Fate::Open, None, Point { x: far - side * 28, y: self.y(self.plot.run.end) + 1 })
            }
        };
        track.extend((fate == Fate::Arrives || flight.held.is_none()).then_some(head));
        let soft = arrow.role != Role::Ink;
        for leg in track.windows(2) {
            if soft { self.space.dot(leg[0], leg[1]) } else { self.space.draw(leg[0], leg[1]) }
        }
        if let [.., from, to] = track[..] {
            if fate != Fate::Arrives {
                self.space.block(Area::around(to, 7));
            }
            if let Some(token) = arrow.token {
                self.plate(flight, token, [from, to]);
            }
        }
        let shape = Shape::Message { id: flight.id, track, sent: flight.sent, arrives, fate, soft };
        self.picture.marks.push(Mark::new(flight.event, arrow.role, flight.sent, arrives, shape));
    }

    /// Puts a token near the head of its arrow, so that the tokens of writes form a column.
    fn plate(&mut self, flight: &Flight, token: Token, [from, to]: [Point; 2]) {
        let text = narrate::figure(self.plot.run.names(), token);
        let wide = width(&text, FIGURES, true, true) + 10;
        let side = (to.x - from.x).signum();
        let end = if (self.x(flight.to) - to.x).abs() <= 16 { self.x(flight.to) } else { to.x };
        let length = (end - from.x).abs();
        let nearest = (wide / 2 + 22).max(self.picture.width / 14).min(length / 2 + 8);
        let places = (nearest..=nearest.max(length - wide / 2)).step_by(6).map(|back| {
            let x = end - side * back;
            Shape::Plate {
                at: Point { x, y: height(from, to, x) },
                text: text.clone(),
                width: wide,
            }
        });
        let free = places.filter(|plate| self.space.is_free(&plate.bounds()));
        if let Some(plate) =
            free.take(12).min_by_key(|plate| self.uprights.crossings(&plate.bounds()))
        {
            let area = plate.bounds();
            self.space.block(area);
            let passed = self.picture.time_of(((area.top + area.bottom) / 2).max(from.y + 1));
            self.put(flight.event, Role::Ink, passed, plate);
        }
    }

    /// An eye beside the watcher, and a dotted line to what it watches.
    pub(super) fn watch(&mut self, note: &Note, target: ProcId, y: i32) {
        let (own, far) = (self.x(note.node), self.group_edge(target));
        let eye =
            Point { x: if far < own { own - self.bar_measures().0 - 11 } else { own + 14 }, y };
        let to = Point { x: far + 6 * (own - far).signum(), y };
        self.space.draw(eye, to);
        self.space.block(Shape::eye(eye));
        self.put(note.event, note.role, note.at, Shape::Link { from: eye, to, dotted: true });
        self.put(
            note.event,
            note.role,
            note.at,
            Shape::Watch { ends: vec![[eye, eye]], fired: true },
        );
    }

    /// One row of dots for each change that wakes clients of a crowd.
    pub(super) fn wake_ups(&mut self) {
        let radius = self.bar_measures().0 + i32::from(self.bar_measures().0 > 4);
        for row in &self.plot.woken {
            let y = self.y(row.at);
            let xs = row.clients.iter().map(|client| self.x(*client)).collect();
            let dots = Shape::Dots { xs, y, radius };
            let area = dots.bounds();
            let from = Point { x: self.x(self.plot.run.record.event(row.event).node), y };
            self.space.draw(Point { x: area.left, y }, Point { x: area.right, y });
            self.put(
                row.event,
                Role::Muted,
                row.at,
                Shape::Guide { from, to: Point { x: area.right, y } },
            );
            self.put(row.event, Role::Ink, row.at, dots);
        }
    }

    /// One dot for each refused request of a crowd. Dots of one height share a mark.
    pub(super) fn refusals(&mut self) {
        let events = (0..).map(EventId).zip(&self.plot.run.record.events);
        let mut rows: Table<i32, (EventId, Vec<i32>)> = Table::new();
        for (id, event) in events.take_while(|_| self.plot.crowd) {
            if let Some(Testimony::Refuse(_, client, Ask::Acquire, _)) = event.note() {
                let row = rows.entry(self.y(event.at)).or_insert((id, Vec::new()));
                row.0 = id;
                row.1.push(self.x(*client));
            }
        }
        for (y, (last, xs)) in rows {
            let at = self.plot.run.record.event(last).at;
            let dots = Shape::Dots { xs, y, radius: 2 };
            let area = dots.bounds();
            self.space.draw(Point { x: area.left, y }, Point { x: area.right, y });
            self.put(last, Role::Stale, at, dots);
        }
    }

    /// The number of dots at the end of each row, where it fits.
    pub(super) fn wake_up_counts(&mut self) {
        let last = self.picture.lanes.iter().rfind(|lane| self.plot.is_client(lane.node));
        let x = last.map_or(0, |lane| lane.x + 12);
        for row in &self.plot.woken {
            let at = Point { x, y: self.y(row.at) + 4 };
            let words = Words {
                strong: true,
                ..Words::new(row.clients.len().to_string(), at, Anchor::Start)
            };
            let area = words.bounds();
            if self.space.is_free(&area) {
                self.space.block(Area { bottom: area.bottom + 12, ..area });
                self.put(row.event, Role::Ink, row.at, Shape::Words(words));
            }
        }
    }
}
