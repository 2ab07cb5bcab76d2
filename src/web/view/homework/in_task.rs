//! What an assignment adds to the page of a problem or an exercise.

use lockscope_homework::{Assignment, Item, strings};
use lockscope_narrate::isolated;
use lockscope_state::story::main_button::ASSIGNMENT_ROUTE;
use lockscope_state::strings::BACK_TO_ASSIGNMENT;
use yew::prelude::*;

use super::signature::Signature;
use crate::browser::{self, assignment, drafts, site, storage, students};

/// Such a page offers no solution.
pub fn is_homework() -> bool {
    assignment::current().is_some()
}

/// Leaves for the assignment's page if that has to ask who is working. Returns whether it has left.
/// `is_shown` tells this page's task, which the next student may also reach without the assignment.
pub fn ask_who_is_there(is_shown: impl Fn(&Item) -> bool) -> bool {
    let last = drafts::draft("homework.opened").and_then(|query| Assignment::read(&query).ok());
    let route = match last {
        _ if !students::may_have_left() => return false,
        _ if is_homework() => ASSIGNMENT_ROUTE.into(),
        Some(last) if last.items.iter().any(is_shown) && site::author().is_none() => {
            format!("{ASSIGNMENT_ROUTE}?{}", last.query())
        }
        _ => return false,
    };
    browser::visit(&route);
    true
}

/// Leads back to the assignment, if the learner has come from one.
pub fn assignment_link(class: Option<&'static str>) -> Html {
    html! {
        if let Some(one) = assignment::current() {
            <a {class} href={assignment::homework_url(&one.query())}>{ BACK_TO_ASSIGNMENT }</a>
        }
    }
}

/// What a student has to know about the browser's storage.
pub fn storage_warning() -> Option<&'static str> {
    let words =
        if storage::session().is_some() { strings::STORAGE_FULL } else { strings::STORES_NOTHING };
    drafts::is_at_risk().then_some(words)
}

/// Says who is working, so that a student at a shared computer sees a wrong name in time.
pub fn student_name() -> Html {
    let signed = is_homework().then(Signature::kept).filter(|one| !one.name.trim().is_empty());
    html! {
        if let Some(signed) = signed {
            <span class="quiet">{ isolated(&strings::working_as(&signed.label())) }</span>
        }
    }
}

/// Names the student whose run a teacher has opened.
pub fn author(is_unchanged: bool) -> Html {
    let words = if is_unchanged { strings::answer_of } else { strings::changed_answer_of };
    html! {
        if let Some(who) = site::author() {
            <p class="note"><strong>{ isolated(&words(&who)) }</strong></p>
        }
    }
}
