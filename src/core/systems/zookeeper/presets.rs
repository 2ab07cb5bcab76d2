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
        about: "The client gives its znode a unique name, sorts the queue by sequence number and \
                watches the znode ahead of it. A holder stops when it is disconnected.",
        place: "ZooKeeper documentation, Recipes, “Locks”, and Programmer’s Guide, “ZooKeeper Sessions”",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "guid"),
            ("lock.sort", "number"),
            ("lock.disconnected", "stop"),
            ("lock.adopt", "own-session"),
            ("lock.release", "again"),
            ("lock.holds", "one"),
        ],
    },
    Preset {
        key: KEY,
        word: "curator",
        about: "InterProcessMutex uses a protected create and retries a delete until it succeeds. \
                A holder learns of a lost session only if its program listens for that event. A \
                waiting client checks the queue again after it loses its connection. It \
                counts the holds of a thread. Lockscope leaves out two details. The library \
                deletes its znode and throws if its retries run out before it reconnects. The \
                server eventually deletes empty parents.",
        place: "apache/curator 5.9.0, InterProcessMutex, LockInternals, StandardLockInternalsDriver, ProtectedMode; \
         a znode of another session is deleted since 4.2.0 (CURATOR-498)",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "guid"),
            ("lock.sort", "digits"),
            ("lock.disconnected", "ignore"),
            ("lock.adopt", "own-session"),
            ("lock.release", "again"),
            ("lock.holds", "count"),
        ],
    },
    Preset {
        key: KEY,
        word: "kazoo",
        about: "Before it retries a create, kazoo’s Lock looks for its unique prefix, even among \
                znodes of another session. Only a release clears the `is_acquired` flag, and the \
                client retries a release. It compares sequence numbers as text, so a client with \
                a negative number never waits. A waiting client checks the queue again after it \
                loses its connection. The library also checks when it reconnects, which Lockscope \
                does not model.",
        place: "python-zk/kazoo 2.11.0, recipe/lock.py; it has rechecked the queue since 2.3.0",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "guid"),
            ("lock.sort", "digits"),
            ("lock.disconnected", "ignore"),
            ("lock.adopt", "any"),
            ("lock.release", "again"),
            ("lock.holds", "one"),
        ],
    },
    Preset {
        key: KEY,
        word: "write-lock",
        about: "ZooKeeper’s own WriteLock puts the session id in the znode’s name, so that it can \
                find the znode after a lost reply. But it stores that name without the directory, \
                mistakes the znode for its predecessor and waits forever. It has sorted by \
                sequence number since ZOOKEEPER-2931. It tries a delete only once, and a holder \
                ignores all session events.",
        place: "apache/zookeeper 3.9.5, zookeeper-recipes-lock, WriteLock, ZNodeName",
        settings: &[
            ("lock.watch", "predecessor"),
            ("lock.name", "session"),
            ("lock.sort", "number"),
            ("lock.disconnected", "ignore"),
            ("lock.adopt", "as-anothers"),
            ("lock.release", "once"),
            ("lock.holds", "one"),
        ],
    },
];
