//! The last slide of a story: what to remember, the interview question, and ways to go on.

use lockscope_documents::prose::citation;
use lockscope_lesson::{Block, Evidence, Inline, Level, Recall};
use lockscope_narrate::isolated;
use lockscope_state::action::StoryAction;
use lockscope_state::story::main_button::{MainButton, MainEffect};
use lockscope_state::story::script::Content;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::controls::{open_task, share_button, with_tool};
use super::page_fact::page_fact;
use super::prose::{blocks, evidence};
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::svg_nodes::node;
use crate::browser::{site, tab_memory};
use crate::view::dialogs::adversary::break_button;
use crate::view::widgets::{TICK_ICON, button, icon, reveal_opened};

/// The folded answer to the interview question.
pub const MODEL_ANSWER_ID: &str = "model-answer";

/// How many of the deeper parts the summary introduces. The others are folded.
const INTRODUCED: usize = 3;

/// The slide. It takes the stage's room, because the run is over.
pub fn story_end(props: &StateProps) -> Html {
    let (state, lesson) = (&props.state, props.state.lesson());
    let summary = &lesson.remember;
    let say = html! { <p>{ isolated(&lesson.say) }</p> };
    let has_lines = !summary.lines.is_empty();
    let title = summary.heading.as_deref().unwrap_or(if has_lines {
        strings::REMEMBER
    } else {
        strings::SUMMARY
    });
    html! {
        <div class="story-end">
            <section class="prose">
                <p class="solved quiet">{ icon(TICK_ICON) }{ strings::frame::LESSON_FINISHED }</p>
                <h1>{ isolated(title) }</h1>
                if lesson.ask.is_none() {
                    { say.clone() }
                }
                { blocks(&summary.lines, props) }
                { evidence(&summary.lines, state) }
            </section>
            <section class="self-test">
                if page_fact(state, "data-in-course").is_some() && !state.page.is_presenting() {
                    <img src={site::file_url(&format!("cards/{}.svg", lesson.id))} alt="" width="320" height="120" />
                }
                if let Some(ask) = &lesson.ask {
                    <h2>{ strings::IN_AN_INTERVIEW }</h2>
                    <p><q>{ isolated(ask) }</q></p>
                    <details id={MODEL_ANSWER_ID} ontoggle={reveal_opened}>
                        <summary>{ strings::SHOW_ANSWER }</summary>
                        { say }
                    </details>
                }
                if !state.page.is_presenting() {
                    { practice(props) }
                }
            </section>
            { go_deeper(summary.deeper_heading.as_deref(), props) }
        </div>
    }
}

/// The quiz, the problem and the exercises that the foot of the panel does not offer.
fn practice(props: &StateProps) -> Html {
    let state = &props.state;
    let is_offered =
        |level| level == Level::Help && state.offers_exercise() && !state.workbench.is_open();
    let tasks = state.lesson().tasks.iter().zip(&state.story.tasks().solved);
    html! {
        <div class="acts practice">
            for (task, is_solved) in tasks.filter(|(task, _)| !is_offered(task.level)) {
                <button type="button" class="plain" onclick={open_task(task.level, props)}>
                    if *is_solved {
                        <span class="solved">{ icon(TICK_ICON) }<span class="aloud">{ strings::STEP_DONE }</span></span>
                        { " " }
                    }
                    { strings::level(Some(task.level)) }
                </button>
            }
            if let Some(page) = page_fact(state, "data-quiz") {
                <a class="plain" href={site::file_url(&page)}>{ strings::quiz::QUIZ }</a>
            }
            { problem_link(props) }
        </div>
    }
}

