//! What the lesson page shows and every change to it, without browser dependencies.
//!
//! Start with `model` (the data), `action` (what can happen) and `reducer` (what follows). Most
//! other files add the methods of one feature to [`State`].

pub mod action;
pub mod address;
#[doc(hidden)]
pub mod adversary;
pub mod announcer;
pub mod answer;
pub mod branches;
mod cards;
mod comparison;
mod debate;
mod deed;
pub mod drag;
mod edits;
pub mod faults;
mod hand;
pub mod keyboard;
mod line_marks;
pub mod live_verdict;
pub mod main_button;
pub mod model;
mod moment_cache;
pub mod number_field;
mod open_link;
pub mod other_edition;
pub mod own_file;
mod page;
mod pictures;
mod playback;
pub mod playhead;
mod prediction;
mod presenter;
#[doc(hidden)]
pub mod problem;
pub mod progress;
pub mod race;
#[doc(hidden)]
pub mod race_lanes;
mod reducer;
mod sandbox;
mod saved_document;
pub mod saved_format;
pub mod saved_key;
pub mod saved_store;
pub mod saved_work;
pub mod script;
mod searches;
mod selection;
pub mod settings;
pub mod shown_run;
mod slide_fit;
mod slide_text;
mod stage;
mod story;
mod story_fit;
pub mod strings;
pub mod sweep;
pub mod tasks;
mod threshold;
pub mod time_scale;
mod undo;
pub mod versions;
pub mod workbench_logic;

pub use action::Action;
pub use lockscope_player::MOST_UNDO;
pub use model::State;
pub use open_link::Destination;
pub use playback::SPEEDS;
pub use saved_work::Snapshot;
pub use shown_run::own_edits;
pub use stage::AHEAD;
