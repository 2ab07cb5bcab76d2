//! Tells why a client does not go on: `Client B gets 0 of 5 votes. Client A's key refuses it on …`

use lockscope_core::judge::{Ask, EventMeaning, Grant, Interval, Stall, Testimony, WaitFor};
use lockscope_core::sim::{Event, EventId, ProcId, What};
use lockscope_core::systems::Mechanism;

use super::loss::between;
use super::obstacle::{Obstacle, Waiter};
use super::retention::Retention;
use super::vote::Vote;
use crate::account::Process;
use crate::articles::{inside_sentence, sentence_case};
use crate::format::{and, distinct, moment, quoted, span};
use crate::narrator::Narrator;
use crate::sentence::sentence;

impl<'r> Narrator<'r> {
    /// Why the clients of a run have not all finished. Empty if none waits for anything.
    pub(crate) fn why_unfinished(&self) -> Vec<String> {
        let is_stalled = self.judged.stalled.iter().any(|(_, stall)| *stall != Stall::Waits);
        let long_hold = if is_stalled { Vec::new() } else { self.long_hold() };
        match self.run.cut_off.first().and_then(|client| self.waiter(*client)) {
            Some(_) if long_hold.is_empty() => self.chain_of_waits(&self.run.cut_off),
            Some(waiter) => self.explain(&waiter, &long_hold),
            None => Vec::new(),
        }
    }

    /// The clients in [`Self::waits`], and the events that created what they wait for.
    pub(crate) fn involved_in_waits(&self, clients: &[ProcId]) -> (Vec<ProcId>, Vec<EventId>) {
        let (mut clients_in_chain, mut events) = (Vec::new(), Vec::new());
        for (waiter, obstacles) in self.waits(clients) {
            clients_in_chain.extend([waiter.client].into_iter().chain(self.keeper(&obstacles)));
            events.extend(obstacles.iter().flat_map(|obstacle| self.origins(obstacle)));
        }
        (clients_in_chain, events)
    }

    /// What the first of these clients waits for. If that is another client, what this one waits for.
    fn waits(&self, clients: &[ProcId]) -> Vec<(Waiter, Vec<Obstacle<'r>>)> {
        let mut waiters = clients.iter().filter_map(|client| self.waiter(*client));
        let mut next = waiters.find(|waiter| !self.obstacles(waiter).is_empty());
        let mut chain: Vec<(Waiter, _)> = Vec::new();
        while let Some(waiter) = next {
            let obstacles = self.obstacles(&waiter);
            let keeper = self.keeper(&obstacles);
            chain.push((waiter, obstacles));
            let can_wait = |client: &ProcId| {
                chain.iter().all(|(earlier, _)| earlier.client != *client)
                    && self.account().node(*client).process == Process::Started
            };
            next = keeper.filter(can_wait).and_then(|client| self.waiter(client));
        }
        chain
    }

    /// Describes [`Self::waits`].
    pub(crate) fn chain_of_waits(&self, clients: &[ProcId]) -> Vec<String> {
        let waits = self.waits(clients);
        // Two clients in the chain can be blocked by the same grant.
        distinct(waits.iter().flat_map(|(waiter, obstacles)| self.explain(waiter, obstacles)))
    }

    /// The first client in `obstacles` that holds the lock, or that locked or wrote the blocking
    /// row.
    fn keeper(&self, obstacles: &[Obstacle]) -> Option<ProcId> {
        obstacles.iter().find_map(|obstacle| match obstacle {
            Obstacle::Holder(truth) => Some(truth.client),
            Obstacle::Row(keeper) => Some(*keeper),
            Obstacle::RowWrite(write) => self.client(*write),
            _ => None,
        })
    }

    /// Follows the wait-for chain from `client`, and returns the clients in the cycle that it
    /// reaches, if any. The cycle need not include `client`, and can be one client waiting for
    /// itself.
    pub(crate) fn cycle_behind(&self, client: ProcId) -> Option<Vec<ProcId>> {
        let mut chain = vec![client];
        loop {
            let next = self.keeper(&self.obstacles(&self.waiter(*chain.last()?)?))?;
            match chain.iter().position(|member| *member == next) {
                Some(first) => return Some(chain.split_off(first)),
                None => chain.push(next),
            }
        }
    }

    /// Explains why `client` still holds the lock that it has at the end.
    pub(crate) fn why_still_held(&self, client: ProcId) -> Option<String> {
        let truth =
            self.after(self.last()?).truths(self.run).find(|truth| truth.client == client)?;
        self.retention_in_words(truth.grant, &self.retention(truth)?)
    }

    fn explain(&self, waiter: &Waiter, obstacles: &[Obstacle]) -> Vec<String> {
        let said = obstacles.iter().filter_map(|obstacle| self.obstacle_in_words(waiter, obstacle));
        said.map(|words| sentence_case(self.run.names(), &words)).collect()
    }

