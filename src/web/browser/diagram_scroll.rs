//! Tracks the diagram's scroll position, and computes the position that keeps the news in sight.

use std::cell::Cell;

use lockscope_diagram::{Area, Point};
use lockscope_state::State;
use lockscope_state::stage::AHEAD;
use web_sys::Element;

/// The room beside the news, in the picture's pixels.
const BESIDE: i32 = 48;
/// The diagram renders in bands of this height: the visible bands plus one on either side.
const STRETCH: i32 = 200;
/// The assumed viewport height until measured.
pub const FIRST_HEIGHT: i32 = 800;

/// Cached measurements of the diagram's viewport. Querying the browser would force a layout.
#[derive(PartialEq)]
pub struct Viewport {
    /// The scroll offset, in the picture's pixels.
    pub offset: Cell<Point>,
    /// The picture's displayed size, in per cent of its layout size.
    pub scale: Cell<i32>,
    /// A drag is in progress.
    pub held: Cell<bool>,
}

impl Default for Viewport {
    fn default() -> Viewport {
        Viewport { offset: Cell::default(), scale: Cell::new(100), held: Cell::default() }
    }
}

impl Viewport {
    /// Converts a length on the screen to the picture's pixels.
    pub fn to_picture(&self, length: i32) -> i32 {
        length * 100 / self.scale.get()
    }

    /// Converts a length in the picture to the screen's pixels.
    pub fn to_screen(&self, length: i32) -> i32 {
        (length * self.scale.get() + 99) / 100
    }

    /// Reads the scroll offset from the DOM.
    pub fn measure(&self, element: &Element) {
        let [x, y] = [element.scroll_left(), element.scroll_top()].map(|by| self.to_picture(by));
        self.offset.set(Point { x, y });
    }

    /// Scrolls the diagram's own box. The page around it never moves.
    pub fn scroll_to(&self, element: &Element, offset: Point) {
        if offset != self.offset.get() {
            element.set_scroll_left(self.to_screen(offset.x));
            element.set_scroll_top(self.to_screen(offset.y));
            self.measure(element);
        }
    }

    /// The offset that shows the news under the header, with as much of the past as fits.
    pub fn offset_for_news(&self, state: &State, news: Option<Area>) -> Point {
        let now = self.offset.get();
        // Never scroll the diagram away during a drag.
        if self.held.get() {
            return now;
        }
        let Some(news) = news else { return Point::default() };
        let (stage, picture) = (state.stage.size(), &state.show().picture);
        let beside = ((stage.width - (news.right - news.left)) / 2).clamp(0, BESIDE);
        let x = now.x.max(news.right + beside - stage.width).min(news.left - beside);
        // The selection bar covers the foot of the stage.
        let covered = state.shows_tools() && state.workbench.selection().chosen.is_some();
        let height = if covered { stage.height * 2 / 3 } else { stage.height };
        let least = state.least_offset(news, height);
        let most = news.top - state.covered_by_header(least);
        // Playing never scrolls back. In the workbench, marks stay under the pointer if they can.
        let stays =
            state.playback().playing || state.shows_full_picture() && !state.playback().elsewhere;
        let y = if stays && (least..=most).contains(&now.y) {
            now.y
        } else if stays {
            least.min(most)
        } else {
            state.resting_offset(least).min(most)
        };
        Point { x: x.min(picture.width - stage.width).max(0), y: y.max(0) }
    }

    /// The offset that keeps a playhead at height `y` in sight while it moves down.
    pub fn offset_for_playhead(&self, state: &State, y: i32) -> Point {
        let now = self.offset.get();
        Point { y: now.y.max(y + AHEAD - state.stage.size().height), ..now }
    }
}

/// The vertical range to draw for a viewport.
pub fn in_sight(top: i32, height: i32) -> (i32, i32) {
    ((top / STRETCH - 1) * STRETCH, ((top + height) / STRETCH + 2) * STRETCH)
}
