//! Places and labels the folds that stand for idle time.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

use super::composer::Composer;
use super::labels::{LabelSlot, LabelSlots, Placement, blocks};
use crate::palette::Role;
use crate::picture::{Anchor, Area, Shape};
use crate::scene::folds::Fold;

impl Composer<'_> {
    pub(super) fn fold(&mut self, fold: &Fold) {
        let y = (self.y(fold.from) + self.y(fold.to)) / 2;
        let at = self.picture.time_of(y);
        // Use whole waves of 16 px. They cover a client's bars and are centred on other lanes.
        let lanes = self.picture.lanes.iter().zip(&self.reaches);
        let across: Vec<(i32, i32)> = lanes
            .map(|(lane, reach)| match lane.kind {
                NodeKind::Client if self.scene.crowd => (lane.x - 8, lane.x + 8),
                NodeKind::Client => (lane.x + 12 - (reach + 12 + 15) / 16 * 16, lane.x + 12),
                _ => (lane.x - 16, lane.x + 16),
            })
            .collect();
        for lane in &across {
            self.space.block(Shape::Fold { across: vec![*lane], y }.bounds());
        }
        self.push(fold.event, Role::Muted, at, None, Shape::Fold { across, y });
        let mut lines = vec![format!("{} pass", narrate::span(fold.to.since(fold.from)))];
        let tell = |n: u32, one: &str, many: &str| match n {
            0 => None,
            1 => Some(format!("1 {one}")),
            n => Some(format!("{n} {many}")),
        };
        lines.extend(tell(fold.refused, "refusal", "refusals"));
        lines.extend(tell(fold.renewed, "renewal", "renewals"));
        // These details appear only if they fit.
        let beats = tell(fold.beats, "heartbeat", "heartbeats");
        let more: Vec<String> = beats.into_iter().chain(fold.retry_delays.map(apart)).collect();
        let text = if more.is_empty() {
            blocks(&[lines], false)
        } else {
            blocks(&[[lines.clone(), more].concat(), lines], false)
        };
        let text = self.wrap_if_tight(text);
        let mut slots = Vec::new();
        let offsets = [0, 10, -10, 18, -18];
        for (block, off) in (0..text.forms()).flat_map(|b| offsets.map(|off| (b, off))) {
            let (wide, high) = text.size(block);
            let pairs = self.picture.lanes.windows(2).zip(&self.reaches[1..]);
            for (pair, reach) in pairs.rev() {
                let (from, to) = (pair[0].x + 14, pair[1].x - reach.max(&14));
                let left = (from + to - wide) / 2;
                let top = y + off - high / 2;
                let area = Area::sized(left, top, wide, high);
                if left >= from {
                    slots.push(LabelSlot { area, anchor: Anchor::Middle, block });
                }
            }
        }
        let placement = Placement { priority: 1, y: self.y(fold.from), needed: true };
        self.label(fold.event, Role::Muted, at, text, LabelSlots::Given(slots), placement);
    }
}

/// `90–180 ms apart`.
fn apart((least, most): (Micros, Micros)) -> String {
    let round = |span: Micros| match span.0 {
        0..1_000_000 => span,
        long => Micros((long + 50_000) / 100_000 * 100_000),
    };
    let [least, most] = [least, most].map(|span| narrate::span(round(span)));
    let unit = most.find(' ').and_then(|place| most.get(place..)).unwrap_or_default();
    format!("{}–{most} apart", least.strip_suffix(unit).unwrap_or(&least))
}
