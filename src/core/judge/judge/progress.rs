//! Decides which clients make no progress. Waiting is healthy while the holder gets work done.

use super::Judge;
use crate::judge::ids::LockId;
use crate::judge::stalls::{ROUNDS, Rejections, RowWait};
use crate::judge::terms::Ask;
use crate::judge::verdict::Stall;
use crate::judge::work::Ahead;
use crate::sim::{Micros, Outcome, ProcId, Set, Table};

/// A wait during which nobody works becomes an outage after this time.
pub(super) const PATIENCE: Micros = Micros::from_secs(10);

impl Judge {
    pub(super) fn has_crashed(&self, client: ProcId) -> bool {
        self.is_gone(client) && !self.exits.contains_key(&client)
    }

    /// A program that counts its own votes may still turn a quorum down. Only its `locked` line or
    /// its work on the data tells that it has not.
    pub(super) fn attempt_succeeds(&mut self, client: ProcId, lock: LockId, since: Micros) {
        if self.beliefs.contains_key(&(lock, client)) {
            return;
        } else if self.has_use_for_a_lock(client) {
            return self.progress.won(client, lock, since);
        }
        *self.progress.unused_wins.entry(client).or_default() += 1;
    }

    /// Ends a client's wait for a lock, if the servers have given it that lock. A program without a
    /// `locked` line shows only by its work or its release that it has stopped waiting.
    pub(super) fn goes_ahead(&mut self, at: Micros, client: ProcId, lock: LockId) {
        if self.setup.declarers.contains(&client) {
            return;
        }
        let is_holder = self
            .grants
            .open()
            .any(|grant| (grant.lock, grant.client) == (lock, client) && grant.believed.is_none());
        if is_holder && self.unattended.contains_key(&(lock, client)) {
            self.answer(at, client, lock, Ask::Acquire, Outcome::Ok);
        }
        if is_holder || self.progress.has_won(client, lock) {
            self.progress.got(client, lock);
        }
    }

    /// Lists the stalled clients.
    pub(super) fn close_progress(&mut self, end: Micros) {
        let mut stalled: Table<ProcId, Stall> = Table::new();
        let acquires = self.requests.iter().filter(|request| request.0.2 == Ask::Acquire);
        // An attempt at an unserved lock stays open until the next one, so it need not be a wait.
        let acquires = acquires.filter(|request| !self.is_unserved(request.0.0));
        let waits: Vec<_> = acquires.map(|(key, request)| (key.0, key.1, request.from)).collect();
        for (lock, client, since, stall) in self.progress.failures() {
            if self.holders(lock).any(|holder| holder.1) {
                stalled.insert(client, Stall::Outage);
            } else if let Some(stall) = stall.filter(|_| !self.has_crashed(client)) {
                let behind = || self.behind_lock(lock, client, since, end);
                let found = if stall == Stall::Waits { behind() } else { Some(stall) };
                stalled.extend(found.map(|found| (client, found)));
            }
        }
        for &(lock, client, since) in &waits {
            if let Some(stall) = self.behind_lock(lock, client, since, end) {
                stalled.entry(client).or_insert(stall);
            }
        }
        let waits = waits.iter().map(|wait| (wait.0, wait.1)).collect();
        for client in self.progress.deadlocked(waits, &self.setup.alone) {
            stalled.insert(client, Stall::Deadlocked);
        }
        self.close_looks(end, &mut stalled);
        self.close_row_waits(end, &mut stalled);
        self.close_stuck_work(end, &mut stalled);
        self.close_rejections(end, &mut stalled);
        let leaders = &self.setup.leaders;
        let is_unserved = self.ahead.as_ref().is_some_and(|ahead| !ahead.serves);
        if is_unserved && leaders.iter().all(|client| self.disturbed.contains(client)) {
            let living = leaders.iter().filter(|client| !self.has_crashed(**client));
            stalled.extend(living.map(|client| (*client, Stall::Retired)));
        }
        // Work can also stop while no client waits for another.
        if let Some(ahead) = &self.ahead
            && stalled.values().all(|stall| *stall == Stall::Waits)
        {
            self.close_unpolled_messages(ahead, end, &mut stalled);
            self.close_silent_leaders(ahead, end, &mut stalled);
        }
        self.out.stalled = stalled.into_iter().collect();
        self.close_quiet_clients(end);
    }