    fn obstacle_in_words(&self, waiter: &Waiter, obstacle: &Obstacle) -> Option<String> {
        Some(match obstacle {
            Obstacle::Row(keeper) => self.blocked_by(waiter.client, *keeper),
            Obstacle::Silence(peer) => self.silence_in_words(waiter, *peer),
            Obstacle::SessionExpired(event) => {
                let (whose, at) = (self.whose(waiter.client), self.time_of(*event));
                let (session, entry) = (self.run.names().wording.untimed_grant, self.entry());
                format!("{whose} {session} expired at {at}, which deleted its {entry}.")
            }
            Obstacle::Vote(vote) => self.vote_in_words(waiter, vote),
            Obstacle::Holder(truth) => self.holder_in_words(waiter, truth)?,
            Obstacle::LongHold(truth) => {
                let (lock, holder) = (self.lock(truth.lock), self.name(truth.client));
                let (from, to) = (span(truth.from), span(truth.to));
                format!("{lock} belongs to {holder} from {from} until {to}.")
            }
            Obstacle::RowWrite(event) => {
                let change = self.own_event(*event)?;
                let (row, table) = (change.value?, quoted(change.text.as_deref()?));
                let did = match change.spec.meaning {
                    EventMeaning::Insert => format!("inserted row {row} into {table}"),
                    EventMeaning::Delete => format!("deleted row {row} from {table}"),
                    _ => format!("wrote row {row} of {table}"),
                };
                format!("{} {did} at {}.", self.name(change.client?), self.time_of(*event))
            }
            Obstacle::Retention(grant, why) => self.retention_in_words(*grant, why)?,
            Obstacle::Refusal(event) => self.dated_sentence(*event),
        })
    }

    pub(crate) fn time_of(&self, event: EventId) -> String {
        moment(self.run.record.event(event).at)
    }

    /// `At 1.25 s, the database rejects …`
    pub(crate) fn dated_sentence(&self, event: EventId) -> String {
        format!("At {}, {}", self.time_of(event), inside_sentence(&sentence(self.run, event)))
    }

    /// `B needs an answer from Redis, which is down.` For a group of servers, it speaks of the
    /// quorum.
    fn silence_in_words(
        &self,
        &Waiter { client, last, ref world, has_given_up }: &Waiter,
        peer: ProcId,
    ) -> String {
        let (who, node) = (self.name(client), self.name(peer));
        if self.run.names().member(peer).is_some() {
            return match self.no_quorum(world, client, last) {
                _ if has_given_up => {
                    format!("{who} gave up, because it could not reach a quorum of the servers.")
                }
                Some(missing) => missing.words,
                None => format!(
                    "{who} is waiting to connect to a server.{}",
                    self.no_server(world, client)
                ),
            };
        }
        let state = if world.is_down(peer) {
            "down"
        } else if world.halt(peer).is_some() {
            "paused"
        } else {
            "unreachable"
        };
        if has_given_up {
            format!("{who} got no answer from {node}, which was {state}.")
        } else {
            let is = if self.tells_all() { "stays" } else { "is" };
            format!("{who} needs an answer from {node}, which {is} {state}.")
        }
    }

    /// `At 2 s, B gets 2 of 5 votes, and needs 3.` Further sentences say why the other votes are
    /// missing.
    fn vote_in_words(&self, waiter: &Waiter, vote: &Vote) -> String {
        let (who, Vote { yes, nodes, .. }) = (self.name(waiter.client), vote);
        let at = self.time_of(vote.request);
        let needs = nodes / 2 + 1;
        let mut said =
            vec![format!("At {at}, {who} gets {yes} of {nodes} votes, and needs {needs}")];
        for (owner, nodes) in &vote.refusals {
            let whose =
                if *owner == waiter.client { "Its own earlier".into() } else { self.whose(*owner) };
            let nodes = if nodes.len() == vote.nodes {
                "every node".into()
            } else {
                self.names(nodes.iter())
            };
            said.push(format!("{whose} key refuses it on {nodes}"));
        }
        let silent = self.silenced(&waiter.world, Some(waiter.client));
        if !silent.is_empty() {
            said.push(and(&silent));
        } else if !vote.unanswered.is_empty() {
            said.push(format!("No vote comes from {}", self.names(vote.unanswered.iter())));
        }
        said.join(". ") + "."
    }

    /// Whether the waiter's acquire was refused since the grant `truth` began.
    fn was_refused_since(&self, truth: &Interval, waiter: &Waiter) -> bool {
        between(self.run, truth.began, waiter.last).any(|(_, event)| match event.note() {
            Some(Testimony::Refuse(_, refused, Ask::Acquire, _)) => *refused == waiter.client,
            _ => false,
        })
    }

