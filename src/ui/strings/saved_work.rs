//! Texts for saved work: its file, and warnings about browser storage.

pub const FILES: &str = "Files";
pub const WORK_STAYS: &str = "Your work stays in this browser, which may clear it after a week. A file keeps it. \
     You can also open a lesson or scenario of your own.";
pub const SAVE_WORK: &str = "Save to a file";
pub const WORK_SAVED: &str = "Saved as lockscope-branches.json.";
pub const NOT_SAVED: &str = "The browser did not allow saving.";
pub const KEEPS_NOTHING: &str = "This browser keeps nothing here: your runs and answers last until you close \
     the page.";
pub const KEEPS_NO_MORE: &str = "There is no more room in this browser’s storage: new runs and answers last \
     until you close the page.";
pub const NOT_UTF_8: &str = "its letters are not stored as UTF-8. Save it again with that encoding, or take the file as \
     it was downloaded";
pub const DISCARD: &str = "Discard it and begin anew";

pub fn keeps_foreign(why: &str) -> String {
    format!(
        "What is stored in this browser under Lockscope’s name cannot be read ({why}). It is left as it \
         is, and new runs and answers last until you close the page."
    )
}

pub fn not_imported(why: &str) -> String {
    format!("Nothing was loaded: {why}. A JSON file must come from “{SAVE_WORK}”.")
}
