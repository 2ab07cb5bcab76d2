//! The lease server's data: holders, waiters, counters and their storage.

use std::collections::VecDeque;

use super::protocol::Owner;
use crate::judge::{Grant, LockId, Mode, Token};
use crate::sim::{ConnId, CrashKind, Local, Micros, Table, TimerId};
use crate::systems::Settings;

#[derive(Clone, Copy, Debug)]
pub(super) struct Lessee {
    pub(super) owner: Owner,
    pub(super) mode: Mode,
    pub(super) grant: Grant,
    /// The grant that the client knew at first. If a renewal created the lease, this is an older
    /// grant or `None`, and the client learns `grant` only if a re-entrant acquire is answered.
    pub(super) known_as: Option<Grant>,
    /// The number of the acquire request, or 0 if there was none.
    pub(super) asked: u64,
    pub(super) token: Option<Token>,
    /// The deadline and its timer. `None` if the lease never expires.
    pub(super) expiry: Option<(Local, TimerId)>,
    /// The moment the deadline passed, if the clock has changed since. The lease stays expired,
    /// because a clock change never cancels a timer that is already due.
    pub(super) over: Option<Micros>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Waiter {
    pub(super) owner: Owner,
    pub(super) mode: Mode,
    pub(super) conn: ConnId,
    pub(super) request: u64,
}

#[derive(Clone, Default, Debug)]
pub(super) struct LockState {
    pub(super) holders: Vec<Lessee>,
    pub(super) waiting: VecDeque<Waiter>,
    /// Nobody is granted the lock before this moment.
    pub(super) closed_until: Option<Local>,
}

/// Counters on disk: each lock's number of grants, and the separate token counter.
#[derive(Clone, Default, Debug)]
pub(super) struct Ledger {
    pub(super) grants: Table<LockId, u64>,
    pub(super) counter: Table<LockId, u64>,
    /// All random values drawn, including discarded duplicates.
    pub(super) issued: Vec<(LockId, Token)>,
}

/// The storage for leases. It decides which crashes they survive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Store {
    /// Synced to disk before any reply.
    Durable,
    /// In the operating system's cache, which survives a process crash but not a power loss.
    Cached,
    /// In process memory.
    Memory,
}

impl Store {
    pub(super) fn of(settings: &Settings) -> Store {
        match settings.choice("lease.store") {
            "memory" => Store::Memory,
            "cached" => Store::Cached,
            _ => Store::Durable,
        }
    }

    pub(super) fn survives(self, how: CrashKind) -> bool {
        match self {
            Store::Durable => true,
            Store::Cached => how != CrashKind::Power,
            Store::Memory => false,
        }
    }
}

impl Lessee {
    pub(super) fn deadline(&self) -> Option<Local> {
        self.expiry.map(|(deadline, _)| deadline)
    }

    /// Whether this lease belongs to `owner`, who knows it as `grant`.
    pub(super) fn is(&self, owner: Owner, grant: Option<Grant>) -> bool {
        self.owner == owner && (self.known_as == grant || Some(self.grant) == grant)
    }
}

impl LockState {
    pub(super) fn admits(&self, mode: Mode, now: Local) -> bool {
        self.closed_until.is_none_or(|t| now >= t)
            && self.holders.iter().all(|h| !h.mode.conflicts(mode))
    }
}
