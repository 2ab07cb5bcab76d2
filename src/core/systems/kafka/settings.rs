//! The settings of the broker and its consumers. The durations default to those of Kafka 3.8.0.

use crate::sim::Micros;
use crate::systems::{Setting, SettingKind};

pub(super) const SETTINGS: &[Setting] = &[
    Setting {
        key: "session.timeout",
        kind: SettingKind::Term,
        default: "45s",
        fixed: true,
        about: "How long the broker waits for a heartbeat or commit before it removes a consumer. \
                A real broker refuses less than its `group.min.session.timeout.ms`, which is 6 s \
                by default.",
    },
    Setting {
        key: "consumer.heartbeat",
        kind: SettingKind::Least(Micros::from_millis(10)),
        default: "3s",
        fixed: false,
        about: "The time between two heartbeats of a consumer.",
    },
    Setting {
        key: "consumer.max_poll_interval",
        kind: SettingKind::Term,
        default: "5m",
        fixed: false,
        about: "How long a program may work between two polls before it loses its partitions.",
    },
    Setting {
        key: "lock.first_token",
        kind: SettingKind::Number,
        default: "1",
        fixed: true,
        about: "The first token. Partitions share the highest. Each rebalance adds 1.",
    },
];
