//! Listens for keys and carries out their commands. `state/page/keyboard.rs` has the table of keys.

use lockscope_state::action::{EditAction, PageAction, PresentAction};
use lockscope_state::links::address::Route;
use lockscope_state::page::keyboard::{KeyCommand, Press, command_for, latin_key};
use lockscope_state::page::settings::LETTERS;
use lockscope_state::{Action, State, strings};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::story::controls::press_main;
use super::story::end::MODEL_ANSWER_ID;
use crate::browser::dispatch::StateProps;
use crate::browser::{self, pending, tab_memory};

/// Listens on the window, because keys must work with any focus or none.
#[hook]
pub fn use_shortcuts(props: &StateProps) {
    use_effect_with(props.clone(), move |props| {
        let props = props.clone();
        let listener = browser::listen_to_window("keydown", move |event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                press(event, &props);
            }
        });
        move || drop(listener)
    });
}

fn press(event: &KeyboardEvent, props: &StateProps) {
    let (key, target) = (latin_key(&event.key(), &event.code()), browser::belongs_to(event));
    if props.state.page.is_blank() {
        event.prevent_default();
        return props.to.dispatch(Action::Present(PresentAction::Blank(false)));
    }
    if browser::in_dialog(target.clone()) || event.default_prevented() {
        return;
    }
    let (shift, ctrl, meta) = (event.shift_key(), event.ctrl_key(), event.meta_key());
    if (ctrl || meta) && key.eq_ignore_ascii_case("z") && !browser::is_text_field(target.clone()) {
        event.prevent_default();
        return props.to.dispatch(Action::Edit(if shift {
            EditAction::Redo
        } else {
            EditAction::Undo
        }));
    }
    let press =
        Press { key: &key, shift, ctrl, alt: event.alt_key(), meta, apple: browser::apple() };
    let Some(command) = command_for(press, &props.state, browser::settings().is_on(&LETTERS))
    else {
        return;
    };
    // A presenter's remote control must also work while a field of the vote has the focus.
    let remote = props.state.page.is_presenting()
        && matches!(&*key, "PageDown" | "PageUp" | "Escape" | "b" | "B" | ".");
    if remote || !browser::takes_key(target, &key) {
        event.prevent_default();
        if shift || !clicks_at_border(&key, &props.state) {
            carry_out(command, props);
        }
    }
}

/// A clicker has only two keys. They also open the summary's answer, and lead to a plan's other steps.
fn clicks_at_border(key: &str, state: &State) -> bool {
    match key {
        _ if !state.page.is_presenting() => false,
        "PageDown" | "ArrowRight" => {
            browser::unfold(MODEL_ANSWER_ID)
                || state.shows_summary() && browser::turn_plan(1, &Route::of(state))
        }
        "PageUp" | "ArrowLeft" if !state.can_go_back() => {
            let way_back = || tab_memory::way_back(&state.lesson().id);
            browser::turn_plan(-1, &Route::of(state))
                || way_back().map(|route| browser::visit(&route)).is_some()
        }
        _ => false,
    }
}

fn carry_out(command: KeyCommand, props: &StateProps) {
    match command {
        KeyCommand::Do(action) => {
            props.to.dispatch(action);
            // The focused element may disappear with a closed panel.
            browser::keep_focus("main");
        }
        KeyCommand::Main => press_main(props),
        KeyCommand::Link => {
            let (to, link) = (props.to.clone(), browser::site::url_of(&Route::of(&props.state)));
            pending::spawn("copy", async move {
                let copied = browser::copy(link).await;
                let words = if copied { strings::LINK_COPIED } else { strings::LINK_NOT_COPIED };
                to.dispatch(Action::Page(PageAction::Notice(words)));
            });
        }
    }
}
