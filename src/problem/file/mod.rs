//! Reads and checks problem files.

mod assemble;
mod data_set;
mod example;
mod form;
mod goals;
mod place;
mod read;
mod trial;

pub use example::Example;
pub use read::ProblemFile;
