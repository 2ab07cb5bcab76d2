//! The side column of a wide page: inspector, program and event log.
//!
//! These panels take as long to render as the diagram. During playback they render in their own
//! frames, right after an event's frame. Otherwise the diagram would drop frames.

use std::cell::{Cell, RefCell};

use yew::functional::UseForceUpdateHandle;
use yew::{Html, Properties, UseReducerDispatcher, component, use_effect_with, use_force_update};

use super::inspector::{self, Log, Program};
use super::lesson_page::PageStore;
use super::widgets::Shared;
use crate::ui::browser::animation::Player;
use crate::ui::browser::component::part;
use crate::ui::browser::html::html;
use crate::ui::state::State;

/// After this many consecutive frames with events, the panels render anyway.
const PATIENCE: u32 = 6;

/// Schedules side panel renders during playback, and holds the state to render.
pub struct Feed {
    latest: RefCell<Shared<State>>,
    /// The number of frames that the latest state has waited, or `None` once rendered.
    waits: Cell<Option<u32>>,
    again: RefCell<Option<UseForceUpdateHandle>>,
}

impl Feed {
    pub fn new(state: Shared<State>) -> Feed {
        Feed { latest: RefCell::new(state), waits: Cell::new(None), again: RefCell::new(None) }
    }

    /// Records the page's latest state.
    pub fn put(&self, state: &Shared<State>) {
        if *self.latest.borrow() == *state {
            return;
        }
        self.latest.replace(state.clone());
        self.waits.set(state.playing.then(|| self.waits.get().unwrap_or(0)));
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

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The state to render while paused. During playback, the player supplies the state.
    pub at_rest: Option<Shared<State>>,
    pub player: Shared<Player>,
    pub to: UseReducerDispatcher<PageStore>,
}

#[component]
pub fn Side(props: &Props) -> Html {
    let (again, player) = (use_force_update(), props.player.clone());
    use_effect_with((), move |()| {
        player.side.again.replace(Some(again));
    });
    let state = props.at_rest.clone().unwrap_or_else(|| props.player.side.latest.borrow().clone());
    let class = if state.look.asked.is_some() { "side asking" } else { "side" };
    let beside = inspector::Props { state, to: props.to.clone() };
    html! {
        <div {class}>
            { inspector::knowledge(&beside) }
            { part::<Program>("program", beside.clone()) }
            { part::<Log>("log", beside) }
        </div>
    }
}
