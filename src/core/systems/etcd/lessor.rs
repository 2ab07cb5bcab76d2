//! The leader's timers for leases. Renewals never enter the log, so no other server knows them.
//!
//! Source: `lease/lessor.go` of etcd 3.5.1.

use super::protocol::LeaseId;
use crate::sim::{Local, Micros, Table};

/// The time between two checks for expired leases.
const CHECK: Micros = Micros::from_millis(500);

pub(super) fn seconds(count: i64) -> Micros {
    Micros::from_secs(count.unsigned_abs())
}

/// The first tick after `moment`, of a timer that has ticked with this period since `start`.
pub(super) fn tick_after(start: Local, period: Micros, moment: Local) -> Local {
    start.plus(Micros((start.until(moment).0 / period.0 + 1).saturating_mul(period.0)))
}

#[derive(Clone, Copy)]
struct Timer {
    expiry: Local,
    /// From when on a check proposes to revoke the lease. After a proposal, it waits to retry.
    revocable: Local,
}

#[derive(Clone, Default)]
pub(super) struct Lessor(Table<LeaseId, Timer>);

impl Lessor {
    pub fn set(&mut self, lease: LeaseId, expiry: Local) {
        self.0.insert(lease, Timer { expiry, revocable: expiry });
    }

    pub fn remove(&mut self, lease: LeaseId) {
        self.0.remove(&lease);
    }

    pub fn expiry(&self, lease: LeaseId) -> Option<Local> {
        self.0.get(&lease).map(|timer| timer.expiry)
    }

    /// The first check that will find an expired lease, in a process that began at `started`.
    pub fn next_check(&self, started: Local) -> Option<Local> {
        let first = self.0.values().map(|timer| timer.revocable).min()?;
        Some(tick_after(started, CHECK, Local(first.0 - 1)))
    }

    /// The leases to revoke, each with the time since its expiry. They come again after `retry`.
    pub fn take_expired(&mut self, now: Local, retry: Micros) -> Vec<(LeaseId, Micros)> {
        let due = self.0.iter().filter(|(_, timer)| timer.revocable <= now);
        let expired = due.map(|(lease, timer)| (*lease, timer.expiry.until(now))).collect();
        for timer in self.0.values_mut().filter(|timer| timer.revocable <= now) {
            timer.revocable = now.plus(retry);
        }
        expired
    }
}
