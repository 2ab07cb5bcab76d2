//! Keeps typed text across a reload and a later visit. All tabs show the same draft.
//!
//! If the storage refuses a draft, the tab keeps a copy: for a reload if it can, or else in memory.

use std::cell::RefCell;

use lockscope_core::sim::Table;
use yew::prelude::*;

use super::dom::listen_to_window;
use super::storage::{can_store, local, read_item, session, write_item};
use super::students;

/// A student's id and a key.
type Place = (String, String);

thread_local! {
    /// What this page has written last, and whether the storage has taken it.
    static WRITTEN: RefCell<Table<Place, (Option<String>, bool)>> = RefCell::default();
    /// The probe writes. If each render made one, two tabs would wake each other for ever.
    static HAD_ROOM: bool = can_store();
}

fn name(key: &str) -> String {
    format!("lockscope.draft.{key}")
}

fn written(key: &str) -> Option<(Option<String>, bool)> {
    WRITTEN.with_borrow(|all| all.get(&(students::current_id(), key.into())).cloned())
}

/// The draft with this key.
pub fn draft(key: &str) -> Option<String> {
    if let Some((text, false)) = written(key) {
        return text;
    }
    let (copy, stored) = (read_item(session(), &name(key)), stored_draft(key));
    // Version 0.3.0 left a copy of every draft. It would hide what another tab types.
    if copy.is_some() && copy == stored {
        write_item(session(), &name(key), None);
    }
    copy.or(stored)
}

/// The draft that other tabs and later visits get.
pub fn stored_draft(key: &str) -> Option<String> {
    read_item(local(), &name(key))
}

/// Whether the storage has a draft from another tab or visit.
pub fn is_from_elsewhere(key: &str) -> bool {
    stored_draft(key).is_some_and(|stored| written(key).is_none_or(|(own, _)| own != Some(stored)))
}

/// Whether another tab has changed what this page has stored.
pub fn is_overtaken(key: &str) -> bool {
    written(key).is_some_and(|(own, is_stored)| is_stored && own != stored_draft(key))
}

/// Stores a draft at once. `None` removes it.
pub fn keep_draft(key: &str, text: Option<String>) {
    let name = name(key);
    let is_stored = write_item(local(), &name, text.as_deref());
    // An older copy must not come back with a reload.
    if is_stored || !write_item(session(), &name, text.as_deref()) {
        write_item(session(), &name, None);
    }
    WRITTEN
        .with_borrow_mut(|all| all.insert((students::current_id(), key.into()), (text, is_stored)));
}

/// Whether the storage had no room when the page opened, or has refused a text since.
pub fn is_at_risk() -> bool {
    !HAD_ROOM.with(|had_room| *had_room) || is_refused()
}

fn is_refused() -> bool {
    let student = students::current_id();
    WRITTEN.with_borrow(|all| {
        all.iter()
            .any(|(place, (text, is_stored))| place.0 == student && text.is_some() && !is_stored)
    })
}

/// Renders the component again when another tab changes the storage, and returns a handle to do the
/// same after a change of its own.
#[hook]
pub fn use_drafts() -> UseForceUpdateHandle {
    let redraw = use_force_update();
    let heard = redraw.clone();
    use_effect_with((), move |()| {
        let again = move |_| heard.force_update();
        // A page that the browser has kept for Back has missed the storage's events.
        let listeners = ["storage", "pageshow"].map(|name| listen_to_window(name, again.clone()));
        move || drop(listeners)
    });
    redraw
}
