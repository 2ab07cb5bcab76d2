//! Presets that model real Redlock client libraries as settings.
//!
//! Each library's error handling, retries and clock come from its source code. A preset's
//! description names the behaviour that is not modelled.

use crate::systems::Preset;

const KEY: &str = "redlock.profile";

/// The names of all presets, in display order.
pub(super) const WORDS: &[&str] = &[
    "by-the-book",
    "redlock-rb",
    "redlock-rb-2023",
    "redlock-py",
    "redsync",
    "node-redlock",
    "redisson",
    "pottery",
    "redlock-net",
];

/// The presets. The first follows the official description, with the reference code’s drift
/// allowance.
pub const PROFILES: &[Preset] = &[
    Preset {
        key: KEY,
        word: "by-the-book",
        about: "The client asks all Redis nodes at once, with a fresh value per attempt. It \
                checks the time when all nodes have replied, and deletes its keys after a \
                failure. It extends at most three times; the documentation names no number, so \
                Lockscope chose this one. The documentation suggests a 5 to 50 ms timeout per \
                node for a 10-second TTL, but messages take longer here.",
        place: "Redis documentation, “Distributed Locks with Redis”",
        settings: &[
            ("redlock.order", "parallel"),
            ("redlock.patience", "500ms"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "all"),
            ("redlock.count_from", "try"),
            ("redlock.elapsed", "checked"),
            ("redlock.drift", "reference"),
            ("redlock.value", "per-try"),
            ("redlock.failed", "delete"),
            ("redlock.error", "no"),
            ("redlock.extend", "compare"),
            ("redlock.extensions", "3"),
            ("redlock.tries", "0"),
            ("acquire.retry", "1s"),
            ("acquire.jitter", "200ms"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "redlock-rb",
        about: "The reference client asks one Redis node after another and uses the wall clock. \
                It makes three attempts with the same value, up to 200 ms apart.",
        place: "antirez/redlock-rb, 2021, redlock.rb",
        settings: &[
            ("redlock.order", "sequential"),
            ("redlock.patience", "5s"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "all"),
            ("redlock.count_from", "try"),
            ("redlock.elapsed", "checked"),
            ("redlock.drift", "reference"),
            ("redlock.value", "per-acquire"),
            ("redlock.failed", "delete"),
            ("redlock.error", "no"),
            ("redlock.extend", "compare"),
            ("redlock.extensions", "0"),
            ("redlock.tries", "3"),
            ("acquire.retry", "0s"),
            ("acquire.jitter", "200ms"),
            ("client.clock", "wall"),
        ],
    },
    Preset {
        key: KEY,
        word: "redlock-rb-2023",
        about: "The client asks one Redis node after another. It makes four attempts, each with a \
                fresh value, 200 to 250 ms apart. An extension is another attempt, so it \
                recreates an expired lock and deletes all its keys if it fails. The client also \
                accepts a lock with zero time left. The library waits 100 ms per node; Lockscope \
                doubles that, because a round trip takes 100 ms here.",
        place: "leandromoreira/redlock-rb 2.0.6, 2023, client.rb",
        settings: &[
            ("redlock.order", "sequential"),
            ("redlock.patience", "200ms"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "all"),
            ("redlock.count_from", "try"),
            ("redlock.elapsed", "not-negative"),
            ("redlock.drift", "reference"),
            ("redlock.value", "per-try"),
            ("redlock.failed", "delete"),
            ("redlock.error", "no"),
            ("redlock.extend", "acquire"),
            ("redlock.extensions", "1000000"),
            ("redlock.tries", "4"),
            ("acquire.retry", "200ms"),
            ("acquire.jitter", "50ms"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "redlock-py",
        about: "The client asks one Redis node after another. It makes three attempts with the \
                same value, 200 ms apart. If one node fails although a majority granted the lock \
                in time, the client raises an error and leaves its keys.",
        place: "SPSCommerce/redlock-py, 2016",
        settings: &[
            ("redlock.order", "sequential"),
            ("redlock.patience", "60s"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "all"),
            ("redlock.count_from", "try"),
            ("redlock.elapsed", "checked"),
            ("redlock.drift", "reference"),
            ("redlock.value", "per-acquire"),
            ("redlock.failed", "delete"),
            ("redlock.error", "raise"),
            ("redlock.extend", "compare"),
            ("redlock.extensions", "0"),
            ("redlock.tries", "3"),
            ("acquire.retry", "200ms"),
            ("acquire.jitter", "0s"),
            ("client.clock", "wall"),
        ],
    },
    Preset {
        key: KEY,
        word: "redsync",
        about: "The client asks all Redis nodes at once. It makes 32 attempts with the same \
                value, 50 to 250 ms apart. It allows 1 % for clock drift, without the extra 2 ms. \
                An attempt times out after 5 % of the TTL, and this profile assumes an 8-second \
                TTL. Extensions and releases use the connection’s timeout, which is 3 s as in \
                go-redis.",
        place: "go-redsync/redsync 4.17.0, 2026, mutex.go",
        settings: &[
            ("redlock.order", "parallel"),
            ("redlock.patience", "400ms"),
            ("redlock.holder_patience", "3s"),
            ("redlock.decide", "all"),
            ("redlock.count_from", "try"),
            ("redlock.elapsed", "checked"),
            ("redlock.drift", "hundredth"),
            ("redlock.value", "per-acquire"),
            ("redlock.failed", "delete"),
            ("redlock.error", "no"),
            ("redlock.extend", "compare"),
            ("redlock.extensions", "1000000"),
            ("redlock.tries", "32"),
            ("acquire.retry", "50ms"),
            ("acquire.jitter", "200ms"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "node-redlock",
        about: "The client decides as soon as a majority agrees. It counts the TTL from its first \
                attempt on the wall clock, and never checks whether time is left. The keys of a \
                failed attempt block the next attempt, until the client gives up and deletes \
                them. It makes eleven attempts, 100 to 300 ms apart. The library also retries \
                extensions and releases, which Lockscope does not model.",
        place: "mike-marcacci/node-redlock 5.0.0-beta.2, 2022, index.ts; issue 299 and pull request 369",
        settings: &[
            ("redlock.order", "parallel"),
            ("redlock.patience", "60s"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "quorum"),
            ("redlock.count_from", "acquire"),
            ("redlock.elapsed", "unchecked"),
            ("redlock.drift", "nearest"),
            ("redlock.value", "per-acquire"),
            ("redlock.failed", "leave"),
            ("redlock.error", "no"),
            ("redlock.extend", "compare"),
            ("redlock.extensions", "1000000"),
            ("redlock.tries", "11"),
            ("acquire.retry", "100ms"),
            ("acquire.jitter", "200ms"),
            ("client.clock", "wall"),
        ],
    },
    Preset {
        key: KEY,
        word: "redisson",
        about: "The client asks one Redis node after another, and checks its time budget after \
                each. Its keys start with a TTL of twice that budget, and get the full TTL after \
                the last node. It allows nothing for clock drift. Lockscope leaves out three \
                details. The library picks its budget at random. It stops asking after three \
                refusals, or after one refusal that follows three grants. It waits for \
                notifications instead of retrying.",
        place: "redisson/redisson 4.7.0, 2026, RedissonMultiLock.tryLock; RedissonRedLock is deprecated",
        settings: &[
            ("redlock.order", "sequential"),
            ("redlock.patience", "3s"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "all"),
            ("redlock.count_from", "last-answer"),
            ("redlock.elapsed", "checked"),
            ("redlock.drift", "none"),
            ("redlock.value", "per-acquire"),
            ("redlock.failed", "delete"),
            ("redlock.error", "no"),
            ("redlock.extend", "compare"),
            ("redlock.extensions", "1000000"),
            ("redlock.tries", "0"),
            ("acquire.retry", "1s"),
            ("acquire.jitter", "0s"),
            ("client.clock", "wall"),
        ],
    },
    Preset {
        key: KEY,
        word: "pottery",
        about: "The client asks all Redis nodes at once and decides as soon as a majority has \
                granted the lock in time. Its attempts are up to 200 ms apart, each with a fresh \
                value. It extends at most three times.",
        place: "brainix/pottery 3.0.1, 2026, redlock.py",
        settings: &[
            ("redlock.order", "parallel"),
            ("redlock.patience", "60s"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "yes"),
            ("redlock.count_from", "try"),
            ("redlock.elapsed", "checked"),
            ("redlock.drift", "exact"),
            ("redlock.value", "per-try"),
            ("redlock.failed", "delete"),
            ("redlock.error", "no"),
            ("redlock.extend", "compare"),
            ("redlock.extensions", "3"),
            ("redlock.tries", "0"),
            ("acquire.retry", "0s"),
            ("acquire.jitter", "200ms"),
            ("client.clock", "mono"),
        ],
    },
    Preset {
        key: KEY,
        word: "redlock-net",
        about: "The client asks all Redis nodes at once. It makes three attempts with the same \
                value, up to 400 ms apart. It extends without a limit, and an extension recreates \
                an expired lock.",
        place: "samcook/RedLock.net, 2022, Extend.lua",
        settings: &[
            ("redlock.order", "parallel"),
            ("redlock.patience", "5s"),
            ("redlock.holder_patience", "0s"),
            ("redlock.decide", "all"),
            ("redlock.count_from", "try"),
            ("redlock.elapsed", "checked"),
            ("redlock.drift", "exact"),
            ("redlock.value", "per-acquire"),
            ("redlock.failed", "delete"),
            ("redlock.error", "no"),
            ("redlock.extend", "set"),
            ("redlock.extensions", "1000000"),
            ("redlock.tries", "3"),
            ("acquire.retry", "0s"),
            ("acquire.jitter", "400ms"),
            ("client.clock", "mono"),
        ],
    },
];
