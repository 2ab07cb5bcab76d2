//! Parses, checks and packs lesson files.

mod cards;
mod case_report;
mod check;
mod debate;
mod defences;
mod evidence;
mod front_matter;
mod grammar;
mod heading;
mod keys;
mod length;
mod markdown;
mod own_file;
mod pack;
mod punctuation;
mod questions;
mod race;
mod read;
mod real_server;
mod scenario;
mod schema;
mod source;
mod tasks;
mod teacher;
mod toml_errors;
mod toml_reader;
mod validate;
mod variants;

pub use check::{Checked, check};
pub use own_file::read_for_page;
pub use pack::pack;
pub use read::{Draft, ReadError, draft, parse, read};
pub use schema::{schema, schema_of};
pub use source::Located;
