//! The playground: the stage on the start page, with its scenarios and free play.
//!
//! It plays through the same `State` as a lesson, and adds only its own stops and words. Start
//! reading at [`Play`].
//!
//! | To change | open |
//! |---|---|
//! | where time waits, besides the player's stops | `guide.rs` |
//! | the scenarios | `lessons/playground.toml` |
//! | what a scenario can say | `scenario_file.rs`, `stop_file.rs` |
//! | how a play follows its scenario | `guidance.rs` |
//! | the stop that compares the tabs | `comparison.rs` |
//! | what a clicker does | `clicker.rs` |
//! | what the caption asks for | `caption.rs` |
//! | the clients that a learner adds | `tab.rs` |
//!
//! The start page carries the style sheet inside it, which saves a round trip before the first paint.
//! The first tab's system loads with the main module, and each other one at its tab's press.

mod beat_subjects;
mod caption;
mod check;
mod clicker;
mod comparison;
mod free_caption;
mod guidance;
mod guide;
mod last_action;
mod link;
mod main_button;
pub mod markup;
mod mode;
mod play;
mod scenario;
mod scenario_file;
mod simulated;
mod slides;
mod stop_file;
mod tab;

pub use caption::{Words, words};
pub use check::check;
pub use comparison::Comparison;
pub use guidance::Next;
pub use link::{Linked, ROUTE};
pub use mode::Mode;
pub use play::{Play, Press};
pub use scenario::Playground;
pub use simulated::Simulated;
pub use tab::system_of;
