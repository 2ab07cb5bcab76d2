//! Places the messages, each with its words.

use lockscope_core::sim::ProcId;
use lockscope_narrate as narrate;

use super::canvas::Canvas;
use super::labels::Label;
use super::plot::model::{Arrow, Note};
use crate::palette::Role;
use crate::picture::{Area, Fate, Mark, Point, Shape};
use crate::scene::message_words::message_words;
use crate::scene::model::{End, Flight};

/// How far an arrow's head reaches above and below its line.
const HEAD: i32 = 4;
/// A message that does not arrive ends this far before its receiver.
const SHORT: i32 = 28;

impl Canvas<'_> {
    fn arrow_of(&self, flight: &Flight) -> Arrow {
        self.plot.arrows[flight.id.0 as usize].unwrap_or(Arrow::ROUTINE)
    }

    /// The places of an arrow's tail and head.
    fn ends(&self, flight: &Flight) -> [i32; 2] {
        let whole_group = self.arrow_of(flight).whole_group;
        let x = |node: ProcId| match self.picture.lane(node) {
            Some(lane) if whole_group && lane.grouped && !self.plot.is_client(node) => {
                self.group_edge(node) + 10
            }
            _ => self.x(node),
        };
        let side = (x(flight.to) - x(flight.from)).signum();
        let bar = if self.plot.is_client(flight.to) { self.half_bar() } else { 0 };
        [x(flight.from), x(flight.to) - side * bar]
    }

    /// An arrow's words, on the client's side of the arrow if there is room. They end before a sign
    /// at its head.
    fn arrow_label(
        &self,
        flight: &Flight,
        [tail, head]: [i32; 2],
        has_sign: bool,
    ) -> Option<Label> {
        let (names, arrow) = (self.plot.run.names(), self.arrow_of(flight));
        let mut wordings = match self.plot.arrow_words.get(&flight.id) {
            Some(own) => own.wordings.clone(),
            None => vec![message_words(self.plot.run, flight.id).0],
        };
        if let Some(token) = arrow.token.filter(|_| self.shows_tokens) {
            let run = self.plot.run;
            let sent = run.record.event(run.record.sending(flight.id)).note();
            let name = match sent.and_then(|note| note.operation()) {
                _ if run.has_ordered_tokens() => names.wording.token,
                Some(op) if !run.carries_lock_value(op) => "token",
                _ => "value",
            };
            let figure = narrate::figure(names, token);
            wordings.iter_mut().for_each(|words| *words += &format!(", {name}\u{a0}{figure}"));
        }
        let ends = if self.plot.is_client(flight.to) { [head, tail] } else { [tail, head] };
        let room = match (has_sign, tail < head) {
            (false, _) => [0, self.picture.width],
            (true, true) => [0, head],
            (true, false) => [head, self.picture.width],
        };
        self.label_above(&wordings, ends, room, arrow.role == Role::Fenced)
    }

    fn put_arrow_label(&mut self, flight: &Flight, label: Option<Label>, y: i32) {
        let run = self.plot.run;
        let own = self.plot.arrow_words.get(&flight.id).and_then(|words| words.event);
        let event = own.unwrap_or(flight.event);
        if let Some(label) = label {
            self.write(
                &label,
                y,
                (event, run.record.event(event).at),
                self.arrow_of(flight).role,
                None,
            );
        }
    }

    fn row_for_line(&self, line: Area, label: Option<&Label>) -> i32 {
        let words = label.map(|label| self.skyline.row_for(label.claim()));
        self.skyline.row_for(line).max(words.unwrap_or(0))
    }

    /// Places a level arrow with the sign at its head. Returns its row.
    pub(super) fn level_arrow(&mut self, flight: &Flight, sign: Option<&Note>, least: i32) -> i32 {
        let [tail, head] = self.ends(flight);
        if self.x(flight.from) == self.x(flight.to) {
            return sign.map_or(least, |sign| self.note(sign, least));
        }
        let side = (head - tail).signum();
        let sign = sign.map(|sign| self.set_note(sign, least, Some(tail)));
        // The words must not depend on the sign, which may be the answer to a question.
        let before_sign = head - side * sign.as_ref().map_or(0, |_| 12);
        let label = self.arrow_label(flight, [tail, before_sign], sign.is_some());
        let line = strip([tail, head]);
        let mut y = least.max(self.row_for_line(line, label.as_ref()));
        let mut head = head;
        if let Some(sign) = sign {
            (y, head) = (y.max(self.row_for_note(&sign)), head - side * sign.radius());
            self.put_note(sign, y);
        }
        self.skyline.take(line, y);
        self.put_arrow_label(flight, label, y);
        self.put_arrow(flight, vec![Point { x: tail, y }, Point { x: head, y }], Fate::Arrives);
        y
    }

    /// Places the words and the start of an arrow that slants. Returns its row.
    pub(super) fn tail(&mut self, flight: &Flight, least: i32) -> i32 {
        if self.x(flight.from) == self.x(flight.to) {
            return least;
        }
        let ends = self.ends(flight);
        let (label, line) = (self.arrow_label(flight, ends, false), strip(ends));
        let y = least.max(self.row_for_line(line, label.as_ref()));
        self.skyline.take(line, y);
        self.put_arrow_label(flight, label, y);
        y
    }

    /// Draws an arrow from the row of its tail to a new row, which it returns.
    pub(super) fn slanted_arrow(
        &mut self,
        flight: &Flight,
        from: i32,
        sign: Option<&Note>,
        least: i32,
    ) -> i32 {
        let [tail, far] = self.ends(flight);
        let (side, least) = ((far - tail).signum(), least.max(from + 8));
        let (fate, mut x) = match flight.end {
            End::Arrives(_) => (Fate::Arrives, far),
            End::Lost(..) => (Fate::Lost, far - side * SHORT),
            End::Open => (Fate::Open, far - side * SHORT),
        };
        let end = Area::around(Point { x, y: 0 }, 2 * HEAD);
        let mut y = least.max(self.skyline.row_for(end));
        if let Some(sign) = sign.map(|sign| self.set_note(sign, least, Some(tail))) {
            (y, x) = (least.max(self.row_for_note(&sign)), x - side * sign.radius());
            self.put_note(sign, y);
        }
        if self.x(flight.from) == self.x(flight.to) {
            return y;
        }
        self.skyline.take(end, y);
        let mut track = vec![Point { x: tail, y: from }, Point { x, y }];
        if let Some((since, until, _)) = flight.held {
            let x = self.cut_x(flight.from, flight.to);
            let waits = [since, until].map(|at| Point { x, y: self.y(at).clamp(from + 1, y) });
            track.splice(1..1, waits);
            // A message that never gets past the cut ends there.
            track.truncate(if fate == Fate::Arrives { 4 } else { 2 });
        }
        self.put_arrow(flight, track, fate);
        y
    }

    fn put_arrow(&mut self, flight: &Flight, track: Vec<Point>, fate: Fate) {
        let (sent, role) = (flight.sent, self.arrow_of(flight).role);
        let arrives = match flight.end {
            End::Arrives(at) | End::Lost(at, _) => Some(at),
            End::Open => None,
        };
        let shape = Shape::Message { id: flight.id, track, sent, arrives, fate, soft: false };
        let mut mark = Mark::new(flight.event, role, sent, arrives, shape);
        // A level arrow cannot be uncovered from above. It is drawn as it travels, and then appears.
        if !mark.grows() {
            mark.from = arrives.unwrap_or(sent);
        }
        self.picture.marks.push(mark);
    }
}

/// The box of a level line on a row at height 0.
fn strip([one, other]: [i32; 2]) -> Area {
    Area { left: one.min(other) + 4, top: -HEAD, right: one.max(other) - 4, bottom: HEAD }
}
