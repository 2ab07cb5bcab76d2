//! Access to the browser: DOM, URL, storage, animation and the connection to Yew.

pub(super) mod adversary_workers;
pub(super) mod animation;
pub(super) mod assignment;
mod device;
pub(super) mod diagram_scroll;
pub(super) mod dispatch;
mod dom;
pub(super) mod dom_tree;
pub(super) mod drafts;
mod flush;
mod focus;
pub(super) mod frames;
pub(super) mod grader;
pub(super) mod homework_files;
pub(super) mod lessons;
pub(super) mod live_region;
mod location;
mod measure;
pub(super) mod own_file;
mod page_scroll;
pub(super) mod panel_feed;
pub(super) mod pending;
mod preferences;
pub(super) mod progress;
pub(super) mod site;
pub(super) mod storage;
pub(super) mod students;
pub(super) mod svg_layer;
pub(super) mod svg_nodes;
pub(super) mod sweep_workers;
pub(super) mod tab_memory;
pub(super) mod text_field;
mod transfer;
pub(super) mod versioned_draft;
pub(super) mod worker;
mod worker_news;
pub(super) mod worker_pool;

pub use device::{
    apple, date_and_time, has_layout, is_dark, is_framed, now, page_language, reduced_motion,
    use_layout, use_media,
};
pub use dom::{
    built, by_id, capture_pointer, confirm, document, has_pointer, listen, listen_to_window,
    marked, scroll_into_sight, scroll_to_nearest, typed, unfold,
};
pub use flush::{flush_before_input, flush_renders};
pub use focus::{
    belongs_to, focus, focus_soon, in_dialog, is_text_field, keep_focus, offer_focus, press,
    reselect, select, select_soon, takes_key,
};
pub use location::{
    came_from, forget_address, push_route, replace_route_later, replace_route_soon, set_title,
    turn_plan, visit,
};
pub use measure::{use_box, use_width};
pub use page_scroll::{center_line_soon, reveal, reveal_log_entry, use_reveal};
pub use preferences::{change_setting, forgets, load_settings, settings};
pub use progress::{is_done, mark_done};
pub use transfer::{copy, print, save};
