//! Records failed attempts, waits and finished work, from which the judge finds stalled clients.

use super::ids::LockId;
use super::report::WaitFor;
use super::terms::Ask;
use super::testimony::Testimony;
use super::verdict::Stall;
use crate::sim::{ConnId, Event, Micros, ProcId, Set, Table, What};

/// A client is stalled after this many failed attempts, unless a holder finished its work
/// meanwhile.
pub(super) const ROUNDS: u32 = 3;

/// A client that cannot get a row or a pooled session.
#[derive(Clone, Debug)]
pub(super) struct RowWait {
    pub client: ProcId,
    pub blockers: Vec<ProcId>,
    /// The start of the first attempt that has failed or still waits.
    pub since: Micros,
    /// The connection on which a statement waits now.
    pub conn: Option<ConnId>,
    /// The client needs any session of the pool, and not a certain row.
    pub is_for_pool: bool,
    from: Micros,
    failures: u32,
    /// How many of them were waits that ran out of time.
    timeouts: u32,
}

impl RowWait {
    /// Whether the client has given up on a row several times.
    pub fn has_timed_out(&self) -> bool {
        self.timeouts >= ROUNDS && !self.is_for_pool
    }

    pub fn is_repeated(&self) -> bool {
        self.failures >= ROUNDS
    }
}

/// A client's rejected writes since the last effect of any client.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rejections {
    pub count: u32,
    pub first: Micros,
    pub last: Micros,
    /// The writes only failed their own condition.
    are_declined: bool,
    /// How many of them have only got no answer.
    pub unanswered: u32,
}

/// How a client has looked at a lock, as with `GET`, since it last asked for it or had an effect.
#[derive(Clone, Copy, Debug)]
pub(super) struct Looks {
    pub lock: LockId,
    pub count: u32,
    pub first: Micros,
    pub last: Micros,
}

/// The attempts and the work of a run so far.
#[derive(Clone, Default, Debug)]
pub(super) struct Progress {
    /// The lock that each client wants, and its count of failed attempts since when. The count
    /// resets when the client gets the lock or a holder finishes.
    vain: Table<ProcId, (LockId, u32, Micros)>,
    /// Each lock and holder, and whether the holder got every other lock that it requested since.
    held: Vec<(LockId, ProcId, bool)>,
    /// The successful attempts that their programs have not yet acted on, each with its start.
    won: Table<(ProcId, LockId), Micros>,
    /// Whether any client has ever held a lock.
    any: bool,
    pub looks: Table<ProcId, Looks>,
    pub row_waits: Vec<RowWait>,
    pub rejections: Table<ProcId, Rejections>,
    /// The clients whose last transaction was rolled back to end a deadlock.
    pub victims: Set<ProcId>,
    /// When each client last had an effect.
    effects: Table<ProcId, Micros>,
    /// Until when each client computes.
    busy: Table<ProcId, Micros>,
    /// When each client last read a cell or a table.
    pub last_reads: Table<ProcId, Micros>,
    /// When a fault last began or ended.
    pub last_fault: Micros,
    /// How often each client's writes have failed their own condition.
    pub declines: Table<ProcId, u32>,
    /// How many attempts each client has won since it last computed, without a sign that it uses them.
    pub unused_wins: Table<ProcId, u32>,
}

impl Progress {
    pub fn follow_faults(&mut self, event: &Event<Testimony>) {
        use What::{Crash, Cut, Fault, Halt, Heal, PauseTask, Restart, Resume, ResumeTask};
        if let Halt(..) | Resume | PauseTask(..) | ResumeTask(_) | Crash(_) | Restart | Cut(_)
        | Heal(_) | Fault(..) = event.what
        {
            self.last_fault = event.at;
        }
    }

    pub fn declined(&mut self, client: ProcId) {
        *self.declines.entry(client).or_default() += 1;
    }

    /// Records a failed acquire.
    pub fn failed(&mut self, client: ProcId, lock: LockId, since: Micros) {
        let (wanted, tries, _) = self.vain.entry(client).or_insert((lock, 0, since));
        (*wanted, *tries) = (lock, *tries + 1);
        self.held.iter_mut().filter(|h| h.1 == client).for_each(|h| h.2 = false);
    }

