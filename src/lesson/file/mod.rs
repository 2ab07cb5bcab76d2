//! Parses and checks lesson files.

mod cards;
mod case_report;
mod check;
mod debate;
mod defences;
mod evidence;
mod exported_run;
mod front_matter;
mod grammar;
mod heading;
mod keys;
mod length;
mod markdown;
mod own_file;
mod punctuation;
mod questions;
mod race;
mod read;
mod real_server;
mod scenario;
mod schema;
mod source;
mod sweep;
mod tasks;
mod teacher;
mod toml_errors;
mod toml_reader;
mod validate;
mod variants;

pub use check::{Checked, check};
pub use markdown::id_of_stem;
pub use own_file::read_for_page;
pub use read::{Draft, ReadError, draft, draft_of_bytes, parse, plain_toml, read};
pub use schema::{schema, schema_of};
pub use source::Located;
