//! Presets that model real libraries for a lock on one Redis as settings.

use crate::systems::Preset;

const KEY: &str = "redis.profile";

/// The names of all presets, in display order.
pub(super) const NAMES: &[&str] =
    &["by-the-book", "redisson", "redisson-fenced", "redis-py", "shedlock"];

/// Each preset has the same keys, so that one fully replaces another.
pub(super) const LIBRARIES: &[Preset] = &[
    Preset {
        key: KEY,
        word: "by-the-book",
        about: "The client sends SET NX PX with a fresh value, and compares that value when it \
                renews or releases.",
        place: "Redis documentation, “Distributed Locks with Redis”",
        settings: &[
            ("lock.ttl", "10s"),
            ("lock.acquire", "set-nx-px"),
            ("lock.release", "compare"),
            ("lock.extend", "compare"),
            ("lock.deadline", "send"),
            ("lock.unknown", "delete"),
            ("lock.watchdog", "off"),
            ("lock.tries", "0"),
            ("acquire.retry", "1s"),
            ("request.timeout", "2s"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "redisson",
        about: "RLock is re-entrant, and wakes its waiters by pub/sub. Its watchdog renews a \
                30-second TTL every 10 s. For a given lease time, set `lock.ttl` and turn \
                `lock.watchdog` off. The real library also waits for replicas; `lock.wait` \
                models that for an acquire.",
        place: "Redisson 4.7.0, RedissonLock.java",
        settings: &[
            ("lock.ttl", "30s"),
            ("lock.acquire", "reentrant"),
            ("lock.release", "compare"),
            ("lock.extend", "compare"),
            ("lock.deadline", "none"),
            ("lock.unknown", "leave"),
            ("lock.watchdog", "on"),
            ("lock.tries", "0"),
            ("acquire.retry", "1s"),
            ("request.timeout", "3s"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "redisson-fenced",
        about: "RFencedLock is an RLock that also increments a token at each acquire, even at a \
                re-entry.",
        place: "Redisson 4.7.0, RedissonFencedLock.java",
        settings: &[
            ("lock.ttl", "30s"),
            ("lock.acquire", "reentrant-fenced"),
            ("lock.release", "compare"),
            ("lock.extend", "compare"),
            ("lock.deadline", "none"),
            ("lock.unknown", "leave"),
            ("lock.watchdog", "on"),
            ("lock.tries", "0"),
            ("acquire.retry", "1s"),
            ("request.timeout", "3s"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "redis-py",
        about: "Lock has no TTL unless the caller gives a timeout. It retries every 100 ms, is \
                not re-entrant and has no watchdog. `renew` stands for its method `reacquire`, \
                which fails without a TTL.",
        place: "redis-py 8.1.0, redis/lock.py",
        settings: &[
            ("lock.ttl", "none"),
            ("lock.acquire", "set-nx-px"),
            ("lock.release", "compare"),
            ("lock.extend", "compare"),
            ("lock.deadline", "none"),
            ("lock.unknown", "leave"),
            ("lock.watchdog", "off"),
            ("lock.tries", "0"),
            ("acquire.retry", "100ms"),
            ("request.timeout", "5s"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "shedlock",
        about: "The Redis provider makes one attempt, so the program skips its job if the lock \
                is taken. `lock.ttl` is lockAtMostFor, and `lock.shortest_hold` is \
                lockAtLeastFor. It does not compare the owner. For its option safeUpdate, set \
                `lock.release` and `lock.extend` to `compare`.",
        place: "ShedLock 7.9.0, InternalRedisLockProvider.java",
        settings: &[
            ("lock.ttl", "10s"),
            ("lock.acquire", "set-nx-px"),
            ("lock.release", "del"),
            ("lock.extend", "set-xx"),
            ("lock.deadline", "none"),
            ("lock.unknown", "leave"),
            ("lock.watchdog", "off"),
            ("lock.tries", "1"),
            ("acquire.retry", "1s"),
            ("request.timeout", "2s"),
            ("client.clock", "wall"),
        ],
    },
];
