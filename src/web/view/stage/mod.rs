//! The picture of the run, with the verdict and the time line under it.

pub mod classroom;
mod cluster;
pub(super) mod diagram;
pub(super) mod drag;
pub(super) mod evidence;
mod heads;
mod network;
pub(super) mod perspective;
pub(super) mod perspective_stage;
mod picture_tabs;
pub mod pictures;
mod row_menu;
mod rows;
pub(super) mod selection;
pub mod slides;
pub(super) mod steps;
pub(super) mod timeline;
pub(super) mod verdict;
