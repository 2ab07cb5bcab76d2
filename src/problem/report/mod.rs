//! Puts the attack on a learner's program into words.

mod answer;
mod clues;
mod faults;
mod lock_clues;
mod model;
mod progress;
mod recipe_clues;
mod redlock_clues;
mod remarks;
mod scene;
mod scripts;
mod trail;

pub use model::{Failure, Pass, Report, RoleMark, ShownRun, Verdict};
