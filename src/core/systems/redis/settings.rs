//! The settings of Redis and of Redlock.

use super::presets::WORDS;
use crate::systems::{Setting, SettingKind};

pub(super) const SETTINGS: &[Setting] = &[
    TTL,
    Setting {
        key: "lock.acquire",
        kind: SettingKind::Choice(&["set-nx-px", "setnx-then-expire", "set-then-incr", "script"]),
        default: "set-nx-px",
        fixed: false,
        about: "How a client takes a lock: SET NX PX; SETNX, and an end in a second request; SET NX \
                PX, and a counter for the token incremented in a second request; a script that sets \
                and counts in one step.",
    },
    Setting {
        key: "lock.release",
        kind: SettingKind::Choice(&["compare", "del", "get-then-del"]),
        default: "compare",
        fixed: false,
        about: "How a client gives it back: a script that deletes only its own value; DEL; GET, and \
                DEL in a second request if the value is its own.",
    },
    Setting {
        key: "lock.extend",
        kind: SettingKind::Choice(&["compare", "pexpire", "set"]),
        default: "compare",
        fixed: false,
        about: "How a client extends it: a script that extends only its own value; PEXPIRE, whoever \
                holds it; SET PX, which sets it again where it is gone or another’s.",
    },
    Setting {
        key: "lock.deadline",
        kind: SettingKind::Choice(&["send", "receipt", "none"]),
        default: "send",
        fixed: false,
        about: "From when a client counts its own deadline, or that it keeps none and believes until \
                it is told.",
    },
    Setting {
        key: "lock.unknown",
        kind: SettingKind::Choice(&["delete", "leave"]),
        default: "delete",
        fixed: false,
        about: "What a client does about a try that nobody answered: it deletes its value, if it was \
                set after all; nothing.",
    },
    JITTER,
    Setting {
        key: "redis.replicas",
        kind: SettingKind::Choice(&["0", "1", "2"]),
        default: "0",
        fixed: true,
        about: "How many replicas the server has, as nodes `redis-b` and `redis-c`. What is written \
                reaches them after its answer.",
    },
    Setting {
        key: "lock.wait",
        kind: SettingKind::Choice(&["0", "1", "2"]),
        default: "0",
        fixed: false,
        about: "For how many replicas a client waits, by WAIT, before it believes that it holds a lock \
                which it has set.",
    },
    Setting {
        key: "lock.wait_timeout",
        kind: SettingKind::Term,
        default: "1s",
        fixed: false,
        about: "How long the server waits for them at most.",
    },
    Setting {
        key: "lock.wait_rule",
        kind: SettingKind::Choice(&["correct", "careless"]),
        default: "correct",
        fixed: false,
        about: "What a client does where fewer replicas have its lock: it releases it and tries again; \
                it takes it for held all the same.",
    },
    VERSION,
    FILES,
];

const TTL: Setting = Setting {
    key: "lock.ttl",
    kind: SettingKind::Term,
    default: "10s",
    fixed: false,
    about: "How long a lock is asked for, and extended by.",
};

const JITTER: Setting = Setting {
    key: "acquire.jitter",
    kind: SettingKind::Span,
    default: "0s",
    fixed: false,
    about: "The most that a client waits beyond `acquire.retry`, drawn anew before each try.",
};

const VERSION: Setting = Setting {
    key: "redis.version",
    kind: SettingKind::Choice(&["redis-7.0", "redis-8.4", "valkey-9.1"]),
    default: "redis-7.0",
    fixed: true,
    about: "Which server it is, where they differ.",
};

const FILES: Setting = Setting {
    key: "redis.files",
    kind: SettingKind::Choice(&["none", "rdb", "aof-everysec", "aof-always"]),
    default: "none",
    fixed: true,
    about: "What outlives the server: nothing; snapshots by the default save points; an append-only \
            file that is synced every second; one that is synced before each answer.",
};