    fn has_use_for_a_lock(&self, client: ProcId) -> bool {
        self.setup.declarers.contains(&client) || self.setup.writers.contains(&client)
    }

    /// Adds to `stalled` the idle clients that poll or watch a lock whose holder has stopped
    /// working. They would ask for it only once it looks free, so no failed `acquire` shows their
    /// wait.
    fn close_looks(&self, end: Micros, stalled: &mut Table<ProcId, Stall>) {
        let is_idle = |client| {
            self.has_use_for_a_lock(client) && self.runs(client) && !self.works(client, end)
        };
        for &client in self.ahead.iter().flat_map(|ahead| &ahead.probing) {
            let mut others = self.grants.open().filter(|grant| grant.client != client);
            let is_outage = others.any(|grant| {
                self.behind_lock(grant.lock, client, Micros::ZERO, end) == Some(Stall::Outage)
            });
            if is_outage && is_idle(client) {
                stalled.entry(client).or_insert(Stall::Outage);
            }
        }
        for (&client, looks) in &self.progress.looks {
            let is_taken = self.holders(looks.lock).next().is_some();
            let polls = is_taken && looks.count >= ROUNDS && end.since(looks.last) < PATIENCE;
            let awaits = self.ahead.as_ref().is_some_and(|ahead| ahead.awaiting.contains(&client));
            if (polls || awaits)
                && is_idle(client)
                && self.behind_lock(looks.lock, client, looks.first, end) == Some(Stall::Outage)
            {
                stalled.entry(client).or_insert(Stall::Outage);
            }
        }
    }

    /// Finds the living consumers that do nothing while a message waits for them.
    fn close_unpolled_messages(
        &self,
        ahead: &Ahead,
        end: Micros,
        stalled: &mut Table<ProcId, Stall>,
    ) {
        // A message that no client can poll any more is missed work.
        if ahead.pollers.is_empty() {
            return;
        }
        let is_old = |at: Micros| at.plus(PATIENCE) <= end;
        let is_quiet = |client: &ProcId| {
            (self.queue.wakings.get(client).is_some_and(|at| is_old(*at))
                || !ahead.pollers.contains(client))
                && self.queue.handlers.get(client).is_none_or(|handler| is_old(handler.2))
                && self.progress.last_sign(*client, true).is_none_or(is_old)
        };
        let overdue = self.overdue_partitions(end);
        let living = || self.setup.consumers.iter().filter(|client| !self.is_gone(**client));
        let are_all_quiet = living().all(is_quiet);
        for &partition in overdue.iter() {
            if self.grant_moments.iter().any(|grant| grant.1 == partition && !is_old(grant.0)) {
                continue;
            }
            for client in living().filter(|client| is_quiet(client)) {
                // A holder that is in `poll` may wait for a busy member to finish a rebalance.
                let keeps = self.holders(partition).any(|holder| holder.0 == *client);
                let is_free = self.holders(partition).next().is_none();
                if keeps && !ahead.idle.contains(client) || are_all_quiet && (keeps || is_free) {
                    stalled.insert(*client, Stall::Outage);
                }
            }
        }
    }

    /// The partitions in which a message has long waited for its first delivery.
    pub(super) fn overdue_partitions(&self, end: Micros) -> Set<LockId> {
        let waiting = self.ledger.values().filter(|tally| tally.is_undone() && tally.begun == 0);
        let old = waiting.filter(|tally| tally.queued.plus(PATIENCE) <= end);
        old.filter_map(|tally| Some(tally.place?.0)).collect()
    }

