//! Folds rows until those that explain a stop fit into the height at hand.

use lockscope_core::sim::sort_by_key;

use super::plot::Plot;
use super::plot::evidence::{Relevance, StoryStop};
use super::plot::model::{FoldKind, Row};

/// No row takes less height, even if the two gutters take turns.
const LEAST_ROW: i32 = 12;

/// How many of the first rows to place, and how many of them stand close together.
#[derive(Clone, Copy)]
pub(super) struct Extent {
    pub rows: usize,
    pub close_rows: usize,
}

/// First moves the rows up to the stop together. If that is not enough, folds the routine ones,
/// oldest first, and then the context. Returns how many rows stand close together.
pub(super) fn fit(
    plot: &mut Plot,
    stop: &StoryStop,
    relevance: &[Relevance],
    height: &dyn Fn(&Plot, Extent) -> i32,
) -> usize {
    let (rows, most) = (relevance.len(), (stop.height / LEAST_ROW).max(0) as usize);
    let lines = plot.rows[..rows].chunk_by(Row::folds_with).count();
    if lines <= most && height(plot, Extent { rows, close_rows: 0 }) <= stop.height {
        return 0;
    }
    let before = Vec::from_iter(plot.rows[..rows].iter().map(|row| row.fold));
    let can_fold = |row: &usize| relevance[*row] < Relevance::Evidence && before[*row].is_none();
    let mut order = Vec::from_iter((0..rows).filter(can_fold));
    sort_by_key(&mut order, |row| relevance[*row]);
    let (mut fewest, mut enough) = (order.len().saturating_sub(most), order.len());
    while fewest < enough {
        let count = (fewest + enough) / 2;
        fold(&mut plot.rows[..rows], &before, &order, count);
        if height(plot, Extent { rows, close_rows: rows }) <= stop.height {
            enough = count;
        } else {
            fewest = count + 1;
        }
    }
    fold(&mut plot.rows[..rows], &before, &order, enough);
    rows
}

/// Folds the first rows of an order. Repeated calls beside them join their fold.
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
