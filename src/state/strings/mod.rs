//! The texts of the page, in files named after the features that use them. Text about a run comes
//! from the narrator, and lesson text from the lesson file.
#![allow(missing_docs, reason = "the words say what they are")]

mod adversary;
mod branches;
mod cards;
mod comparison;
mod debate;
mod debate_label;
mod diagram;
mod dialog;
mod drafts;
mod edition;
mod edits;
mod evidence;
mod export;
mod fault_menu;
mod go_to_step;
mod header;
mod help;
mod inspector;
mod link_notices;
mod loading;
mod log;
mod own_file;
mod perspective;
mod playback;
#[doc(hidden)]
pub mod playground;
mod prediction;
#[doc(hidden)]
pub mod problem;
mod program;
mod race;
mod released;
mod sandbox;
mod saved_work;
mod selection;
mod settings;
mod story;
mod sweep;
mod tasks;
mod threshold;
mod why;
mod workbench;

#[doc(hidden)]
pub use adversary::*;
pub use branches::*;
pub use cards::*;
pub use comparison::*;
pub use debate::*;
pub use debate_label::*;
pub use diagram::*;
pub use dialog::*;
pub use drafts::*;
pub use edition::*;
pub use edits::*;
pub use evidence::*;
pub use export::*;
pub use fault_menu::*;
pub use go_to_step::*;
pub use header::*;
pub use help::*;
pub use inspector::*;
pub use link_notices::*;
pub use loading::*;
pub use log::*;
pub use own_file::*;
pub use perspective::*;
pub use playback::*;
pub use prediction::*;
pub use program::*;
pub use race::*;
#[allow(deprecated)]
pub use released::*;
pub use sandbox::*;
pub use saved_work::*;
pub use selection::*;
pub use settings::*;
pub use story::*;
pub use sweep::*;
pub use tasks::*;
pub use threshold::*;
pub use why::*;
pub use workbench::*;
