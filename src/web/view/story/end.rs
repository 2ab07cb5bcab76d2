//! The last slide of a story: the interview question, what to remember, and ways to go on.

use lockscope_narrate::isolated;
use lockscope_state::action::StoryAction;
use lockscope_state::script::Slide;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use super::prose::{blocks, evidence};
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::{built, site};
use crate::view::dialogs::adversary::break_button;
use crate::view::dialogs::threshold::shortest_pause_button;
use crate::view::header::share_button;
use crate::view::workbench::tasks::task_links;

/// The slide.
pub fn story_end(props: &StateProps) -> Html {
    let (state, lesson) = (&props.state, &props.state.lesson);
    let script = &state.story.script;
    let link = |slide: &Slide, words: &str| {
        let onclick = on_click(&props.to, Action::Story(StoryAction::Open(slide.content)));
        html! {
            <p>
                <button type="button" class="link" {onclick}>{ isolated(words) }</button>
            </p>
        }
    };
    let deeper = &script.slides[script.end + 1..];
    let links = deeper.iter().map(|slide| link(slide, &state.slide_title(slide.content)));
    let recall =
        lesson.recall.iter().map(|r| folded(&r.question, html! { <p>{ isolated(&r.answer) }</p> }));
    let in_class = state.presenter.present;
    let kicker = if in_class { strings::SUMMARY } else { strings::IN_AN_INTERVIEW };
    let say = html! { <p class="feedback">{ isolated(&lesson.say) }</p> };
    let remember = html! {
        <div class="prose">
            { blocks(&lesson.remember, props) }
            { evidence(&lesson.remember, state) }
        </div>
    };
    let variant = state.slide().variant;
    let changes_run = script.slides[..script.end].last().is_some_and(|s| s.variant != variant);
    html! {
        <div class="story-end">
            if let Some(ask) = &lesson.ask {
                <p class="quiet">{ kicker }</p>
                <h1>
                    <q>{ isolated(ask) }</q>
                </h1>
                { folded(strings::SHOW_ANSWER, say) }
            } else {
                <h1>{ strings::SUMMARY }</h1>
                { say }
            }
            if changes_run {
                <p class="quiet other-run">
                    { strings::OTHER_RUN }
                    <q>{ isolated(&lesson.variants[variant].title) }</q>
                </p>
            }
            <div class="acts practice">
                { task_links(props) }
                { break_button(props) }
                if let Some(route) = built("data-problem").filter(|_| state.own_file.is_none()) {
                    <a href={site::url_of(&route)}>{ strings::problem::WRITE_IT }</a>
                }
            </div>
            if !lesson.remember.is_empty() {
                <details open=true>
                    <summary>{ strings::REMEMBER }</summary>
                    { remember }
                </details>
            }
            if !deeper.is_empty() {
                { folded(strings::GO_DEEPER, links.collect()) }
            }
            if !lesson.recall.is_empty() {
                { folded(strings::RECALL, recall.collect()) }
            }
            <div class="ways-on">
                { shortest_pause_button(props) }
                { link(&script.slides[0], strings::START_OVER) }
                // The class view has no header.
                if in_class { { share_button("link", props) } }
            </div>
        </div>
    }
}

fn folded(summary: &str, body: Html) -> Html {
    html! {
        <details>
            <summary>{ isolated(summary) }</summary>
            { body }
        </details>
    }
}
