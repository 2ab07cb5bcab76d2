//! Makes a static site of a folder of lessons.
//!
//! Every site has the same [`Base`]: the compiled page, its scripts and styles, and the evidence.
//! An [`Outline`] adds a folder of lessons. Start reading there. A [`Site`] is an outline with all
//! its pages written, and a [`Preview`] writes each page when a browser asks for it.

pub mod article;
mod assemble;
mod base;
mod boot_tags;
pub mod bundle;
mod evidence;
pub mod files;
mod folder;
mod homework;
mod index_page;
mod lessons;
mod my_work;
mod offline;
mod outline;
pub mod pages;
pub mod parallel;
mod playground;
mod preview;
mod problems;
mod program;
mod puzzles;
pub mod quiz;
mod scripts;
mod single_file;
mod style_sheet;
mod terms;
mod tools;
mod unused_files;
mod unwritten;

pub use assemble::Site;
pub use base::{Base, Compiled, TRANSCRIPTS};
pub use boot_tags::preview_file;
pub use folder::{Folder, Listing, PLAYGROUND, QUIZ_FILE};
pub use index_page::course as read_course;
pub use lessons::read as read_lessons;
pub use offline::stays_online;
pub use outline::Outline;
pub use playground::{
    add_runs_of_scenarios, read as read_playground, read_file as read_playground_file,
    runs_of_scenarios,
};
pub use preview::Preview;
pub use program::{ChunkFiles, Program};
pub use single_file::check_file;
pub use terms::{Term, read as read_terms};
pub use unused_files::unused_files;
