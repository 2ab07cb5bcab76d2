//! Draws a crowd's notifications and refusals as dots, because it has too many for arrows.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::sim::{EventId, Table};

use super::canvas::Canvas;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Point, Shape, Words};

impl Canvas<'_> {
    /// One dot for each client of a crowd that is woken or refused.
    pub(super) fn crowd_dots(&mut self) {
        if self.plot.crowd {
            self.wake_ups();
            self.refusals();
        }
    }

    /// One row for each change that wakes clients, with their number at its end where that fits.
    fn wake_ups(&mut self) {
        let (plot, size) = (self.plot, self.picture.style.text());
        let radius = self.half_bar() + i32::from(self.half_bar() > 4);
        let last = self.picture.lanes.iter().rfind(|lane| plot.is_client(lane.node));
        let end = last.map_or(0, |lane| lane.x + 12);
        let words = self.picture.marks.iter().filter(|mark| matches!(mark.shape, Shape::Words(_)));
        let mut taken = Vec::from_iter(words.map(|mark| mark.bounds));
        for row in &plot.woken {
            let y = self.picture.y_of(row.at);
            let xs = row.clients.iter().map(|client| self.x(*client)).collect();
            let dots = Shape::Dots { xs, y, radius };
            let from = Point { x: self.x(plot.run.record.event(row.event).node), y };
            let guide = Shape::Guide { from, to: Point { x: dots.bounds().right, y } };
            self.put(row.event, Role::Muted, row.at, guide);
            self.put(row.event, Role::Ink, row.at, dots);
            let at = Point { x: end, y: y + 4 };
            let count = Words::new(row.clients.len().to_string(), at, Anchor::Start);
            let count = Words { strong: true, size, ..count };
            let area = count.bounds();
            if area.top >= self.picture.header_height && !taken.iter().any(|own| own.meets(&area)) {
                taken.push(Area { bottom: area.bottom + 12, ..area });
                self.put(row.event, Role::Ink, row.at, Shape::Words(count));
            }
        }
    }

    /// Refusals of one height share a mark.
    fn refusals(&mut self) {
        let record = &self.plot.run.record;
        let mut rows: Table<i32, (EventId, Vec<i32>)> = Table::new();
        for (id, event) in (0..).map(EventId).zip(&record.events) {
            if let Some(Testimony::Refuse(_, client, Ask::Acquire, _)) = event.note() {
                let row = rows.entry(self.picture.y_of(event.at)).or_insert((id, Vec::new()));
                row.0 = id;
                row.1.push(self.x(*client));
            }
        }
        for (y, (last, xs)) in rows {
            self.put(last, Role::Stale, record.event(last).at, Shape::Dots { xs, y, radius: 2 });
        }
    }
}
