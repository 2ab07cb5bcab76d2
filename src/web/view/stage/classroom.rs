//! What a teacher takes from any stage: the whole screen, a frame for a course page, and a picture.
//!
//! `static/stage.js` presents the element with `data-stage`, and `static/picture.js` draws the file.

use lockscope_diagram::Element;
use lockscope_state::address::is_local;
use lockscope_state::strings;
use yew::prelude::*;

use super::slides::PrintSlides;
use crate::browser::{self, site};
use crate::view::course_frame::stage_frame;
use crate::view::translation::translatable;
use crate::view::widgets::close_popover;

const SHARE: &str = "share-stage";

/// Copies a text, or else shows it. Says what has happened.
#[derive(Clone, PartialEq)]
pub struct Clipboard(UseStateHandle<(String, Option<String>)>);

#[hook]
pub fn use_clipboard() -> Clipboard {
    Clipboard(use_state_eq(Default::default))
}

impl Clipboard {
    /// A button's handler. `text` gives the text, and the words that confirm it.
    pub fn copy(
        &self,
        text: impl Fn() -> (String, &'static str) + 'static,
    ) -> Callback<MouseEvent> {
        let told = self.0.setter();
        Callback::from(move |_| {
            let ((text, copied), told) = (text(), told.clone());
            wasm_bindgen_futures::spawn_local(async move {
                told.set(match browser::copy(text.clone()).await {
                    true => (copied.into(), None),
                    false => (strings::NOT_COPIED.into(), Some(text)),
                });
            });
        })
    }

    pub fn tell(&self, words: String) {
        self.0.set((words, None));
    }

    /// What has happened, with the text that the clipboard has refused.
    pub fn status(&self) -> Html {
        let (told, refused) = &*self.0;
        html! {
            <>
                <p role="status" class="quiet share-status">{ told }</p>
                if let Some(text) = refused {
                    <textarea readonly=true rows="4" aria-label={strings::EXPORT} value={text.clone()} />
                }
            </>
        }
    }
}

/// A route's link, and the confirmation after copying it.
pub fn link_to(route: &str) -> (String, &'static str) {
    let url = site::url_of(route);
    let copied = if is_local(&url) { strings::LINK_IS_LOCAL } else { strings::COPIED };
    (url, copied)
}

/// The buttons that save the stage as it is on screen.
pub fn picture_buttons(id: &str, clipboard: &Clipboard) -> Html {
    let button = |ending: &str, words: &'static str| {
        let (name, clipboard) = (format!("lockscope-{id}-stage.{ending}"), clipboard.clone());
        let onclick = move |_| {
            let (name, clipboard) = (name.clone(), clipboard.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let is_saved =
                    wasm_bindgen_futures::JsFuture::from(site::save_picture(&name)).await.is_ok();
                clipboard.tell(if is_saved {
                    strings::saved_as(&name)
                } else {
                    strings::PICTURE_NOT_SAVED.into()
                });
            });
        };
        html! { <button type="button" class="plain" {onclick}>{ words }</button> }
    };
    html! { <>{ button("png", strings::SAVE_STAGE_PNG) }{ button("svg", strings::SAVE_STAGE_SVG) }</> }
}

#[derive(Properties, PartialEq)]
pub struct ClassroomProps {
    /// The id and the title of the page.
    pub id: AttrValue,
    pub title: AttrValue,
    /// The words on the button that copies the link.
    pub link_words: &'static str,
    /// Gives the route of what the stage shows.
    pub route: Callback<(), String>,
    /// Stops time, so that link and picture are of the moment that the teacher has chosen.
    pub on_open: Callback<()>,
    pub slides: Callback<(), Element>,
}

/// *Present* and *Share* for a stage outside a lesson.
#[component]
pub fn Classroom(
    ClassroomProps { id, title, link_words, route, on_open, slides }: &ClassroomProps,
) -> Html {
    let (clipboard, [linked, framed]) = (use_clipboard(), [route.clone(), route.clone()]);
    let (link, title) = (clipboard.copy(move || link_to(&linked.emit(()))), title.clone());
    let frame = clipboard.copy(move || stage_frame(&title, &framed.emit(())));
    let (opened, told) = (on_open.clone(), clipboard.clone());
    let onclick = move |_| {
        opened.emit(());
        told.tell(String::new());
    };
    translatable(html! {
        <>
            <button type="button" class="quietly" data-present="enter">{ strings::PRESENT }</button>
            <button type="button" class="quietly" data-present="leave">{ strings::LEAVE }</button>
            <button type="button" class="quietly" popovertarget={SHARE} {onclick}>{ strings::OPEN_SHARE }</button>
            <div id={SHARE} popover="auto" role="group" aria-label={strings::OPEN_SHARE}>
                <button type="button" class="plain" onclick={link}>{ *link_words }</button>
                <button type="button" class="plain" onclick={frame}>{ strings::COPY_STAGE_FRAME }</button>
                { picture_buttons(id, &clipboard) }
                <PrintSlides {slides} />
                { clipboard.status() }
                { close_popover(SHARE.into()) }
            </div>
        </>
    })
}
