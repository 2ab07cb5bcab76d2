//! User interface strings for branches, saved work, comparison and exhaustive search.

use crate::run::MOST_UNNAMED;
use crate::ui::state::saved_store::Imported;

// Branches.

pub const BRANCHES: &str = "Branches";
pub const ON_SCREEN: &str = "on screen";
pub const NOT_SEEN: &str = "not seen to its end";
pub const NAME_IT: &str = "Name";
pub const RENAME: &str = "Rename";
pub const DELETE: &str = "Delete";
pub const COMPARE: &str = "Compare";
pub const FORGET: &str = "Forget my answers";
pub const FORGOTTEN: &str = "Your predictions and tasks of this lesson are forgotten.";
pub const NO_SUCH_RUN: &str = "this lesson has no such run any more";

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
        _ if empty => name.push_str(", with nothing done to it"),
        [one] => name.push_str(&format!(", without: {one}")),
        [..] => name.push_str(&format!(", without {} of its edits", without.len())),
    }
    if let Some(seed) = seed {
        name.push_str(&format!(", seed {seed}"));
    }
    name
}

/// States the retention rule. The list shows it from the start, before any branch is evicted.
pub fn branches_kept() -> String {
    format!("the latest {MOST_UNNAMED} runs, and all that you name")
}

pub const LATEST: &str = "Show the latest";

pub fn older_branches(count: usize) -> String {
    format!("Show {count} older")
}

/// The message for an import that exceeds the limit on unnamed branches.
fn oldest_go(gone: usize) -> String {
    format!(
        "Of the branches without a name, the latest {MOST_UNNAMED} are kept, so {gone} older ones are not here. A \
         name keeps a branch."
    )
}

pub fn branch_opened(name: &str) -> String {
    format!("On screen: {name}.")
}

/// The count of the learner's branches, as a suffix for the collapsed section's heading.
pub fn made(count: usize) -> String {
    if count == 0 { String::new() } else { format!(" · {count}") }
}

pub fn not_opened(name: &str, why: &str) -> String {
    format!("“{name}” cannot be put on screen: {why}.")
}

pub fn renamed(name: &str) -> String {
    format!("Called “{name}”.")
}

pub fn deleted(name: &str) -> String {
    format!("Deleted: {name}.")
}

pub fn revived(name: &str) -> String {
    format!("Back again: {name}.")
}

pub fn act_on(act: &str, name: &str) -> String {
    format!("{act}: {name}")
}

// Browser storage.

pub const KEEPS_NOTHING: &str = "This browser keeps nothing here: your runs and answers last until you close \
     the page.";
pub const KEEPS_NO_MORE: &str = "There is no more room in this browser’s storage: new runs and answers last \
     until you close the page.";
pub const SAVE_WORK: &str = "Save to a file";
pub const LOAD_WORK: &str = "Load a file";
pub const WORK_SAVED: &str = "Saved as lockscope-branches.json.";
pub const NOT_SAVED: &str = "The browser did not allow saving.";
pub const YOUR_WORK: &str = "Your work";
pub const WORK_STAYS: &str = "Branches, undo, predictions and tasks go nowhere. They stay in this browser until it \
     clears them; Safari does so after a week without a visit. A file holds the work of all lessons; loading one adds \
     to what is here.";
pub const UNREADABLE: &str = "the browser could not read the file";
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
    format!(
        "Nothing was loaded: {why}. “{LOAD_WORK}” reads what “{SAVE_WORK}” has written, such as lockscope-branches.json."
    )
}

/// Summarises an import by lesson. `here` is the open lesson. `lasts` says whether the browser
/// stored the result.
pub fn imported(came: &[Imported], here: &str, lasts: bool) -> String {
    let branches = |n: usize| if n == 1 { "one branch".into() } else { format!("{n} branches") };
    let there = |came: &Imported| match came.lesson == here {
        true => format!("{} in this lesson, under “{}”", branches(came.new), super::RUNS),
        false => format!("{} in the lesson “{}”", branches(came.new), came.lesson),
    };
    if came.is_empty() {
        return "Loaded. Nothing in it was new.".into();
    }
    let gone: usize = came.iter().map(|c| c.gone).sum();
    let room = if gone == 0 { String::new() } else { format!(" {}", oldest_go(gone)) };
    let end = if lasts {
        ""
    } else {
        " This browser does not keep them: they last until you close the page."
    };
    format!("Loaded: {}.{room}{end}", came.iter().map(there).collect::<Vec<_>>().join("; "))
}

