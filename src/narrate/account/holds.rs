//! Who holds a lock, and who only thinks so.

use lockscope_core::judge::{BeliefEnd, Grant, Interval, IntervalKind, LockId, Token};
use lockscope_core::run::Run;
use lockscope_core::run::why::is_presumed;
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_core::systems::Mechanism;

use super::moment::Moment;
use super::node::{Process, Request};
use super::replay::Account;

/// How the service's view of a grant and the client's view fit together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tenure {
    /// The service has granted the lock, and its reply is on the wire.
    GrantUnderWay,
    /// The client holds the lock, and is still asking for it.
    Unaware,
    /// The client holds the lock, but has never heard of that and does not ask.
    Unclaimed,
    /// The client holds the lock, and knows it.
    Holding,
    /// The client holds the lock, but has sent its release, given up or crashed.
    Unused,
    /// The lock is held by a queue entry that its client has left behind, as in a restart.
    LeftBehind,
    /// The client only thinks that it holds the lock.
    Stale,
    /// The client has lost the lock without noticing, but asks for it again anyway.
    AsksAgain,
}

/// A grant that a client has, or thinks it has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Hold {
    /// The lock.
    pub lock: LockId,
    /// The client.
    pub client: ProcId,
    /// The grant.
    pub grant: Grant,
    /// The grant's token, if it has been issued.
    pub token: Option<Token>,
    /// Who thinks what.
    pub tenure: Tenure,
}

/// What a client thinks of all its locks together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Belief {
    /// It thinks it holds a lock, and does.
    True,
    /// It thinks it holds a lock, and does not.
    Stale,
    /// See [`Tenure::AsksAgain`].
    AsksAgain,
    /// It waits, and its grant is on the wire.
    GrantUnderWay,
    /// It waits for a lock, or for a locked row.
    Waits,
    /// It has lost its connection, and cannot tell whether it still holds its lock.
    Suspended,
    /// Its lock was suspended, and it has reconnected within its session.
    Reconnected,
    /// It has learned that its lock is gone.
    Lost,
    /// It has stopped using its lock by its own decision.
    GaveUp,
    /// It has no lock, and asks for none.
    None,
    /// Its program has not begun.
    Idle,
    /// Its program has ended.
    Done,
}

