//! Why a run went wrong. It follows the run from the harm back to the lost lock, or from a stall
//! back to what a client waits for, and from there to the faults. It knows no system.
//!
//! | chain | finds it | its links | its English |
//! |---|---|---|---|
//! | of a harm | `trace.rs` | `loss.rs`, `faults.rs` | `words.rs` |
//! | of a stall | `obstacle.rs` | `vote.rs`, `retention.rs` | `obstacle_words.rs` |

mod faults;
mod loss;
mod obstacle;
mod obstacle_words;
mod retention;
mod trace;
mod vote;
mod words;

pub use loss::{Loss, LossKind};
pub use obstacle_words::{Explanation, Request, missed_release, why_unfinished};
pub use trace::losses_behind;
