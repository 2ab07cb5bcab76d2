//! Raft's messages. They may be lost, repeated or reordered.

use std::rc::Rc;

use crate::systems::consensus::{LogEntry, Stamp};

/// An entry of Raft's log. A new leader begins its term with an entry that has no command.
pub type RaftEntry<C> = LogEntry<Option<C>>;

/// A message between servers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RaftMessage<C> {
    /// The sender's term. A pre-vote and its approval name the term that would follow.
    pub term: u32,
    /// The content.
    pub rpc: Rpc<C>,
}

/// The content of a message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs, reason = "each variant says what its fields are")]
pub enum Rpc<C> {
    /// A candidate whose log ends at `last` asks for a vote. A pre-vote changes no term.
    Vote { last: Stamp, pre: bool },
    /// The answer to a candidate.
    VoteReply { granted: bool, pre: bool },
    /// The entries that follow `prev` in the leader's log, and the leader's commit index.
    Append { prev: Stamp, entries: Rc<[RaftEntry<C>]>, commit: u32 },
    /// The follower's log equals the leader's up to this index.
    Ack(u32),
    /// The follower lacks the entry before the appended ones. It has committed up to this index.
    Reject(u32),
    /// The follower may apply its log up to this index.
    Commit(u32),
    /// The leader is alive. Its log ends at `end`, and `round` numbers its checks for reads.
    Heartbeat { commit: u32, end: u32, round: usize },
    /// The follower repeats the numbers of a heartbeat.
    HeartbeatReply { end: u32, round: usize },
    /// A follower forwards a command to its leader.
    Propose(C),
    /// A follower asks how far it must apply its log before it serves the read with this ticket.
    ReadIndex(u64),
    /// The leader's answer: the ticket and the index.
    ReadIndexReply(u64, u32),
}

impl<C> Rpc<C> {
    /// The message's name in logs and pictures.
    pub fn name(&self) -> &'static str {
        match self {
            Rpc::Vote { pre: true, .. } => "pre-vote",
            Rpc::Vote { pre: false, .. } => "vote request",
            Rpc::VoteReply { granted: true, .. } => "vote",
            Rpc::VoteReply { granted: false, .. } => "no vote",
            Rpc::Append { .. } => "append",
            Rpc::Ack(_) => "ack",
            Rpc::Reject(_) => "log mismatch",
            Rpc::Commit(_) => "commit",
            Rpc::Heartbeat { .. } | Rpc::HeartbeatReply { .. } => "heartbeat",
            Rpc::Propose(_) => "proposal",
            Rpc::ReadIndex(_) | Rpc::ReadIndexReply(..) => "read index",
        }
    }

    /// The index that the message replicates, acknowledges or commits.
    pub fn index(&self) -> Option<u32> {
        match self {
            Rpc::Append { prev, entries, .. } => Some(prev.index + entries.len() as u32),
            Rpc::Ack(index) | Rpc::Commit(index) => Some(*index),
            _ => None,
        }
    }
}
