//! Stacks the rows, with folds and long waits between them.

use lockscope_core::sim::{Micros, What, sort_by_key};
use lockscope_narrate as narrate;

use super::canvas::Canvas;
use super::fit::{Extent, StoryStop};
use super::labels::{Font, Piece};
use super::levels::{BELOW, NOBODY};
use super::plot::model::{Content, Instant, Note, Row};
use crate::palette::Role;
use crate::picture::{Knot, Point, Shape};

/// A wait of this length gets a note.
const IDLE: Micros = Micros::from_millis(4_000);
/// A gap of this length gets more room, so that a client's work shows as a bar.
const NOTABLE: Micros = Micros::from_millis(500);
/// A polling client's turn of this length gets all the room of a turn.
const LONGEST_TURN: Micros = Micros::from_millis(1_300);
/// Two clients' turns and one fault have this many rows, and need this height.
const USUAL_RUN: (i32, i32) = (16, 290);
/// The most room that a tall stage adds to each row.
const MOST_SPARE: i32 = 8;
/// The room above each call to a group of servers.
const GROUP_SPARE: i32 = 7;
/// A tall stage doubles that, so that this many calls fill it.
const GROUP_CALLS: i32 = 10;
/// This many statements of a session fill it, because they often take two lines.
const STATEMENTS: i32 = 6;
/// The room for the end of a bar that no row shows.
const BAR_END: i32 = 4;
/// The room under the last row.
const FOOT: i32 = 12;

