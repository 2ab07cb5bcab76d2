//! The messages between the servers of an ensemble.

use super::proposal::ForwardedRequest;
use super::protocol::{Reply, SessionId};
use super::txn::{Txn, zxid};
use crate::judge::Token;
use crate::sim::Micros;
use crate::systems::consensus::{LeaderLink, Message, QuorumPacket};

/// A message between servers.
#[derive(Clone, Debug)]
pub(super) enum PeerMessage {
    /// A message of the replicated log.
    Log(Message<Txn>),
    /// A follower's reply to the leader's ping. The reply lists the sessions active since the last
    /// reply, with their timeouts.
    ///
    /// Source: `Follower.ping`, `LearnerHandler`.
    Touched(Message<Txn>, Vec<(SessionId, Micros)>),
    /// A client's request that a follower forwards to the leader.
    Forward(LeaderLink, ForwardedRequest),
    /// The leader's reply, if no log entry carries it.
    Reply(LeaderLink, u64, Reply),
}

impl PeerMessage {
    pub(super) fn name(&self) -> &'static str {
        match self {
            PeerMessage::Log(message) | PeerMessage::Touched(message, _) => message.name(),
            PeerMessage::Forward(_, forwarded) => forwarded.name(),
            PeerMessage::Reply(.., reply) => reply.name(),
        }
    }

    pub(super) fn link(&self) -> Option<LeaderLink> {
        match self {
            PeerMessage::Forward(link, _) | PeerMessage::Reply(link, ..) => Some(*link),
            PeerMessage::Log(Message::Linked(link, _))
            | PeerMessage::Touched(Message::Linked(link, _), _) => Some(*link),
            PeerMessage::Log(Message::Notification(_))
            | PeerMessage::Touched(Message::Notification(_), _) => None,
        }
    }

    pub(super) fn packet(&self) -> Option<&QuorumPacket<Txn>> {
        match self {
            PeerMessage::Log(Message::Linked(_, packet)) => Some(packet),
            _ => None,
        }
    }

    /// The message's zxid, for display.
    pub(super) fn token(&self) -> Option<Token> {
        let stamp = match self.packet()? {
            QuorumPacket::Propose(entry) => entry.stamp,
            QuorumPacket::Ack(stamp) | QuorumPacket::Commit(stamp) if stamp.index > 0 => *stamp,
            _ => return None,
        };
        Some(zxid(stamp).token())
    }

    pub(super) fn opens(&self) -> bool {
        matches!(self.packet(), Some(QuorumPacket::FollowerInfo(_)))
    }

    pub(super) fn closes(&self) -> bool {
        matches!(self.packet(), Some(QuorumPacket::Close))
    }
}
