//! The steps of an update under a lease.

use crate::systems::Settings;
use crate::systems::steps::{Activity, Step};

pub(super) fn steps(settings: &Settings) -> Vec<Step> {
    let mut steps = STEPS.to_vec();
    if settings.choice("resource.reads") == "token" {
        let reads = steps.iter_mut().filter(|step| step.activity == Activity::Read);
        reads.for_each(|read| read.detail_with_token = "with the token");
    }
    steps
}

const STEPS: [Step; 5] = [
    Step {
        detail_with_token: "a lease, with its token",
        ..Step::new(
            Activity::Ask,
            ["`acquire`", "a lease", "The lock service grants a free lock, and makes others wait."],
        )
    },
    Step::new(Activity::Read, ["`read`", "from the storage", ""]),
    Step::new(Activity::Work, ["`work`", "on what was read", ""]),
    Step {
        detail_with_token: "with the token",
        ..Step::new(Activity::Write, ["`write`", "the result", ""])
    },
    Step::new(
        Activity::Release,
        ["`release`", "the lease", "The next client then need not wait for the lease to expire."],
    ),
];