    /// Finds the leaders that keep their lock and will never work again, while no other one works.
    fn close_silent_leaders(&self, ahead: &Ahead, end: Micros, stalled: &mut Table<ProcId, Stall>) {
        if self.setup.leaders.iter().any(|leader| self.works(*leader, end)) {
            return;
        }
        for (&(lock, client), belief) in &self.beliefs {
            let holds = self.holders(lock).any(|holder| holder.0 == client);
            if ahead.silent.contains(&client) && holds && end.since(belief.from) >= PATIENCE {
                stalled.insert(client, Stall::Outage);
            }
        }
    }

    /// Finds the clients that begin the same work again and again, or never finish their message.
    fn close_stuck_work(&mut self, end: Micros, stalled: &mut Table<ProcId, Stall>) {
        // A message that keeps coming back is in vain even if it has an effect each time.
        for tally in self.ledger.values().filter(|tally| tally.begun >= ROUNDS) {
            if tally.is_undone() || tally.place.is_some() && !tally.is_passed {
                stalled.extend(tally.last_by.map(|client| (client, Stall::InVain)));
            }
        }
        for (client, &(section, message, since)) in &self.queue.handlers {
            let state = self.sections.state(section);
            let is_open = state.closed.is_none() && !state.has_applied() && !state.did_job;
            let waits = (self.ledger.get(&message)).is_some_and(|tally| {
                !tally.is_passed && (!tally.is_handed_on || tally.is_undone())
            });
            let is_long = end.since(since) >= self.patience_with(*client);
            if is_open && waits && is_long && !self.progress.is_busy(*client, end) {
                stalled.insert(*client, Stall::Outage);
            }
        }
    }

    /// Finds the clients whose writes keep being rejected while no other client works.
    fn close_rejections(&self, end: Micros, stalled: &mut Table<ProcId, Stall>) {
        let all = &self.progress.rejections;
        let is_rejected = |client| all.contains_key(&client);
        // A consumer that waits for messages does not make up for a producer that cannot send them.
        let has_no_message = |client| {
            let last_effect = self.progress.last_sign(client, true).unwrap_or_default();
            self.setup.consumers.contains(&client)
                && end.since(last_effect) >= self.patience_with(client)
        };
        let works = |other| !is_rejected(other) && self.works(other, end) && !has_no_message(other);
        if self.setup.writers.iter().copied().any(works) {
            return;
        }
        // A holder without its storage is the cause of its waiters' stall, and no further one.
        let has_waiters = stalled.values().any(|stall| *stall != Stall::Waits);
        for (&client, &Rejections { count, first, last, unanswered, .. }) in all {
            let count = if has_waiters { count - unanswered } else { count };
            let still_tries =
                end.since(last) < self.patience_with(client) || self.progress.is_busy(client, end);
            if count >= ROUNDS && last.since(first) >= PATIENCE && still_tries && self.runs(client)
            {
                stalled.insert(client, Stall::InVain);
            }
        }
    }

    /// A client that works in a loop may be silent for one round longer.
    pub(super) fn patience_with(&self, client: ProcId) -> Micros {
        PATIENCE.plus(self.setup.rests.get(&client).copied().unwrap_or_default())
    }

