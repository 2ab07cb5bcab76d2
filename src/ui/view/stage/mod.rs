//! The picture of the run, with the verdict and the time line under it.

pub(super) mod diagram;
mod drag;
pub(super) mod perspective;
pub(super) mod selection;
pub(super) mod timeline;
mod topology;
pub(super) mod verdict;