    pub fn won(&mut self, client: ProcId, lock: LockId, since: Micros) {
        self.won.insert((client, lock), since);
    }

    pub fn has_won(&self, client: ProcId, lock: LockId) -> bool {
        self.won.contains_key(&(client, lock))
    }

    /// An attempt that a client has won, and has never used, has failed.
    fn gives_back(&mut self, client: ProcId, lock: LockId) {
        self.let_go(client, lock);
        if let Some(since) = self.won.remove(&(client, lock)) {
            self.failed(client, lock, since);
        }
    }

    pub fn uses(&self, client: ProcId, lock: LockId) -> bool {
        self.held.iter().any(|&(held, holder, _)| (held, holder) == (lock, client))
    }

    /// Records that a client got a lock.
    pub fn got(&mut self, client: ProcId, lock: LockId) {
        self.any = true;
        self.victims.remove(&client);
        self.won.remove(&(client, lock));
        self.unused_wins.remove(&client);
        self.looks.remove(&client);
        self.held.retain(|h| (h.0, h.1) != (lock, client));
        self.held.push((lock, client, true));
        if self.vain.get(&client).is_some_and(|v| v.0 == lock) {
            self.vain.remove(&client);
        }
    }

    /// Records that a client no longer holds a lock. Its work counts as finished if it got every
    /// lock that it requested.
    pub fn let_go(&mut self, client: ProcId, lock: LockId) {
        let finished = self.held.contains(&(lock, client, true));
        self.held.retain(|h| (h.0, h.1) != (lock, client));
        if finished {
            let others = self.vain.iter().filter(|(_, v)| v.0 == lock).map(|v| *v.0);
            for other in others.collect::<Vec<_>>() {
                self.vain.remove(&other);
            }
        }
    }

    /// The clients whose last attempt failed, since when, and how they are stalled if they keep
    /// failing. If no client ever held a lock, one failure is enough.
    pub fn failures(&self) -> Vec<(LockId, ProcId, Micros, Option<Stall>)> {
        let is_used =
            |lock: LockId| self.held.iter().any(|h| h.0 == lock && !self.vain.contains_key(&h.1));
        let failure = |(client, &(lock, tries, since)): (&ProcId, &(LockId, u32, Micros))| {
            let how = if is_used(lock) { Stall::Waits } else { Stall::InVain };
            (lock, *client, since, (!self.any || tries >= ROUNDS).then_some(how))
        };
        self.vain.iter().map(failure).collect()
    }

    /// Records that a client had an effect.
    pub fn worked(&mut self, client: ProcId, at: Micros) {
        self.row_waits.retain(|wait| wait.client != client || wait.conn.is_some());
        self.effects.insert(client, at);
        self.looks.remove(&client);
        self.rejections = Table::new();
    }

    /// Records a rejected write.
    pub fn rejected(&mut self, client: ProcId, at: Micros, is_declined: bool) -> &mut Rejections {
        let none = Rejections { count: 0, first: at, last: at, are_declined: true, unanswered: 0 };
        let own = self.rejections.entry(client).or_insert(none);
        (own.count, own.last) = (own.count + 1, at);
        own.are_declined &= is_declined;
        own
    }

    /// A request to a storage that has got no answer counts like a rejection, until a read succeeds.
    pub fn unanswered(&mut self, client: ProcId, at: Micros) {
        self.rejected(client, at, true).unanswered += 1;
    }

    /// Records a request about a lock by a client that does not think it has that lock.
    pub fn asks(&mut self, client: ProcId, lock: LockId, ask: Ask, at: Micros) {
        match ask {
            Ask::Acquire | Ask::Release => {
                self.looks.remove(&client);
                self.gives_back(client, lock);
            }
            Ask::Holder | Ask::List | Ask::Watch | Ask::WatchAll => {
                let looks = self.looks.entry(client).or_insert(Looks {
                    lock,
                    count: 0,
                    first: at,
                    last: at,
                });
                (looks.lock, looks.count, looks.last) = (lock, looks.count + 1, at);
            }
            _ => {}
        }
    }

    /// A client that reads again after a failed condition is polling.
    pub fn has_read(&mut self, client: ProcId) {
        if self.rejections.get(&client).is_some_and(|own| own.are_declined) {
            self.rejections.remove(&client);
        }
    }

