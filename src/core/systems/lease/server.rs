//! The lease server: grants, queues, renews and expires leases.
//!
//! `acquire` grants a free lock, and queues or refuses the request otherwise. A grant sets a timer
//! for the TTL. When it fires, `expire` ends the lease without telling its holder, and `admit`
//! grants the lock to the next waiter. `on_message` and `on_timer`, below, are the entry points.

use super::protocol::{Action, Owner, Reply, Request, TokenRule};
use super::state::{Ledger, Lessee, LockState, Store, Waiter};
use crate::judge::{Ask, Grant, LockId, Mode, Reason, Testimony, Token, TruthEnd};
use crate::sim::{
    Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Disk, Local, Micros, ProcId, Purpose, Table,
    up_to,
};
use crate::systems::{Body, Fact, Inquiry, Locks, Settings, lock_to_delete, report_deletion};

/// The lock service of the system `lease`.
#[derive(Clone, Debug)]
pub(super) struct Server {
    pub(super) ttl: Option<Micros>,
    rule: TokenRule,
    /// Each lock's first token.
    firsts: Vec<u64>,
    pub(super) clock: ClockKind,
    delay: Micros,
    /// The storage for leases and the last token. The wait queue is always in memory only.
    store: Store,
    pub(super) locks: Vec<LockState>,
    ledger: Disk<Ledger>,
}

impl Server {
    /// Handles a request for a lock. With `queue`, a client that cannot have it now waits in line.
    fn acquire(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        waiter: Waiter,
        queue: bool,
    ) -> Reply {
        let Waiter { owner, mode, request, .. } = waiter;
        // Re-entry renews the lease and keeps its generation. Re-entry cannot upgrade a shared
        // lease. An upgrade is a new request, which waits until every holder is gone.
        let covers = |h: &Lessee| h.owner == owner && (h.mode == mode || h.mode == Mode::Exclusive);
        if let Some(index) = self.state(lock).holders.iter().position(covers) {
            self.extend(cx, lock, index);
            // The reply tells the client which grant it holds.
            let lessee = &mut self.state(lock).holders[index];
            let (grant, token) = (lessee.grant, lessee.token);
            lessee.asked = request;
            return Reply::Granted { grant, token, ttl: self.ttl, waited: false };
        }
        let now = cx.clock(self.clock);
        if self.state(lock).admits(mode, now) {
            return self.grant(cx, lock, (owner, mode), false, request);
        }
        let why = self.reason(cx, lock, owner.0, mode);
        if queue {
            cx.note(Testimony::Queue(lock, owner.0, why));
            self.state(lock).waiting.retain(|w| w.owner != owner);
            self.state(lock).waiting.push_back(waiter);
            Reply::Queued
        } else {
            cx.note(Testimony::Refuse(lock, owner.0, Ask::Acquire, why));
            Reply::Refused
        }
    }

    /// Creates a lease. `asked` is the request number, or 0 if a renewal creates the lease.
    fn grant(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        (owner, mode): (Owner, Mode),
        woken: bool,
        asked: u64,
    ) -> Reply {
        let count = self.ledger.write().grants.entry(lock).or_default();
        *count += 1;
        let ordinal = *count;
        let token = match self.rule {
            TokenRule::Generation => Some(self.token(lock, ordinal)),
            TokenRule::Random => Some(self.random_token(cx, lock)),
            TokenRule::Timestamp => Some(self.timestamp(cx)),
            TokenRule::SetThenIncr | TokenRule::ReadLate => None,
        };
        self.ledger.sync();
        let (deadline, expires) = self.term(cx);
        let grant = Grant(cx.note(Testimony::Grant {
            lock,
            client: owner.0,
            mode,
            token,
            term: self.ttl,
            expires,
            asked: asked > 0,
            woken,
        }));
        let expiry = deadline.map(|at| (at, cx.timer(self.clock, at, u64::from(lock.0))));
        let (known_as, over) = (Some(grant), None);
        let lessee = Lessee { owner, mode, grant, known_as, asked, token, expiry, over };
        self.state(lock).holders.push(lessee);
        Reply::Granted { grant, token, ttl: self.ttl, waited: woken }
    }

