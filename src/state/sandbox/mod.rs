//! The sandbox, where learners write their own programs.

mod example;
mod line_marks;
pub(crate) mod setups;
pub(crate) mod strings;
