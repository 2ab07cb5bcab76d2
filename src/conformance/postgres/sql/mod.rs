//! Translates SQL into operations of the database engine.
//!
//! The engine owns locks, snapshots and row versions. This folder adds what only SQL needs: names,
//! types, operators, joins and aggregates. It rejects other SQL by name before anything runs.

mod aggregates;
mod catalog;
mod command;
mod expression;
mod from;
mod functions;
mod hash;
mod modify;
mod operators;
mod planner;
mod rejection;
mod schema;
mod select;
mod syntax;
mod typed;
mod types;
mod views;

pub use catalog::Catalog;
pub use command::{Command, Prepared, SessionCommand, prepare};
pub use planner::{Effect, Environment};
pub use rejection::{Planned, Rejection, unmodelled};
pub use schema::define;
pub use syntax::parse;
pub use types::{Column, Type, duration};
pub use views::Activity;