// Two runs compared.

pub const HERE_AND_THERE: [&str; 2] = ["here", "There"];
pub const WITH_AND_WITHOUT: [&str; 2] = ["with it", "Without it"];
pub const COMPARED: &str = "Two runs compared";
pub const ON: &str = "On";
pub const OFF: &str = "Off";
pub const FIGURES_DIFFER: &str = "Figures that differ";
pub const NO_FIGURE_DIFFERS: &str = "No figure of the verdict differs.";
pub const FIGURE: &str = "Figure";
pub const ABOVE_EQUAL: &str = "Both pictures have one scale and begin shortly before the first difference, which is marked. \
     Verdicts and figures are those of the whole runs.";
pub const PICTURE: &str = "Picture";
pub const OPEN_OTHER: &str = "Open this run";

pub fn compare_on_and_off(title: &str) -> String {
    format!("{COMPARE} on and off: {title}")
}

pub fn cannot_compare(why: &str) -> String {
    format!("That run cannot be computed any more: {why}.")
}

pub const PROVE_TITLE: &str = "Proof in the small";
pub const PROVE: &str = "Try every pause";
pub const PROVE_ABOUT: &str = "Once before every instruction, with every length that changes an order. Which of them do harm?";
pub const PROVE_STOP: &str = "Stop";
pub const PROVE_AGAIN: &str = "Try again";
pub const PROVE_ON: &str = "Go on";
/// The notice after opening a harmful schedule.
pub const HARM_OPENED: &str =
    "A schedule that does harm is on screen, at its harm. Undo brings back what was there.";
pub const PROVE_BOUNDS: &str = "What was tried";
pub const PROVE_CAPTION: &str = "Schedules that do harm, by what the resource checks";
pub const CHECKED: &str = "Checked";
pub const DO_HARM: &str = "Do harm; open the first of a kind";
pub const KINDS_OF_HARM: [&str; 5] =
    ["corruption", "lost update", "torn section", "invariant broken", "duplicate work"];
pub const TOKEN_IS_NOT_ALL: &str = "A token is checked, and some still do harm. The check compares the writes of two \
     holders: it sees no reads, and it does not keep the writes of one section together.";

/// A check's name in the table.
pub fn check_word(check: &str) -> String {
    if check == "none" { "nothing".into() } else { check.into() }
}

/// `33 of 105`.
pub fn of(count: usize, all: usize) -> String {
    format!("{count} of {all}")
}

/// The button that opens the first run with that kind of harm.
pub fn open_harm(kind: &str, count: usize, edits: &[String]) -> String {
    format!("{kind} {count}: open the first, {}", edits.join(", "))
}

/// The button for harm that also occurs without a pause. The button opens that run.
pub fn open_without_pause(kind: &str, count: usize) -> String {
    format!("{kind} {count}, and without a pause too: open the run without one")
}

/// The progress text while the search collects durations.
pub fn counting(done: usize, all: usize) -> String {
    format!("Looking for the lengths that change an order: {done} of {all} instructions.")
}

/// The progress text while the search tries schedules.
pub fn trying(done: usize, all: usize) -> String {
    format!("Trying: {done} of {all} schedules.")
}

/// The text for a search stopped before it had counted the schedules.
pub fn stopped_counting(done: usize, all: usize) -> String {
    format!("Stopped after {done} of {all} instructions. Nothing has been tried yet.")
}

/// The text for a search stopped while trying schedules.
pub fn stopped_trying(done: usize, all: usize) -> String {
    format!("Stopped after {done} of {all} schedules. The figures are about those.")
}

/// The text for a finished search. Zero schedules means that the runs were too long.
pub fn all_tried(schedules: usize, runs: u64) -> String {
    if schedules == 0 {
        return "Nothing was tried: runs of this scenario have more steps than this search takes. Pauses \
                of your own can still be tried, one by one."
            .into();
    }
    format!("All {schedules} schedules are tried, in {runs} runs.")
}
