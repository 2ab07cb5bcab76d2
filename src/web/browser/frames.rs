//! Animation frames that can be switched on and off.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

use super::dom::window;
use super::flush::flush_renders;

/// The cap on one frame's duration, so that a hidden tab resumes where it stopped.
const LONGEST_MILLIS: f64 = 200.0;

#[derive(Default)]
struct Timing {
    /// The id of the requested frame.
    requested: Cell<Option<i32>>,
    /// The time of the frame before it.
    last: Cell<Option<f64>>,
}

/// Reports the milliseconds between two frames. A first frame has none.
pub struct Frames {
    timing: Rc<Timing>,
    tick: Closure<dyn FnMut(f64)>,
}

impl Frames {
    /// No frame comes before the first call of [`Frames::want`].
    pub fn new(on_frame: impl Fn(Option<f64>) + 'static) -> Frames {
        let timing = Rc::new(Timing::default());
        let shared = timing.clone();
        let tick = Closure::new(move |now: f64| {
            // On a slow machine, a frame can come between a press and its render. It would move
            // the playhead of the new run to a place in the old one. That render may cancel the frame.
            flush_renders();
            if shared.requested.take().is_none() {
                return;
            }
            let last = shared.last.replace(Some(now));
            on_frame(last.map(|last| LONGEST_MILLIS.min((now - last).max(0.0))));
        });
        Frames { timing, tick }
    }

    /// Makes the next frame a first frame.
    pub fn restart(&self) {
        self.timing.last.set(None);
    }

    /// Requests one more frame, or cancels it.
    pub fn want(&self, is_wanted: bool) {
        let (Some(window), Timing { requested, last }) = (window(), &*self.timing) else { return };
        if !is_wanted {
            last.set(None);
            if let Some(frame) = requested.take() {
                let _ = window.cancel_animation_frame(frame);
            }
        } else if requested.get().is_none() {
            requested.set(window.request_animation_frame(self.tick.as_ref().unchecked_ref()).ok());
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.want(false);
    }
}
