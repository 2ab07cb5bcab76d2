//! The texts about the run on screen and its edits.
#![allow(missing_docs, reason = "the words say what they are")]

use lockscope_core::run::EditNumber;
use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

// Texts for the edit list, its time fields and the drag handles.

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

pub fn bad_seconds(least: Micros, most: Micros) -> String {
    let [least, most] = [least, most].map(super::number_field::in_seconds);
    format!("Enter a value from {least} to {most} seconds.")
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

// Texts for the fault menu. The texts of each fault are in `core/run/fault_table.rs`.

pub const ADD_FAULT: &str = "Add a fault";
pub const OWN_FAULT_AT: &str = "Starts at (s)";
pub const LENGTH: &str = "Lasts (s)";
pub const MORE_FAULTS: &str = "More faults";
pub const FEWER_FAULTS: &str = "Fewer faults";
pub const TWO_SIDES: &str = "two sides…";
pub const NOBODY_LEFT: &str = "The other side needs at least one node.";
pub const NO_MESSAGE: &str = "No more messages are sent in that direction.";
pub const BAD_LENGTH: &str = "Enter a duration from 0.001 to 600 seconds, such as 12 or 0.5.";
pub const WHICH: &str = "Who";
pub const ITS_NEXT: &str = "Pause at its next";
pub const STOP_IT: &str = "Pause it";
pub const LET_IT_DIE: &str = "Crash it";
pub const OTHER_FAULTS: &str = "Other faults";
pub const ITS_CLOCKS: &str = "Its clocks";
pub const ONE_TASK: &str = "Only its task";
pub const SPEED_OF_CLOCKS: &str = "Clock speed";
pub const WAY_TO: &str = "Its network link to";
pub const DOWN: &str = "This node is down.";
pub const PROGRAM_OVER: &str = "This node has finished its program.";

pub fn stopped_until(moment: &str) -> String {
    format!("This node is already paused until {moment}.")
}

pub fn together_with(label: &str) -> String {
    format!("Nodes on the same side as {label}")
}

/// Lists the kinds of fault that a lesson offers.
pub fn offered(kinds: &str) -> String {
    format!("This lesson offers: {kinds}.")
}

pub fn bad_moment(latest: &str) -> String {
    format!("Enter a time from 0 to {latest} seconds.")
}

/// A template for the suggested pause.
pub fn pause_before(instruction: &str) -> String {
    format!("Pause {{node}} just before its {instruction}, for {{span}}")
}

// Texts for opening one's own file.

pub const OPEN_FILE: &str = "Open a file…";
pub const NO_READER: &str = "the reader for lesson files failed to load or stopped working. Check \
    the connection and try again";
pub const UNREADABLE: &str = "the browser could not read the file";

pub fn reading(name: &str) -> String {
    format!("Checking {name}…")
}

pub fn too_large(most_mib: u32) -> String {
    format!("the file is larger than {most_mib} MiB. Lessons, runs and saved work are smaller")
}

pub fn file_not_opened(name: &str, why: &str) -> String {
    format!("{name} was not opened: {why}.")
}

pub fn file_has_errors(name: &str) -> String {
    format!("{name} was not opened. Fix the errors, then open the file again.")
}

pub fn needs_file(id: &str) -> String {
    format!("This link needs the file for “{id}”. Open the file here, or ask the sender for it.")
}

pub fn from_file(name: &str, problems: usize) -> String {
    match problems {
        0 => format!("From your file {name}."),
        1 => format!("Your file {name} has 1 problem"),
        _ => format!("Your file {name} has {problems} problems"),
    }
}
