//! Presets that model real ZooKeeper client libraries.
//!
//! Each library's source shows how it handles connection loss, lost replies and session expiry. A
//! preset's description names the behaviour that is not modelled.

use crate::systems::Preset;

const KEY: &str = "zookeeper.profile";

/// The names of all presets, in display order.
pub(super) const WORDS: &[&str] = &["by-the-book", "curator", "kazoo", "write-lock"];

/// The presets. The first is ZooKeeper's documented recipe, in a program that stops when
/// disconnected.
pub const PROFILES: &[Preset] = &[
    Preset {
        key: KEY,
        word: "by-the-book",
        about: "A unique name, the order of the numbers, a watch on the znode before one’s own, and a holder \
         that stops when it is disconnected.",
        place: "ZooKeeper documentation, Recipes, “Locks”, and Programmer’s Guide, “ZooKeeper Sessions”",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "guid"),
            ("lock.sort", "number"),
            ("lock.disconnected", "stop"),
            ("lock.adopt", "own-session"),
            ("lock.release", "again"),
        ],
    },
    Preset {
        key: KEY,
        word: "curator",
        about: "InterProcessMutex: a protected create, a delete that is repeated until it is done, and a holder \
         that is told nothing of a lost session unless its program listens. Whoever waits looks again when \
         its connection is lost; that it deletes its znode and throws where its retries run out before there \
         is another one is not modelled. Nor are its second acquire by one thread, which asks nobody, and \
         its parents, which the server deletes some time after they are empty.",
        place: "apache/curator 5.9.0, InterProcessMutex, LockInternals, StandardLockInternalsDriver, ProtectedMode; \
         a znode of another session is deleted since 4.2.0 (CURATOR-498)",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "guid"),
            ("lock.sort", "digits"),
            ("lock.disconnected", "ignore"),
            ("lock.adopt", "own-session"),
            ("lock.release", "again"),
        ],
    },
    Preset {
        key: KEY,
        word: "kazoo",
        about: "Lock: a unique prefix that is looked for before it creates again, whosesoever session the znode \
         is of; a flag `is_acquired` that only the release takes back; a release that is repeated. \
         Numbers are compared as text, so that nobody waits below 0. Whoever waits looks again when its \
         connection is lost; that it also does when there is another one is not modelled.",
        place: "python-zk/kazoo 2.11.0, recipe/lock.py; it looks again since 2.3.0",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "guid"),
            ("lock.sort", "digits"),
            ("lock.disconnected", "ignore"),
            ("lock.adopt", "any"),
            ("lock.release", "again"),
        ],
    },
    Preset {
        key: KEY,
        word: "write-lock",
        about: "ZooKeeper’s own WriteLock: its session in the name, by which it finds its znode again where the \
         answer was lost. It keeps that znode without its directory, takes it for another’s that stands \
         before its own, and waits for ever. The order of the numbers since ZOOKEEPER-2931, a delete that is \
         tried once, and an owner that no event makes doubt.",
        place: "apache/zookeeper 3.9.5, zookeeper-recipes-lock, WriteLock, ZNodeName",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "session"),
            ("lock.sort", "number"),
            ("lock.disconnected", "ignore"),
            ("lock.adopt", "as-anothers"),
            ("lock.release", "once"),
        ],
    },
];
