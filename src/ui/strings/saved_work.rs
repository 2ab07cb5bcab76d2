//! Texts for saved work: its file, and warnings about browser storage.

pub const FILES: &str = "Files";
pub const WORK_STAYS: &str = "Your work stays in this browser, which may clear it after a week. \
    Save your work to a file to keep it. You can also open a lesson or scenario of your own.";
pub const SAVE_WORK: &str = "Save to a file";
pub const WORK_SAVED: &str = "Saved as lockscope-branches.json.";
pub const NOT_SAVED: &str = "The browser did not allow saving.";
pub const KEEPS_NOTHING: &str = "This browser does not allow saving, so your runs and answers \
    last only until you close the page.";
pub const KEEPS_NO_MORE: &str =
    "This browser’s storage is full, so new runs and answers last only until you close the page.";
pub const NOT_UTF_8: &str =
    "it is not encoded as UTF-8. Save it again with that encoding, or use the original download";
pub const DISCARD: &str = "Discard it and start over";

pub fn keeps_foreign(why: &str) -> String {
    format!(
        "The work saved in this browser cannot be read ({why}). Lockscope leaves it untouched, so \
         new runs and answers last only until you close the page."
    )
}

pub fn not_imported(why: &str) -> String {
    format!("Nothing was loaded: {why}. A JSON file must come from “{SAVE_WORK}”.")
}
