//! The frame of all modal dialogs.
//!
//! Each uses the native `dialog` element, which traps the focus, closes on Escape and restores the
//! focus.

use lockscope_narrate::isolated;
use lockscope_state::action::PageAction;
use lockscope_state::page::DialogKind;
use lockscope_state::{Action, strings};
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::{Dispatcher, on_click};
use crate::view::translation::translatable;
use crate::view::widgets::button;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub title: AttrValue,
    #[prop_or_default]
    pub class: Classes,
    pub on_close: Callback<()>,
    pub children: Html,
}

/// A button that opens a dialog.
pub fn opener(to: &Dispatcher, kind: DialogKind, label: &'static str) -> Html {
    let onclick = on_click(to, Action::Page(PageAction::Dialog(Some(kind))));
    html! {
        <button type="button" class="plain" aria-haspopup="dialog" {onclick}>{ label }</button>
    }
}

/// Tells the state that its dialog has closed.
pub fn close(to: &Dispatcher) -> Callback<()> {
    to.doing(Action::Page(PageAction::Dialog(None)))
}

/// A modal dialog that stays open while mounted.
#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let dialog = use_node_ref();
    let opened = dialog.clone();
    use_effect_with((), move |()| {
        if let Some(dialog) = opened.cast::<HtmlDialogElement>() {
            let _ = dialog.show_modal();
        }
        // Close the dialog before unmounting, so that the focus returns to its opener.
        move || {
            shut(opened.cast());
            // The opener may be gone, or the page itself had the focus.
            browser::keep_focus("stage");
        }
    });
    let onclose = props.on_close.reform(|_: Event| ());
    let own = dialog.clone();
    let close = Callback::from(move |_: MouseEvent| shut(own.cast()));
    // A click on the backdrop targets the dialog element itself.
    let onclick = Callback::from(|event: MouseEvent| shut(event.target_dyn_into()));
    translatable(html! {
        <dialog
            ref={dialog}
            class={props.class.clone()}
            aria-labelledby="dialog-title"
            {onclose}
            {onclick}
        >
            <div class="sheet">
                <div class="panel-head">
                    <h2 id="dialog-title">{ isolated(&props.title) }</h2>
                    { button("quietly", close, strings::CLOSE) }
                </div>
                { props.children.clone() }
            </div>
        </dialog>
    })
}

fn shut(dialog: Option<HtmlDialogElement>) {
    if let Some(dialog) = dialog {
        dialog.close();
    }
}

/// Selects a field's text on focus, so that typing replaces it.
pub fn select_on_focus() -> Callback<FocusEvent> {
    Callback::from(|event: FocusEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            field.select();
        }
    })
}

/// The width of a picture in a dialog: two fit side by side on a wide window, and one on a phone.
pub fn picture_width() -> i32 {
    const WIDEST: i32 = 560;
    const MARGINS: i32 = 52;
    let window = browser::document().and_then(|d| d.document_element()).map(|e| e.client_width());
    window.map_or(WIDEST, |width| WIDEST.min(width - MARGINS))
}
