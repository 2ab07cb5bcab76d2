//! The steps of an update under a lease.

use crate::systems::steps::{Activity, Step};

pub(super) const STEPS: [Step; 5] = [
    Step::new(
        Activity::Ask,
        [
            "`acquire`",
            "with a token",
            "The lock service grants a free lock, and makes others wait.",
        ],
    ),
    Step::new(Activity::Read, ["`read`", "", ""]),
    Step::new(Activity::Work, ["`work`", "", ""]),
    Step::new(Activity::Write, ["`write`", "with the token", ""]),
    Step::new(
        Activity::Release,
        ["`release`", "", "The next client then need not wait for the lease to expire."],
    ),
];