    /// Ends every expired lease. Every request calls this first, because a resumed service handles
    /// messages before timers. Otherwise the service could renew an expired lease.
    fn expire(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) {
        let now = cx.clock(self.clock);
        let is_over = |h: &Lessee| h.over.is_some() || h.deadline().is_some_and(|at| at <= now);
        while let Some(index) = self.state(lock).holders.iter().position(is_over) {
            let lessee = self.take(cx, lock, index);
            let deadline = lessee.deadline().unwrap_or(now);
            let passed = || cx.passed(self.clock, deadline);
            let moment = lessee.over.unwrap_or_else(passed);
            cx.note(Testimony::Free(lessee.grant, TruthEnd::Expired(moment)));
            if self.delay > Micros::ZERO {
                let until = deadline.plus(self.delay);
                let state = self.state(lock);
                state.closed_until = state.closed_until.max(Some(until));
                cx.timer(self.clock, until, u64::from(lock.0));
            }
        }
    }

    /// Grants the lock to waiters in arrival order, as long as their modes allow.
    fn admit(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) {
        let now = cx.clock(self.clock);
        while let Some(waiter) = self.state(lock).waiting.front().copied() {
            if !self.state(lock).admits(waiter.mode, now) {
                break;
            }
            self.state(lock).waiting.pop_front();
            let reply = self.grant(cx, lock, (waiter.owner, waiter.mode), true, waiter.request);
            cx.send(waiter.conn, reply.body(waiter.request), None);
        }
    }

    /// The reason why a client cannot have a lock now. Prefers another client's conflicting lease
    /// to the client's own.
    fn reason(&self, cx: &Cx<'_, Locks>, lock: LockId, client: ProcId, mode: Mode) -> Reason {
        let state = &self.locks[usize::from(lock.0)];
        let mut holders = state.holders.iter().filter(|h| h.mode.conflicts(mode));
        let own = holders.clone().next();
        if let Some(holder) = holders.find(|h| h.owner.0 != client).or(own) {
            return Reason::Held(holder.owner.0);
        }
        match state.closed_until.filter(|until| *until > cx.clock(self.clock)) {
            Some(until) => Reason::Delay(cx.when(self.clock, until)),
            None => Reason::Free,
        }
    }

    /// Reports that a client asks about a lease that it does not have.
    fn note_refusal(&self, cx: &mut Cx<'_, Locks>, lock: LockId, client: ProcId, ask: Ask) {
        let why = self.reason(cx, lock, client, Mode::Exclusive);
        cx.note(Testimony::Refuse(lock, client, ask, why));
    }

    /// Cancels an acquire. Frees any lease already granted for it, unless the client `keeps` it.
    fn withdraw(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        (owner, asked, keeps): (Owner, u64, Option<Grant>),
    ) {
        let state = self.state(lock);
        state.waiting.retain(|w| (w.owner, w.request) != (owner, asked));
        let kept = |h: &Lessee| keeps.is_some() && h.is(owner, keeps);
        let granted = |h: &Lessee| (h.owner, h.asked) == (owner, asked) && !kept(h);
        if let Some(index) = state.holders.iter().position(granted) {
            self.free(cx, lock, index, TruthEnd::Released);
        }
    }

    /// Ends a lease before its expiry.
    fn free(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId, index: usize, why: TruthEnd) {
        let lessee = self.take(cx, lock, index);
        cx.note(Testimony::Free(lessee.grant, why));
    }

    /// Removes a lease and cancels its timer.
    fn take(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId, index: usize) -> Lessee {
        let lessee = self.state(lock).holders.remove(index);
        if let Some((_, timer)) = lessee.expiry {
            cx.cancel(timer);
        }
        lessee
    }

    /// The deadline of a lease that begins now, and the true time at which it will pass.
    fn term(&self, cx: &Cx<'_, Locks>) -> (Option<Local>, Option<Micros>) {
        let deadline = self.ttl.map(|ttl| cx.clock(self.clock).plus(ttl));
        (deadline, deadline.and_then(|deadline| cx.when(self.clock, deadline)))
    }

    /// The token of a lock's grant with this ordinal.
    fn token(&self, lock: LockId, ordinal: u64) -> Token {
        let first = self.firsts.get(usize::from(lock.0)).copied().unwrap_or(1);
        let number = first.saturating_add(ordinal.saturating_sub(1));
        Token(i64::try_from(number).unwrap_or(i64::MAX))
    }

    /// A random value that is unique among the lock's grants. Real values have 160 bits. Four
    /// digits keep the diagram readable and are just as unordered.
    fn random_token(&mut self, cx: &Cx<'_, Locks>, lock: LockId) -> Token {
        let issued = &mut self.ledger.write().issued;
        loop {
            let draw = cx.random(Purpose::LockValue, issued.len() as u64);
            let range = 8_999.max(issued.len() as u64 * 4);
            issued.push((lock, Token(1_000 + up_to(draw, range).cast_signed())));
            let newest = issued[issued.len() - 1];
            if !issued[..issued.len() - 1].contains(&newest) {
                return newest.1;
            }
        }
    }

