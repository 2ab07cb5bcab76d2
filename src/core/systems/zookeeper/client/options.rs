//! The ZooKeeper client's options for its session and its lock recipe.

use crate::judge::Ask;
use crate::sim::Micros;
use crate::systems::{Setting, SettingKind, Settings};

/// The znode that a waiter watches.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Watching {
    /// The znode before the waiter's own.
    #[default]
    Predecessor,
    /// The parent, which reports every created or deleted child.
    Parent,
    /// The first znode in the queue.
    Lowest,
}

impl Watching {
    /// The request kind for this watch.
    pub fn asked(self) -> Ask {
        match self {
            Watching::Predecessor | Watching::Lowest => Ask::Watch,
            Watching::Parent => Ask::WatchAll,
        }
    }
}

/// The prefix of a znode's name.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Naming {
    /// A prefix unique to the attempt, so that the client can find its znode again.
    #[default]
    Guid,
    /// No identifying prefix.
    Plain,
    /// The session id.
    Session,
}

/// How a client sorts the queue.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Sorting {
    /// By sequence number.
    #[default]
    Number,
    /// By the whole name.
    Name,
    /// By the number, compared as text.
    Digits,
}

/// How a client treats an existing znode with its own prefix.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Adopting {
    /// Adopt the znode only if it belongs to the current session.
    #[default]
    OwnSession,
    /// Adopt the znode regardless of its session.
    Any,
    /// Adopt the znode, but wait for it as if another client owned it.
    AsAnothers,
}

/// When a client drops its belief without notice that its znode is gone.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Doubting {
    /// As soon as its connection is lost.
    #[default]
    Disconnected,
    /// When the client learns that its session has expired.
    Expired,
    /// Never: the client does not check.
    Never,
}

/// The value that a client sends to the resource as its token.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum TokenOf {
    /// The transaction that created the znode.
    #[default]
    Czxid,
    /// The znode's sequence number.
    Sequence,
    /// The znode's data version.
    Version,
    /// The transaction that last set the znode's data.
    Mzxid,
    /// The number of changes to the parent's children.
    Cversion,
    /// The transaction that last changed the parent's children.
    Pzxid,
    /// The session.
    Session,
}

/// All client options.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct ClientOptions {
    pub(crate) watching: Watching,
    pub(crate) naming: Naming,
    pub(crate) sorting: Sorting,
    pub(crate) doubting: Doubting,
    pub(crate) token: TokenOf,
    /// A release also deletes the parent if it is empty.
    pub(crate) deletes_parent: bool,
    pub(crate) adopting: Adopting,
    /// The client does not retry a release after a connection loss.
    pub(crate) releases_once: bool,
    /// Watches are not set again on another connection.
    pub(crate) forgets_watches: bool,
    /// The requested session timeout.
    pub(crate) timeout: Micros,
    /// The longest backoff before trying the next server.
    pub(crate) backoff: Micros,
    /// The client expires its own session after four thirds of the timeout.
    pub(crate) expires_itself: bool,
}

impl ClientOptions {
    pub(crate) fn of(settings: &Settings) -> ClientOptions {
        let word = |key| settings.word(key);
        ClientOptions {
            watching: match word("lock.watch") {
                "parent" => Watching::Parent,
                "lowest" => Watching::Lowest,
                _ => Watching::Predecessor,
            },
            naming: match word("lock.name") {
                "plain" => Naming::Plain,
                "session" => Naming::Session,
                _ => Naming::Guid,
            },
            sorting: match word("lock.sort") {
                "name" => Sorting::Name,
                "digits" => Sorting::Digits,
                _ => Sorting::Number,
            },
            doubting: match word("lock.disconnected") {
                "wait" => Doubting::Expired,
                "ignore" => Doubting::Never,
                _ => Doubting::Disconnected,
            },
            token: match word("lock.token") {
                "sequence" => TokenOf::Sequence,
                "version" => TokenOf::Version,
                "mzxid" => TokenOf::Mzxid,
                "cversion" => TokenOf::Cversion,
                "pzxid" => TokenOf::Pzxid,
                "session" => TokenOf::Session,
                _ => TokenOf::Czxid,
            },
            deletes_parent: word("lock.parent") == "delete",
            adopting: match word("lock.adopt") {
                "any" => Adopting::Any,
                "as-anothers" => Adopting::AsAnothers,
                _ => Adopting::OwnSession,
            },
            releases_once: word("lock.release") == "once",
            forgets_watches: word("lock.rewatch") == "forget",
            timeout: settings.span("session.timeout"),
            backoff: settings.span("session.backoff"),
            expires_itself: word("zookeeper.version") == "zookeeper-3.9.3",
        }
    }
}

