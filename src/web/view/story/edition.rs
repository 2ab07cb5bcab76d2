//! The line that says which edition or file the page shows.

use lockscope_state::{State, strings};
use yew::prelude::*;

use crate::browser::site::url_of;
use crate::view::open_file::problem_list;

/// Names an outdated edition or the user's file. Only the workbench names the newest edition.
pub fn edition_note(state: &State) -> Html {
    if let Some(file) = &state.current.own_file() {
        let words = strings::from_file(&file.name, file.problems.len());
        if file.problems.is_empty() {
            return html! { <p class="edition">{ words }</p> };
        }
        return html! {
            <details class="edition">
                <summary>{ words }</summary>
                { problem_list(&file.problems) }
            </details>
        };
    }
    let lesson = state.lesson();
    html! {
        if lesson.newest_edition.is_some() {
            <p class="edition">{ strings::IS_OLDER_VERSION }{ " " }{ newest_link(&lesson.id) }</p>
        }
    }
}

/// A link to a lesson's newest edition.
pub fn newest_link(id: &str) -> Html {
    html! { <a href={url_of(&format!("#/lesson/{id}"))}>{ strings::OPEN_NEWEST }</a> }
}
