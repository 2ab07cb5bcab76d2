//! Zab's messages: election notifications and the packets between leader and follower.

use std::rc::Rc;

use super::election::Notification;
use crate::systems::consensus::{LogEntry, Peer, Stamp};

/// A connection from a follower to its leader. Each has its own number, so that servers recognise
/// stale packets from older connections.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LeaderLink {
    /// The follower that opened the connection.
    pub by: Peer,
    /// The connection's number at that follower, from 1.
    pub number: u32,
}

/// A message between servers. Messages from one server to another arrive in order, or not at all.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message<C> {
    /// A vote for the sender's current or proposed leader.
    Notification(Notification),
    /// A packet between a leader and its follower.
    Linked(LeaderLink, QuorumPacket<C>),
}

/// A packet between leader and follower, named as in the wire protocol.
///
/// Source: the packets of ZooKeeper's `Leader`. Here one packet replaces all the proposals and
/// commits that synchronise a follower.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum QuorumPacket<C> {
    /// A follower opens the connection, with the largest epoch that it has accepted.
    FollowerInfo(u32),
    /// The epoch that the leader will have.
    LeaderInfo(u32),
    /// The follower accepts no smaller epoch any more.
    AckEpoch {
        /// The epoch of the follower's last synchronised leader. `None` if the follower promised
        /// the new epoch before, perhaps to another server. The packet then counts as no vote.
        current: Option<u32>,
        /// The follower's last log entry.
        last: Stamp,
    },
    /// The entries that the follower lacks. They are committed, or will be once the leader is
    /// established.
    Sync {
        /// Whether the follower has entries after `keep`, which it must discard.
        truncate: bool,
        /// The last entry that the follower keeps.
        keep: Stamp,
        /// The entries after `keep`.
        entries: Rc<[LogEntry<C>]>,
    },
    /// Ends the synchronisation. The follower must log the entries and adopt this epoch.
    NewLeader(u32),
    /// A majority is in sync, and the follower may serve.
    UpToDate,
    /// The leader proposes an entry.
    Propose(LogEntry<C>),
    /// The follower has logged the entry. The beginning of an epoch acknowledges
    /// [`QuorumPacket::NewLeader`].
    Ack(Stamp),
    /// The entry is committed.
    Commit(Stamp),
    /// The leader's heartbeat, or the follower's reply.
    Ping,
    /// The sender has closed the connection, or does not know it.
    Close,
}

impl<C> Message<C> {
    /// The message's name in the wire protocol.
    pub fn name(&self) -> &'static str {
        let Message::Linked(_, packet) = self else { return "notification" };
        match packet {
            QuorumPacket::FollowerInfo(_) => "followerInfo",
            QuorumPacket::LeaderInfo(_) => "leaderInfo",
            QuorumPacket::AckEpoch { .. } => "ackEpoch",
            QuorumPacket::Sync { truncate: false, .. } => "diff",
            QuorumPacket::Sync { truncate: true, .. } => "trunc",
            QuorumPacket::NewLeader(_) => "newLeader",
            QuorumPacket::UpToDate => "upToDate",
            QuorumPacket::Propose(_) => "proposal",
            QuorumPacket::Ack(_) => "ack",
            QuorumPacket::Commit(_) => "commit",
            QuorumPacket::Ping => "ping",
            QuorumPacket::Close => "close",
        }
    }
}
