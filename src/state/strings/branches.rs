//! Texts for the branch list.

use lockscope_core::run::MOST_UNNAMED;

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
    more: &[&str],
    missing: &[&str],
    empty: bool,
    seed: Option<u64>,
) -> String {
    let mut name = title.to_string();
    let count = more.len();
    match more {
        [] => {}
        [one] => name.push_str(&format!(", with: {one}")),
        [.., last] => name.push_str(&format!(", with {count} edits, last: {last}")),
    }
    // If only an edit's number changed, the name already shows the new value.
    let words = |edit: &str| edit.rsplit_once(' ').map(|e| e.0.to_string());
    let instead = |edit: &&&str| more.iter().any(|other| words(other) == words(edit));
    let without: Vec<&str> = missing.iter().filter(|edit| !instead(edit)).copied().collect();
    match without.as_slice() {
        [] if missing.is_empty() => {}
        [] => name.push_str(", changed"),
        _ if empty => name.push_str(", with no edits"),
        [one] => name.push_str(&format!(", without: {one}")),
        [..] => name.push_str(&format!(", without {} of its edits", without.len())),
    }
    if let Some(seed) = seed {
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

/// The count of the learner's branches, as a suffix for the collapsed section's heading.
pub fn made(count: usize) -> String {
    if count == 0 { String::new() } else { format!(" · {count}") }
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
