//! Replication progress: tracks acknowledgements and finds the entries that a majority has logged.

use super::{Peer, majority};

/// A set of servers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub(super) struct Peers(u32);

impl Peers {
    pub fn insert(&mut self, peer: Peer) {
        self.0 |= 1_u32.checked_shl(peer.0.into()).unwrap_or(0);
    }

    /// Whether the set is a majority in an ensemble of size `of`.
    pub fn are_majority(self, of: u8) -> bool {
        self.0.count_ones() as usize >= majority(of)
    }
}

/// How many entries of the leader's log each server has acknowledged, by server index.
///
/// Acknowledgements outlive their connection. A server keeps its entries while this leader can have
/// a majority. The exception is a server that reconnects and is told to truncate.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct ReplicationProgress(Vec<usize>);

impl ReplicationProgress {
    pub fn new(of: u8) -> ReplicationProgress {
        ReplicationProgress(vec![0; of.into()])
    }

    /// Records that a server has logged this many entries.
    pub fn logged(&mut self, peer: Peer, entries: usize) {
        if let Some(known) = self.0.get_mut(usize::from(peer.0)) {
            *known = entries.max(*known);
        }
    }

    /// Resets a reconnecting server's count. Synchronisation will replace its entries, though not
    /// at once.
    pub fn forget(&mut self, peer: Peer) {
        if let Some(known) = self.0.get_mut(usize::from(peer.0)) {
            *known = 0;
        }
    }

    /// How many entries a server has acknowledged.
    pub fn of(&self, peer: Peer) -> usize {
        self.0.get(usize::from(peer.0)).copied().unwrap_or(0)
    }

    /// For each server by index, whether it has logged this many entries.
    pub fn have(&self, entries: usize) -> impl Iterator<Item = bool> {
        self.0.iter().map(move |known| *known >= entries)
    }

    /// How many entries a majority has logged.
    pub fn decided(&self) -> usize {
        let decided = |most: &usize| {
            let have = self.0.iter().filter(|n| *n >= most).count();
            have > self.0.len() / 2
        };
        self.0.iter().copied().filter(decided).max().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_lesser_half_has_is_not_decided() {
        for (logged, decided) in
            [([3, 0, 0], 0), ([3, 2, 0], 2), ([3, 2, 1], 2), ([3, 3, 3], 3), ([0, 1, 5], 1)]
        {
            let mut progress = ReplicationProgress::new(3);
            for (place, entries) in logged.into_iter().enumerate() {
                progress.logged(Peer(place as u8), entries);
            }
            assert_eq!(progress.decided(), decided, "{logged:?}");
        }
    }
}
