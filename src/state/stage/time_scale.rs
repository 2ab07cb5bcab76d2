//! The scale of the time line: where its labels stand, and which time a pointer means.

use lockscope_core::sim::Micros;

const SECOND: u64 = 1_000_000;
/// The room for a label with its unit, and for each digit of a bare number, in pixels.
const LABEL_WIDTH: u64 = 54;
const DIGIT_WIDTH: u64 = 11;
/// How close a finger and a mouse must come to a time to snap to it, in pixels.
const FINGER_REACH: u64 = 14;
const MOUSE_REACH: u64 = 6;

/// A linear scale from zero to `end`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimeScale {
    /// The time at the right edge.
    pub end: Micros,
    /// The width in pixels.
    pub width: i32,
}

impl TimeScale {
    /// The microseconds that this many pixels stand for.
    fn span(self, pixels: u64) -> u64 {
        self.end.0 * pixels / self.width.max(1) as u64
    }

    /// The microseconds between two labels. Single seconds may stand close together.
    fn interval(self) -> u64 {
        if (2 * SECOND..=20 * SECOND).contains(&self.end.0) && self.span(2 * DIGIT_WIDTH) <= SECOND
        {
            return SECOND;
        }
        let most_labels = if self.end.0 < 2 * SECOND { 4 } else { 15 };
        let least = self.span(LABEL_WIDTH * 2 / 3).max(self.end.0 / most_labels);
        let mut round = (3..15).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
        round.find(|interval| *interval >= least).unwrap_or(least)
    }

    /// The times that get a label.
    pub fn ticks(self) -> impl Iterator<Item = Micros> {
        let interval = self.interval();
        (0..=self.end.0 / interval).map(move |index| Micros(index * interval))
    }

    /// Whether every label has room for its unit.
    pub fn has_room_for_units(self) -> bool {
        self.span(LABEL_WIDTH) <= self.interval()
    }

    /// The time that a pointer at `x` means. It snaps to labels and whole seconds. A mouse is exact
    /// enough to snap to `signs` as well.
    pub fn time_at(self, x: i32, is_finger: bool, signs: &[Micros]) -> Micros {
        if x >= self.width {
            return self.end;
        }
        let exact = self.span(x.max(0) as u64);
        let rounded = |grain: u64| (exact + grain / 2) / grain * grain;
        let reach = self.span(if is_finger { FINGER_REACH } else { MOUSE_REACH });
        let second = (self.span(MOUSE_REACH) <= SECOND).then(|| rounded(SECOND));
        let signs = signs.iter().filter(|_| !is_finger).map(|at| at.0);
        let targets = signs.chain(second).chain([rounded(self.interval())]);
        let near = targets.filter(|at| at.abs_diff(exact) <= reach);
        let grain = if self.end.0 < SECOND { 1_000 } else { 10_000 };
        Micros(near.min_by_key(|at| at.abs_diff(exact)).unwrap_or(rounded(grain))).min(self.end)
    }
}

/// A time's place on a time line that ends at `end`, as a CSS percentage.
pub fn percent(at: Micros, end: Micros) -> String {
    let hundredths = at.min(end).0 * 10_000 / end.0.max(1);
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}
