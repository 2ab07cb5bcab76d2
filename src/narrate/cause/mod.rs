//! Why a run went wrong. It follows the run from the harm back to the lost lock, or from a stall
//! back to what a client waits for. Both chains describe only the servers' state. What the programs
//! did is in `evidence`, and an experiment in `faults.rs` finds the faults that matter.
//!
//! | chain | finds it | its links | its English |
//! |---|---|---|---|
//! | of a harm | `trace.rs` | `loss.rs` | `words.rs` |
//! | of a stall | `obstacle.rs` | `vote.rs`, `retention.rs`, `rows.rs` | `obstacle_words.rs` |
//!
//! `request.rs` finds the request behind an event, and the program line that sent it.

mod faults;
mod loss;
mod obstacle;
mod obstacle_words;
mod request;
mod retention;
mod rows;
mod trace;
mod vote;
mod words;

pub use loss::{Loss, LossKind};
pub(crate) use request::turn_behind;
pub use request::{program_line, request_behind};
pub(crate) use trace::Cause;
