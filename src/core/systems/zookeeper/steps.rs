//! The steps of the lock recipe.

use crate::systems::Settings;
use crate::systems::steps::{Activity, Step};

pub(super) fn steps(settings: &Settings) -> Vec<Step> {
    let (watch, again) = match settings.choice("lock.watch") {
        "parent" => (
            ["Else watch the whole list", "", "Each change to the list then wakes every waiter."],
            "Changed? List again",
        ),
        "lowest" => (
            ["Else watch the holder", "", "Each release then wakes every waiter."],
            "Gone? List again",
        ),
        _ => (
            [
                "Else watch the predecessor",
                "with `exists`",
                "Each waiter watches only the znode before its own, so a release wakes one client.",
            ],
            "Gone? List again",
        ),
    };
    vec![
        Step::new(
            Activity::Ask,
            [
                "`create`",
                "an ephemeral, sequential znode",
                "The znode’s number is its place in the queue. It goes when its session ends.",
            ],
        ).plainly("Add a numbered znode to the queue"),
        Step::new(
            Activity::List,
            [
                "`getChildren`",
                "to list the queue",
                "ZooKeeper grants nothing. The client sorts the list, and holds the lock if its znode is the lowest.",
            ],
        ).plainly("List the queue"),
        Step::new(Activity::Hold, ["Hold the lock", "if its znode is the lowest", ""]),
        Step::new(Activity::Watch, watch).plainly(watch[0]),
        Step::new(
            Activity::ListAgain,
            [
                again,
                "",
                "The znode that went may have been a waiter’s, so only a new list tells who is next.",
            ],
        ),
        Step::new(
            Activity::Release,
            [
                "`delete`",
                "its znode to release",
                "Deleting the znode releases the lock, and fires the watches on it.",
            ],
        ).plainly("Delete the znode to release"),
    ]
}
