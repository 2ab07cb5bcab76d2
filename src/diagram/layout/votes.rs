//! Places and labels the marks of majority locks: each server's record, and the client's vote
//! count.

use lockscope_narrate as narrate;

use super::composer::Composer;
use super::labels::{LabelSlot, LabelSlots, LabelText, Placement, TextLine};
use super::measures::{ASIDE, BARS};
use crate::palette::Role;
use crate::picture::{Anchor, Area, Point, Shape, Words};
use crate::scene::votes::VoteCount;

impl Composer<'_> {
    /// Lays out each server's lock records as slim bars in the holder's pattern.
    pub(super) fn held_by(&mut self) {
        for record in &self.scene.held_by {
            let x = self.x(record.node) - 9 * i32::from(record.lock.0.min(2));
            let (top, bottom) = (self.y(record.from), self.y(record.to));
            let bar = Area { left: x - 13, top, right: x - 6, bottom };
            let shape = Shape::Kept { area: bar, whose: record.client.0 };
            self.push(record.event, Role::Hold, record.from, Some(record.to), shape);
            self.space.block(bar);
            if let Some(event) = record.cap {
                let cap = Shape::Cap { left: x - 16, right: x - 3, y: bottom };
                self.push(event, Role::Ink, record.to, None, cap);
            }
        }
    }

    /// Labels each record's bar with its holder, just below its start.
    pub(super) fn holder_names(&mut self) {
        for record in &self.scene.held_by {
            let x = self.x(record.node);
            let (top, bottom) = (self.y(record.from), self.y(record.to));
            let text = narrate::short_name(self.run, record.client);
            let at = |y: i32| Words {
                strong: true,
                halo: true,
                ..Words::new(text.clone(), Point { x: x + 5, y }, Anchor::Start)
            };
            let free = |words: &Words| self.space.is_free(&words.bounds());
            let Some(words) = (top + 17..bottom + 4).step_by(7).take(30).map(at).find(free) else {
                continue;
            };
            self.space.block(words.bounds());
            self.push(record.event, Role::Hold, record.from, None, Shape::Words(words));
        }
    }

    /// Lays out each lock attempt's duration, vote count and validity time.
    pub(super) fn vote_counts(&mut self) {
        for count in &self.scene.vote_counts {
            let x = self.x(count.node);
            let left = x - BARS - ASIDE + 1;
            let (top, bottom) = (self.y(count.from), self.y(count.at));
            if top < bottom {
                let shape = Shape::Stopwatch { area: Area { left, right: left + 6, top, bottom } };
                self.space.block(shape.bounds());
                self.push(count.asked, Role::Ink, count.from, Some(count.at), shape);
            }
            if let Some(good) = count.good.filter(|good| count.at < *good) {
                let area = Area { left, top: bottom, right: left + 6, bottom: self.y(good) };
                self.space.block(area);
                self.push(count.event, Role::Ink, count.at, Some(good), Shape::Valid { area });
            }
            self.count_label(count, x, bottom);
        }
    }

    /// Requests the label with a client's vote count and its result.
    fn count_label(&mut self, count: &VoteCount, x: i32, y: i32) {
        let text = LabelText::Ballot(count.ballot, count_text(count));
        let far = x - self.reach(count.node) - 2;
        let mut slots = Vec::new();
        for block in 0..text.forms() {
            let (wide, high) = text.size(block);
            let slot = |(left, top): (i32, i32)| LabelSlot {
                area: Area::sized(left, top, wide, high),
                anchor: Anchor::Start,
                block,
            };
            let (right, left) = (x + 10, far - wide);
            // Prefer slots below the decision, nearest first.
            let under = (y + 4..y + 64).step_by(6).map(|top| (right, top));
            let beside = (y - high..y + 40).step_by(8);
            slots.extend(under.chain(beside.flat_map(|y| [(right, y), (left, y)])).map(slot));
        }
        let placement = Placement { priority: 2, y, needed: true };
        self.label(count.event, Role::Ink, count.at, text, LabelSlots::Given(slots), placement);
    }
}

/// The text of a vote count in three widths.
fn count_text(count: &VoteCount) -> Vec<Vec<TextLine>> {
    let [yes, _, of] = count.ballot.counts();
    let line = |text: String, strong| TextLine { text, strong };
    let first = || line(format!("{yes} of {of}"), true);
    let elapsed = narrate::span(count.elapsed);
    let form = |(took, valid)| {
        let took = line(format!("{took}{elapsed}"), false);
        match count.left.map(narrate::span) {
            Some(left) => vec![first(), took, line(format!("{valid}{left}"), false)],
            None if count.ballot.carried() => vec![first(), took, line("too late".into(), true)],
            None => vec![first()],
        }
    };
    [("elapsed ", "valid "), ("took ", "valid "), ("", "")].map(form).into()
}
