//! The rows of the sequence diagram as a list, and the hints at rows that are out of sight.

use lockscope_narrate::isolated;
use lockscope_state::{State, strings};
use yew::prelude::*;

/// A longer list would slow each frame. Going back in time gives the earlier rows.
const MOST_LISTED: usize = 200;

/// The rows so far, for a screen reader.
pub fn row_list(state: &State) -> Html {
    let pending = state.pending_events();
    let texts = state.story_rows().texts.iter();
    let rows = Vec::from_iter(texts.filter_map(|text| text.words(state.head.at, &pending)));
    let skipped = rows.len().saturating_sub(MOST_LISTED);
    html! {
        if !rows.is_empty() {
            <ol class="aloud row-list" aria-label={strings::ROWS} start={(skipped + 1).to_string()}>
                for (index, words) in rows.iter().enumerate().skip(skipped) {
                    <li key={index}>{ isolated(words) }</li>
                }
            </ol>
        }
    }
}

/// A strip at the diagram's upper or lower edge. The list has all rows, so only eyes need it.
pub fn hint(class: &'static str, words: Option<&str>) -> Html {
    html! {
        if let Some(words) = words {
            <div class={classes!("rows-hint", class)} aria-hidden="true">{ isolated(words) }</div>
        }
    }
}
