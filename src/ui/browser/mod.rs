//! Wrappers for browser APIs: storage, clipboard, files, URL, focus and media queries. Animation is
//! separate.

pub(super) mod animation;
pub(super) mod component;
pub(super) mod html;
pub(super) mod live_region;
pub(super) mod scroll;
pub(super) mod storage;
pub(super) mod svg_layer;

use std::cell::{Cell, RefCell};
use std::pin::pin;
use std::task::{Context, Waker};

use gloo_timers::callback::Timeout;
use js_sys::{Array, Date};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobPropertyBag, Document, Element, HtmlAnchorElement, HtmlElement, HtmlInputElement,
    KeyboardEvent, MediaQueryList, ResizeObserver, Response, Window,
};
use yew::{Callback, NodeRef, hook, use_effect_with, use_mut_ref, use_state_eq};

use super::state::settings::{Motion, NamedValues, PageSettings};

/// The window, or `None` outside a page.
pub fn window() -> Option<Window> {
    web_sys::window()
}

/// The page's document.
pub fn document() -> Option<Document> {
    window()?.document()
}

/// The URL fragment, with its `#`.
pub fn hash() -> String {
    window().and_then(|w| w.location().hash().ok()).unwrap_or_default()
}

/// The delay before writing the URL or the title, in milliseconds.
const WAITS: f64 = 80.0;
/// The average interval between writes, in milliseconds. Safari refuses more than 100 URL changes
/// in 30 seconds.
const APART: f64 = 350.0;
/// The burst allowance, so that a reload right after a few quick steps restores the last one.
const AHEAD: f64 = 10.0 * APART;

/// A throttled write to the browser: immediate, or delayed after a recent write. Writes are
/// expensive, and only the last of a series matters.
struct Soon {
    /// The pending text and its timer.
    next: RefCell<Option<(Timeout, String)>>,
    /// The time of the last write, in milliseconds.
    written: Cell<f64>,
    /// The time of the next write if all writes had kept the average interval.
    due: Cell<f64>,
}

impl Soon {
    const fn new() -> Soon {
        Soon { next: RefCell::new(None), written: Cell::new(0.0), due: Cell::new(0.0) }
    }

    /// Calls `write` now or after a delay. `write` must [`take`](Soon::take) the text.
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
    static HASH: Soon = const { Soon::new() };
    /// The title of the tab.
    static TITLE: Soon = const { Soon::new() };
}

/// Schedules a throttled change of the URL fragment.
pub fn replace_hash_soon(new: String) {
    if new == hash() {
        HASH.with(Soon::forget);
    } else {
        HASH.with(|soon| soon.put(new, write_hash));
    }
}

fn write_hash() {
    if let Some(new) = HASH.with(Soon::take)
        && !replace_hash(&new)
    {
        // The browser refused, so retry.
        HASH.with(|soon| soon.put(new, write_hash));
    }
}

/// Schedules a throttled change of the tab's title.
pub fn set_title_soon(title: String) {
    TITLE.with(|soon| soon.put(title, write_title));
}

fn write_title() {
    if let (Some(title), Some(document)) = (TITLE.with(Soon::take), document()) {
        document.set_title(&title);
    }
}

