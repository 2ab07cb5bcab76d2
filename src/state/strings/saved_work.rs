//! Texts for saved work: its file, and warnings about browser storage.

pub const FILES: &str = "Files";
pub const WORK_STAYS: &str = "This browser stores your work but may delete it after a week. \
    For a permanent copy, save your work to a file. You can also open your own lesson or scenario.";
pub const SAVE_WORK: &str = "Save to a file";
pub const WORK_SAVED: &str = "Your work was saved as lockscope-work.json.";
pub const NOT_SAVED: &str = "The browser blocked the download.";
pub const KEEPS_NOTHING: &str = "This browser does not allow saving, so your runs and answers \
    last only until you leave this lesson.";
pub const KEEPS_NO_MORE: &str = "This browser’s storage is full, so new runs and answers last only until you leave this lesson.";
pub const PROGRESS_NOT_KEPT: &str = "This browser cannot store that you have finished the lesson.";
pub const NOT_UTF_8: &str =
    "it is not encoded as UTF-8. Save it again with that encoding, or use the original download";
pub const DISCARD: &str = "Discard it and start over";

pub fn keeps_foreign(why: &str) -> String {
    format!(
        "Lockscope cannot read the work that you saved in this browser ({why}). Lockscope will not overwrite that \
         work, so new runs and answers last only until you leave this lesson."
    )
}

pub fn not_imported(why: &str) -> String {
    format!(
        "The file was not loaded ({why}). The page accepts a JSON file only if it was created with \
         “{SAVE_WORK}”."
    )
}
