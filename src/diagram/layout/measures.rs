//! The measures that several parts of a diagram must agree on, in pixels.

use crate::picture::Area;
use crate::scene::Scene;
use crate::text_width::SIZE;

/// The height of the header with its margins.
pub(crate) const HEADER: i32 = 60;
/// The size of a lane's name.
const NAME: i32 = 13;
/// How far the bars of one column reach to the left of the lifeline.
pub(crate) const BARS: i32 = 32;
/// The extra width of each additional column.
const COLUMN: i32 = 28;
/// The extra width for the timing marks of a lock attempt.
pub(super) const ASIDE: i32 = 10;

/// A header narrower than this has its name in smaller and lighter letters.
const SMALL_HEADER: i32 = 104;

/// The size of a lane's name in a header, and whether it is strong.
pub(crate) fn name_font(header: &Area) -> (i32, bool) {
    if header.right - header.left < SMALL_HEADER { (SIZE, false) } else { (NAME, true) }
}

/// How far the parts of a client's bars lie to the left of its lifeline.
#[derive(Clone, Copy, Debug)]
pub(super) struct BarOffsets {
    /// The belief's edges.
    pub belief: [i32; 2],
    /// The truth's edges.
    pub truth: [i32; 2],
    /// The edges of a flat cap.
    pub cap: [i32; 2],
    /// The total extent of the bars.
    pub reach: i32,
    /// The horizontal distance between columns of bars.
    pub pitch: i32,
    /// The width of the timing marks of lock attempts, or zero if there are none.
    pub aside: i32,
}

impl BarOffsets {
    /// The bar measures for a scene.
    pub fn of(scene: &Scene) -> BarOffsets {
        let aside = if scene.vote_counts.is_empty() { 0 } else { ASIDE };
        if scene.crowd {
            let (belief, truth, cap) = ([13, 8], [7, 3], [14, 2]);
            BarOffsets { belief, truth, cap, reach: 13, pitch: 12 + aside, aside }
        } else {
            let (belief, truth, cap) = ([BARS, 21], [17, 7], [34, 5]);
            BarOffsets { belief, truth, cap, reach: BARS, pitch: COLUMN + aside, aside }
        }
    }
}
