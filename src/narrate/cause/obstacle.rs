//! Finds what keeps a client from going on: what it waits for, or was refused by.

use lockscope_core::judge::{
    Ask, EventMeaning, Grant, Interval, IntervalKind, LockId, Reason, Seat, Stall, Testimony,
};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, Outcome, ProcId, TaskState, World};
use lockscope_core::systems::{Locks, Mechanism};

use super::loss::between;
use super::retention::Retention;
use super::vote::Vote;
use crate::narrator::Narrator;
use crate::why_not_servers::is_silent_to;

/// One link in the answer to "Why does this client not go on?"
pub(super) enum Obstacle<'r> {
    /// This client keeps a row, or a session of the pool.
    Row(ProcId),
    /// This node is down, paused or cut off, or else the quorum behind it is.
    Silence(ProcId),
    /// This event deleted the client's queue entry because its session expired.
    SessionExpired(EventId),
    Vote(Vote),
    /// It cannot have the lock while this grant lasts.
    Holder(&'r Interval),
    /// This grant has ended, but has taken too much of the run.
    LongHold(&'r Interval),
    /// This event is the last change of the table in which the client's statement fails.
    RowWrite(EventId),
    /// Why a grant lasts.
    Retention(Grant, Retention),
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

    /// What keeps a client from going on. A silent peer or a locked row explains it alone.
    /// The nearest obstacle comes first, and each further one explains it.
    pub(super) fn obstacles(&self, waiter: &Waiter) -> Vec<Obstacle<'r>> {
        let mut blockers = self.judged.blockers.iter();
        let row = blockers
            .find(|(client, _)| *client == waiter.client)
            .map(|(_, keeper)| Obstacle::Row(*keeper));
        let lock = self.wanted_lock(waiter).or_else(|| self.observed_lock(waiter));
        if let Some(obstacle) = self.silence(waiter).or(row) {
            return vec![obstacle];
        }
        let Some(lock) = lock else {
            let is_stalled = self.judged.stalled.iter().any(|(client, _)| *client == waiter.client);
            let write = self.blocking_write(waiter).filter(|_| is_stalled);
            return Vec::from_iter(write.map(Obstacle::RowWrite));
        };
        // A client that cannot even connect has no request that names a silent peer.
        let servers = Vec::from_iter(self.run.names().of_kind(NodeKind::Service));
        let is_outage = servers.iter().all(|server| waiter.world.is_down(*server));
        if let Some(server) = servers.first().filter(|_| is_outage && !self.run.is_unserved(lock)) {
            return vec![Obstacle::Silence(*server)];
        }
        self.expired_session(waiter)
            .into_iter()
            .chain(self.obstacles_at_lock(waiter, lock))
            .collect()
    }

    /// `SessionExpired` if an expiry removed the waiter's queue entry since it last asked for the
    /// lock.
    fn expired_session(&self, &Waiter { client, last, .. }: &Waiter) -> Option<Obstacle<'r>> {
        let mut since = between(self.run, EventId(0), last).take_while(|(_, event)| {
            let enters =
                matches!(event.note(), Some(Testimony::Ask { ask: Ask::Acquire | Ask::Enter, .. }));
            event.node != client || !enters
        });
        let (id, _) = since.find(|(id, _)| self.expired_waiters(*id).contains(&client))?;
        Some(Obstacle::SessionExpired(id))
    }

    /// The waiting clients whose queue entries event `id` deletes because their sessions expired.
    pub(crate) fn expired_waiters(&self, id: EventId) -> Vec<ProcId> {
        let Some(Testimony::Line(lock, after)) = self.run.record.event(id).note() else {
            return Vec::new();
        };
        let mut earlier = self.events_to(id).skip(1).filter_map(|event| event.note());
        let before = earlier.find_map(|note| match note {
            Testimony::Line(of, seats) if of == lock => Some(&seats[..]),
            _ => None,
        });
        let gone = before.unwrap_or_default().iter();
        let gone = gone
            .filter(|seat| !seat.holds && after.iter().all(|later| later.number != seat.number));
        let has_lapsed = |client: &ProcId| {
            let mut notes = self.events_to(id).filter_map(|event| event.note());
            let is_expiry = |note: &Testimony| {
                matches!(note, Testimony::Lapse { .. })
                    || note.meaning() == Some(EventMeaning::Overdue)
            };
            notes.any(|note| is_expiry(note) && note.client() == Some(*client))
                && super::request_behind(self.run, id, *client).is_none()
        };
        gone.map(|seat| seat.client).filter(has_lapsed).collect()
    }

    /// The events that created an obstacle.
    pub(super) fn origins(&self, obstacle: &Obstacle) -> Vec<EventId> {
        match *obstacle {
            Obstacle::SessionExpired(event) | Obstacle::RowWrite(event) => vec![event],
            Obstacle::Holder(truth) | Obstacle::LongHold(truth) => {
                [truth.began].into_iter().chain(self.entry_behind(truth)).collect()
            }
            Obstacle::Vote(ref vote) => vote.keys.values().copied().collect(),
            Obstacle::Retention(
                _,
                Retention::TtlRemoved(renewal) | Retention::TtlRaised(renewal),
            ) => {
                vec![renewal.event]
            }
            _ => Vec::new(),
        }
    }

    /// The event that created the queue entry behind a grant. It can be much older than the grant.
    fn entry_behind(&self, truth: &Interval) -> Option<EventId> {
        let mut queues =
            (0..).map(EventId).zip(self.events).filter_map(|(id, event)| match event.note()? {
                Testimony::Line(lock, seats) if *lock == truth.lock => Some((id, seats)),
                _ => None,
            });
        let at = self.run.record.event(truth.began).at;
        let then = queues.clone().take_while(|(id, _)| self.run.record.event(*id).at <= at);
        let seat = then.last()?.1.iter().find(|seat| seat.client == truth.client)?;
        let is_same = |other: &Seat| (other.client, other.number) == (seat.client, seat.number);
        Some(queues.find(|(_, seats)| seats.iter().any(is_same))?.0)
    }

    /// The lock that a client has last asked for, unless it has got or used that lock since.
    fn wanted_lock(&self, &Waiter { client, last, .. }: &Waiter) -> Option<LockId> {
        let mut used = Vec::new();
        for (id, note) in self.notes_of(client, last) {
            match note {
                Testimony::Ask { lock, ask: Ask::Acquire, .. } => {
                    return (!used.contains(lock)).then_some(*lock);
                }
                Testimony::Believe(lock, ..)
                | Testimony::Answer(lock, Ask::Acquire, Outcome::Ok) => used.push(*lock),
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
        let is_silent = |node| is_silent_to(world, client, node);
        let gets_no_answer = match names.member(peer) {
            Some(_) => {
                names.of_kind(NodeKind::Service).all(is_silent)
                    || self.no_quorum(world, client, last).is_some()
            }
            None => is_silent(peer),
        };
        gets_no_answer.then_some(Obstacle::Silence(peer))
    }

    /// Why a client does not get a lock: its vote, the holder, and why that one keeps it. Without
    /// any of those, a server's last refusal.
    fn obstacles_at_lock(&self, waiter: &Waiter, lock: LockId) -> Vec<Obstacle<'r>> {
        if self.run.is_unserved(lock)
            && let Some(write) = self.blocking_write(waiter)
        {
            return vec![Obstacle::RowWrite(write)];
        }
        let vote = self.last_vote(waiter.client, lock, waiter.last);
        let mut found = Vec::from_iter(vote.map(Obstacle::Vote));
        let truths = self.after(waiter.last).truths(self.run).filter(|truth| truth.lock == lock);
        if let Some(truth) = truths.min_by_key(|truth| truth.client == waiter.client) {
            found.push(Obstacle::Holder(truth));
            found.extend(self.why_held(truth));
        }
        if found.is_empty() {
            found.extend(self.last_refusal(waiter).map(Obstacle::Refusal));
        }
        found
    }

    /// Why a grant has not ended.
    pub(super) fn why_held(&self, truth: &Interval) -> Option<Obstacle<'r>> {
        Some(Obstacle::Retention(truth.grant, self.retention(truth)?))
    }

    /// What a server has said against a client's last attempts.
    fn last_refusal(&self, &Waiter { client, last, .. }: &Waiter) -> Option<EventId> {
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
                Some(Testimony::Believe(..)) if event.node == client => break,
                _ => {}
            }
        }
        None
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
        [Obstacle::LongHold(truth)].into_iter().chain(self.why_held(truth)).collect()
    }
}
