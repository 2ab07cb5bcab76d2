//! Zab, the consensus protocol of ZooKeeper: election, synchronisation and broadcast.
//!
//! Sources: Junqueira, Reed, Serafini, *Zab: High-performance broadcast for primary-backup systems*
//! (DSN 2011), and Apache ZooKeeper's `FastLeaderElection`, `Leader`, `LearnerHandler`, `Learner`
//! and `Follower`.

pub(super) mod election;
pub(super) mod follower;
pub(super) mod leader;
pub(super) mod member;
pub(super) mod message;
pub(super) mod step;
