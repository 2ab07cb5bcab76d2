//! The components of the page.

mod app;
mod branches;
mod cards;
mod comparison;
mod debate;
mod debate_label;
mod diagram;
mod dialog;
mod edits;
mod evidence;
mod exhaustive;
mod fault_menu;
mod handout;
mod header;
mod inspector;
mod lesson_page;
mod log;
mod prediction;
mod presenter;
mod program;
mod prose;
mod selection;
mod side_panels;
mod story;
mod tasks;
mod threshold;
mod transport;
mod widgets;

pub use app::start;
