//! An omniscient observer that tells the judge who holds a Redis lock. It covers a single server
//! and a majority of independent masters.
//!
//! No simulated process bases a decision on it. Each master reports the current state of its key.
//! If that creates or ends a majority, the judge is told in the same event.

use super::redlock::quorum;
use super::string::Text;
use crate::judge::{Grant, LockId, Token, TruthEnd};
use crate::sim::{Micros, ProcId, Table};
use crate::systems::WorkRole;

/// One master's value for a lock key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct MasterVote {
    pub master: ProcId,
    pub value: Text,
    /// The client that set the value.
    pub client: ProcId,
    /// The expiry in true time, given the master's current clock. `None` for a key without expiry.
    pub gone: Option<Micros>,
}

/// The value that a majority has.
#[derive(Clone, Debug)]
struct MajorityValue {
    value: Text,
    grant: Grant,
    ends: Option<Micros>,
}

/// An attempt or extension: the client's own deadline, and the masters that agreed.
#[derive(Clone, Debug)]
struct Promise {
    until: Micros,
    after: u64,
    agreed: Vec<ProcId>,
}

/// Whether a majority of the masters has agreed to an attempt or extension. A single server always
/// has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Agreed {
    /// Too few masters agreed, or none was asked.
    No,
    /// This vote completes the majority.
    Now,
    /// A majority had already agreed.
    Before,
}

/// A past or current grant.
#[derive(Clone, Debug)]
struct Granted {
    value: Text,
    client: ProcId,
    grant: Grant,
    token: Option<Token>,
}

/// What a request has made of a lock's key. The author of a script knows that from its reply.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyChange {
    pub request: u64,
    pub ttl: Option<Micros>,
    pub value: Option<i64>,
    /// Whether it has set a key that was not its sender's.
    pub takes: bool,
}

/// The masters' keys of one lock.
#[derive(Clone, Default, Debug)]
struct Poll {
    votes: Vec<MasterVote>,
    seated: Option<MajorityValue>,
    /// All grants so far.
    grants: Vec<Granted>,
    /// The deadlines that clients computed for themselves, by value.
    promises: Table<Text, Promise>,
    /// The latest change by each client.
    changes: Table<ProcId, KeyChange>,
    is_unserved: bool,
    is_counter: bool,
}

/// The effect of a vote.
#[derive(Debug)]
pub(super) struct VoteEffect {
    /// A majority ended.
    pub ended: Option<(Grant, TruthEnd)>,
    /// The majority's expiry moved.
    pub moved: Option<(Grant, Option<Micros>)>,
    /// A new majority formed, with this expiry.
    pub made: Option<(ProcId, Text, Option<Micros>)>,
}

/// The observer's state for all locks.
#[derive(Clone, Default, Debug)]
pub(super) struct RedisObserver {
    of: Table<LockId, Poll>,
    /// The server promoted by a failover. `None` while the first master leads, or if masters are
    /// independent.
    leader: Option<ProcId>,
}

impl RedisObserver {
    fn of(&mut self, lock: LockId) -> &mut Poll {
        self.of.entry(lock).or_default()
    }

    /// Learns from a program's command what a lock's key means. No server knows that.
    pub(super) fn note_use(&mut self, lock: LockId, role: &WorkRole) {
        let poll = self.of(lock);
        poll.is_unserved |= role.is_on_lock;
        poll.is_counter |= role.counts_for_lock;
    }

    /// Whether the key says nothing about the lock's holders.
    pub(super) fn is_unserved(&mut self, lock: LockId) -> bool {
        self.of(lock).is_unserved
    }

    /// Whether the client that counts the key to 1 holds the lock.
    pub(super) fn is_counter(&mut self, lock: LockId) -> bool {
        self.of(lock).is_counter
    }

    /// From now on, only this server's keys count.
    pub(super) fn lead(&mut self, server: ProcId) {
        self.leader = Some(server);
        for poll in self.of.values_mut() {
            poll.votes.retain(|vote| vote.master == server);
        }
    }

    /// Whether another server has replaced this one.
    pub(super) fn is_deposed(&self, server: ProcId) -> bool {
        self.leader.is_some_and(|leader| leader != server)
    }

    /// Records a master's current key. `why` is the reason if the majority ends without expiring.
    pub(super) fn vote(
        &mut self,
        (lock, masters): (LockId, usize),
        now: Micros,
        master: ProcId,
        vote: Option<MasterVote>,
        why: TruthEnd,
    ) -> VoteEffect {
        self.of(lock).vote(quorum(masters), now, master, vote, why)
    }

