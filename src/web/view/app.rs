//! The application root: follows the URL, fetches a lesson and opens it.
//! On the start page, it runs only the playground.
//!
//! The pages of problems and homework use a lesson's boot script and routes, and have the mark
//! `data-kind`. For them, `open` waits for the workbench's chunk, and calls its `other_page`.
//! A problem loads its systems and sweepers at once. Homework loads each task's systems once the
//! assignment is known, and its sweepers for the first program. Exercises run in the page itself.
//! A task's page has its assignment in the address's query, because a lesson rewrites the fragment.

use std::cell::Cell;
use std::rc::Rc;

use lockscope_cluster::load_story_terms;
use lockscope_lesson::Lesson;
use lockscope_lesson::sandbox::SANDBOX;
use lockscope_playground::Linked;
use lockscope_state::current_run::own_file::{OwnFile, packed_lesson};
use lockscope_state::links::address::Route;
use lockscope_state::page::layout::Layout;
use lockscope_state::race::open_race::OpenRace;
use lockscope_state::saved_work::lesson_work::SavedWork;
use lockscope_state::{Destination, State, strings};
use web_sys::Element;
use yew::prelude::*;

use super::lesson_page::LessonPage;
use super::playground_chunk::PlaygroundChunk;
use super::playground_opening::{self, OpeningChunk};
use super::saved_work_chunk::{self, SavedWorkChunk};
use super::story::edition::newest_link;
use super::timing_chunk::{self, TimingChunk};
use super::translation::translatable;
use super::widgets::button;
use super::workbench_chunk::{self, Download, WorkbenchChunk};
use crate::browser::dispatch::Shared;
use crate::browser::site::{self, show_panic};
use crate::browser::{self, lessons, own_file, pending, storage, tab_memory};

type StartPageChunks = (Download<OpeningChunk>, Download<PlaygroundChunk>);

thread_local! {
    static START_PAGE_CHUNKS: Cell<Option<StartPageChunks>> = const { Cell::new(None) };
}

/// Mounts the page. The static part stays on screen until a lesson has opened.
pub fn start(
    workbench: Download<WorkbenchChunk>,
    opening: Download<OpeningChunk>,
    playground: Download<PlaygroundChunk>,
    saved_work: Download<SavedWorkChunk>,
    timing: Download<TimingChunk>,
) {
    timing_chunk::DOWNLOAD.set(Some(timing));
    saved_work_chunk::DOWNLOAD.set(Some(saved_work));
    START_PAGE_CHUNKS.set(Some((opening, playground)));
    workbench_chunk::DOWNLOAD.set(Some(workbench));
    yew::set_custom_panic_hook(Box::new(|info| show_panic(&info.to_string())));
    browser::load_settings();
    browser::flush_before_input();
    let Some(root) = browser::by_id("app") else {
        show_panic("The page has no element with the id \"app\" to draw into.");
        return;
    };
    yew::Renderer::<App>::with_root(root).render();
}

/// The whole page.
#[component]
fn App() -> Html {
    // The counter turns navigation to the same URL into a new visit.
    let route = use_state(|| (0_u32, Route::parse(&site::route())));
    let setter = route.setter();
    use_effect_with((), move |()| {
        let mut visit = 0;
        let listener = browser::listen_to_window("route", move |_| {
            visit += 1;
            setter.set((visit, Route::parse(&site::route())));
        });
        move || drop(listener)
    });
    let (visit, route) = (*route).clone();
    match route {
        // The rest of the start page is static HTML.
        Route::Home | Route::Unknown(_) => html! { <StartPage {visit} /> },
        // The key opens the lesson again at each visit.
        Route::Lesson { id, place } => html! { <Loader key={visit} {id} {place} /> },
    }
}

#[derive(Properties, PartialEq)]
struct StartPageProps {
    visit: u32,
}

/// Puts the playground in its place on the start page, if the page has one.
#[component]
fn StartPage(props: &StartPageProps) -> Html {
    let host = browser::by_id::<Element>("playground");
    let stage = use_state(|| None::<Html>);
    let (is_first, setter) = (stage.is_none(), stage.setter());
    use_effect_with(props.visit, move |_| {
        let linked = Linked::read(&site::route());
        let Some(host) = host.filter(|_| is_first || linked.is_some()) else { return };
        pending::spawn("playground", async move {
            match playground(&host, linked).await {
                Some(stage) => setter.set(Some(create_portal(stage, host))),
                None => _ = host.set_attribute("data-failed", ""),
            }
        });
    });
    (*stage).clone().unwrap_or_default()
}

/// Loads the playground's chunks and simulates its first run. Returns the stage.
async fn playground(host: &Element, mut linked: Option<Linked>) -> Option<Html> {
    let (load_opening, load_stage) = START_PAGE_CHUNKS.get()?;
    let opening = load_opening().await?;
    loop {
        let first = (opening.simulate)(host.clone(), linked.take()).await?;
        let chunk = load_stage().await?;
        // If the learner selected another tab during the downloads, simulate again.
        if first.run.is_linked || first.tab == playground_opening::tab_of(host) {
            return (chunk.stage)(host.clone(), first);
        }
    }
}

