//! The way to the start page's stage, which no lesson needs to download.

use std::cell::Cell;

use web_sys::Element;
use yew::prelude::*;

use super::playground::Playground;
use super::playground_opening::Opening;
use super::workbench_chunk::Download;
use crate::browser::dispatch::Shared;

/// The entry point of the chunk.
pub struct PlaygroundChunk {
    /// The stage, for its host and its first play.
    pub(super) stage: fn(Element, Shared<Opening>) -> Html,
}

/// The build moves all code that only this reaches into a file of its own.
pub static PLAYGROUND_CHUNK: PlaygroundChunk =
    PlaygroundChunk { stage: |host, opening| html! { <Playground {host} {opening} /> } };

thread_local! {
    pub static DOWNLOAD: Cell<Option<Download<PlaygroundChunk>>> = const { Cell::new(None) };
}

/// Loads the chunk. After a failure, the next call tries again.
pub async fn load() -> Option<&'static PlaygroundChunk> {
    DOWNLOAD.get()?().await
}
