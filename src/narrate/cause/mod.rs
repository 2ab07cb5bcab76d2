//! Why a run went wrong. It follows the run from the harm back to the lost lock, or from a stall
//! back to what a client waits for. Both chains describe only the servers' state. What the programs
//! did is in `evidence`, and an experiment in `faults.rs` finds the faults that matter.
//!
//! | chain | finds it | its links | its English |
//! |---|---|---|---|
//! | of a harm | `trace.rs` | `loss.rs` | `words.rs` |
//! | of a stall | `obstacle.rs` | `vote.rs`, `retention.rs`, `rows.rs` | `obstacle_words.rs` |

mod faults;
mod loss;
mod obstacle;
mod obstacle_words;
mod retention;
mod rows;
mod trace;
mod vote;
mod words;

pub(crate) use loss::between;
pub use loss::{Loss, LossKind};
pub(crate) use trace::Cause;
