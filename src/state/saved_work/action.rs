//! The actions that change named runs and other saved work.
#![allow(missing_docs, reason = "the names say it")]

use std::rc::Rc;

use super::lesson_work::SavedWork;

/// Changes the saved work.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WorkAction {
    /// Puts a branch on screen.
    Branch(u64),
    /// Gives a branch a name.
    Rename(u64, String),
    /// Deletes a branch.
    Delete(u64),
    /// Brings back the branch that was deleted last.
    Revive,
    /// Merges saved work from another tab or a file.
    TakeOver(Rc<SavedWork>),
    /// Clears the learner's answers and solved tasks.
    Forget,
}
