//! The settings of Redis and of Redlock.

use super::presets::NAMES;
use super::redlock_presets::WORDS;
use crate::systems::{Setting, SettingKind};

pub(super) const SETTINGS: &[Setting] = &[
    Setting {
        kind: SettingKind::Lifetime,
        about: "The TTL that a client requests when it acquires or renews a lock. With `none`, the \
                key never expires, and `renew` sends nothing.",
        ..TTL
    },
    Setting {
        key: "redis.profile",
        kind: SettingKind::Choice(NAMES),
        default: "by-the-book",
        fixed: false,
        about: "Which client library to simulate. The profile sets most client settings, but a \
                scenario can override them.",
    },
    Setting {
        key: "lock.acquire",
        kind: SettingKind::Choice(&[
            "set-nx-px",
            "setnx-then-expire",
            "set-then-incr",
            "script",
            "reentrant",
            "reentrant-fenced",
        ]),
        default: "set-nx-px",
        fixed: false,
        about: "How a client acquires a lock: SET NX PX; SETNX, then a second request for the \
                TTL; SET NX PX, then a second request that increments the token counter; a script \
                that sets the key and increments the counter atomically; a script that counts \
                the holds of one task; the same with a token. The last two always compare the \
                owner when they renew or release, and wait by pub/sub unless `acquire.wait` is \
                `retry`.",
    },
    Setting {
        key: "lock.release",
        kind: SettingKind::Choice(&["compare", "del", "get-then-del"]),
        default: "compare",
        fixed: false,
        about: "How a client releases a lock: a script that deletes only the client’s own value; \
                DEL; GET, then DEL in a second request if the value matches.",
    },
    Setting {
        key: "lock.extend",
        kind: SettingKind::Choice(&["compare", "pexpire", "set", "set-xx"]),
        default: "compare",
        fixed: false,
        about: "How a client renews a lock: a script that renews only the client’s own value; \
                PEXPIRE, which ignores the holder; SET PX, which recreates an expired key or \
                overwrites another client’s key; SET XX PX, which only overwrites.",
    },
    Setting {
        key: "lock.deadline",
        kind: SettingKind::Choice(&["send", "receipt", "none"]),
        default: "send",
        fixed: false,
        about: "When a client starts counting toward its own deadline. Without a deadline, the \
                client thinks it holds the lock until it is told otherwise.",
    },
    Setting {
        key: "lock.unknown",
        kind: SettingKind::Choice(&["delete", "leave"]),
        default: "delete",
        fixed: false,
        about: "What a client does when an attempt gets no reply: it deletes its value in case \
                the key was set; it leaves the key.",
    },
    Setting {
        key: "lock.watchdog",
        kind: SettingKind::Choice(&["off", "on"]),
        default: "off",
        fixed: false,
        about: "Whether the library renews a lock after each third of its TTL. It does not tell \
                the program of a failure.",
    },
    Setting {
        key: "lock.tries",
        kind: SettingKind::Number,
        default: "0",
        fixed: false,
        about: "How many attempts a client makes before `acquire` ends in `timeout`. 0 sets no \
                limit.",
    },
    Setting {
        key: "lock.shortest_hold",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long a key stays despite a release. An earlier release sets the TTL to the \
                rest of that time, by the method of `lock.extend`. A re-entrant lock ignores this.",
    },
    JITTER,
    Setting {
        key: "redis.replicas",
        kind: SettingKind::Choice(&["0", "1", "2"]),
        default: "0",
        fixed: true,
        about: "How many replicas the server has, as nodes `redis-b` and `redis-c`. A write \
                reaches them after the master has replied.",
    },
    Setting {
        key: "lock.wait",
        kind: SettingKind::Choice(&["0", "1", "2"]),
        default: "0",
        fixed: false,
        about: "How many replicas must confirm the key, through WAIT, before a client thinks it \
                holds the lock.",
    },
    Setting {
        key: "lock.wait_timeout",
        kind: SettingKind::Term,
        default: "1s",
        fixed: false,
        about: "The longest time that WAIT waits for the replicas.",
    },
    Setting {
        key: "lock.wait_rule",
        kind: SettingKind::Choice(&["correct", "careless"]),
        default: "correct",
        fixed: false,
        about: "What a client does if too few replicas confirm its key: it releases the lock and \
                retries; it uses the lock anyway.",
    },
    VERSION,
    FILES,
];

const TTL: Setting = Setting {
    key: "lock.ttl",
    kind: SettingKind::Term,
    default: "10s",
    fixed: false,
    about: "The TTL that a client requests when it acquires or renews a lock.",
};

const JITTER: Setting = Setting {
    key: "acquire.jitter",
    kind: SettingKind::Span,
    default: "0s",
    fixed: false,
    about: "The longest random delay that a client adds to `acquire.retry` before each retry.",
};

const VERSION: Setting = Setting {
    key: "redis.version",
    kind: SettingKind::Choice(&["redis-7.0", "redis-8.4", "valkey-9.1"]),
    default: "redis-7.0",
    fixed: true,
    about: "Which server version to simulate.",
};

