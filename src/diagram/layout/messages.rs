//! Places message arrows, message bundles and their labels.

use lockscope_core::sim::{EventId, Micros, MsgId, sort_by_key};
use lockscope_narrate as narrate;

use super::composer::Composer;
use super::labels::{LabelSlots, LabelText, Placement, blocks, single};
use crate::palette::Role;
use crate::picture::{Fate, Point, Shape};
use crate::scene::broadcasts::repeated;
use crate::scene::crowd::MessageBundle;
use crate::scene::model::{End, Flight};

/// The minimum distance from any lane for an arrow that ends between lanes.
const CLEAR: i32 = 18;

impl Composer<'_> {
    pub(super) fn flight(&mut self, flight: &Flight, signs: &[(MsgId, Point, i32)]) {
        let tail = Point { x: self.x(flight.from), y: self.y(flight.sent) };
        let far = self.x(flight.to);
        let half = self.off_lanes((tail.x + far) / 2);
        let mut track = vec![tail];
        if let Some((at, until, event)) = flight.held {
            // On the sender's side of the jagged line.
            let x = self.cut_x(flight.from, flight.to);
            let clear = if self.member_of(flight.from, flight.to).is_some() { 0 } else { 11 };
            let x = x - clear * (far - tail.x).signum();
            let at_point = Point { x, y: self.y(at).max(tail.y + 1) };
            track.push(at_point);
            // In a group, the vertical line of a message held forever would look like another lane.
            if clear > 0 || flight.end != End::Open {
                track.push(Point { x, y: self.y(until).max(at_point.y + 1) });
            }
            self.push(event, Role::Ink, at, Some(until), Shape::Held { at: at_point });
            self.space.block(Shape::Held { at: at_point }.bounds());
            if !flight.hushed {
                self.remark(event, at, at_point, "held", 6);
            }
        }
        let last = track.last().map_or(tail.y, |p| p.y);
        let (fate, arrives) = match flight.end {
            End::Arrives(at) => {
                track.push(self.head(flight, signs, Point { x: far, y: self.y(at).max(last + 1) }));
                (Fate::Arrives, Some(at))
            }
            End::Lost(at, at_peer) => {
                let y = self.y(at).max(last + 8);
                let x = if at_peer { far - 8 * (far - tail.x).signum() } else { half };
                track.push(Point { x, y });
                (Fate::Lost, Some(at))
            }
            End::Open => {
                if flight.held.is_none() {
                    let y = self.y(self.run.end).max(last + 8);
                    track.push(Point { x: half, y });
                }
                (Fate::Open, None)
            }
        };
        for leg in track.windows(2) {
            self.space.draw(leg[0], leg[1]);
        }
        self.flight_words(flight, &track, fate);
        let role = if flight.soft || fate == Fate::Lost { Role::Muted } else { Role::Ink };
        let (id, sent, soft) = (flight.id, flight.sent, flight.soft);
        let shape = Shape::Message { id, track, sent, arrives, fate, soft };
        self.push(flight.event, role, sent, arrives, shape);
    }

    /// Moves `x` away from any lane, so that a message does not seem lost at an unrelated node.
    fn off_lanes(&self, x: i32) -> i32 {
        let near = self.picture.lanes.iter().find(|lane| (lane.x - x).abs() < CLEAR);
        near.map_or(x, |lane| lane.x + CLEAR)
    }

    /// The end of an arrow: the lifeline, or the edge of the sign that the message causes.
    fn head(&self, flight: &Flight, signs: &[(MsgId, Point, i32)], point: Point) -> Point {
        let Ok(found) = signs.binary_search_by_key(&flight.id, |s| s.0) else { return point };
        let (_, at, reach) = signs[found];
        let side = (self.x(flight.from) - at.x).signum();
        Point { x: at.x + side * reach, y: at.y }
    }

    /// Requests a label beside a point between lanes.
    fn remark(&mut self, event: EventId, from: Micros, at: Point, words: &str, priority: u8) {
        let slots = LabelSlots::Beside { at, right: 12, left: 12, down: 0 };
        let placement = Placement { priority, y: at.y, needed: true };
        self.label(event, Role::Muted, from, single(words), slots, placement);
    }

    /// The gaps between lanes that a track crosses, ordered from sender to receiver.
    fn stretches(&self, track: &[Point]) -> Vec<(i32, i32)> {
        let (Some(first), Some(last)) = (track.first(), track.last()) else { return Vec::new() };
        let (left, right) = (first.x.min(last.x), first.x.max(last.x));
        let lanes = self.picture.lanes.windows(2).zip(self.reaches.iter().skip(1));
        let crossed = lanes.filter(|(pair, _)| pair[0].x < right && pair[1].x > left);
        let mut stretches: Vec<(i32, i32)> = crossed
            .map(|(pair, reach)| {
                ((pair[0].x + 9).max(left + 9), (pair[1].x - reach - 3).min(right - 12))
            })
            .filter(|s| s.0 < s.1)
            .collect();
        if first.x > last.x {
            stretches.reverse();
        }
        if self.labels_cross_lanes() {
            // A label across a lifeline is better than no label.
            stretches.insert(0, (left + 9, right - 12));
            stretches.insert(0, (left + 4, right - 1));
        }
        stretches
    }

    fn flight_words(&mut self, flight: &Flight, track: &[Point], fate: Fate) {
        // One sender's arrows are easiest to tell apart near the receivers. Several senders' arrows
        // are easiest to tell apart near the senders. Label placement decides.
        let mut stretches = self.stretches(track);
        let (event, from, y) = (flight.event, flight.sent, track.first().map_or(0, |p| p.y));
        if let Some(token) = flight.plate {
            let text = LabelText::Plate(narrate::figure(self.run.names(), token));
            let middle = (stretches.len().saturating_sub(1)) / 2;
            let mut order = stretches.clone();
            let place = |s: &(i32, i32)| stretches.iter().position(|o| o == s);
            sort_by_key(&mut order, |s| place(s).map(|i| i.abs_diff(middle)));
            let slots = LabelSlots::Upon { track: track.to_vec(), stretches: order };
            let placement = Placement { priority: 4, y, needed: true };
            self.label(event, Role::Ink, from, text, slots, placement);
        }
        stretches.reverse();
        let role = if flight.soft { Role::Muted } else { Role::Ink };
        if !flight.words.is_empty() {
            let text = single(&flight.words);
            let slots = LabelSlots::Along { track: track.to_vec(), stretches };
            let needed = !flight.soft && !flight.spare;
            let priority = match flight.many {
                // A shared label has only one possible position, so place it early.
                true => 1,
                false if flight.soft => 6,
                false => 5,
            };
            let placement = Placement { priority, y, needed };
            self.label(event, role, from, text, slots, placement);
        }
        if let (End::Arrives(at), None) = (flight.end, flight.held)
            && at.since(flight.sent) > self.slow
        {
            // The arrow alone does not show that the message was delayed. The label names the
            // message to distinguish it from nearby arrows.
            let takes = format!("takes {}", narrate::span(at.since(flight.sent)));
            let what = match flight.words.as_str() {
                "" => self.run.record.message(flight.id).body.name,
                words => words,
            };
            let forms = [vec![format!("{what} {takes}")], vec![what.into(), takes]];
            let text = blocks(&forms, false);
            let stretches = self.stretches(track);
            let slots = LabelSlots::Along { track: track.to_vec(), stretches };
            let placement = Placement { priority: 6, y, needed: false };
            self.label(event, Role::Muted, from, text, slots, placement);
        }
        if fate != Fate::Arrives
            && !flight.hushed
            && let Some(last) = track.last()
        {
            let words = if fate == Fate::Lost { "lost" } else { "on its way" };
            self.remark(event, self.picture.time_of(last.y), *last, words, 4);
        }
    }

    /// Lays out a message bundle: thin lines and one label with the count.
    pub(super) fn bundle(&mut self, bundle: &MessageBundle) {
        let legs = self.leg_lines(&bundle.legs);
        let wide = |leg: &&[Point; 2]| (leg[0].x - leg[1].x).abs();
        let (Some(near), Some(far)) = (legs.iter().min_by_key(wide), legs.iter().max_by_key(wide))
        else {
            return;
        };
        self.space.draw(far[0], far[1]);
        self.space.draw(near[0], near[1]);
        let track = near.to_vec();
        let text = single(&repeated(&bundle.words, bundle.legs.len()));
        let slots = LabelSlots::Along { stretches: self.stretches(&track), track };
        let role = if bundle.wakes { Role::Ink } else { Role::Muted };
        let (event, from, y) = (bundle.event, bundle.from, near[0].y);
        let placement = Placement { priority: 3, y, needed: false };
        self.label(event, role, from, text, slots, placement);
        let until = bundle.legs.iter().map(|leg| leg.arrived).max();
        self.push(event, role, from, until, Shape::Fan { legs });
    }
}
