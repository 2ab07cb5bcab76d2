//! Why a run went wrong. It follows the run from the harm back to the lost lock, and from there to
//! the faults. It knows no system.
//!
//! `trace.rs` finds the chain, whose links are in `loss.rs` and `faults.rs`. Only `words.rs` has English.

mod faults;
mod loss;
mod trace;
mod words;

pub use loss::{Loss, LossKind};
pub use trace::losses_behind;
