//! The playground: the stage on the start page, with a guided round and then free play.
//!
//! It plays through the same `State` as a lesson, and adds only its own stops and words. Start
//! reading at [`Play`].
//!
//! | To change | open |
//! |---|---|
//! | where time waits, besides the player's stops | `guide.rs` |
//! | what each tab proposes to try | `experiment.rs` |
//! | what the caption asks for | `caption.rs` |
//! | the clients that a learner adds | `tab.rs` |

mod caption;
mod check;
mod experiment;
mod guide;
mod link;
pub mod markup;
mod play;
mod tab;

pub use caption::{Words, words};
pub use check::check;
pub use experiment::Experiment;
pub use link::{Linked, ROUTE};
pub use play::{Play, Press};
pub use tab::system_of;
