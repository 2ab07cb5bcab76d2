//! The texts of the page, in files named after the views that show them. Text about a run comes
//! from the narrator, and lesson text from the lesson file.
#![allow(missing_docs, reason = "the words say what they are")]

mod branches;
mod cards;
mod comparison;
mod debate;
mod diagram;
mod dialog;
mod edits;
mod evidence;
mod exhaustive;
mod fault_menu;
mod header;
mod help;
mod inspector;
mod link_notices;
mod loading;
mod log;
mod prediction;
mod presenter;
mod program;
mod selection;
mod story;
mod tasks;
mod threshold;
mod transport;

pub use branches::*;
pub use cards::*;
pub use comparison::*;
pub use debate::*;
pub use diagram::*;
pub use dialog::*;
pub use edits::*;
pub use evidence::*;
pub use exhaustive::*;
pub use fault_menu::*;
pub use header::*;
pub use help::*;
pub use inspector::*;
pub use link_notices::*;
pub use loading::*;
pub use log::*;
pub use prediction::*;
pub use presenter::*;
pub use program::*;
pub use selection::*;
pub use story::*;
pub use tasks::*;
pub use threshold::*;
pub use transport::*;
