//! Reads and writes the page's URL and the tab's title. Writes are throttled.

use std::cell::{Cell, RefCell};

use gloo_timers::callback::Timeout;
use js_sys::Date;
use lockscope_core::run::link::decode;
use wasm_bindgen::JsValue;
use web_sys::History;

use super::dom::{document, window};
use super::pending;
use super::site::{self, route};

/// The delay before writing the URL, in milliseconds.
const WAITS: f64 = 80.0;

/// The average interval between writes, in milliseconds. Safari refuses more than 100 URL changes
/// in 30 seconds.
const APART: f64 = 350.0;

/// The burst allowance, so that a reload right after a few quick steps restores the last one.
const AHEAD: f64 = 10.0 * APART;

/// Makes a text when it is due.
type Text = Box<dyn FnOnce() -> String>;

// Writes are expensive, and only the last of a series matters. So a write after a recent one waits.
thread_local! {
    /// The pending route and its timer.
    static NEXT: RefCell<Option<(Timeout, Text)>> = const { RefCell::new(None) };
    /// The route that the pending write replaces.
    static REPLACED: RefCell<String> = const { RefCell::new(String::new()) };
    /// The time of the last write, in milliseconds.
    static WRITTEN: Cell<f64> = const { Cell::new(0.0) };
    /// The time of the next write if all writes had kept the average interval.
    static DUE: Cell<f64> = const { Cell::new(0.0) };
}

/// Schedules a throttled change of the route.
pub fn replace_route_soon(new: String) {
    if new == route() {
        forget_address();
    } else if schedule(Box::new(|| new)) {
        write_route();
    }
}

/// The same for a route that takes long to make. The page is drawn first.
pub fn replace_route_later(make: impl FnOnce() -> String + 'static) {
    schedule(Box::new(make));
}

/// Writes the route after a delay. Returns whether it may also be written at once.
fn schedule(new: Text) -> bool {
    REPLACED.set(route());
    let now = Date::now();
    // The system clock may have been set back meanwhile.
    let early = APART.min((DUE.get() - AHEAD - now).max(0.0));
    NEXT.replace(Some((pending::after("address", early.max(WAITS) as u32, write_route), new)));
    early <= 0.0 && now - WRITTEN.get() > 3.0 * WAITS
}

fn write_route() {
    let Some((_, make)) = NEXT.take() else { return };
    let now = Date::now();
    WRITTEN.set(now);
    DUE.set(DUE.get().max(now) + APART);
    let new = make();
    // The reader may have followed a link meanwhile. A late write would lead back.
    if REPLACED.with_borrow(|replaced| *replaced == route()) && !replace_route(&new) {
        // The browser refused, so retry.
        replace_route_later(|| new);
    }
}

/// Cancels pending URL writes when the lesson closes.
pub fn forget_address() {
    NEXT.take();
}

/// Sets the current history entry to the route `left`, and then pushes an entry for `new`.
pub fn push_route(left: &str, new: &str) {
    forget_address();
    replace_route(left);
    let (history, url) = (window().and_then(|w| w.history().ok()), site::url_of(new));
    let _ = history.map(|history| history.push_state_with_url(&JsValue::NULL, "", Some(&url)));
}

/// Opens a route afresh, even if the page is already there.
pub fn visit(route: &str) {
    forget_address();
    site::visit(route);
}

/// Leaves this route for the next step of a class plan, or with -1 for the one before. Returns
/// whether the route is in a plan.
pub fn turn_plan(way: i32, route: &str) -> bool {
    let Some(next) = site::turn_plan(way, route) else { return false };
    if !next.is_empty() {
        visit(&next);
    }
    true
}

/// Changes the route without adding a history entry. Browsers may refuse frequent changes.
fn replace_route(route: &str) -> bool {
    let (history, url) = (window().and_then(|w| w.history().ok()), site::url_of(route));
    // The entry's state says whose run this is.
    let replace = |h: History| h.replace_state_with_url(&h.state()?, "", Some(&url));
    history.is_some_and(|history| replace(history).is_ok())
}

/// The value of a parameter in the URL's query or in the route.
pub(super) fn asked(name: &str) -> Option<String> {
    let search = window().and_then(|w| w.location().search().ok()).unwrap_or_default();
    let whole = search + "&" + &route();
    let pairs = whole.split(['?', '&']).filter_map(|pair| pair.split_once('='));
    pairs.rev().find(|p| p.0 == name).map(|p| p.1.to_string())
}

/// The query's `from`: the address of the figure from which the reader has come, or nothing.
pub fn came_from() -> String {
    decode(&asked("from").unwrap_or_default())
}

/// Sets the tab's title. A teacher may open the runs of many students, so their names come first.
pub fn set_title(title: &str) {
    if let Some(document) = document() {
        document.set_title(&site::author().map_or(title.into(), |who| format!("{who} · {title}")));
    }
}
