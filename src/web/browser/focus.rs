//! Moves the keyboard focus, and decides which element receives a key.

use lockscope_state::page::layout::Layout;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, FocusOptions, HtmlElement, KeyboardEvent};

use super::device::{has_layout, is_framed};
use super::dom::{by_id, document, inside};
use super::flush::flush_renders;
use super::pending;

/// Whether the target element handles this key itself, instead of the playback shortcuts. Fields
/// take all keys. Buttons and links take activation keys. A range takes movement keys.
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
    by_id::<HtmlElement>(id).is_some_and(|e| e.focus().is_ok())
}

/// Acts in the next task. Yew may spread a slow render over more tasks, so this finishes it first.
fn after_render(act: impl FnOnce() + 'static) {
    let later = move || {
        flush_renders();
        act();
    };
    pending::after("focus", 0, later).forget();
}

/// Focuses an element after the pending render. While an action is waiting for the workbench's
/// chunk to load, the element may not exist yet, so this retries.
pub fn focus_soon(id: &'static str) {
    const RETRY_MILLIS: u32 = 50;
    after_render(move || {
        let is_waiting = || document()?.query_selector(".notice.waiting").ok()?;
        if !focus(id) && is_waiting().is_some() {
            pending::after("focus", RETRY_MILLIS, move || focus_soon(id)).forget();
        }
    });
}

/// Focuses this element after the pending render, if that removed or hid the focused element.
pub fn keep_focus(id: &'static str) {
    after_render(move || {
        let active = document().and_then(|d| d.active_element());
        // A hidden element keeps the focus until the next frame.
        let is_hidden = |element: &Element| element.get_bounding_client_rect().width() == 0.0;
        if active.is_none_or(|e| e.tag_name() == "BODY" || is_hidden(&e)) {
            offer_focus(id);
        }
    });
}

/// Focuses the field with this id and selects its text. Returns whether it exists.
pub fn select(id: &str) -> bool {
    let Some(field) = by_id::<web_sys::HtmlInputElement>(id) else {
        return false;
    };
    let _ = field.focus();
    field.select();
    true
}

/// Focuses a field and selects its text after the pending render.
pub fn select_soon(id: String) {
    after_render(move || _ = select(&id));
}

/// Selects a field's text after the pending render and before the next key. The render may replace
/// the field by one with the same id. If it removes the field, the stage takes the focus.
pub fn reselect(id: String) {
    pending::spawn("focus", async move {
        flush_renders();
        if !select(&id) {
            keep_focus("stage");
        }
    });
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

/// Focuses an element unasked. A frame takes the focus only while it is in use. Even then it does
/// not scroll, because the reader may have scrolled the page around it. Nor does a low window,
/// which would open a lesson at its button and not at its words.
pub fn offer_focus(id: &str) {
    let may_take_focus =
        |document: &Document| !is_framed() || document.has_focus().unwrap_or(false);
    if let Some(document) = document().filter(may_take_focus)
        && let Some(element) = document.get_element_by_id(id)
    {
        let options = FocusOptions::new();
        options.set_prevent_scroll(is_framed() || has_layout(Layout::Low));
        let _ = element.unchecked_into::<HtmlElement>().focus_with_options(&options);
    }
}

/// Focuses and presses the button with this id.
pub fn press(id: &str) {
    focus(id);
    if let Some(button) = document().and_then(|d| d.get_element_by_id(id)) {
        button.unchecked_into::<HtmlElement>().click();
    }
}
