//! The way to the start page's stage, which no lesson needs to download.

use std::cell::Cell;

use web_sys::Element;
use yew::prelude::*;

use super::playground::Playground;
use super::workbench_chunk::Download;

/// The entry point of the chunk.
pub struct PlaygroundChunk {
    /// The stage, for its host and the number of the visit.
    pub(super) stage: fn(Element, u32) -> Html,
}

/// The build moves all code that only this reaches into a file of its own.
pub static PLAYGROUND_CHUNK: PlaygroundChunk =
    PlaygroundChunk { stage: |host, visit| html! { <Playground {host} {visit} /> } };

thread_local! {
    pub static DOWNLOAD: Cell<Option<Download<PlaygroundChunk>>> = const { Cell::new(None) };
}

/// Loads the chunk. After a failure, the next call tries again.
pub async fn load() -> Option<&'static PlaygroundChunk> {
    DOWNLOAD.get()?().await
}
