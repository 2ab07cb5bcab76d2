//! The judge's table of grants: tracks the truth and the promise of each, in order per lock.

use super::ids::{Grant, LockId, Token};
use super::terms::{Mode, Operation};
use super::verdict::{Interval, IntervalKind};
use crate::sim::{EventId, Micros, ProcId, Table};

/// The current state of one grant.
#[derive(Clone, Debug)]
pub(super) struct GrantState {
    pub lock: LockId,
    pub client: ProcId,
    pub mode: Mode,
    /// The position among the lock's grants, from 1.
    pub ordinal: u32,
    /// The token and the event that issued it.
    pub token: Option<(Token, EventId)>,
    pub from: Micros,
    /// When the truth ended, and the event that reported it. A crashed or paused service reports
    /// late or never.
    pub truth_end: Option<(Micros, Option<EventId>)>,
    /// When the truth will expire if the service's clock does not change.
    pub expires: Option<Micros>,
    /// When the holder crashed or exited. The grant is then orphaned, even if the restarted client
    /// asks again.
    pub died: Option<Micros>,
    /// When the promise expires. `None` for a promise without a term.
    pub term_end: Option<Micros>,
    /// When the holder ended the promise by sending a release, giving up the lock or crashing.
    /// Dropping the belief also ends a promise that the service has broken.
    pub given_up: Option<(Micros, EventId)>,
    /// The holder no longer believes in this grant.
    pub dropped: bool,
    pub outlived: bool,
    /// When the holder stopped waiting for this grant and began to believe in it.
    pub believed: Option<Micros>,
    /// When the client requested the lock again without ever having believed in this grant.
    pub forgotten: Option<Micros>,
    /// The truth ended while the client believed, and the client does not know yet.
    pub unnoticed: bool,
    /// Only a `locked` line stands for the grant. It lasts as long as the belief, and tells nothing
    /// about the order in which the database has served the clients.
    pub is_declared: bool,
    /// Its client has only assumed it, so there is no lease to overrun.
    pub is_assumed: bool,
    /// It is counted as a false expiry.
    pub has_expired_falsely: bool,
}

impl GrantState {
    /// When the promise ends: at its term, or when the holder gave it up. Breaking a promise does
    /// not end it, because an unaware holder still relies on it.
    pub fn promise_end(&self) -> Option<Micros> {
        [self.term_end, self.given_up.map(|g| g.0)].into_iter().flatten().min()
    }

    fn conflicts(&self, other: &GrantState) -> bool {
        self.lock == other.lock && self.client != other.client && self.mode.conflicts(other.mode)
    }

    fn promised_at(&self, at: Micros) -> bool {
        self.promise_end().is_none_or(|end| end > at)
    }

    /// Ends the truth. Returns true if that breaks the promise, which has neither expired nor been
    /// given up.
    pub fn end_truth(&mut self, at: Micros, said: Option<EventId>, seen: EventId) -> bool {
        self.truth_end = Some((at, said));
        let broken = self.given_up.is_none() && self.term_end.is_none_or(|end| at < end);
        if self.dropped {
            // The holder no longer relies on the promise.
            self.given_up.get_or_insert((at, seen));
        }
        broken
    }
}

/// All grants of a run.
#[derive(Clone, Default, Debug)]
pub(super) struct Grants {
    all: Table<Grant, GrantState>,
    by_lock: Table<LockId, Vec<Grant>>,
    /// Grants whose promise was open at the last check.
    promised: Vec<Grant>,
    /// Grants whose truth is open.
    open: Vec<Grant>,
}

impl Grants {
    pub fn get(&self, grant: Grant) -> Option<&GrantState> {
        self.all.get(&grant)
    }

    pub fn get_mut(&mut self, grant: Grant) -> Option<&mut GrantState> {
        self.all.get_mut(&grant)
    }

    pub fn iter(&self) -> impl Iterator<Item = (&Grant, &GrantState)> {
        self.all.iter()
    }

    /// The grants whose truth is open.
    pub fn open(&self) -> impl Iterator<Item = &GrantState> {
        self.open.iter().filter_map(|grant| self.get(*grant))
    }

    /// Removes a grant from the open truths.
    pub fn close(&mut self, grant: Grant) {
        self.open.retain(|g| *g != grant);
    }

    pub fn reopen(&mut self, grant: Grant) {
        self.open.push(grant);
    }

    /// Adds a grant; true when another client's conflicting promise is open.
    pub fn add(
        &mut self,
        grant: Grant,
        (lock, client, mode): (LockId, ProcId, Mode),
        from: Micros,
        term_end: Option<Micros>,
    ) -> bool {
        let list = self.by_lock.entry(lock).or_default();
        list.push(grant);
        let state = GrantState {
            lock,
            client,
            mode,
            ordinal: list.len() as u32,
            token: None,
            from,
            truth_end: None,
            expires: None,
            died: None,
            term_end,
            given_up: None,
            dropped: false,
            outlived: false,
            believed: None,
            forgotten: None,
            unnoticed: false,
            is_declared: false,
            is_assumed: false,
            has_expired_falsely: false,
        };
        let all = &self.all;
        self.promised.retain(|g| all.get(g).is_some_and(|g| g.promised_at(from)));
        let mut promised = self.promised.iter().filter_map(|g| all.get(g));
        let double = promised.any(|g| g.conflicts(&state));
        self.promised.push(grant);
        self.open.push(grant);
        self.all.insert(grant, state);
        double
    }

