//! The race, in which several designs meet the same faults.

pub mod lanes;
pub mod open_race;
pub(crate) mod strings;
