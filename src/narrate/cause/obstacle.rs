//! Finds what keeps a client from going on: what it waits for, or was refused by.

use lockscope_core::internal::Mechanism;
use lockscope_core::judge::{Ask, Grant, Interval, IntervalKind, LockId, Reason, Stall, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, Outcome, ProcId, TaskState, World};
use lockscope_core::systems::Locks;

use super::loss::between;
use super::retention::Retention;
use super::vote::Vote;
use crate::narrator::Narrator;

/// One link in the answer to "Why does this client not go on?"
pub(super) enum Obstacle<'r> {
    /// This client keeps a row, or a session of the pool.
    Row(ProcId),
    /// This node is down, paused or cut off, or else the quorum behind it is.
    Silence(ProcId),
    /// It waits on the watch of this request, whose entry had already gone.
    VanishedEntry(EventId),
    /// It waits for a notification without a watch.
    NoWatch,
    /// It waits for a notification, although its entry is first.
    OwnTurn,
    /// It waits for a notification, although the queue is empty.
    EmptyQueue,
    Vote(Vote),
    /// It cannot have the lock while this grant lasts.
    Holder(&'r Interval),
    /// This grant has ended, but has taken too much of the run.
    LongHold(&'r Interval),
    /// No server knows the holder of a lock in a table. This client was the last to take it.
    LastHolder(ProcId),
    /// It has got the lock this many times in a row, and has not acted on it.
    UnusedGrants(usize),
    /// Why a grant lasts.
    Retention(Grant, Retention),
    /// In this event, a server keeps a client's key against that client's own release.
    MissedRelease(EventId),
    /// In this event, a server refuses for a reason of its own.
    Refusal(EventId),
}

/// A client at the moment that decides: now, or at its last try if it has given up.
pub(super) struct Waiter {
    pub client: ProcId,
    pub last: EventId,
    pub world: World<Locks>,
    pub has_given_up: bool,
}

impl<'r> Narrator<'r> {
    /// A client with the state of the run at the moment that explains its wait. `None` for a client
    /// that is down, or that has ended after using its lock.
    pub(super) fn waiter(&self, client: ProcId) -> Option<Waiter> {
        let now = self.last()?;
        let at = |last, has_given_up| Waiter {
            client,
            last,
            world: self.run.world_at(last),
            has_given_up,
        };
        let present = at(now, false);
        if present.world.is_down(client) {
            return None;
        } else if !present.world.has_ended(client) {
            return Some(present);
        }
        self.wanted_lock(&present)?;
        let mut notes = self.notes_of(client, now);
        let last_try =
            notes.find(|(_, note)| matches!(note, Testimony::Answer(_, Ask::Acquire, _)));
        Some(at(last_try.map_or(now, |(id, _)| id), true))
    }

    /// What a node has stated up to an event, the latest first.
    pub(super) fn notes_of(
        &self,
        node: ProcId,
        last: EventId,
    ) -> impl Iterator<Item = (EventId, &'r Testimony)> + use<'r> {
        let events =
            between(self.run, EventId(0), last).filter(move |(_, event)| event.node == node);
        events.filter_map(|(id, event)| Some((id, event.note()?)))
    }

    /// What keeps a client from going on. A silent peer, a locked row or a vain `await` explains it
    /// alone. The nearest obstacle comes first, and each further one explains it.
    pub(super) fn obstacles(&self, waiter: &Waiter) -> Vec<Obstacle<'r>> {
        let mut blockers = self.judged.blockers.iter();
        let row = blockers
            .find(|(client, _)| *client == waiter.client)
            .map(|(_, keeper)| Obstacle::Row(*keeper));
        let lock = self.wanted_lock(waiter).or_else(|| self.observed_lock(waiter));
        let alone = self.silence(waiter).or(row).or_else(|| self.vain_wait(waiter, lock?));
        match (alone, lock) {
            (Some(obstacle), _) => vec![obstacle],
            (None, Some(lock)) => self.obstacles_at_lock(waiter, lock),
            (None, None) => Vec::new(),
        }
    }

    /// The lock that a client has last asked for, unless it has used that lock since.
    fn wanted_lock(&self, &Waiter { client, last, .. }: &Waiter) -> Option<LockId> {
        let mut used = Vec::new();
        for (id, note) in self.notes_of(client, last) {
            match note {
                Testimony::Ask { lock, ask: Ask::Acquire, .. } => {
                    return (!used.contains(lock)).then_some(*lock);
                }
                Testimony::Believe(lock, ..) => used.push(*lock),
                Testimony::Read(op) | Testimony::Write(op, _)
                    if self.holds_at(client, op.lock, id) =>
                {
                    used.push(op.lock)
                }
                _ => {}
            }
        }
        None
    }

    /// The lock that a stalled client polls or watches without asking for it.
    fn observed_lock(&self, &Waiter { client, last, .. }: &Waiter) -> Option<LockId> {
        let named = self.notes_of(client, last).find_map(|(_, note)| note.lock());
        let lock = named.or_else(|| Some(self.account().held().next()?.lock))?;
        let is_stalled = self.judged.stalled.contains(&(client, Stall::Outage));
        (is_stalled && !self.holds_at(client, lock, last)).then_some(lock)
    }

    fn truths_of(&self, lock: LockId) -> impl DoubleEndedIterator<Item = &'r Interval> + use<'r> {
        self.judged
            .intervals
            .iter()
            .filter(move |held| (held.kind, held.lock) == (IntervalKind::Truth, lock))
    }

    /// Counts a client's grants since anybody last acted on one.
    fn unused_grants(&self, client: ProcId, lock: LockId) -> usize {
        let is_unused =
            |truth: &&Interval| self.interval(IntervalKind::Belief, truth.grant).is_none();
        self.truths_of(lock)
            .rev()
            .take_while(is_unused)
            .filter(|truth| truth.client == client)
            .count()
    }

    /// The node of the call that a client waits in, or else that of its last request if no reply has come.
    fn peer(&self, &Waiter { client, last, ref world, .. }: &Waiter) -> Option<ProcId> {
        if let Some((TaskState::Waiting(waiting), _)) = world.task(client, 0)
            && waiting.on != client
        {
            return Some(waiting.on);
        }
        let record = &self.run.record;
        let mut sent = record
            .messages
            .iter()
            .rev()
            .filter(|message| message.from == client && message.sent <= last);
        // A heartbeat goes on beside the program's own requests.
        let request = sent.clone().find(|message| match record.event(message.sent).note() {
            Some(Testimony::Ask { ask, .. }) => *ask != Ask::Renew,
            Some(note) => note.operation().is_some() || self.run.mechanism() == Mechanism::Grant,
            None => false,
        });
        let request = request.or_else(|| sent.next())?;
        let mut replies =
            record.messages.iter().filter(|reply| (reply.from, reply.to) == (request.to, client));
        let is_answered =
            replies.any(|reply| reply.delivered.is_some_and(|id| request.sent < id && id <= last));
        // One answer from a group is no quorum.
        (!is_answered || self.run.names().member(request.to).is_some()).then_some(request.to)
    }

    /// The obstacle if the node that a client waits for cannot answer, or its group has no quorum.
    fn silence(&self, waiter: &Waiter) -> Option<Obstacle<'r>> {
        let &Waiter { client, last, ref world, .. } = waiter;
        let (names, peer) = (self.run.names(), self.peer(waiter)?);
        let is_silent = |node| {
            world.is_down(node)
                || world.halt(node).is_some()
                || world.is_cut(client, node)
                || world.is_cut(node, client)
        };
        let gets_no_answer = match names.member(peer) {
            Some(_) => {
                names.of_kind(NodeKind::Service).all(is_silent)
                    || self.no_quorum(world, client, last).is_some()
            }
            None => is_silent(peer),
        };
        gets_no_answer.then_some(Obstacle::Silence(peer))
    }

    /// Finds an `await` that nothing will end. It goes back through the events to the client's last
    /// notification or watch, which tells why.
    fn vain_wait(
        &self,
        &Waiter { client, last, ref world, .. }: &Waiter,
        lock: LockId,
    ) -> Option<Obstacle<'r>> {
        let (state, _) = world.task(client, 0)?;
        if !matches!(state, TaskState::Waiting(waiting) if waiting.verb == "await") {
            return None;
        }
        let mut found_nothing = false;
        for (id, event) in between(self.run, EventId(0), last) {
            let is_delivered = || {
                event
                    .message()
                    .and_then(|sent| self.run.record.message(sent).delivered)
                    .is_some_and(|at| at <= last)
            };
            match event.note() {
                Some(Testimony::Wake(_, woken)) if *woken == client => {
                    return is_delivered().then_some(Obstacle::NoWatch);
                }
                _ if event.node != client => {}
                Some(Testimony::Answer(_, Ask::Watch, Outcome::Refused)) => found_nothing = true,
                Some(Testimony::Ask { ask: Ask::Watch, .. }) if found_nothing => {
                    return Some(Obstacle::VanishedEntry(id));
                }
                Some(Testimony::Ask { ask: Ask::Watch | Ask::WatchAll, .. }) => {
                    if self.holders(lock, last).is_empty() {
                        return Some(Obstacle::EmptyQueue);
                    }
                    let is_first =
                        self.holds_at(client, lock, id) && self.entries_of(client, last) == 1;
                    return (is_first && self.has_verb(client, "create"))
                        .then_some(Obstacle::OwnTurn);
                }
                _ => {}
            }
        }
        Some(Obstacle::NoWatch)
    }

    /// Why a client does not get a lock: its vote, the holder, why that one keeps it, and a release
    /// that has missed. Without any of those, a server's last refusal.
    fn obstacles_at_lock(&self, waiter: &Waiter, lock: LockId) -> Vec<Obstacle<'r>> {
        let (mut found, mut owners) = (Vec::new(), Vec::new());
        if let Some(vote) = self.telling_vote(waiter.client, lock, waiter.last) {
            if vote.is_quorum() {
                return vec![Obstacle::Vote(vote)];
            }
            owners.extend(vote.refusals.keys());
            found.push(Obstacle::Vote(vote));
        } else if let count @ 3.. = self.unused_grants(waiter.client, lock)
            && self.run.mechanism() == Mechanism::Grant
        {
            return vec![Obstacle::UnusedGrants(count)];
        }
        let truths = self.after(waiter.last).truths(self.run).filter(|truth| truth.lock == lock);
        if let Some(truth) = truths.min_by_key(|truth| truth.client == waiter.client) {
            owners.push(truth.client);
            found.push(Obstacle::Holder(truth));
            found.extend(self.retention(truth).map(|why| Obstacle::Retention(truth.grant, why)));
        }
        let missed =
            owners.into_iter().find_map(|owner| self.lasting_missed_release(owner, waiter.last));
        found.extend(missed.map(Obstacle::MissedRelease));
        if found.is_empty() {
            found.extend(self.last_refusal(waiter).map(Obstacle::Refusal));
            let last_holder =
                self.truths_of(lock).next_back().filter(|_| self.run.is_unserved(lock));
            found.extend(last_holder.map(|truth| Obstacle::LastHolder(truth.client)));
        }
        found
    }

    /// A client's release that has left its own key. It is the last one up to this event.
    pub(super) fn missed_release(&self, owner: ProcId, last: EventId) -> Option<EventId> {
        let (id, _) =
            between(self.run, EventId(0), last).find(|(id, event)| match event.note() {
                Some(&Testimony::Refuse(_, client, Ask::Release, Reason::Held(holder))) => {
                    [client, holder] == [owner; 2]
                }
                Some(&Testimony::Decline(lock, client, Ask::Release)) => {
                    client == owner
                        && self.kept_there(*id, event.node, lock) == Some(owner)
                        && self.follows_its_key(*id)
                }
                _ => false,
            })?;
        Some(id)
    }

    /// Whether the client's previous request to this node has set its key. A release is not meant
    /// for the key of an earlier attempt.
    fn follows_its_key(&self, release: EventId) -> bool {
        let mut earlier = self.notes_of(self.run.record.event(release).node, release).skip(1);
        let previous = earlier.find(|(_, note)| note.client() == self.client(release));
        matches!(previous, Some((_, Testimony::Keep { .. })))
    }

    /// Like [`Self::missed_release`], unless a later release has freed the client's lock.
    fn lasting_missed_release(&self, owner: ProcId, last: EventId) -> Option<EventId> {
        let id = self.missed_release(owner, last)?;
        let mut since = between(self.run, id, last).filter_map(|(_, event)| event.note());
        let has_freed = since.any(|note| match note {
            Testimony::Free(grant, why) => why.is_routine() && self.holder(*grant) == Some(owner),
            _ => false,
        });
        (!has_freed).then_some(id)
    }

    /// What a server has said against a client's last attempts, or else how the last one has ended.
    fn last_refusal(&self, &Waiter { client, last, .. }: &Waiter) -> Option<EventId> {
        let mut failure = None;
        for (id, event) in between(self.run, EventId(0), last) {
            match event.note() {
                // Whoever held the lock then does not hold it now.
                Some(Testimony::Refuse(.., Reason::Held(_))) => {}
                Some(Testimony::Refuse(_, refused, Ask::Acquire, _)) if *refused == client => {
                    return Some(id);
                }
                Some(Testimony::Own(statement)) if statement.is_failure_of(client) => {
                    return Some(id);
                }
                _ if event.node != client => {}
                Some(Testimony::Answer(_, Ask::Acquire, outcome)) if *outcome != Outcome::Ok => {
                    failure = failure.or(Some(id))
                }
                Some(Testimony::Believe(..)) => break,
                _ => {}
            }
        }
        failure
    }

    /// The longest grant with the reason for its length, if it has taken over a quarter of the run.
    pub(super) fn long_hold(&self) -> Vec<Obstacle<'r>> {
        let length = |truth: &&Interval| truth.to.since(truth.from);
        let truths =
            self.judged.intervals.iter().filter(|interval| interval.kind == IntervalKind::Truth);
        let longest = truths.max_by_key(length).filter(|truth| {
            length(truth) > Micros(self.now.0 / 4) && self.run.cut_off != [truth.client]
        });
        let Some(truth) = longest else { return Vec::new() };
        let why = self.retention(truth).map(|why| Obstacle::Retention(truth.grant, why));
        [Obstacle::LongHold(truth)].into_iter().chain(why).collect()
    }
}
