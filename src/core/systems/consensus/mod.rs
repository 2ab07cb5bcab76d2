//! Consensus on a replicated log: one server leads, and a majority commits each entry.
//!
//! Systems use this log when their servers agree on one order of all changes. This code sends
//! nothing, sets no timer and knows no process. A [`Member`] takes an input and the time, and
//! returns each action as an [`MemberEffect`]. Tests can therefore try every event order without a
//! network.
//!
//! The durable log, the majority count and the member's interface are generic. The election
//! (FastLeaderElection) and the replication protocol (Zab) are ZooKeeper's own. Zab agrees on a new
//! epoch, synchronises the followers, then proposes entries.
//!
//! Sources: Junqueira, Reed, Serafini, *Zab: High-performance broadcast for primary-backup systems*
//! (DSN 2011), and Apache ZooKeeper's `FastLeaderElection`, `Leader`, `LearnerHandler`, `Learner`
//! and `Follower`. Where paper and code differ, the model follows the code.

mod log;
mod progress;
mod zab;

pub use zab::election::{ElectionState, Notification, Vote};
pub use zab::member::Member;
pub use zab::message::{LeaderLink, Message, QuorumPacket};
pub use zab::step::{MemberEffect, MemberRole, Timing};

/// A server's index in its ensemble, from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Peer(pub u8);

/// An entry's id: the leader's term and the entry's index in that term.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Stamp {
    /// The proposing leader's term. ZooKeeper calls it an epoch.
    pub term: u32,
    /// The index within the term, from 1. Index 0 marks the term's start and belongs to no entry.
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
