//! Tells a view that the workers have something new.

use std::cell::{Cell, RefCell};

use yew::Callback;

use super::device::now;

/// Drawing takes time from the workers, so progress shows in steps.
const REDRAW_MS: u64 = 300;

#[derive(Default)]
pub struct News {
    listener: RefCell<Callback<()>>,
    told: Cell<u64>,
}

impl News {
    /// Replaces the listener.
    pub fn listen(&self, listener: impl Fn() + 'static) {
        self.listener.replace(Callback::from(move |()| listener()));
    }

    pub fn stop_listening(&self) {
        self.listener.take();
    }

    pub fn tell(&self) {
        self.told.set(now());
        // The listener may replace itself.
        let listener = self.listener.borrow().clone();
        listener.emit(());
    }

    /// Tells the listener, unless it has just been told.
    pub fn tell_progress(&self) {
        if now() >= self.told.get() + REDRAW_MS {
            self.tell();
        }
    }
}
