//! Homework without a server. See `docs/homework.md`.
//!
//! An [`Assignment`] is a link, and a [`Submission`] is a student's file. [`unpack`] finds the
//! submissions in what a teacher has collected, and a [`Gradebook`] runs their answers again.
//! The page and the terminal differ only in how they load a [`Task`] and run the adversary.

mod assignment;
mod catalogue;
pub mod export;
mod gradebook;
mod identical;
mod identity;
mod rows;
mod saved_work;
mod spellings;
mod strays;
pub mod strings;
mod submission;
mod task;
mod unpack;
mod warnings;

pub use assignment::{Assignment, Item, LONGEST_NAME, PAGE};
pub use catalogue::{Catalogue, Offer};
pub use gradebook::{Gradebook, Job};
pub use identity::Identity;
pub use rows::{Cell, Row};
pub use submission::{Answer, HandedIn, Submission, named_assignments};
pub use task::{Grade, Outcome, Task, grade_exercise};
pub use unpack::{MOST_ARCHIVE_BYTES, is_clutter, unpack, unpack_for_page};
pub use warnings::Warning;
