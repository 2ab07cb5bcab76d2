//! The actions of the page around the run.
#![allow(missing_docs, reason = "the names say it")]

use super::DialogKind;

/// Shows or hides a notice or a dialog.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PageAction {
    /// Shows and announces a notice.
    Notice(&'static str),
    HideNotice,
    /// Dismisses the notes about the link.
    HideLinkNotes,
    /// Opens a dialog. `None` closes it.
    Dialog(Option<DialogKind>),
}

/// Controls the class view.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PresentAction {
    Enter,
    Leave,
    /// Blanks or restores the screen.
    Blank(bool),
}