    /// When a client last had an effect. With `or_computed`, the end of its `work` counts too.
    pub fn last_sign(&self, client: ProcId, or_computed: bool) -> Option<Micros> {
        self.effects.get(&client).max(self.busy.get(&client).filter(|_| or_computed)).copied()
    }

    pub fn computes(&mut self, client: ProcId, until: Micros) {
        self.busy.insert(client, until);
        self.unused_wins.remove(&client);
    }

    pub fn is_busy(&self, client: ProcId, at: Micros) -> bool {
        self.busy.get(&client).is_some_and(|until| *until > at)
    }

    fn row_wait(&mut self, at: Micros, client: ProcId, blockers: Vec<ProcId>) -> &mut RowWait {
        let index = self.row_waits.iter().position(|wait| wait.client == client);
        let earlier = index.map(|index| self.row_waits.remove(index));
        let (since, failures, timeouts) =
            earlier.map_or((at, 0, 0), |wait| (wait.since, wait.failures, wait.timeouts));
        self.row_waits.push_mut(RowWait {
            client,
            blockers,
            since,
            conn: None,
            is_for_pool: false,
            from: at,
            failures,
            timeouts,
        })
    }

    /// A statement begins to wait.
    pub fn wait(
        &mut self,
        at: Micros,
        what: WaitFor,
        conn: ConnId,
        client: ProcId,
        blockers: &[ProcId],
    ) {
        let wait = self.row_wait(at, client, blockers.to_vec());
        (wait.conn, wait.is_for_pool) = (Some(conn), what == WaitFor::Pool);
    }

    /// Whether a client's last attempt at a lock has failed.
    pub fn wants_lock(&self, client: ProcId) -> bool {
        self.vain.contains_key(&client)
    }

    /// A statement has got what it waited for. Returns how long that took.
    pub fn proceed(&mut self, at: Micros, conn: ConnId) -> Option<u64> {
        let index = self.row_waits.iter().position(|wait| wait.conn == Some(conn))?;
        Some(at.since(self.row_waits.remove(index).from).0)
    }

    /// A client's statement fails. Returns how long it has waited, if it has.
    pub fn give_up(&mut self, at: Micros, client: ProcId) -> Option<u64> {
        let wait = self.row_waits.iter_mut().find(|wait| wait.client == client)?;
        wait.conn.take()?;
        (wait.failures, wait.timeouts) = (wait.failures + 1, wait.timeouts + 1);
        Some(at.since(wait.from).0)
    }

    /// A statement writes nothing while these clients have reserved rows of its table.
    pub fn refuse(&mut self, at: Micros, client: ProcId, blockers: Vec<ProcId>) {
        if !blockers.is_empty() {
            self.row_wait(at, client, blockers).failures += 1;
        }
    }

    /// Whether all that a client waits for, directly or through others, are waiting too.
    pub fn waits_in_a_circle(&self, client: ProcId) -> bool {
        let mut all = vec![client];
        for index in 0.. {
            let Some(&next) = all.get(index) else { break };
            let mut waits = self.row_waits.iter();
            let Some(wait) = waits.find(|wait| wait.client == next && wait.conn.is_some()) else {
                return false;
            };
            for blocker in &wait.blockers {
                all.extend((!all.contains(blocker)).then_some(*blocker));
            }
        }
        true
    }

    /// A client has let go of its rows, so the failures behind it are over.
    pub fn unblock(&mut self, blocker: ProcId) {
        self.row_waits.retain(|wait| wait.conn.is_some() || !wait.blockers.contains(&blocker));
    }

    /// The waiting clients that wait for one another. A client in `alone` can also wait for itself.
    pub fn deadlocked(&self, mut waits: Vec<(LockId, ProcId)>, alone: &[ProcId]) -> Vec<ProcId> {
        loop {
            let before = waits.clone();
            let held = |(lock, client): &(LockId, ProcId)| {
                let in_its_way = |h: &&(LockId, ProcId, bool)| {
                    h.0 == *lock && (h.1 != *client || alone.contains(client))
                };
                self.held.iter().filter(in_its_way).any(|h| before.iter().any(|w| w.1 == h.1))
            };
            waits.retain(held);
            if waits.len() == before.len() {
                return waits.into_iter().map(|w| w.1).collect();
            }
        }
    }
}
