//! Makes a static site of a folder of lessons.
//!
//! Every site has the same [`Base`]: the compiled page, its scripts and styles, and the evidence.
//! [`Outline::read`] adds a folder of lessons, for `check`, `serve` and `build` alike. Start reading
//! there. A [`Site`] is an outline with all its pages written, and a [`Preview`] writes each page
//! when a browser asks for it.

pub mod article;
mod assemble;
mod base;
mod boot_tags;
pub mod bundle;
mod contents;
mod evidence;
pub mod files;
mod findings;
mod folder;
mod homework;
mod index_page;
mod layout;
mod lessons;
mod material;
mod my_work;
mod names;
mod offline;
pub mod out_folder;
mod outline;
pub mod pages;
pub mod parallel;
mod playground;
mod preview;
mod problems;
mod program;
mod puzzles;
pub mod quiz;
mod references;
mod scripts;
mod style_sheet;
mod terms;
mod tools;
mod unused_files;
mod unwritten;

pub use assemble::Site;
pub use base::{Base, Compiled, TRANSCRIPTS};
pub use boot_tags::preview_file;
pub use contents::Contents;
pub use findings::Findings;
pub use folder::{Folder, Listing, StandIn};
pub use lessons::read as read_lessons;
pub use offline::stays_online;
pub use outline::Outline;
pub use playground::{add_runs_of_scenarios, read_own as read_playground, runs_of_scenarios};
pub use preview::Preview;
pub use program::{ChunkFiles, Program};
pub use terms::{Term, read as read_terms};
