//! The components of the page.

pub(super) mod app;
pub(super) mod branches;
pub(super) mod cards;
pub(super) mod comparison;
pub(super) mod debate;
pub(super) mod debate_label;
pub(super) mod diagram;
pub(super) mod dialogs;
pub(super) mod edits;
pub(super) mod evidence;
pub(super) mod exhaustive;
pub(super) mod fault_menu;
pub(super) mod handout;
pub(super) mod inspector;
pub(super) mod lesson_page;
pub(super) mod prediction;
pub(super) mod presenter;
pub(super) mod selection;
pub(super) mod side_panels;
pub(super) mod story;
pub(super) mod tasks;
pub(super) mod threshold;
pub(super) mod transport;
pub(super) mod widgets;
