//! Tracks the diagram's scroll position and computes the offset that keeps the playhead visible.

use std::cell::Cell;

use web_sys::Element;

use crate::diagram::Picture;
use crate::ui::browser;
use crate::ui::state::State;

/// Cached measurements of the diagram's viewport, in screen pixels. Querying the browser would
/// force a layout.
#[derive(PartialEq, Default)]
pub struct Viewport {
    /// The scroll offset.
    pub top: Cell<i32>,
    /// The viewport's height, or 0 until measured.
    pub height: Cell<i32>,
    /// A drag is in progress.
    pub held: Cell<bool>,
}

/// The way the playhead reached its position.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PlayheadMove {
    /// By playing.
    Played,
    /// By a jump within the diagram.
    Jumped,
    /// By a jump to another time in another run, whose diagram was not visible before.
    Elsewhere,
}

impl PlayheadMove {
    /// The variant for a jump.
    pub const fn jumped(elsewhere: bool) -> PlayheadMove {
        if elsewhere { PlayheadMove::Elsewhere } else { PlayheadMove::Jumped }
    }
}

/// The space that the newest marks need below the playhead in presenter mode.
const NEWS: f64 = 54.0;
/// A viewport shorter than this sits above its text rather than beside it.
const LOW: f64 = 520.0;

/// The assumed viewport height until measured.
pub const FIRST_HEIGHT: i32 = 800;

impl Viewport {
    /// Reads the measurements from the DOM.
    pub fn measure(&self, element: &Element) {
        self.top.set(element.scroll_top());
        self.height.set(element.client_height());
    }

    /// The visible height of the diagram.
    pub fn height(&self) -> i32 {
        match self.height.get() {
            0 => FIRST_HEIGHT,
            height => height,
        }
    }

    /// The scroll offset that brings this time well into view, or `None` if no scrolling is needed.
    pub fn follow(&self, picture: &Picture, at: f64, scale: f64, way: PlayheadMove) -> Option<i32> {
        // Never scroll the diagram away during a drag.
        if self.held.get() {
            return None;
        }
        let jumped = way != PlayheadMove::Played;
        let height = f64::from(self.height()) / scale;
        let y = y_at(picture, at);
        let top = f64::from(self.top.get()) / scale;
        // After a jump, show the preceding events, not only the blank future.
        let least = f64::from(picture.header_height) + 24.0;
        let above = if jumped { (height * 0.3).max(least) } else { least };
        let low = 1.0 - (NEWS / height).clamp(0.12, 0.3);
        // Presenter mode has no space to spare for the future. Nor has a short viewport: a learner
        // who reads below it sees only its bottom.
        let (lowest, after_jump) = match () {
            () if scale > 1.0 => (low, low),
            () if height < LOW => (0.8, 0.8),
            () => (0.72, 0.6),
        };
        // Place the playhead low to show the preceding events. This applies in presenter mode and
        // to a newly shown diagram.
        let anew = jumped && (scale > 1.0 || way == PlayheadMove::Elsewhere);
        let wanted = if anew {
            y - height * after_jump
        } else if y > top + height * lowest {
            y - height * if jumped { after_jump } else { lowest }
        } else if y < top + above {
            y - if jumped { height * after_jump } else { above }
        } else {
            return None;
        };
        Some((wanted.max(0.0) * scale).round() as i32)
    }
}

/// Converts a time to a y coordinate, with subpixel precision.
pub fn y_at(picture: &Picture, at: f64) -> f64 {
    let next = picture.knots.partition_point(|k| k.at.0 as f64 <= at);
    let knot = |i: usize| picture.knots.get(i).map(|k| (k.at.0 as f64, f64::from(k.y)));
    match (next.checked_sub(1).and_then(knot), knot(next)) {
        (Some(a), Some(b)) => a.1 + (b.1 - a.1) * (at - a.0) / (b.0 - a.0).max(1.0),
        (Some(only), None) | (None, Some(only)) => only.1,
        (None, None) => f64::from(picture.header_height),
    }
}

/// Converts a y coordinate to a time, with subpixel precision.
pub(super) fn time_at(picture: &Picture, y: f64) -> f64 {
    let next = picture.knots.partition_point(|k| f64::from(k.y) <= y);
    let knot = |i: usize| picture.knots.get(i).map(|k| (k.at.0 as f64, f64::from(k.y)));
    match (next.checked_sub(1).and_then(knot), knot(next)) {
        (Some(a), Some(b)) => a.0 + (b.0 - a.0) * (y - a.1) / (b.1 - a.1).max(1.0),
        (Some(only), None) => only.0,
        _ => 0.0,
    }
}

/// The diagram renders in bands of this height: the visible bands plus one on either side.
const STRETCH: i32 = 200;

/// The diagram's displayed size, in per cent of its layout size.
pub fn scale(state: &State) -> i32 {
    if state.presenter.present { browser::wall() } else { 100 }
}

/// The vertical range to draw for a viewport.
pub fn in_sight(top: i32, height: i32) -> (i32, i32) {
    ((top / STRETCH - 1) * STRETCH, ((top + height) / STRETCH + 2) * STRETCH)
}
