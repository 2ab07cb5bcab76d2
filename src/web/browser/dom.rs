//! Basic DOM access: the window, the document, event listeners and event targets.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
pub use web_sys::window;
use web_sys::{Document, Element, Event, HtmlInputElement, PointerEvent};
use yew::TargetCast;

/// The page's document.
pub fn document() -> Option<Document> {
    window()?.document()
}

/// The element with this id, if it is a `T`.
pub fn by_id<T: JsCast>(id: &str) -> Option<T> {
    document()?.get_element_by_id(id)?.dyn_into().ok()
}

/// A fact that the site build left in an attribute of the boot script.
pub fn built(attribute: &str) -> Option<String> {
    document()?.get_element_by_id("boot")?.get_attribute(attribute)
}

/// Asks in the browser's own dialog.
pub fn confirm(question: &str) -> bool {
    window().is_some_and(|window| window.confirm_with_message(question) == Ok(true))
}

/// Calls `call` at each event of this name, until the result is dropped. `call` may prevent the
/// event's default action.
pub fn listen(
    target: &web_sys::EventTarget,
    name: &'static str,
    mut call: impl FnMut(Event) + 'static,
) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(target, name, options, move |event| call(event.clone()))
}

/// [`listen`] on the window.
pub fn listen_to_window(
    name: &'static str,
    call: impl FnMut(Event) + 'static,
) -> Option<EventListener> {
    Some(listen(&window()?.into(), name, call))
}

/// Scrolls as little as possible to show the element with this id.
pub fn scroll_to_nearest(id: &str) -> Option<()> {
    scroll_into_sight(&document()?.get_element_by_id(id)?);
    Some(())
}

/// Scrolls as little as possible to show this element.
pub fn scroll_into_sight(element: &web_sys::Element) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(web_sys::ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// The value of the field with this id.
pub fn typed(id: &str) -> Option<String> {
    Some(by_id::<HtmlInputElement>(id)?.value())
}

/// Whether the target or one of its ancestors matches the selector.
pub(super) fn inside(target: Option<web_sys::EventTarget>, selector: &str) -> bool {
    let element = target.and_then(|t| t.dyn_into::<Element>().ok());
    element.is_some_and(|e| e.closest(selector).ok().flatten().is_some())
}

/// Reads an attribute from the closest `data-run` element around the event's target.
pub fn marked(event: &web_sys::MouseEvent, attribute: &str) -> Option<String> {
    let element = event.target_dyn_into::<Element>()?;
    element.closest("[data-run]").ok().flatten()?.get_attribute(attribute)
}

/// Captures the pointer for the pressed element. Accepts only touch or the primary button.
pub fn capture_pointer(event: &PointerEvent) -> bool {
    let element = event.target_dyn_into::<Element>();
    event.button() == 0
        && element.is_some_and(|e| e.set_pointer_capture(event.pointer_id()).is_ok())
}

/// Whether the event's target has captured the pointer.
pub fn has_pointer(event: &PointerEvent) -> bool {
    event.target_dyn_into::<Element>().is_some_and(|e| e.has_pointer_capture(event.pointer_id()))
}

/// Opens the `details` with this id. Returns whether it was there, and closed.
pub fn unfold(id: &str) -> bool {
    let closed = by_id::<Element>(id).filter(|one| !one.has_attribute("open"));
    closed.is_some_and(|one| one.set_attribute("open", "").is_ok())
}
