//! The settings of Kubernetes' leader election and of the DynamoDB lock client, with their defaults.

use crate::sim::Micros;
use crate::systems::{Setting, SettingKind};

pub(super) const ELECTOR: &[Setting] = &[
    Setting {
        key: "lease.ttl",
        kind: SettingKind::Least(Micros::from_secs(1)),
        default: "15s",
        fixed: false,
        about: "`LeaseDuration`: how long a candidate must see no change of the Lease before it takes \
             over. The Lease stores whole seconds.",
    },
    Setting {
        key: "leader.renew_deadline",
        kind: SettingKind::Term,
        default: "10s",
        fixed: false,
        about: "`RenewDeadline`: how long a leader tries to renew before it stops.",
    },
    Setting {
        key: "leader.retry_period",
        kind: SettingKind::Least(Micros::from_millis(10)),
        default: "2s",
        fixed: false,
        about: "`RetryPeriod`: the wait between two tries of a leader or a candidate.",
    },
    Setting {
        key: "leader.jitter",
        kind: SettingKind::UpTo(1000),
        default: "120",
        fixed: false,
        about: "The longest random wait that a candidate adds, in percent of the retry period.",
    },
    Setting {
        key: "leader.timeout",
        kind: SettingKind::Choice(&["deadline", "half-deadline", "none"]),
        default: "deadline",
        fixed: false,
        about: "What ends an unanswered renewal: the renew deadline; also a timeout of half that \
                deadline, at least 1 s, as `NewFromKubeconfig` sets; nothing. `none` selects the \
                whole loop of client-go 5.0, which reads before each update and counts from the \
                last success.",
    },
    Setting {
        key: "leader.identity",
        kind: SettingKind::Choice(&["unique", "shared"]),
        default: "unique",
        fixed: true,
        about: "Whether each process has its own identity, or all have the same.",
    },
    Setting {
        key: "leader.release",
        kind: SettingKind::Choice(&["never", "on-cancel"]),
        default: "never",
        fixed: false,
        about: "`ReleaseOnCancel`: whether a leader that stops also clears the holder of the Lease. \
             After a failed renewal, its program works on until that release has ended.",
    },
    Setting {
        key: "lock.token",
        kind: SettingKind::Choice(&["none", "transitions"]),
        default: "none",
        fixed: true,
        about: "The leader's epoch: the library gives none; the program reads `leaseTransitions`.",
    },
    Setting {
        key: "lock.first_token",
        kind: SettingKind::UpTo(i32::MAX as u64),
        default: "0",
        fixed: true,
        about: "`leaseTransitions` under the first leader. Above 0, a free Lease exists at the start.",
    },
];

pub(super) const LOCK_CLIENT: &[Setting] = &[
    Setting {
        key: "lease.ttl",
        kind: SettingKind::Lifetime,
        default: "20s",
        fixed: false,
        about: "How long a waiter must see the same version before it takes over. With `none`, \
             no waiter takes over and the holder sends no heartbeats, as with Terraform's state lock.",
    },
    Setting {
        key: "heartbeat.period",
        kind: SettingKind::Least(Micros::from_millis(10)),
        default: "5s",
        fixed: false,
        about: "The time between two heartbeats. Each writes a new random version.",
    },
    Setting {
        key: "heartbeat.condition",
        kind: SettingKind::Choice(&["old-version", "either-version"]),
        default: "old-version",
        fixed: false,
        about: "What a repeated write demands of the record: the version before the write; that \
             version or the new one.",
    },
];
