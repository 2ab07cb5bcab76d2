//! The row above the words: the lesson's name, its progress bar, the list of parts, and *Explore*.

use lockscope_narrate::isolated;
use lockscope_state::action::{PlaybackAction, StoryAction, TaskAction};
use lockscope_state::story::script::Content;
use lockscope_state::{Action, strings};
use web_sys::Element;
use yew::prelude::*;

use super::challenge::Challenge;
use super::from_figure::Figure;
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::site::url_of;
use crate::view::explore::explore_button;
use crate::view::translation::translatable;
use crate::view::widgets::close_popover;

/// The row. A figure's run and a challenge have their way back in place of the progress bar.
pub fn contents(page: &StateProps) -> Html {
    let state = &page.state;
    let way_back = Figure::of_page().map(|figure| figure.way_back());
    html! {
        <div class="words-head">
            if let Some(way_back) = way_back.or_else(|| Some(Challenge::of(state)?.way_back())) {
                { way_back }
            } else {
                <Progress ..page.clone() />
            }
            if state.has_story() {
                { explore_button(&page.to) }
            }
        </div>
    }
}

/// The bar and its list. The list is only drawn while it is open.
#[component]
fn Progress(StateProps { state, to }: &StateProps) -> Html {
    let is_open = use_state_eq(|| false);
    let script = state.story.script();
    let slides = script.slides[..=script.end].iter().map(|slide| slide.content).enumerate();
    // A quiz counts only its questions.
    let counts = |content: Content| !state.lesson().is_quiz() || content.question().is_some();
    let listed: Vec<_> =
        slides.filter(|(_, content)| is_listed(*content) && counts(*content)).collect();
    let reached = listed.partition_point(|(index, _)| *index <= state.story.slide());
    let parts = listed.iter().enumerate().map(|(place, (_, content))| {
        let onclick = on_click(to, Action::Story(StoryAction::Open(*content)));
        let is_current = place + 1 == reached && state.story.level().is_none();
        entry(&state.slide_title(*content), is_current, onclick)
    });
    let tasks = state.lesson().tasks.iter().map(|task| Some(task.level)).map(|level| {
        let onclick = on_click(to, Action::Task(TaskAction::Level(level)));
        entry(strings::level(level), level == state.story.level(), onclick)
    });
    let place = match state.story.level() {
        None if state.story.slide() <= script.end => strings::frame::place(reached, listed.len()),
        None => {
            state.lesson().remember.deeper_heading.as_deref().unwrap_or(strings::GO_DEEPER).into()
        }
        level => strings::level(level).into(),
    };
    let (opened, toggled, sent) = (is_open.setter(), is_open.setter(), to.clone());
    let onclick = move |_| {
        opened.set(true);
        sent.dispatch(Action::Playback(PlaybackAction::Pause));
    };
    let ontoggle = move |event: Event| {
        toggled.set(event.target_unchecked_into::<Element>().matches(":popover-open") == Ok(true));
    };
    translatable(html! {
        <>
            <button
                type="button"
                class="progress"
                popovertarget="contents"
                title={strings::ALL_PARTS}
                aria-label={format!("{} {place}. {}", state.lesson().title, strings::ALL_PARTS)}
                {onclick}
            >
                <span class="lesson-title">{ isolated(&state.lesson().title) }</span>
                { " " }
                <b>{ &place }</b>
                <span class="progress-bar">
                    for place in 0..listed.len() {
                        <span class={(place < reached).then_some("reached")} />
                    }
                </span>
            </button>
            <nav popover="auto" id="contents" aria-label={strings::ALL_PARTS} {ontoggle}>
                if *is_open {
                    <ol>{ for parts }</ol>
                    <ul>
                        { for tasks }
                        if let Some(route) = state.race_address() {
                            <li><a href={url_of(&route)}>{ strings::RACE_ALL }</a></li>
                        }
                    </ul>
                }
                { close_popover("contents".into()) }
            </nav>
        </>
    })
}

fn entry(title: &str, is_current: bool, onclick: Callback<MouseEvent>) -> Html {
    let current = is_current.then_some("step");
    html! {
        <li>
            <button type="button" popovertarget="contents" aria-current={current} {onclick}>
                { isolated(title) }
            </button>
        </li>
    }
}

fn is_listed(content: Content) -> bool {
    match content {
        Content::Opening | Content::Part(_) | Content::Question(_) | Content::End => true,
        Content::Card(index) => index == 0,
        Content::Intro | Content::Point(_) | Content::Feedback(_) => false,
    }
}
