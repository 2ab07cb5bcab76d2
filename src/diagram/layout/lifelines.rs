//! Places lifelines, with their downtime.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId};

use super::composer::Composer;
use super::measures::HEADER;
use crate::palette::Role;
use crate::picture::{Area, Point, Shape};

impl Composer<'_> {
    pub(super) fn lifelines(&mut self) {
        let bottom = self.picture.height - 14;
        let lanes: Vec<(ProcId, i32)> = self.picture.lanes.iter().map(|l| (l.node, l.x)).collect();
        for (node, x) in lanes {
            let mut top = HEADER - 8;
            let mut from = Micros::ZERO;
            let client = self.run.names().node(node).kind == NodeKind::Client;
            let member = self.run.names().member(node).is_some();
            let close = self.tight && member || self.labels_cross_lanes();
            if close || self.scene.crowd && client {
                // No label fits between lanes this close, so labels may cross the lifeline.
                self.space.draw(Point { x, y: top }, Point { x, y: bottom });
            } else {
                self.space.block(Area { left: x - 2, top, right: x + 2, bottom });
            }
            let scene = self.scene;
            for down in scene.spans.downs.iter().filter(|d| d.node == node) {
                let (crash, back) = (self.y(down.from), self.y(down.to));
                let back = if down.ended.is_some() { back } else { bottom };
                let alive = Shape::Lifeline { x, top, bottom: crash, dashed: false };
                self.push(down.event, Role::Ink, from, Some(down.from), alive);
                let dead = Shape::Lifeline { x, top: crash, bottom: back, dashed: true };
                self.push(down.event, Role::Muted, down.from, Some(down.to), dead);
                (top, from) = (back, down.to);
            }
            let rest = Shape::Lifeline { x, top, bottom, dashed: false };
            self.push(EventId(0), Role::Ink, from, None, rest);
        }
    }
}
