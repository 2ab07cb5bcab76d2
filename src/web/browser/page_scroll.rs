//! Scrolls parts of the page into view. `diagram_scroll` scrolls inside the diagram.

use lockscope_state::page::layout::Layout;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::{hook, use_effect_with, use_mut_ref};

use super::device::{has_layout, is_framed};
use super::dom::{document, scroll_to_nearest};
use super::pending;

/// Scrolls the element with this id into view after the pending render.
pub fn reveal(id: &'static str) {
    pending::after("scroll", 0, move || _ = scroll_to_nearest(id)).forget();
}

/// Scrolls the current program line to the middle of its container, after the pending render.
/// Measuring the line earlier would force a full page layout within the frame.
pub fn center_line_soon() {
    pending::after("scroll", 0, center_line).forget();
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

/// Scrolls the log, and nothing around it, to the entry that matches. A tall entry shows its top.
pub fn reveal_log_entry(selector: &'static str) {
    let later = move || {
        let Some(log) = document().and_then(|d| d.get_element_by_id("log")) else { return };
        let Ok(Some(entry)) = log.query_selector(selector) else { return };
        let (frame, entry) = (log.get_bounding_client_rect(), entry.get_bounding_client_rect());
        let by = (entry.bottom() - frame.bottom()).max(0.0).min(entry.top() - frame.top());
        log.set_scroll_top(log.scroll_top() + by.floor() as i32);
    };
    pending::after("scroll", 0, later).forget();
}

/// Scrolls the element with this id into view whenever `cause` changes to some value. Only a phone
/// and a low window scroll their frame. An iframe leaves the page around it alone.
#[hook]
pub fn use_reveal<Cause>(id: &'static str, cause: Option<Cause>)
where
    Cause: Copy + PartialEq + 'static,
{
    let last = use_mut_ref(|| cause);
    use_effect_with(cause, move |cause| {
        let is_new = last.replace(*cause) != *cause && cause.is_some();
        if is_new && !is_framed() && (has_layout(Layout::Phone) || has_layout(Layout::Low)) {
            reveal(id);
        }
    });
}
