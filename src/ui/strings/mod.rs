//! The texts of the page, in files named after the views that show them. Text about a run comes
//! from the narrator, and lesson text from the lesson file.
#![allow(missing_docs, reason = "the words say what they are")]

mod app;
mod branches;
mod cards;
mod comparison;
mod debate;
mod diagram;
mod dialogs;
mod edits;
mod evidence;
mod exhaustive;
mod faults;
mod header;
mod help;
mod inspector;
mod lesson_page;
mod log;
mod prediction;
mod presenter;
mod program;
mod selection;
mod story;
mod tasks;
mod threshold;
mod transport;

pub use app::*;
pub use branches::*;
pub use cards::*;
pub use comparison::*;
pub use debate::*;
pub use diagram::*;
pub use dialogs::*;
pub use edits::*;
pub use evidence::*;
pub use exhaustive::*;
pub use faults::*;
pub use header::*;
pub use help::*;
pub use inspector::*;
pub use lesson_page::*;
pub use log::*;
pub use prediction::*;
pub use presenter::*;
pub use program::*;
pub use selection::*;
pub use story::*;
pub use tasks::*;
pub use threshold::*;
pub use transport::*;
