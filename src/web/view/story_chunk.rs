//! The way to the views of a lesson, which load after the main module.
//!
//! A lesson simulates its run while they arrive.

use std::cell::Cell;
use std::rc::Rc;

use lockscope_state::State;
use lockscope_state::saved_work::lesson_work::SavedWork;
use yew::prelude::*;

use super::lesson_page::LessonPage;
use super::saved_work_chunk;
use super::workbench_chunk::Download;
use crate::browser::dispatch::Shared;
use crate::browser::{storage, tab_memory};

/// The entry point of the chunk.
pub struct StoryChunk {
    /// The page of a lesson that has opened.
    pub(super) lesson: fn(State) -> Html,
}

/// The build moves all code that only this reaches into a file of its own.
pub static STORY_CHUNK: StoryChunk = StoryChunk { lesson };

fn lesson(state: State) -> Html {
    let state = super::lesson_progress::recall(tab_memory::recall_hands(state));
    let state = match saved_work_chunk::loaded() {
        Some(chunk) => (chunk.saving.recall)(state),
        None => state.recall(SavedWork::default(), &storage::tabs()),
    };
    html! { <LessonPage state={Shared(Rc::new(state))} /> }
}

thread_local! {
    pub static DOWNLOAD: Cell<Option<Download<StoryChunk>>> = const { Cell::new(None) };
}

/// Loads the chunk. After a failure, the next call tries again.
pub async fn load() -> Option<&'static StoryChunk> {
    DOWNLOAD.get()?().await
}
