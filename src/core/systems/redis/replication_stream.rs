//! The data of replication: its messages, each link's state and the failover group.

use std::rc::Rc;

use super::keyspace::Keyspace;
use super::persistence::Batch;
use crate::sim::{ConnId, ProcId};
use crate::systems::Body;

/// A message between a master and a replica.
#[derive(Clone, Debug)]
pub enum ReplicationMessage {
    /// A replica requests a full sync.
    Sync,
    /// All keys, up to this offset.
    Snapshot(Rc<Keyspace>, u64),
    /// The next change, up to this offset.
    Change(Batch, u64),
    /// The master asks for the replica's offset. The request is part of the stream, and the given
    /// offset includes it.
    GetAck(u64),
    /// The replica's offset, and the offset that is durable in its file.
    Ack(u64, u64),
    /// Promotes the receiver. Sent by a master that hands over, or by an external monitor.
    Promote,
    /// Makes the receiver a replica of the sender, which was promoted by the failover with this
    /// number.
    Follow(u32),
    /// The sender has restarted. The number is the latest failover that it knows.
    Hello(u32),
}

impl ReplicationMessage {
    /// The message as it travels.
    pub fn body(self) -> Body {
        let name = match self {
            ReplicationMessage::Sync => "PSYNC",
            ReplicationMessage::Snapshot(..) => "snapshot",
            ReplicationMessage::Change(..) => "stream",
            ReplicationMessage::GetAck(_) => "GETACK",
            ReplicationMessage::Ack(..) => "ACK",
            ReplicationMessage::Promote => "be the master",
            ReplicationMessage::Follow(_) => "REPLICAOF",
            ReplicationMessage::Hello(_) => "greeting",
        };
        Body::new(name, 0, self)
    }
}

/// A replica, as its master knows it.
#[derive(Clone, Copy, Debug)]
pub struct ReplicaLink {
    /// The connection that the replica opened.
    pub conn: ConnId,
    /// The replica.
    pub peer: ProcId,
    /// The replica has sent its first acknowledgement.
    pub online: bool,
    /// The acknowledged offset.
    pub acked: u64,
    /// The offset acknowledged as durable.
    pub durable: u64,
    /// The time of the last acknowledgement, in seconds of the master's wall clock.
    pub heard: i64,
}

/// A master, as its replica knows it.
#[derive(Clone, Copy, Debug)]
pub struct Upstream {
    /// The master.
    pub master: ProcId,
    /// The connection that delivered the master's snapshot, or `None` before that.
    pub conn: Option<ConnId>,
}

/// A failover group: a master and its replicas. Empty for a standalone server.
#[derive(Clone, Default, Debug)]
pub(super) struct FailoverGroup {
    /// All servers, this one included.
    pub servers: Rc<[ProcId]>,
    /// The number of clients. Their lanes come first.
    pub clients: u16,
    /// The latest failover that this server knows. Like the configured master, it survives every
    /// crash.
    pub number: u32,
}

impl FailoverGroup {
    /// Whether the server is standalone.
    pub fn is_empty(&self) -> bool {
        self.servers.is_empty()
    }
}
