//! Places a fold: one row that replaces several. It looks like a call, but its arrow has two heads,
//! and a click expands it.

use lockscope_core::judge::Ask;
use lockscope_core::sim::EventId;

use super::canvas::{Canvas, LEFT, Placed};
use super::levels::NOBODY;
use super::plot::model::{FoldKind, Instant, Row};
use super::result::{Fold, FoldedRows};
use super::summaries::{Summary, ask_of, summaries};
use super::texts::spoken;
use crate::palette::Role;
use crate::picture::{Area, Fate, Point, Shape};

/// The buttons of two folds need this distance.
const PITCH: i32 = 24;
/// The arrow's heads reach this far above and below it.
const REACH: i32 = 5;
/// The arrow ends this far from a lifeline, at its bar or its vote.
const AT_LANE: i32 = 7;

impl Canvas<'_> {
    pub(super) fn fold(&mut self, rows: &[Row], kind: FoldKind) {
        let (plot, first, last) = (self.plot, rows[0].when, rows[rows.len() - 1].ends);
        let side = rows.iter().filter_map(|row| self.side_of(row)).min().unwrap_or(LEFT);
        let shown = rows[0].call().map_or(first, |call| plot.sent(call.messages[0])).event;
        let summaries = summaries(plot, rows);
        let room = self.write_summaries(&summaries, shown, side);
        let y = room.area.bottom + 3;
        let [left, right] = self.fold_arrow(rows, &room, (shown, y));
        self.share_fold(rows, shown, y);

        // A bar that begins and ends within the fold needs no room.
        let next = plot.rows.get(self.tops.len() + rows.len()).map(|next| next.when);
        let end = next.into_iter().fold(Instant::end_of(last.at), Instant::min);
        let folded = FoldedRows { kind, first, last, end };
        let reached = self.endings.partition_point(|bar| bar.to > last.just_after());
        let passed = self.endings.split_off(reached);
        self.endings.extend(passed.into_iter().filter(|bar| !folded.hide(bar)));
        // A folded note on a bar must not take that bar's change away from the row of its cause.
        let above = self.levels.last().when;
        let after_it = Instant { event: EventId(above.event.0 + 1), ..above };
        self.add_level(first.max(after_it), NOBODY, y - 4);
        self.add_level(last, NOBODY, y);
        self.line = y.max(self.levels.last().y);
        self.gutters[side].floor = y + REACH;
        if room.is_across {
            self.close_gutters(y + REACH);
        }

        let (top, bottom) = (room.area.top - 1, y + REACH + 1);
        let area = Area { left: left - AT_LANE, top, right: right + AT_LANE, bottom };
        let area = area.union(&Area { top, bottom, ..room.area });
        self.newest.push((Instant { event: shown, ..rows[0].opens }, Some(area)));
        let names = summaries.iter().map(|summary| (summary.from, spoken(&summary.words)));
        self.folds.push(Fold { rows: folded, area, count: rows.len(), names: names.collect() });
    }

    /// Writes all summaries at the same position, each visible until the next one appears. Returns
    /// the area that covers them all.
    fn write_summaries(&mut self, summaries: &[Summary], shown: EventId, side: usize) -> Placed {
        let apart = self.folds.last().map_or(0, |fold| fold.area.top + PITCH);
        let place = |words| self.place(words, side, apart.max(self.line - 2), Point::default());
        let places = Vec::from_iter(summaries.iter().map(|summary| place(&summary.words)));
        let mut room = place(&[]);
        if let Some(area) =
            places.iter().map(|place| place.area).reduce(|all, place| all.union(&place))
        {
            (room.area, room.is_across) = (area, places.iter().any(|place| place.is_across));
        }
        for (index, mut own) in places.into_iter().enumerate() {
            // Align each summary's bottom with the arrow, even if others have more lines.
            own.area.top += room.area.bottom - own.area.bottom;
            own.area.bottom = room.area.bottom;
            let written = self.picture.marks.len();
            self.write(&own, (shown, summaries[index].from.at), None);
            let next = summaries.get(index + 1).map(|next| next.from.at);
            self.picture.marks[written..].iter_mut().for_each(|mark| mark.until = next);
        }
        room
    }

    /// Draws the fold's arrow across a gutter, and returns the x coordinates of its two ends.
    fn fold_arrow(&mut self, rows: &[Row], words: &Placed, (shown, y): (EventId, i32)) -> [i32; 2] {
        let (record, gutter) = (&self.plot.run.record, self.gutters[words.side]);
        // Other clients may join the fold later, but each of its labels names the first call's.
        let calls = rows.iter().find_map(Row::call).into_iter();
        let messages = calls.flat_map(|call| &call.messages).map(|id| record.message(*id));
        let ends = messages.flat_map(|message| [message.from, message.to]);
        let lanes = Vec::from_iter(ends.map(|node| self.x(node)));
        let left = lanes.iter().copied().filter(|x| *x < gutter.left).max();
        let right = lanes.iter().copied().filter(|x| *x > gutter.right).min();
        let left = left.map_or(gutter.left - AT_LANE, |x| x + AT_LANE);
        let right = right.map_or(gutter.right, |x| x - AT_LANE);
        let middle = (left + right) / 2;
        let across = vec![(left, middle), (middle, right)];
        self.put(shown, Role::Hold, rows[0].when.at, Shape::Fold { across, y });
        [left, right]
    }

    /// Maps the events of the folded calls to the fold's own marks, and ends the lines of delayed
    /// messages there. An acquire that is not a repeat still shows each server's vote.
    fn share_fold(&mut self, rows: &[Row], shown: EventId, y: i32) {
        let plot = self.plot;
        for row in rows {
            let Some(call) = row.call() else { continue };
            let request = plot.pairs.call(call.messages[0]);
            // Of two clients that have asked at once, the row has room for the winner's votes.
            let owner = match row.fold {
                Some(FoldKind::Operation(begins)) => plot.folded.get(&begins).map(|own| own.client),
                _ => None,
            };
            let is_own = owner == Some(plot.run.record.message(request).from);
            if is_own && ask_of(plot, request) == Some(Ask::Acquire) {
                self.marks_of_servers(row, call, y - 3);
            }
            for id in &call.messages {
                let sent = plot.sent(*id).event;
                self.picture.shared.extend((sent != shown).then_some((sent, shown)));
                if let Some(top) = self.delayed.remove(id) {
                    self.run_down(*id, top, y, Fate::Open);
                }
            }
        }
    }
}
