//! Places the lines that stand for several rows, and open on a press.

use lockscope_core::sim::{EventId, ProcId, Set};
use lockscope_narrate as narrate;

use super::canvas::{Canvas, LEFT, Placed};
use super::labels::{Font, Label, Piece};
use super::levels::NOBODY;
use super::notes::PADDING;
use super::plot::Plot;
use super::plot::model::{FoldKind, Instant, Row};
use super::result::{Fold, FoldedRows};
use crate::palette::Role;
use crate::picture::{Area, Fate, Point, Shape};
use crate::scene::message_words::message_words;

/// The buttons of two folds need this distance.
const PITCH: i32 = 24;

/// What a fold says from an instant on.
pub(super) struct Count {
    pub from: Instant,
    /// `+ 3 repeated calls of B: SET, EVAL`, then the same without the calls, then the count alone.
    pub wordings: [String; 3],
}

/// The labels of a fold, such as `+ 6 repeated calls of B: SET`, each in three lengths. The count
/// of repeated calls rises as they happen. A fold at a stop has only rows of the past.
pub(super) fn counts(plot: &Plot, rows: &[Row]) -> Vec<Count> {
    let repeats = rows[0].fold == Some(FoldKind::Repeat);
    let (mut counts, mut nodes, mut kinds) = (Vec::new(), Set::<ProcId>::new(), Vec::new());
    let mut has_notes = false;
    let later = rows[1..].iter().filter(|row| !repeats || row.origin.is_none());
    let counted = rows[..1].iter().chain(later);
    for (count, row) in (1..).zip(counted) {
        if let Some(call) = row.call() {
            let id = plot.pairs.call(call.messages[0]);
            let message = plot.run.record.message(id);
            nodes.insert(message.from.min(message.to));
            // A fifth name would fit into no gutter.
            if kinds.len() < 5 {
                let kind = message_words(plot.run, id).0;
                kinds.extend((!kinds.contains(&kind)).then_some(kind));
            }
        } else if let Some(note) = plot.notes_of(row).next() {
            nodes.insert(note.node);
            has_notes = true;
        }
        if repeats || count as usize == rows.len() {
            let noun = if repeats { "repeated call" } else { "row" };
            let number = format!("+ {}", narrate::tally(count, noun));
            let names = Vec::from_iter(nodes.iter().map(|node| plot.name(*node))).join(", ");
            let whose = format!("{number} of {names}");
            // The names of the calls alone would hide that there is more.
            let more = if has_notes { ", …" } else { "" };
            let full = if kinds.is_empty() {
                whose.clone()
            } else {
                format!("{whose}: {}{more}", kinds.join(", "))
            };
            counts.push(Count { from: row.when, wordings: [full, whose, number] });
        }
    }
    counts
}

impl Canvas<'_> {
    pub(super) fn fold(&mut self, rows: &[Row], kind: FoldKind) {
        let (plot, first, last) = (self.plot, rows[0].when, rows[rows.len() - 1].ends);
        let side = rows.iter().filter_map(|row| self.side_of(row)).min().unwrap_or(LEFT);
        // The room must not depend on the count.
        let longest = match kind {
            FoldKind::Repeat => words("+\u{a0}0000\u{a0}repeated\u{a0}calls"),
            FoldKind::ForRoom => words("+\u{a0}000\u{a0}rows"),
        };
        let apart = self.folds.last().map_or(0, |fold| fold.area.top + PITCH);
        let least = apart.max(self.line + 4).max(self.gutters[side].floor + 2);
        let room = self.place(&longest, side, least, Point { y: 1, ..PADDING });
        let right = (room.area.left + 290).min(self.gutters[side].right).max(room.area.right);
        let (area, y) = (Area { right, ..room.area }, (room.area.top + room.area.bottom) / 2);
        let across = vec![(area.left, right)];
        self.put(first.event, Role::Muted, first.at, Shape::Fold { across, y });
        let counts = counts(plot, rows);
        self.write_counts(&counts, first, &Placed { area, ..room });
        for id in rows.iter().filter_map(Row::call).flat_map(|call| &call.messages) {
            self.picture.shared.push((plot.sent(*id).event, first.event));
            if let Some(top) = self.delayed.remove(id) {
                self.run_down(*id, top, y, Fate::Open);
            }
        }
        // A bar that begins and ends within the fold needs no room.
        let next = plot.rows.get(self.tops.len() + rows.len()).map(|next| next.when);
        let end = next.into_iter().fold(Instant::end_of(last.at), Instant::min);
        let rows = FoldedRows { kind, first, last, end };
        let reached = self.endings.partition_point(|bar| bar.to > last.just_after());
        let passed = self.endings.split_off(reached);
        self.endings.extend(passed.into_iter().filter(|bar| !rows.hide(bar)));
        // A folded note on a bar must not take that bar's change away from the row of its cause.
        let above = self.levels.last().when;
        let after_it = Instant { event: EventId(above.event.0 + 1), ..above };
        self.add_level(first.max(after_it), NOBODY, y - 4);
        self.add_level(last, NOBODY, y);
        self.newest.push((first, None));
        self.gutters[side].floor = area.bottom + 1;
        self.line = (area.bottom - 2).max(self.levels.last().y);
        let names = counts.into_iter().map(|count| (count.from, count.wordings[0].clone()));
        self.folds.push(Fold { rows, area, names: names.collect() });
    }

    /// Writes the longest wording of each count that fits into the fold's box. Each count takes the
    /// place of the one before it.
    fn write_counts(&mut self, counts: &[Count], first: Instant, room: &Placed) {
        let (area, size) = (room.area, self.picture.style.text());
        for (index, count) in counts.iter().enumerate() {
            let set = |text: &String| Label::set(&words(text), i32::MAX, size);
            let fits = |label: &Label| area.left + label.width + 2 * PADDING.x <= area.right;
            let label = count.wordings.iter().map(set).find(fits);
            let label = label.unwrap_or_else(|| set(&count.wordings[2]));
            let left = area.left + PADDING.x;
            // Across the lanes, the words have a backing, which must spare the outline.
            let area = Area {
                left,
                right: left + label.width,
                top: area.top + 1,
                bottom: area.bottom - 1,
            };
            let written = self.picture.marks.len();
            self.write(&Placed { label, area, ..*room }, (first.event, count.from.at), None);
            let next = counts.get(index + 1).map(|next| next.from.at);
            self.picture.marks[written..].iter_mut().for_each(|mark| mark.until = next);
        }
    }
}

fn words(text: &str) -> [Piece; 1] {
    [Piece::new(text, Font::Plain, Role::Ink)]
}
