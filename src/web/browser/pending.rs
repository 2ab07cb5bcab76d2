//! Starts the page's timers and tasks, and reports them to `static/pending.js` until they end.
//!
//! That script says what counts. Downloads run inside tasks, and `worker.rs` reports each job.
//! `clippy.toml` forbids the other ways to start a timer or a task.
#![expect(clippy::disallowed_methods, reason = "this is the place that calls them")]

use std::pin::Pin;

use gloo_timers::callback::{Interval, Timeout};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen(js_namespace = lockscope)]
extern "C" {
    fn begin(what: &str, delay_ms: u32) -> JsValue;
    fn end(work: &JsValue);
}

/// Work that is pending until this is dropped, so cancelling it ends it too.
pub struct Pending(JsValue);

impl Pending {
    /// `what` names the work in the message of a test that has waited in vain.
    pub fn new(what: &str) -> Pending {
        Pending(begin(what, 0))
    }
}

impl Drop for Pending {
    fn drop(&mut self) {
        end(&self.0);
    }
}

/// Acts after a delay. Dropping the timer cancels it.
pub fn after(what: &str, delay_ms: u32, act: impl FnOnce() + 'static) -> Timeout {
    // With a box, the download has one copy of the timer's code instead of one for each caller.
    fn start(work: Pending, delay_ms: u32, act: Box<dyn FnOnce()>) -> Timeout {
        Timeout::new(delay_ms, move || {
            act();
            drop(work);
        })
    }
    start(Pending(begin(what, delay_ms)), delay_ms, Box::new(act))
}

/// Does one slice of a long computation in each turn of the event loop, until it is dropped.
pub fn in_slices(what: &str, slice: impl FnMut() + 'static) -> (Interval, Pending) {
    (Interval::new(0, slice), Pending::new(what))
}

/// Runs a task to its end.
pub fn spawn(what: &str, task: impl Future<Output = ()> + 'static) {
    fn start(work: Pending, task: Pin<Box<dyn Future<Output = ()>>>) {
        wasm_bindgen_futures::spawn_local(async move {
            task.await;
            drop(work);
        });
    }
    start(Pending::new(what), Box::pin(task));
}
