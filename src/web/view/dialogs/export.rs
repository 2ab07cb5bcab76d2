//! The share dialog: copies, downloads and prints the current run.

use lockscope_diagram as diagram;
use lockscope_narrate as narrate;
use lockscope_state::links::address::Route;
use lockscope_state::print::lesson_slides;
use lockscope_state::{State, strings};
use yew::prelude::*;

use super::frame::Dialog;
use crate::browser::dispatch::Shared;
use crate::browser::{self, site};
use crate::view::course_frame::{course_frame, stage_frame};
use crate::view::stage::classroom::{ShareEntries, link_to, use_clipboard};
use crate::view::stage::slides::PrintSlides;
use crate::view::widgets::button;

#[derive(Properties, PartialEq)]
pub struct ExportProps {
    pub state: Shared<State>,
    pub on_close: Callback<()>,
}

/// The share dialog: offers the run as a link, a picture, data and a report.
#[component]
pub fn ExportDialog(props: &ExportProps) -> Html {
    let state = &props.state;
    let (clipboard, printed) = (use_clipboard(), state.clone());
    let copy = |text: fn(&State) -> (String, &'static str)| {
        let state = state.clone();
        clipboard.copy(move || text(&state))
    };
    let save = |word: &'static str,
                ending: &'static str,
                kind: &'static str,
                text: fn(&State) -> String| {
        let (state, clipboard) = (state.clone(), clipboard.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            let name = format!("lockscope-{}.{ending}", state.lesson().id);
            if browser::save(&name, kind, &text(&state)) {
                clipboard.tell(strings::saved_as(&name));
            }
        });
        button("quietly", onclick, word)
    };
    let print = Callback::from(|_: MouseEvent| browser::print());
    let is_on_site = state.current.own_file().is_none();
    let more = html! {
        <>
            if is_on_site {
                { button("quietly", copy(|state| stage_frame(&state.lesson().title, &Route::of(state))), strings::COPY_STAGE_FRAME) }
            }
            <h3>{ strings::FOR_A_CLASS }</h3>
            <PrintSlides slides={move |()| lesson_slides::of_lesson(&printed)} />
            { button("quietly", print, strings::PRINT) }
            { class_links(state) }
            <h3>{ strings::WHOLE_RUN }</h3>
            { save(strings::SAVE_SVG, "svg", "image/svg+xml", picture) }
            { save(strings::SAVE_MARKDOWN, "md", "text/markdown", |state| narrate::markdown(&state.show().run)) }
            { save(strings::SAVE_JSON, "json", "application/json", |state| narrate::json(&state.show().run).to_string()) }
            { button("quietly", copy(mermaid), strings::COPY_MERMAID) }
        </>
    };
    let entries = ShareEntries {
        id: &state.lesson().id,
        clipboard: &clipboard,
        on_link: copy(|state| link_to(&Route::of(state))),
        on_embed: is_on_site.then(|| copy(frame)),
        more,
    };
    html! {
        <Dialog title={strings::EXPORT} class="share-card" on_close={&props.on_close}>{ entries.view() }</Dialog>
    }
}

/// Links to the lesson's pages for reading and teaching, if the site has them.
fn class_links(state: &State) -> Html {
    let stem = state.lesson().stem();
    let link = |path: String, words: &str| html! { <a class="quietly" href={site::file_url(&path)}>{ words }</a> };
    html! {
        if state.current.own_file().is_none() && site::is_built(&stem) && !state.is_sandbox() {
            if state.lesson().report.is_none() {
                { link(format!("handouts/{stem}.html"), strings::HAND_OUT) }
            }
            if state.lesson().has_teacher_sheet() {
                { link(format!("lessons/{stem}-teacher.html"), strings::TEACHER) }
            }
            { link(format!("lessons/{stem}.html#read"), strings::READ_AS_TEXT) }
        }
    }
}

/// The frame for a course page, and the confirmation. The story starts at its beginning.
fn frame(state: &State) -> (String, &'static str) {
    let (route, copied) = if state.shows_story() {
        (Route::story_of(state.lesson()), strings::FRAME_COPIED)
    } else {
        (Route::of(state), strings::FRAME_OF_RUN_COPIED)
    };
    course_frame(&state.lesson().title, &route, copied)
}

/// The Mermaid text, and the confirmation after copying it.
fn mermaid(state: &State) -> (String, &'static str) {
    let text = narrate::mermaid(&state.show().run);
    let fits = narrate::fits_mermaid(&text);
    (text, if fits { strings::COPIED } else { narrate::TOO_LONG_FOR_MERMAID })
}

/// The full picture in the page's colours. The story's picture leaves messages out.
fn picture(state: &State) -> String {
    let run = &state.show().run;
    diagram::svg_in_theme(run, &diagram::layout(run, diagram::FILE_WIDTH), browser::is_dark())
}
