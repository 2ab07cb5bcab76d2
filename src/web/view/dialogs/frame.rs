//! The frame of all modal dialogs.
//!
//! Each uses the native `dialog` element, which traps the focus, closes on Escape and restores the
//! focus.

use lockscope_state::action::PageAction;
use lockscope_state::model::DialogKind;
use lockscope_state::{Action, strings};
use wasm_bindgen::JsCast;
use web_sys::{FocusEvent, HtmlDialogElement, HtmlInputElement, MouseEvent};
use yew::{Callback, Html, Properties, component, use_effect_with, use_node_ref};

use crate::browser;
use crate::browser::component::part;
use crate::browser::dispatch::{Dispatcher, on_click};
use crate::browser::html::html;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub title: String,
    pub on_close: Callback<()>,
    pub class: &'static str,
    pub body: Html,
}

/// A modal dialog around these contents.
pub fn dialog(title: String, class: &'static str, on_close: Callback<()>, body: Html) -> Html {
    part::<Dialog>("dialog", DialogProps { title, on_close, class, body })
}

/// A button that opens a dialog.
pub fn opener(to: &Dispatcher, kind: DialogKind, label: &'static str) -> Html {
    let onclick = on_click(to, Action::Page(PageAction::Dialog(Some(kind))));
    html! { <button type="button" class="plain" aria-haspopup="dialog" {onclick}>{ label }</button> }
}

/// Tells the state that its dialog has closed.
pub fn close(to: &Dispatcher) -> Callback<()> {
    let to = to.clone();
    Callback::from(move |()| to.dispatch(Action::Page(PageAction::Dialog(None))))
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
            if let Some(dialog) = opened.cast::<HtmlDialogElement>() {
                dialog.close();
            }
            // The opener may be gone, or the page itself had the focus.
            browser::keep_focus("stage");
        }
    });
    let onclose = {
        let on_close = props.on_close.clone();
        Callback::from(move |_: yew::Event| on_close.emit(()))
    };
    let shut = dialog.clone();
    let close = Callback::from(move |_: MouseEvent| {
        if let Some(dialog) = shut.cast::<HtmlDialogElement>() {
            dialog.close();
        }
    });
    let own = dialog.clone();
    let shut = dialog.clone();
    // A click on the backdrop targets the dialog element itself.
    let onclick = Callback::from(move |event: MouseEvent| {
        let beside = event.target().is_some()
            && event.target().as_ref() == own.get().as_deref().map(AsRef::as_ref);
        if let (true, Some(dialog)) = (beside, shut.cast::<HtmlDialogElement>()) {
            dialog.close();
        }
    });
    html! {
        <dialog ref={dialog} class={props.class} aria-labelledby="dialog-title" {onclose} {onclick}>
            <div class="sheet">
                <div class="panel-head">
                    <h2 id="dialog-title">{ &props.title }</h2>
                    <button type="button" class="link" onclick={close}>{ strings::CLOSE }</button>
                </div>
                { props.body.clone() }
            </div>
        </dialog>
    }
}

/// Selects a field's text on focus, so that typing replaces it.
pub fn select_on_focus() -> Callback<FocusEvent> {
    Callback::from(|event: FocusEvent| {
        if let Some(field) = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok()) {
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
