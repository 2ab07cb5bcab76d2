//! Admin commands, which an administrator or a monitor sends to a server. Unlike the
//! message of a single fault, they mean the same in every system.
//!
//! The simulator delivers a command without interpreting it. The system rejects unsupported
//! commands before the run ([`super::System::cannot`]). On delivery, the server says whether the
//! command has any effect ([`crate::sim::Actor::heeds`]).

use super::Body;
use super::domain::Locks;
use crate::judge::{Grant, LockId, Testimony, TruthEnd};
use crate::sim::{Cx, ProcId};

/// An admin command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AdminCommand {
    /// Failover: the receiving server replaces another server as primary.
    Lead {
        /// The server to replace.
        after: ProcId,
        /// The failover's number in the run, from 1. If a node hears of two failovers, the later
        /// one wins.
        number: u32,
    },
    /// Removes the server's record of this lock: an eviction, or a deletion by hand.
    Evict(LockId),
    /// Ends this client's sessions.
    Terminate(ProcId),
}

impl AdminCommand {
    /// The reason to give for a command that a system's model leaves out.
    pub const NOT_MODELLED: &str = "the model of this system has no such command";

    /// The reason why the servers of a consensus system cannot fail over on command.
    pub(crate) const ELECTED: Option<&str> =
        Some("its servers elect their own leader; crash the leader or cut it off");

    /// The answer of [`super::System::cannot`] for a system that can evict a lock, and has no
    /// sessions to terminate. `no_failover` is its reason against a failover, if it has one.
    pub(crate) fn refusal(self, no_failover: Option<&'static str>) -> Option<&'static str> {
        match self {
            AdminCommand::Lead { .. } => no_failover,
            AdminCommand::Evict(_) => None,
            AdminCommand::Terminate(_) => Some(AdminCommand::NOT_MODELLED),
        }
    }

    /// The reason why a single server cannot fail over.
    pub const NO_REPLICA: &str = "it has no replica that could take over";

    /// The command's keyword in edits.
    pub const fn word(self) -> &'static str {
        match self {
            AdminCommand::Lead { .. } => "fail-over",
            AdminCommand::Evict(_) => "evict",
            AdminCommand::Terminate(_) => "terminate",
        }
    }

    /// The message that the server receives.
    pub fn body(self) -> Body {
        Body::new(self.word(), 0, self)
    }
}

/// The lock that a message from outside tells a server to delete.
pub fn lock_to_delete(body: &Body) -> Option<LockId> {
    match body.get()? {
        AdminCommand::Evict(lock) => Some(*lock),
        _ => None,
    }
}

/// Testifies that an administrator's deletion has ended a grant.
pub fn report_deletion(cx: &mut Cx<'_, Locks>, lock: LockId, grant: Grant) {
    cx.note(Testimony::Evict(lock));
    cx.note(Testimony::Free(grant, TruthEnd::Forgotten));
}
