//! Parses, checks and packs lesson files. Native builds only.

mod check;
mod compiled;
mod debate;
mod front;
mod grammar;
mod machine;
mod markdown;
mod place;
mod plain;
mod questions;
mod read;
mod report;
mod scenario;
mod schema;
mod syntax;
mod tasks;
mod teach;

pub use check::{Checked, check, pack};
pub use place::Located;
pub use read::{Draft, ReadError, draft, parse, read};
pub use schema::schema;
