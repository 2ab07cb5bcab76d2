//! Runs Yew's deferred renders early, so that input never meets a stale page.

use std::pin::pin;
use std::task::{Context, Waker};

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::KeyboardEvent;

use super::dom::window;

/// Flushes pending renders and effects before each key press, pointer press or submit.
///
/// After a slow render, Yew yields to the browser before effects run. The URL is then stale, a
/// rendered dialog is still closed, and key listeners hold the old state. Fast input must not
/// observe this.
pub fn flush_before_input() {
    let Some(window) = window() else { return };
    // One press can first change a field by leaving it, and then submit its form.
    // Yew's deferred work cannot be counted as pending, so whoever waits for rest sends `flush`.
    for name in ["keydown", "pointerdown", "submit", "flush"] {
        let hand = Closure::<dyn FnMut(web_sys::Event)>::new(|event: web_sys::Event| {
            // Skip the flush for auto-repeat, so that many repeats can share one render.
            if !event.dyn_ref::<KeyboardEvent>().is_some_and(KeyboardEvent::repeat) {
                flush_renders();
            }
        });
        let call = hand.as_ref().unchecked_ref();
        let _ = window.add_event_listener_with_callback_and_bool(name, call, true);
        hand.forget();
    }
}

/// Runs Yew's deferred work now. Call this only from external events, never during a render.
pub fn flush_renders() {
    // The first poll does all the work. The future then only waits for a timer with nothing to do.
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}
