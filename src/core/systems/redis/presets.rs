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
        about: "All masters at once, a fresh value for each try, the time looked at when all have answered, \
         everything deleted after a failure, three extensions (it names no number; this one is ours). For a \
         lock of 10 s it speaks of 5 to 50 ms for each master: here messages take longer.",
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
        about: "The reference: one master after another, three tries with the same value, up to 200 ms between \
         them, the wall clock.",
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
        about: "One master after another, a fresh value for each of four tries, 200 to 250 ms between them; an \
         extension is one more try, which sets a lock again that is gone, and deletes all of it where it \
         fails. It also takes a lock of which no time at all is left. It waits 100 ms for a master, and \
         here twice as long: that is what a message and its answer take.",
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
        about: "One master after another, three tries with the same value, 200 ms between them; where one \
         master fails although a majority said yes in time, it raises an error and leaves the keys.",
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
        about: "All masters at once, 32 tries with the same value, 50 to 250 ms between them, a hundredth for \
         clocks without the 2 ms. A try waits for a twentieth of the time to live, here of 8 s; an \
         extension and a release wait as long as the connection does, here 3 s as with go-redis.",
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
        about: "Decides as soon as a majority has said the same and never looks if there is time left, which it \
         counts from its first try. What a failed try has set blocks its next one, until it gives up and \
         deletes all. Eleven tries, 100 to 300 ms between them, the wall clock. That it tries an extension \
         and a release as often is not modelled.",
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
        about: "One master after another, and after each a look whether it has asked for too long. Its keys first \
         have twice the time that it may ask, and after the last master the full time to live. Nothing is \
         allowed for clocks. That it draws the time that it may ask, asks no further master once three \
         have refused or one has after three yes, and waits for messages of its masters instead of trying \
         again, is not modelled.",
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
        about: "All masters at once, decided as soon as a majority has said yes in time, a fresh value for each \
         try, up to 200 ms between them, three extensions.",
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
        about: "All masters at once, three tries with the same value, up to 400 ms between them; it extends \
         without a limit, and an extension sets a lock again that is gone.",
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