/// Cancels pending URL and title writes when the lesson closes.
pub fn forget_address() {
    HASH.with(Soon::forget);
    TITLE.with(Soon::forget);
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
fn asked(name: &str) -> Option<String> {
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

/// The storage key for the settings.
const SETTINGS_KEY: &str = "lockscope.settings";

thread_local! {
    /// The active settings. The stored copy serves only later visits.
    static SETTINGS: Cell<PageSettings> = Cell::new(PageSettings::default());
    /// Whether browser storage is unavailable.
    static FORGETFUL: Cell<bool> = const { Cell::new(false) };
}

/// The current settings.
pub fn settings() -> PageSettings {
    SETTINGS.get()
}

/// Loads the stored settings. A theme in the URL takes precedence but is not stored.
pub fn load_settings() {
    let kept =
        stored(SETTINGS_KEY).map_or_else(PageSettings::default, |line| PageSettings::parse(&line));
    SETTINGS.set(kept);
    let asked = asked("theme").and_then(|word| NamedValues::of(&word));
    mark("data-theme", asked.unwrap_or(kept.theme).word());
    mark("data-motion", kept.motion.word());
}

/// Applies new settings, and stores them if the browser allows it.
pub fn change_settings(settings: PageSettings) {
    let before = SETTINGS.replace(settings);
    if before.theme != settings.theme {
        mark("data-theme", settings.theme.word());
    }
    mark("data-motion", settings.motion.word());
    store(SETTINGS_KEY, &settings.line());
}

/// Whether the browser refused to store a value, because storage is blocked or full.
pub fn forgets() -> bool {
    FORGETFUL.get()
}

/// Sets an attribute on the root element for the style sheet.
fn mark(name: &str, word: &str) {
    if let Some(root) = document().and_then(|d| d.document_element()) {
        let _ = root.set_attribute(name, word);
    }
}

/// Reads a value from local storage. Returns `None` if storage is blocked.
pub fn stored(key: &str) -> Option<String> {
    let storage = window().and_then(|w| w.local_storage().ok().flatten());
    FORGETFUL.set(storage.is_none());
    storage?.get_item(key).ok()?
}

/// Writes a value to local storage. If storage is blocked or full, the value does not outlive the
/// page.
pub fn store(key: &str, value: &str) {
    let storage = window().and_then(|w| w.local_storage().ok().flatten());
    let kept = storage.is_some_and(|storage| storage.set_item(key, value).is_ok());
    FORGETFUL.set(!kept);
}

/// The diagram's scale in presenter mode, in per cent. The smallest text is 28 px in a 1280 by 720
/// window.
pub fn wall() -> i32 {
    let side = |side: Result<wasm_bindgen::JsValue, wasm_bindgen::JsValue>| {
        side.ok().and_then(|s| s.as_f64()).unwrap_or(0.0) as i32
    };
    let (width, height) =
        window().map_or((0, 0), |w| (side(w.inner_width()), side(w.inner_height())));
    (width * 234 / 1280).min(height * 234 / 720).max(168)
}

/// Tells the style sheet whether the presenter text fits its element.
pub fn fit(id: &str) {
    let Some(element) = document().and_then(|d| d.get_element_by_id(id)) else { return };
    let _ = element.set_attribute("data-fits", "yes");
    if element.scroll_height() > element.client_height() + 1 {
        let _ = element.set_attribute("data-fits", "no");
    }
}

/// The wall clock, in milliseconds: for the pace of announcements only.
pub fn now() -> u64 {
    js_sys::Date::now() as u64
}

/// Whether the device has an Apple keyboard.
pub fn apple() -> bool {
    let platform = window().and_then(|w| w.navigator().platform().ok());
    platform.is_some_and(|p| p.starts_with("Mac") || p.starts_with("iP"))
}

/// The URL of a packed lesson. Lessons from the build have a version parameter. Manually added
/// lessons have none.
pub fn lesson(id: &str) -> String {
    let boot = document().and_then(|d| d.get_element_by_id("boot"));
    let known = boot.and_then(|b| b.get_attribute("data-lessons")).unwrap_or_default();
    let mut versions = known.split(' ').filter_map(|l| l.strip_prefix(id)?.strip_prefix('='));
    match versions.next() {
        Some(version) => format!("lessons/{id}.json?v={version}"),
        None => format!("lessons/{id}.json"),
    }
}

/// Fetches a text file relative to the page.
///
/// # Errors
/// Gives a short reason for the failure.
pub async fn fetch_text(path: &str) -> Result<String, String> {
    let window = window().ok_or("there is no window")?;
    let given = JsFuture::from(window.fetch_with_str(path)).await;
    let response: Response =
        given.and_then(JsCast::dyn_into).map_err(|_| "no answer from the server".to_string())?;
    if !response.ok() {
        return Err(format!("the server answers {}", response.status()));
    }
    let broken = || "the answer broke off".to_string();
    let text = JsFuture::from(response.text().map_err(|_| broken())?).await;
    text.ok().and_then(|t| t.as_string()).ok_or_else(broken)
}

/// Copies text to the clipboard. Returns whether that succeeded.
pub async fn copy(text: String) -> bool {
    let Some(window) = window() else { return false };
    // The clipboard is undefined outside a secure context, despite its type.
    let clipboard = js_sys::Reflect::get(&window.navigator(), &"clipboard".into());
    if clipboard.is_ok_and(|c| c.is_undefined()) {
        return false;
    }
    JsFuture::from(window.navigator().clipboard().write_text(&text)).await.is_ok()
}

/// Offers text as a download. Returns whether that succeeded.
pub fn save(name: &str, kind: &str, text: &str) -> bool {
    let Some(document) = document() else { return false };
    let parts = Array::of1(&JsValue::from_str(text));
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let Ok(blob) = Blob::new_with_str_sequence_and_options(&parts, &options) else { return false };
    let Ok(url) = web_sys::Url::create_object_url_with_blob(&blob) else { return false };
    let anchor: Option<HtmlAnchorElement> =
        document.create_element("a").ok().and_then(|a| a.dyn_into().ok());
    if let Some(anchor) = &anchor {
        anchor.set_href(&url);
        anchor.set_download(name);
        anchor.click();
    }
    let _ = web_sys::Url::revoke_object_url(&url);
    anchor.is_some()
}

fn media(query: &str) -> Option<MediaQueryList> {
    window()?.match_media(query).ok()?
}

/// Whether the reader asked for less motion, here or in the system.
pub fn reduced_motion() -> bool {
    settings().motion == Motion::Reduced
        || media("(prefers-reduced-motion: reduce)").is_some_and(|m| m.matches())
}

/// A DOM event listener that unregisters when dropped.
pub struct Listener {
    target: web_sys::EventTarget,
    name: &'static str,
    closure: Closure<dyn FnMut(web_sys::Event)>,
}

impl Listener {
    /// Registers `call` for the named event on `target`.
    pub fn new(
        target: &web_sys::EventTarget,
        name: &'static str,
        call: impl FnMut(web_sys::Event) + 'static,
    ) -> Listener {
        let closure = Closure::<dyn FnMut(web_sys::Event)>::new(call);
        let _ = target.add_event_listener_with_callback(name, closure.as_ref().unchecked_ref());
        Listener { target: target.clone(), name, closure }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let call = self.closure.as_ref().unchecked_ref();
        let _ = self.target.remove_event_listener_with_callback(self.name, call);
    }
}

/// Flushes pending renders and effects before each key or pointer press.
///
/// After a slow render, Yew yields to the browser before effects run. The URL is then stale, a
/// rendered dialog is still closed, and key listeners hold the old state. Fast input must not
/// observe this.
pub fn finish_before_hands() {
    let Some(window) = window() else { return };
    for name in ["keydown", "pointerdown"] {
        let hand = Closure::<dyn FnMut(web_sys::Event)>::new(|event: web_sys::Event| {
            // Skip the flush for auto-repeat, so that many repeats can share one render.
            if !event.dyn_ref::<KeyboardEvent>().is_some_and(KeyboardEvent::repeat) {
                finish_drawing();
            }
        });
        let call = hand.as_ref().unchecked_ref();
        let _ = window.add_event_listener_with_callback_and_bool(name, call, true);
        hand.forget();
    }
}

/// Runs Yew's deferred work now. Call this only from external events, never during a render.
pub fn finish_drawing() {
    // The first poll does all the work. The future then only waits for a timer with nothing to do.
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}

/// Opens the browser's own dialog for printing.
pub fn print() {
    if let Some(window) = window() {
        let _ = window.print();
    }
}

/// Whether a media query matches, now and after every change.
#[hook]
pub fn use_media(query: &'static str) -> bool {
    let matches = use_state_eq(|| media(query).is_some_and(|m| m.matches()));
    let setter = matches.setter();
    use_effect_with((), move |()| {
        let list = media(query);
        let listener = list.map(|list| {
            let now = list.clone();
            Listener::new(&list, "change", move |_| setter.set(now.matches()))
        });
        move || drop(listener)
    });
    *matches
}

/// Tracks an element's width in whole pixels. The width is 0 before the first render.
#[hook]
pub fn use_width(node: &NodeRef) -> i32 {
    let width = use_state_eq(|| 0);
    let setter = width.setter();
    use_box(node, Callback::from(move |element: HtmlElement| setter.set(element.client_width())));
    *width
}

/// Passes an element to the latest callback after the first render and after every resize.
#[hook]
pub fn use_box(node: &NodeRef, call: Callback<HtmlElement>) {
    let latest = use_mut_ref(|| call.clone());
    latest.replace(call);
    let node = node.clone();
    use_effect_with((), move |()| {
        let element = node.cast::<HtmlElement>();
        let measured = element.clone();
        let closure = Closure::<dyn FnMut()>::new(move || {
            if let Some(element) = &measured {
                let call = latest.borrow().clone();
                call.emit(element.clone());
            }
        });
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(closure);
        }
    });
}

/// Whether the target element handles this key itself, instead of the playback shortcuts. Fields
/// take all keys. Buttons and links take activation keys. The scrubber takes movement keys.
pub fn takes_key(target: Option<web_sys::EventTarget>, key: &str) -> bool {
    let fields = "input, select, textarea, dialog, pre, [role=tab], [contenteditable], .grip";
    let presses = matches!(key, " " | "Enter") && inside(target.clone(), "button, a, summary");
    let moves = ["Arrow", "Page", "Home", "End"].iter().any(|word| key.starts_with(word));
    if inside(target.clone(), "input[type=range]") {
        return moves;
    }
    presses || inside(target, fields)
}

/// Focuses the element with this id. Returns whether it exists.
pub fn focus(id: &str) -> bool {
    let element = document().and_then(|d| d.get_element_by_id(id));
    let element = element.and_then(|e| e.dyn_into::<HtmlElement>().ok());
    element.is_some_and(|e| e.focus().is_ok())
}

/// Focuses an element after the pending render.
pub fn focus_soon(id: &'static str) {
    let later = move || {
        focus(id);
    };
    Timeout::new(0, later).forget();
}

/// Focuses this element after the pending render, if that render removed the focused element.
pub fn keep_focus(id: &'static str) {
    let later = move || {
        let active = document().and_then(|d| d.active_element());
        if active.is_none_or(|e| e.tag_name() == "BODY") {
            focus(id);
        }
    };
    Timeout::new(0, later).forget();
}

/// The value of the field with this id.
pub fn typed(id: &str) -> Option<String> {
    let field = document()?.get_element_by_id(id)?.dyn_into::<HtmlInputElement>().ok()?;
    Some(field.value())
}

/// Focuses the field with this id and selects its text. Returns whether it exists.
pub fn select(id: &str) -> bool {
    let element = document().and_then(|d| d.get_element_by_id(id));
    let Some(field) = element.and_then(|e| e.dyn_into::<web_sys::HtmlInputElement>().ok()) else {
        return false;
    };
    let _ = field.focus();
    field.select();
    true
}

/// Focuses a field and selects its text after the pending render.
pub fn select_soon(id: String) {
    Timeout::new(0, move || {
        select(&id);
    })
    .forget();
}

/// Scrolls the element with this id into view after the pending render.
pub fn reveal(id: &'static str) {
    let later = move || {
        if let Some(element) = document().and_then(|d| d.get_element_by_id(id)) {
            unfold(&element);
            element.scroll_into_view();
        }
    };
    Timeout::new(0, later).forget();
}

/// Scrolls the story column to its top. In the tabbed layout, scrolls to the tabs if they are above
/// the viewport. Does nothing while the learner uses controls further down.
pub fn to_top_of_story() {
    let Some(document) = document() else { return };
    let found = |selector: &str| document.query_selector(selector).ok().flatten();
    let active = || document.active_element().map(|e| e.unchecked_into());
    // No element has the focus between leaving a field and pressing a control. Do not scroll then.
    let column = "#words *, #tab-panel *";
    let at_work = !inside(active(), "body *") || inside(active(), column);
    if at_work && !inside(active(), ".turns, .levels, #predict") {
        return;
    }
    if let Some(column) = found("#words") {
        column.set_scroll_top(0);
    } else if let Some(tabs) = found(".tabs").filter(|t| t.get_bounding_client_rect().top() < 0.0) {
        tabs.scroll_into_view();
    }
}

/// Scrolls the page back to the diagram unless it is fully visible.
pub fn picture_in_sight() {
    let found = |id: &str| document()?.get_element_by_id(id);
    let (Some(page), Some(stage), Some(window)) = (found("lesson"), found("stage"), window())
    else {
        return;
    };
    let place = stage.get_bounding_client_rect();
    let height = window.inner_height().ok().and_then(|h| h.as_f64()).unwrap_or(0.0);
    if place.top() < 0.0 || place.bottom() > height {
        page.scroll_into_view();
    }
}

/// Opens every `details` element around an element.
fn unfold(element: &Element) {
    let mut around = element.closest("details").ok().flatten();
    while let Some(details) = around {
        let _ = details.set_attribute("open", "");
        around = details.parent_element().and_then(|p| p.closest("details").ok().flatten());
    }
}

/// Scrolls the current program line to the middle of its container, after the pending render.
/// Measuring the line earlier would force a full page layout within the frame.
pub fn center_line_soon() {
    Timeout::new(0, center_line).forget();
}

fn center_line() {
    let found = |selector: &str| {
        let element = document()?.query_selector(selector).ok()??;
        element.dyn_into::<HtmlElement>().ok()
    };
    if let (Some(lines), Some(line)) = (found(".programs"), found(".programs .current")) {
        let middle = line.offset_top() + line.offset_height() / 2;
        lines.set_scroll_top(middle - lines.client_height() / 2);
    }
}

/// Scrolls the selected entry into view in the side panel's log.
pub fn reveal_lit() {
    let later = || {
        let found = document().and_then(|d| d.query_selector(".side .entries .lit").ok().flatten());
        if let Some(element) = found {
            element.scroll_into_view_with_bool(false);
        }
    };
    Timeout::new(0, later).forget();
}

fn inside(target: Option<web_sys::EventTarget>, selector: &str) -> bool {
    let element = target.and_then(|t| t.dyn_into::<Element>().ok());
    element.is_some_and(|e| e.closest(selector).ok().flatten().is_some())
}

/// Reads an attribute from the closest `data-run` element around the event's target.
pub fn marked(event: &web_sys::MouseEvent, attribute: &str) -> Option<String> {
    let element = event.target().and_then(|t| t.dyn_into::<Element>().ok())?;
    element.closest("[data-run]").ok().flatten()?.get_attribute(attribute)
}

/// The element that should receive a key: normally the event's target. If a dialog has since opened
/// or the target is gone, returns the focused element.
pub fn belongs_to(event: &KeyboardEvent) -> Option<web_sys::EventTarget> {
    let target: Option<Element> = event.target().and_then(|t| t.dyn_into().ok());
    let active = || document().and_then(|d| d.active_element());
    let opened = active().filter(|a| a.closest("dialog").ok().flatten().is_some());
    opened.or(target.filter(|t| t.is_connected())).or_else(active).map(Into::into)
}

/// Whether an event comes from a dialog.
pub fn in_dialog(target: Option<web_sys::EventTarget>) -> bool {
    inside(target, "dialog")
}

/// Whether an event comes from a field that has an undo of its own.
pub fn is_text_field(target: Option<web_sys::EventTarget>) -> bool {
    inside(target, "input[type=text], input[type=number], textarea")
}
