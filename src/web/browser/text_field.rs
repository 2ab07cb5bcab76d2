//! Changes the text of a `textarea` in a way that the browser's own undo records.

use std::cell::Cell;

use lockscope_editor::{Change, byte_offset, utf16_offset};
use wasm_bindgen::JsCast;
use web_sys::{HtmlDocument, HtmlTextAreaElement};

use super::dom::document;

thread_local! {
    static IS_CHANGING: Cell<bool> = const { Cell::new(false) };
}

/// Whether the current `input` event comes from [`apply`], and not from the user.
pub fn is_changing() -> bool {
    IS_CHANGING.get()
}

/// The caret's byte offset.
pub fn caret(field: &HtmlTextAreaElement) -> usize {
    byte_offset(&field.value(), field.selection_end().ok().flatten().unwrap_or(u32::MAX))
}

/// Focuses the field, and makes the change.
pub fn apply(field: &HtmlTextAreaElement, change: &Change) {
    let old = field.value();
    let new = change.applied(&old);
    let select = |text, from, to| {
        field.set_selection_range(utf16_offset(text, from), utf16_offset(text, to))
    };
    let _ = field.focus();
    if let Some(document) = document().filter(|_| new != old) {
        let _ = select(&old, change.range.start, change.range.end);
        let command = if change.text.is_empty() { "delete" } else { "insertText" };
        let document: HtmlDocument = document.unchecked_into();
        IS_CHANGING.set(true);
        // `execCommand` is deprecated, but setting the value would clear the undo history.
        let _ = document.exec_command_with_show_ui_and_value(command, false, &change.text);
        IS_CHANGING.set(false);
    }
    if field.value() != new {
        field.set_value(&new);
    }
    let _ = select(&new, change.caret, change.caret);
}