    /// Keeps the present grant if its key had expired, but was not yet deleted when the clock went back.
    pub(super) fn revive(&mut self, lock: LockId, now: Micros, vote: Option<&MasterVote>) {
        let poll = self.of(lock);
        if let (Some(seated), Some(vote)) = (&mut poll.seated, vote)
            && poll.votes.iter().any(|old| old.master == vote.master)
            && seated.value == vote.value
            && seated.ends.is_some_and(|end| end <= now)
            && vote.gone.is_some_and(|gone| gone > now)
        {
            seated.ends = None;
        }
    }

    /// Records the grant for the majority that the last vote created.
    pub(super) fn seat(
        &mut self,
        lock: LockId,
        (client, value, ends): (ProcId, Text, Option<Micros>),
        (grant, token): (Grant, Option<Token>),
    ) {
        self.remember(lock, (value.clone(), client), (grant, token));
        self.of(lock).seated = Some(MajorityValue { value, grant, ends });
    }

    /// Adds a grant to the history, regardless of its outcome.
    pub(super) fn remember(
        &mut self,
        lock: LockId,
        (value, client): (Text, ProcId),
        (grant, token): (Grant, Option<Token>),
    ) {
        self.of(lock).grants.push(Granted { value, client, grant, token });
    }

    pub(super) fn note_change(&mut self, lock: LockId, client: ProcId, change: KeyChange) {
        self.of(lock).changes.insert(client, change);
    }

    pub(super) fn change_by(&mut self, lock: LockId, client: ProcId) -> Option<KeyChange> {
        self.of(lock).changes.get(&client).copied()
    }

    /// A grant gets its token.
    pub(super) fn mint(&mut self, lock: LockId, grant: Grant, token: Token) {
        for granted in self.of(lock).grants.iter_mut().filter(|g| g.grant == grant) {
            granted.token = Some(token);
        }
    }

    /// The client and token that belong to a value.
    pub(super) fn owner_of(
        &mut self,
        lock: LockId,
        value: &Text,
    ) -> Option<(ProcId, Option<Token>)> {
        let granted = self.of(lock).grants.iter().rev().find(|g| g.value == *value);
        granted.map(|g| (g.client, g.token))
    }

    /// The grant of the newest majority for a value.
    pub(super) fn grant_of(&mut self, lock: LockId, value: &Text) -> Option<Grant> {
        self.of(lock).grants.iter().rev().find(|g| g.value == *value).map(|g| g.grant)
    }

    /// The newest grant of a client.
    pub(super) fn grant_by(&mut self, lock: LockId, client: ProcId) -> Option<Grant> {
        self.of(lock).grants.iter().rev().find(|g| g.client == client).map(|g| g.grant)
    }

    /// Gives the present grant another value, and returns it. `None` if it has expired by now.
    pub(super) fn revalue(
        &mut self,
        (lock, now): (LockId, Micros),
        old: &Text,
        new: &Text,
    ) -> Option<Grant> {
        let Poll { seated, grants, .. } = self.of(lock);
        let lasts =
            |own: &&mut MajorityValue| own.value == *old && own.ends.is_none_or(|end| end > now);
        let seated = seated.as_mut().filter(lasts)?;
        seated.value = new.clone();
        for granted in grants.iter_mut().filter(|granted| granted.grant == seated.grant) {
            (granted.value, granted.token) = (new.clone(), new.number().map(Token));
        }
        Some(seated.grant)
    }

    /// The value that a grant has set, if it is a number.
    pub(super) fn value_of(&mut self, lock: LockId, grant: Grant) -> Option<i64> {
        self.of(lock).grants.iter().rev().find(|g| g.grant == grant)?.value.number()
    }

    /// Records the client's own deadline for an attempt or extension with this value. Its requests
    /// have numbers above `after`.
    pub(super) fn promise(&mut self, lock: LockId, value: Text, until: Micros, after: u64) {
        self.of(lock).promises.insert(value, Promise { until, after, agreed: Vec::new() });
    }

    /// Records that a master agrees to an attempt or extension with this value.
    pub(super) fn agrees(
        &mut self,
        (lock, masters): (LockId, usize),
        value: &Text,
        (master, request): (ProcId, u64),
    ) -> Agreed {
        let Some(promise) = self.of(lock).promises.get_mut(value) else { return Agreed::Before };
        // A late request from an earlier attempt does not count as agreement.
        let new = request > promise.after && !promise.agreed.contains(&master);
        if new {
            promise.agreed.push(master);
        }
        match promise.agreed.len() {
            count if count < quorum(masters) => Agreed::No,
            count if new && count == quorum(masters) => Agreed::Now,
            _ => Agreed::Before,
        }
    }

    /// The remaining validity for the client with this value, or `None` if it declared no deadline.
    pub(super) fn promised(&mut self, lock: LockId, value: &Text, now: Micros) -> Option<Micros> {
        self.of(lock).promises.get(value).map(|promise| promise.until.since(now))
    }

