//! Folds rows until those that explain a stop fit into the height at hand.

use lockscope_core::sim::sort_by_key;

use super::plot::Plot;
use super::plot::evidence::{Relevance, StoryStop};
use super::plot::model::{FoldKind, Row};

/// No row takes less height, even if the two gutters take turns.
const LEAST_ROW: i32 = 12;

/// How many of the first rows to place, and how many of them stand close together.
#[derive(Clone, Copy, Default)]
pub(super) struct Extent {
    pub rows: usize,
    pub close_rows: usize,
    /// The room above each of the close rows. They share the height that is left over.
    pub close_gap: i32,
}

/// Makes the rows up to a stop fit its height. `height` measures a trial layout. First moves the
/// rows up to the stop together. If that is not enough, folds the routine ones, oldest first, and
/// then the context.
pub(super) fn fit(
    plot: &mut Plot,
    stop: &StoryStop,
    relevance: &[Relevance],
    height: &dyn Fn(&Plot, Extent) -> i32,
) -> Extent {
    let (rows, most) = (relevance.len(), (stop.height / LEAST_ROW).max(0) as usize);
    let lines = plot.rows[..rows].chunk_by(Row::folds_with).count();
    let roomy = Extent { rows, ..Extent::default() };
    if lines <= most && height(plot, roomy) <= stop.height {
        return roomy;
    }
    let before = Vec::from_iter(plot.rows[..rows].iter().map(|row| row.fold));
    let can_fold = |row: &usize| relevance[*row] < Relevance::Evidence && before[*row].is_none();
    let mut order = Vec::from_iter((0..rows).filter(can_fold));
    sort_by_key(&mut order, |row| relevance[*row]);
    let (mut fewest, mut enough) = (order.len().saturating_sub(most), order.len());
    let (close, mut left_over) = (Extent { close_rows: rows, ..roomy }, None);
    // A binary search finds the fewest rows that must fold.
    while fewest < enough {
        let count = (fewest + enough) / 2;
        fold(&mut plot.rows[..rows], &before, &order, count);
        let free = stop.height - height(plot, close);
        if free >= 0 {
            (enough, left_over) = (count, Some(free));
        } else {
            fewest = count + 1;
        }
    }
    fold(&mut plot.rows[..rows], &before, &order, enough);
    let open_rows = plot.rows[..rows].iter().filter(|row| row.fold.is_none()).count() as i32;
    Extent { close_gap: left_over.unwrap_or(0) / open_rows.max(1), ..close }
}

/// Restores the folds of `before`, and then folds the first `count` rows of `order`. Repeated calls
/// beside them join their fold.
fn fold(rows: &mut [Row], before: &[Option<FoldKind>], order: &[usize], count: usize) {
    for (row, fold) in rows.iter_mut().zip(before) {
        row.fold = *fold;
    }
    for index in &order[..count] {
        rows[*index].fold = Some(FoldKind::ForRoom);
    }
    // The later rows of a broadcast say too little without its first.
    for index in order.iter().copied() {
        let origin = rows[index].origin.filter(|_| rows[index].call().is_some());
        if origin.is_some_and(|origin| rows[origin].fold == Some(FoldKind::ForRoom)) {
            rows[index].fold = Some(FoldKind::ForRoom);
        }
    }
    for neighbours in rows.chunk_by_mut(|one, next| one.fold.is_some() && next.fold.is_some()) {
        if neighbours.iter().any(|row| row.fold == Some(FoldKind::ForRoom)) {
            // A fold is hardly lower than a single row.
            let fold = (neighbours.len() > 1).then_some(FoldKind::ForRoom);
            neighbours.iter_mut().for_each(|row| row.fold = fold);
        }
    }
}
