//! The way to the start page's stage, which no lesson needs to download.

use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;

use lockscope_playground::Linked;
use web_sys::Element;
use yew::prelude::*;

use super::playground::Playground;
use super::playground_opening::{open, tab_of};
use super::workbench_chunk::Download;
use crate::browser::dispatch::Shared;

type StageOnItsWay = Pin<Box<dyn Future<Output = Option<Html>>>>;

/// The entry point of the chunk.
pub struct PlaygroundChunk {
    /// Opens the first play, and gives its stage.
    pub(super) open: fn(Element, Option<Linked>) -> StageOnItsWay,
}

/// The build moves all code that only this reaches into a file of its own.
pub static PLAYGROUND_CHUNK: PlaygroundChunk =
    PlaygroundChunk { open: |host, linked| Box::pin(stage(host, linked)) };

async fn stage(host: Element, mut linked: Option<Linked>) -> Option<Html> {
    loop {
        let opening = open(&host, linked.take()).await?;
        // The learner may have pressed another tab during the downloads.
        if opening.is_linked || opening.tab == tab_of(&host) {
            return Some(html! { <Playground {host} opening={Shared(Rc::new(opening))} /> });
        }
    }
}

thread_local! {
    pub static DOWNLOAD: Cell<Option<Download<PlaygroundChunk>>> = const { Cell::new(None) };
}

/// Loads the chunk. After a failure, the next call tries again.
pub async fn load() -> Option<&'static PlaygroundChunk> {
    DOWNLOAD.get()?().await
}
