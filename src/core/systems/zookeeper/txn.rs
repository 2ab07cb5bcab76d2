//! Transactions: the log entries that the leader makes from requests.

use std::rc::Rc;

use super::path::Path;
use super::protocol::{Code, SessionId, Zxid};
use crate::sim::{Micros, ProcId};
use crate::systems::consensus::{Peer, Stamp};

/// The owner of a znode.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ZnodeOwner {
    /// The znode has no owner and stays until it is deleted.
    Nobody,
    /// The znode ends with this session.
    Session(SessionId),
    /// The server deletes the znode some time after its last child is gone.
    Container,
}

impl ZnodeOwner {
    /// The session that an ephemeral znode ends with.
    pub fn session(self) -> Option<SessionId> {
        if let ZnodeOwner::Session(session) = self { Some(session) } else { None }
    }
}

/// A transaction: what one entry of the log does to every server's tree.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Txn {
    /// The requesting or closing session. `None` for the leader's own housekeeping.
    pub session: Option<SessionId>,
    /// The requester: a client, or the leader.
    pub by: ProcId,
    /// The waiting request. `None` if the leader started the transaction.
    pub asker: Option<Asker>,
    /// The operation.
    pub op: TxnOp,
}

/// Identifies the client request that waits for a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Asker {
    /// The server that the client is connected to.
    pub server: Peer,
    /// That server's number for the request.
    pub ticket: u64,
}

/// A transaction's operation. The leader has validated it, so applying it cannot fail.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum TxnOp {
    /// Opens a session.
    Open {
        /// The session timeout.
        timeout: Micros,
    },
    /// Closes a session and deletes its znodes.
    Close {
        /// The deleted znodes.
        gone: Rc<[Path]>,
        /// Whether the session timed out.
        expired: bool,
    },
    /// Creates a znode.
    Create {
        /// The full path, including any sequence number.
        path: Path,
        /// The znode's data.
        data: Rc<str>,
        /// The znode's owner.
        owner: ZnodeOwner,
        /// The parent's new stored counter.
        counter: i32,
    },
    /// Deletes a znode.
    Delete(Path),
    /// Sets a znode's data.
    SetData {
        /// The znode to change.
        path: Path,
        /// The new data.
        data: Rc<str>,
        /// The new version.
        version: i32,
    },
    /// A version check that passed.
    Check,
    /// Several operations, applied atomically.
    Multi(Rc<[TxnOp]>),
    /// A failed request. A failure also consumes a zxid.
    Error(Code),
    /// A znode that an administrator created, with a given count of past children.
    Install {
        /// The znode's path.
        path: Path,
        /// The znode's stored counter.
        counter: i32,
    },
}

/// Converts a stamp to a zxid: the epoch in the high half, the counter in the low half.
pub fn zxid(stamp: Stamp) -> Zxid {
    Zxid(u64::from(stamp.term) << 32 | u64::from(stamp.index))
}
