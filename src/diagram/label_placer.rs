//! Keeps track of the room for labels. A label must avoid boxes, and should avoid lines.
//!
//! `layout/labels.rs` and `timing/labels.rs` say where their labels may stand, and at what cost.

use crate::picture::{Area, Point};

/// The height of a row of the index.
const ROW: i32 = 64;
/// The penalty for crossing a line, in preference ranks. Dotted lines cost less because text stays
/// legible.
pub(crate) const CROSSING: i32 = 26;
const DOTTED: i32 = 12;

/// The occupied areas and lines of a picture.
pub(crate) struct LabelSpace {
    limits: Area,
    boxes: Vec<Area>,
    /// Lines with their crossing penalty.
    lines: Vec<((Point, Point), i32)>,
    box_rows: Vec<Vec<u32>>,
    line_rows: Vec<Vec<u32>>,
}

impl LabelSpace {
    /// An empty index within these limits.
    pub fn new(limits: Area) -> LabelSpace {
        let rows = usize::try_from(limits.bottom / ROW + 2).unwrap_or(1);
        LabelSpace {
            limits,
            boxes: Vec::new(),
            lines: Vec::new(),
            box_rows: vec![Vec::new(); rows],
            line_rows: vec![Vec::new(); rows],
        }
    }

    fn rows(&self, top: i32, bottom: i32) -> std::ops::Range<usize> {
        let row = |y: i32| usize::try_from(y / ROW).unwrap_or(0);
        let last = self.box_rows.len();
        row(top.max(0)).min(last)..(row(bottom.max(0)) + 1).min(last)
    }

    /// Reserves a box so that no label overlaps it.
    pub fn block(&mut self, area: Area) {
        let id = self.boxes.len() as u32;
        self.boxes.push(area);
        for row in self.rows(area.top, area.bottom) {
            self.box_rows[row].push(id);
        }
    }

    /// Adds a line that labels should avoid.
    pub fn draw(&mut self, from: Point, to: Point) {
        self.cross(from, to, CROSSING);
    }

    /// Adds a dotted line, which has a lower crossing penalty.
    pub fn dot(&mut self, from: Point, to: Point) {
        self.cross(from, to, DOTTED);
    }

    fn cross(&mut self, from: Point, to: Point, cost: i32) {
        let ends = if from.x <= to.x { (from, to) } else { (to, from) };
        let rows = self.rows(from.y.min(to.y), from.y.max(to.y));
        // A long run draws many lines on the same pixels, so they share one entry.
        let mut near = self.line_rows.get(rows.start).into_iter().flatten().map(|id| *id as usize);
        if let Some(same) = near.find(|id| self.lines[*id].0 == ends) {
            self.lines[same].1 += cost;
            return;
        }
        let id = self.lines.len() as u32;
        self.lines.push((ends, cost));
        for row in rows {
            self.line_rows[row].push(id);
        }
    }

    /// Whether a box is within the limits and free.
    pub fn is_free(&self, area: &Area) -> bool {
        let l = &self.limits;
        let inside = area.left >= l.left
            && area.right <= l.right
            && area.top >= l.top
            && area.bottom <= l.bottom;
        inside
            && self
                .rows(area.top, area.bottom)
                .all(|row| self.box_rows[row].iter().all(|i| !self.boxes[*i as usize].meets(area)))
    }

    /// The total penalty of the lines that cross a box.
    pub fn crossings(&self, area: &Area) -> i32 {
        let (rows, mut cost) = (self.rows(area.top, area.bottom), 0);
        for row in rows.clone() {
            for id in &self.line_rows[row] {
                let ((from, to), price) = self.lines[*id as usize];
                // A line is listed in each of its rows, and counts in the first that the box has too.
                let is_first = row == rows.start || from.y.min(to.y) >= row as i32 * ROW;
                if is_first && crosses((from, to), area) {
                    cost += price;
                }
            }
        }
        cost
    }
}

/// Whether a line from left to right meets a box.
fn crosses((from, to): (Point, Point), area: &Area) -> bool {
    let (left, right) = (from.x.max(area.left), to.x.min(area.right));
    if left > right {
        return false;
    }
    let (a, b) = (height(from, to, left), height(from, to, right));
    let (a, b) = if from.x == to.x { (from.y, to.y) } else { (a, b) };
    a.min(b) < area.bottom && a.max(b) > area.top
}

/// The y coordinate of a line at `x`.
pub(crate) fn height(from: Point, to: Point, x: i32) -> i32 {
    let run = i64::from(to.x - from.x);
    if run == 0 {
        return from.y;
    }
    from.y + (i64::from(to.y - from.y) * i64::from(x - from.x) / run) as i32
}