    /// Ends a holder's promises by its own act, for one lock or for all. Returns the locks that it
    /// still held.
    pub fn give_up(
        &mut self,
        id: EventId,
        at: Micros,
        client: ProcId,
        lock: Option<LockId>,
    ) -> Vec<LockId> {
        let mut locks = Vec::new();
        // A promise that was broken is open although its truth is not.
        for grant in self.open.iter().chain(&self.promised) {
            let his = |g: &&mut GrantState| g.client == client && lock.is_none_or(|l| l == g.lock);
            if let Some(state) = self.all.get_mut(grant).filter(his) {
                state.given_up.get_or_insert((at, id));
                if state.truth_end.is_none() && !locks.contains(&state.lock) {
                    locks.push(state.lock);
                }
            }
        }
        locks
    }

    /// Records that a client's belief in a lock begins or ends. A broken promise ends with the
    /// belief. A kept promise continues.
    pub fn relied_upon(
        &mut self,
        id: EventId,
        at: Micros,
        (lock, client): (LockId, ProcId),
        relied: bool,
    ) {
        for grant in self.open.iter().chain(&self.promised) {
            let his = |g: &&mut GrantState| (g.lock, g.client) == (lock, client);
            if let Some(state) = self.all.get_mut(grant).filter(his) {
                state.dropped = !relied;
                if !relied && state.truth_end.is_some() {
                    state.given_up.get_or_insert((at, id));
                }
            }
        }
    }

    /// Records a new request for a lock. The client no longer waits for earlier grants that it
    /// never learned of.
    pub fn forget(&mut self, at: Micros, client: ProcId, lock: LockId) {
        for grant in &self.open {
            let of = |g: &&mut GrantState| (g.client, g.lock) == (client, lock);
            if let Some(state) = self.all.get_mut(grant).filter(of) {
                state.forgotten.get_or_insert(at);
            }
        }
    }

    /// Marks the open grants of a client that crashed or exited.
    pub fn bury(&mut self, at: Micros, client: ProcId) {
        for grant in &self.open {
            if let Some(state) = self.all.get_mut(grant).filter(|g| g.client == client) {
                state.died.get_or_insert(at);
            }
        }
    }

    /// The grants that expired by the service's clock before `at`, without a report from the
    /// service.
    pub fn lapsed(&self, at: Micros) -> Vec<(Micros, Grant)> {
        let lapse = |grant: &Grant| Some((self.get(*grant)?.expires.filter(|e| *e < at)?, *grant));
        self.open.iter().filter_map(lapse).collect()
    }

    /// Whether a client writes although another one holds the lock, and it does not.
    pub fn intrudes(&self, op: &Operation) -> bool {
        let held = || self.open().filter(|g| g.lock == op.lock);
        let own = |g: &GrantState| g.client == op.section.client;
        !held().any(own) && held().any(|g| g.mode == Mode::Exclusive)
    }

    /// Whether another client's newer, conflicting grant of the operation's lock exists.
    pub fn is_stale(&self, op: &Operation) -> bool {
        let own = op.grant.and_then(|g| self.get(g)).filter(|own| !own.is_declared);
        let Some(own) = own else { return false };
        let list = self.by_lock.get(&own.lock).into_iter().flatten().rev();
        list.filter_map(|g| self.get(*g))
            .take_while(|g| g.ordinal > own.ordinal)
            // A grant that ended at the moment it was made never held.
            .any(|g| g.conflicts(own) && g.truth_end.is_none_or(|end| end.0 > g.from))
    }

    /// Returns one event for each grant whose token is not above an earlier grant's token. Skips
    /// grants that a client only assumed: they end at once, and no service issued their token.
    pub fn regressions(&self) -> Vec<EventId> {
        let mut found = Vec::new();
        for list in self.by_lock.values() {
            let mut highest: Option<(Token, EventId)> = None;
            let given = |g: &&GrantState| g.term_end.is_none_or(|end| end > g.from);
            let given = list.iter().filter_map(|g| self.get(*g).filter(given)?.token);
            for (token, minted) in given {
                match highest {
                    Some((high, by)) if token <= high => found.push(minted.max(by)),
                    _ => highest = Some((token, minted)),
                }
            }
        }
        found
    }

    /// Truths and promises, cut at the end of the run.
    pub fn intervals(&self, end: Micros, into: &mut Vec<Interval>) {
        for (grant, g) in &self.all {
            let truth = Interval {
                kind: IntervalKind::Truth,
                lock: g.lock,
                client: g.client,
                mode: g.mode,
                grant: *grant,
                ordinal: g.ordinal,
                token: g.token.map(|t| t.0),
                began: grant.0,
                ended: g.truth_end.and_then(|t| t.1),
                from: g.from,
                to: g.truth_end.map_or(end, |t| t.0),
                open: g.truth_end.is_none(),
            };
            let to = g.promise_end().map_or(end, |p| p.min(end));
            let early = g.given_up.filter(|e| e.0 == to);
            let open = g.promise_end().is_none_or(|p| p > end);
            let ended = early.map(|e| e.1);
            let promise =
                Interval { kind: IntervalKind::Promise, ended, to, open, ..truth.clone() };
            into.extend([truth, promise]);
        }
    }
}
