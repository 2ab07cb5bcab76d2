//! The picture of the run, with the verdict and the time line under it.

pub(super) mod diagram;
pub(super) mod drag;
pub(super) mod perspective;
pub(super) mod selection;
pub(super) mod timeline;
pub(super) mod topology;
pub(super) mod verdict;
