//! The signs for faults and other events of the simulator: crashes, clocks, paused tasks, changed
//! settings and limits.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Edit, NodeKind, Run};
use lockscope_core::sim::{CrashKind, Event, EventId, Limit, What};
use lockscope_narrate as narrate;

use super::sign::{Sign, SignKind};
use crate::palette::Role;
use crate::scene::names::task_name;

/// The sign of an event without testimony, if it has one.
pub(super) fn of_fault(run: &Run, id: EventId, event: &Event<Testimony>) -> Option<Sign> {
    let make = |kind, role, words: &[&str]| Some(Sign::new(id, event, kind, role, words));
    match event.what {
        What::Crash(how) => {
            let word = match how {
                CrashKind::Kill => "crash",
                CrashKind::Power => "power off",
                CrashKind::Clean => "shut down",
            };
            make(SignKind::Crash, Role::Ink, &[word])
        }
        What::Restart => make(SignKind::Restart, Role::Ink, &["restart"]),
        What::Fault(_, index) => {
            let edit = run.compiled.edits.get(index)?;
            let mark = edit.fault.event.as_ref()?.mark;
            let label = narrate::edit_text(run.names(), edit, mark.label);
            Some(Sign::declared(id, event, mark, &[&label]))
        }
        What::ClockRate(rate) => make(SignKind::Clock, Role::Stale, &[&format!("clocks ×{rate}")]),
        What::PauseTask(task, span) => {
            let words = format!("paused {}", narrate::span(span));
            make(SignKind::Notice, Role::Muted, &[&task_name(run, event.node, task), &words])
        }
        What::ResumeTask(task) => {
            make(SignKind::Notice, Role::Muted, &[&task_name(run, event.node, task), "wakes up"])
        }
        What::Set(_) => {
            let mut changes = run.compiled.edits.iter().filter_map(Edit::setting);
            let (key, value, _) =
                changes.find(|c| c.2 == Some(event.at)).unwrap_or(("a setting", "changes", None));
            // A setting belongs to no process. Show the change on the lane that it affects.
            let felt =
                if key.starts_with("resource.") { NodeKind::Resource } else { NodeKind::Service };
            let node = run.names().of_kind(felt).next().unwrap_or(event.node);
            make(SignKind::Notice, Role::Muted, &[key, value]).map(|made| Sign { node, ..made })
        }
        What::Limit(limit) => {
            let why = match limit {
                Limit::Steps => "never waits:",
                Limit::Arithmetic { .. } => "error:",
                _ => "too long:",
            };
            make(SignKind::Notice, Role::Danger, &[why, "run stops here"])
        }
        _ => None,
    }
}
