//! Tells why a client does not go on: `Client B gets 0 of 5 votes. Client A's key refuses it on …`

use lockscope_core::judge::{Ask, Grant, Interval, Stall, Testimony, WaitFor};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, ProcId, What};

use super::obstacle::{Obstacle, Waiter};
use super::retention::Retention;
use super::vote::Vote;
use crate::account::Process;
use crate::articles::sentence_case;
use crate::format::{and, moment, quoted, span, times};
use crate::narrator::Narrator;
use crate::sentence::sentence;

/// One step of an explanation.
pub struct Explanation {
    /// One or more sentences.
    pub words: String,
    /// The request that the last sentence is about.
    pub request: Option<Request>,
}

/// A request, by which a report can find the line of a program.
pub struct Request {
    /// Its sender.
    pub client: ProcId,
    /// Its sending, or its effect at a server.
    pub event: EventId,
}

/// Why the clients of a run have not all finished. Empty if none waits for anything.
pub fn why_unfinished(run: &Run) -> Vec<Explanation> {
    let narrator = Narrator::of(run);
    let is_stalled = run.judgement.stalled.iter().any(|(_, stall)| *stall != Stall::Waits);
    let Some(waiter) = run.cut_off.first().and_then(|client| narrator.waiter(*client)) else {
        return Vec::new();
    };
    let long_hold = if is_stalled { Vec::new() } else { narrator.long_hold() };
    if long_hold.is_empty() {
        narrator.chain_of_waits(&run.cut_off)
    } else {
        narrator.explain(&waiter, &long_hold)
    }
}

/// Says so if a client's release has left its own key.
pub fn missed_release(run: &Run, client: ProcId) -> Option<Explanation> {
    let narrator = Narrator::of(run);
    let event = narrator.missed_release(client, narrator.last()?)?;
    let words = sentence_case(run.names(), &narrator.missed_release_in_words(client));
    Some(Explanation { words, request: Some(Request { client, event }) })
}

