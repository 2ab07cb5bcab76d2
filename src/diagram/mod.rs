//! Space-time diagrams: lays out a run as marks. All geometry is in whole pixels.
//!
//! [`layout`] returns a [`Picture`] of lanes and [`Mark`]s. [`paths`] converts a mark to
//! primitives, and [`Primitive::element`] converts those to SVG elements. The page and the [`svg`]
//! export therefore draw the same thing. [`still`] renders a crop of the picture at one moment.

mod board;
mod crowd;
mod draw;
mod ensemble;
mod eyes;
mod fans;
mod flights;
mod height;
mod hit;
mod icons;
mod labels;
mod lanes;
mod layout;
mod mini;
mod paint;
pub mod palette;
mod picture;
mod plane;
mod queue;
mod rests;
mod routine;
mod row;
mod several;
mod signs;
mod spans;
mod still;
mod story;
mod svg;
mod text;
mod topology;
mod words;

pub use draw::{header, paths};
pub use eyes::through_eyes;
pub use height::Frozen;
pub use hit::hit;
pub use layout::{layout, layout_both, layout_frozen};
pub use mini::{miniature, miniature_x};
pub use paint::{Dash, Element, Fill, Ink, Pen, Primitive, defs};
pub use palette::Role;
pub use picture::{
    Anchor, Area, Fate, Head, Knot, Lane, Layout, Mark, Picture, Point, Saying, Scale, Shape, Words,
};
pub use still::{Still, blank, still};
pub use svg::{alone, escape, svg};
pub use topology::{Spot, Topology, topology};
