//! Draws a picture: shapes become primitives, and primitives become SVG.

pub(super) mod crop;
pub(super) mod icons;
pub(super) mod primitives;
pub(super) mod shapes;
pub(super) mod svg;
pub(super) mod thumbnail;
