//! Follows a task's last write through a failure and its retry.

use super::ids::{CellId, Section, Targets};

/// What a write changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Place {
    Cell(CellId),
    Table(Targets),
}

/// What a task knows about its latest writes.
#[derive(Clone, Default, Debug)]
pub(super) struct Unconfirmed {
    /// The place of its last write.
    sent: Option<Place>,
    /// That place, if a call has failed since.
    failed: Option<Place>,
    /// The section whose write to that place has taken effect.
    applied: Option<Section>,
    /// The section that has written there again.
    retried: Option<Section>,
}

impl Unconfirmed {
    pub fn send(&mut self, section: Section, place: Place) {
        match self.failed {
            Some(failed) if failed == place => self.retried = Some(section),
            Some(_) => {}
            None => *self = Unconfirmed { sent: Some(place), ..Unconfirmed::default() },
        }
    }

    pub fn fail(&mut self) {
        self.failed = self.sent;
    }

    /// Returns whether a retry takes effect after an earlier try has.
    pub fn apply(&mut self, section: Section, place: Place) -> bool {
        if self.sent != Some(place) {
            return false;
        }
        let is_retry = self.retried == Some(section);
        self.failed = self.failed.filter(|_| !is_retry);
        self.applied.replace(section).is_some() && self.retried.take_if(|_| is_retry).is_some()
    }
}
