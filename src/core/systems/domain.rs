//! Binds the generic simulator to the types of distributed locks.

use super::Op;
use super::facts::Fact;
use super::message::Body;
use super::observer::Observers;
use super::settings::Settings;
use crate::judge::{Grant, LockId, Mode, Testimony, Token};
use crate::sim::{Cx, Domain, ProcId};

/// The simulator's domain for distributed locks.
#[derive(Clone, Copy, Debug)]
pub struct Locks;

impl Domain for Locks {
    type Note = Testimony;
    type Body = Body;
    type Op = Op;
    type Fact = Fact;
    type Settings = Settings;
    type Observers = Observers;

    fn verb(op: &Op) -> &'static str {
        op.verb()
    }
}

impl Cx<'_, Locks> {
    /// The world's omniscient observer of this type. Use it for testimony, never for a decision.
    pub fn observer<T: Clone + Default + 'static>(&mut self) -> &mut T {
        self.observers().get()
    }

    /// Reports a grant that the client has asked for, and that has no expiry of its own.
    pub(crate) fn note_untimed_grant(
        &mut self,
        lock: LockId,
        client: ProcId,
        mode: Mode,
        token: Option<Token>,
    ) -> Grant {
        let (term, expires, asked, woken) = (None, None, true, false);
        Grant(self.note(Testimony::Grant {
            lock,
            client,
            mode,
            token,
            term,
            expires,
            asked,
            woken,
        }))
    }
}