pub(super) const REDLOCK_SETTINGS: &[Setting] = &[
    TTL,
    Setting {
        key: "redlock.profile",
        kind: SettingKind::Choice(WORDS),
        default: "by-the-book",
        fixed: false,
        about: "Which client library it is. It sets all settings of the client; what a scenario sets \
                beside it holds.",
    },
    Setting { default: "200ms", ..JITTER },
    Setting {
        key: "redlock.masters",
        kind: SettingKind::Choice(&["3", "4", "5", "7"]),
        default: "5",
        fixed: true,
        about: "How many masters there are, as nodes `redis-a` to `redis-g`.",
    },
    Setting {
        key: "redlock.order",
        kind: SettingKind::Choice(&["parallel", "sequential"]),
        default: "parallel",
        fixed: false,
        about: "Whether a client asks all masters at once, or each after the answer of the one before.",
    },
    Setting {
        key: "redlock.patience",
        kind: SettingKind::Term,
        default: "500ms",
        fixed: false,
        about: "How long a client waits for one master.",
    },
    Setting {
        key: "redlock.holder_patience",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long it waits for one master when it extends or releases; 0 is as long as when it acquires.",
    },
    Setting {
        key: "redlock.decide",
        kind: SettingKind::Choice(&["all", "quorum", "yes"]),
        default: "all",
        fixed: false,
        about: "When a client counts: when all masters have answered or were given up; as soon as a \
                majority has said the same; as soon as a majority has said yes.",
    },
    Setting {
        key: "redlock.count_from",
        kind: SettingKind::Choice(&["try", "acquire", "last-answer"]),
        default: "try",
        fixed: false,
        about: "From when the time to live runs for a client: from the beginning of the try that brought \
                the lock; from that of the first try; from the last answer, when all its keys get it \
                anew. Until then they have twice the time for which it asks, 1.5 s a master at most.",
    },
    Setting {
        key: "redlock.elapsed",
        kind: SettingKind::Choice(&["checked", "not-negative", "unchecked"]),
        default: "checked",
        fixed: false,
        about: "Whether a client that has a majority looks if there is time left; one that looks may \
                take the lock, too, where none at all is left.",
    },
    Setting {
        key: "redlock.drift",
        kind: SettingKind::Choice(&["reference", "nearest", "exact", "hundredth", "none"]),
        default: "reference",
        fixed: false,
        about: "What is allowed for clocks that do not run alike: a hundredth of the time and 2 ms, the \
                hundredth in whole milliseconds, rounded down; rounded to the nearest; exactly; a \
                hundredth alone; nothing.",
    },
    Setting {
        key: "redlock.value",
        kind: SettingKind::Choice(&["per-try", "per-acquire"]),
        default: "per-try",
        fixed: false,
        about: "Whether each try has a value of its own, or all tries of an acquire the same one.",
    },
    Setting {
        key: "redlock.failed",
        kind: SettingKind::Choice(&["delete", "leave"]),
        default: "delete",
        fixed: false,
        about: "What a client does with the keys of a try that failed: it deletes them on all masters; \
                it leaves them to its next try, and deletes them when it gives up.",
    },
    Setting {
        key: "redlock.error",
        kind: SettingKind::Choice(&["no", "raise"]),
        default: "no",
        fixed: false,
        about: "What a master is that does not answer: one that said no; the reason to give up and leave \
                the keys, also where a majority said yes and time is left.",
    },
    Setting {
        key: "redlock.tries",
        kind: SettingKind::Number,
        default: "0",
        fixed: false,
        about: "How often a client tries before it gives up; 0 is for ever.",
    },
    Setting {
        key: "redlock.extend",
        kind: SettingKind::Choice(&["compare", "set", "acquire"]),
        default: "compare",
        fixed: false,
        about: "How a client extends: a script that extends only its own value; one that sets it again, \
                too, where it is gone; the same as one more try, which deletes all keys where it fails.",
    },
    Setting {
        key: "redlock.extensions",
        kind: SettingKind::Number,
        default: "3",
        fixed: false,
        about: "How often a client may extend a lock.",
    },
    Setting {
        key: "redis.restart_delay",
        kind: SettingKind::Span,
        default: "0s",
        fixed: true,
        about: "How long a master stays out after a restart.",
    },
    VERSION,
    FILES,
];
