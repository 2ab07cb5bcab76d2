//! Parses a program, and translates its blocks, conditions and given steps into jumps.
//!
//! The process's actor defines what a call means, so the caller supplies the parser for calls.

mod blocks;
mod computations;
mod conditions;
mod labels;
mod lines;
mod state;
mod statements;
mod steps;

pub use blocks::MOST_NESTED;
pub(crate) use blocks::{UNNAMED_TASK, spawned_name};
pub use labels::NO_EXCEPTIONS;
pub(crate) use lines::parse_task;
pub use lines::{MOST_INSTRUCTIONS, MOST_LINES, narrow_form};
pub(crate) use state::{Given, GivenStep, Mistake};
pub use statements::{Cut, LONGEST_LINE, Language, Statement, statements};
pub(crate) use statements::{is_quote, one_per_line, script_in};
