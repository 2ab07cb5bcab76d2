//! The assignment that a page belongs to, and the addresses within it.
//!
//! A lesson rewrites its fragment all the time. So the address's query carries the assignment, and
//! it outlasts a reload or a new tab without any storage.

use lockscope_homework::{Assignment, PAGE};
use lockscope_state::story::main_button::ASSIGNMENT_ROUTE;

use super::dom::window;
use super::site;

/// The assignment from which the learner has come.
pub fn current() -> Option<Assignment> {
    Assignment::read(&window()?.location().search().ok()?).ok()
}

/// The URL of the homework page with this fragment.
pub fn homework_url(fragment: &str) -> String {
    site::file_url(&format!("lessons/{PAGE}.html#{fragment}"))
}

/// The URL of a task's address within the assignment.
pub fn url_within(assignment: &Assignment, address: &str) -> String {
    let (page, fragment) = address.split_once(".html").unwrap_or((address, ""));
    // A host that redirects to paths without `.html` may drop the query on the way.
    let keeps_ending = site::url_of(ASSIGNMENT_ROUTE).contains(&format!("/{PAGE}.html"));
    let ending = if keeps_ending { ".html" } else { "" };
    site::file_url(&format!("{page}{ending}?{}{fragment}", assignment.query()))
}
