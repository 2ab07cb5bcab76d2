//! An omniscient observer of the lock queues, in true creation order.
//!
//! No simulated process learns from it who holds a lock. The first server that commits a log entry
//! reports its effects to the judge, once.

use std::rc::Rc;

use super::path::{Path, number_of};
use super::protocol::{SessionId, Zxid};
use super::token_source::TokenSource;
use super::tree::{Tree, Znode};
use super::txn::{Txn, TxnOp};
use crate::judge::{self, Grant, LockId, Mode, Reason, Testimony, Token, TruthEnd};
use crate::sim::budget::Stored;
use crate::sim::{Cx, Micros, PagedTable, ProcId, Set, Table};
use crate::systems::{Locks, report_deletion};

/// The work of listing one znode, in instructions.
pub(super) const COPY_OF_ZNODE: u64 = 8;

/// A znode in the queue of a lock.
#[derive(Clone, Debug)]
struct QueuedZnode {
    path: Path,
    number: i64,
    made: Zxid,
    session: Option<SessionId>,
    client: ProcId,
    mode: Mode,
    token: Option<Token>,
    /// The znode's grant, and the transaction that started it.
    grant: Option<(Grant, Zxid)>,
}

/// The queues of all locks.
#[derive(Clone, Default, Debug)]
pub(super) struct QueueObserver {
    /// The last reported transaction.
    told: Zxid,
    clients: Table<SessionId, ProcId>,
    of: Table<LockId, Vec<QueuedZnode>>,
    /// The grants of the znodes that have left their queue.
    ended: PagedTable<(LockId, Path), (Grant, Option<Token>)>,
    /// The locks whose queue the present transaction has changed.
    changed: Set<LockId>,
}

/// A queue change caused by a log entry.
enum QueueChange {
    Free(LockId, Grant, TruthEnd),
    /// A client waits: the lock, the waiter and the holder.
    Queued(LockId, ProcId, ProcId),
    Granted(LockId, usize),
    /// A znode has joined or left the queue.
    Changed(LockId),
}

/// The lock mode that a znode's name requests. `None` if the znode is no queue entry.
///
/// Sources: the recipes of ZooKeeper's documentation (`lock-`, `read-`, `write-`), Curator
/// (`__READ__`, `__WRIT__`) and kazoo (`__lock__`, `__rlock__`). All these names end in the
/// sequence number.
pub(super) fn mode_of(name: &str) -> Option<Mode> {
    number_of(name)?;
    let shares = ["read-", "__READ__", "__rlock__"].iter().any(|word| name.contains(word));
    Some(if shares { Mode::Shared } else { Mode::Exclusive })
}

