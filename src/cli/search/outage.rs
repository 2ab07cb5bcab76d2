//! Mentions an outage that a search for something else has come across.

use lockscope_adversary::NamedGoal;
use lockscope_core::run::Run;
use lockscope_narrate::result;

use super::options::{SearchOptions, replay};
use crate::output::clean;

/// The conditions that a search watches besides its goal.
pub(super) fn watched(options: &SearchOptions) -> Vec<String> {
    match NamedGoal::of(&options.goal) {
        Some(NamedGoal::Harm | NamedGoal::Corruption | NamedGoal::Overlap) => {
            vec!["stall".into(), "missed".into()]
        }
        _ => Vec::new(),
    }
}

/// The note on a run and the command that replays it. `says` tells what happens in that run.
pub(super) fn note(options: &SearchOptions, says: &str, command: &str) -> String {
    format!(
        "The search looked only for `{}`, but it came across an outage or missed work. \
         `--goal any` looks for those too.\n{}\n  {command}\n",
        options.goal,
        clean(says)
    )
}

/// The note on a run of a count, if it has an outage or missed work. `what` names its fault.
pub(super) fn in_run(options: &SearchOptions, what: &str, run: &Run) -> Option<String> {
    let verdict = &run.judgement.verdict;
    let is_outage = verdict.stalled > 0 || verdict.missed_work > Some(0);
    (is_outage && !watched(options).is_empty()).then(|| {
        let edits = Vec::from_iter(run.compiled.edits.iter().map(ToString::to_string));
        let says = format!("With {what}: {}", result(run).word);
        format!("\n{}", note(options, &says, &replay(options, &edits)))
    })
}
