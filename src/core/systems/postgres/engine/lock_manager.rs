//! The lock table: holders, the wait queue and the search for deadlocks.

use super::session::Tick;
use super::statement::{AdvisoryKey, Scope, SessionId, TableId};
use crate::judge::Mode;

/// The object of a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LockTag {
    /// An advisory lock.
    Advisory(AdvisoryKey),
    /// The row in this slot of a table.
    Row(TableId, usize),
    /// The uncommitted writes of one query. An insert of the same key waits for them.
    Writes(u64),
}

/// A held or requested lock. A session that takes an advisory lock twice has two entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the types say it")]
pub struct LockEntry {
    pub session: SessionId,
    pub tag: LockTag,
    pub mode: Mode,
    pub scope: Scope,
    pub(super) command: Tick,
}

impl LockEntry {
    fn conflicts(&self, other: &LockEntry) -> bool {
        self.tag == other.tag && self.session != other.session && self.mode.conflicts(other.mode)
    }
}

/// What happens when a holder tries its lock in another mode while other sessions wait for it.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum TryRule {
    /// The holder goes ahead of them, as in PostgreSQL 17 and later.
    #[default]
    PassesWaiters,
    /// The attempt fails, as in earlier versions.
    YieldsToWaiters,
}

/// Which waits count as edges of the wait-for graph.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Edges {
    Holders,
    HoldersAndQueue,
}

#[derive(Clone, Default)]
pub(super) struct LockManager {
    pub held: Vec<LockEntry>,
    /// The requests in arrival order, at most one for each session.
    pub queue: Vec<LockEntry>,
    pub try_rule: TryRule,
}

impl LockManager {
    /// The sessions that a request must wait for, holders first.
    pub fn blockers(&self, request: &LockEntry, edges: Edges) -> Vec<SessionId> {
        let holders = self.held.iter().filter(|held| held.conflicts(request));
        let mut blockers: Vec<SessionId> = holders.map(|held| held.session).collect();
        // A shared row lock ignores the queue, so readers can keep a writer waiting.
        let shares_row = matches!(request.tag, LockTag::Row(..)) && request.mode == Mode::Shared;
        if edges == Edges::Holders || shares_row {
            return blockers;
        }
        for waiter in self.queue.iter().filter(|waiter| waiter.tag == request.tag) {
            // A session goes ahead of a waiter that waits for it (`ProcSleep` in proc.c).
            let blocks = |own: &LockEntry| own.session == request.session && own.conflicts(waiter);
            if waiter.session == request.session || self.held.iter().any(blocks) {
                break;
            }
            if waiter.conflicts(request) {
                blockers.push(waiter.session);
            }
        }
        blockers
    }

    pub fn is_free(&self, request: &LockEntry) -> bool {
        self.blockers(request, Edges::HoldersAndQueue).is_empty()
    }

    /// Takes a lock if that needs no wait. Only session locks count their repeats.
    pub fn try_take(&mut self, request: LockEntry) -> bool {
        let same = |held: &LockEntry| LockEntry { command: request.command, ..*held } == request;
        if request.scope == Scope::Transaction && self.held.iter().any(same) {
            return true;
        }
        let free = self.is_free(&request);
        if free {
            self.held.push(request);
        }
        free
    }

    /// Answers a request that will not wait.
    pub fn try_lock(&mut self, request: LockEntry) -> bool {
        let wanted = (request.session, request.tag, request.mode);
        let yields = self.try_rule == TryRule::YieldsToWaiters
            && !self.held.iter().any(|held| (held.session, held.tag, held.mode) == wanted)
            && self.queue.iter().any(|waiter| waiter.conflicts(&request));
        !yields && self.try_take(request)
    }

    pub fn enqueue(&mut self, request: LockEntry) {
        self.dequeue(request.session);
        self.queue.push(request);
    }

    pub fn dequeue(&mut self, session: SessionId) {
        self.queue.retain(|waiter| waiter.session != session);
    }

    pub fn request_of(&self, session: SessionId) -> Option<&LockEntry> {
        self.queue.iter().find(|waiter| waiter.session == session)
    }

    /// Releases one repeat of a session lock. Returns false if the session has none.
    pub fn unlock(&mut self, session: SessionId, tag: LockTag, mode: Mode) -> bool {
        let wanted = (session, tag, mode, Scope::Session);
        let found = self.held.iter().position(|l| (l.session, l.tag, l.mode, l.scope) == wanted);
        found.map(|index| self.held.remove(index)).is_some()
    }

    /// Releases the locks of one scope that a session took at `since` or later.
    pub fn release(&mut self, session: SessionId, scope: Scope, since: Tick) {
        self.held.retain(|l| l.session != session || l.scope != scope || l.command < since);
    }

    /// Whether a session waits for itself through other sessions.
    fn is_in_cycle(&self, session: SessionId, edges: Edges) -> bool {
        let (mut reached, mut next) = (vec![session], 0);
        while let Some(&waiter) = reached.get(next) {
            next += 1;
            let Some(request) = self.request_of(waiter) else { continue };
            for blocker in self.blockers(request, edges) {
                if blocker == session {
                    return true;
                }
                if !reached.contains(&blocker) {
                    reached.push(blocker);
                }
            }
        }
        false
    }

    /// Whether a session is deadlocked. If only the queue's order closes the cycle, this reorders
    /// the queue instead (deadlock.c).
    pub fn detect_deadlock(&mut self, session: SessionId) -> bool {
        if self.is_in_cycle(session, Edges::Holders) {
            return true;
        }
        for index in 0..self.queue.len() {
            let waiter = self.queue[index];
            if self.blockers(&waiter, Edges::Holders).is_empty()
                && self.is_in_cycle(session, Edges::HoldersAndQueue)
                && self.is_in_cycle(waiter.session, Edges::HoldersAndQueue)
            {
                self.queue.remove(index);
                self.queue.insert(0, waiter);
            }
        }
        false
    }
}