impl Account<'_> {
    /// The grants that the service counts, oldest first.
    pub fn held(&self) -> impl DoubleEndedIterator<Item = Hold> + Clone {
        self.truths.iter().map(|truth| {
            let tenure = match self.node(truth.client).request {
                _ if self.beliefs.iter().any(|belief| self.bears_out(truth, belief)) => {
                    Tenure::Holding
                }
                _ if self.is_first_entry_old(truth.lock, truth.client) => Tenure::LeftBehind,
                _ if self.known.contains(&truth.grant) => Tenure::Unused,
                Request::None => Tenure::Unclaimed,
                _ if self.is_reply_under_way(truth) => Tenure::GrantUnderWay,
                _ => Tenure::Unaware,
            };
            self.hold(truth, tenure)
        })
    }

    /// The grants that clients act under, oldest first.
    pub fn believed(&self) -> impl DoubleEndedIterator<Item = Hold> + Clone {
        self.beliefs.iter().map(|belief| {
            let tenure = if self.truths.iter().any(|truth| self.bears_out(truth, belief)) {
                Tenure::Holding
            } else if self.is_asking(belief.client) {
                Tenure::AsksAgain
            } else {
                Tenure::Stale
            };
            self.hold(belief, tenure)
        })
    }

    /// The grants that clients act under although they have ended, oldest first.
    pub fn stale(&self) -> impl DoubleEndedIterator<Item = Hold> + Clone {
        self.believed().filter(|hold| hold.tenure == Tenure::Stale)
    }

    /// Whether the service still counts a grant.
    pub fn is_held(&self, grant: Grant) -> bool {
        self.truths.iter().any(|truth| truth.grant == grant)
    }

    /// Whether a client's library is asking for a lock.
    pub fn is_asking(&self, client: ProcId) -> bool {
        self.node(client).request == Request::Open
    }

    /// What a client thinks.
    pub fn belief(&self, client: ProcId) -> Belief {
        let state = self.node(client);
        let is = |tenure| move |hold: Hold| (hold.client, hold.tenure) == (client, tenure);
        match (state.process, state.let_go) {
            (Process::Ended, _) => Belief::Done,
            (Process::Unstarted, _) => Belief::Idle,
            (Process::Down(_), _) => Belief::None,
            _ if self.believed().any(is(Tenure::Stale)) => Belief::Stale,
            _ if self.believed().any(is(Tenure::AsksAgain)) => Belief::AsksAgain,
            _ if self.believed().any(is(Tenure::Holding)) => Belief::True,
            _ if self.held().any(is(Tenure::GrantUnderWay)) => Belief::GrantUnderWay,
            _ if state.request != Request::None || state.waits_for_row => Belief::Waits,
            (_, Some(BeliefEnd::Deadline | BeliefEnd::GivenUp)) => Belief::GaveUp,
            (_, Some(_)) if state.is_suspended && state.is_reconnecting => Belief::Suspended,
            (_, Some(_)) if state.is_suspended => Belief::Reconnected,
            (_, Some(why)) if why.is_loss() => Belief::Lost,
            _ => Belief::None,
        }
    }

    /// Whether a client that holds a lock has acted as the holder since before its turn.
    pub fn began_early(&self, client: ProcId) -> bool {
        let mut holds = self.believed().filter(|hold| hold.client == client);
        holds.any(|hold| hold.tenure == Tenure::Holding && !self.is_held(hold.grant))
    }

    /// Whether a grant makes a belief true. A waiter that has only assumed its lock is right once
    /// its entry is the lowest, although the judge counts that as another grant.
    fn bears_out(&self, truth: &Interval, belief: &Interval) -> bool {
        truth.grant == belief.grant
            || (truth.lock, truth.client) == (belief.lock, belief.client)
                && matches!(self.run.mechanism(), Mechanism::Queue(_))
                && is_presumed(self.run, belief.grant.0)
                && !self.is_first_entry_old(truth.lock, truth.client)
    }

    fn hold(&self, interval: &Interval, tenure: Tenure) -> Hold {
        let Interval { lock, client, grant, .. } = *interval;
        Hold { lock, client, grant, token: self.tokens.get(&grant).copied(), tenure }
    }

    fn is_reply_under_way(&self, truth: &Interval) -> bool {
        let record = &self.run.record;
        let since = record.events[truth.began.0 as usize..].iter();
        let mut sent = since.take_while(|event| event.at == truth.from).filter_map(|event| {
            let What::Send(id, _) = event.what else { return None };
            Some(record.message(id))
        });
        let ends = (record.event(truth.began).node, truth.client);
        self.run.mechanism() == Mechanism::Grant
            && sent.find(|message| (message.from, message.to) == ends).is_some_and(|reply| {
                // A step can stop between the reply's arrival and the client's reaction to it.
                let has_arrived = |arrival| {
                    Moment::at(self.run, record.event(arrival).at).event <= self.moment.event
                };
                !reply.delivered.is_some_and(has_arrived)
                    && !reply.lost.is_some_and(|loss| self.moment.has_seen(loss))
            })
    }
}

/// Whether a client that begins to act under a grant at this event had let that very grant go
/// before. It then has its old token again, for example because its release was lost.
pub fn is_regained(run: &Run, grant: Grant, id: EventId) -> bool {
    let mut earlier = run
        .intervals_around(id)
        .iter()
        .filter(|own| own.kind == IntervalKind::Belief && own.grant == grant && own.began < id);
    earlier.next_back().is_some_and(|belief| belief.to < run.record.event(id).at)
}

/// (lock, start, end) for each grant that began by `now`. The end is capped at `now`.
pub fn past_holds(run: &Run, now: Micros) -> Vec<(LockId, Micros, Micros)> {
    let all = run.judgement.intervals.iter();
    let truths =
        all.filter(|interval| interval.kind == IntervalKind::Truth && interval.from <= now);
    truths.map(|truth| (truth.lock, truth.from, truth.to.min(now))).collect()
}
