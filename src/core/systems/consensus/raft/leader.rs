//! What only a Raft leader knows: its followers' progress, and the reads that await a majority.

use crate::systems::consensus::Peer;
use crate::systems::consensus::progress::{Peers, ReplicationProgress};

/// A linearizable read that waits until a majority has confirmed the leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Read {
    pub server: Peer,
    pub ticket: u64,
    /// The first heartbeat round that began after the read arrived.
    pub round: usize,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Leadership {
    pub logged: ReplicationProgress,
    /// For each server, the index up to which the leader has sent its log.
    pub sent: Vec<u32>,
    /// The servers that have answered since the last quorum check.
    pub active: Peers,
    /// The latest heartbeat round that each server has answered.
    pub confirmed: ReplicationProgress,
    pub reads: Vec<Read>,
}

impl Leadership {
    /// A new leader assumes that its followers have its whole log, until one rejects an entry.
    pub fn new(of: u8, end: u32) -> Leadership {
        Leadership {
            logged: ReplicationProgress::new(of),
            sent: vec![end; of.into()],
            active: Peers::default(),
            confirmed: ReplicationProgress::new(of),
            reads: Vec::new(),
        }
    }

    /// Begins a heartbeat round for this read.
    pub fn add_read(&mut self, me: Peer, server: Peer, ticket: u64) {
        let round = self.confirmed.of(me) + 1;
        self.confirmed.logged(me, round);
        self.reads.push(Read { server, ticket, round });
    }

    /// Removes the reads whose round a majority has answered.
    pub fn confirmed_reads(&mut self) -> Vec<Read> {
        let round = self.confirmed.decided();
        self.reads.extract_if(.., |read| read.round <= round).collect()
    }
}
