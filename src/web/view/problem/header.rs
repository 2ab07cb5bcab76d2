//! The header of a problem's page: the ladder of all problems, and the link to the program.

use lockscope_core::run::link::encode;
use lockscope_lesson::NextLesson;
use lockscope_state::problem::{PackedProblem, ProblemLink};
use lockscope_state::strings::{LINK_COPIED, problem as strings};
use yew::prelude::*;

use super::task::page_url;
use crate::browser::{self, site};
use crate::view::header::header;
use crate::view::homework::in_task::{assignment_link, is_homework, student_name};

pub fn problem_header(packed: &PackedProblem, link: &ProblemLink, programs: &[String]) -> Html {
    let step = |index: usize, page: &NextLesson| {
        let is_solved = browser::is_done(&page.id);
        let name = strings::step(index, &page.title, is_solved);
        html! {
            <a
                href={page_url(&page.id)}
                class={is_solved.then_some("is-solved")}
                title={name.clone()}
                aria-label={name}
                aria-current={(index == packed.place()).then_some("page")}
            >
                { index + 1 }
            </a>
        }
    };
    header(html! {
        <>
            <nav class="ladder" aria-label={strings::LADDER}>
                if is_homework() {
                    { assignment_link(None) }
                    { student_name() }
                } else if link.question.is_some() {
                    { question_link(link, None) }
                } else {
                    <span>{ strings::LADDER }</span>
                    for (index, page) in packed.ladder.iter().enumerate() {
                        { step(index, page) }
                    }
                }
            </nav>
            <CopyLink route={ProblemLink::route(&packed.problem.id, programs, false)} />
        </>
    })
}

/// Leads back to the interview room, if the learner has come from there.
pub fn question_link(link: &ProblemLink, class: Option<&'static str>) -> Html {
    html! {
        if let Some(id) = &link.question {
            <a {class} href={site::file_url(&format!("interview.html#{}/answer", encode(id)))}>
                { strings::TO_MODEL_ANSWER }
            </a>
        }
    }
}

#[derive(Properties, PartialEq)]
struct CopyLinkProps {
    route: String,
}

#[component]
fn CopyLink(CopyLinkProps { route }: &CopyLinkProps) -> Html {
    let (url, last) = (site::url_of(route), use_state(|| None::<(String, bool)>));
    let is_copied = last.as_ref().filter(|last| last.0 == url).map(|last| last.1);
    let value = url.clone();
    let onclick = move |_| {
        let (url, last) = (url.clone(), last.setter());
        wasm_bindgen_futures::spawn_local(async move {
            last.set(Some((url.clone(), browser::copy(url).await)));
        });
    };
    html! {
        <>
            <button type="button" class="quietly" aria-live="polite" {onclick}>
                { if is_copied == Some(true) { LINK_COPIED } else { strings::COPY_LINK } }
            </button>
            if is_copied == Some(false) {
                <label class="link-by-hand" role="alert">
                    { strings::COPY_BY_HAND }
                    <input type="text" readonly=true {value} />
                </label>
            }
        </>
    }
}