    /// The grant and expiry of a value that has a majority.
    pub(super) fn seated(&mut self, lock: LockId, value: &Text) -> Option<(Grant, Option<Micros>)> {
        let seated = self.of(lock).seated.as_ref().filter(|s| s.value == *value)?;
        Some((seated.grant, seated.ends))
    }
}

impl Poll {
    /// The moment when key expiry alone will end a value's majority. `None` if the value has no
    /// majority.
    fn end_of(&self, value: &Text, quorum: usize) -> Option<Option<Micros>> {
        let mut ends: Vec<Option<Micros>> =
            self.votes.iter().filter(|vote| vote.value == *value).map(|vote| vote.gone).collect();
        crate::sim::sort_by_key(&mut ends, |end| end.map_or(u64::MAX, |end| end.0));
        let place = ends.len().checked_sub(quorum)?;
        ends.get(place).copied()
    }

    fn vote(
        &mut self,
        quorum: usize,
        now: Micros,
        master: ProcId,
        vote: Option<MasterVote>,
        why: TruthEnd,
    ) -> VoteEffect {
        self.votes.retain(|vote| vote.master != master);
        let has = |value: &Text| vote.as_ref().is_some_and(|vote| vote.value == *value);
        let kept = self.seated.as_ref().is_some_and(|seated| has(&seated.value));
        self.votes.extend(vote);
        let mut turn = VoteEffect { ended: None, moved: None, made: None };
        if let Some(seated) = self.seated.take() {
            let over = seated.ends.filter(|end| *end <= now);
            match (self.end_of(&seated.value, quorum), over) {
                (_, Some(end)) => turn.ended = Some((seated.grant, TruthEnd::Expired(end))),
                (None, None) => turn.ended = Some((seated.grant, why)),
                // The expiry moved into the past, or too few unexpired keys are left.
                (Some(Some(end)), None) if end <= now => {
                    let why = if kept { TruthEnd::Expired(end) } else { why };
                    turn.ended = Some((seated.grant, why));
                }
                (Some(ends), None) => {
                    if ends != seated.ends {
                        turn.moved = Some((seated.grant, ends));
                    }
                    self.seated = Some(MajorityValue { ends, ..seated });
                }
            }
        }
        if self.seated.is_none() {
            let lasts = |vote: &&MasterVote| {
                let ends = self.end_of(&vote.value, quorum);
                ends.is_some_and(|ends| ends.is_none_or(|end| end > now))
            };
            let made = self.votes.iter().find(lasts);
            turn.made = made.map(|vote| {
                let ends = self.end_of(&vote.value, quorum).flatten();
                (vote.client, vote.value.clone(), ends)
            });
        }
        turn
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{EventId, Purpose, keyed, up_to};

    /// Compares with a direct count, over random votes, expiries and losses on five masters.
    #[test]
    fn a_majority_is_there_exactly_as_long_as_more_than_half_of_the_masters_have_its_value() {
        for seed in 0..400 {
            let mut draws = 0;
            let mut draw = |most: u64| {
                draws += 1;
                up_to(keyed(seed, Purpose::Jitter, 3, draws), most)
            };
            let (mut observer, lock) = (RedisObserver::default(), LockId(0));
            let mut own: Vec<Option<MasterVote>> = vec![None; 5];
            let mut held: Option<(Text, Grant)> = None;
            let mut now = Micros(10);
            for event in 0..60 {
                now = now.plus(Micros(draw(6)));
                let master = draw(4) as usize;
                let client = ProcId(draw(2) as u16);
                let vote = (draw(3) > 0).then(|| MasterVote {
                    master: ProcId(master as u16),
                    value: Text::Number(i64::from(client.0)),
                    client,
                    gone: Some(now.plus(Micros(1 + draw(40)))),
                });
                own[master].clone_from(&vote);
                let place = ProcId(master as u16);
                let turn = observer.vote((lock, 5), now, place, vote, TruthEnd::Forgotten);
                let counted = (0..3).find(|value| {
                    let has = |vote: &&MasterVote| {
                        vote.value == Text::Number(*value) && vote.gone.is_some_and(|g| g > now)
                    };
                    own.iter().flatten().filter(has).count() >= 3
                });
                if let Some((grant, _)) = turn.ended {
                    assert_eq!(held.take().map(|held| held.1), Some(grant), "seed {seed}");
                }
                if let Some(made) = turn.made {
                    assert!(held.is_none(), "seed {seed}: two majorities");
                    let grant = Grant(EventId(event));
                    held = Some((made.1.clone(), grant));
                    observer.seat(lock, made, (grant, None));
                }
                let said = held.as_ref().and_then(|held| held.0.number());
                assert_eq!(said, counted, "seed {seed}, event {event}");
            }
        }
    }
}