impl Canvas<'_> {
    /// Places the first rows.
    pub(super) fn rows(&mut self, extent: Extent, stop: Option<StoryStop>) {
        let (plot, mut before) = (self.plot, Micros::ZERO);
        let mut stop = stop.map(|stop| plot.instant(stop.event));
        for rows in plot.rows[..extent.rows].chunk_by(Row::folds_with) {
            let (row, gap) = (&rows[0], rows[0].opens.at.since(before));
            // Otherwise the playhead would be on its way to the next row, and need that room.
            if let Some(stop) = stop.take_if(|stop| *stop < row.opens) {
                self.end_bars_before(stop.at);
                self.add_level(stop, NOBODY, self.line);
            }
            self.end_bars_before(row.opens.at);
            let close_gap = (self.tops.len() < extent.close_rows).then_some(extent.close_gap);
            let top = self.line;
            if row.fold.is_some() || !matches!(row.content, Content::Silent) {
                self.wait(row, gap, close_gap);
            }
            match (&row.content, row.fold) {
                (_, Some(kind)) => self.fold(rows, kind),
                (Content::Silent, _) => {
                    self.line += self.crowd_step(gap);
                    self.add_level(row.when, NOBODY, self.line);
                    self.newest.push((row.when, None));
                }
                (Content::Call(call), _) => self.call(row, call),
                (Content::Note(note), _) => self.note(&plot.notes[*note]),
            }
            self.levels.reach(self.line);
            self.tops.extend(rows.iter().map(|_| top));
            before = rows[rows.len() - 1].ends.at;
        }
    }

    fn end_bars_before(&mut self, at: Micros) {
        while let Some(bar) = self.next_ending_before(at) {
            self.line += BAR_END;
            self.levels.add(bar.to, bar.node, self.line);
        }
    }

    /// The height that shows all rows so far, and the playhead under them.
    pub(super) fn needed_height(&self) -> i32 {
        self.bottom().max(self.line + BELOW) + BAR_END
    }

    /// Sets the picture's knots and its height.
    pub(super) fn end_rows(&mut self) {
        let at = self.plot.run.end;
        self.endings.retain(|bar| bar.to != Instant::end_of(at));
        self.end_bars_before(at.plus(Micros(1)));
        let y = self.bottom().max(self.levels.last().foot) + BELOW + 1;
        (self.picture.knots, self.picture.height) = (self.levels.knots(Knot { at, y }), y + FOOT);
        self.stress_the_newest();
    }

    /// The room that a tall stage adds above each row.
    fn spare_above_row(&self) -> i32 {
        let (names, height) = (self.plot.run.names(), self.visible - USUAL_RUN.1);
        // The calls to a group never fit at once, so they need not stand close. Nor do statements.
        if names.group.is_some() || names.deployment.is_consensus() {
            (height / GROUP_CALLS).clamp(GROUP_SPARE, 2 * GROUP_SPARE)
        } else if self.plot.system.is_some_and(|system| system.session_noun().is_some()) {
            (height / STATEMENTS).clamp(0, 3 * GROUP_SPARE)
        } else {
            (height / USUAL_RUN.0).clamp(0, MOST_SPARE)
        }
    }

    /// Shows the time that has passed before a row.
    fn wait(&mut self, row: &Row, gap: Micros, close_gap: Option<i32>) {
        let room = self.spare_above_row() + if gap >= NOTABLE { 3 } else { 0 };
        let room = room.min(close_gap.unwrap_or(room));
        let is_handover = self.plot.notes_of(row).any(Note::is_handover);
        if gap > Micros::ZERO || row.call().is_some() || is_handover {
            self.line += room;
            self.gutters.iter_mut().for_each(|gutter| gutter.floor += room);
        }
        let names_time = self.plot.notes_of(row).any(|note| note.names_time);
        if gap >= IDLE && !names_time && close_gap.is_none() {
            let seconds = Micros::from_secs((gap.0 + 500_000) / 1_000_000);
            let words =
                Piece::new(&format!("{} pass", narrate::span(seconds)), Font::Plain, Role::Muted);
            let widths = self.gutters.map(|gutter| gutter.right - gutter.left);
            let side = self.side_of(row).unwrap_or(usize::from(widths[0] < widths[1]));
            let placed = self.place(&[words], side, self.line + 6, Point::default());
            self.write(&placed, (row.opens.event, row.opens.at), None);
            self.close_gutters(placed.area.bottom);
        }
    }

    pub(super) fn side_of(&self, row: &Row) -> Option<usize> {
        let message = self.plot.run.record.message(row.call()?.messages[0]);
        Some(self.side(message.from, message.to))
    }

    /// Each turn of a crowd has two or three rows, and all turns should be in sight together.
    fn crowd_step(&self, gap: Micros) -> i32 {
        let thin = (self.visible / (3 * self.picture.lanes.len() as i32)).clamp(2, 12);
        if self.plot.run.judgement.metrics.failed_attempts == 0 {
            return if gap < Micros::from_millis(10) { thin / 2 + 1 } else { 2 * thin };
        }
        // Rows in proportion to time keep the dots of polling clients apart.
        (gap.0.min(LONGEST_TURN.0) * 3 * thin as u64 / LONGEST_TURN.0).max(1) as i32
    }

    /// When the newest row loses its highlight: as the `next` row begins. A lesson may stop at a
    /// reply's arrival in that very instant, and the highlight then lasts just past it.
    fn end_of_tint(&self, from: Instant, next: Instant) -> Micros {
        let plot = self.plot;
        let arrivals = plot
            .told
            .iter()
            .filter(|id| matches!(plot.run.record.event(**id).what, What::Deliver(_)));
        let stops_there =
            arrivals.map(|id| plot.instant(*id)).any(|stop| stop.at == next.at && stop < next);
        if stops_there && from.at < next.at { next.just_after().at } else { next.at }
    }

    /// A tint on each call, for as long as nothing newer has happened.
    fn stress_the_newest(&mut self) {
        let mut all = std::mem::take(&mut self.newest);
        sort_by_key(&mut all, |(from, _)| from.at);
        for (index, (from, area)) in all.iter().enumerate() {
            let until = all
                .get(index + 1)
                .map_or(self.plot.run.end, |(next, _)| self.end_of_tint(*from, *next));
            if let Some(area) = area.filter(|_| from.at < until) {
                self.stand(from.event, Role::Hold, [from.at, until], Shape::Fog { area });
            }
        }
    }
}
