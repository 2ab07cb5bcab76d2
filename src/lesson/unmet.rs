//! Tells a learner which condition of a goal is still missing.

use super::assertion::Assertion;
use super::position::SourceText;
use crate::run::Run;

/// The condition of `goal` that the run misses, or `None` if the goal holds.
pub fn unmet(run: &Run, goal: &SourceText) -> Option<String> {
    match Assertion::parse(&goal.text, run.names()) {
        Ok(assertion) => assertion.test(run).err(),
        Err(error) => Some(error.to_string()),
    }
}