/// Why a lesson did not open.
enum Failure {
    /// The lesson did not arrive, or it cannot run.
    Broken(String),
    /// The site lacks the edition that the link names.
    NoEdition(String),
    /// The lesson is in a file that this tab has not opened. The function renders the file input.
    NeedsFile(fn(&str) -> Html),
}

/// Explains a failure and offers its remedy.
fn explain(failure: &Failure, id: &str, again: Callback<MouseEvent>) -> Html {
    let (words, remedy) = match failure {
        Failure::Broken(words) => (words.clone(), button("plain", again, strings::TRY_AGAIN)),
        Failure::NoEdition(words) => (words.clone(), html! { <p>{ newest_link(id) }</p> }),
        Failure::NeedsFile(ask) => (strings::needs_file(id), ask(id)),
    };
    html! {
        <div role="alert" class="note unopened">
            <p>{ words }</p>
            { remedy }
            <p>
                <a href={site::url_of("#/lessons")}>{ strings::ALL_LESSONS }</a>
            </p>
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
    let state = use_state(|| None::<Result<Html, Failure>>);
    let tries = use_state_eq(|| 0_u32);
    let setter = state.setter();
    let (id, mut place) = (props.id.clone(), props.place.clone());
    // On a phone, the workbench would cover what somebody's link is about. A reload keeps it open.
    place.workbench &= place.perspective.is_some()
        || !browser::has_layout(Layout::Phone)
        || tab_memory::had_workbench();
    use_effect_with(*tries, move |_| {
        pending::spawn("lesson", async move {
            let opened = open(&id, &place).await;
            site::show_app();
            if opened.is_err() {
                site::fold_header(false);
            }
            setter.set(Some(opened));
        });
    });
    let again = {
        let (state, tries) = (state.setter(), tries.clone());
        Callback::from(move |_: MouseEvent| {
            state.set(None);
            tries.set(*tries + 1);
        })
    };
    let body = match &*state {
        Some(Ok(page)) => return page.clone(),
        None => html! { <p class="quiet">{ strings::LOADING }</p> },
        Some(Err(failure)) => explain(failure, &props.id, again),
    };
    translatable(html! {
        <div class="page">
            <main class="home" id="words" tabindex="-1">
                <h1>{ strings::NAME }</h1>
                { body }
            </main>
        </div>
    })
}

/// The page that a link leads to.
async fn open(id: &str, place: &Destination) -> Result<Html, Failure> {
    if let Some(kind) = browser::built("data-kind").filter(|_| !place.own_file) {
        return (chunk().await?.other_page)(&kind, id.into()).await.map_err(Failure::Broken);
    }
    let (mut lesson, packed, file) = load(id, place).await?;
    lessons::load_systems(&lesson).await.map_err(Failure::Broken)?;
    let terms = load_story_terms(&packed).await;
    lesson.story_terms = terms.map_err(|_| Failure::Broken(strings::SYSTEM_NOT_LOADED.into()))?;
    tab_memory::follow_path(&mut lesson);
    if OpenRace::is_meant(&lesson, place) {
        return Ok((chunk().await?.race_page)(&lesson, place));
    }
    let title = lesson.title.clone();
    let needs_workbench = place.needs_workbench() || id == SANDBOX;
    let open = if needs_workbench { chunk().await?.open } else { State::open_without_workbench };
    let state =
        open(lesson, place).map_err(|why| Failure::Broken(strings::not_runnable(&title, &why)))?;
    let state = state.with_own_file(file);
    // A failed download is tried again when there is something to save.
    if storage::has_work() {
        saved_work_chunk::load().await;
    }
    let state = super::lesson_progress::recall(tab_memory::recall_hands(state));
    let state = match saved_work_chunk::loaded() {
        Some(chunk) => (chunk.saving.recall)(state),
        None => state.recall(SavedWork::default(), &storage::tabs()),
    };
    Ok(html! { <LessonPage state={Shared(Rc::new(state))} /> })
}

async fn chunk() -> Result<&'static WorkbenchChunk, Failure> {
    let chunk = workbench_chunk::load().await;
    chunk.ok_or_else(|| Failure::Broken(strings::WORKBENCH_NOT_LOADED.into()))
}

/// Loads the lesson that a link names, from the user's own file or from the site. Also returns the
/// lesson's JSON, and the file if there is one.
async fn load(id: &str, place: &Destination) -> Result<(Lesson, String, Option<OwnFile>), Failure> {
    if place.own_file {
        let reply = own_file::recall(id).unwrap_or_default();
        let Some((file, Some(lesson))) = OwnFile::from_reply(&reply) else {
            return Err(Failure::NeedsFile(chunk().await?.ask_for_file));
        };
        return Ok((lesson, packed_lesson(&reply).unwrap_or_default(), Some(file)));
    }
    let (lesson, packed) = lessons::fetch(id, place.edition).await.map_err(Failure::Broken)?;
    match place.edition.filter(|wanted| *wanted != lesson.edition) {
        Some(wanted) => {
            Err(Failure::NoEdition(strings::no_edition(&lesson.title, wanted, lesson.edition)))
        }
        None => Ok((lesson, packed, None)),
    }
}
