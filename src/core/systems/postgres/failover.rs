//! Asynchronous replication to the standby, and its promotion.

use super::engine::Database;
use super::events::STEP_DOWN;
use super::observer::{Observer, end_grant};
use super::state::{Role, Server};
use crate::judge::{Testimony, TruthEnd};
use crate::sim::{Cx, ProcId};
use crate::systems::{Body, Locks};

/// A message between the two servers.
pub(super) enum PeerMessage {
    /// The committed state, and the judge's versions of its cells.
    Replication(Box<Database>, Vec<u32>),
    Restarted,
    /// Stands for the failover manager, which stops the old primary if it can reach it.
    Promoted,
}

impl Server {
    fn tell_peer(&self, cx: &mut Cx<'_, Locks>, message: PeerMessage) {
        let name = match message {
            PeerMessage::Replication(..) => "replication",
            PeerMessage::Restarted => "restart notice",
            PeerMessage::Promoted => "failover notice",
        };
        if let Some(peer) = self.peer {
            cx.ask(peer, Body::new(name, 0, message), None);
        }
    }

    pub(super) fn replicate(&mut self, cx: &mut Cx<'_, Locks>) {
        if self.role == Role::Primary && self.peer.is_some() {
            self.shipped = self.db.log_position();
            // A standby has what crash recovery would restore.
            let mut durable = Box::new(self.db.clone());
            durable.crash();
            self.tell_peer(cx, PeerMessage::Replication(durable, self.versions.clone()));
        }
    }

    pub(super) fn announce_restart(&self, cx: &mut Cx<'_, Locks>) {
        self.tell_peer(cx, PeerMessage::Restarted);
    }

    pub(super) fn promote(&mut self, cx: &mut Cx<'_, Locks>, old: ProcId) {
        self.role = Role::Promoted;
        cx.note(Testimony::Lead(old));
        cx.observer::<Observer>().replaced = Some(old);
        while let Some(&grant) = cx.observer::<Observer>().open.first() {
            end_grant(cx, grant, TruthEnd::Forgotten);
        }
        self.tell_peer(cx, PeerMessage::Promoted);
    }

    pub(super) fn hear_peer(&mut self, cx: &mut Cx<'_, Locks>, message: &PeerMessage) {
        if let (PeerMessage::Restarted, Some(peer)) = (message, self.peer) {
            cx.abandon(peer);
        }
        match (message, self.role) {
            (PeerMessage::Replication(db, versions), Role::Standby)
                if db.log_position() > self.db.log_position() =>
            {
                (self.db, self.versions) = (Database::clone(db), versions.clone());
            }
            (PeerMessage::Restarted, Role::Primary) => self.replicate(cx),
            (PeerMessage::Promoted, Role::Primary) => {
                self.role = Role::Retired;
                cx.note(Testimony::Own(STEP_DOWN.event()));
                while !self.connections.is_empty() {
                    self.drop_connection(cx, 0);
                }
                self.forget_sessions(cx);
            }
            (_, Role::Promoted) => self.tell_peer(cx, PeerMessage::Promoted),
            _ => {}
        }
    }
}
