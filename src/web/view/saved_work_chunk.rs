//! Lazily loads the code that reads and writes saved work, which a first visit does not need at
//! once.
//!
//! A closing tab cannot wait for a download. So the chunk loads as soon as the learner leaves the
//! first slide or opens a quiz, and answers are held back until the download has finished.

use std::cell::Cell;

use lockscope_state::{Action, State};
use yew::prelude::*;

use super::storage_warning::StorageWarning;
use super::workbench_chunk::Download;
use crate::browser::dispatch::{Dispatcher, StateProps};
use crate::browser::storage::Saving;
use crate::browser::{pending, storage};

/// The entry points of the chunk.
pub struct SavedWorkChunk {
    pub(super) saving: Saving,
    pub(super) warning: fn(&StateProps) -> Html,
}

/// The build moves all code that is reachable only from here into a separate file.
pub static SAVED_WORK_CHUNK: SavedWorkChunk = SavedWorkChunk {
    saving: Saving::CODE,
    warning: |props| html! { <StorageWarning ..props.clone() /> },
};

thread_local! {
    pub static DOWNLOAD: Cell<Option<Download<SavedWorkChunk>>> = const { Cell::new(None) };
    static LOADED: Cell<Option<&'static SavedWorkChunk>> = const { Cell::new(None) };
}

/// The chunk, if it has loaded.
pub fn loaded() -> Option<&'static SavedWorkChunk> {
    LOADED.get()
}

/// Loads the chunk. After a failure, the next call tries again.
pub async fn load() -> Option<&'static SavedWorkChunk> {
    let chunk = DOWNLOAD.get()?().await?;
    LOADED.set(Some(chunk));
    Some(chunk)
}

/// Calls `then` after the download succeeds or fails, or immediately if the chunk is loaded.
fn after_loading(then: impl FnOnce() + 'static) {
    if loaded().is_some() {
        return then();
    }
    pending::spawn("saved work", async move {
        load().await;
        then();
    });
}

fn with_saving(callback: Callback<&'static Saving>) {
    after_loading(move || loaded().into_iter().for_each(|chunk| callback.emit(&chunk.saving)));
}

/// Saves a lesson's work as it changes. Returns `page` with a dispatcher that holds back answers
/// until the chunk's download has finished.
#[hook]
pub fn use_saved_work(page: StateProps) -> StateProps {
    let StateProps { state, to } = page;
    storage::use_store(&state, &to, with_saving);
    use_effect_with(is_near_an_answer(&state), |is_near| {
        if *is_near {
            after_loading(|| {});
        }
    });
    let to = use_callback(to, |action, to| match action {
        Action::Answer(_) => {
            let to = to.clone();
            after_loading(move || to.dispatch(action));
        }
        _ => to.dispatch(action),
    });
    StateProps { state, to: Dispatcher(to) }
}

/// Whether the learner may soon answer a question, so that the chunk should be preloaded.
fn is_near_an_answer(state: &State) -> bool {
    state.story.slide() > 0 || state.lesson().is_quiz()
}
