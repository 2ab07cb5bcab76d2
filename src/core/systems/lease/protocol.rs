//! Requests to the lease server, and its replies.

use crate::judge::{Grant, LockId, Mode, Token};
use crate::sim::{Micros, ProcId};
use crate::systems::Settings;

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum TokenRule {
    #[default]
    Generation,
    Random,
    SetThenIncr,
    Timestamp,
    ReadLate,
}

impl TokenRule {
    pub(super) fn of(settings: &Settings) -> TokenRule {
        match settings.choice("lease.token") {
            "random" => TokenRule::Random,
            "set-then-incr" => TokenRule::SetThenIncr,
            "timestamp" => TokenRule::Timestamp,
            "read-late" => TokenRule::ReadLate,
            _ => TokenRule::Generation,
        }
    }
}

/// A client's identity at the service: its process and incarnation.
pub(super) type Owner = (ProcId, u32);

#[derive(Clone, Copy, Debug)]
pub(super) enum Request {
    Acquire {
        lock: LockId,
        mode: Mode,
        owner: Owner,
        queue: bool,
    },
    /// Cancels the acquire with the number `asked`. The client expects no reply.
    Withdraw {
        lock: LockId,
        owner: Owner,
        asked: u64,
    },
    Renew {
        lock: LockId,
        owner: Owner,
        /// `None` if the client never had a grant.
        grant: Option<Grant>,
        /// Re-creates the lease if it is gone.
        careless: bool,
    },
    Release {
        lock: LockId,
        owner: Owner,
        grant: Option<Grant>,
        /// Ends any lease, regardless of its owner.
        careless: bool,
    },
    /// Asks whether this grant's lease still exists.
    Holder {
        lock: LockId,
        owner: Owner,
        grant: Option<Grant>,
    },
    /// Fetches a grant's token: a counter's next value, or the lock's newest generation.
    Token {
        lock: LockId,
        grant: Grant,
        rule: TokenRule,
    },
}

impl Request {
    pub(super) fn lock(self) -> LockId {
        match self {
            Request::Acquire { lock, .. }
            | Request::Withdraw { lock, .. }
            | Request::Renew { lock, .. }
            | Request::Release { lock, .. }
            | Request::Holder { lock, .. }
            | Request::Token { lock, .. } => lock,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Reply {
    /// `waited` means that the request was queued before the grant.
    Granted {
        grant: Grant,
        token: Option<Token>,
        ttl: Option<Micros>,
        waited: bool,
    },
    Refused,
    Queued,
    Renewed {
        ttl: Option<Micros>,
    },
    Released,
    Holder(bool),
    Count(Token),
}
