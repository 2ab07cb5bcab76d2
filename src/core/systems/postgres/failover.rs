//! Asynchronous replication to the standby, and its promotion.

use super::engine::Database;
use super::events::{STEP_DOWN, UNREPLICATED};
use super::observer::{Observer, end_grant};
use super::state::{Role, Server};
use crate::judge::{OwnEvent, Report, Testimony, TruthEnd};
use crate::sim::{Cx, ProcId};
use crate::systems::{Body, Locks};

/// A message between the two servers.
pub(super) enum PeerMessage {
    /// The committed state, with the judge's versions of its cells and its count of writes.
    Replication(Box<Database>, Vec<u32>, usize),
    Restarted,
    /// Stands for the failover manager, which stops the old primary if it can reach it.
    Promoted,
}

impl Server {
    pub(super) fn tell_peer(&self, cx: &mut Cx<'_, Locks>, message: PeerMessage) {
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
            self.tell_peer(
                cx,
                PeerMessage::Replication(durable, self.versions.clone(), self.writes),
            );
        }
    }

    /// Counts the writes of a commit. A replaced primary commits them in vain.
    pub(super) fn count_commit(&mut self, cx: &mut Cx<'_, Locks>, writes: usize) {
        self.writes += writes;
        let (me, observer) = (cx.me(), cx.observer::<Observer>());
        match (observer.replaced, self.peer) {
            (None, _) => observer.writes = self.writes,
            (Some(old), Some(new)) if old == me && writes > 0 => report_loss(cx, old, new),
            _ => {}
        }
    }

    pub(super) fn promote(&mut self, cx: &mut Cx<'_, Locks>, old: ProcId) {
        self.role = Role::Promoted;
        cx.note(Testimony::Lead(old));
        let observer = cx.observer::<Observer>();
        observer.replaced = Some(old);
        if std::mem::replace(&mut observer.writes, self.writes) > self.writes {
            report_loss(cx, old, cx.me());
        }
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
            (PeerMessage::Replication(db, versions, writes), Role::Standby)
                if db.log_position() > self.db.log_position() =>
            {
                (self.db, self.versions) = (Database::clone(db), versions.clone());
                self.writes = *writes;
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

fn report_loss(cx: &mut Cx<'_, Locks>, old: ProcId, new: ProcId) {
    let report = Report::Loses(old, cx.observer::<Observer>().writes).sealed();
    cx.note(Testimony::Own(OwnEvent { other: Some(new), report, ..UNREPLICATED.event() }));
}
