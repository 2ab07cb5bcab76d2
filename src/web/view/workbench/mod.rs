//! The workbench: the tools beside the story. `tabs` arranges them.

pub(super) mod branches;
pub(super) mod debate_label;
pub(super) mod edits;
mod fixes;
mod inspector;
mod lesson_runs;
mod log;
mod playback_tools;
mod program;
mod reference;
mod side_panels;
pub(super) mod tabs;
pub(super) mod tasks;
mod typed_edits;
mod why;
