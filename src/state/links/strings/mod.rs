//! The texts about links and sharing.
#![allow(missing_docs, reason = "the words say what they are")]

pub mod share;

use lockscope_lesson::Level;

use crate::strings::level;

// Texts about a lesson's editions.

pub const OPEN_NEWEST: &str = "Open the newest version";
pub const IS_OLDER_VERSION: &str = "This link opens an older version of the lesson.";

pub fn edition(edition: u32) -> String {
    format!("Edition {edition}")
}

pub fn no_edition(title: &str, wanted: u32, newest: u32) -> String {
    format!(
        "This link needs edition {wanted} of “{title}”, which this site does not have. Edition \
         {newest} is the newest one available."
    )
}

// Texts for the share dialog and for copying a link.

pub const EXPORT: &str = "Share";
pub const COPY_LINK: &str = "Copy link";
pub const WHOLE_RUN: &str = "The whole run";
pub const FOR_A_CLASS: &str = "For a class";
pub const COPY_MERMAID: &str = "Copy as Mermaid";
pub const SAVE_SVG: &str = "Download the diagram of all messages (SVG)";
pub const SAVE_JSON: &str = "Download run (JSON)";
pub const SAVE_MARKDOWN: &str = "Download report (Markdown)";
pub const PRINT: &str = "Print the long form";
pub const HAND_OUT: &str = "Hand-out, two pages";
pub const COPY_FRAME: &str = "Copy for a course page";
pub const FRAME_COPIED: &str =
    "Copied. Paste it into the HTML of your course page. Phones need a height of 512 or more.";
pub const FRAME_OF_RUN_COPIED: &str = "Copied. Paste it into the HTML of your course page. The frame opens at this moment of your run.";
pub const FRAME_IS_LOCAL: &str = "Copied, but this address works only on your computer. Put the site’s files on a web server, and copy the frame there.";
pub const LINK_IS_LOCAL: &str = "Copied. This address works only on your computer.";
pub const READ_AS_TEXT: &str = "Read as one page";
pub const TEACHER: &str = "Teacher’s sheet";
pub const COPIED: &str = "Copied.";
pub const NOT_COPIED: &str = "The browser blocked copying. Select this text, and copy it yourself:";
pub const LINK_COPIED: &str = "Link copied.";
pub const LINK_NOT_COPIED: &str = "The browser blocked copying. Press “Share” to see the link.";

pub fn saved_as(name: &str) -> String {
    format!("Saved as {name}.")
}
pub const SAVE_STAGE_SVG: &str = "Download this picture (SVG)";
pub const PICTURE_NOT_SAVED: &str =
    "The browser could not make the picture. Check the connection, and try again.";
pub const COPY_STAGE_FRAME: &str = "Copy embed code for the pictures alone";

// Notices about an opened link that is damaged, outdated or only partly usable.

pub const LINK_TITLE: &str = "About this link";
pub const LINK_DAMAGED: &str = "This link was changed or cut off. The page shows the readable part \
    of the link. If something is missing, ask for the link again.";
pub const EDITS_OF_OTHER_VERSION: &str =
    "The page skipped the link’s edits because they use an unsupported format.";
pub const LESSON_CHANGED: &str =
    "The lesson has changed since this link was made, so this run differs from the shared run.";
pub const BEYOND_THE_END: &str =
    "The link points beyond the end of this run, so the page shows the last step.";

pub fn newer_link(version: u32, known: u32) -> String {
    format!(
        "This link comes from a newer Lockscope release. The link uses format version {version}, \
         but this page supports version {known}. The page shows the readable part of the link. \
         Reload the page to check for an update."
    )
}

pub fn older_link(version: u32, known: u32) -> String {
    format!(
        "This link uses format version {version}, but this page supports version {known}. The page \
         shows the readable part of the link."
    )
}

pub fn other_rules(then: u32, now: u32, same: bool) -> String {
    let so = if same {
        "The changes do not affect this run."
    } else {
        "This run differs from the shared run."
    };
    format!(
        "The simulation’s rules have changed from version {then} to version {now} since this link \
         was made. {so}"
    )
}

pub fn no_task(task: Level) -> String {
    format!("This lesson has no task “{}”, so the page shows the story instead.", level(Some(task)))
}

pub fn no_node(id: &str) -> String {
    format!("This run has no node “{id}”, so the page shows all nodes.")
}

pub fn no_run(name: &str, known: &str) -> String {
    format!("This lesson has no run “{name}”. The available runs are {known}.")
}

pub(crate) fn link_not_run(why: &str) -> String {
    format!("The page did not run this link ({}).", at_most(why, 400))
}

pub fn edit_left_out(edit: &str, why: &str) -> String {
    format!("The page skipped the invalid edit “{}” ({}).", at_most(edit, 120), at_most(why, 400))
}

/// Truncates untrusted text, which may have any length.
fn at_most(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.into(),
    }
}

pub fn edit_unread(number: usize, all: usize, why: &str) -> String {
    format!("The page skipped edit {number} of {all} because that edit is unreadable ({why}).")
}

pub fn too_many_edits(most: usize) -> String {
    format!("A run can have at most {most} edits, so the page skipped the remaining edits.")
}

pub fn parts_unread(parts: &[String]) -> String {
    let mut named: Vec<String> = parts.iter().take(5).map(|p| at_most(p, 40)).collect();
    if parts.len() > 5 {
        named.push("…".into());
    }
    format!("This page does not recognise these parts of the link: {}.", named.join(", "))
}
