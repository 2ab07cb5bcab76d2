//! Binds the generic simulator to the types of distributed locks.

use super::Op;
use super::facts::Fact;
use super::message::Body;
use super::observer::Observers;
use super::settings::Settings;
use crate::judge::Testimony;
use crate::sim::{Cx, Domain};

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
}
