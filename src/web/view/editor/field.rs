//! The editor's text field, as its buttons and its keys change it.

use std::cell::Cell;
use std::rc::Rc;

use lockscope_editor::{Change, after_backspace, after_typing};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::browser::pending;
use crate::browser::text_field::{apply, caret, is_changing};

#[derive(Clone, PartialEq)]
pub struct Field {
    pub node: NodeRef,
    /// Whether the user has placed the caret in this text.
    pub has_caret: Rc<Cell<bool>>,
    pub on_change: Callback<String>,
}

impl Field {
    /// Makes the change that follows from the text and the caret.
    fn change(&self, change: impl Fn(&str, usize) -> Option<Change>) {
        let Some(field) = self.node.cast::<HtmlTextAreaElement>() else { return };
        if let Some(change) = change(&field.value(), caret(&field)) {
            apply(&field, &change);
        }
        self.on_change.emit(field.value());
    }

    /// A button's callback.
    pub fn on_press(
        &self,
        change: impl Fn(&str, Option<usize>) -> Change + 'static,
    ) -> Callback<MouseEvent> {
        let field = self.clone();
        Callback::from(move |_| {
            field.change(|text, caret| Some(change(text, field.has_caret.get().then_some(caret))));
        })
    }

    /// Indents after the input, because a phone's keyboard does not name its keys before.
    pub fn on_input(&self) -> Callback<InputEvent> {
        let field = self.clone();
        Callback::from(move |event: InputEvent| {
            if is_changing() {
                return;
            }
            // A script's event has no type.
            let kind = js_sys::Reflect::get(&event, &"inputType".into()).ok();
            let indent = match kind.and_then(|kind| kind.as_string()).as_deref() {
                _ if event.is_composing() => |_: &str, _| None,
                Some("insertText" | "insertLineBreak" | "insertParagraph") => after_typing,
                Some("deleteContentBackward") => after_backspace,
                _ => |_: &str, _| None,
            };
            // The indentation causes another `input` event, which must not start inside this one.
            let field = field.clone();
            pending::spawn("indent", async move { field.change(indent) });
        })
    }
}