    fn extend(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId, index: usize) {
        let (deadline, expires) = self.term(cx);
        let lessee = &mut self.locks[usize::from(lock.0)].holders[index];
        cx.note(Testimony::Extend(lessee.grant, self.ttl, expires, lessee.owner.0));
        if let Some((_, timer)) = lessee.expiry {
            cx.cancel(timer);
        }
        lessee.expiry = deadline.map(|at| (at, cx.timer(self.clock, at, u64::from(lock.0))));
    }

    fn renew(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        (owner, grant, careless): (Owner, Option<Grant>, bool),
    ) -> Reply {
        let now = cx.clock(self.clock);
        if let Some(index) = self.state(lock).holders.iter().position(|h| h.is(owner, grant)) {
            self.extend(cx, lock, index);
        } else if careless && self.state(lock).admits(Mode::Exclusive, now) {
            self.grant(cx, lock, (owner, Mode::Exclusive), false, 0);
            // The client is not told about the new grant.
            if let Some(lessee) = self.state(lock).holders.last_mut() {
                lessee.known_as = grant;
            }
        } else {
            self.note_refusal(cx, lock, owner.0, Ask::Renew);
            return Reply::Refused;
        }
        Reply::Renewed { ttl: self.ttl }
    }

    fn release(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        (owner, grant, careless): (Owner, Option<Grant>, bool),
    ) -> Reply {
        let ends = |h: &Lessee| careless || h.is(owner, grant);
        if !self.state(lock).holders.iter().any(ends) {
            self.note_refusal(cx, lock, owner.0, Ask::Release);
            return Reply::Refused;
        }
        while let Some(index) = self.state(lock).holders.iter().position(ends) {
            let own = self.state(lock).holders[index].is(owner, grant);
            let why = if own { TruthEnd::Released } else { TruthEnd::Removed(owner.0) };
            self.free(cx, lock, index, why);
        }
        Reply::Released
    }

    /// Replies whether the grant's lease exists right now.
    fn holder(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        (owner, grant): (Owner, Option<Grant>),
    ) -> Reply {
        let own = self.state(lock).holders.iter().any(|h| h.is(owner, grant));
        if !own {
            self.note_refusal(cx, lock, owner.0, Ask::Holder);
        }
        Reply::Holder(own)
    }

    /// The service's wall clock in milliseconds. The token decreases if that clock goes back.
    fn timestamp(&self, cx: &Cx<'_, Locks>) -> Token {
        Token(cx.clock(ClockKind::Wall).0.div_euclid(1_000))
    }

    /// Issues a grant's token in a separate step, which is inherently too late.
    fn late_token(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        grant: Grant,
        rule: TokenRule,
    ) -> Reply {
        let ledger = self.ledger.write();
        let count = *match rule {
            TokenRule::ReadLate => ledger.grants.entry(lock).or_default(),
            _ => {
                let count = ledger.counter.entry(lock).or_default();
                *count += 1;
                count
            }
        };
        let token = self.token(lock, count);
        self.ledger.sync();
        if let Some(h) = self.state(lock).holders.iter_mut().find(|h| h.grant == grant) {
            h.token = Some(token);
        }
        cx.note(Testimony::Mint(grant, token));
        Reply::Count(token)
    }

    /// Replies whether the token belongs to a holder right now.
    fn inquired(&mut self, cx: &mut Cx<'_, Locks>, conn: ConnId, request: u64, asked: Inquiry) {
        let Inquiry::Holds(lock, token) = asked else { return };
        self.expire(cx, lock);
        let holds = self.state(lock).holders.iter().any(|h| h.token == Some(token));
        cx.send(conn, Inquiry::answer(request, token, holds), None);
        self.admit(cx, lock);
    }

    /// Drops every lease and the counters. Keeps the random values, so none is issued twice.
    fn forget(&mut self, cx: &mut Cx<'_, Locks>) {
        for lock in &mut self.locks {
            for lessee in lock.holders.drain(..) {
                cx.note(Testimony::Free(lessee.grant, TruthEnd::Forgotten));
            }
            lock.closed_until = None;
        }
        let ledger = self.ledger.write();
        ledger.grants = Table::new();
        ledger.counter = Table::new();
        self.ledger.sync();
    }

    pub(super) fn new(settings: &Settings, locks: usize) -> Server {
        let mut service = Server {
            ttl: None,
            rule: TokenRule::Generation,
            firsts: (0..locks).map(|lock| settings.count_for("lock.first_token", lock)).collect(),
            clock: ClockKind::Mono,
            delay: Micros::ZERO,
            store: Store::Durable,
            locks: vec![LockState::default(); locks],
            ledger: Disk::default(),
        };
        service.on_settings(settings);
        service
    }