/// The first deeper parts with a sentence each, and everything else in a fold.
fn go_deeper(heading: Option<&str>, props: &StateProps) -> Html {
    let (state, lesson) = (&props.state, props.state.lesson());
    let script = state.story.script();
    let in_class = state.page.is_presenting();
    let open = |content| on_click(&props.to, Action::Story(StoryAction::Open(content)));
    let deeper = script.slides[script.end + 1..].iter().map(|slide| slide.content);
    let mut parts = deeper.filter_map(|content| {
        let title = deeper_title(state, content)?;
        Some(html! {
            <li>
                { button("link", open(content), isolated(&title)) }
                <p class="quiet">{ isolated(&first_sentence(state, content)) }</p>
            </li>
        })
    });
    // A clicker cannot scroll, so a class sees only what it should remember.
    let first = Vec::from_iter(parts.by_ref().take(if in_class { 0 } else { INTRODUCED }));
    let has_quiz = page_fact(state, "data-quiz").is_some();
    html! {
        <section class="deeper">
            if !first.is_empty() {
                <h2>{ isolated(heading.unwrap_or(strings::GO_DEEPER)) }</h2>
                <ul>{ for first }</ul>
            }
            <details ontoggle={reveal_opened}>
                <summary>{ strings::frame::MORE_OF_LESSON }</summary>
                <ul>{ for parts }</ul>
                if in_class {
                    { practice(props) }
                }
                { recall(if has_quiz { &[] } else { &lesson.recall }) }
                { sources(&lesson.evidence) }
                <p class="acts">
                    { break_button(props) }
                    { button("plain", open(script.slides[0].content), strings::START_OVER) }
                    // The class view has no *Share* beside its transport.
                    if in_class { { share_button("plain", props) } }
                </p>
            </details>
        </section>
    }
}

/// How a part begins. A lesson has no other description of it.
fn first_sentence(state: &State, content: Content) -> String {
    let Content::Part(beat) = content else { return String::new() };
    let Some(Block::Paragraph(line)) = state.lesson().beats[beat].blocks.first() else {
        return String::new();
    };
    let text = String::from_iter(line.iter().map(Inline::plain_text)).replace('\n', " ");
    let ends = text.match_indices(". ").map(|(index, _)| index + 1);
    // A sentence as short as "A has crashed." says too little by itself.
    let end = ends.into_iter().find(|end| *end > 40).unwrap_or(text.len());
    text[..end].into()
}

/// The points of a debate share one link.
fn deeper_title(state: &State, content: Content) -> Option<String> {
    match content {
        Content::Point(index) => (index == 0).then(|| strings::frame::CLAIM_BY_CLAIM.into()),
        _ => Some(state.slide_title(content)),
    }
}

/// A link to each source that has an address.
fn sources(evidence: &[Evidence]) -> Html {
    let (mut listed, mut links) = (Vec::new(), Vec::new());
    for entry in evidence {
        if let Some(address) = entry.address().filter(|address| !listed.contains(address)) {
            listed.push(address);
            links.push(html! { <p>{ node(&citation(entry)) }</p> });
        }
    }
    if links.is_empty() {
        html! {}
    } else {
        folded(strings::frame::SOURCES, links.into_iter().collect())
    }
}

/// Leads to the lesson's problem, whose pass then leads on as the lesson does.
fn problem_link(StateProps { state, .. }: &StateProps) -> Html {
    let Some(problem) = page_fact(state, "data-problem") else { return html! {} };
    let (href, MainButton { label, effect }) =
        (site::url_of(&problem), with_tool(state.button_to_next_lesson()));
    let onclick = move |_| {
        if let MainEffect::Visit(route) = &effect {
            tab_memory::keep_way_on(&problem, &label, route);
        }
    };
    html! { <a class="plain" {href} {onclick}>{ strings::problem::WRITE_IT }</a> }
}

fn recall(questions: &[Recall]) -> Html {
    let each =
        questions.iter().map(|r| folded(&r.question, html! { <p>{ isolated(&r.answer) }</p> }));
    html! {
        if !questions.is_empty() {
            { folded(strings::RECALL, each.collect()) }
        }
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
