//! The texts about saved work.
#![allow(missing_docs, reason = "the words say what they are")]

pub mod work_file;

use lockscope_core::run::MOST_UNNAMED;

// Texts about typed programs that the browser keeps.

pub const DRAFT_NOT_KEPT: &str = "This browser’s storage is blocked, so your text is lost when you leave this page. Copy it first.";
pub const DRAFT_IN_TAB_ONLY: &str = "This browser’s storage is full or blocked, so your text lasts only as long as this tab. Copy it first.";
pub const CHANGED_ELSEWHERE: &str = "Another tab has changed this text.";
pub const VERSION_PASSED: &str = "Passed";
pub const VERSION_UNDATED: &str = "From an earlier visit";
pub const RESTORE_VERSION: &str = "Restore";

pub const USE_AS_ANSWER: &str = "Use this as my answer";
pub const NOT_MY_ANSWER_YET: &str = "It is not your answer yet.";
pub const LINKED_PASS: &str = "You have opened a link, so this program does not count for you yet.";
pub const CHANGED_FROM_LINK: &str = "You have changed the link’s program.";
pub const RESULT_IS_OLD: &str = "This result is for your earlier program.";
pub const PICTURE_IS_OLD: &str = "The picture shows another program, not the one in the editor.";

pub fn earlier_versions(count: usize, has_pass: bool) -> String {
    format!("Earlier versions ({count}){}", if has_pass { ", with your last pass" } else { "" })
}

// Texts for the branch list.

pub const BRANCHES: &str = "Your runs";
pub const ON_SCREEN: &str = "on screen";
pub const NOT_SEEN: &str = "not played to the end";
pub const NAME_IT: &str = "Name";
pub const RENAME: &str = "Rename";
pub const OPEN_BRANCH: &str = "Open";
pub const DELETE: &str = "Delete";
pub const COMPARE: &str = "Compare";
pub const FORGET: &str = "Forget my answers";
pub const FORGOTTEN: &str = "Your answers and task results for this lesson were deleted.";
pub const NO_SUCH_RUN: &str = "this lesson no longer has that run";
pub const LATEST: &str = "Show the latest";

pub fn branch_name(
    title: &str,
    [more, missing]: [&[&str]; 2],
    in_words: &dyn Fn(&str) -> String,
    run_key: &lockscope_core::run::RunKey,
) -> String {
    let mut name = title.to_string();
    let count = more.len();
    match more {
        [] => {}
        [one] => name.push_str(&format!(", with “{}”", in_words(one))),
        [.., last] => name.push_str(&format!(", with {count} changes, last “{}”", in_words(last))),
    }
    // If only an edit's number changed, the name already shows the new value.
    let words = |edit: &str| edit.rsplit_once(' ').map(|e| e.0.to_string());
    let instead = |edit: &&&str| more.iter().any(|other| words(other) == words(edit));
    let without: Vec<&str> = missing.iter().filter(|edit| !instead(edit)).copied().collect();
    match without.as_slice() {
        [] if missing.is_empty() => {}
        [] => name.push_str(", changed"),
        _ if run_key.edits.is_empty() => name.push_str(", without any change"),
        [one] => name.push_str(&format!(", without “{}”", in_words(one))),
        [..] => name.push_str(&format!(", without {} of its changes", without.len())),
    }
    if let Some(seed) = run_key.seed {
        name.push_str(&format!(", seed {seed}"));
    }
    name
}

/// States the retention rule. The list shows it once it is long, well before any branch is evicted.
pub fn branches_kept() -> String {
    format!("The list keeps the latest {MOST_UNNAMED} runs and every run that you name.")
}

pub fn older_branches(count: usize) -> String {
    format!("Show {count} older")
}

/// The message for an import that exceeds the limit on unnamed branches.
pub(crate) fn oldest_go(gone: usize) -> String {
    format!(
        "The list keeps only the latest {MOST_UNNAMED} unnamed runs, so it dropped {gone} older \
         runs. Name a run to keep it."
    )
}

pub fn branch_opened(name: &str) -> String {
    format!("The page now shows “{name}”.")
}

pub fn not_opened(name: &str, why: &str) -> String {
    format!("Lockscope cannot open “{name}” ({why}).")
}

pub fn renamed(name: &str) -> String {
    format!("Renamed to “{name}”.")
}

pub fn deleted(name: &str) -> String {
    format!("Deleted: {name}.")
}

pub fn revived(name: &str) -> String {
    format!("Restored: {name}.")
}

pub fn act_on(act: &str, name: &str) -> String {
    format!("{act}: {name}")
}

// Texts for saved work: its file, and warnings about browser storage.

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
