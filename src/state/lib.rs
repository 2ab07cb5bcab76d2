//! What the lesson page shows and every change to it, without browser dependencies.
//!
//! Start with `state` (the parts), `action` (what can happen) and `reducer` (what follows). Each
//! part has a folder with its data in `mod.rs`, its actions, its texts, and the methods of
//! [`State`] that change it. The folders `links`, `print`, `problem`, `race` and `sandbox` have no
//! data in the state, and work with those parts.

pub mod action;
pub mod current_run;
pub mod links;
pub mod page;
pub mod print;
pub mod problem;
pub mod race;
mod reducer;
mod sandbox;
pub mod saved_work;
pub mod stage;
mod state;
pub mod story;
pub mod strings;
pub mod workbench;

pub use action::Action;
pub use current_run::shown_run::own_edits;
pub use links::open_link::Destination;
pub use lockscope_player::MOST_UNDO;
pub use state::State;
