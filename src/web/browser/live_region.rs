//! Writes queued screen reader announcements into the page's only polite live region.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockscope_state::action::PageAction;
use lockscope_state::page::announcer::{Announcer, DueAnnouncement};
use lockscope_state::{Action, State};
use web_sys::Element;
use yew::NodeRef;

use super::dispatch::{Dispatcher, Shared};
use super::pending;
use crate::browser;

/// How long a notice is shown, in milliseconds.
const NOTICE: u32 = 4000;

/// Announces the state's messages to a screen reader.
pub struct LiveRegion {
    region: NodeRef,
    announcer: RefCell<Announcer>,
    timer: RefCell<Option<Timeout>>,
    notice: RefCell<Option<Timeout>>,
    heard: RefCell<(u32, Option<Shared<State>>)>,
}

impl LiveRegion {
    /// A speaker that writes into this node.
    pub fn new(region: NodeRef) -> Rc<LiveRegion> {
        let (announcer, timer, notice) = Default::default();
        Rc::new(LiveRegion { region, announcer, timer, notice, heard: Default::default() })
    }

    /// Queues the state's new announcement, if any. Called after every render.
    pub fn hear(self: &Rc<Self>, state: &Shared<State>, to: &Dispatcher) {
        let (number, announcement) = &state.page.spoken();
        let before = self.heard.replace((*number, Some(state.clone()))).0;
        if before == *number {
            return;
        }
        if state.page.notice().is_some() {
            let to = to.clone();
            let over = pending::after("notice", NOTICE, move || {
                to.dispatch(Action::Page(PageAction::HideNotice))
            });
            *self.notice.borrow_mut() = Some(over);
        }
        let verbosity = browser::settings().verbosity();
        self.announcer.borrow_mut().announce(browser::now(), verbosity, announcement.clone());
        self.turn();
    }

    /// Writes the announcement that is due, and sets a timer for the next one.
    fn turn(self: &Rc<Self>) {
        let now = browser::now();
        let said = self.announcer.borrow_mut().due(now);
        let words = said.and_then(|saying| match (saying, &self.heard.borrow().1) {
            (DueAnnouncement::Words(words), _) => Some(words),
            (DueAnnouncement::Summary, state) => state.as_ref().map(|state| state.situation()),
        });
        if let (Some(words), Some(region)) = (words, self.region.cast::<Element>()) {
            region.set_text_content(Some(&words));
        }
        let next = self.announcer.borrow().next();
        let again = next.map(|at| {
            let weak = Rc::downgrade(self);
            // A timer may fire a little early.
            pending::after("announcement", at.saturating_sub(now) as u32 + 1, move || {
                if let Some(speaker) = weak.upgrade() {
                    speaker.turn();
                }
            })
        });
        *self.timer.borrow_mut() = again;
    }
}
