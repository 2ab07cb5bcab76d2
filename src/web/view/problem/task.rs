//! What a problem tells the learner: its story, its rules and its hints.

use lockscope_lesson::NextLesson;
use lockscope_narrate::isolated;
use lockscope_problem::Problem;
use lockscope_state::problem::{PackedProblem, ProblemLink, page_id};
use lockscope_state::strings::{
    CHANGED_FROM_LINK, NOT_MY_ANSWER_YET, USE_AS_ANSWER, problem as strings,
};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::Shared;
use crate::browser::site::url_of;
use crate::view::editor::with_code;
use crate::view::homework::in_task::{author, is_homework};
use crate::view::translation::translatable;
use crate::view::widgets::button;

/// The URL of the lesson or problem page with this id.
pub fn page_url(id: &str) -> String {
    url_of(&format!("#/lesson/{id}"))
}

/// Says where linked programs come from. `is_as_linked` says whether the editors still show them.
pub fn link_notes(
    problem: &Problem,
    link: &ProblemLink,
    is_as_linked: bool,
    on_adopt: Option<&Callback<MouseEvent>>,
) -> Html {
    html! {
        <>
            if let Some(note) = &link.note {
                <p class="note" role="alert">{ note }</p>
            }
            if let Some(onclick) = on_adopt {
                <div class="note">
                    <p>{ if is_as_linked { strings::FROM_LINK } else { CHANGED_FROM_LINK } }{ " " }{ NOT_MY_ANSWER_YET }</p>
                    <p class="problem-ways">
                        { button("plain", onclick, USE_AS_ANSWER) }
                        <a href={page_url(&page_id(&problem.id))}>{ strings::OPEN_MY_OWN }</a>
                    </p>
                </div>
            }
            { author(is_as_linked) }
        </>
    }
}

/// The goal and the means. The adversary's faults and the data are folded, because an attack shows them.
pub fn rules(problem: &Problem) -> Html {
    let list = |sentences: &[String]| {
        html! { <ul>for sentence in sentences { <li>{ with_code(sentence) }</li> }</ul> }
    };
    let parts = [(strings::GOAL, &problem.goal), (strings::WORLD, &problem.world)];
    html! {
        <div class="problem-rules">
            for (title, sentences) in parts.into_iter().filter(|part| !part.1.is_empty()) {
                <h2>{ title }</h2>
                { list(sentences) }
            }
            if !problem.faults.is_empty() {
                <details><summary>{ strings::FAULTS }</summary>{ list(&problem.faults) }</details>
            }
            <details>
                <summary>{ strings::DATA_SETS }</summary>
                <ol>
                    for data_set in &problem.data_sets {
                        <li>{ with_code(&data_set.about) }</li>
                    }
                </ol>
            </details>
        </div>
    }
}

pub fn lesson_link(lesson: Option<&NextLesson>) -> Html {
    html! {
        if let Some(lesson) = lesson {
            <a href={page_url(&lesson.id)}>{ isolated(&strings::lesson_link(&lesson.title)) }</a>
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct HintsProps {
    pub packed: Shared<PackedProblem>,
}

/// The hints, one for each press.
#[component]
pub fn Hints(HintsProps { packed }: &HintsProps) -> Html {
    let (hints, shown) = (&packed.problem.hints, use_state(|| 0));
    // The last hint spells the solution out.
    let hints = &hints[..hints.len().saturating_sub(is_homework().into())];
    let count = *shown;
    let onclick = move |_| {
        shown.set(count + 1);
        browser::focus_soon("newest-hint");
        browser::reveal("newest-hint");
    };
    translatable(html! {
        <div class="problem-hints">
            <ol>
                for (index, hint) in hints.iter().enumerate().take(count) {
                    <li id={(index + 1 == count).then_some("newest-hint")} tabindex="-1">{ with_code(hint) }</li>
                }
            </ol>
            <p class="problem-ways">
                if count < hints.len() {
                    { button("plain", onclick, strings::next_hint(count, hints.len())) }
                }
                { lesson_link(packed.lesson.as_ref()) }
            </p>
        </div>
    })
}
