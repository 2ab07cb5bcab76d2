//! The static pages of a site, with their fixed texts. They need no scripts.

mod about;
mod areas;
mod article_paths;
mod card_picture;
mod course;
mod course_check;
mod course_map;
pub(crate) mod elements;
#[cfg(feature = "conformance")]
mod evidence;
#[cfg(not(feature = "conformance"))]
mod evidence_pending;
pub mod first_slide;
pub(crate) mod header;
mod help_page;
mod html;
mod lesson_page;
mod not_found;
mod opening;
pub(crate) mod report;
mod search_index;
mod start_page;
mod static_page;
mod still_frame;
mod still_playground;
mod teacher;
pub mod tools;
mod worksheet;

pub(crate) use about::about_page;
pub(crate) use areas::Areas;
pub(crate) use article_paths::{ARTICLE, FIGURE_PAGES, LISTINGS, WALK_THROUGH};
pub use card_picture::card_picture_file;
pub use course::{Course, Tool};
#[cfg(feature = "conformance")]
pub use evidence::{Recording, evidence_page, recording_page};
#[cfg(not(feature = "conformance"))]
pub(crate) use evidence_pending::evidence_pending_page;
pub(crate) use help_page::help_page;
pub use html::html;
pub use lesson_page::lesson_page;
pub use not_found::NOT_FOUND;
pub(crate) use not_found::not_found_page;
pub use opening::Opening;
pub(crate) use search_index::{SEARCH_INDEX, search_index};
pub use start_page::start_page;
pub(crate) use start_page::{SUMMARY_ROUTE, SUMMARY_TITLE, start_page_of};
pub use static_page::{BUILD_TAGS, Shell};
pub(crate) use static_page::{document, page};
pub use teacher::teacher_page;
pub(crate) use worksheet::{HAND_OUTS, worksheet_file, worksheet_page};
