//! The labels of the story's picture: their wordings, line breaks and sides, and what each costs.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::{EventId, What};
use lockscope_narrate as narrate;

use super::canvas::Canvas;
use super::plot::model::{Note, Subject};
use super::rows::sign;
use crate::label_placer::lines_in;
use crate::picture::{Anchor, Area, DurationSlot, Mark, Point, Shape};
use crate::text_width::{SIZE, fit, line_height, width, wrapped};

/// The least size of the field for a duration.
const FIELD: (i32, i32) = (52, 24);
/// How far under the start of a bar its words begin.
const BAR_INSET: i32 = 4;
/// Costs, in the unit of the penalties for crossing a line. Two pixels of distance cost one.
const LINE_BREAK: i32 = 5;
const OTHER_SIDE: i32 = 14;
const ACROSS: i32 = 20;
/// The cost of a shorter wording, in a narrow picture and in a wide one.
const SHORTER: [i32; 2] = [4, 14];
/// With this reach, words take any free place rather than be left out.
pub(super) const LAST_RESORT: i32 = 240;

/// One way to set a label.
struct Setting {
    lines: Vec<String>,
    area: Area,
    anchor: Anchor,
    /// The top left corner of the duration's field, from that of the label.
    field: Point,
    cost: i32,
}

impl Canvas<'_> {
    /// Places a note's words at most `reach` from their best height. Returns whether they fit.
    pub(super) fn label(&mut self, note: &Note, y: i32, reach: i32) -> bool {
        let mut best: Option<Setting> = None;
        let server = self.server_name(note);
        let lowest = self.lowest_top(note).filter(|_| reach < LAST_RESORT).unwrap_or(i32::MAX);
        let shorter = SHORTER[usize::from(self.picture.style.text() > SIZE)];
        for (anchor, x, side_cost) in self.sides(note, y) {
            for (rank, wording) in (0..).zip(&note.wordings) {
                let (cost, mut tried) = (side_cost + shorter * rank, i32::MAX);
                for most in self.line_widths(anchor, x) {
                    let limit = best.as_ref().map_or(i32::MAX, |best| best.cost);
                    if cost < limit && most < tried {
                        let mut setting = self.set(
                            note,
                            &format!("{server}{wording}"),
                            most,
                            anchor,
                            Point { x, y },
                        );
                        tried = setting.area.right - setting.area.left;
                        setting.cost += cost;
                        best = self.shifted(note, setting, reach, lowest, limit).or(best);
                    }
                }
            }
        }
        best.map(|setting| self.write(note, setting)).is_some()
    }

    /// How far down a note's words may begin. Lower words would tell events in the wrong order.
    fn lowest_top(&self, note: &Note) -> Option<i32> {
        match note.subject {
            Subject::Bar => {
                let own = (note.node, note.event, note.at);
                let bar = self.plot.bars.iter().find(|b| (b.client, b.event, b.from) == own)?;
                Some((self.y(bar.to) - self.line_height()).max(self.y(bar.from) + BAR_INSET))
            }
            Subject::Moment if note.duration.is_none() => {
                let next = self.arrows_with(note).find(|arrow| *arrow > note.event)?;
                let marks = self.picture.marks.iter().filter(|mark| mark.event == next);
                let words = marks.filter(|mark| matches!(mark.shape, Shape::Words(_)));
                words.map(|mark| mark.bounds.top).min()
            }
            _ => None,
        }
    }

    /// The setting at the free height that costs least, if that is less than `limit`.
    fn shifted(
        &self,
        note: &Note,
        setting: Setting,
        reach: i32,
        lowest: i32,
        limit: i32,
    ) -> Option<Setting> {
        // Words may follow their bar downwards. Across another lane they would seem to be about it.
        let (up, down, gap_weight) = if note.subject == Subject::Bar {
            (BAR_INSET, reach + 16, 3)
        } else {
            (reach, reach, 1)
        };
        // A line through words harms them more than a gap harms a lane.
        let line_weight = if note.duration.is_some() { 20 } else { 2 };
        let rise = setting.area.top.max(lowest) - lowest;
        let (top, bottom) = (setting.area.top - rise, setting.area.bottom - rise);
        let shifts = (0..=down).step_by(3).flat_map(|d| [d, -d]).skip(1);
        let places = shifts.filter(|shift| *shift >= -up && top + shift <= lowest).map(|shift| {
            let area = Area { top: top + shift, bottom: bottom + shift, ..setting.area };
            (setting.cost + shift.abs() / 2, area)
        });
        let penalty = |claim: &Area| {
            line_weight * self.space.crossings(claim) + gap_weight * self.uprights.crossings(claim)
        };
        let (cost, area) = self.space.cheapest(places, limit, |area| padded(*area), penalty)?;
        Some(Setting { area, cost, ..setting })
    }

    fn line_height(&self) -> i32 {
        line_height(self.picture.style.text())
    }

    /// The reads and writes on a note's lane in its instant.
    fn arrows_with(&self, note: &Note) -> impl Iterator<Item = EventId> {
        let notes = &self.plot.notes;
        let from_then = notes[notes.partition_point(|other| other.at < note.at)..].iter();
        from_then
            .take_while(|other| other.at == note.at)
            .filter(|other| other.node == note.node && matches!(other.subject, Subject::Arrow(_)))
            .map(|other| other.event)
    }

    /// The sides of a note: where its words begin or end, and what that side costs.
    fn sides(&self, note: &Note, y: i32) -> [(Anchor, i32, i32); 3] {
        let x = self.x(note.node);
        // A sign leaves room for a ring around it.
        let clear = sign(note, Point::default()).map_or(9, |sign| sign.bounds().right + 6);
        let mut left = x - clear;
        if self.plot.is_client(note.node) {
            let gap = if self.picture.style.text() > SIZE { 7 } else { 3 };
            let taken = |left: i32| {
                self.uprights.crossings(&Area::sized(left - 13, y - 4, 13 + gap, 24)) > 0
            };
            left = (0..12).map(|n| left - 4 * n).find(|left| !taken(*left)).unwrap_or(left);
        }
        let prefers_left = match note.subject {
            Subject::Bar => !self.plot.crowd,
            Subject::Arrow(other) | Subject::Watch(other) => self.x(other) < x,
            // The right side belongs to the read or write of the same instant.
            Subject::Moment => note.duration.is_none() && self.arrows_with(note).next().is_some(),
            _ => false,
        };
        let [right_cost, left_cost] =
            if prefers_left { [2 * OTHER_SIDE, 0] } else { [0, OTHER_SIDE] };
        let grouped = self.picture.lane(note.node).is_some_and(|lane| lane.grouped);
        // On its left, a server's label would lie across the other servers.
        let left_cost =
            left_cost + if grouped && !self.plot.is_client(note.node) { ACROSS } else { 0 };
        let right = self.group_edge(note.node) + if grouped { clear.max(13) } else { clear };
        [
            (Anchor::Start, right, right_cost),
            (Anchor::End, left, left_cost),
            (Anchor::Middle, x, ACROSS),
        ]
    }

    /// The widths at which to break lines: up to the next bar, the next lane and the edge.
    fn line_widths(&self, anchor: Anchor, x: i32) -> [i32; 3] {
        let (picture, plot) = (&self.picture, self.plot);
        let mut lanes = picture.lanes.iter().filter(|l| !(plot.crowd && plot.is_client(l.node)));
        let (lane, edge) = match anchor {
            Anchor::Start => (lanes.find(|l| l.x > x).map(|l| l.x - x), picture.width - x),
            Anchor::End => (lanes.rfind(|l| l.x < x).map(|l| x - l.x), x),
            Anchor::Middle => (Some(picture.width / 3), picture.width - 4),
        };
        let lane = lane.unwrap_or(edge);
        [edge - 2, lane - 3, lane - 3 - self.bar_measures().0]
    }

    /// Sets a wording in lines of at most this width, at its best height beside a point.
    fn set(
        &self,
        note: &Note,
        wording: &str,
        most: i32,
        anchor: Anchor,
        Point { x, y }: Point,
    ) -> Setting {
        let (size, line) = (self.picture.style.text(), self.line_height());
        let measure = |text: &str| width(text, size, note.strong, false);
        // A unit stays with its number, and a letter with the name before it.
        let clings = |word: &str| word == "ms" || word.trim_end_matches([':', ',']).len() == 1;
        let lines = wrapped(wording, most, size, note.strong, clings);
        let cut = |text: &String| fit(text, self.picture.width - 8, size, note.strong);
        let lines: Vec<String> = lines.iter().map(cut).collect();
        let mut breaks = (lines.len() - wording.lines().count()) as i32;
        let mut wide = lines.iter().map(|text| measure(text)).max().unwrap_or(0);
        let mut high = line * lines.len() as i32;
        let mut field = Point::default();
        match self.field_width(note) {
            Some(more) if lines.len() == 1 && wide + 3 + more <= most => {
                field.x = wide + 3;
                (wide, high) = (field.x + more, FIELD.1);
            }
            Some(more) => {
                field.y = high;
                (wide, high, breaks) = (wide.max(more), high + FIELD.1, breaks + 1);
            }
            None => {}
        }
        let left = match anchor {
            Anchor::Start => x,
            Anchor::End => x - wide,
            Anchor::Middle => (x - wide / 2).min(self.picture.width - wide - 2).max(2),
        };
        let top = match note.subject {
            Subject::Bar => y + BAR_INSET,
            Subject::Arrow(_) if self.arrows_with(note).any(|other| other < note.event) => y + 10,
            Subject::Arrow(_) | Subject::Watch(_) => y - high - 2,
            _ => y - high / 2,
        };
        let cost = LINE_BREAK * breaks * (breaks + 1) / 2;
        Setting { lines, area: Area::sized(left, top, wide, high), anchor, field, cost }
    }

    /// `Redis C: `, if a sign concerns one server and its words cannot stand at a lane of its own.
    fn server_name(&self, note: &Note) -> String {
        let run = self.plot.run;
        let event = run.record.event(note.event);
        let common = matches!(event.what, What::Set(_))
            || matches!(
                event.note(),
                Some(Testimony::Grant { .. } | Testimony::Mint(..) | Testimony::Free(..))
            );
        let shares =
            self.picture.lane(note.node).is_some_and(|l| l.grouped || !l.folded.is_empty());
        let signed = matches!(note.subject, Subject::Sign(_) | Subject::Pause(_));
        match shares && signed && !common && !self.plot.is_client(note.node) {
            true => format!("{}: ", run.names().node(note.node).label),
            false => String::new(),
        }
    }

    fn field_width(&self, note: &Note) -> Option<i32> {
        let words = narrate::span(note.duration?.1);
        Some(FIELD.0.max(width(&words, self.picture.style.text(), true, false) + 8))
    }

    fn write(&mut self, note: &Note, Setting { lines, area, anchor, field, .. }: Setting) {
        let (size, line, claim) = (self.picture.style.text(), self.line_height(), padded(area));
        if self.uprights.crossings(&claim) > 0 || self.plot.crowd {
            self.put(note.event, note.role, note.at, Shape::Backing { area: claim });
        }
        let halo = self.space.crossings(&claim) > 0;
        self.space.block(Area { top: claim.top - 2, bottom: claim.bottom + 2, ..claim });
        let anchor = if note.duration.is_some() { Anchor::Start } else { anchor };
        let centred = (FIELD.1 - line + 1) / 2;
        let top = area.top + if field.x > 0 { centred } else { 0 };
        let lines = lines.iter().map(|text| (text.as_str(), note.strong));
        let mut shapes = Vec::from_iter(lines_in(Area { top, ..area }, anchor, size, halo, lines));
        if let Some(((edit, lasts), wide)) = note.duration.zip(self.field_width(note)) {
            let area = Area::sized(area.left + field.x, area.top + field.y, wide, FIELD.1);
            let inner = Area { left: area.left + 2, top: area.top + centred, ..area };
            shapes.extend(lines_in(
                inner,
                anchor,
                size,
                halo,
                [(&*narrate::span(lasts), note.strong)],
            ));
            self.picture.durations.push(DurationSlot { edit, event: note.event, area });
        }
        let first = self.picture.marks.len();
        for shape in shapes {
            self.put(note.event, note.role, note.at, shape);
        }
        Mark::join(&mut self.picture.marks[first..]);
    }
}

fn padded(area: Area) -> Area {
    Area { left: area.left - 2, right: area.right + 2, ..area }
}
