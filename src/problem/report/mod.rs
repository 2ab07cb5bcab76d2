//! Puts the attack on a learner's program into words.

mod answer;
mod faults;
mod model;
mod progress;
mod remarks;
mod scene;
mod scripts;

pub use model::{Failure, Pass, Report, RoleMark, ShownRun, Verdict};
