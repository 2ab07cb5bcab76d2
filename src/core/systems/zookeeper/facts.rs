//! A ZooKeeper server's facts for display: role, lock queues, watches and sessions.

use super::observer::{self, QueueObserver};
use super::path::number_of;
use super::protocol::Zxid;
use super::server::{Lifecycle, Server};
use super::token_source::TokenSource;
use super::txn::{ZnodeOwner, zxid};
use crate::judge::{LockId, Token};
use crate::sim::{ClockKind, Clocks, Cx, Micros, ProcId};
use crate::systems::consensus::MemberRole;
use crate::systems::{Fact, Locks, ON_DISK, Piece, UNNUMBERED};

impl Server {
    /// The client whose session owns a znode.
    pub(super) fn client(&self, owner: ZnodeOwner) -> Option<ProcId> {
        self.tree.session(owner.session()?).map(|session| session.client)
    }

    /// Whether that token is the holder's, as far as this server knows.
    pub(super) fn holds(
        &self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        token: Token,
        rule: TokenSource,
    ) -> bool {
        let Some(parent) = self.start.locks.get(usize::from(lock.0)) else { return false };
        let (queue, holding) = observer::queue(&self.tree, parent);
        queue.iter().take(holding).any(|(path, node)| {
            // A znode does not show a token that its client has read from the parent.
            let read = cx.observer::<QueueObserver>().grant_of(lock, path).and_then(|own| own.1);
            [rule.token(path, node.czxid, node.owner.session()), read].contains(&Some(token))
        })
    }

    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let line = |key, what, number: Zxid| Fact::Row {
            key: vec![Piece::Word(key)],
            value: vec![Piece::Word(what), Piece::ChangeInFull(number.0)],
        };
        let logged = zxid(self.member.last());
        // The initial leader was elected before the run.
        let first = usize::from(self.start.place) + 1 == self.start.servers.len();
        let (role, last) = match (self.life, self.member.role()) {
            (Lifecycle::Down, _) => return vec![line(ON_DISK, "its log up to zxid", logged)],
            (Lifecycle::Before, _) => (if first { "leads" } else { "follows" }, logged),
            (_, MemberRole::Leading) => ("leads", self.last),
            (_, MemberRole::Following(_)) => ("follows", self.last),
            (_, MemberRole::Looking) => ("looks for a leader", self.last),
        };
        let mut facts = vec![line(role, "zxid", last)];
        for (index, parent) in self.start.locks.iter().enumerate() {
            self.show_queue(&mut facts, LockId(index as u16), parent, now, clocks);
        }
        for (path, conn) in self.watches.iter() {
            let watcher = self.links.iter().find(|link| link.conn == conn).map(|link| link.peer);
            let whole = self.start.locks.contains(path);
            let place = self.start.servers.get(usize::from(self.start.place)).copied();
            let of = match whole {
                true => place,
                false => self.tree.get(path).and_then(|node| self.client(node.owner)),
            };
            if let (Some(watcher), Some(of)) = (watcher, of) {
                facts.push(Fact::Watch { watcher, of });
            }
        }
        let sessions = self.lead.iter().flat_map(|lead| lead.sessions.iter());
        facts.extend(sessions.filter_map(|(id, end, span, _)| {
            let (client, which) = self.tree.session(id).map(|s| (s.client, s.which))?;
            let until = clocks.get(ClockKind::Mono).when(now, end);
            Some(Fact::Session { client, which, until, span, rounded: self.start.timing.tick })
        }));
        facts
    }

    /// The session of an ephemeral znode, with its expiry. Only the leader knows that. A client
    /// that has restarted has two sessions, so each entry needs its own.
    fn session_of_entry(&self, owner: ZnodeOwner, now: Micros, clocks: &Clocks) -> Option<Fact> {
        let ZnodeOwner::Session(session) = owner else { return None };
        let (_, end, span, _) =
            self.lead.as_ref()?.sessions.iter().find(|(id, ..)| *id == session)?;
        Some(Fact::Session {
            client: self.client(owner)?,
            which: UNNUMBERED,
            until: clocks.get(ClockKind::Mono).when(now, end),
            span,
            rounded: self.start.timing.tick,
        })
    }

    fn show_queue(
        &self,
        facts: &mut Vec<Fact>,
        lock: LockId,
        parent: &super::Path,
        now: Micros,
        clocks: &Clocks,
    ) {
        let (queue, holding) = observer::queue(&self.tree, parent);
        if queue.is_empty() {
            facts.push(Fact::free(lock));
        }
        for (place, (path, node)) in queue.iter().enumerate() {
            let (name, holds) = (path.name().into(), place < holding);
            let number = number_of(path.name()).map_or(0, i64::from);
            if let Some(client) = self.client(node.owner) {
                facts.push(Fact::Seat { lock, client, number, name, holds });
                facts.extend(self.session_of_entry(node.owner, now, clocks));
            }
        }
        for (_, node) in queue.iter().take(holding) {
            let Some(client) = self.client(node.owner) else { continue };
            let created = Some(("czxid", node.czxid.0));
            facts.push(Fact::Holder { lock, client, token: None, created });
            let session = self.session_of_entry(node.owner, now, clocks);
            if let Some(Fact::Session { until, span, .. }) = session {
                facts.push(Fact::Ring { lock, until, span });
            }
        }
        let waiting = queue.iter().skip(holding).filter_map(|(_, node)| self.client(node.owner));
        let waiting: Vec<ProcId> = waiting.collect();
        if !waiting.is_empty() {
            facts.push(Fact::Queue { lock, waiting });
        }
    }
}
