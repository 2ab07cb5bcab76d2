//! The settings of ZooKeeper's servers and of its client.

use super::presets::WORDS;
use crate::sim::Micros;
use crate::systems::{Setting, SettingKind};

/// With a shorter tick, traffic between servers would outweigh client traffic.
const SHORTEST_TICK: Micros = Micros::from_millis(100);

pub(super) const SETTINGS: &[Setting] = &[
    // The servers.
    Setting {
        key: "zookeeper.servers",
        kind: SettingKind::Choice(&["1", "3", "5"]),
        default: "3",
        fixed: true,
        about: "How many servers there are, as nodes `zk-a` to `zk-e`. The last of them leads at first.",
    },
    Setting {
        key: "zookeeper.tick",
        kind: SettingKind::Least(SHORTEST_TICK),
        default: "2s",
        fixed: true,
        about: "The unit of all that servers count (`tickTime`), at least 100 ms: a session lasts from 2 \
                to 20 of it, and its end is rounded up to the next.",
    },
    Setting {
        key: "zookeeper.sync_limit",
        kind: SettingKind::Choice(&["2", "5", "10"]),
        default: "5",
        fixed: true,
        about: "After how many ticks of silence a leader and a follower give each other up (`syncLimit`).",
    },
    Setting {
        key: "zookeeper.init_limit",
        kind: SettingKind::Choice(&["5", "10", "20"]),
        default: "10",
        fixed: true,
        about: "How many ticks a follower may take until it knows what a new leader knows \
                (`initLimit`).",
    },
    Setting {
        key: "zookeeper.version",
        kind: SettingKind::Choice(&["zookeeper-3.5", "zookeeper-3.8", "zookeeper-3.9.3"]),
        default: "zookeeper-3.8",
        fixed: true,
        about: "Which release it is, where they differ: up to 3.5 the number behind a name goes on below \
                0 after the largest one, and from 3.6 on it stays there; from 3.9.3 on a client takes its \
                session for over by itself after four thirds of its time-out.",
    },
    Setting {
        key: "zookeeper.created",
        kind: SettingKind::UpTo(i32::MAX as u64),
        default: "0",
        fixed: true,
        about: "How many children each lock’s parent has had before the run: the number behind the next \
                name. There is room for 2147483647.",
    },
    // The client.
    Setting {
        key: "zookeeper.profile",
        kind: SettingKind::Choice(WORDS),
        default: "by-the-book",
        fixed: false,
        about: "Which client library it is. It sets `lock.watch`, `lock.name`, `lock.sort`, \
                `lock.disconnected`, `lock.adopt` and `lock.release`; what a scenario sets beside it \
                holds.",
    },
    Setting {
        key: "session.timeout",
        kind: SettingKind::Term,
        default: "10s",
        fixed: false,
        about: "For how long a client asks the servers to keep its session without hearing of it. They \
                grant between 2 and 20 of their ticks.",
    },
    Setting {
        key: "session.backoff",
        kind: SettingKind::Span,
        default: "1s",
        fixed: false,
        about: "The most that a client waits before it turns to the next server, drawn anew each time. Before \
                it turns again to the one that it was connected to last, it waits as long once more.",
    },
    Setting {
        key: "lock.watch",
        kind: SettingKind::Choice(&["predecessor", "parent", "lowest"]),
        default: "predecessor",
        fixed: false,
        about: "What a waiter watches: the znode before its own; the parent of all of them, which wakes \
                every waiter each time; the first of them, which wakes every waiter when it goes.",
    },
    Setting {
        key: "lock.name",
        kind: SettingKind::Choice(&["guid", "plain", "session"]),
        default: "guid",
        fixed: false,
        about: "What stands before the number in a znode’s name: letters of which there are no others, \
                by which a client finds it again when it lost the answer; nothing; the session’s number.",
    },
    Setting {
        key: "lock.sort",
        kind: SettingKind::Choice(&["number", "name", "digits"]),
        default: "number",
        fixed: false,
        about: "In which order a client reads the queue: by the number behind each name; by the whole \
                name, which whatever stands in front decides; by the number as text.",
    },
    Setting {
        key: "lock.disconnected",
        kind: SettingKind::Choice(&["stop", "wait", "ignore"]),
        default: "stop",
        fixed: false,
        about: "When a holder stops believing: when its connection is lost; when it hears that its \
                session is over; at its release, whatever it hears.",
    },
    Setting {
        key: "lock.rewatch",
        kind: SettingKind::Choice(&["again", "forget"]),
        default: "again",
        fixed: false,
        about: "What becomes of a client’s watches when its connection breaks: whoever waits is told, and \
                looks again, and on the next connection they are set again; they are forgotten.",
    },
    Setting {
        key: "lock.token",
        kind: SettingKind::Choice(&[
            "czxid", "sequence", "version", "mzxid", "cversion", "pzxid", "session",
        ]),
        default: "czxid",
        fixed: false,
        about: "What a client shows the resource: the transaction that made its znode; the number behind \
                its name; how often its data was set; the transaction that last did; how often a child of \
                the parent came or went; the transaction in which one last did; its session.",
    },
    Setting {
        key: "lock.parent",
        kind: SettingKind::Choice(&["keep", "delete"]),
        default: "keep",
        fixed: false,
        about: "What becomes of a lock’s parent that is empty after a release: it stays; the releaser \
                deletes it, and the next client makes it anew, with numbers from 0.",
    },
    Setting {
        key: "lock.adopt",
        kind: SettingKind::Choice(&["own-session", "any", "as-anothers"]),
        default: "own-session",
        fixed: false,
        about: "Which znode with its own letters a client takes for its own: one of its present session; \
                any, also that of a session which is over; any, and then it waits for it as if it was \
                another’s.",
    },
    Setting {
        key: "lock.release",
        kind: SettingKind::Choice(&["again", "once"]),
        default: "again",
        fixed: false,
        about: "What a client does about a release whose answer was lost with the connection: it sends \
                it again; nothing.",
    },
];
