//! The ZooKeeper client's options for its session and its lock recipe.

use crate::judge::Ask;
use crate::sim::Micros;
use crate::systems::Settings;
use crate::systems::zookeeper::token_source::TokenSource;

/// The znode that a waiter watches.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Watching {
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
pub(super) enum Naming {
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
pub(super) enum Sorting {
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
pub(super) enum Adopting {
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
pub(super) enum Doubting {
    /// As soon as its connection is lost.
    #[default]
    Disconnected,
    /// When the client learns that its session has expired.
    Expired,
    /// Never: the client does not check.
    Never,
}

/// All client options.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct ClientOptions {
    pub(super) watching: Watching,
    pub(super) naming: Naming,
    pub(super) sorting: Sorting,
    pub(super) doubting: Doubting,
    pub(super) token: TokenSource,
    /// A release also deletes the parent if it is empty.
    pub(super) deletes_parent: bool,
    pub(super) adopting: Adopting,
    /// The client does not retry a release after a connection loss.
    pub(super) releases_once: bool,
    /// Watches are not set again on another connection.
    pub(super) forgets_watches: bool,
    /// `await` also waits for a watch on a znode that was gone.
    pub(super) awaits_missing: bool,
    /// A task's nested acquires each need a release.
    pub(super) counts_holds: bool,
    /// The requested session timeout.
    pub(super) timeout: Micros,
    /// Each client tries another server first.
    pub(super) spreads: bool,
    /// The longest backoff before trying the next server.
    pub(super) backoff: Micros,
    /// The client expires its own session after four thirds of the timeout.
    pub(super) expires_itself: bool,
}

impl ClientOptions {
    pub(super) fn of(settings: &Settings) -> ClientOptions {
        let word = |key| settings.choice(key);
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
            token: TokenSource::of(word("lock.token")),
            deletes_parent: word("lock.parent") == "delete",
            adopting: match word("lock.adopt") {
                "any" => Adopting::Any,
                "as-anothers" => Adopting::AsAnothers,
                _ => Adopting::OwnSession,
            },
            releases_once: word("lock.release") == "once",
            forgets_watches: word("lock.rewatch") == "forget",
            awaits_missing: word("lock.await") == "wait",
            counts_holds: word("lock.holds") == "count",
            timeout: settings.duration("session.timeout"),
            spreads: settings.choice("session.server") == "own",
            backoff: settings.duration("session.backoff"),
            expires_itself: word("zookeeper.version") == "zookeeper-3.9.3",
        }
    }
}
