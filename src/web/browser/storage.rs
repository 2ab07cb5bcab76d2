//! Persists a learner's work in local storage. Loads when a lesson opens, saves after changes, and
//! merges writes from other tabs.
//!
//! The page writes when the run is not playing, and when the tab is hidden or left. It leaves
//! unreadable data untouched, and tells the learner.
//!
//! The code that reads and writes the work is in a chunk, which `view/saved_work_chunk.rs` loads.
//!
//! A page writes for the student with whom it has loaded, and reloads when another tab switches.
//! A history entry names its student, and drops its run if that is not the current one.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockscope_state::action::WorkAction;
use lockscope_state::saved_work::other_edition::EditionBranch;
use lockscope_state::saved_work::store::{
    KEY, OLD_KEY, SavedStore, StorageStatus, TextStorage, import_summary,
};
use lockscope_state::saved_work::work_file::{self, Opened};
use lockscope_state::{Action, State, strings};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use yew::{Callback, hook, use_effect_with};

use super::dispatch::{Dispatcher, Shared, StateProps};
use super::{listen_to_window, pending};
use crate::browser;

/// The delay before saving a change, in milliseconds.
const WAITS: u32 = 150;
/// The session storage key for the tab's id.
const TAB_KEY: &str = "lockscope.tab";

/// It has no timer while the run plays or a drag lasts.
type PendingWrite = (Option<Timeout>, Callback<()>);

/// The functions that read and write saved work.
pub struct Saving {
    /// Loads the lesson's saved work into the state.
    pub recall: fn(State) -> State,
    write: fn(&State, &Dispatcher),
    take_over: fn(&str, &Dispatcher),
}

impl Saving {
    /// Only the saved-work chunk may refer to this constant. Any other reference would make every
    /// lesson download the code.
    pub const CODE: Saving = Saving { recall, write, take_over };
}

/// Passes [`Saving`] to a callback: immediately if its chunk is loaded, and otherwise after the
/// download. If the download fails, the callback is not called.
pub type WithSaving = fn(Callback<&'static Saving>);

thread_local! {
    /// The in-memory copy of the learner's work.
    static STORE: RefCell<SavedStore> = RefCell::default();
    /// This tab's id, and its id before the last reload.
    static TABS: Cell<[u64; 2]> = const { Cell::new([0, 0]) };
    static NEXT: RefCell<Option<PendingWrite>> = const { RefCell::new(None) };
}

#[wasm_bindgen]
extern "C" {
    /// The current student's part of a browser storage. `static/storage.js` makes its keys.
    pub type Storage;

    #[wasm_bindgen(catch, js_namespace = lockscope, js_name = siteStorage)]
    fn site_storage(kind: &str) -> Result<Storage, JsValue>;

    /// Whether the browser keeps a small value now.
    #[wasm_bindgen(js_namespace = lockscope, js_name = canStore)]
    pub fn can_store() -> bool;

    #[wasm_bindgen(catch, method, js_name = getItem)]
    pub fn get_item(this: &Storage, key: &str) -> Result<Option<String>, JsValue>;

    #[wasm_bindgen(catch, method, js_name = setItem)]
    pub fn set_item(this: &Storage, key: &str, value: &str) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method, js_name = removeItem)]
    pub fn remove_item(this: &Storage, key: &str) -> Result<(), JsValue>;

    /// One key to a line. A key may repeat.
    #[wasm_bindgen(catch, method)]
    fn keys(this: &Storage) -> Result<String, JsValue>;
}

/// What the browser keeps for later visits, unless it is blocked.
pub fn local() -> Option<Storage> {
    site_storage("local").ok()
}

/// What the browser keeps until the tab closes, unless it is blocked.
pub fn session() -> Option<Storage> {
    site_storage("session").ok()
}

/// Reads a value. Blocked storage has none.
pub(super) fn read_item(storage: Option<Storage>, key: &str) -> Option<String> {
    storage?.get_item(key).ok()?
}

