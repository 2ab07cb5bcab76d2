//! The last slide of a story: the interview question, what to remember, and ways to go on.

use lockscope_state::action::StoryAction;
use lockscope_state::script::Slide;
use lockscope_state::{Action, strings};
use yew::Html;

use super::prose::{blocks, evidence};
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::html::html;
use crate::view::dialogs::threshold::shortest_pause_button;
use crate::view::workbench::tasks::task_links;

/// The slide.
pub fn story_end(props: &StateProps) -> Html {
    let (state, lesson) = (&props.state, &props.state.lesson);
    let script = &state.story.script;
    let link = |slide: &Slide, words: &str| {
        let onclick = on_click(&props.to, Action::Story(StoryAction::Open(slide.content)));
        html! { <p><button type="button" class="link" {onclick}>{ words }</button></p> }
    };
    let deeper = &script.slides[script.end + 1..];
    let recall = lesson.recall.iter().map(|r| folded(&r.question, html! { <p>{ &r.answer }</p> }));
    let say = html! { <p class="feedback">{ &lesson.say }</p> };
    let remember = html! { <div class="prose">{ blocks(&lesson.remember, props) }{ evidence(&lesson.remember, state) }</div> };
    html! {
        <div class="story-end">
            if let Some(ask) = &lesson.ask {
                <p class="quiet">{ strings::IN_AN_INTERVIEW }</p>
                <h1><q>{ ask }</q></h1>
                { folded(strings::SHOW_ANSWER, say) }
            } else {
                <h1>{ strings::SUMMARY }</h1>
                { say }
            }
            if !lesson.remember.is_empty() {
                <details open=""><summary>{ strings::REMEMBER }</summary>{ remember }</details>
            }
            if !deeper.is_empty() {
                { folded(strings::GO_DEEPER, deeper.iter().map(|s| link(s, &state.slide_title(s.content))).collect()) }
            }
            if !lesson.recall.is_empty() { { folded(strings::RECALL, recall.collect()) } }
            <div class="ways-on">
                { shortest_pause_button(props) }
                { task_links(props) }
                { link(&script.slides[0], strings::START_OVER) }
            </div>
        </div>
    }
}

fn folded(summary: &str, body: Html) -> Html {
    html! { <details><summary>{ summary }</summary>{ body }</details> }
}