/// A lock's queue as one server knows it, and the number of holders at its head.
pub(super) fn queue<'t>(tree: &'t Tree, parent: &Path) -> (Vec<(Path, &'t Znode)>, usize) {
    let mut queue = Vec::new();
    if let Some(node) = tree.get(parent) {
        for name in node.children.iter().filter(|name| mode_of(name).is_some()) {
            let path = parent.child(name);
            queue.extend(tree.get(&path).map(|node| (path, node)));
        }
    }
    crate::sim::sort_by_key(&mut queue, |(_, node)| node.czxid);
    let modes = queue.iter().filter_map(|(path, _)| mode_of(path.name()));
    let holding = holding(modes);
    (queue, holding)
}

/// The number of holders at the head of a queue: one writer, or all leading readers.
fn holding(modes: impl Iterator<Item = Mode>) -> usize {
    let mut shared = 0;
    for mode in modes {
        match mode {
            Mode::Shared => shared += 1,
            Mode::Exclusive => return shared.max(1),
        }
    }
    shared
}

impl QueueObserver {
    /// The newest grant that this znode stands for, and its token.
    pub fn grant_of(&self, lock: LockId, path: &Path) -> Option<(Grant, Option<Token>)> {
        let seat = self.of.get(&lock)?.iter().rfind(|seat| seat.path == *path);
        let standing = seat.and_then(|seat| Some((seat.grant?.0, seat.token)));
        standing.or_else(|| self.ended.get(&(lock, path.clone())).copied())
    }

    /// Records the token that a client uses for its own znode. Returns whether that is a change.
    pub fn use_token(
        &mut self,
        lock: LockId,
        (client, path): (ProcId, &Path),
        token: Token,
    ) -> bool {
        let mut seats = self.of.get_mut(&lock).into_iter().flatten();
        let seat = seats.rfind(|seat| (seat.client, &seat.path) == (client, path));
        seat.is_some_and(|seat| seat.token.replace(token) != Some(token))
    }

    /// Whether that session waited for the lock until this transaction.
    pub(super) fn waited(&self, lock: LockId, session: SessionId, until: Zxid) -> bool {
        let seats = self.of.get(&lock).into_iter().flatten();
        let mut own = seats.filter(|seat| seat.session == Some(session) && seat.made < until);
        own.any(|seat| seat.grant.is_none_or(|grant| grant.1 >= until))
    }

    /// The client that owns a session.
    pub fn client(&self, session: SessionId) -> Option<ProcId> {
        self.clients.get(&session).copied()
    }

    fn hear(
        &mut self,
        (parents, rule): (&[Path], TokenSource),
        now: Micros,
        zxid: Zxid,
        txn: &Txn,
    ) -> Vec<QueueChange> {
        if zxid <= self.told {
            return Vec::new();
        }
        self.told = zxid;
        let mut said = Vec::new();
        if let (TxnOp::Open { .. }, Some(session)) = (&txn.op, txn.session) {
            self.clients.insert(session, txn.by);
        }
        self.act((parents, rule), now, zxid, txn, &txn.op, &mut said);
        for (lock, seats) in &self.of {
            let live = || seats.iter().enumerate();
            let holding = holding(live().map(|(_, seat)| seat.mode));
            let first = live().take(holding).filter(|(_, seat)| seat.grant.is_none());
            said.extend(first.map(|(place, _)| QueueChange::Granted(*lock, place)));
            let rest = live().skip(holding).filter(|(_, seat)| seat.made == zxid);
            let held = |client| {
                live().next().map(|(_, first)| QueueChange::Queued(*lock, client, first.client))
            };
            said.extend(rest.filter_map(|(_, seat)| held(seat.client)));
        }
        said.extend(std::mem::take(&mut self.changed).iter().copied().map(QueueChange::Changed));
        said
    }

    /// A lock's queue, for the diagram.
    fn line(&self, lock: LockId) -> Rc<[judge::Seat]> {
        let live = self.of.get(&lock).into_iter().flatten();
        live.map(|seat| judge::Seat {
            client: seat.client,
            number: seat.number,
            holds: seat.grant.is_some(),
        })
        .collect()
    }

    fn act(
        &mut self,
        (parents, rule): (&[Path], TokenSource),
        now: Micros,
        zxid: Zxid,
        txn: &Txn,
        op: &TxnOp,
        said: &mut Vec<QueueChange>,
    ) {
        match op {
            TxnOp::Create { path, owner, .. } => {
                let parent = path.parent();
                let lock = parents.iter().position(|p| Some(p) == parent.as_ref());
                let Some((lock, mode)) = lock.zip(mode_of(path.name())) else { return };
                let session = owner.session();
                let (path, client, made) = (path.clone(), txn.by, zxid);
                let token = rule.token(&path, made, session);
                let (number, grant) = (number_of(path.name()).map_or(0, i64::from), None);
                let seat = QueuedZnode { path, number, made, session, client, mode, token, grant };
                self.of.entry(LockId(lock as u16)).or_default().push(seat);
                self.changed.insert(LockId(lock as u16));
            }
            TxnOp::Delete(path) => said.extend(self.leave(path, |seat| {
                // Deleting one's own znode is a release, even from another session.
                let own = seat.session.is_some()
                    && (seat.session == txn.session || seat.client == txn.by);
                match txn.session {
                    _ if own => TruthEnd::Released,
                    Some(_) => TruthEnd::Removed(txn.by),
                    None => TruthEnd::Forgotten,
                }
            })),
            TxnOp::Close { gone, expired } => {
                let why = if *expired { TruthEnd::Expired(now) } else { TruthEnd::SessionEnded };
                gone.iter().for_each(|path| said.extend(self.leave(path, |_| why)));
            }
            TxnOp::Multi(ops) if !ops.iter().any(|d| matches!(d, TxnOp::Error(_))) => {
                for op in ops.iter() {
                    self.act((parents, rule), now, zxid, txn, op, said);
                }
            }
            _ => {}
        }
    }

    /// A znode leaves its queue.
    fn leave(
        &mut self,
        path: &Path,
        why: impl Fn(&QueuedZnode) -> TruthEnd,
    ) -> Option<QueueChange> {
        let (lock, seat) = self.of.iter_mut().find_map(|(lock, seats)| {
            let place = seats.iter().position(|seat| seat.path == *path)?;
            Some((*lock, seats.remove(place)))
        })?;
        self.changed.insert(lock);
        let (grant, _) = seat.grant?;
        self.ended.insert((lock, path.clone()), (grant, seat.token));
        Some(QueueChange::Free(lock, grant, why(&seat)))
    }
}

/// Testifies to a committed entry's effects, if this server is the first to commit it.
pub(super) fn tell(
    cx: &mut Cx<'_, Locks>,
    (parents, rule): (&[Path], TokenSource),
    zxid: Zxid,
    txn: &Txn,
) {
    let now = cx.now();
    for said in cx.observer::<QueueObserver>().hear((parents, rule), now, zxid, txn) {
        match said {
            // Only an administrator deletes a queue's znode without a session.
            QueueChange::Free(lock, grant, TruthEnd::Forgotten) => report_deletion(cx, lock, grant),
            QueueChange::Free(_, grant, why) => {
                cx.note(Testimony::Free(grant, why));
            }
            QueueChange::Queued(lock, client, holder) => {
                cx.note(Testimony::Queue(lock, client, Reason::Held(holder)));
            }
            QueueChange::Granted(lock, place) => grant(cx, lock, place, zxid),
            QueueChange::Changed(lock) => {
                let observer = cx.observer::<QueueObserver>();
                let (line, znodes) =
                    (observer.line(lock), observer.of.values().map(Vec::len).sum());
                cx.count_stored(txn.by, Stored::Znodes, znodes);
                cx.charge_file_scan(COPY_OF_ZNODE * line.len() as u64);
                cx.note(Testimony::Line(lock, line));
            }
        }
    }
}

fn grant(cx: &mut Cx<'_, Locks>, lock: LockId, place: usize, zxid: Zxid) {
    let seats = cx.observer::<QueueObserver>().of.get(&lock);
    let Some(&QueuedZnode { client, mode, token, .. }) = seats.and_then(|seats| seats.get(place))
    else {
        return;
    };
    // Wake-ups are recorded when the watch event is sent.
    let grant = cx.note_untimed_grant(lock, client, mode, token);
    let seats = cx.observer::<QueueObserver>().of.get_mut(&lock);
    if let Some(seat) = seats.and_then(|seats| seats.get_mut(place)) {
        seat.grant = Some((grant, zxid));
    }
}
