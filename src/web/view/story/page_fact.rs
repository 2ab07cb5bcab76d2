//! Reads what the site's build has noted about a lesson.

use lockscope_state::State;

use crate::browser::built;

/// What the build says about the page's own lesson. In full screen, a page also shows other lessons.
pub fn page_fact(state: &State, name: &str) -> Option<String> {
    let is_own = state.current.own_file().is_none()
        && built("data-lesson").as_ref() == Some(&state.lesson().id);
    built(name).filter(|_| is_own)
}
