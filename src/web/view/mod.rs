//! The components of the page.
//!
//! A text from a lesson or a run goes through `lockscope_narrate::isolated`. Otherwise a
//! right-to-left name in it reorders its neighbours.

mod app;
mod cluster;
mod course_frame;
mod dialogs;
mod editor;
mod evidence;
mod explore;
mod frame;
mod handlers;
mod handout;
mod homework;
mod lesson_page;
mod lesson_progress;
mod live_number;
mod my_work;
mod open_file;
mod page_effects;
mod playground;
mod playground_chunk;
mod playground_opening;
mod playground_panel;
mod playground_tabs;
mod problem;
mod quiz_result;
mod race_page;
mod race_track;
mod sandbox;
mod saved_work_chunk;
mod seconds_field;
mod shortcuts;
mod stage;
mod storage_warning;
mod story;
mod sweep;
mod terms;
mod timing;
mod timing_chunk;
mod translation;
mod widgets;
mod workbench;
mod workbench_chunk;
mod workbench_entries;

pub use app::start;
pub use playground_chunk::{PLAYGROUND_CHUNK, PlaygroundChunk};
pub use playground_opening::{OPENING_CHUNK, OpeningChunk};
pub use saved_work_chunk::{SAVED_WORK_CHUNK, SavedWorkChunk};
pub use timing::TIMING_CHUNK;
pub use timing_chunk::TimingChunk;
pub use workbench_chunk::WorkbenchChunk;
pub use workbench_entries::WORKBENCH_CHUNK;
