//! Places and labels a client's retry delays.

use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

use super::composer::Composer;
use super::labels::{LabelSlots, Placement, single};
use super::measures::BARS;
use crate::palette::Role;
use crate::picture::{Area, Point, Shape};
use crate::scene::retries::delay_length;

impl Composer<'_> {
    /// Marks the end of each delay with a line, and labels its length.
    pub(super) fn retry_delays(&mut self) {
        let moments = &self.scene.moments;
        let seen = |at: &Micros| moments.binary_search(at).is_ok();
        for rest in self.scene.retry_delays.iter().filter(|rest| seen(&rest.from) && seen(&rest.to))
        {
            let x = self.x(rest.node);
            let (left, right, y) = (x - BARS, x - 7, self.y(rest.to));
            self.push(rest.event, Role::Muted, rest.to, None, Shape::Rung { left, right, y });
            let area = Area { left, top: y - 1, right, bottom: y + 1 };
            self.space.block(area);
            let words = format!("waits {}", narrate::span(delay_length(rest)));
            let (top, down) = (self.y(rest.from), self.y(rest.to));
            let at = Point { x, y: (top + down) / 2 };
            let (left, text) = (self.reach(rest.node) + 2, self.wrap_if_tight(single(&words)));
            let slots = LabelSlots::Beside { at, right: 12, left, down };
            // The label is optional, because the line already shows the retry.
            let placement = Placement { priority: 7, y: top, needed: false };
            self.label(rest.event, Role::Muted, rest.to, text, slots, placement);
        }
    }
}
