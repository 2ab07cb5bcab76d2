//! Writes a scene as HTML: tiers of nodes, with a band of wires between each two.
//!
//! The visible words are also the text form for a screen reader. Hidden words say what only colour
//! or place shows.
//!
//! The markup has no pixels. It gives positions as fractions, and the style sheet does the layout. So a
//! static page shows the same picture without a script.

mod bands;
mod clients;
mod flights;
mod html;
mod insides;
mod load;
mod locks;
mod machines;
mod members;
mod menu;
mod nodes;
mod painter;
mod queue;
mod replication;
mod rule;
mod saga;
mod servers;
mod sessions;
mod steps;
mod storage;
mod tables;
mod tiers;

pub(crate) use html::with_hues;
pub(crate) use nodes::press;
pub(crate) use painter::ShapePainters;
pub use painter::{Controls, Options};
pub(crate) use steps::steps;
pub(crate) use tiers::cluster;
