//! The leader's session tracker: computes expiry from activity, including the activity that
//! followers report.
//!
//! Source: `SessionTrackerImpl` and `ExpiryQueue`. Only the leader expires sessions. It counts
//! whole ticks of its monotonic clock. A session last active at p, with timeout T, expires at the
//! first tick after p + T.

use super::protocol::{Code, Password, SessionId};
use super::tree::Tree;
use crate::sim::{Local, Micros, Table};
use crate::systems::consensus::Peer;

/// A session's deadline and its current server.
#[derive(Clone, Copy, Debug)]
struct Tracked {
    timeout: Micros,
    /// The expiry time, in milliseconds of the monotonic clock.
    end: i64,
    /// This leader is closing the session. The close may not be committed yet.
    closing: bool,
    /// The server that the client last connected to.
    owner: Option<Peer>,
    /// The time of the last activity.
    heard: Local,
}

/// The leader's table of all sessions.
#[derive(Clone, Debug)]
pub(super) struct Tracker {
    tick: i64,
    of: Table<SessionId, Tracked>,
}

/// Servers count time in milliseconds.
fn millis(now: Local) -> i64 {
    now.0.div_euclid(1_000)
}

impl Tracker {
    /// Creates a new leader's tracker. Every known session gets its full timeout again.
    pub fn new(tick: Micros, tree: &Tree, now: Local) -> Tracker {
        let tick = i64::try_from(tick.0 / 1_000).unwrap_or(i64::MAX).max(1);
        let mut tracker = Tracker { tick, of: Table::new() };
        for (id, session) in tree.sessions() {
            tracker.track(id, session.timeout, now);
        }
        tracker
    }

    fn end(&self, timeout: Micros, now: Local) -> i64 {
        let silent = millis(now).saturating_add_unsigned(timeout.0 / 1_000);
        silent.div_euclid(self.tick).saturating_add(1).saturating_mul(self.tick)
    }

    /// Tracks a new or already known session.
    pub fn track(&mut self, id: SessionId, timeout: Micros, now: Local) {
        let end = self.end(timeout, now);
        let fresh = Tracked { timeout, end, closing: false, owner: None, heard: now };
        let tracked = self.of.entry(id).or_insert(fresh);
        (tracked.end, tracked.heard) = (end, now);
    }

    /// Records activity. Returns false if the session has ended.
    pub fn touch(&mut self, id: SessionId, timeout: Micros, now: Local) -> bool {
        let end = self.end(timeout, now);
        let Some(tracked) = self.of.get_mut(&id).filter(|tracked| !tracked.closing) else {
            return false;
        };
        (tracked.timeout, tracked.end, tracked.heard) = (timeout, end, now);
        true
    }

    /// Whether a request of that session may come from that server.
    pub fn check(&mut self, id: SessionId, from: Peer) -> Result<(), Code> {
        let Some(tracked) = self.of.get_mut(&id).filter(|tracked| !tracked.closing) else {
            return Err(Code::SessionExpired);
        };
        let owner = *tracked.owner.get_or_insert(from);
        if owner == from { Ok(()) } else { Err(Code::SessionMoved) }
    }

    /// The session's client is connected to that server now.
    pub fn own(&mut self, id: SessionId, owner: Peer) {
        if let Some(tracked) = self.of.get_mut(&id).filter(|tracked| !tracked.closing) {
            tracked.owner = Some(owner);
        }
    }

    /// Marks a session whose close is proposed.
    pub fn closing(&mut self, id: SessionId) {
        if let Some(tracked) = self.of.get_mut(&id) {
            tracked.closing = true;
        }
    }

    /// Removes a session whose close is committed.
    pub fn remove(&mut self, id: SessionId) {
        self.of.remove(&id);
    }

    /// The next expiry time.
    pub fn next(&self) -> Option<Local> {
        let open = self.of.values().filter(|tracked| !tracked.closing);
        open.map(|tracked| moment(tracked.end)).min()
    }

    /// Marks the timed-out sessions as closing and returns them, earliest first.
    pub fn expired(&mut self, now: Local) -> Vec<SessionId> {
        let now = millis(now);
        let over = self.of.iter().filter(|(_, t)| !t.closing && t.end <= now);
        let mut over: Vec<(i64, SessionId)> = over.map(|(id, t)| (t.end, *id)).collect();
        crate::sim::sort(&mut over);
        for (_, id) in &over {
            self.closing(*id);
        }
        over.into_iter().map(|(_, id)| id).collect()
    }

    /// Each session with its expiry time, timeout and last activity.
    pub fn iter(&self) -> impl Iterator<Item = (SessionId, Local, Micros, Local)> {
        self.of.iter().map(|(id, t)| (*id, moment(t.end), t.timeout, t.heard))
    }
}

fn moment(millis: i64) -> Local {
    Local(millis.saturating_mul(1_000))
}

/// A session's password. Every server can compute it from the id alone.
///
/// Source: `ZooKeeperServer.generatePasswd`, which seeds a random generator with the id.
pub(super) fn password(id: SessionId) -> Password {
    Password((id.0 ^ 0xB341_5C00).wrapping_mul(0x9E37_79B9_7F4A_7C15))
}
