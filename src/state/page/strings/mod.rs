//! The texts of the page around the run.
#![allow(missing_docs, reason = "the words say what they are")]

pub mod frame;

// The text that all dialogs share.

pub const CLOSE: &str = "Close";

// Texts for the page header and the tab's title.

/// The product name.
pub const NAME: &str = "Lockscope";
pub const OPEN_SHARE: &str = "Share";
pub const PRESENT: &str = "Present";
pub const LEAVE: &str = "Stop presenting";
pub const WORKBENCH_SWITCH: &str = "Workbench";
pub const END_BLANK: &str = "Show the lesson again";

pub fn page_title(lesson: &str) -> String {
    format!("{lesson} · {NAME}")
}

// Texts for the help dialog: its headings and the keys.

pub const HELP: &str = "Help and settings";
pub const PRESSES_TITLE: &str = "What you can press";
pub const PRESSES: &[(&str, &str)] = &[
    ("Pause or Wake", "on a client’s card, or its head in the sequence diagram"),
    (
        "A row of the sequence diagram",
        "to pause its client there, or to delay or lose its request or reply",
    ),
    ("A word with a dotted line", "to see what it means"),
    ("A node’s name", "to crash it, cut its links, or let its clock jump"),
    ("Partition", "to cut some nodes off, or to cut one wire"),
    ("A message", "to hold it back, and then deliver or lose it"),
];
/// The keyboard shortcuts and their descriptions.
pub const KEYS: &[(&str, &str)] = &[
    ("Space", "press the main button"),
    ("Page down and Page up", "next and previous part"),
    ("→ and ←", "next and previous step"),
    ("Shift with → or ←", "next and previous decision"),
    ("Ctrl (⌥ on a Mac) with → or ←", "next and previous part of the story"),
    ("Home and End", "start and end of the run"),
    ("In the cluster: the arrow keys", "move between its clients, servers, wires and messages"),
    ("In the sequence diagram: ↑ and ↓", "move between its rows; Enter offers a row’s faults"),
    ("On an edge of a pause: ↓ and ↑", "0.1 s later or earlier; with Shift 1 s, with Alt 1 ms"),
    ("Ctrl or ⌘ with Z, and with Shift", "undo and redo your changes to the run"),
    ("Esc", "close a dialog, clear the selection, or see everything again"),
];
/// The single-character shortcuts.
pub const LETTER_KEYS: &[(&str, &str)] = &[
    ("1 to 4", "answer an open question"),
    ("K", "play or stop the run"),
    ("G", "go to a step by its number"),
    (", and .", "slower and faster"),
    ("I", "add a fault at this moment"),
    ("E", "change the duration of the first pause"),
    ("P, C, X, T", "pause, kill or cut the selected lane, or set its clock"),
    ("F", "switch the first fix on or off"),
    ("V", "switch between the cluster and the sequence diagram"),
    ("L", "copy the link to this moment"),
    ("?", "this help"),
];
pub const WORKBENCH_KEYS_TITLE: &str = "With the workbench open";
pub const WORKBENCH_KEYS: &[(&str, &str)] = &[
    ("Page down and Page up", "scroll"),
    ("1, 2, 3, 4", "go to the log, the picture, the program, or what each node knows"),
    ("[ and ]", "select the previous and the next lane"),
    ("W", "show or hide why the selected event happened"),
    ("S", "switch to the selected node’s view and back"),
];
pub const PRESENT_KEYS_TITLE: &str = "While you present";
pub const PRESENT_KEYS: &[(&str, &str)] = &[
    ("→ and ←", "next and previous part; with Shift, step"),
    (". or B", "blank the screen until you press any key"),
    ("Esc", "stop presenting"),
];
pub const KEYS_TITLE: &str = "Keys";
pub const KEYS_NOTE: &str = "The shortcuts work in lessons, cases and the sandbox, except in a \
    text field. Space and Enter press the focused button.";
pub const HOW_TO_READ: &str = "How to read the picture";

// Texts for loading a lesson.

pub const LOADING: &str = "Loading…";
pub const SYSTEM_NOT_LOADED: &str =
    "The servers of this lesson could not be loaded. Check the connection, or reload the page.";
pub const WORKBENCH_NOT_LOADED: &str =
    "The tools could not be loaded. Check the connection, or reload the page.";
pub const TRY_AGAIN: &str = "Try again";
pub const ALL_LESSONS: &str = "Back to the course";
pub const NO_VARIANT: &str = "the lesson has no variant to run";

pub fn not_loaded(what: &str, why: &str) -> String {
    format!("{what} could not be loaded: {why}.")
}

pub fn not_readable(what: &str, why: &str) -> String {
    format!("{what} was loaded, but it cannot be read: {why}.")
}

pub fn not_runnable(title: &str, why: &str) -> String {
    format!("“{title}” cannot run: {why}.")
}

pub fn lesson(id: &str) -> String {
    format!("The lesson “{id}”")
}

// Texts for the settings in the help dialog.

pub const SETTINGS: &str = "Settings";

pub const LETTERS: &str = "Single-letter keys";
pub const FORGETS: &str =
    "This browser does not allow saving, so settings last only until you leave this lesson.";
