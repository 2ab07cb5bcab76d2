//! The adversary finds the reported cases again, without knowing their faults.

use lockscope_adversary::{Brief, without_faults};

use super::checks::{brief, searched};
use crate::support::{Case, cases};

/// Each case and variant, with the kinds and the number of its faults, and its goal.
const REPORTED: [(&str, &str, &str, usize, &str); 28] = [
    ("applied-and-timed-out", "base", "delay:servers", 1, "wait_us_max > 30000000"),
    ("born-expired", "base", "delay:servers", 3, "harm"),
    ("clock-a-year-ahead", "base", "clock", 1, "harm"),
    ("clock-a-year-ahead", "back", "kill,clock", 2, "stall"),
    ("compensation-added-too-late", "base", "drop", 1, "harm"),
    ("compensation-added-too-late", "late", "delay", 1, "harm"),
    ("dead-sessions-node", "base", "drop:servers,cut:servers,kill:servers", 3, "harm"),
    ("extension-that-sets-again", "base", "pause:tasks", 1, "harm"),
    ("fail-over-forgets", "base", "cut:servers,fail-over", 2, "harm"),
    ("get-then-delete", "base", "delay:servers", 1, "harm"),
    ("heartbeat-after-release", "base", "drop:servers", 1, "stall"),
    ("heartbeat-fails-on-itself", "longer", "drop:servers", 1, "overlap"),
    ("lock-row-left-behind", "base", "kill", 1, "schema == 1"),
    ("lost-comes-too-late", "base", "cut:servers", 1, "harm"),
    ("old-leader-revokes", "base", "pause:servers", 1, "harm"),
    ("partition-outlives-the-lease", "base", "cut:servers", 1, "harm"),
    ("phantom-leader", "base", "cut:servers", 1, "overlap"),
    ("refresh-brings-it-back", "base", "pause:tasks", 1, "harm"),
    ("released-and-still-there", "base", "drop:servers", 1, "stall"),
    ("renewal-error-ends-renewing", "base", "drop:servers", 1, "harm"),
    ("renewal-without-a-timeout", "base", "delay:servers", 1, "overlap"),
    ("retry-charges-again", "base", "drop", 1, "harm"),
    ("slow-message-comes-back", "crashed", "kill", 1, "harm"),
    ("wait-counted-another", "base", "cut:servers,fail-over", 2, "harm"),
    ("waiter-without-a-lease", "paused", "pause", 1, "harm"),
    ("watch-not-set-again", "base", "kill:servers", 1, "stall"),
    ("watchdog-behind-a-cut", "base", "cut:servers", 1, "harm"),
    ("watchdog-thought-running", "base", "cut:servers", 1, "harm"),
];

#[test]
#[ignore = "long"]
fn each_case_with_up_to_three_faults_is_found_again() {
    let lessons = cases();
    for (id, variant, faults, most, goal) in REPORTED {
        let lesson = lessons.iter().find(|lesson| lesson.id == id).expect(id);
        let given = lesson.compile(variant, &[]).unwrap();
        let case =
            Case { scenario: (*given.scenario).clone(), edits: without_faults(&given.edits) };
        let search = searched(&Brief { wants_one: true, ..brief(&case, faults, most, goal) });
        assert!(search.attacks.first().is_some_and(|one| !one.faults.is_empty()), "{id} {variant}");
    }
}
