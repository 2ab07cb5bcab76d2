//! Places signs and their labels on the lanes.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::{MsgId, sort_by_key};

use super::composer::{Composer, SHORT_LINE};
use super::labels::{LabelSlots, LabelText, Placement, blocks};
use crate::palette::Role;
use crate::picture::{Point, Shape};
use crate::scene::signs::{Sign, SignKind};

/// The horizontal length of an arrow that comes from outside the diagram.
const HAND: i32 = 52;

impl Composer<'_> {
    /// Places each sign on its lane at its time, or just below an earlier sign. Returns the end
    /// points of the messages that caused the signs.
    pub(super) fn signs(&mut self, signs: &[Sign]) -> Vec<(MsgId, Point, i32)> {
        let mut ends = Vec::new();
        let mut free = vec![i32::MIN; self.picture.lanes.len()];
        for sign in signs.iter().filter(|sign| !self.scene.quiet.contains(&sign.event)) {
            let Some(x) = self.picture.lane(sign.node).map(|l| l.x) else { continue };
            let icon = icon_shape(sign.kind, Point::default()).and_then(|shape| shape.icon());
            let reach = icon.map_or(0, |(_, radius)| radius);
            let free = &mut free[usize::from(sign.node.0)];
            let at = Point { x, y: self.picture.y_of(sign.at).max(free.saturating_add(reach)) };
            if let Some(shape) = icon_shape(sign.kind, at) {
                *free = at.y + reach + 5;
                self.space.block(shape.bounds());
                self.push(sign.event, sign.role, sign.at, None, shape);
            }
            if sign.by_hand {
                let (from, to) =
                    (Point { x: x - HAND, y: at.y - 14 }, Point { x: x - reach, y: at.y });
                let shape = Shape::Hand { from, to };
                self.space.draw(from, to);
                self.push(sign.event, Role::Ink, sign.at, None, shape);
            }
            ends.extend(sign.message.map(|m| (m, at, reach)));
            if sign.words.is_empty() {
                continue;
            }
            let (text, slots) = self.sign_label(sign, at, reach);
            let placement = Placement {
                priority: if sign.needed { 0 } else { 7 },
                y: at.y,
                needed: sign.needed,
            };
            self.label(sign.event, sign.role, sign.at, text, slots, placement);
        }
        sort_by_key(&mut ends, |e| e.0);
        ends
    }

    /// A sign's label and its candidate slots.
    fn sign_label(&self, sign: &Sign, at: Point, reach: i32) -> (LabelText, LabelSlots) {
        if let Some(name) = self.run.names().member(sign.node) {
            // Labels do not fit between grouped lanes, so each label names its server. In a
            // consensus system, grants and their ends belong to no single server.
            let note = self.run.record.event(sign.event).note();
            let common = matches!(note, Some(Testimony::Grant { .. } | Testimony::Free(..)));
            let mut words = sign.words.clone();
            for first in words.iter_mut().filter_map(|lines| lines.first_mut()) {
                if !(common && self.run.names().deployment.is_consensus()) {
                    *first = format!("{name}: {first}");
                }
            }
            // A few words across the next lifeline read better than a column of them beside it.
            let text = blocks(&words, sign.strong);
            let column = self.tight || !self.labels_cross_lanes();
            let text = if column { text.or_wrapped(SHORT_LINE) } else { text };
            let slots = LabelSlots::Given(self.beside_servers(&text, at.y));
            return (text, slots);
        }
        let text = blocks(&sign.words, sign.strong).or_wrapped(SHORT_LINE);
        let left = self.reach(sign.node).max(reach + 6);
        let (right, left) = (reach.max(6) + 6, left + 2);
        (text, LabelSlots::Beside { at, right, left, down: 0 })
    }
}

/// The shape of a sign's icon at a position.
pub(crate) fn icon_shape(kind: SignKind, at: Point) -> Option<Shape> {
    Some(match kind {
        SignKind::Accepted => Shape::Accepted { at },
        SignKind::StaleAccepted => Shape::StaleAccepted { at },
        SignKind::Duplicate => Shape::Duplicate { at },
        SignKind::Rejected => Shape::Rejected { at },
        SignKind::Corruption => Shape::Corruption { at },
        SignKind::Torn => Shape::Torn { at },
        SignKind::Expired => Shape::Hourglass { at },
        SignKind::Crash => Shape::Crash { at },
        SignKind::Restart => Shape::Restart { at },
        SignKind::Notice => Shape::Notice { at },
        SignKind::Clock => Shape::ClockFace { at },
        SignKind::Yes => Shape::Yes { at },
        SignKind::No => Shape::No { at },
        SignKind::Bare => return None,
    })
}
