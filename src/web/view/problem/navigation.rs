//! The ways from a problem: to the other problems, back to an assignment, and the link to the program.

use lockscope_core::run::link::encode;
use lockscope_lesson::NextLesson;
use lockscope_narrate::isolated;
use lockscope_state::problem::{PackedProblem, ProblemLink};
use lockscope_state::strings::frame::ALL_PROBLEMS;
use lockscope_state::strings::{LINK_COPIED, problem as strings};
use yew::prelude::*;

use super::task::page_url;
use crate::browser::{self, site};
use crate::view::handlers::on_copy;
use crate::view::homework::in_task::{assignment_link, is_homework, student_name};
use crate::view::translation::translatable;
use crate::view::widgets::close_popover;

/// The problem's title, and beside it the way to what the learner has come from.
pub fn heading(packed: &PackedProblem, link: &ProblemLink) -> Html {
    html! {
        <div class="problem-heading">
            <h1 data-number={(packed.place() + 1).to_string()}>{ isolated(&packed.problem.title) }</h1>
            <nav class="ladder" aria-label={strings::LADDER}>
                if is_homework() {
                    { assignment_link(None) }
                    { student_name() }
                } else if link.question.is_some() {
                    { question_link(link, None) }
                } else {
                    { all_problems(packed) }
                }
            </nav>
        </div>
    }
}

fn all_problems(packed: &PackedProblem) -> Html {
    let entry = |(index, page): (usize, &NextLesson)| {
        let is_solved = browser::is_done(&page.id);
        let current = (index == packed.place()).then_some("page");
        html! {
            <li>
                <a href={page_url(&page.id)} class={is_solved.then_some("is-solved")} aria-current={current}>
                    { isolated(&strings::step(index, &page.title, is_solved)) }
                </a>
            </li>
        }
    };
    html! {
        <>
            <button type="button" class="quietly" popovertarget="contents">{ ALL_PROBLEMS }</button>
            <div popover="auto" id="contents">
                <ol>{ for packed.ladder.iter().enumerate().map(entry) }</ol>
                if let Some(page) = browser::built("data-sandbox") {
                    <ul><li><a href={site::file_url(&page)}>{ strings::TO_SANDBOX }</a></li></ul>
                }
                { close_popover("contents".into()) }
            </div>
        </>
    }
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
pub struct CopyLinkProps {
    pub route: String,
}

#[component]
pub fn CopyLink(CopyLinkProps { route }: &CopyLinkProps) -> Html {
    let (url, last) = (site::url_of(route), use_state(|| None::<(String, bool)>));
    let is_copied = last.as_ref().filter(|last| last.0 == url).map(|last| last.1);
    let value = url.clone();
    let onclick = on_copy(
        url.clone(),
        Callback::from(move |is_copied| last.set(Some((url.clone(), is_copied)))),
    );
    translatable(html! {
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
    })
}
