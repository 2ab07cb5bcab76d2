//! Raft, the consensus protocol of etcd: election, log replication and linearizable reads.
//!
//! Sources: Ongaro, Ousterhout, *In Search of an Understandable Consensus Algorithm* (USENIX ATC
//! 2014), and `raft/raft.go` of etcd 3.5.1, with `CheckQuorum` and optional `PreVote`.

mod leader;
pub(super) mod member;
pub(super) mod message;