/// Stores a value, or with `None` removes it. Returns whether that succeeded.
pub(super) fn write_item(storage: Option<Storage>, key: &str, text: Option<&str>) -> bool {
    storage.is_some_and(|storage| match text {
        Some(text) => storage.set_item(key, text).is_ok(),
        None => storage.remove_item(key).is_ok(),
    })
}

/// Local storage. Blocked storage reads as empty and refuses writes.
struct LocalStorage(Option<Storage>);

impl TextStorage for LocalStorage {
    fn names(&self) -> Vec<String> {
        let Some(storage) = &self.0 else { return Vec::new() };
        storage.keys().unwrap_or_default().lines().map(String::from).collect()
    }

    fn get(&self, name: &str) -> Option<String> {
        self.0.as_ref()?.get_item(name).ok()?
    }

    fn set(&self, name: &str, text: &str) -> bool {
        self.0.as_ref().is_some_and(|storage| storage.set_item(name, text).is_ok())
    }

    fn remove(&self, name: &str) {
        if let Some(storage) = &self.0 {
            let _ = storage.remove_item(name);
        }
    }
}

fn with_store<T>(call: impl FnOnce(&mut SavedStore, &LocalStorage) -> T) -> T {
    let local = LocalStorage(local());
    STORE.with_borrow_mut(|store| call(store, &local))
}

/// The warning about unsaved work, if any. The flag says whether discarding unreadable data would
/// help.
pub fn keeping() -> Option<(String, bool)> {
    with_store(|store, local| match &store.keeping {
        StorageStatus::All => None,
        StorageStatus::NoMore if local.0.is_none() => Some((strings::KEEPS_NOTHING.into(), false)),
        StorageStatus::NoMore => Some((strings::KEEPS_NO_MORE.into(), false)),
        StorageStatus::Foreign(why) => Some((strings::keeps_foreign(why), true)),
    })
}

/// Whether this browser holds saved work, of any lesson or edition.
pub fn has_work() -> bool {
    with_store(|_, local| local.names().iter().any(|name| name == OLD_KEY || name.starts_with(KEY)))
}

/// This tab's id, and its id before the last reload.
pub fn tabs() -> [u64; 2] {
    let [now, before] = TABS.get();
    if now != 0 {
        return [now, before];
    }
    let was = read_item(session(), TAB_KEY).and_then(|text| text.parse().ok()).unwrap_or(0);
    // Always create a new id, so that a duplicated tab differs from its original.
    let new = (js_sys::Math::random() * 9_007_199_254_740_991.0) as u64 + 1;
    write_item(session(), TAB_KEY, Some(&new.to_string()));
    TABS.set([new, was]);
    [new, was]
}

fn recall(state: State) -> State {
    let kept = with_store(|store, local| store.recall(local, &state.saved_key()));
    state.recall(kept, &tabs())
}

/// Passes what another tab has saved to the page.
fn take_over(key: &str, to: &Dispatcher) {
    let kept = with_store(|store, local| store.recall(local, key));
    to.dispatch(Action::Work(WorkAction::TakeOver(Rc::new(kept))));
}

/// Merges the state's work into storage, and passes other tabs' changes to the page.
fn write(state: &State, to: &Dispatcher) {
    let (was, kept) = (keeping(), state.to_keep(tabs()[0]));
    let all = with_store(|store, local| {
        let dated =
            store.with_dated_answers(&state.saved_key(), kept.clone(), js_sys::Date::now() as u64);
        store.keep(local, &state.saved_key(), &dated)
    });
    // Also dispatch when the storage status changes, so that the page shows the warning.
    if all != kept || keeping() != was {
        to.dispatch(Action::Work(WorkAction::TakeOver(Rc::new(all))));
    }
}

fn flush() {
    if let Some((timer, write)) = NEXT.take() {
        drop(timer);
        write.emit(());
    }
}

