//! Notices about an opened link that is damaged, outdated or only partly usable.

use super::tasks::level;
use crate::lesson::Level;

pub const LINK_TITLE: &str = "About this link";
pub const LINK_DAMAGED: &str = "This link was changed or cut off on its way. Here is what could be read of it; \
     ask for the link again if something is missing.";
pub const EDITS_OF_OTHER_VERSION: &str =
    "What it does to the run is written in a way that this page does not know, and was left out.";
pub const LESSON_CHANGED: &str = "The lesson has changed since this link was made: the run is not quite the one that was shared.";
pub const BEYOND_THE_END: &str =
    "The link leads to a step beyond the end of this run, so here is its end.";

pub fn newer_link(version: u32, known: u32) -> String {
    format!(
        "This link was made by a newer edition of Lockscope (version {version}, and this page reads \
         version {known}). Reloading may bring that edition. Here is what could be read of it."
    )
}

pub fn older_link(version: u32, known: u32) -> String {
    format!(
        "This link is of version {version}, and this page reads version {known}. Here is what could be \
         read of it."
    )
}

pub fn other_rules(then: u32, now: u32, same: bool) -> String {
    let so = if same {
        "This run comes out the same."
    } else {
        "This run does not come out as the one that was shared."
    };
    format!(
        "Rules of the simulation have changed since this link was made (version {then}, now {now}). {so}"
    )
}

pub fn no_task(level: Level) -> String {
    format!("This lesson has no task “{}”, so here is its story.", level_word(level))
}

fn level_word(task: Level) -> &'static str {
    level(Some(task))
}

pub fn no_node(id: &str) -> String {
    format!("This run has no node “{id}” to see as, so here is what everybody sees.")
}

pub fn no_run(name: &str, known: &str) -> String {
    format!("This lesson has no run “{name}”; its runs are {known}.")
}

pub fn edit_left_out(edit: &str, why: &str) -> String {
    format!("Left out: “{}”, {}.", at_most(edit, 120), at_most(why, 400))
}

/// Truncates untrusted text, which may have any length.
fn at_most(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text.into(),
    }
}

pub fn edit_unread(number: usize, all: usize, why: &str) -> String {
    format!("Left out: edit {number} of {all}, which cannot be read: {why}.")
}

pub fn too_many_edits(most: usize) -> String {
    format!("A run has at most {most} edits; those beyond were left out.")
}

pub fn parts_unread(parts: &[String]) -> String {
    let mut named: Vec<String> = parts.iter().take(5).map(|p| at_most(p, 40)).collect();
    if parts.len() > 5 {
        named.push("…".into());
    }
    format!(
        "This page does not know what to make of these parts of its address: {}.",
        named.join(", ")
    )
}
