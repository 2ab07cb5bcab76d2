//! Zab, the consensus protocol of ZooKeeper: election, synchronisation and broadcast.

pub(super) mod election;
pub(super) mod follower;
pub(super) mod leader;
pub(super) mod member;
pub(super) mod message;
pub(super) mod step;
