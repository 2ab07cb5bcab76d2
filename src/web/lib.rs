//! The lesson page in the browser.
//!
//! `view` has the Yew components, and `browser` their access to the DOM, storage and animation.
//! The page's rules and its wording are in `lockscope_state`, where native tests reach them.

mod browser;
mod view;

pub use view::{
    OPENING_CHUNK, OpeningChunk, PLAYGROUND_CHUNK, PlaygroundChunk, SAVED_WORK_CHUNK,
    SavedWorkChunk, TIMING_CHUNK, TimingChunk, WORKBENCH_CHUNK, WorkbenchChunk, start,
};
