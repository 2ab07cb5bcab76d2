//! ZooKeeper's client protocol: requests, replies, error codes and watch events.

use std::rc::Rc;

use super::path::Path;
use crate::judge::Token;
use crate::sim::Micros;

/// A transaction id: the leader's epoch in the high half, a counter in the low half.
///
/// All 64 bits matter. A number with 53 bits of precision is inexact from epoch 2²¹ on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Zxid(pub u64);

/// A session id, never 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct SessionId(pub u64);

impl Zxid {
    /// The id as a token for a resource.
    pub const fn token(self) -> Token {
        Token(self.0.cast_signed())
    }
}

impl SessionId {
    /// The id as a token for a resource.
    pub const fn token(self) -> Token {
        Token(self.0.cast_signed())
    }
}

/// The secret that proves ownership of a session.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Password(pub u64);

/// A znode's lifetime, and whether its name gets a sequence number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum CreateMode {
    /// The znode stays until it is deleted.
    Persistent,
    /// Persistent, with a sequence number.
    PersistentSequential,
    /// The znode ends with the session that created it.
    Ephemeral,
    /// Ephemeral, with a sequence number.
    EphemeralSequential,
    /// The server deletes the znode some time after its last child is gone.
    Container,
}

/// The scope of a persistent watch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum AddWatch {
    /// Covers the znode and its list of children.
    Persistent,
    /// Covers the znode and all its descendants.
    PersistentRecursive,
}

/// Which of a client's watches to remove from a znode.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum WatchKind {
    /// Child watches.
    Children,
    /// Data and existence watches.
    Data,
    /// All watches.
    Any,
}

/// A client's request.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Request {
    /// The first request on a connection. Opens or resumes a session.
    Connect {
        /// The session to resume, with its password.
        session: Option<(SessionId, Password)>,
        /// The requested session timeout. The server clamps it.
        timeout: Micros,
        /// The latest transaction that the client has seen.
        seen: Zxid,
    },
    /// A heartbeat.
    Ping,
    /// Creates a znode. A sequential znode gets its number from the parent.
    Create {
        /// The full path, without the sequence number.
        path: Path,
        /// The znode's data.
        data: Rc<str>,
        /// The znode's lifetime, and whether it is sequential.
        mode: CreateMode,
        /// The reply includes the znode's [`Stat`] (`create2`).
        stat: bool,
    },
    /// Deletes a znode, optionally only at a given version.
    Delete {
        /// The znode to delete.
        path: Path,
        /// Only at this version.
        version: Option<i32>,
    },
    /// Sets a znode's data.
    SetData {
        /// The znode to change.
        path: Path,
        /// The new data.
        data: Rc<str>,
        /// Only at this version.
        version: Option<i32>,
    },
    /// Checks a znode's version, as part of a [`Request::Multi`].
    Check {
        /// The znode to check.
        path: Path,
        /// The expected version.
        version: Option<i32>,
    },
    /// Runs all these requests or none, as one transaction.
    Multi(Rc<[Request]>),
    /// Checks whether a znode exists.
    Exists {
        /// The znode to check.
        path: Path,
        /// Whether to set a watch.
        watch: bool,
    },
    /// Reads a znode's data.
    GetData {
        /// The znode to read.
        path: Path,
        /// Whether to set a watch.
        watch: bool,
    },
    /// Lists a znode's children.
    GetChildren {
        /// The parent znode.
        path: Path,
        /// Whether to watch the children.
        watch: bool,
        /// The answer carries the parent's [`Stat`] (`getChildren2`).
        stat: bool,
    },
    /// Waits until this server has everything that the leader had committed at the time of the
    /// request.
    Sync {
        /// Any path: all of them are brought up to date.
        path: Path,
    },
    /// Restores a client's watches after a reconnect. The server reports missed changes at once.
    SetWatches {
        /// The latest transaction that the client had seen.
        seen: Zxid,
        /// Data watches.
        data: Rc<[Path]>,
        /// Watches of znodes that were not there.
        exist: Rc<[Path]>,
        /// Watches of children.
        child: Rc<[Path]>,
    },
    /// Sets a persistent watch, which stays after it fires.
    AddWatch {
        /// The znode to watch.
        path: Path,
        /// The watch's scope.
        mode: AddWatch,
    },
    /// Removes this client's watches from a znode.
    RemoveWatches {
        /// The watched znode.
        path: Path,
        /// The kind of watches to remove.
        kind: WatchKind,
    },
    /// Closes the session and deletes its ephemeral znodes.
    CloseSession,
}

impl Request {
    /// The request's name in the wire protocol.
    pub const fn name(&self) -> &'static str {
        match self {
            Request::Connect { .. } => "connect",
            Request::Ping => "ping",
            Request::Create { mode: CreateMode::Container, .. } => "createContainer",
            Request::Create { stat: true, .. } => "create2",
            Request::Create { .. } => "create",
            Request::Delete { .. } => "delete",
            Request::SetData { .. } => "setData",
            Request::Check { .. } => "check",
            Request::Multi(_) => "multi",
            Request::Exists { .. } => "exists",
            Request::GetData { .. } => "getData",
            Request::GetChildren { stat: true, .. } => "getChildren2",
            Request::GetChildren { .. } => "getChildren",
            Request::Sync { .. } => "sync",
            Request::SetWatches { .. } => "setWatches",
            Request::AddWatch { .. } => "addWatch",
            Request::RemoveWatches { .. } => "removeWatches",
            Request::CloseSession => "closeSession",
        }
    }

    /// Whether the request goes through the leader and a majority, and consumes a zxid.
    pub const fn writes(&self) -> bool {
        matches!(
            self,
            Request::Create { .. }
                | Request::Delete { .. }
                | Request::SetData { .. }
                | Request::Check { .. }
                | Request::Multi(_)
                | Request::CloseSession
        )
    }
}

