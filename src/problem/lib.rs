//! Problems: the learner writes the program, and the adversary attacks it. See `docs/problems.md`.
//!
//! [`ProblemFile::read`] gives a [`Problem`]. [`Problem::brief`] turns programs into the adversary's
//! task, and [`Report::of`] puts the search into words.
//!
//! `programs` always has one text for each role, in the order of [`Problem::roles`]. Indices of roles,
//! data sets and lines count from 0. In all texts, backticks enclose code.

mod attempt;
mod file;
mod model;
mod report;
mod requirement;
mod words;

pub use attempt::{RoleMistake, count_lines, without_comments};
pub use file::{Example, ProblemFile};
pub use model::{DataSet, Problem, Role};
pub use report::{Failure, Pass, Report, RoleMark, ShownRun, Verdict};
