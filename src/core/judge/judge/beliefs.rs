//! Tracks the clients' beliefs and finds where they overlap.

use super::{Belief, Judge};
use crate::judge::ids::{Grant, LockId};
use crate::judge::terms::{BeliefEnd, Mode, TruthEnd};
use crate::judge::verdict::{Finding, Interval, IntervalKind};
use crate::sim::{EventId, Micros, ProcId};

impl Judge {
    pub(super) fn believe(
        &mut self,
        id: EventId,
        at: Micros,
        client: ProcId,
        lock: LockId,
        grant: Grant,
        mode: Mode,
    ) {
        if self.beliefs.contains_key(&(lock, client)) {
            self.doubt(id, at, client, lock, BeliefEnd::Refused);
        }
        let belief = Belief { grant, mode, from: at, began: id, told: false };
        self.beliefs.insert((lock, client), belief);
        self.progress.got(client, lock);
        if let Some(state) = self.grants.get_mut(grant) {
            state.believed.get_or_insert(at);
        }
        self.grants.relied_upon(id, at, (lock, client), true);
        self.watch_overlap(id, at, lock);
    }

    /// Ends the beliefs that a client kept after being told of a loss. This happens when the client
    /// acquires, releases or ends.
    pub(super) fn stop_acting(
        &mut self,
        id: EventId,
        at: Micros,
        client: ProcId,
        lock: Option<LockId>,
    ) {
        let acts = self.beliefs.iter().filter(|(key, belief)| {
            belief.told && key.1 == client && lock.is_none_or(|lock| lock == key.0)
        });
        for lock in acts.map(|(key, _)| key.0).collect::<Vec<_>>() {
            self.doubt(id, at, client, lock, BeliefEnd::Released);
        }
    }

    pub(super) fn doubt(
        &mut self,
        id: EventId,
        at: Micros,
        client: ProcId,
        lock: LockId,
        why: BeliefEnd,
    ) {
        if let (BeliefEnd::Ignored, Some(belief)) = (why, self.beliefs.get_mut(&(lock, client))) {
            belief.told = true;
            self.grants.relied_upon(id, at, (lock, client), false);
            return;
        }
        self.progress.let_go(client, lock);
        if why.is_loss() {
            self.disturbed.insert(client);
        }
        if why == BeliefEnd::GivenUp {
            self.grants.give_up(id, at, client, Some(lock));
            self.hang_up(client, Some(lock), at);
        }
        let Some(belief) = self.beliefs.remove(&(lock, client)) else {
            return;
        };
        self.belief_over(lock, client, &belief, at, Some(id));
        self.grants.relied_upon(id, at, (lock, client), false);
        if self.grants.get(belief.grant).is_some_and(|grant| grant.is_declared) {
            self.over(Some(id), id, at, belief.grant, TruthEnd::Released);
        }
        if let Some(state) = self.grants.get_mut(belief.grant) {
            // A client that gives up voluntarily has not acted on a lost lock.
            let told = why.is_loss() || why == BeliefEnd::GivenUp;
            if std::mem::replace(&mut state.unnoticed, false) && !told {
                self.out.verdict.loss_unreported += 1;
            }
        }
        self.watch_overlap(id, at, lock);
    }

    pub(super) fn belief_over(
        &mut self,
        lock: LockId,
        client: ProcId,
        belief: &Belief,
        at: Micros,
        ended: Option<EventId>,
    ) {
        self.belief_spans.entry(belief.grant).or_default().push((belief.from, at));
        let grant = self.grants.get(belief.grant);
        self.out.intervals.push(Interval {
            kind: IntervalKind::Belief,
            lock,
            client,
            mode: belief.mode,
            grant: belief.grant,
            ordinal: grant.map_or(0, |g| g.ordinal),
            token: grant.and_then(|g| g.token).map(|t| t.0),
            began: belief.began,
            ended,
            from: belief.from,
            to: at,
            open: ended.is_none(),
        });
    }

    /// Tracks the span in which two or more clients believe in conflicting modes.
    fn watch_overlap(&mut self, id: EventId, at: Micros, lock: LockId) {
        let believers: Vec<(ProcId, Mode)> = self
            .beliefs
            .iter()
            .filter(|(key, _)| key.0 == lock)
            .map(|(key, belief)| (key.1, belief.mode))
            .collect();
        let conflict = believers
            .iter()
            .enumerate()
            .any(|(i, a)| believers[i + 1..].iter().any(|b| a.1.conflicts(b.1)));
        if conflict {
            let open = self.overlaps.entry(lock).or_insert((at, id, Vec::new()));
            for (client, _) in believers {
                if !open.2.contains(&client) {
                    open.2.push(client);
                }
            }
        } else {
            self.overlap_over(at, lock);
        }
    }

    pub(super) fn overlap_over(&mut self, at: Micros, lock: LockId) {
        if let Some((from, event, clients)) = self.overlaps.remove(&lock) {
            self.out.verdict.overlap_us += at.since(from).0;
            if at > from {
                self.out.findings.push(Finding::Overlap { event, lock, from, to: at, clients });
            }
        }
    }
}
