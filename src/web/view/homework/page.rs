//! Opens the view of the homework page that the address names.

use std::rc::Rc;

use lockscope_homework::{Assignment, strings};
use lockscope_state::strings::NAME;
use yew::prelude::*;

use super::grading::Grading;
use super::picker::Picker;
use super::student::Student;
use crate::browser::dispatch::Shared;
use crate::browser::grader::Grader;
use crate::browser::{self, assignment, lessons, site};

/// The page.
///
/// # Errors
/// The link is damaged, or something did not arrive.
pub async fn open() -> Result<Html, String> {
    let route = site::route();
    let view = route.split(['?', '&']).find_map(|pair| pair.strip_prefix("view="));
    let linked = route.contains("homework=").then(|| Assignment::read(&route)).transpose()?;
    let linked = linked.or_else(assignment::current);
    let (title, body) = match (view, linked) {
        (Some("grade"), linked) => (strings::GRADE.into(), html! { <Grading {linked} /> }),
        (None, Some(assignment)) => {
            let (title, grader) =
                (assignment.title.clone(), Shared(Grader::load(assignment).await?));
            (title, html! { <Student {grader} /> })
        }
        (_, linked) => {
            let catalogue = Shared(Rc::new(lessons::catalogue().await?));
            (strings::SET.into(), html! { <Picker {catalogue} {linked} /> })
        }
    };
    browser::set_title(&format!("{title} · {NAME}"));
    Ok(html! {
        <div class="page">
            <main class="home homework">
                <h1 id="homework-title" tabindex="-1"><bdi key={title.clone()} translate="yes">{ &title }</bdi></h1>
                { body }
            </main>
        </div>
    })
}
