//! The way to the start page's stage, which no lesson needs to download.

use std::rc::Rc;

use lockscope_playground::Play;
use web_sys::Element;
use yew::prelude::*;

use super::playground::{Opening, Playground};
use super::playground_opening::FirstRun;
use crate::browser::dispatch::Shared;

/// The entry point of the chunk.
pub struct PlaygroundChunk {
    /// Renders the stage for the run that is already simulated.
    pub(super) stage: fn(Element, FirstRun) -> Option<Html>,
}

/// The build moves all code that only this reaches into a file of its own.
pub static PLAYGROUND_CHUNK: PlaygroundChunk = PlaygroundChunk { stage };

fn stage(host: Element, FirstRun { file, tab, run }: FirstRun) -> Option<Html> {
    let opening = Opening { file, tab, is_linked: run.is_linked, play: Play::of(run)? };
    Some(html! { <Playground {host} opening={Shared(Rc::new(opening))} /> })
}
