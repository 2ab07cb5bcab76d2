//! The components of the page.

mod app;
mod dialogs;
mod evidence;
mod handout;
mod header;
mod lesson_page;
mod live_number;
mod open_file;
mod page_effects;
mod race_page;
mod shortcuts;
mod stage;
mod story;
mod widgets;
mod workbench;

pub use app::start;
