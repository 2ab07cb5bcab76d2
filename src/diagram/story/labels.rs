//! Places a note: its sign, and its words on the side and in the wording that cost least.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::{EventId, Micros, What};
use lockscope_narrate as narrate;

use super::canvas::{Canvas, Lines};
use super::plot::model::{Note, Subject};
use crate::label_placer::lines_in;
use crate::layout::signs::icon_shape;
use crate::palette::Role;
use crate::picture::{Anchor, Area, DurationSlot, Mark, Point, Shape, TICK};
use crate::text_width::{fit, line_height, width, wrapped};

/// The least size of the field for a duration.
const FIELD: (i32, i32) = (52, 24);
/// The radius of the largest sign that a write can get. Each such sign takes that much room above
/// its row, so that a rejection stands where the harm stood.
const RESULT: i32 = 16;
/// Costs, in pixels of height: for a shorter wording, the other side, and each lane under the words.
pub(super) const SHORTER: i32 = 12;
const OTHER_SIDE: i32 = 9;
pub(super) const ACROSS: i32 = 11;

/// Words that are broken into lines.
pub(super) struct Label {
    pub lines: Vec<String>,
    /// Their box, on a row at height 0.
    pub area: Area,
    pub anchor: Anchor,
    pub is_strong: bool,
    /// The box of a duration that follows the words.
    field: Option<Area>,
}

impl Label {
    /// The same words with their box's top left corner at this point.
    pub fn at(self, left: i32, top: i32) -> Label {
        let by = Point { x: left - self.area.left, y: top - self.area.top };
        Label {
            area: moved(self.area, by),
            field: self.field.map(|field| moved(field, by)),
            ..self
        }
    }

    pub fn width(&self) -> i32 {
        self.area.right - self.area.left
    }

    pub fn height(&self) -> i32 {
        self.area.bottom - self.area.top
    }

    /// The box that no other mark may reach into.
    pub fn claim(&self) -> Area {
        Area {
            left: self.area.left - 3,
            right: self.area.right + 3,
            bottom: self.area.bottom + 1,
            ..self.area
        }
    }
}

/// A note with its words set, before it has a row.
pub(super) struct SetNote<'n> {
    note: &'n Note,
    /// The box of its sign or its watch, on a row at height 0.
    sign: Area,
    label: Option<Label>,
}

impl SetNote<'_> {
    /// How far the sign reaches from its lane.
    pub fn radius(&self) -> i32 {
        sign(self.note, Point::default()).and_then(|sign| sign.icon()).map_or(0, |icon| icon.1)
    }
}

fn moved(area: Area, by: Point) -> Area {
    Area::sized(area.left + by.x, area.top + by.y, area.right - area.left, area.bottom - area.top)
}

/// The sign of a note, if it has one on its lane.
fn sign(note: &Note, at: Point) -> Option<Shape> {
    match note.subject {
        Subject::Sign(kind) => icon_shape(kind, at),
        Subject::Pause(how) => Some(Shape::PauseSign { at, how }),
        Subject::Moment => Some(Shape::Dot { at, radius: 3 }),
        Subject::Votes(ballot) => {
            let at = Point { x: at.x - TICK * ballot.counts()[2] as i32 / 2, y: at.y - TICK / 2 };
            Some(Shape::Ballot { at, ballot })
        }
        Subject::Watch(_) | Subject::Bar => None,
    }
}

