//! Builds a static site from a folder of lessons, and serves it on this machine.
//!
//! Every site has the same *base*: the program, its scripts and styles, and the evidence pages.
//! `cargo xtask build` makes the base, and an installed `lockscope` carries it in its [`bundle`].
//! [`Site`] adds the pages of the lessons. Start reading there.

mod assemble;
mod boot_tags;
pub mod bundle;
pub mod files;
mod folder;
pub mod http;
mod index_page;
mod lessons;
mod offline;
pub mod pages;
pub mod parallel;
mod program;
mod scripts;
mod tools;

pub use assemble::Site;
pub use boot_tags::preview_file;
pub use folder::{Folder, Listing};
pub use offline::stays_online;
pub use program::{ChunkFiles, Program};
pub use scripts::IMPORTED;
