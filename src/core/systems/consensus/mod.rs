//! Consensus on a replicated log: one server leads, and a majority commits each entry.
//!
//! Systems use this log when their servers agree on one order of all changes. This code sends
//! nothing, sets no timer and knows no process. A member takes an input and returns each action as
//! an effect. Tests can therefore try every event order without a network.
//!
//! The durable log and the majority count are shared. `zab/` is ZooKeeper's protocol, and `raft/`
//! is etcd's. Where a paper and the code differ, the model follows the code.

mod log;
mod progress;
mod raft;
mod zab;

pub use raft::member::{RaftEffect, RaftMember};
pub use raft::message::{RaftEntry, RaftMessage, Rpc};
pub use zab::election::{ElectionState, Notification, Vote};
pub use zab::member::Member;
pub use zab::message::{LeaderLink, Message, QuorumPacket};
pub use zab::step::{MemberEffect, Timing};

/// A server's index in its ensemble, from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Peer(pub u8);

/// A server's role in the ensemble.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MemberRole {
    /// The server has no leader, or is not active yet.
    Looking,
    /// The server follows this peer.
    Following(Peer),
    /// The server leads.
    Leading,
}

/// An entry's id: the leader's term and the entry's index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Stamp {
    /// The proposing leader's term. ZooKeeper calls it an epoch.
    pub term: u32,
    /// The index, from 1. Zab counts within the term, and Raft through the whole log. Index 0
    /// belongs to no entry.
    pub index: u32,
}

impl Stamp {
    /// The stamp that marks the start of a term.
    pub const fn beginning(term: u32) -> Stamp {
        Stamp { term, index: 0 }
    }

    /// The next stamp. The start of the next term follows a term's last index.
    pub const fn next(self) -> Stamp {
        match self.index.checked_add(1) {
            Some(index) => Stamp { index, ..self },
            None => Stamp::beginning(self.term.saturating_add(1)),
        }
    }
}

/// An entry of the log.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogEntry<C> {
    /// The entry's id. Later entries have larger stamps.
    pub stamp: Stamp,
    /// The payload.
    pub command: C,
}

/// The majority size for `of` servers.
const fn majority(of: u8) -> usize {
    of as usize / 2 + 1
}
