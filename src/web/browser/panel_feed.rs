//! Decides in which frames the side panels render during playback.

use std::cell::{Cell, RefCell};

use lockscope_state::State;
use yew::functional::UseForceUpdateHandle;

use super::dispatch::Shared;

/// After this many consecutive frames with events, the panels render anyway.
const PATIENCE: u32 = 6;

/// Schedules side panel renders during playback, and holds the state to render.
pub struct PanelFeed {
    pub latest: RefCell<Shared<State>>,
    /// The number of frames that the latest state has waited, or `None` once rendered.
    waits: Cell<Option<u32>>,
    pub again: RefCell<Option<UseForceUpdateHandle>>,
}

impl PanelFeed {
    pub fn new(state: Shared<State>) -> PanelFeed {
        PanelFeed { latest: RefCell::new(state), waits: Cell::new(None), again: RefCell::new(None) }
    }

    /// Records the page's latest state.
    pub fn put(&self, state: &Shared<State>) {
        if *self.latest.borrow() == *state {
            return;
        }
        self.latest.replace(state.clone());
        self.waits.set(state.playback().playing.then(|| self.waits.get().unwrap_or(0)));
    }

    /// Handles one frame. `busy` means that playback reached an event in this frame.
    pub fn frame(&self, busy: bool) {
        match self.waits.get() {
            Some(waited) if busy && waited < PATIENCE => self.waits.set(Some(waited + 1)),
            Some(_) => {
                self.waits.set(None);
                let again = self.again.borrow().clone();
                if let Some(again) = again {
                    again.force_update();
                }
            }
            None => {}
        }
    }
}
