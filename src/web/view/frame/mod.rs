//! The frame that start page, lessons, cases, problems and sandbox share: a panel beside a stage.
//!
//! A page puts both into an element with the class `stage-frame`. `static/style/frame/` arranges
//! them, and `src/site/pages/still_frame.rs` has the same regions as static HTML.

mod panel;
mod stage;
mod transport;

pub use panel::{MainButton, Narration, Panel};
pub use stage::{Stage, caption};
