//! Draws the messages.
//!
//! One that arrives on a later row has half an arrow on each of its two rows. Lines between those
//! rows would cross and merge, so only a message that a fault delays gets one, beside its gutter.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::{Micros, MsgId};

use super::canvas::Canvas;
use super::plot::model::{Call, Leg, Row};
use super::result::Delay;
use crate::palette::Role;
use crate::picture::{Fate, Mark, Point, Shape};

/// The distance from a gutter's labels to a message that runs down beside them.
const BESIDE: i32 = 4;
/// An arrow ends this far from a server's lifeline, at its bar or its sign.
const AT_SERVER: i32 = 7;

impl Canvas<'_> {
    /// Draws a row's arrow at the height `y`: all of it, or only the half that leaves, arrives or
    /// is lost. Messages to or from several servers are one arrow.
    pub(super) fn arrow_of_row(&mut self, row: &Row, call: &Call, y: i32) {
        let (plot, first) = (self.plot, call.messages[0]);
        if call.leg == Leg::Whole && !plot.is_request(first) {
            return self.arrow_of_replies(&call.messages, y);
        }
        // Without circles for the answers, the arrow runs on to the farthest server.
        let twins = call.messages.iter().copied();
        let drawn =
            if call.replies.is_empty() { twins.min() } else { twins.max() }.unwrap_or(first);
        let ([tail, head], from) = (self.ends(drawn), row.opens.at);
        let level = |xs: [i32; 2]| xs.map(|x| Point { x, y }).to_vec();
        let fate = if call.leg == Leg::Loss { Fate::Lost } else { Fate::Arrives };
        match (call.leg, self.delayed.remove(&drawn)) {
            (Leg::Departure, _) => self.leave(first, y, from),
            (Leg::Whole, _) => self.arrow(drawn, first, level([tail, head]), fate, from),
            (_, Some(top)) => self.run_down(drawn, top, y, fate),
            (Leg::Arrival, None) => {
                self.arrow(drawn, first, level([self.halfway(drawn), head]), fate, from);
            }
            (Leg::Loss, None) => {
                let halfway = self.halfway(drawn);
                self.arrow(drawn, first, level([halfway, (halfway + head) / 2]), fate, from);
            }
        }
    }

    /// Draws one dashed arrow for a row's replies, because several would look solid. It takes the
    /// nearest server's, and prefers one that arrives at once.
    pub(super) fn arrow_of_replies(&mut self, replies: &[MsgId], y: i32) {
        let plot = self.plot;
        let rank = |id: &MsgId| (plot.arrives_at_once(*id), plot.run.record.message(*id).from);
        let Some(drawn) = replies.iter().copied().max_by_key(rank) else { return };
        if plot.arrives_at_once(drawn) {
            self.replies.insert(drawn, y);
            let track = self.ends(drawn).map(|x| Point { x, y }).to_vec();
            self.arrow(drawn, drawn, track, Fate::Arrives, Micros::ZERO);
        } else {
            self.leave(drawn, y, Micros::ZERO);
        }
    }

    /// Draws a message that does not arrive on this row.
    fn leave(&mut self, id: MsgId, y: i32, from: Micros) {
        let plot = self.plot;
        let is_lost = plot.lost_at_once.contains(&id);
        let is_edge_free = self.delayed.keys().all(|other| self.edge(*other) != self.edge(id));
        if plot.delayed.contains(&id) && is_edge_free && !is_lost && !plot.is_with_a_voter(id) {
            self.delayed.insert(id, y);
            return;
        }
        let track = [self.ends(id)[0], self.halfway(id)].map(|x| Point { x, y }).to_vec();
        self.arrow(id, id, track, if is_lost { Fate::Lost } else { Fate::Open }, from);
    }

    /// Draws a delayed message from the height at which it has left.
    pub(super) fn run_down(&mut self, id: MsgId, top: i32, bottom: i32, fate: Fate) {
        let ([tail, head], edge) = (self.ends(id), self.edge(id));
        let mut corners = vec![(tail, top), (edge, top), (edge, bottom.max(top + 1))];
        corners.extend((fate == Fate::Arrives).then_some((head, bottom)));
        let track = corners.into_iter().map(|(x, y)| Point { x, y }).collect();
        self.arrow(id, id, track, fate, Micros::ZERO);
        self.delays.push(Delay { heights: top..bottom, name: self.wording.name(id) });
    }

    /// Draws the delayed messages that have no second row.
    pub(super) fn strays(&mut self) {
        for (id, top) in std::mem::take(&mut self.delayed) {
            let arrival = self.plot.run.record.message(id).delivered;
            let end = arrival.map_or(self.plot.run.end, |arrival| self.plot.time(arrival));
            self.run_down(id, top, self.picture.y_of(end) - 7, Fate::Open);
        }
    }

    /// Marks each independent server that a row concerns: with its answer, with a dot if it only
    /// gets the request, and with an empty circle if the request has yet to reach it.
    pub(super) fn marks_of_servers(&mut self, row: &Row, call: &Call, y: i32) {
        let (plot, record, first) = (self.plot, &self.plot.run.record, call.messages[0]);
        if !plot.is_with_a_voter(first) || matches!(call.leg, Leg::Departure | Leg::Loss) {
            return;
        }
        if !plot.is_request(first) {
            for reply in call.messages.iter().filter(|_| call.leg == Leg::Whole) {
                self.vote(*reply, y);
            }
            return;
        }
        let shown = plot.sent(first).event;
        for (id, when) in call.messages.iter().zip(&call.times) {
            if let Some(reply) = plot.pairs.reply(*id).filter(|id| call.replies.contains(id)) {
                self.vote(reply, y);
            } else {
                let at = Point { x: self.x(record.message(*id).to), y };
                self.put(shown, Role::Hold, when.at, Shape::Dot { at, radius: 3 });
            }
        }
        if call.leg == Leg::Whole && row.origin.is_none() {
            for missing in plot.pairs.broadcast(first).filter(|id| !call.messages.contains(id)) {
                let at = Point { x: self.x(record.message(missing).to), y: y + 3 };
                self.put(row.ends.event, Role::Muted, row.ends.at, Shape::Held { at });
            }
        }
    }

    /// The circle stands between the request's arrow at `y` and the reply's.
    fn vote(&mut self, reply: MsgId, y: i32) {
        let (plot, record) = (self.plot, &self.plot.run.record);
        let message = record.message(reply);
        let at = Point { x: self.x(message.from), y: y + 3 };
        // What the server has reported since the message before this one.
        let before = record.events[..record.sending(reply).0 as usize].iter().rev();
        let shape = before.take_while(|event| event.message().is_none()).find_map(|event| {
            match event.note()? {
                Testimony::Keep { of: Some(_), .. } => Some(Shape::Yes { at }),
                Testimony::Decline(..) => Some(Shape::No { at }),
                _ => None,
            }
        });
        let shape = shape.unwrap_or(Shape::Dot { at, radius: 3 });
        self.put(message.sent, Role::Hold, plot.time(message.sent), shape);
    }

    /// The places of an arrow's tail and head.
    fn ends(&self, id: MsgId) -> [i32; 2] {
        let message = self.plot.run.record.message(id);
        let (tail, head) = (self.x(message.from), self.x(message.to));
        let said = self.plot.run.record.event(message.sent).note();
        let is_read = matches!(said, Some(Testimony::Read(_)));
        // The servers of a consensus group have no bars, and a read leaves no sign.
        let is_consensus = self.plot.run.names().deployment.is_consensus();
        let is_bare = is_read || is_consensus && self.plot.is_service(message.to);
        let reach = if self.plot.is_client(message.to) {
            self.half_bar()
        } else if is_bare {
            1
        } else {
            AT_SERVER
        };
        [tail, head - (head - tail).signum() * reach]
    }

    /// Where a message waits: at the end of the last gutter on its way.
    fn edge(&self, id: MsgId) -> i32 {
        let [tail, head] = self.ends(id);
        let crossed = self
            .gutters
            .iter()
            .filter(|gutter| tail.min(head) < gutter.left && gutter.right < tail.max(head));
        let edges = crossed
            .map(|gutter| if tail < head { gutter.right + BESIDE } else { gutter.left - BESIDE });
        edges.min_by_key(|x| (x - head).abs()).unwrap_or((tail + head) / 2)
    }

    /// The middle of a message's gutter, where half an arrow cannot seem to reach a lane.
    fn halfway(&self, id: MsgId) -> i32 {
        let (message, [tail, head]) = (self.plot.run.record.message(id), self.ends(id));
        let gutter = self.gutters[self.side(message.from, message.to)];
        let middle = (gutter.left + gutter.right) / 2;
        if (tail.min(head)..tail.max(head)).contains(&middle) { middle } else { (tail + head) / 2 }
    }

    /// Draws the message `id`, with the times of its row's `first` one. It appears no earlier than `from`.
    fn arrow(&mut self, id: MsgId, first: MsgId, track: Vec<Point>, fate: Fate, from: Micros) {
        let (plot, record) = (self.plot, &self.plot.run.record);
        let message = record.message(first);
        // Servers that share a lane have only the words.
        if self.x(message.from) == self.x(message.to) {
            return;
        }
        let sent = plot.time(message.sent).max(from);
        let end = message.delivered.or(message.lost).filter(|_| fate != Fate::Open);
        let arrives = end.map(|end| plot.time(end).max(from));
        let (soft, is_level) = (plot.pairs.request(id).is_some(), track.len() == 2);
        let cause = record.event(message.sent).causes.iter().next().filter(|_| soft);
        let rejection =
            cause.filter(|id| matches!(record.event(*id).note(), Some(Testimony::Reject(..))));
        let role = rejection.map_or(Role::Hold, |id| plot.role_of(id, Role::Hold));
        let shape = Shape::Message { id, track, sent, arrives, fate, soft };
        let mut mark = Mark::new(message.sent, role, sent, arrives, shape);
        // A level arrow cannot be uncovered from above. It is drawn as it travels, and then appears.
        if is_level {
            mark.from = arrives.unwrap_or(sent);
        }
        self.picture.marks.push(mark);
    }
}
