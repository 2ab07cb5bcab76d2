//! The page around the run: settings, dialogs, notices, the keyboard, help and the class view.

pub(crate) mod action;
pub mod announcer;
pub mod client_letters;
pub mod help;
pub mod keyboard;
pub mod layout;
mod notices;
mod presenter;
pub mod settings;
pub(crate) mod strings;

use announcer::Announcement;

/// The open dialog, the notices and the class view.
#[derive(Clone, Debug)]
pub struct Page {
    dialog: Option<DialogKind>,
    link_notes: Vec<String>,
    notice: Option<&'static str>,
    spoken: (u32, Announcement),
    is_presenting: bool,
    is_blank: bool,
}

impl Page {
    pub(crate) fn new(link_notes: Vec<String>, is_presenting: bool) -> Page {
        let spoken = (0, Announcement::Moving);
        Page { dialog: None, link_notes, notice: None, spoken, is_presenting, is_blank: false }
    }

    /// The open dialog.
    pub fn dialog(&self) -> Option<DialogKind> {
        self.dialog
    }

    /// Problems with the opened link, one sentence each.
    pub fn link_notes(&self) -> &[String] {
        &self.link_notes
    }

    /// A short-lived visible notice.
    pub fn notice(&self) -> Option<&'static str> {
        self.notice
    }

    /// The latest screen reader announcement. The counter distinguishes identical announcements.
    pub fn spoken(&self) -> &(u32, Announcement) {
        &self.spoken
    }

    /// Whether the class view is on.
    pub fn is_presenting(&self) -> bool {
        self.is_presenting
    }

    /// Whether the teacher has blanked the screen.
    pub fn is_blank(&self) -> bool {
        self.is_blank
    }

    pub(crate) fn set_dialog(&mut self, dialog: Option<DialogKind>) {
        self.dialog = dialog;
    }

    pub(crate) fn add_link_note(&mut self, note: String) {
        self.link_notes.push(note);
    }
}

/// A dialog.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DialogKind {
    /// The fault menu for the selected node, with an optional default fault.
    Fault(Option<Act>),
    /// Jumps to a step by its number.
    GoToStep,
    /// Copies the link, and exports the run.
    Share,
    /// Lists the keys, explains the picture, and changes the settings.
    Help,

    /// Builds the sandbox's run from five answers.
    Incident,
    /// Varies a value of the run on screen over many runs.
    Sweep,
    /// Lets the adversary try one pause on the variant with this index.
    EveryPause(usize),
    /// Lets the adversary attack the run on screen.
    Adversary,
}

/// The fault that Enter injects in the fault menu.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Act {
    /// Pauses the node.
    Pause,
    /// Crashes or restarts the node.
    Crash,
    /// Cuts or heals a link.
    Cut,
    /// Sets the node's clock.
    Clock,
}
