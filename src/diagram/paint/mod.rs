//! Draws a picture: shapes become primitives, and primitives become SVG.

mod arrows;
pub(super) mod crop;
pub(super) mod header;
pub(super) mod html;
mod icons;
pub(super) mod legend;
pub(super) mod pointers;
pub(super) mod primitives;
pub(super) mod shapes;
pub(super) mod story;
pub(super) mod svg;
pub(super) mod timeline;
