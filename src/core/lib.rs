//! The core of Lockscope: simulator, judge, lock systems and searches.
//!
//! The core uses no floats, wall clock, hash order or web API. So the same scenario, edits and seed
//! give the same run everywhere.

pub mod judge;
pub mod run;
pub mod search;
pub mod sim;
pub mod systems;