    fn state(&mut self, lock: LockId) -> &mut LockState {
        &mut self.locks[usize::from(lock.0)]
    }
}

impl Actor<Locks> for Server {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, _: ProcId, conn: ConnId, body: &Body) {
        let number = body.request;
        if let Some(asked) = body.get::<Inquiry>() {
            return self.inquired(cx, conn, number, *asked);
        }
        let Some(&Request { lock, owner, action }) = body.get() else { return };
        self.expire(cx, lock);
        let reply = match action {
            Action::Acquire { mode, queue } => {
                let waiter = Waiter { owner, mode, conn, request: number };
                self.acquire(cx, lock, waiter, queue)
            }
            Action::Renew { grant, careless } => self.renew(cx, lock, (owner, grant, careless)),
            Action::Withdraw { asked, keeps } => {
                self.withdraw(cx, lock, (owner, asked, keeps));
                return self.admit(cx, lock);
            }
            Action::Release { grant, careless } => self.release(cx, lock, (owner, grant, careless)),
            Action::Holder { grant } => self.holder(cx, lock, (owner, grant)),
            Action::Token { grant, rule } => self.late_token(cx, lock, grant, rule),
        };
        cx.send(conn, reply.body(number), None);
        // A release makes room for the waiters. So does an expiry that a request has noticed, which
        // cancels the timer that would admit them.
        self.admit(cx, lock);
    }

    fn heeds(&self, body: &Body, _: Micros, _: &Clocks) -> bool {
        lock_to_delete(body).is_some_and(|lock| !self.locks[usize::from(lock.0)].holders.is_empty())
    }

    /// An administrator deletes every lease of a lock. The waiters stay.
    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        let Some(lock) = lock_to_delete(body) else { return };
        self.expire(cx, lock);
        while !self.state(lock).holders.is_empty() {
            let grant = self.take(cx, lock, 0).grant;
            report_deletion(cx, lock, grant);
        }
        self.admit(cx, lock);
    }

    /// A lease or the lock-delay of this lock may have expired.
    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        let lock = LockId(key as u16);
        self.expire(cx, lock);
        self.admit(cx, lock);
    }

    /// Removes the waiters on the closed connection.
    fn on_closed(&mut self, cx: &mut Cx<'_, Locks>, peer: ProcId, conn: ConnId) {
        for lock in (0..self.locks.len()).map(|index| LockId(index as u16)) {
            self.state(lock).waiting.retain(|w| w.owner.0 != peer || w.conn > conn);
            self.expire(cx, lock);
            self.admit(cx, lock);
        }
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        // After a restart, each surviving lease and lock-delay needs a new timer for its old deadline.
        for index in 0..self.locks.len() {
            let now = cx.clock(self.clock);
            if let Some(until) = self.locks[index].closed_until.filter(|until| *until > now) {
                cx.timer(self.clock, until, index as u64);
            }
            let holders = self.locks[index].holders.iter_mut();
            for (deadline, timer) in holders.filter_map(|holder| holder.expiry.as_mut()) {
                *timer = cx.timer(self.clock, *deadline, index as u64);
            }
        }
    }

    /// A clock change can move a lease's expiry. The service reports the new expiry of each
    /// affected lease.
    fn on_clock(&mut self, cx: &mut Cx<'_, Locks>, before: &Clocks) {
        let (now, clock) = (cx.now(), before.get(self.clock));
        for lessee in self.locks.iter_mut().flat_map(|lock| &mut lock.holders) {
            let Some(deadline) = lessee.deadline() else { continue };
            if lessee.over.is_none() && deadline <= clock.read(now) {
                lessee.over = Some(clock.passed(deadline));
            }
            let then = cx.when(self.clock, deadline);
            if lessee.over.is_none() && then != clock.when(now, deadline) {
                cx.note(Testimony::Expires(lessee.grant, then));
            }
        }
    }

    fn on_crash(&mut self, cx: &mut Cx<'_, Locks>, how: CrashKind) {
        self.ledger.crash(how);
        for lock in &mut self.locks {
            lock.waiting.clear();
        }
        if !self.store.survives(how) {
            self.forget(cx);
        }
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.ttl = settings.optional_duration("lease.ttl");
        self.rule = TokenRule::of(settings);
        self.delay = settings.duration("lock.delay");
        self.store = Store::of(settings);
        self.clock = settings.clock_kind("lease.clock");
    }

    fn busy(&self) -> bool {
        self.locks.iter().flat_map(|lock| &lock.holders).any(|holder| holder.expiry.is_some())
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts(now, clocks)
    }
}
