//! The steps of a lock in etcd.

use crate::systems::Settings;
use crate::systems::steps::{Activity, Step};

const LEASE: Step = Step::new(Activity::OpenSession, ["Get a lease", "and keep it alive", ""]);

const RELEASE: Step = Step::new(
    Activity::Release,
    [
        "Delete the key",
        "to release",
        "Deleting the key releases the lock, and fires the watches on it.",
    ],
);

const SINGLE_KEY: [Step; 5] = [
    LEASE,
    Step::new(
        Activity::Ask,
        [
            "Create the key",
            "if it is absent",
            "One transaction checks and creates, so only one client succeeds.",
        ],
    ),
    Step::new(Activity::Hold, ["Created? Hold", "the lock", ""]),
    Step {
        detail_on_card: "watches the key",
        ..Step::new(
            Activity::Watch,
            [
                "Else watch the key",
                "and retry",
                "etcd will tell this client when the key is deleted.",
            ],
        )
    },
    RELEASE,
];

const QUEUE: [Step; 6] = [
    LEASE,
    Step::new(
        Activity::Ask,
        ["Create a key", "of your own", "The key’s create revision is its place in the queue."],
    ),
    Step::new(Activity::Hold, ["Oldest? Hold", "the lock", ""]),
    Step::new(
        Activity::List,
        ["Else find the key ahead", "", "With no key ahead, the client takes the lock."],
    ),
    Step::new(
        Activity::Watch,
        [
            "Watch it",
            "and look again",
            "Each waiter watches one key, so a release wakes one client.",
        ],
    ),
    RELEASE,
];

/// The steps of the chosen recipe, without those that the settings switch off.
pub(super) fn steps(settings: &Settings) -> Vec<Step> {
    let is_single = settings.choice("lock.recipe") == "txn";
    let mut steps = if is_single { SINGLE_KEY.to_vec() } else { QUEUE.to_vec() };
    if settings.choice("lease.keepalive") != "session" {
        steps[0].detail = "";
    }
    if is_single && settings.choice("acquire.wait") != "queue" {
        steps.retain(|step| step.activity != Activity::Watch);
    }
    steps
}
