//! Texts for the edit list, its time fields and the drag handles.

use lockscope_core::run::EditNumber;
use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

pub const EDITS: &str = "Faults";
pub const NO_EDITS: &str = "This run has no faults.";
pub const NO_OCCASION: &str = "This edit never takes effect.";
pub const ADD_EDIT: &str = "Add edits, separated by “;” or lines";
pub const ADD: &str = "Add";
pub const EDIT_EXAMPLE: &str = "at 3s pause client-a for 12s";
pub const EMPTY_EDIT: &str =
    "character 1: found nothing, expected an edit such as `at 3s pause client-a for 12s`";
pub const EDITS_AS_TEXT: &str = "This run as text";
pub const LESSON_RUNS: &str = "Runs of this lesson";
pub const DRAW_SEED: &str = "Try another seed";
pub const LESSON_SEED: &str = "Back to the lesson’s seed";
pub const UNDO: &str = "Undo";
pub const REDO: &str = "Redo";
pub const UNDONE: &str = "Undone. The page shows the previous run again.";
pub const REDONE: &str = "Redone.";
pub const EDITS_FULL: &str = "A run can have at most 200 edits, so remove an edit first.";
pub const DRAG: &str = "drag to change";

/// The one-word name of an edit's time value.
pub fn number_word(span: EditNumber) -> &'static str {
    match span {
        EditNumber::Moment => "Start",
        EditNumber::Length => "Length",
        EditNumber::Value => "Value",
    }
}

/// The label of a time value: `Length of the pause of Client A`.
pub fn number(span: EditNumber, thing: &str) -> String {
    format!("{} of {thing}", number_word(span))
}

/// The accessible name of a time field.
pub fn in_seconds(label: &str) -> String {
    format!("{label}, seconds")
}

pub fn less(label: &str) -> String {
    format!("{label}: 0.1 s less")
}

pub fn more(label: &str) -> String {
    format!("{label}: 0.1 s more")
}

pub const FIELD_HINT: &str = "Type a number, or drag sideways";
pub const BAD_COUNT: &str = "Enter a whole number.";
pub const VALUE_REFUSED: &str = "The run cannot use this value.";

pub fn bad_seconds(takes_zero: bool) -> &'static str {
    if takes_zero {
        "Enter a value from 0 to 600 seconds."
    } else {
        "Enter a value from 0.001 to 600 seconds."
    }
}

/// A setting's key as words: `lease TTL`.
pub fn setting_label(key: &str) -> String {
    key.replace(".ttl", " TTL").replace(['.', '_'], " ")
}

/// The label beside the end of a pause during a drag.
pub fn paused_for(length: Micros) -> String {
    format!("paused {}", narrate::span(length))
}

/// The label beside the start of a pause during a drag.
pub fn starts_at(at: Micros) -> String {
    format!("from {}", narrate::moment(at))
}

/// The accessible name of a drag handle.
pub fn drag_handle(label: &str, value: Micros) -> String {
    format!("{label}: {}. Drag, or use the arrow keys.", narrate::span(value))
}

pub fn at_character(character: usize, message: &str) -> String {
    format!("character {character}: {message}")
}

pub fn removed(edit: &str) -> String {
    format!("Removed: {edit}")
}

pub fn remove(edit: &str) -> String {
    format!("Remove: {edit}")
}

/// `first` is the sentence of the first of `count` edits. `unused` means that one never triggers.
pub fn edits_added(first: &str, count: usize, unused: bool) -> String {
    match (count, unused) {
        (1, false) => format!("Added: {first}"),
        (1, true) => format!("Added: {first} {NO_OCCASION}"),
        (_, false) => format!("Added: {count} edits."),
        (_, true) => format!("Added: {count} edits. Not every edit takes effect in this run."),
    }
}

pub fn in_line(line: usize, message: &str) -> String {
    format!("line {line}, {message}")
}

pub fn ttl_name(key: &str) -> &'static str {
    if key.ends_with(".ttl") { "TTL" } else { "Session timeout" }
}

pub fn ttl_set(key: &str, ttl: Micros) -> String {
    format!("{}: {}.", ttl_name(key), narrate::span(ttl))
}

pub fn seed_is(seed: u64) -> String {
    format!("Seed {seed}")
}

pub fn switched(title: &str, on: bool) -> String {
    format!("{title}: {}.", if on { "on" } else { "off" })
}

pub const FIND_SHORTEST_PAUSE: &str = "Find the shortest pause that corrupts";
pub const FIND: &str = "Find the shortest length that corrupts";
