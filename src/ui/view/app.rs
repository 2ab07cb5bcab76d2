//! The application root: follows the URL, fetches a lesson and opens it.
//! The start page is static and needs none of this.

use std::rc::Rc;

use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::MouseEvent;
use yew::{Callback, Html, Properties, component, use_effect_with, use_state, use_state_eq};

use super::header::{Header, HeaderProps};
use super::lesson_page::LessonPage;
use crate::lesson;
use crate::ui::browser::component::part;
use crate::ui::browser::dispatch::Shared;
use crate::ui::browser::html::html;
use crate::ui::browser::{self, Listener};
use crate::ui::state::address::Route;
use crate::ui::state::{Destination, State};
use crate::ui::strings;

#[wasm_bindgen]
extern "C" {
    /// Shows the fatal error overlay from `static/boot.js`.
    #[wasm_bindgen(js_namespace = window, js_name = lockscopePanic)]
    fn show_panic(message: &str);
}

/// Mounts the page in place of the shell that `index.html` shows while the program loads.
pub fn start() {
    yew::set_custom_panic_hook(Box::new(|info| show_panic(&info.to_string())));
    browser::load_settings();
    browser::gather_address();
    browser::flush_before_input();
    let Some(root) = browser::window()
        .and_then(|window| window.document())
        .and_then(|document| document.get_element_by_id("app"))
    else {
        show_panic("The page has no element with the id \"app\" to draw into.");
        return;
    };
    yew::Renderer::<App>::with_root(root).render();
}

/// The whole page.
#[component]
fn App() -> Html {
    // The counter turns navigation to the same URL into a new visit.
    let route = use_state(|| (0_u32, Route::parse(&browser::hash())));
    let setter = route.setter();
    use_effect_with((), move |()| {
        let mut visit = 0;
        let listener = browser::window().map(|window| {
            Listener::new(&window, "hashchange", move |_| {
                visit += 1;
                setter.set((visit, Route::parse(&browser::hash())));
            })
        });
        move || drop(listener)
    });
    let (visit, route) = (*route).clone();
    match route {
        // The start page is static HTML.
        Route::Home | Route::Unknown(_) => html! {},
        Route::Lesson { id, place } => {
            part::<Loader>(format!("lesson {visit}"), LoaderProps { id, place })
        }
    }
}

/// The header of a page without a lesson.
fn header() -> Html {
    part::<Header>("header", HeaderProps { more: html! {}, on_change: Callback::noop() })
}

#[derive(Clone, PartialEq)]
enum Loaded<T> {
    Not,
    Yes(T),
    Failed(String),
}

fn failure(words: &str, again: Callback<MouseEvent>) -> Html {
    html! {
        <div role="alert" class="note">
            <p>{ words }</p>
            <button type="button" class="plain" onclick={again}>{ strings::TRY_AGAIN }</button>
            <p><a href="#/">{ strings::ALL_LESSONS }</a></p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct LoaderProps {
    id: String,
    place: Destination,
}

/// Fetches and opens a lesson. On failure, shows the error and a link to the lesson list.
#[component]
fn Loader(props: &LoaderProps) -> Html {
    let state = use_state(|| Loaded::<Shared<State>>::Not);
    let tries = use_state_eq(|| 0_u32);
    let setter = state.setter();
    let (id, place) = (props.id.clone(), props.place.clone());
    use_effect_with(*tries, move |_| {
        wasm_bindgen_futures::spawn_local(async move {
            setter.set(match browser::fetch_text(&browser::lesson(&id)).await {
                Err(why) => Loaded::Failed(strings::not_loaded(&strings::lesson(&id), &why)),
                Ok(text) => match open(&id, &text, &place) {
                    Ok(state) => Loaded::Yes(Shared(Rc::new(state))),
                    Err(words) => Loaded::Failed(words),
                },
            });
        });
    });
    let again = {
        let (state, tries) = (state.setter(), tries.clone());
        Callback::from(move |_: MouseEvent| {
            state.set(Loaded::Not);
            tries.set(*tries + 1);
        })
    };
    let body = match &*state {
        Loaded::Yes(state) => {
            return part::<LessonPage>(
                "page",
                super::lesson_page::LessonPageProps { state: state.clone() },
            );
        }
        Loaded::Not => html! { <p class="quiet">{ strings::LOADING }</p> },
        Loaded::Failed(words) => failure(words, again),
    };
    html! {
        <div class="page">
            { header() }
            <main class="home" id="words" tabindex="-1"><h1>{ strings::NAME }</h1>{ body }</main>
        </div>
    }
}

fn open(id: &str, text: &str, place: &Destination) -> Result<State, String> {
    let lesson =
        lesson::unpack(text).map_err(|why| strings::not_readable(&strings::lesson(id), &why))?;
    let title = lesson.title.clone();
    let opened = State::open(lesson, place).map(crate::ui::browser::storage::recall);
    opened.map_err(|why| strings::not_runnable(&title, &why))
}