/// The settings of a client, beside those of the servers.
pub const CLIENT_SETTINGS: &[Setting] = &[
    Setting {
        key: "zookeeper.profile",
        kind: SettingKind::Choice(crate::systems::zookeeper::presets::WORDS),
        default: "by-the-book",
        about: "Which client library it is. It sets `lock.watch`, `lock.name`, `lock.sort`, \
                `lock.disconnected`, `lock.adopt` and `lock.release`; what a scenario sets beside it \
                holds.",
    },
    Setting {
        key: "session.timeout",
        kind: SettingKind::Term,
        default: "10s",
        about: "For how long a client asks the servers to keep its session without hearing of it. They \
                grant between 2 and 20 of their ticks.",
    },
    Setting {
        key: "session.backoff",
        kind: SettingKind::Span,
        default: "1s",
        about: "The most that a client waits before it turns to the next server, drawn anew each time. Before \
                it turns again to the one that it was connected to last, it waits as long once more.",
    },
    Setting {
        key: "lock.watch",
        kind: SettingKind::Choice(&["predecessor", "parent", "lowest"]),
        default: "predecessor",
        about: "What a waiter watches: the znode before its own; the parent of all of them, which wakes \
                every waiter each time; the first of them, which wakes every waiter when it goes.",
    },
    Setting {
        key: "lock.name",
        kind: SettingKind::Choice(&["guid", "plain", "session"]),
        default: "guid",
        about: "What stands before the number in a znode’s name: letters of which there are no others, \
                by which a client finds it again when it lost the answer; nothing; the session’s number.",
    },
    Setting {
        key: "lock.sort",
        kind: SettingKind::Choice(&["number", "name", "digits"]),
        default: "number",
        about: "In which order a client reads the queue: by the number behind each name; by the whole \
                name, which whatever stands in front decides; by the number as text.",
    },
    Setting {
        key: "lock.disconnected",
        kind: SettingKind::Choice(&["stop", "wait", "ignore"]),
        default: "stop",
        about: "When a holder stops believing: when its connection is lost; when it hears that its \
                session is over; at its release, whatever it hears.",
    },
    Setting {
        key: "lock.rewatch",
        kind: SettingKind::Choice(&["again", "forget"]),
        default: "again",
        about: "What becomes of a client’s watches when its connection breaks: whoever waits is told, and \
                looks again, and on the next connection they are set again; they are forgotten.",
    },
    Setting {
        key: "lock.token",
        kind: SettingKind::Choice(&[
            "czxid", "sequence", "version", "mzxid", "cversion", "pzxid", "session",
        ]),
        default: "czxid",
        about: "What a client shows the resource: the transaction that made its znode; the number behind \
                its name; how often its data was set; the transaction that last did; how often a child of \
                the parent came or went; the transaction in which one last did; its session.",
    },
    Setting {
        key: "lock.parent",
        kind: SettingKind::Choice(&["keep", "delete"]),
        default: "keep",
        about: "What becomes of a lock’s parent that is empty after a release: it stays; the releaser \
                deletes it, and the next client makes it anew, with numbers from 0.",
    },
    Setting {
        key: "lock.adopt",
        kind: SettingKind::Choice(&["own-session", "any", "as-anothers"]),
        default: "own-session",
        about: "Which znode with its own letters a client takes for its own: one of its present session; \
                any, also that of a session which is over; any, and then it waits for it as if it was \
                another’s.",
    },
    Setting {
        key: "lock.release",
        kind: SettingKind::Choice(&["again", "once"]),
        default: "again",
        about: "What a client does about a release whose answer was lost with the connection: it sends \
                it again; nothing.",
    },
];