    /// Says how the grant `truth` blocks a client, and what would end it.
    fn holder_in_words(&self, waiter: &Waiter, truth: &Interval) -> Option<String> {
        let &Waiter { client, last, ref world, has_given_up } = waiter;
        let (who, holder, lock) =
            (self.name(client), self.name(truth.client), self.lock(truth.lock));
        if truth.client == client && self.was_refused_since(truth, waiter) {
            let record =
                if self.run.names().single_try(client).is_some() { "key" } else { "grant" };
            let has_no_ttl = self.term(truth.grant).is_none()
                && self.expiry_of(truth).is_none()
                && !self.run.names().wording.held_by_session;
            let lasts =
                if has_no_ttl { format!(" That {record} has no TTL.") } else { String::new() };
            return Some(format!(
                "{who}'s own {record} from an earlier request refused its retry.{lasts}"
            ));
        }
        if has_given_up && truth.client == client {
            return Some(format!("{who} gave up, although {lock} was in its name."));
        } else if has_given_up {
            return Some(format!("{who} gave up while {holder} held {lock}."));
        }
        // Give no expiry time for a lease that is still being renewed.
        let expiry = match self.why_unexpired(truth, self.last()?) {
            Some(Retention::RenewedByOther(_)) => {
                let is_down = if world.is_down(truth.client) { " but is down" } else { "" };
                return Some(format!("{who} is waiting. {holder} holds {lock}{is_down}."));
            }
            Some(Retention::RenewedByHolder) => None,
            _ => self.expiry_of(truth),
        };
        let in_queue = || Some(self.in_line(world, client, last)?.words);
        let behind_holder = || {
            Some(format!("{who} is waiting. {}", self.must_end(truth.lock, client, last, expiry)?))
        };
        self.coming_expiry(truth).or_else(in_queue).or_else(behind_holder)
    }

    /// Says when a lock that nobody uses will expire. A run can end in the middle of a takeover.
    fn coming_expiry(&self, truth: &Interval) -> Option<String> {
        let wording = self.run.names().wording;
        if self.account().node(truth.client).process == Process::Started {
            return None;
        }
        let (what, until) = match self.expiry_of(truth) {
            Some(until) => (wording.timed_grant, until),
            None => (wording.untimed_grant, self.session_end(truth.client)?),
        };
        let (whose, left, at) =
            (self.whose(truth.client), span(until.since(self.now)), moment(until));
        (until > self.now).then(|| {
            format!("{whose} {what} has {left} left, so another client can take over at {at}.")
        })
    }

    fn retention_in_words(&self, grant: Grant, why: &Retention) -> Option<String> {
        let holder = self.name(self.holder(grant)?);
        Some(match why {
            Retention::Persistent => format!(
                "{holder}'s {} outlives its session, because it is not “ephemeral”.",
                self.entry()
            ),
            Retention::RenewedByOther(renewal) => format!(
                "{} renews it for {holder}, which keeps it from expiring.",
                self.name(renewal.by)
            ),
            Retention::RenewedByHolder => format!("{holder} has been renewing it."),
            Retention::TtlRemoved(renewal) => {
                format!("It never expires, because {} has removed its TTL.", self.name(renewal.by))
            }
            Retention::TtlRaised(renewal) => {
                let (by, at) = (self.name(renewal.by), self.time_of(renewal.event));
                format!("At {at}, {by} gave it a TTL of {}.", span(renewal.ttl?))
            }
            // For a quorum lock this is the validity time, which is shorter than the keys' TTL.
            Retention::Ttl(ttl) if self.run.mechanism() == Mechanism::Quorum => {
                format!("Its validity time is {}.", span(*ttl))
            }
            Retention::Ttl(ttl) => format!("Its TTL is {}.", span(*ttl)),
        })
    }

    /// `B needs a row, and A keeps it.` The blocker can be the client itself, in another task or
    /// before a crash.
    fn blocked_by(&self, client: ProcId, blocker: ProcId) -> String {
        let what = if self.wait_of(client) == Some(WaitFor::Pool) {
            "a session of the pool"
        } else {
            "a row"
        };
        let (who, other) = (self.name(client), self.name(blocker));
        let has_crashed = |event: &Event<Testimony>| {
            event.node == blocker && matches!(event.what, What::Crash(_))
        };
        if blocker == client && self.events.iter().any(has_crashed) {
            return format!("{who} needs {what} that it has kept since before its restart.");
        } else if blocker == client {
            return format!("{who} needs {what}, and one of its own sessions keeps it.");
        }
        let has_ended = !self.run.cut_off.contains(&blocker) && self.tells_all();
        let state = if self.account().node(blocker).is_down() {
            " although it is down"
        } else if has_ended {
            " although it has ended"
        } else {
            ""
        };
        format!("{who} needs {what}, and {other} keeps it{state}.")
    }
}