impl Narrator<'_> {
    /// What the first of these clients waits for. If that is another client, what this one waits for.
    pub(crate) fn chain_of_waits(&self, clients: &[ProcId]) -> Vec<Explanation> {
        let mut waiters = clients.iter().filter_map(|client| self.waiter(*client));
        let mut next = waiters.find(|waiter| !self.obstacles(waiter).is_empty());
        let (mut chain, mut told) = (Vec::new(), Vec::new());
        while let Some(waiter) = next {
            let obstacles = self.obstacles(&waiter);
            chain.extend(self.explain(&waiter, &obstacles));
            told.push(waiter.client);
            let keeper = obstacles.iter().find_map(|obstacle| match obstacle {
                Obstacle::Holder(truth) => Some(truth.client),
                Obstacle::Row(keeper) => Some(*keeper),
                _ => None,
            });
            let can_wait = |client: &ProcId| {
                !told.contains(client) && self.account().node(*client).process == Process::Started
            };
            next = keeper.filter(can_wait).and_then(|client| self.waiter(client));
        }
        chain
    }

    fn explain(&self, waiter: &Waiter, obstacles: &[Obstacle]) -> Vec<Explanation> {
        let explained = obstacles.iter().filter_map(|obstacle| {
            let words = sentence_case(self.run.names(), &self.obstacle_in_words(waiter, obstacle)?);
            Some(Explanation { words, request: self.request_behind(waiter.client, obstacle) })
        });
        explained.collect()
    }

    /// The request that has caused an obstacle, if a single one has.
    fn request_behind(&self, waiter: ProcId, obstacle: &Obstacle) -> Option<Request> {
        let (client, event) = match *obstacle {
            Obstacle::VanishedEntry(event) | Obstacle::Refusal(event) => (waiter, event),
            Obstacle::MissedRelease(event) => (self.client(event)?, event),
            Obstacle::Retention(
                _,
                Retention::RenewedByOther(renewal)
                | Retention::TtlRemoved(renewal)
                | Retention::TtlRaised(renewal),
            ) => (renewal.by, renewal.event),
            _ => return None,
        };
        Some(Request { client, event })
    }

    fn obstacle_in_words(&self, waiter: &Waiter, obstacle: &Obstacle) -> Option<String> {
        let (who, entry) = (self.name(waiter.client), self.entry());
        Some(match obstacle {
            Obstacle::Row(keeper) => self.blocked_by(waiter.client, *keeper),
            Obstacle::Silence(peer) => self.silence_in_words(waiter, *peer),
            Obstacle::VanishedEntry(request) => {
                let call =
                    quoted(&self.run.label(self.run.record.event(*request).message()?)?.code);
                format!(
                    "{who} waits on a watch for a {entry} that had already gone when {call} arrived, so \
                     that watch never fires."
                )
            }
            Obstacle::NoWatch => {
                format!("{who} waits for a notification, but has set no watch that can still fire.")
            }
            Obstacle::EmptyQueue => {
                format!("{who} waits for a notification, but no {entry} is left that could go.")
            }
            Obstacle::OwnTurn => {
                format!("{who}'s {entry} is the lowest, but it still waits for a notification.")
            }
            Obstacle::Vote(vote) => self.vote_in_words(waiter, vote),
            Obstacle::Holder(truth) => self.holder_in_words(waiter, truth)?,
            Obstacle::LongHold(truth) => {
                let (lock, holder) = (self.lock(truth.lock), self.name(truth.client));
                format!(
                    "{lock} belongs to {holder} from {} until {}.",
                    span(truth.from),
                    span(truth.to)
                )
            }
            Obstacle::LastHolder(holder) => {
                let is_down = if waiter.world.is_down(*holder) { ", and is down" } else { "" };
                format!(
                    "{who} finds the lock taken. {} was the last to take it{is_down}.",
                    self.name(*holder)
                )
            }
            Obstacle::UnusedGrants(count) => {
                let silent = self.silent_servers(waiter);
                format!(
                    "{who} has got the lock {}, and has never acted as its holder.{silent}",
                    times(*count)
                )
            }
            Obstacle::Retention(grant, why) => self.retention_in_words(*grant, why)?,
            Obstacle::MissedRelease(event) => self.missed_release_in_words(self.client(*event)?),
            Obstacle::Refusal(event) => self.dated_sentence(*event),
        })
    }

    fn missed_release_in_words(&self, client: ProcId) -> String {
        let whose = self.whose(client);
        format!("{whose} release frees nothing, because it compares with another value.")
    }

    /// `At 1.25 s, the database rejects …`
    pub(crate) fn dated_sentence(&self, event: EventId) -> String {
        let said = sentence(self.run, event);
        let said = said.strip_prefix("The ").map_or(said.clone(), |rest| format!("the {rest}"));
        format!("At {}, {said}", moment(self.run.record.event(event).at))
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
        let at = moment(self.run.record.event(vote.request).at);
        let result = if vote.is_quorum() {
            let does = if vote.is_given_back { "gives them back" } else { "does not go on" };
            format!(" in {}, which is a quorum, and still {does}", span(vote.took))
        } else {
            format!(", and needs {}", nodes / 2 + 1)
        };
        let mut said = vec![format!("At {at}, {who} gets {yes} of {nodes} votes{result}")];
        for (owner, nodes) in &vote.refusals {
            let whose =
                if *owner == waiter.client { "Its own earlier".into() } else { self.whose(*owner) };
            let nodes =
                if nodes.len() == vote.nodes { "every node".into() } else { self.names(nodes) };
            said.push(format!("{whose} key refuses it on {nodes}"));
        }
        let silent = self.silent_servers(waiter);
        if silent.is_empty() && !vote.unanswered.is_empty() {
            said.push(format!("No vote comes from {}", self.names(&vote.unanswered)));
        }
        said.join(". ") + "." + &silent
    }

    /// A further sentence on the servers that a client cannot reach, or nothing.
    fn silent_servers(&self, waiter: &Waiter) -> String {
        let clauses = self.silenced(&waiter.world, Some(waiter.client));
        if clauses.is_empty() { String::new() } else { format!(" {}.", and(&clauses)) }
    }

    /// Says how the grant `truth` is in a client's way, and what would end it.
    fn holder_in_words(&self, waiter: &Waiter, truth: &Interval) -> Option<String> {
        let &Waiter { client, last, ref world, has_given_up } = waiter;
        let (who, holder, lock) =
            (self.name(client), self.name(truth.client), self.lock(truth.lock));
        let mut since = self.events[..=last.0 as usize].iter().skip(truth.began.0 as usize);
        let was_refused = since.any(|event| match event.note() {
            Some(Testimony::Refuse(_, refused, Ask::Acquire, _)) => *refused == client,
            _ => false,
        });
        if truth.client == client && was_refused {
            let record =
                if self.run.names().single_try(client).is_some() { "key" } else { "grant" };
            return Some(format!(
                "{who}'s own {record} from an earlier request refused its retry."
            ));
        }
        if has_given_up && truth.client == client {
            return Some(format!("{who} gave up, although {lock} was in its name."));
        } else if has_given_up {
            return Some(format!("{who} gave up while {holder} held {lock}."));
        }
        let in_queue = || Some(self.in_line(world, client, last)?.words);
        let behind_holder = || {
            let end = self.must_end(truth.lock, client, last, self.expiry_of(truth))?;
            Some(format!("{who} is waiting. {end}"))
        };
        self.coming_expiry(truth).or_else(in_queue).or_else(behind_holder)
    }

    /// Says when a lock that nobody uses will expire. A run can end in the middle of a takeover.
    fn coming_expiry(&self, truth: &Interval) -> Option<String> {
        let wording = self.run.names().wording;
        let is_kept_alive = matches!(self.retention(truth), Some(Retention::RenewedByOther(_)));
        if self.account().node(truth.client).process == Process::Started || is_kept_alive {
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
            Retention::OuterHoldLeft => {
                format!("{holder} has acquired it more often than it has released it.")
            }
            Retention::RenewedByHolder => format!("{holder} has been renewing it."),
            Retention::NeverReleased => format!("{holder} has ended without a release."),
            Retention::TtlRemoved(renewal) => format!(
                "It never expires, because {} has set it again without a TTL.",
                self.name(renewal.by)
            ),
            Retention::TtlRaised(renewal) => {
                let at = moment(self.run.record.event(renewal.event).at);
                format!("At {at}, it gets a TTL of {} for the last time.", span(renewal.ttl?))
            }
            Retention::Ttl(ttl) => format!("Its TTL is {}.", span(*ttl)),
        })
    }

    /// `B needs a row, and A keeps it.` The blocker can be the client itself, in another task or
    /// before a crash.
    fn blocked_by(&self, client: ProcId, blocker: ProcId) -> String {
        let mut notes = self.events.iter().rev().filter_map(|event| event.note());
        let wait = notes.find_map(|note| match note {
            Testimony::Own(reported) => reported.wait_of(client),
            _ => None,
        });
        let what = if wait == Some(WaitFor::Pool) { "a session of the pool" } else { "a row" };
        let (who, other) = (self.name(client), self.name(blocker));
        let has_crashed = |event: &Event<Testimony>| {
            event.node == blocker && matches!(event.what, What::Crash(_))
        };
        if blocker == client && self.events.iter().any(has_crashed) {
            return format!("{who} needs {what} that it has kept since before its restart.");
        } else if blocker == client {
            return format!("{who} needs {what}, and another of its own tasks keeps it.");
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
