//! Places and labels the band that shows several clients believing at once.

use lockscope_core::judge::Finding;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_narrate as narrate;

use super::composer::Composer;
use super::labels::{LabelSlot, LabelSlots, LabelText, Placement, TextLine};
use crate::palette::Role;
use crate::picture::{Anchor, Area, Lane, Point, Shape};

impl Composer<'_> {
    pub(super) fn overlaps(&mut self) {
        // The band ends before the lane that follows the clients.
        let behind = |l: &&Lane| matches!(l.kind, NodeKind::Gateway | NodeKind::Resource);
        let right = self.picture.lanes.iter().find(behind).map_or(self.picture.width, |l| l.x);
        for finding in &self.run.judgement.findings {
            let Finding::Overlap { event, from, to, clients, .. } = finding else { continue };
            let (top, bottom) = (self.y(*from), self.y(*to));
            let area = Area { left: self.left + 6, top, right: right - 18, bottom };
            self.push(*event, Role::Danger, *from, Some(*to), Shape::Band { area });
            self.space.block(Area { right: area.left + 8, ..area });
            for y in [top, bottom] {
                self.space.draw(Point { x: area.left, y }, Point { x: area.right, y });
            }
            self.bands.push(area);
            self.label_overlap(*event, *from, *to, clients, &area);
        }
    }

    fn label_overlap(
        &mut self,
        event: EventId,
        from: Micros,
        to: Micros,
        clients: &[ProcId],
        band: &Area,
    ) {
        let first = format!("{} holders", clients.len());
        let second = format!("for {}", narrate::span(to.since(from)));
        let line = |text: &str, strong| TextLine { text: text.into(), strong };
        let lasts = narrate::span(to.since(from));
        let text = LabelText::Blocks(vec![
            vec![line(&first, true), line(&second, false)],
            vec![line(&format!("{first} {second}"), true)],
            vec![
                line(&clients.len().to_string(), true),
                line("holders", true),
                line(&lasts, false),
            ],
        ]);
        let mut slots = Vec::new();
        for block in 0..text.forms() {
            let (wide, high) = text.size(block);
            let middle = (band.top + band.bottom - high) / 2;
            let reach = (band.bottom - band.top) / 2;
            for off in (0..reach.max(1)).step_by(6).flat_map(|d| [-d, d]) {
                for lane in &self.picture.lanes {
                    let (left, top) = (lane.x + 14, middle + off);
                    let area = Area::sized(left, top, wide, high);
                    let inside = area.top > band.top + 2 && area.bottom < band.bottom - 2;
                    if inside && area.right < band.right {
                        slots.push(LabelSlot { area, anchor: Anchor::Start, block });
                    }
                }
            }
        }
        // Show the duration only after the overlap ends.
        let placement = Placement { priority: 2, y: band.top, needed: true };
        self.label(event, Role::Ink, to, text, LabelSlots::Given(slots), placement);
    }
}