    fn close_row_waits(&mut self, end: Micros, stalled: &mut Table<ProcId, Stall>) {
        for wait in &self.progress.row_waits {
            let (client, blockers) = (wait.client, &wait.blockers);
            let is_pending = wait.conn.is_some() && !self.is_gone(client);
            let has_crashed =
                |other: &ProcId| self.crashed.contains(other) && !self.works(*other, end);
            let gone = blockers.iter().find(|other| self.is_gone(**other) || has_crashed(other));
            let has_crashed = gone.is_some_and(has_crashed);
            let stall = match gone {
                Some(_) if is_pending || has_crashed || wait.is_repeated() => Stall::Outage,
                _ if is_pending && self.progress.waits_in_a_circle(client) => Stall::Deadlocked,
                _ if !is_pending && (!wait.is_repeated() || self.is_gone(client)) => continue,
                _ if self.is_starved(wait, end) => Stall::Outage,
                _ if blockers.iter().any(|other| self.works(*other, end)) => continue,
                _ if end.since(wait.since) >= PATIENCE => Stall::Outage,
                _ => Stall::Waits,
            };
            stalled.insert(client, stall);
            self.out.blockers.extend(gone.or(blockers.first()).map(|other| (client, *other)));
        }
        for victim in self.progress.victims.iter().filter(|victim| self.exits.contains_key(victim))
        {
            stalled.insert(*victim, Stall::Victim);
        }
    }

    /// Whether a client keeps failing at a pool whose users have no effect. A lock's holder computes
    /// in place of its standby, but a session's user does not do the work of those that it keeps out.
    fn is_starved(&self, wait: &RowWait, end: Micros) -> bool {
        wait.is_for_pool
            && wait.is_repeated()
            && end.since(wait.since) >= PATIENCE
            && !self.progress.wants_lock(wait.client)
            && !wait.blockers.iter().any(|user| self.has_effects(*user, end))
    }

    /// The holders of a lock, and whether each has crashed since it got it.
    fn holders(&self, lock: LockId) -> impl Iterator<Item = (ProcId, bool)> {
        let own = self.grants.open().filter(move |grant| grant.lock == lock);
        own.map(|grant| {
            let exited = self.exits.get(&grant.client).copied();
            (grant.client, grant.died.is_some() && grant.died != exited)
        })
    }

    /// `None` for a standby behind a holder that works.
    fn behind_lock(
        &self,
        lock: LockId,
        client: ProcId,
        since: Micros,
        end: Micros,
    ) -> Option<Stall> {
        let mut others = self.holders(lock).filter(|holder| holder.0 != client);
        let acts = |holder| self.progress.uses(holder, lock);
        // In an election without any work, to lead is all that a leader does.
        let only_leads = |holder| {
            [holder, client].iter().all(|one| self.setup.idlers.contains(one)) && self.runs(holder)
        };
        // A time limit may cut off the release that follows a long computation.
        let hands_over = |holder| {
            let last = self.progress.last_sign(holder, true);
            self.requests.contains_key(&(lock, holder, Ask::Release))
                && last.is_some_and(|last| end.since(last) < PATIENCE)
                && self.runs(holder)
        };
        let works = |holder| acts(holder) && (self.works(holder, end) || only_leads(holder));
        if others.any(|(holder, _)| works(holder) || hands_over(holder)) {
            return None;
        }
        let changed_hands = self.grant_moments.iter().rfind(|grant| grant.1 == lock);
        let since = changed_hands.map_or(since, |grant| since.max(grant.0));
        let is_long = end.since(since) >= PATIENCE;
        let is_outage = is_long || self.holders(lock).any(|holder| holder.1);
        Some(if is_outage { Stall::Outage } else { Stall::Waits })
    }

    pub(super) fn is_gone(&self, client: ProcId) -> bool {
        self.dead.contains(&client)
    }

    /// Whether a client computes now, has had an effect lately, or has no message to handle.
    pub(super) fn works(&self, client: ProcId, end: Micros) -> bool {
        let is_idle_consumer = self.setup.polls && !self.ledger.values().any(|t| t.is_undone());
        let last = self.progress.last_sign(client, !self.setup.writers.contains(&client));
        let is_active = self.progress.is_busy(client, end)
            || last.is_some_and(|last| end.since(last) < self.patience_with(client))
            || is_idle_consumer;
        is_active && self.runs(client)
    }

    pub(super) fn runs(&self, client: ProcId) -> bool {
        !self.is_gone(client) && !self.paused.contains_key(&client)
    }
}
