//! The settings of the lease service and its client.

use crate::systems::{Setting, SettingKind};

pub(super) const SETTINGS: &[Setting] = &[
    Setting {
        key: "lease.ttl",
        kind: SettingKind::Term,
        default: "10s",
        fixed: false,
        about: "How long a grant or an accepted renewal lasts.",
    },
    Setting {
        key: "lease.token",
        kind: SettingKind::Choice(&[
            "generation",
            "random",
            "set-then-incr",
            "timestamp",
            "read-late",
        ]),
        default: "generation",
        fixed: false,
        about: "Where a token comes from: minted with the grant; drawn at random; a counter \
                incremented in a second request after the grant; the service's wall clock at the \
                grant, in milliseconds; the lock's newest generation, read in a second request \
                after the grant.",
    },
    Setting {
        key: "lock.first_token",
        kind: SettingKind::Number,
        default: "1",
        fixed: true,
        about: "The first generation, or the counter's first value; `lock.first_token.NAME` is that of \
                one lock.",
    },
    Setting {
        key: "lease.clock",
        kind: SettingKind::Choice(&["mono", "wall", "boot"]),
        default: "mono",
        fixed: true,
        about: "Which of its clocks the service expires leases by.",
    },
    Setting {
        key: "lease.deadline",
        kind: SettingKind::Choice(&["send", "receipt", "none"]),
        default: "send",
        fixed: false,
        about: "From when a client counts its own deadline, or that it keeps none and believes until \
                it is told. A grant that waited in the queue is counted from its receipt in any case.",
    },
    Setting {
        key: "renew.rule",
        kind: SettingKind::Choice(&["correct", "careless"]),
        default: "correct",
        fixed: false,
        about: "What a renewal does that finds no lease: it is refused; it sets the lease again, \
                exclusive, and says nothing of it.",
    },
    Setting {
        key: "release.rule",
        kind: SettingKind::Choice(&["correct", "careless", "get-then-del"]),
        default: "correct",
        fixed: false,
        about: "What a release ends: its own grant; whatever lease there is; the same, after the \
                client asked in a request of its own whether the lease is its own.",
    },
    Setting {
        key: "lock.delay",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long the service grants a lock to nobody after a lease expired.",
    },
    Setting {
        key: "lease.store",
        kind: SettingKind::Choice(&["durable", "cached", "memory"]),
        default: "durable",
        fixed: false,
        about: "Where the service has leases and the last number: on its disk, synced; in its host’s \
                cache, never synced, so that they are lost with its power; in its memory only.",
    },
];
