//! The row above the words: the list of parts with its progress bar, and the way to the help.

use lockscope_narrate::isolated;
use lockscope_state::action::{PageAction, PlaybackAction, StoryAction};
use lockscope_state::model::DialogKind;
use lockscope_state::script::Content;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::view::widgets::close_popover;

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
        <div class="words-head">
            <button
                type="button"
                class="progress"
                popovertarget="contents"
                title={strings::ALL_PARTS}
                aria-label={strings::part_of(reached, listed.len())}
                onclick={on_click(to, Action::Playback(PlaybackAction::Pause))}
            >
                <b>{ strings::part_number(reached, listed.len()) }</b>
                for place in 0..listed.len() {
                    <span class={(place < reached).then_some("reached")} />
                }
            </button>
            <nav popover="auto" id="contents" aria-label={strings::ALL_PARTS}>
                <ol>{ for entries }</ol>
                { close_popover("contents".into()) }
            </nav>
            if !state.presenter.present {
                <button type="button" class="quietly" aria-haspopup="dialog" title={strings::HELP} onclick={on_click(to, Action::Page(PageAction::Dialog(Some(DialogKind::Help))))}>
                    { strings::OPEN_HELP }
                </button>
            }
        </div>
    }
}

fn is_listed(content: Content) -> bool {
    match content {
        Content::Opening | Content::Part(_) | Content::Question(_) | Content::End => true,
        Content::Card(index) | Content::Point(index) => index == 0,
        Content::Intro | Content::Feedback(_) => false,
    }
}
