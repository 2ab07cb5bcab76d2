//! Reads and writes the page's URL and the tab's title. Writes are throttled.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsValue;

use super::dom::{document, window};
use gloo_timers::callback::Timeout;
use js_sys::Date;

/// The URL fragment, with its `#`.
pub fn hash() -> String {
    window().and_then(|w| w.location().hash().ok()).unwrap_or_default()
}

/// The delay before writing the URL, in milliseconds.
const WAITS: f64 = 80.0;

/// The average interval between writes, in milliseconds. Safari refuses more than 100 URL changes
/// in 30 seconds.
const APART: f64 = 350.0;

/// The burst allowance, so that a reload right after a few quick steps restores the last one.
const AHEAD: f64 = 10.0 * APART;

/// A throttled write to the browser: immediate, or delayed after a recent write. Writes are
/// expensive, and only the last of a series matters.
struct ThrottledWrite {
    /// The pending text and its timer.
    next: RefCell<Option<(Timeout, String)>>,
    /// The time of the last write, in milliseconds.
    written: Cell<f64>,
    /// The time of the next write if all writes had kept the average interval.
    due: Cell<f64>,
}

impl ThrottledWrite {
    const fn new() -> ThrottledWrite {
        ThrottledWrite { next: RefCell::new(None), written: Cell::new(0.0), due: Cell::new(0.0) }
    }

    /// Calls `write` now or after a delay. `write` must [`take`](Self::take) the text.
    fn put(&self, new: String, write: fn()) {
        let now = Date::now();
        // The system clock may have been set back meanwhile.
        let early = (self.due.get() - AHEAD - now).clamp(0.0, APART);
        self.next.replace(Some((Timeout::new(early.max(WAITS) as u32, write), new)));
        if early <= 0.0 && now - self.written.get() > 3.0 * WAITS {
            write();
        }
    }

    fn forget(&self) {
        self.next.replace(None);
    }

    fn take(&self) -> Option<String> {
        let (_, text) = self.next.take()?;
        let now = Date::now();
        self.written.set(now);
        self.due.set(self.due.get().max(now) + APART);
        Some(text)
    }
}

thread_local! {
    /// The URL fragment.
    static HASH: ThrottledWrite = const { ThrottledWrite::new() };
    /// The fragment that the pending write replaces.
    static REPLACED: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Schedules a throttled change of the URL fragment.
pub fn replace_hash_soon(new: String) {
    if new == hash() {
        HASH.with(ThrottledWrite::forget);
    } else {
        REPLACED.set(hash());
        HASH.with(|soon| soon.put(new, write_hash));
    }
}

fn write_hash() {
    // The reader may have followed a link meanwhile. A late write would lead back.
    if let Some(new) = HASH.with(ThrottledWrite::take)
        && REPLACED.with_borrow(|replaced| *replaced == hash())
        && !replace_hash(&new)
    {
        // The browser refused, so retry.
        HASH.with(|soon| soon.put(new, write_hash));
    }
}

/// Cancels pending URL writes when the lesson closes.
pub fn forget_address() {
    HASH.with(ThrottledWrite::forget);
}

/// Opens a fragment afresh, even if the page is already there.
pub fn visit(fragment: &str) {
    let Some(window) = window() else { return };
    forget_address();
    if fragment != hash() {
        let _ = window.location().set_hash(fragment);
    } else if let Ok(event) = web_sys::Event::new("hashchange") {
        let _ = window.dispatch_event(&event);
    }
}

/// This page's full URL with another fragment. `fragment` includes its `#`.
pub fn address(fragment: &str) -> String {
    let here = window().and_then(|w| w.location().href().ok()).unwrap_or_default();
    here.split('#').next().unwrap_or_default().to_string() + fragment
}

/// Changes the fragment without adding a history entry. Browsers may refuse frequent changes.
fn replace_hash(hash: &str) -> bool {
    let history = window().and_then(|w| w.history().ok());
    history.is_some_and(|h| h.replace_state_with_url(&JsValue::NULL, "", Some(hash)).is_ok())
}

/// The URL query, with its `?`.
fn search() -> String {
    window().and_then(|w| w.location().search().ok()).unwrap_or_default()
}

/// The value of a parameter in the URL's query or fragment.
pub(super) fn asked(name: &str) -> Option<String> {
    let whole = search() + "&" + &hash();
    let pairs = whole.split(['?', '&']).filter_map(|pair| pair.split_once('='));
    pairs.rev().find(|p| p.0 == name).map(|p| p.1.to_string())
}

/// Moves `present=1` from the query to the fragment, so that only the fragment controls presenter
/// mode.
pub fn gather_address() {
    let (search, hash) = (search(), hash());
    let has = |text: &str| text.split(['?', '&']).any(|pair| pair == "present=1");
    if !has(&search) || !hash.starts_with("#/lesson/") {
        return;
    }
    let rest: Vec<&str> =
        search.split(['?', '&']).filter(|p| !p.is_empty() && *p != "present=1").collect();
    let path = window().and_then(|w| w.location().pathname().ok()).unwrap_or_default();
    let mark = if rest.is_empty() { "" } else { "?" };
    let join = if hash.contains('?') { "&" } else { "?" };
    let more = if has(&hash) { String::new() } else { format!("{join}present=1") };
    replace_hash(&format!("{path}{mark}{}{hash}{more}", rest.join("&")));
}

/// Sets the tab's title.
pub fn set_title(title: &str) {
    if let Some(document) = document() {
        document.set_title(title);
    }
}