const FILES: Setting = Setting {
    key: "redis.files",
    kind: SettingKind::Choice(&["none", "rdb", "aof-everysec", "aof-always"]),
    default: "none",
    fixed: true,
    about: "How the server persists its data: not at all; in snapshots at the default save \
            points; in an append-only file synced every second; in an append-only file synced \
            before each reply.",
};

pub(super) const REDLOCK_SETTINGS: &[Setting] = &[
    TTL,
    Setting {
        key: "redlock.profile",
        kind: SettingKind::Choice(WORDS),
        default: "by-the-book",
        fixed: false,
        about: "Which client library to simulate. The profile sets most client settings, but a \
                scenario can override them.",
    },
    Setting { default: "200ms", ..JITTER },
    Setting {
        key: "redlock.masters",
        kind: SettingKind::Choice(&["3", "4", "5", "7"]),
        default: "5",
        fixed: true,
        about: "The number of Redis nodes. Their ids start at `redis-a`.",
    },
    Setting {
        key: "redlock.order",
        kind: SettingKind::Choice(&["parallel", "sequential"]),
        default: "parallel",
        fixed: false,
        about: "Whether a client asks all Redis nodes at once or one after another.",
    },
    Setting {
        key: "redlock.patience",
        kind: SettingKind::Term,
        default: "500ms",
        fixed: false,
        about: "How long a client waits for one Redis node before it times out.",
    },
    Setting {
        key: "redlock.holder_patience",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long a client waits for one Redis node when it extends or releases. With 0, \
                it uses `redlock.patience`.",
    },
    Setting {
        key: "redlock.decide",
        kind: SettingKind::Choice(&["all", "quorum", "yes"]),
        default: "all",
        fixed: false,
        about: "When a client decides: after all Redis nodes have replied or timed out, or its time \
                budget is spent; once a majority agrees; once a majority has granted the lock in time.",
    },
    Setting {
        key: "redlock.count_from",
        kind: SettingKind::Choice(&["try", "acquire", "last-answer"]),
        default: "try",
        fixed: false,
        about: "When a client starts counting the TTL: at the start of the successful attempt; at \
                the start of the first attempt, and anew after a late majority; at the last reply, \
                when it resets the TTL of all its keys. Until that reset, the keys last twice the \
                client’s time budget. The budget is at most 1.5 s per node. One silent node during \
                the reset fails the `acquire`.",
    },
    Setting {
        key: "redlock.elapsed",
        kind: SettingKind::Choice(&["checked", "not-negative", "unchecked"]),
        default: "checked",
        fixed: false,
        about: "Whether a client with a majority checks that time is left, and whether it accepts \
                a lock with zero time left.",
    },
    Setting {
        key: "redlock.drift",
        kind: SettingKind::Choice(&["reference", "nearest", "exact", "hundredth", "none"]),
        default: "reference",
        fixed: false,
        about: "The allowance for clock drift: 2 ms plus 1 % of the TTL, rounded down to \
                milliseconds; the same, rounded to the nearest millisecond; the same, unrounded; \
                only 1 % of the TTL; no allowance.",
    },
    Setting {
        key: "redlock.value",
        kind: SettingKind::Choice(&["per-try", "per-acquire"]),
        default: "per-try",
        fixed: false,
        about: "Whether a client uses a fresh value per attempt, or one value for all attempts of \
                an acquire.",
    },
    Setting {
        key: "redlock.failed",
        kind: SettingKind::Choice(&["delete", "leave"]),
        default: "delete",
        fixed: false,
        about: "What a client does with the keys of a failed attempt: it deletes them on all Redis \
                nodes; it leaves them, and deletes its last value when it gives up.",
    },
    Setting {
        key: "redlock.error",
        kind: SettingKind::Choice(&["no", "raise"]),
        default: "no",
        fixed: false,
        about: "What a client does when a Redis node does not reply to an attempt: it counts a \
                refusal; if a majority granted the lock in time, it gives up and leaves its keys.",
    },
    Setting {
        key: "redlock.tries",
        kind: SettingKind::Number,
        default: "0",
        fixed: false,
        about: "How many attempts a client makes before it gives up. 0 sets no limit.",
    },
    Setting {
        key: "redlock.extend",
        kind: SettingKind::Choice(&["compare", "set", "acquire"]),
        default: "compare",
        fixed: false,
        about: "How a client extends a lock: a script that extends only the client’s own value; a \
                script that also recreates an expired key; the same script as a new attempt, \
                which deletes all the client’s keys if it fails.",
    },
    Setting {
        key: "redlock.extensions",
        kind: SettingKind::Number,
        default: "3",
        fixed: false,
        about: "How many times a client may extend a lock.",
    },
    Setting {
        key: "redis.restart_delay",
        kind: SettingKind::Span,
        default: "0s",
        fixed: true,
        about: "How long a Redis node stays offline after a restart.",
    },
    VERSION,
    FILES,
];
