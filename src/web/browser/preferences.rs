//! Loads, applies and stores the learner's settings.

use std::cell::Cell;

use lockscope_state::page::settings::{ALL, PageSettings, Setting, THEME};

use super::dom::document;
use super::location::asked;
use super::storage::{local, read_item, write_item};

/// The storage key for the settings.
const SETTINGS_KEY: &str = "lockscope.settings";

thread_local! {
    /// The active settings. The stored copy serves only later visits.
    static SETTINGS: Cell<PageSettings> = Cell::new(PageSettings::default());
    /// Whether browser storage is unavailable.
    static FORGETFUL: Cell<bool> = const { Cell::new(false) };
}

/// The current settings.
pub fn settings() -> PageSettings {
    SETTINGS.get()
}

/// Loads the stored settings. A theme in the URL takes precedence but is not stored.
pub fn load_settings() {
    let kept =
        stored(SETTINGS_KEY).map_or_else(PageSettings::default, |line| PageSettings::parse(&line));
    SETTINGS.set(kept);
    let shown = asked(THEME.key).map_or(kept, |word| kept.with(THEME.key, &word));
    ALL.iter().for_each(|setting| mark(setting, shown));
}

/// Applies a new value, and stores it if the browser allows that.
pub fn change_setting(setting: &Setting, word: &str) {
    let settings = SETTINGS.get().with(setting.key, word);
    SETTINGS.set(settings);
    mark(setting, settings);
    // Another tab may have changed other settings since this one has loaded them.
    let kept = stored(SETTINGS_KEY).map_or(settings, |line| PageSettings::parse(&line));
    let line = kept.with(setting.key, word).line();
    FORGETFUL.set(!write_item(local(), SETTINGS_KEY, Some(&line)));
}

/// Whether the browser refused to store a value, because storage is blocked or full.
pub fn forgets() -> bool {
    FORGETFUL.get()
}

/// Sets an attribute on the root element for the style sheet.
fn mark(setting: &Setting, settings: PageSettings) {
    if let Some(root) = document().and_then(|d| d.document_element()) {
        let _ = root.set_attribute(&format!("data-{}", setting.key), settings.get(setting));
    }
}

/// Reads a value from local storage. Returns `None` if storage is blocked.
fn stored(key: &str) -> Option<String> {
    let storage = local();
    FORGETFUL.set(storage.is_none());
    read_item(storage, key)
}
