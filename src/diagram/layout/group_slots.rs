//! The slots for labels around a group of servers, whose lanes are too close for text.

use lockscope_core::run::NodeKind;

use super::composer::Composer;
use super::labels::{LabelSlot, LabelSlots, LabelText};
use crate::picture::{Anchor, Area, Lane};

impl Composer<'_> {
    /// Slots across the lanes of a group, usable where the gaps are empty.
    fn among(&self, text: &LabelText, y: i32, left: i32) -> Vec<LabelSlot> {
        let mut slots = Vec::new();
        for block in 0..text.forms() {
            let (wide, high) = text.size(block);
            for off in [16, 26, -26, 36, -36, 48] {
                for step in 0..12 {
                    let (left, top) = (left + 12 * step, y + off - high / 2);
                    let area = Area::sized(left, top, wide, high);
                    slots.push(LabelSlot { area, anchor: Anchor::Start, block });
                }
            }
        }
        slots
    }

    /// Slots to the right of the servers only.
    pub(super) fn right_of_servers(&self, text: &LabelText, y: i32) -> LabelSlots {
        let mut slots = self.beside_servers(text, y);
        slots.retain(|slot| slot.anchor == Anchor::Start);
        LabelSlots::Given(slots)
    }

    /// Slots that prefer the right of the servers, even further down. Readers expect these labels
    /// in one column.
    pub(super) fn in_column(&self, text: &LabelText, y: i32) -> LabelSlots {
        let mut slots = self.beside_servers(text, y);
        if !self.scene.crowd {
            let right = slots.iter().find(|slot| slot.anchor == Anchor::Start).copied();
            let lower = right.into_iter().flat_map(|slot| {
                [0, 8, -8, 14, 20, 28, 38, 48, 58, 68, 80, 92].map(|off| {
                    let (top, bottom) = (slot.area.top + off, slot.area.bottom + off);
                    LabelSlot { area: Area { top, bottom, ..slot.area }, ..slot }
                })
            });
            slots = lower.chain(slots.clone()).collect();
        }
        LabelSlots::Given(slots)
    }

    /// Slots to the right of a lane group, then to its left.
    pub(super) fn beside_servers(&self, text: &LabelText, y: i32) -> Vec<LabelSlot> {
        let servers = |lane: &&Lane| lane.kind == NodeKind::Service;
        let grouped = || self.picture.lanes.iter().filter(servers);
        let first = grouped().next().map_or(0, |lane| lane.x - self.reach(lane.node) - 8);
        let last = grouped().next_back().map_or(0, |lane| lane.x + 14);
        let mut slots = Vec::new();
        for block in 0..text.forms() {
            let (wide, high) = text.size(block);
            for off in [0, 8, -8, 14, -14, 20, -20, 28, -28, 38, 48, 58] {
                for (left, anchor) in [(last, Anchor::Start), (first - wide, Anchor::End)] {
                    let top = y + off - high / 2;
                    let area = Area::sized(left, top, wide, high);
                    slots.push(LabelSlot { area, anchor, block });
                }
            }
        }
        if self.tight {
            slots.extend(self.among(text, y, first));
        }
        slots
    }
}
