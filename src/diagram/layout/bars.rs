//! Places and labels the bars beside a client's lifeline: belief, truth, promise, waiting and work
//! without a lock.

use lockscope_core::judge::IntervalKind;
use lockscope_core::sim::{Micros, ProcId, Set, sort};

use super::composer::Composer;
use crate::palette::Role;
use crate::picture::{Area, Point, Shape};
use crate::scene::model::Bar;

impl Composer<'_> {
    pub(super) fn bars(&mut self) {
        for bar in &self.scene.bars {
            let x = self.x(bar.client) - self.offsets.pitch * bar.column;
            let (top, bottom) = (self.y(bar.from), self.y(bar.to.min(self.run.end)));
            match bar.kind {
                IntervalKind::Truth => {
                    let [left, right] = self.offsets.truth;
                    let area = Area { left: x - left, top, right: x - right, bottom };
                    self.span(bar, Role::Hold, Shape::Truth { area }, area);
                    if let Some(event) = bar.cap {
                        let [left, right] = self.offsets.cap;
                        let cap = Shape::Cap { left: x - left, right: x - right, y: bottom };
                        self.push(event, Role::Ink, bar.to, None, cap);
                    }
                }
                IntervalKind::Belief => {
                    let [left, right] = self.offsets.belief;
                    let area = Area { left: x - left, top, right: x - right, bottom };
                    let role = if bar.stale { Role::Stale } else { Role::Hold };
                    self.span(bar, role, Shape::Belief { area }, area);
                }
                IntervalKind::Promise => {
                    let reach = self.offsets.reach + 3 + self.offsets.aside;
                    let (left, right) = (x - reach, x - 4);
                    let tick = Shape::PromiseEnd { left, right, y: bottom };
                    self.push(bar.event, Role::Muted, bar.to, None, tick);
                }
            }
        }
        self.waits();
    }

    /// Lays out each client's wait, up to the grant that ends it.
    fn waits(&mut self) {
        let truths = self.scene.bars.iter().filter(|b| b.kind == IntervalKind::Truth);
        let mut truths: Vec<(ProcId, Micros)> = truths.map(|b| (b.client, b.from)).collect();
        sort(&mut truths);
        let mut told = Set::new();
        for wait in &self.scene.spans.waits {
            let x = self.x(wait.node);
            // End the outline where the truth bar begins.
            let next = truths.partition_point(|t| *t <= (wait.node, wait.from));
            let granted = truths.get(next).filter(|t| t.0 == wait.node);
            let to = granted.map_or(wait.to, |t| t.1.min(wait.to));
            let (top, bottom) = (self.y(wait.from), self.y(to));
            let (left, right) = (self.offsets.reach, self.offsets.truth[1]);
            let area = Area { left: x - left, top, right: x - right, bottom };
            self.push(wait.event, Role::Muted, wait.from, Some(wait.to), Shape::Waiting { area });
            if self.tight || self.scene.crowd || self.labels_cross_lanes() {
                // Labels may cross the dotted outline if they fit nowhere else.
                for x in [area.left, area.right] {
                    self.space.dot(Point { x, y: top }, Point { x, y: bottom });
                }
            } else {
                self.space.block(area);
            }
            // With close lanes, label only a client's first wait. More labels would cover a
            // neighbour's lifeline.
            if !self.scene.crowd && (told.insert(wait.node) || !self.labels_cross_lanes()) {
                self.label_span(wait, "waiting", 12, 4);
            }
        }
    }

    /// Lays out work without a lock, in the position of the truth bar.
    pub(super) fn sections(&mut self) {
        for section in &self.scene.spans.sections {
            let x = self.x(section.node);
            let (top, bottom) = (self.y(section.from), self.y(section.to));
            let [left, right] = self.offsets.truth;
            let area = Area { left: x - left, top, right: x - right, bottom };
            let shape = Shape::Section { area };
            self.push(section.event, Role::Ink, section.from, Some(section.to), shape);
            self.space.block(area);
            self.label_span(section, "working", 12, 4);
        }
    }

    /// Lays out the remainder of each broken promise as an empty bar after the solid one.
    pub(super) fn broken_promises(&mut self) {
        for bar in &self.scene.broken {
            let x = self.x(bar.client) - self.offsets.pitch * bar.column;
            let (top, bottom) = (self.y(bar.from), self.y(bar.to));
            let area = Area { left: x - 16, top, right: x - 8, bottom };
            self.span(bar, Role::Stale, Shape::Valid { area }, area);
        }
    }

    fn span(&mut self, bar: &Bar, role: Role, shape: Shape, area: Area) {
        self.push(bar.event, role, bar.from, Some(bar.to), shape);
        self.space.block(area);
    }
}
