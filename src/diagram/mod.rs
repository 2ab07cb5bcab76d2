//! Space-time diagrams: lays out a run as marks. All geometry is in whole pixels.
//!
//! [`layout`] returns a [`Picture`] of lanes and [`Mark`]s. [`paths`] converts a mark to
//! primitives, and [`Primitive::element`] converts those to SVG elements. The page and the [`svg`]
//! export therefore draw the same thing. [`still`] renders a crop of the picture at one moment.

mod hit_test;
mod layout;
mod paint;
pub mod palette;
mod perspective;
mod picture;
mod scene;
mod text_width;
mod topology;

pub use hit_test::hit;
pub use layout::time_axis::Frozen;
pub use layout::{layout, layout_both, layout_frozen};
pub use paint::crop::{Still, blank, still};
pub use paint::primitives::{Dash, Element, Fill, Ink, Pen, Primitive, defs};
pub use paint::shapes::{header, paths};
pub use paint::svg::{alone, escape, svg};
pub use paint::thumbnail::{miniature, miniature_x};
pub use palette::Role;
pub use perspective::through_eyes;
pub use picture::{
    Anchor, Area, Fate, GroupHeader, Knot, Lane, LaneStatus, Layout, Mark, Picture, Point, Scale,
    Shape, Words,
};
pub use topology::{Spot, Topology, topology};
