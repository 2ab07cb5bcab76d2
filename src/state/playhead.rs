//! A position in a run, and the step sizes that move it.

pub use lockscope_player::{Playhead, StepSize};
