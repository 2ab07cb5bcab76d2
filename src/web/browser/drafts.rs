//! Keeps typed text across a reload and a later visit.
//!
//! A tab prefers its own copy, so that two tabs do not overwrite each other.

use std::cell::{Cell, RefCell};

use lockscope_core::sim::Table;
use yew::prelude::*;

use super::storage::{Storage, local, session};

thread_local! {
    /// Typing must also work while the storage is blocked or full.
    static KNOWN: RefCell<Table<String, Option<String>>> = RefCell::default();
    static REFUSED: Cell<bool> = const { Cell::new(false) };
}

fn storages() -> impl Iterator<Item = Storage> {
    session().into_iter().chain(local())
}

fn name(key: &str) -> String {
    format!("lockscope.draft.{key}")
}

/// The draft with this key.
pub fn draft(key: &str) -> Option<String> {
    let stored = || storages().find_map(|storage| storage.get_item(&name(key)).ok()?);
    KNOWN.with_borrow_mut(|known| known.entry(key.into()).or_insert_with(stored).clone())
}

/// The draft that any tab has stored last.
pub fn newest_draft(key: &str) -> Option<String> {
    storages().filter_map(|storage| storage.get_item(&name(key)).ok()?).last()
}

/// Stores a draft at once. `None` removes it, but leaves what another tab has typed.
pub fn keep_draft(key: &str, text: Option<String>) {
    let (name, own) = (name(key), draft(key));
    REFUSED.set(storages().next().is_none());
    for storage in storages() {
        let stored = match &text {
            Some(text) => storage.set_item(&name, text),
            None if storage.get_item(&name).ok().flatten() == own => storage.remove_item(&name),
            None => Ok(()),
        };
        REFUSED.set(REFUSED.get() || stored.is_err());
    }
    KNOWN.with_borrow_mut(|known| known.insert(key.into(), text));
}

/// Whether the browser has refused to store the last draft.
pub fn is_refused() -> bool {
    REFUSED.get()
}

/// The draft with this key, and a callback that stores another and renders the component again.
#[hook]
pub fn use_draft(key: String) -> (Option<String>, Callback<Option<String>>) {
    let (now, render) = (draft(&key), use_force_update());
    let keep = Callback::from(move |text| {
        keep_draft(&key, text);
        render.force_update();
    });
    (now, keep)
}
