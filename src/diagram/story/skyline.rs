//! How far down the picture is taken, at each place of its width.

use crate::picture::Area;

/// The width of a column, in pixels.
const COLUMN: i32 = 3;

pub(super) struct Skyline(Vec<i32>);

impl Skyline {
    /// An empty picture of this width, which begins at `top`.
    pub fn new(width: i32, top: i32) -> Skyline {
        Skyline(vec![top; (width / COLUMN + 1) as usize])
    }

    fn columns(&self, area: Area) -> std::ops::RangeInclusive<usize> {
        let column = |x: i32| ((x / COLUMN).max(0) as usize).min(self.0.len() - 1);
        column(area.left)..=column(area.right.max(area.left))
    }

    /// The highest row for a mark. `area` is its box on a row at height 0.
    pub fn row_for(&self, area: Area) -> i32 {
        self.0[self.columns(area)].iter().max().unwrap_or(&0) - area.top
    }

    /// Takes the room of a mark on this row.
    pub fn take(&mut self, area: Area, row: i32) {
        let columns = self.columns(area);
        self.0[columns].iter_mut().for_each(|taken| *taken = (*taken).max(row + area.bottom));
    }

    /// Leaves a gap under all marks so far.
    pub fn lower(&mut self, gap: i32) {
        self.0.iter_mut().for_each(|taken| *taken += gap);
    }

    /// The first height below all marks.
    pub fn bottom(&self) -> i32 {
        *self.0.iter().max().unwrap_or(&0)
    }
}