impl Canvas<'_> {
    /// Places a note on the highest free row from `least` on. Returns that row.
    pub(super) fn note(&mut self, note: &Note, least: i32) -> i32 {
        let set = self.set_note(note, least, None);
        let y = self.row_for_note(&set).max(least);
        self.put_note(set, y);
        y
    }

    /// `arrow_from` is the place of the tail of an arrow that ends at the sign. No words stand on it.
    pub(super) fn set_note<'n>(
        &self,
        note: &'n Note,
        least: i32,
        arrow_from: Option<i32>,
    ) -> SetNote<'n> {
        let at = Point { x: self.x(note.node), y: 0 };
        let mut area = sign(note, at).map_or(Area::around(at, 0), |sign| sign.bounds());
        if note.message.is_some() {
            area = area.union(&Area { bottom: 0, ..Area::around(at, RESULT) });
        }
        if self.is_by_hand(note) {
            area.left -= 40;
        }
        if let Subject::Watch(target) = note.subject {
            let far = Point { x: self.group_edge(target), y: 0 };
            area = Area::around(at, 6).union(&Area::around(far, 6));
        }
        let least = least.max(self.skyline.row_for(area));
        SetNote { note, sign: area, label: self.label(note, area, least, arrow_from) }
    }

    pub(super) fn row_for_note(&self, set: &SetNote) -> i32 {
        let words = set.label.iter().map(|label| self.skyline.row_for(label.claim()));
        words.fold(self.skyline.row_for(set.sign), i32::max)
    }

    pub(super) fn put_note(&mut self, SetNote { note, sign: area, label }: SetNote, y: i32) {
        let at = Point { x: self.x(note.node), y };
        self.skyline.take(area, y);
        if self.is_by_hand(note) {
            let (from, to) = (Point { x: at.x - 52, y }, Point { x: at.x - 13, y });
            self.put(note.event, Role::Ink, note.at, Shape::Hand { from, to });
        }
        if let Subject::Watch(target) = note.subject {
            self.watch(note, self.group_edge(target), y);
        }
        if let Some(sign) = sign(note, at) {
            self.put(note.event, note.role, note.at, sign);
        }
        let Some(label) = label else { return };
        if let Some(((edit, lasts), field)) = note.duration.zip(label.field) {
            let area = moved(field, Point { x: 0, y });
            self.picture.durations.push(DurationSlot { edit, event: note.event, area });
            self.write(&label, y, (note.event, note.at), note.role, Some(lasts));
        } else {
            self.write(&label, y, (note.event, note.at), note.role, None);
        }
    }

    fn is_by_hand(&self, note: &Note) -> bool {
        matches!(self.plot.run.record.event(note.event).note(), Some(Testimony::Hand(..)))
    }

    /// An eye beside the watcher, and a dotted line to what it watches.
    fn watch(&mut self, note: &Note, far: i32, y: i32) {
        let side = (far - self.x(note.node)).signum();
        let eye = Point { x: self.x(note.node) + side * (self.half_bar() + 11), y };
        let line = Shape::Link { from: eye, to: Point { x: far - 6 * side, y }, dotted: true };
        self.put(note.event, note.role, note.at, line);
        self.put(
            note.event,
            note.role,
            note.at,
            Shape::Watch { ends: vec![[eye, eye]], fired: true },
        );
    }

    /// The cheapest way to set a note's words beside its sign. If neither side has room, they stand
    /// under the sign.
    fn label(&self, note: &Note, sign: Area, least: i32, arrow_from: Option<i32>) -> Option<Label> {
        let (x, server, whole) = (self.x(note.node), self.server_name(note), self.picture.width);
        if matches!(note.subject, Subject::Watch(_)) {
            let ends = [x, sign.left + sign.right - x];
            return self.label_above(&note.wordings, ends, [0, whole], false);
        }
        let is_grouped = self.picture.lane(note.node).is_some_and(|lane| lane.grouped);
        // A sign leaves room for a ring around it, and a client for its bar and its pause.
        let clear = (sign.right - x + 5).max(self.half_bar() + 5);
        let left_clear = if self.plot.is_client(note.node) { 22 } else { x - sign.left + 5 };
        let right = if is_grouped { self.group_edge(note.node) + clear.max(13) } else { x + clear };
        let sides = [(Anchor::Start, right, 0), (Anchor::End, x - left_clear, OTHER_SIDE)];
        let mut best: Option<(i32, Label)> = None;
        for (anchor, edge, side_cost) in sides {
            if arrow_from.is_some_and(|tail| (tail < x) == (anchor == Anchor::End)) {
                continue;
            }
            for (rank, wording) in (0..).zip(&note.wordings) {
                for most in self.widths_beside(anchor, edge) {
                    let label = self.set(note, &format!("{server}{wording}"), most, anchor);
                    let left = if anchor == Anchor::Start { edge } else { edge - label.width() };
                    let top = label.field.map_or(-self.line() / 2, |_| -FIELD.1 / 2);
                    let label = label.at(left, top);
                    let bottom = self.skyline.row_for(label.claim()).max(least) + label.area.bottom;
                    let cost =
                        bottom + side_cost + SHORTER * rank + ACROSS * self.lanes_under(label.area);
                    let is_inside = label.area.left >= 2 && label.area.right <= whole - 2;
                    if is_inside && best.as_ref().is_none_or(|best| cost < best.0) {
                        best = Some((cost, label));
                    }
                }
            }
        }
        best.map(|best| best.1).or_else(|| {
            let words = format!("{server}{}", note.wordings.first()?.replace('\n', " "));
            let label = self.set(note, &words, whole - 8, Anchor::Middle);
            let left = (x - label.width() / 2).min(whole - label.width() - 4).max(4);
            Some(label.at(left, sign.bottom.max(4) + 1))
        })
    }

    fn line(&self) -> i32 {
        line_height(self.picture.style.text())
    }

    /// How many lifelines a box covers. Those of a crowd are too thin to count.
    pub(super) fn lanes_under(&self, area: Area) -> i32 {
        let lanes =
            self.picture.lanes.iter().filter(|l| !(self.plot.crowd && self.plot.is_client(l.node)));
        lanes.filter(|lane| area.left - 6 < lane.x && lane.x < area.right + 6).count() as i32
    }

    /// The widths at which to break lines: up to the edge of the picture, and up to the next lane.
    fn widths_beside(&self, anchor: Anchor, x: i32) -> impl Iterator<Item = i32> + use<> {
        let (picture, plot) = (&self.picture, self.plot);
        let mut lanes = picture.lanes.iter().filter(|l| !(plot.crowd && plot.is_client(l.node)));
        let (lane, edge) = match anchor {
            Anchor::End => (lanes.rfind(|l| l.x < x).map(|l| x - l.x), x),
            _ => (lanes.find(|l| l.x > x).map(|l| l.x - x), picture.width - x),
        };
        [edge - 2].into_iter().chain(lane.map(|lane| lane - 8))
    }

    /// Breaks words into lines of at most this width, where their spaces allow that.
    pub(super) fn set_words(
        &self,
        words: &str,
        most: i32,
        is_strong: bool,
        anchor: Anchor,
    ) -> Label {
        let mut known = self.broken.borrow_mut();
        let key = (most, is_strong, words.to_string());
        let (lines, wide) =
            known.entry(key).or_insert_with(|| self.break_lines(words, most, is_strong));
        let area = Area::sized(0, 0, *wide, self.line() * lines.len() as i32);
        Label { lines: lines.clone(), area, anchor, is_strong, field: None }
    }

    /// The lines, and the width of the widest.
    fn break_lines(&self, words: &str, most: i32, is_strong: bool) -> Lines {
        let size = self.picture.style.text();
        // A unit stays with its number, and a letter with the name before it.
        let clings = |word: &str| word == "ms" || word.trim_end_matches([':', ',']).len() == 1;
        let mut lines = wrapped(words, most, size, is_strong, clings);
        let mut wide = 0;
        for line in &mut lines {
            let mut own = width(line, size, is_strong, false);
            if own > self.picture.width - 8 {
                *line = fit(line, self.picture.width - 8, size, is_strong);
                own = width(line, size, is_strong, false);
            }
            wide = wide.max(own);
        }
        (lines, wide)
    }

    /// A note's words, with room for its duration after them or under them.
    fn set(&self, note: &Note, words: &str, most: i32, anchor: Anchor) -> Label {
        let Some((_, lasts)) = note.duration else {
            return self.set_words(words, most, note.strong, anchor);
        };
        let label = self.set_words(words, most, note.strong, Anchor::Start);
        let wide = width(&narrate::span(lasts), self.picture.style.text(), true, false) + 8;
        let field = match label.width() + 3 {
            left if label.lines.len() == 1 && left + wide.max(FIELD.0) <= most => {
                Point { x: left, y: 0 }
            }
            _ => Point { x: 0, y: label.height() + (FIELD.1 - self.line()) / 2 },
        };
        let field = Area::sized(field.x, field.y, wide.max(FIELD.0), FIELD.1);
        Label { area: label.area.union(&field), field: Some(field), ..label }
    }

    /// Words above a line between two places: between two lanes if they fit there, and else across.
    /// They stay within `room`.
    pub(super) fn label_above(
        &self,
        wordings: &[String],
        [near, far]: [i32; 2],
        room: [i32; 2],
        is_strong: bool,
    ) -> Option<Label> {
        let (left, right) = (near.min(far), near.max(far));
        let crossed = self.picture.lanes.iter().filter(|l| !l.grouped && left < l.x && l.x < right);
        let edges = Vec::from_iter([left].into_iter().chain(crossed.map(|l| l.x)).chain([right]));
        let mut places = Vec::from_iter(edges.windows(2).map(|pair| (pair[0], pair[1])));
        if near > far {
            places.reverse();
        }
        places.extend([(left, right), (room[0], room[1])]);
        let mut best: Option<(i32, Label)> = None;
        for (rank, words) in (0..).zip(wordings) {
            for &(from, to) in &places {
                if best.as_ref().is_some_and(|best| best.0 <= self.line() + SHORTER * rank) {
                    break;
                }
                let label = self.set_words(words, to - from - 14, is_strong, Anchor::Middle);
                let middle = (from.max(left) + to.min(right)) / 2;
                let start = (middle - label.width() / 2).max(room[0] + 4);
                let start = start.min(room[1] - label.width() - 4).max(4);
                let top = -label.height() - 2;
                let label = label.at(start, top);
                let cost = label.height() + SHORTER * rank + ACROSS * self.lanes_under(label.area);
                if best.as_ref().is_none_or(|best| cost < best.0) {
                    best = Some((cost, label));
                }
            }
        }
        best.map(|best| best.1)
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

    /// Puts words on a row. They appear with an event, and hide the lanes behind them.
    pub(super) fn write(
        &mut self,
        label: &Label,
        y: i32,
        (event, at): (EventId, Micros),
        role: Role,
        lasts: Option<Micros>,
    ) {
        let (size, down) = (self.picture.style.text(), Point { x: 0, y });
        self.skyline.take(label.claim(), y);
        let area = moved(label.area, down);
        if self.lanes_under(area) > 0 || self.plot.crowd || !self.plot.spans.cuts.is_empty() {
            let padded = Area { left: area.left - 2, right: area.right + 2, ..area };
            self.put(event, role, at, Shape::Backing { area: padded });
        }
        let inset = label.field.map_or(0, |_| (FIELD.1 - self.line()) / 2);
        let lines = label.lines.iter().map(|text| (text.as_str(), label.is_strong));
        let words = Area { top: area.top + inset, ..area };
        // An arrow that slants may pass behind the words.
        let mut shapes = Vec::from_iter(lines_in(words, label.anchor, size, true, lines));
        if let Some((field, lasts)) = label.field.map(|field| moved(field, down)).zip(lasts) {
            let inner = Area { left: field.left + 2, top: field.top + inset, ..field };
            shapes.extend(lines_in(
                inner,
                Anchor::Start,
                size,
                true,
                [(&*narrate::span(lasts), true)],
            ));
        }
        let first = self.picture.marks.len();
        shapes.into_iter().for_each(|shape| self.put(event, role, at, shape));
        Mark::join(&mut self.picture.marks[first..]);
    }
}
