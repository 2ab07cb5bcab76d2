//! The picture of the run, with the verdict and the time line under it.

mod cluster;
pub(super) mod current;
pub(super) mod diagram;
pub(super) mod drag;
pub(super) mod perspective;
pub(super) mod perspective_stage;
pub(super) mod picture_button;
pub(super) mod selection;
pub(super) mod timeline;
pub(super) mod verdict;
