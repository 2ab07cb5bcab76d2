//! Points and boxes, in whole pixels.

/// A position in a picture, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Point {
    /// From the left.
    pub x: i32,
    /// From the top.
    pub y: i32,
}

/// A box in a picture, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Area {
    /// The left edge.
    pub left: i32,
    /// The top edge.
    pub top: i32,
    /// The right edge.
    pub right: i32,
    /// The bottom edge.
    pub bottom: i32,
}

impl Area {
    /// The box with this top left corner, width and height.
    pub(crate) fn sized(left: i32, top: i32, wide: i32, high: i32) -> Area {
        Area { left, top, right: left + wide, bottom: top + high }
    }

    /// The square that reaches this far from a point.
    pub fn around(at: Point, reach: i32) -> Area {
        Area::sized(at.x - reach, at.y - reach, 2 * reach, 2 * reach)
    }

    /// The smallest box that holds both.
    #[must_use]
    pub fn union(&self, other: &Area) -> Area {
        Area {
            left: self.left.min(other.left),
            top: self.top.min(other.top),
            right: self.right.max(other.right),
            bottom: self.bottom.max(other.bottom),
        }
    }

    /// Whether two boxes share more than an edge.
    pub fn meets(&self, other: &Area) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}
