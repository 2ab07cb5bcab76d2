//! The progress bar above the words. A press on it lists the parts of the story.

use lockscope_narrate::isolated;
use lockscope_state::action::{PlaybackAction, StoryAction};
use lockscope_state::script::Content;
use lockscope_state::settings::PageSettings;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::view::widgets::{close_popover, toggle};

/// The bar and its list.
pub fn contents(StateProps { state, to }: &StateProps) -> Html {
    let script = &state.story.script;
    let slides = script.slides[..=script.end].iter().map(|slide| slide.content).enumerate();
    let listed: Vec<_> = slides.filter(|(_, content)| is_listed(*content)).collect();
    let reached = listed.partition_point(|(index, _)| *index <= state.story.slide);
    let entries = listed.iter().enumerate().map(|(place, (_, content))| {
        let onclick = on_click(to, Action::Story(StoryAction::Open(*content)));
        html! {
            <li>
                <button
                    type="button"
                    popovertarget="contents"
                    aria-current={(place + 1 == reached).then_some("step")}
                    {onclick}
                >
                    { isolated(&state.slide_title(*content)) }
                </button>
            </li>
        }
    });
    html! {
        <div>
            <button
                type="button"
                class="progress"
                popovertarget="contents"
                title={strings::ALL_PARTS}
                aria-label={strings::part_of(reached, listed.len())}
                onclick={on_click(to, Action::Playback(PlaybackAction::Pause))}
            >
                for place in 0..listed.len() {
                    <span class={(place < reached).then_some("reached")} />
                }
            </button>
            <nav popover="auto" id="contents" aria-label={strings::ALL_PARTS}>
                <ol>{ for entries }</ol>
                if !state.presenter.present {
                    { wait_switch(state.story.always_waits, to) }
                }
                { close_popover("contents".into()) }
            </nav>
        </div>
    }
}

/// The setting stands here too, because a reader who was overtaken looks here first.
fn wait_switch(waits: bool, to: &Dispatcher) -> Html {
    let onclick = on_click(to, Action::Story(StoryAction::Wait(!waits))).reform(move |event| {
        browser::change_settings(PageSettings { wait: !waits, ..browser::settings() });
        event
    });
    toggle(strings::WAIT_AFTER_PARTS, waits, onclick)
}

fn is_listed(content: Content) -> bool {
    match content {
        Content::Opening | Content::Part(_) | Content::Question(_) | Content::End => true,
        Content::Card(index) | Content::Point(index) => index == 0,
        Content::Intro | Content::Feedback(_) => false,
    }
}
