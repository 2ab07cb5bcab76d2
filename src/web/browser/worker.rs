//! A module worker that answers each message with a text.

use js_sys::{Array, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::EventTarget;

use super::dom::{Listener, built, window};
use super::site::file_url;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = EventTarget, js_name = Worker)]
    type RawWorker;
    #[wasm_bindgen(constructor, catch, js_class = "Worker")]
    fn new(url: &str, options: &JsValue) -> Result<RawWorker, JsValue>;
    #[wasm_bindgen(method, js_class = "Worker", js_name = postMessage)]
    fn post_message(this: &RawWorker, message: &JsValue);
    #[wasm_bindgen(method, js_class = "Worker")]
    fn terminate(this: &RawWorker);
}

/// A running worker. Dropping it cancels its work.
pub struct Worker {
    raw: RawWorker,
    _listeners: [Listener; 2],
}

impl Worker {
    /// Starts the worker that an attribute of the boot script names. `on_reply` gets `None` if the
    /// worker fails.
    pub fn start(
        attribute: &str,
        on_reply: impl Fn(Option<String>) + Clone + 'static,
    ) -> Option<Worker> {
        let options = js_sys::Object::new();
        Reflect::set(&options, &"type".into(), &"module".into()).ok()?;
        let raw = RawWorker::new(&file_url(&built(attribute)?), &options).ok()?;
        let hear = move |event: web_sys::Event| {
            on_reply(Reflect::get(&event, &"data".into()).ok().and_then(|data| data.as_string()));
        };
        let listeners = ["message", "error"].map(|name| Listener::new(&raw, name, hear.clone()));
        Some(Worker { raw, _listeners: listeners })
    }

    /// Sends a text and one more value.
    pub fn send(&self, text: &str, more: &JsValue) {
        self.raw.post_message(&Array::of2(&text.into(), more));
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.raw.terminate();
    }
}

/// How many workers can run at once.
pub fn cores() -> usize {
    let count =
        || Reflect::get(&window()?.navigator(), &"hardwareConcurrency".into()).ok()?.as_f64();
    count().map_or(1, |count| count as usize).max(1)
}
