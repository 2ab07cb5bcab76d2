//! Fits the timing diagram to the stage.

use lockscope_diagram::timing::Room;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser::{use_box, use_width};

/// The width reserved for lane names, and the margin on each side. Keep both in sync with
/// `static/style/workbench/timing.css`.
pub const GUTTER: i32 = 56;
const MARGIN: i32 = 10;
/// The width and height that the picture and its band need for `Room::Ample`. A larger stage scales
/// them up.
const AMPLE: (i32, i32) = (640, 400);
/// The largest such enlargement, in per cent.
const LARGEST: i32 = 140;

/// The room that the stage has for the picture.
#[derive(Clone, Copy, PartialEq)]
pub struct Size {
    /// The length of the time axis before scaling, in pixels. It is not positive before the first
    /// render.
    pub width: i32,
    /// How large those pixels are on the screen, in per cent.
    pub scale: i32,
    pub room: Room,
}

/// Measures `root`, and scales the picture to fit it. `ruler` is 100 px wide at the default font
/// size, so its width is the minimum scale in per cent.
#[hook]
pub fn use_size(root: &NodeRef, ruler: &NodeRef) -> Size {
    let measured = use_state_eq(|| (0, 0));
    let setter = measured.setter();
    // The outer size stays the same when a scroll bar comes or goes.
    use_box(
        root,
        Callback::from(move |root: HtmlElement| {
            setter.set((root.offset_width(), root.offset_height()))
        }),
    );
    let ((width, height), least) = (*measured, use_width(ruler).max(100));
    let scale = (width * 100 / AMPLE.0).min(height * 100 / AMPLE.1).min(LARGEST).max(least);
    let room = if height * 100 / scale < AMPLE.1 { Room::Tight } else { Room::Ample };
    Size { width: (width - 2 * MARGIN) * 100 / scale - GUTTER, scale, room }
}
