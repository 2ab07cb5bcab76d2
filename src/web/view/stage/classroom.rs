//! What a teacher takes from any stage: the whole screen, a frame for a course page, and a picture.
//!
//! `static/stage.js` presents the element with `data-stage`, and `static/picture.js` draws the file.

use lockscope_diagram::Element;
use lockscope_state::links::address::is_local;
use lockscope_state::strings::{self, share};
use yew::prelude::*;

use super::slides::PrintSlides;
use crate::browser::{self, pending, site};
use crate::view::course_frame::stage_frame;
use crate::view::translation::translatable;
use crate::view::widgets::{button, close_popover};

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
            pending::spawn("copy", async move {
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

/// A button's handler that saves the stage as it is on screen.
fn save_picture(id: &str, ending: &str, clipboard: &Clipboard) -> Callback<MouseEvent> {
    let (name, clipboard) = (format!("lockscope-{id}-stage.{ending}"), clipboard.clone());
    Callback::from(move |_| {
        let (name, clipboard) = (name.clone(), clipboard.clone());
        pending::spawn("picture", async move {
            let saved = wasm_bindgen_futures::JsFuture::from(site::save_picture(&name)).await;
            let failed = |_| strings::PICTURE_NOT_SAVED.into();
            clipboard.tell(saved.map_or_else(failed, |_| strings::saved_as(&name)));
        });
    })
}

/// The four entries of *Share*. `src/site/article/figure.rs` writes the same ones for a figure.
pub struct ShareEntries<'a> {
    /// Names the picture's file.
    pub id: &'a str,
    pub clipboard: &'a Clipboard,
    pub on_link: Callback<MouseEvent>,
    /// `None` where another site could not show the run.
    pub on_embed: Option<Callback<MouseEvent>>,
    pub more: Html,
}

impl ShareEntries<'_> {
    pub fn view(self) -> Html {
        let entry = |[name, about]: [&str; 2], onclick: Callback<MouseEvent>| {
            let is_first = name == share::LINK[0];
            html! {
                <button type="button" class={if is_first { "primary" } else { "plain" }} title={about.to_owned()} autofocus={is_first} {onclick}>
                    { name }<small aria-hidden="true">{ about }</small>
                </button>
            }
        };
        let save = |ending| save_picture(self.id, ending, self.clipboard);
        html! {
            <div class="share">
                { entry(share::LINK, self.on_link) }
                if let Some(onclick) = self.on_embed {
                    { entry(share::EMBED, onclick) }
                }
                { entry(share::PICTURE, save("png")) }
                { self.clipboard.status() }
                <details>
                    <summary>{ share::MORE }</summary>
                    { button("quietly", save("svg"), strings::SAVE_STAGE_SVG) }
                    { self.more }
                </details>
            </div>
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct ClassroomProps {
    /// The id and the title of the page.
    pub id: AttrValue,
    pub title: AttrValue,
    /// Gives the route of what the stage shows.
    pub route: Callback<(), String>,
    /// Stops time, so that link and picture are of the moment that the teacher has chosen.
    pub on_open: Callback<()>,
    pub slides: Callback<(), Element>,
}

/// *Present* and *Share* for a stage outside a lesson.
#[component]
pub fn Classroom(ClassroomProps { id, title, route, on_open, slides }: &ClassroomProps) -> Html {
    let (clipboard, [linked, framed]) = (use_clipboard(), [route.clone(), route.clone()]);
    let (link, title) = (clipboard.copy(move || link_to(&linked.emit(()))), title.clone());
    let frame = clipboard.copy(move || stage_frame(&title, &framed.emit(())));
    // The card is drawn at its first use, so that it costs no press before that.
    let is_used = use_state_eq(|| false);
    let (opened, told, used) = (on_open.clone(), clipboard.clone(), is_used.setter());
    let onclick = move |_| {
        used.set(true);
        opened.emit(());
        told.tell(String::new());
    };
    let more = html! { <PrintSlides {slides} /> };
    let entries =
        ShareEntries { id, clipboard: &clipboard, on_link: link, on_embed: Some(frame), more };
    translatable(html! {
        <>
            <button type="button" class="quietly" data-present="enter">{ strings::PRESENT }</button>
            <button type="button" class="quietly" data-present="leave">{ strings::LEAVE }</button>
            <button type="button" class="quietly" popovertarget={SHARE} {onclick}>{ strings::OPEN_SHARE }</button>
            <div id={SHARE} class="share-card" popover="auto" role="group" aria-label={strings::OPEN_SHARE}>
                if *is_used {
                    <div class="panel-head"><b>{ strings::OPEN_SHARE }</b>{ close_popover(SHARE.into()) }</div>
                    { entries.view() }
                }
            </div>
        </>
    })
}
