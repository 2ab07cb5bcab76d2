//! Moves the rows up to a stop closer together, if they would not fit otherwise.

use lockscope_core::sim::EventId;

use super::plot::Plot;
use super::plot::model::Row;

/// No row takes less height, even if the two gutters take turns.
const LEAST_ROW: i32 = 12;

/// A moment at which playback pauses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StoryStop {
    /// The last event that has happened.
    pub event: EventId,
    /// The height that the rows up to the stop may take, with the header.
    pub height: i32,
}

/// How many of the first rows to place, and how many of them stand close together.
#[derive(Clone, Copy, Default)]
pub(super) struct Extent {
    pub rows: usize,
    pub close_rows: usize,
    /// The room above each of the close rows. They share the height that is left over.
    pub close_gap: i32,
}

/// Chooses the spacing of the rows up to a stop, so that they fit its height. `height` measures a
/// trial layout. Rows that do not fit even without gaps scroll away at the top.
pub(super) fn fit(plot: &Plot, stop: StoryStop, height: &dyn Fn(Extent) -> i32) -> Extent {
    let now = plot.instant(stop.event);
    let rows = plot.rows.partition_point(|row| row.opens <= now);
    // A fold is placed as a whole, even if the stop lies within it.
    let rest = plot.rows[rows.saturating_sub(1)..].chunk_by(Row::folds_with).next();
    let rows = rows + rest.filter(|_| rows > 0).map_or(0, |fold| fold.len() - 1);
    let lines = plot.rows[..rows].chunk_by(Row::folds_with).count() as i32;
    let roomy = Extent { rows, ..Extent::default() };
    let close = Extent { close_rows: rows, ..roomy };
    if lines > stop.height / LEAST_ROW {
        return close;
    }
    if height(roomy) <= stop.height {
        return roomy;
    }
    Extent { close_gap: (stop.height - height(close)).max(0) / lines.max(1), ..close }
}
