//! Finds what keeps a client from going on: what it waits for, or was refused by.

use lockscope_core::judge::{
    Ask, EventMeaning, Grant, Interval, IntervalKind, LockId, Reason, Seat, Stall, Testimony,
};
use lockscope_core::run::{NodeKind, why};
use lockscope_core::sim::{
    EventId, Micros, MsgId, Outcome, ProcId, ProgramLine, TaskState, Turn, What, World,
};
use lockscope_core::systems::{Locks, Mechanism};

use super::loss::between;
use super::retention::Retention;
use super::vote::Vote;
use crate::narrator::Narrator;

/// A client that has waited this long for a reply is assumed to have no timeout.
const LONGEST_TIMEOUT: Micros = Micros::from_secs(10);

/// Fewer unused holds in a row may be a coincidence.
const LEAST_LIVELOCK: usize = 4;

/// One link in the answer to "Why does this client not go on?"
pub(super) enum Obstacle<'r> {
    /// This client keeps a row, or a session of the pool.
    Row(ProcId),
    /// This node is down, paused or cut off, or else the quorum behind it is.
    Silence(ProcId),
    /// This request of the client, or its reply, was lost, and no timeout ends the wait.
    Unanswered(MsgId),
    /// This event deleted the client's queue entry because its session expired.
    SessionExpired(EventId),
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
    /// In this event, the given client's request created the blocking key, lease or queue entry.
    Origin(ProcId, EventId),
    /// In this event, a statement locked the row that the client waits for.
    RowLock(EventId),
    /// In this event, a statement matched no row, or hit a duplicate key.
    FailedStatement(EventId),
    /// `now()` keeps returning the time of this `BEGIN`, because the transaction is still open.
    FrozenTime(&'r Turn),
    /// In this event, a statement wrote the row that makes the client's statement fail.
    RowWrite(EventId),
    /// The holder is still in this turn, which has taken at least half of its time with the lock.
    LongTurn(&'r Turn),
    /// The holder ended its program at this line.
    Stopped(ProgramLine),
    /// The client acquired the lock, but did not use it after evaluating this condition.
    Test(ProgramLine),
    /// The client holds the lock, but this condition keeps it in its loop.
    LoopTest(ProgramLine),
    /// Since the holder got the lock, its acquire call on this line was refused this many times.
    Failures(ProgramLine, usize),
    /// In this event, the holder set its key again, possibly to a different value.
    SetAgain(EventId),
    /// It has got the lock this many times in a row, and has not acted on it.
    UnusedGrants(usize),
    /// The lock has had these holders in a row, and none of them has used it.
    Livelock(Vec<&'r Interval>),
    /// Why a grant lasts.
    Retention(Grant, Retention),
    /// In this event, a server keeps a client's key against that client's own release.
    MissedRelease(EventId),
    /// In this event, a server refuses for a reason of its own.
    Refusal(EventId),
}

impl Obstacle<'_> {
    /// The event that shows this obstacle in the log, if a single one does.
    pub fn event(&self) -> Option<EventId> {
        match *self {
            Obstacle::SessionExpired(event)
            | Obstacle::VanishedEntry(event)
            | Obstacle::Origin(_, event)
            | Obstacle::RowLock(event)
            | Obstacle::FailedStatement(event)
            | Obstacle::RowWrite(event)
            | Obstacle::SetAgain(event)
            | Obstacle::MissedRelease(event)
            | Obstacle::Refusal(event)
            | Obstacle::Retention(_, Retention::OuterHoldLeft(event)) => Some(event),
            Obstacle::Retention(
                _,
                Retention::RenewedByOther(renewal)
                | Retention::RenewedByHolder(renewal)
                | Retention::TtlRemoved(renewal)
                | Retention::TtlRaised(renewal),
            ) => Some(renewal.event),
            Obstacle::Livelock(ref holds) => holds.last()?.ended,
            _ => None,
        }
    }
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
        match last_try {
            // A client that got the lock has given up only if a test made it turn away.
            Some((id, Testimony::Answer(.., Outcome::Ok))) if self.test_after(id).is_none() => None,
            _ => Some(at(last_try.map_or(now, |(id, _)| id), true)),
        }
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
        if let Some(obstacle) = self.silence(waiter).or_else(|| self.lost_request(waiter)) {
            return vec![obstacle];
        } else if let Some(Obstacle::Row(keeper)) = row {
            let locking = self.row_locking(keeper, waiter.last);
            let since = locking.and_then(|locking| self.inactivity(keeper, locking));
            return row.into_iter().chain(locking.map(Obstacle::RowLock)).chain(since).collect();
        }
        let Some(lock) = lock else {
            let is_stalled = self.judged.stalled.iter().any(|(client, _)| *client == waiter.client);
            return if is_stalled { self.obstacles_in_table(waiter) } else { Vec::new() };
        };
        // A client that cannot even connect has no request that names a silent peer.
        let servers = Vec::from_iter(self.run.names().of_kind(NodeKind::Service));
        let is_outage = servers.iter().all(|server| waiter.world.is_down(*server));
        if let Some(server) = servers.first().filter(|_| is_outage && !self.run.is_unserved(lock)) {
            return vec![Obstacle::Silence(*server)];
        }
        let nearest = match self.vain_wait(waiter, lock) {
            Some(obstacle) => vec![obstacle],
            None => self.obstacles_at_lock(waiter, lock),
        };
        self.expired_session(waiter).into_iter().chain(nearest).collect()
    }

    /// `Unanswered` if the client's main task still waits for a request that was lost, or whose
    /// reply was lost, and no timeout is expected to end the wait.
    fn lost_request(
        &self,
        &Waiter { client, last, ref world, .. }: &Waiter,
    ) -> Option<Obstacle<'r>> {
        let (TaskState::Waiting(waiting), _) = world.task(client, 0)? else { return None };
        let (record, request) = (&self.run.record, self.request(client, waiting, last)?);
        let mut later = record.messages[request.0 as usize + 1..].iter();
        let has_gone_on = later.any(|message| message.from == client && message.sent <= last);
        let waited = self.now.since(record.event(record.sending(request)).at);
        let is_overdue = waited >= LONGEST_TIMEOUT || self.run.stuck;
        let is_lost = |message| record.message(message).lost.is_some_and(|at| at <= last);
        let hangs = is_lost(request) || why::answer(self.run, request, last).is_some_and(is_lost);
        (hangs && !has_gone_on && is_overdue).then_some(Obstacle::Unanswered(request))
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

    /// `Origin` with the event that created the key, lease or queue entry behind a grant. A queue
    /// entry can be much older than its grant.
    fn origin(&self, truth: &Interval) -> Option<Obstacle<'r>> {
        let Mechanism::Queue(_) = self.run.mechanism() else {
            return Some(Obstacle::Origin(truth.client, truth.began));
        };
        let queues =
            (0..).map(EventId).zip(self.events).filter_map(|(id, event)| match event.note()? {
                Testimony::Line(lock, seats) if *lock == truth.lock => Some((id, seats)),
                _ => None,
            });
        let at = self.run.record.event(truth.began).at;
        let then = queues.clone().take_while(|(id, _)| self.run.record.event(*id).at <= at);
        let seat = then.last()?.1.iter().find(|seat| seat.client == truth.client)?;
        let is_same = |other: &Seat| (other.client, other.number) == (seat.client, seat.number);
        let (created, _) = queues.clone().find(|(_, seats)| seats.iter().any(is_same))?;
        Some(Obstacle::Origin(truth.client, created))
    }

    /// Explains what `holder` has been doing since it got the lock in the event `since`: its
    /// program ended, it spent at least half of that time in its current turn, or it keeps failing
    /// to acquire.
    pub(super) fn inactivity(&self, holder: ProcId, since: EventId) -> Option<Obstacle<'r>> {
        let last = self.last()?;
        let at = |id| self.run.record.event(id).at;
        let latest = self.last_main_turn(holder, last)?;
        if !latest.events.is_empty()
            && matches!(self.run.record.event(latest.events.start).what, What::End(0))
        {
            return Some(Obstacle::Stopped(latest.line));
        }
        let turn = self.main_turn(holder, last)?;
        let is_long = 2 * self.now.since(turn.at).0 >= self.now.since(at(since)).0;
        is_long.then_some(Obstacle::LongTurn(turn)).or_else(|| self.failures(holder, since))
    }

    /// `Failures` for the line of the holder's latest refused acquire, if that line was refused
    /// more than once after the event `since`.
    fn failures(&self, holder: ProcId, since: EventId) -> Option<Obstacle<'r>> {
        let notes = self.notes_of(holder, self.last()?).take_while(|(id, _)| *id > since);
        let refused =
            notes.filter(|(_, note)| matches!(note, Testimony::Refuse(.., Ask::Acquire, _)));
        let lines = Vec::from_iter(refused.filter_map(|(id, _)| self.line_behind(id, holder)));
        let line = *lines.first()?;
        let count = lines.iter().filter(|other| **other == line).count();
        (count > 1).then_some(Obstacle::Failures(line, count))
    }

    /// `LoopTest` for the last `until` or `break` condition that the holder evaluated after it got
    /// the lock.
    fn loop_test(&self, truth: &Interval, last: EventId) -> Option<Obstacle<'r>> {
        let since =
            self.turns_of(truth.client, last).take_while(|turn| turn.events.start > truth.began);
        let ends_loop = |test: &ProgramLine| {
            let code = self.code(*test);
            code.ends_with("break") || code.starts_with("until")
        };
        since.filter_map(|turn| turn.test).find(ends_loop).map(Obstacle::LoopTest)
    }

    /// The holder's last `SET` of a key that it already held. A single Redis server reports no new
    /// grant for it.
    fn set_again(&self, truth: &Interval, last: EventId) -> Option<EventId> {
        let mut since = self.notes_of(truth.client, last).take_while(|(id, _)| *id > truth.began);
        let (id, _) = since.find(|(id, note)| {
            matches!(note, Testimony::Ask { ask: Ask::Renew, .. }) && self.sends_own_set(*id)
        })?;
        Some(id)
    }

    /// `Test` for the condition that the client evaluated after its last successful acquire, if it
    /// has not read or written since.
    fn turned_down(&self, &Waiter { client, last, .. }: &Waiter) -> Option<Obstacle<'r>> {
        let mut notes =
            self.notes_of(client, last).take_while(|(_, note)| note.operation().is_none());
        let (id, _) = notes
            .find(|(_, note)| matches!(note, Testimony::Answer(_, Ask::Acquire, Outcome::Ok)))?;
        // A crash says nothing against the test before it.
        let has_crashed = between(self.run, id, last)
            .any(|(_, event)| event.node == client && matches!(event.what, What::Crash(_)));
        self.test_after(id).filter(|_| !has_crashed).map(Obstacle::Test)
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

    /// The finished holds since anybody last used the lock, if it still changes hands.
    fn livelock(&self, lock: LockId) -> Option<Vec<&'r Interval>> {
        let is_use = |note: &Testimony| {
            matches!(note, Testimony::Believe(..) | Testimony::Job { .. })
                || note.operation().is_some()
        };
        let last_use = between(self.run, EventId(0), self.last()?).find(|(_, event)| {
            matches!(event.what, What::Work(_)) || event.note().is_some_and(is_use)
        });
        let since = last_use.map_or(EventId(0), |(id, _)| id);
        let holds =
            Vec::from_iter(self.truths_of(lock).filter(|truth| truth.began > since && !truth.open));
        let (first, latest) = (holds.first()?, holds.last()?);
        // After a longer silence, something else has stopped the clients.
        let longest_round = holds.windows(2).map(|pair| pair[1].to.since(pair[0].to)).max()?;
        let goes_on = self.now.since(latest.to) <= longest_round.plus(longest_round);
        let changes_hands = holds.iter().any(|hold| hold.client != first.client);
        (holds.len() >= LEAST_LIVELOCK && goes_on && changes_hands).then_some(holds)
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
        let truths = self.after(waiter.last).truths(self.run).filter(|truth| truth.lock == lock);
        let truth = truths.min_by_key(|truth| truth.client == waiter.client);
        if self.run.is_unserved(lock) {
            found = self.obstacles_in_table(waiter);
            if !found.is_empty() {
                return found;
            }
        } else if let Some(vote) = self.telling_vote(waiter.client, lock, waiter.last) {
            if vote.is_quorum() {
                let test = self.test_after(vote.decided).map(Obstacle::Test);
                return [Obstacle::Vote(vote)].into_iter().chain(test).collect();
            }
            owners.extend(vote.refusals.keys());
            let is_holder = |owner: ProcId| truth.is_some_and(|truth| truth.client == owner);
            let keys = vote.keys.iter().filter(|(owner, _)| !is_holder(**owner));
            let origins = Vec::from_iter(keys.map(|(owner, set)| Obstacle::Origin(*owner, *set)));
            found.extend([Obstacle::Vote(vote)].into_iter().chain(origins));
        } else if let count @ 3.. = self.unused_grants(waiter.client, lock)
            && self.run.mechanism() == Mechanism::Grant
        {
            return [Obstacle::UnusedGrants(count)]
                .into_iter()
                .chain(self.turned_down(waiter))
                .collect();
        }
        if let Some(holds) = self.livelock(lock).filter(|_| found.is_empty()) {
            return vec![Obstacle::Livelock(holds)];
        }
        if let Some(truth) = truth {
            owners.push(truth.client);
            found.push(Obstacle::Holder(truth));
            found.extend(self.why_held(truth));
            if truth.client == waiter.client {
                let is_refused = self.refusal_since(truth, waiter).is_some();
                let in_loop = || self.loop_test(truth, waiter.last).filter(|_| !is_refused);
                found.extend(self.turned_down(waiter).or_else(in_loop));
            }
        }
        let missed =
            owners.into_iter().find_map(|owner| self.lasting_missed_release(owner, waiter.last));
        let set_again = truth.zip(missed).and_then(|(truth, missed)| self.set_again(truth, missed));
        found.extend(set_again.map(Obstacle::SetAgain));
        found.extend(missed.map(Obstacle::MissedRelease));
        if found.is_empty() {
            found.extend(self.last_refusal(waiter).map(Obstacle::Refusal));
        }
        found
    }

    /// The obstacles that explain a grant: the request that created it, why it has not ended, and,
    /// if it is still open, what its holder is doing.
    pub(super) fn why_held(&self, truth: &Interval) -> Vec<Obstacle<'r>> {
        let reasons = self.retention(truth).into_iter();
        let reasons = reasons.map(|why| Obstacle::Retention(truth.grant, why));
        let line = self.inactivity(truth.client, truth.began).filter(|_| truth.open);
        self.origin(truth).into_iter().chain(reasons).chain(line).collect()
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
        [Obstacle::LongHold(truth)].into_iter().chain(self.why_held(truth)).collect()
    }
}
