//! The export dialog: copies, downloads and prints the current run.

use web_sys::MouseEvent;
use yew::{Callback, Html, Properties, component, use_state_eq};

use super::dialog::dialog;
use crate::ui::browser::dispatch::Shared;
use crate::ui::browser::html::html;
use crate::ui::state::State;
use crate::ui::state::address::Route;
use crate::ui::{browser, strings};
use crate::{diagram, narrate};

#[derive(Properties, PartialEq)]
pub struct ExportProps {
    pub state: Shared<State>,
    pub on_close: Callback<()>,
}

/// The export dialog: offers the run as a link, a picture, data and a report.
#[component]
pub fn ExportDialog(props: &ExportProps) -> Html {
    let state = &props.state;
    let told = use_state_eq(String::new);
    // Text that the clipboard refused, shown for manual copying.
    let left = use_state_eq(|| None::<String>);
    let copy = |word: &'static str, text: Box<dyn Fn(&State) -> String>| {
        let (state, told, left) = (state.clone(), told.setter(), left.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            let (text, told, left) = (text(&state), told.clone(), left.clone());
            wasm_bindgen_futures::spawn_local(async move {
                if browser::copy(text.clone()).await {
                    told.set(strings::COPIED.into());
                    left.set(None);
                } else {
                    told.set(strings::NOT_COPIED.into());
                    left.set(Some(text));
                }
            });
        });
        html! { <button type="button" class="plain" {onclick}>{ word }</button> }
    };
    let save = |word: &'static str,
                ending: &'static str,
                kind: &'static str,
                text: fn(&State) -> String| {
        let (state, told) = (state.clone(), told.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            let name = format!("lockscope-{}.{ending}", state.lesson.id);
            if browser::save(&name, kind, &text(&state)) {
                told.set(strings::saved_as(&name));
            }
        });
        html! { <button type="button" class="plain" {onclick}>{ word }</button> }
    };
    let print = Callback::from(|_: MouseEvent| browser::print());
    let body = html! {
        <>
            <p class="quiet">{ strings::EXPORT_ABOUT }</p>
            <div class="acts column">
                { copy(strings::COPY_LINK, Box::new(|s| browser::address(&Route::of(s)))) }
                { copy(strings::COPY_MERMAID, Box::new(|s| narrate::mermaid(&s.show.run))) }
                { save(strings::SAVE_SVG, "svg", "image/svg+xml", |s| diagram::svg(&s.show.run, &s.show.picture)) }
                { save(strings::SAVE_JSON, "json", "application/json", |s| format!("{:#}\n", narrate::json(&s.show.run))) }
                { save(strings::SAVE_MARKDOWN, "md", "text/markdown", |s| narrate::markdown(&s.show.run)) }
                <button type="button" class="plain" onclick={print}>{ strings::PRINT }</button>
            </div>
            if state.lesson.report.is_none() {
                <p><a href={format!("lessons/{}-teacher.html", state.lesson.id)}>{ strings::TEACHER }</a></p>
            }
            <p role="status" class="quiet">{ &*told }</p>
            if let Some(text) = &*left {
                <textarea readonly=true rows="6" aria-label={strings::EXPORT} value={text.clone()} />
            }
        </>
    };
    dialog(strings::EXPORT.into(), "", props.on_close.clone(), body)
}
