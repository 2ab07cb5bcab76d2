//! A module worker that answers each message with a text.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, WorkerOptions, WorkerType};

use super::dom::{built, listen, window};
use super::pending::Pending;
use super::site::file_url;

/// A running worker. Dropping it cancels its work.
pub struct Worker {
    raw: web_sys::Worker,
    /// One for each message that has no reply yet.
    jobs: Rc<RefCell<Vec<Pending>>>,
    _listeners: [gloo_events::EventListener; 2],
}

impl Worker {
    /// Starts the worker that an attribute of the boot script names. `on_reply` gets `None` if the
    /// worker fails.
    pub fn start(
        attribute: &str,
        on_reply: impl Fn(Option<String>) + Clone + 'static,
    ) -> Option<Worker> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let raw =
            web_sys::Worker::new_with_options(&file_url(&built(attribute)?), &options).ok()?;
        let jobs = Rc::<RefCell<Vec<Pending>>>::default();
        let unanswered = jobs.clone();
        let hear = move |event: web_sys::Event| {
            unanswered.borrow_mut().pop();
            on_reply(event.dyn_ref::<MessageEvent>().and_then(|reply| reply.data().as_string()));
        };
        let listeners = ["message", "error"].map(|name| listen(&raw, name, hear.clone()));
        Some(Worker { raw, jobs, _listeners: listeners })
    }

    /// Sends a text and one more value.
    pub fn send(&self, text: &str, more: &JsValue) {
        self.jobs.borrow_mut().push(Pending::new("worker"));
        let _ = self.raw.post_message(&Array::of2(&text.into(), more));
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.raw.terminate();
    }
}

/// How many workers can run at once.
pub fn cores() -> usize {
    window().map_or(1, |window| window.navigator().hardware_concurrency() as usize).max(1)
}