/// Saves changes, and merges changes from other tabs.
#[hook]
pub fn use_store(state: &Shared<State>, to: &Dispatcher, with_saving: WithSaving) {
    let (now, sender) = (state.clone(), to.clone());
    let rests = !state.playback().playing && state.current.editing().drag.is_none();
    use_effect_with((rests, state.work.keeps()), move |&(rests, keeps)| {
        if keeps > 0 {
            let write = Callback::from(move |saving: &Saving| (saving.write)(&now, &sender));
            let write = Callback::from(move |()| with_saving(write.clone()));
            NEXT.set(Some((rests.then(|| pending::after("saving", WAITS, flush)), write)));
        }
    });
    let latest = state.clone();
    let sender = to.clone();
    use_effect_with((), move |()| {
        let id = latest.saved_key();
        let take_over =
            Callback::from(move |saving: &Saving| (saving.take_over)(&latest.saved_key(), &sender));
        let hear = move |event: web_sys::Event| {
            let key = js_sys::Reflect::get(&event, &"key".into()).ok().and_then(|k| k.as_string());
            // The key may be another site's. Reading this site's work again does no harm.
            if key
                .is_some_and(|key| key.ends_with(OLD_KEY) || key.ends_with(&*format!("{KEY}{id}")))
            {
                with_saving(take_over.clone());
            }
        };
        // A phone may end a hidden tab without any further event.
        let leaving =
            ["pagehide", "visibilitychange"].map(|name| listen_to_window(name, |_| flush()));
        let listeners = (listen_to_window("storage", hear), leaving);
        move || {
            flush();
            drop(listeners);
        }
    });
}

/// Offers all saved work as a download, and says how that went. `open` is the open lesson, if any.
pub fn save_file(open: Option<&State>) -> &'static str {
    flush();
    let file = with_store(|store, local| {
        if let Some(state) = open {
            store.keep(local, &state.saved_key(), &state.to_keep(tabs()[0]));
        }
        work_file::write(store, local)
    });
    if browser::save("lockscope-work.json", "application/json", &file) {
        strings::WORK_SAVED
    } else {
        strings::NOT_SAVED
    }
}

/// Imports a file of saved work, and describes the result. `page` is the open lesson, if any.
pub fn import(bytes: &[u8], page: Option<&StateProps>) -> String {
    flush();
    let key = page.map(|page| page.state.saved_key()).unwrap_or_default();
    if let Some(page) = page {
        // The current run counts as saved work, even before its first change.
        write(&page.state, &page.to);
    }
    let came = with_store(|store, local| work_file::open(store, local, bytes));
    if let Some(page) = page {
        take_over(&key, &page.to);
    }
    came.map_or_else(|refusal| refusal, |opened| summary(&opened, &key))
}

/// Tells the learner what opening a file of work has added.
fn summary(opened: &Opened, open_lesson: &str) -> String {
    use strings::work_file::{BOTH_KEPT, LOADED, NO_ROOM, PROGRESS_ADDED};
    let runs = import_summary(&opened.runs, open_lesson, keeping().is_none());
    let has_only_others = opened.runs.is_empty() && (opened.has_news || !opened.is_stored);
    let sentences = [
        Some(if has_only_others { LOADED } else { &runs }),
        (opened.has_news && opened.is_stored).then_some(PROGRESS_ADDED),
        (opened.conflicts > 0).then_some(BOTH_KEPT),
        (!opened.is_stored).then_some(NO_ROOM),
    ];
    Vec::from_iter(sentences.into_iter().flatten()).join(" ")
}

/// The branches in the other editions of the lesson with this key.
pub fn other_editions(key: &str) -> Vec<EditionBranch> {
    with_store(|store, local| store.other_editions(local, key))
}

/// Deletes unreadable stored data, then saves again.
pub fn discard(state: &State, to: &Dispatcher) {
    with_store(|store, local| store.discard(local));
    write(state, to);
    // Trigger a render to remove the warning.
    to.dispatch(Action::Work(WorkAction::TakeOver(Rc::default())));
}