/// A znode's metadata, as clients see it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Stat {
    /// The transaction that created the znode.
    pub czxid: Zxid,
    /// The transaction that last set its data.
    pub mzxid: Zxid,
    /// The transaction that last made or deleted a child.
    pub pzxid: Zxid,
    /// How often its data was set.
    pub version: i32,
    /// How often a child was created or deleted. The server's own counter counts only creations.
    pub cversion: i32,
    /// The session that owns an ephemeral znode.
    pub owner: Option<SessionId>,
    /// The data length in bytes.
    pub length: i32,
    /// The number of children.
    pub children: i32,
}

/// Why a server refused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Code {
    /// 0: this part of a failed transaction was valid.
    Ok,
    /// −2: this part of a failed transaction follows the invalid part.
    RuntimeInconsistency,
    /// −8: the path is invalid.
    BadArguments,
    /// −101: there is no such znode.
    NoNode,
    /// −103: the version does not match.
    BadVersion,
    /// −108: an ephemeral znode cannot have children.
    NoChildrenForEphemerals,
    /// −110: the znode already exists.
    NodeExists,
    /// −111: the znode has children.
    NotEmpty,
    /// −112: the session is over.
    SessionExpired,
    /// −118: the session has moved to another server.
    SessionMoved,
    /// −121: there is no such watch.
    NoWatcher,
}

impl Code {
    /// The number on the wire.
    pub const fn number(self) -> i32 {
        match self {
            Code::Ok => 0,
            Code::RuntimeInconsistency => -2,
            Code::BadArguments => -8,
            Code::NoNode => -101,
            Code::BadVersion => -103,
            Code::NoChildrenForEphemerals => -108,
            Code::NodeExists => -110,
            Code::NotEmpty => -111,
            Code::SessionExpired => -112,
            Code::SessionMoved => -118,
            Code::NoWatcher => -121,
        }
    }

    /// The error's name in client libraries.
    pub const fn name(self) -> &'static str {
        match self {
            Code::Ok => "Ok",
            Code::RuntimeInconsistency => "RuntimeInconsistency",
            Code::BadArguments => "BadArguments",
            Code::NoNode => "NoNode",
            Code::BadVersion => "BadVersion",
            Code::NoChildrenForEphemerals => "NoChildrenForEphemerals",
            Code::NodeExists => "NodeExists",
            Code::NotEmpty => "NotEmpty",
            Code::SessionExpired => "SessionExpired",
            Code::SessionMoved => "SessionMoved",
            Code::NoWatcher => "NoWatcher",
        }
    }
}

/// A server's reply.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Reply {
    /// The server accepts the session. The client must make contact within each timeout.
    Connected {
        /// The session.
        session: SessionId,
        /// The password for resuming the session.
        password: Password,
        /// The time-out that the server grants.
        timeout: Micros,
    },
    /// The session has expired, or the password is wrong. The server closes the connection.
    Expired,
    /// The request failed.
    Error(Code),
    /// The request succeeded.
    Done,
    /// The new znode's path, and its stat if requested.
    Created(Path, Option<Stat>),
    /// A znode's stat.
    Stat(Stat),
    /// A znode's data and stat.
    Data(Rc<str>, Stat),
    /// The sorted names of the children, and the parent's stat if requested.
    Children(Rc<[Rc<str>]>, Option<Stat>),
    /// One answer for each part.
    Multi(Rc<[Reply]>),
}

impl Reply {
    /// The reply's label in the diagram.
    pub const fn name(&self) -> &'static str {
        match self {
            Reply::Connected { .. } => "connected",
            Reply::Expired => "expired",
            Reply::Error(code) => code.name(),
            Reply::Done => "ok",
            Reply::Created(..) => "created",
            Reply::Stat(_) => "stat",
            Reply::Data(..) => "data",
            Reply::Children(..) => "children",
            Reply::Multi(_) => "results",
        }
    }
}

/// The type of a watch event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Change {
    /// `NodeCreated`.
    Created,
    /// `NodeDeleted`.
    Deleted,
    /// `NodeDataChanged`.
    DataChanged,
    /// `NodeChildrenChanged`.
    ChildrenChanged,
}

impl Change {
    /// The event's name in client libraries.
    pub const fn name(self) -> &'static str {
        match self {
            Change::Created => "NodeCreated",
            Change::Deleted => "NodeDeleted",
            Change::DataChanged => "NodeDataChanged",
            Change::ChildrenChanged => "NodeChildrenChanged",
        }
    }
}

/// A packet between client and server. The server answers each connection's requests in order.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Packet {
    /// A request.
    Ask(Rc<Request>),
    /// A reply, with the server's last applied transaction.
    Answer(Rc<Reply>, Zxid),
    /// A watch has fired: what changed, and where.
    Event(Change, Path),
    /// The sender has closed the connection.
    Close,
}
