//! Tells why a client does not go on: `Client B gets 0 of 5 votes. Client A's key refuses it on …`

use lockscope_core::judge::{Ask, EventMeaning, Grant, Interval, Stall, Testimony, WaitFor};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, MsgId, ProcId, ProgramLine, What};
use lockscope_core::systems::Mechanism;

use super::loss::between;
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
    /// The program line that the text cites, if any.
    pub line: Option<ProgramLine>,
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
    let line = narrator.line_behind(event, client);
    let words = sentence_case(run.names(), &narrator.missed_release_in_words(client, line));
    Some(Explanation { words, line })
}

impl<'r> Narrator<'r> {
    /// What the first of these clients waits for. If that is another client, what this one waits for.
    pub(super) fn waits(&self, clients: &[ProcId]) -> Vec<(Waiter, Vec<Obstacle<'r>>)> {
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
    pub(crate) fn chain_of_waits(&self, clients: &[ProcId]) -> Vec<Explanation> {
        let waits = self.waits(clients);
        let steps = waits.iter().flat_map(|(waiter, obstacles)| self.explain(waiter, obstacles));
        let mut chain = Vec::from_iter(steps);
        // Drop repeated sentences. Two clients in the chain can be blocked by the same grant.
        let mut said = Vec::new();
        chain.retain(|step| {
            let is_new = !said.contains(&step.words);
            said.push(step.words.clone());
            is_new
        });
        chain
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

    /// Explains how `client` got the lock that it holds at the end, and why it still holds it.
    pub(crate) fn why_still_held(&self, client: ProcId) -> Option<String> {
        let truth =
            self.after(self.last()?).truths(self.run).find(|truth| truth.client == client)?;
        let steps = self.explain(&self.waiter(client)?, &self.why_held(truth));
        Some(Vec::from_iter(steps.into_iter().map(|step| step.words)).join(" "))
    }

    fn explain(&self, waiter: &Waiter, obstacles: &[Obstacle]) -> Vec<Explanation> {
        let explained = obstacles.iter().filter_map(|obstacle| {
            let line = self.line_of_obstacle(waiter, obstacle);
            let words = self.obstacle_in_words(waiter, obstacle, line)?;
            Some(Explanation { words: sentence_case(self.run.names(), &words), line })
        });
        explained.collect()
    }

    /// The program line that caused an obstacle, if a single line did.
    fn line_of_obstacle(&self, waiter: &Waiter, obstacle: &Obstacle) -> Option<ProgramLine> {
        let &Waiter { client, last, .. } = waiter;
        let (client, event) = match *obstacle {
            Obstacle::Stopped(line)
            | Obstacle::Test(line)
            | Obstacle::LoopTest(line)
            | Obstacle::Failures(line, _) => return Some(line),
            Obstacle::Vote(ref vote) => {
                return self.line_behind(vote.request, client).filter(|line| self.is_typed(*line));
            }
            Obstacle::SetAgain(event) => (self.run.record.event(event).node, event),
            Obstacle::LongTurn(turn) | Obstacle::FrozenTime(turn) => return Some(turn.line),
            Obstacle::NoWatch | Obstacle::EmptyQueue | Obstacle::OwnTurn => {
                return Some(self.main_turn(client, last)?.line);
            }
            Obstacle::Unanswered(request) => (client, self.run.record.sending(request)),
            Obstacle::VanishedEntry(event) | Obstacle::Refusal(event) => (client, event),
            Obstacle::Holder(truth) if truth.client == client => {
                (client, self.refusal_since(truth, waiter)?)
            }
            Obstacle::Origin(owner, event) => (owner, event),
            Obstacle::Livelock(ref holds) => (holds.last()?.client, obstacle.event()?),
            Obstacle::MissedRelease(event)
            | Obstacle::RowLock(event)
            | Obstacle::RowWrite(event)
            | Obstacle::FailedStatement(event) => (self.client(event)?, event),
            Obstacle::Retention(grant, Retention::OuterHoldLeft(event)) => {
                (self.holder(grant)?, event)
            }
            Obstacle::Retention(
                _,
                Retention::RenewedByOther(renewal)
                | Retention::RenewedByHolder(renewal)
                | Retention::TtlRemoved(renewal)
                | Retention::TtlRaised(renewal),
            ) => (renewal.by, renewal.event),
            _ => return None,
        };
        self.line_behind(event, client)
    }

    fn obstacle_in_words(
        &self,
        waiter: &Waiter,
        obstacle: &Obstacle,
        line: Option<ProgramLine>,
    ) -> Option<String> {
        let (who, entry) = (self.name(waiter.client), self.entry());
        let cited = line.map(|line| self.cite(line));
        let waits = match &cited {
            Some(cited) => format!("waits for a notification in {cited}"),
            None => "waits for a notification".into(),
        };
        Some(match obstacle {
            Obstacle::Row(keeper) => self.blocked_by(waiter.client, *keeper),
            Obstacle::Silence(peer) => self.silence_in_words(waiter, *peer),
            Obstacle::Unanswered(request) => self.unanswered_in_words(*request, cited),
            Obstacle::SessionExpired(event) => {
                let (whose, at) = (self.whose(waiter.client), self.time_of(*event));
                let session = self.run.names().wording.untimed_grant;
                format!("{whose} {session} expired at {at}, which deleted its {entry}.")
            }
            Obstacle::VanishedEntry(request) => {
                let call =
                    quoted(&self.run.label(self.run.record.event(*request).message()?)?.code);
                let place =
                    line.map(|line| format!(" (line {})", line.index + 1)).unwrap_or_default();
                format!(
                    "{who} waits on a watch for a {entry} that had already gone when {call}{place} \
                     arrived, so that watch never fires."
                )
            }
            Obstacle::NoWatch => {
                format!("{who} {waits}, but has set no watch that can still fire.")
            }
            Obstacle::EmptyQueue => format!("{who} {waits}, but no {entry} is left that could go."),
            Obstacle::OwnTurn => format!("{who}'s {entry} is the lowest, but it still {waits}."),
            Obstacle::Vote(vote) => self.vote_in_words(waiter, vote, line),
            Obstacle::Holder(truth) => self.holder_in_words(waiter, truth, cited)?,
            Obstacle::LongHold(truth) => {
                let (lock, holder) = (self.lock(truth.lock), self.name(truth.client));
                format!(
                    "{lock} belongs to {holder} from {} until {}.",
                    span(truth.from),
                    span(truth.to)
                )
            }
            Obstacle::UnusedGrants(count) => {
                let silent = self.silent_servers(waiter);
                format!(
                    "{who} has got the lock {}, and has never acted as its holder.{silent}",
                    times(*count)
                )
            }
            Obstacle::Livelock(holds) => self.livelock_in_words(holds, cited)?,
            Obstacle::Retention(grant, why) => self.retention_in_words(*grant, why, line)?,
            Obstacle::MissedRelease(event) => {
                self.missed_release_in_words(self.client(*event)?, line)
            }
            Obstacle::Refusal(event) => {
                let request = cited.map(|cited| format!(" The request was {cited}."));
                self.dated_sentence(*event) + &request.unwrap_or_default()
            }
            _ => self.step_in_words(obstacle, line?)?,
        })
    }

    /// Describes an obstacle whose sentence is about one program line, such as
    /// `A took the lock at 1 s with “acquire” (line 2).` `None` for the other obstacles.
    fn step_in_words(&self, obstacle: &Obstacle, line: ProgramLine) -> Option<String> {
        let (who, cited) = (self.name(line.client), self.cite(line));
        let did =
            |what: &str, event| format!("{who} {what} at {} with {cited}.", self.time_of(event));
        Some(match *obstacle {
            Obstacle::Origin(_, event) => match self.run.mechanism() {
                Mechanism::Queue(entry) => did(&format!("created its {entry}"), event),
                Mechanism::Quorum => did("set its key", event),
                _ => {
                    let record = &self.run.record;
                    let lock =
                        lockscope_core::run::event::lock(record, event, record.event(event))?;
                    did(&format!("took {}", self.lock(lock)), event)
                }
            },
            Obstacle::RowLock(event) => did("locked that row", event),
            Obstacle::RowWrite(event) => did(&self.row_change(event)?, event),
            Obstacle::FailedStatement(event) => {
                let result = match self.report(event)?.spec.meaning {
                    EventMeaning::Conflict => "finds its key taken",
                    _ => "matches no row",
                };
                format!("{} {cited} {result}.", self.whose(line.client))
            }
            Obstacle::FrozenTime(begin) => format!(
                "{} That transaction is still open, so “now()” still gives the time of its start. \
                 “clock_timestamp()” would give the present time.",
                did("began a transaction", begin.events.start)
            ),
            Obstacle::LongTurn(turn) => {
                format!("{who} has been at {cited} since {}.", moment(turn.at))
            }
            Obstacle::Stopped(_) => format!("{who} ended its program with {cited}."),
            Obstacle::Test(_) => format!("{who} tested the successful attempt with {cited}."),
            Obstacle::LoopTest(_) => format!("{cited} has not let {who} leave its loop."),
            Obstacle::Failures(_, count) => {
                format!(
                    "Since then, {} {} has failed {}.",
                    self.whose(line.client),
                    self.cite_as_noun(line),
                    times(count)
                )
            }
            Obstacle::SetAgain(_) => format!("{who} then set the key again with {cited}."),
            _ => return None,
        })
    }

    fn livelock_in_words(&self, holds: &[&Interval], cited: Option<String>) -> Option<String> {
        let (first, latest) = (holds.first()?, holds.last()?);
        let (lock, who) = (self.lock(first.lock), self.name(latest.client));
        let how = cited.map(|cited| format!(" {who} gave it up too early, with {cited}."));
        Some(format!(
            "Since {}, {lock} has changed hands {}, and no holder has used it.{}",
            moment(first.from),
            times(holds.len()),
            how.unwrap_or_default()
        ))
    }

    pub(super) fn time_of(&self, event: EventId) -> String {
        moment(self.run.record.event(event).at)
    }

    /// Describes the row change in an event: `inserted row 1 into “guard”`.
    pub(super) fn row_change(&self, event: EventId) -> Option<String> {
        let change = self.report(event)?;
        let (row, table) = (change.value?, quoted(change.text.as_deref()?));
        Some(match change.spec.meaning {
            EventMeaning::Insert => format!("inserted row {row} into {table}"),
            EventMeaning::Delete => format!("deleted row {row} from {table}"),
            _ => format!("wrote row {row} of {table}"),
        })
    }

    fn unanswered_in_words(&self, request: MsgId, cited: Option<String>) -> String {
        let message = self.run.record.message(request);
        let (who, at) = (self.name(message.from), self.time_of(message.sent));
        let place = cited.map(|cited| format!(" in {cited}")).unwrap_or_default();
        format!(
            "{who} still waits{place} for the reply to its {} request of {at}. No timeout has ended \
             that wait, so {who} has not asked again.",
            quoted(message.body.name)
        )
    }

    fn missed_release_in_words(&self, client: ProcId, line: Option<ProgramLine>) -> String {
        let (whose, with) = (self.whose(client), self.with(line));
        format!("{whose} release{with} frees nothing, because it compares with another value.")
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
    fn vote_in_words(&self, waiter: &Waiter, vote: &Vote, line: Option<ProgramLine>) -> String {
        let (who, Vote { yes, nodes, .. }) = (self.name(waiter.client), vote);
        let at = moment(self.run.record.event(vote.request).at);
        let result = if vote.is_quorum() {
            let does = if vote.is_given_back { "gives them back" } else { "does not go on" };
            format!(" in {}, which is a quorum, and still {does}", span(vote.took))
        } else {
            format!(", and needs {}", nodes / 2 + 1)
        };
        let mut said =
            vec![format!("At {at}, {who} gets {yes} of {nodes} votes{}{result}", self.with(line))];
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

    /// The last event that refused the waiter's acquire since the grant `truth` began.
    pub(super) fn refusal_since(&self, truth: &Interval, waiter: &Waiter) -> Option<EventId> {
        let mut since = between(self.run, truth.began, waiter.last);
        let (id, _) = since.find(|(_, event)| match event.note() {
            Some(Testimony::Refuse(_, refused, Ask::Acquire, _)) => *refused == waiter.client,
            _ => false,
        })?;
        Some(id)
    }

    /// Says how the grant `truth` blocks a client, and what would end it. If the grant is the
    /// client's own, `retry` cites the line of its refused retry.
    fn holder_in_words(
        &self,
        waiter: &Waiter,
        truth: &Interval,
        retry: Option<String>,
    ) -> Option<String> {
        let &Waiter { client, last, ref world, has_given_up } = waiter;
        let (who, holder, lock) =
            (self.name(client), self.name(truth.client), self.lock(truth.lock));
        if truth.client == client && self.refusal_since(truth, waiter).is_some() {
            let record =
                if self.run.names().single_try(client).is_some() { "key" } else { "grant" };
            let retry = retry.map(|retry| format!(", {retry}")).unwrap_or_default();
            let has_no_ttl = self.term(truth.grant).is_none()
                && self.expiry_of(truth).is_none()
                && !self.run.names().wording.held_by_session;
            let lasts =
                if has_no_ttl { format!(" That {record} has no TTL.") } else { String::new() };
            return Some(format!(
                "{who}'s own {record} from an earlier request refused its retry{retry}.{lasts}"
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
            Some(Retention::RenewedByHolder(_)) => None,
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

    fn retention_in_words(
        &self,
        grant: Grant,
        why: &Retention,
        line: Option<ProgramLine>,
    ) -> Option<String> {
        let (holder, with) = (self.name(self.holder(grant)?), self.with(line));
        Some(match why {
            Retention::Persistent => format!(
                "{holder}'s {} outlives its session, because it is not “ephemeral”.",
                self.entry()
            ),
            Retention::RenewedByOther(renewal) => format!(
                "{} renews it for {holder}{with}, which keeps it from expiring.",
                self.name(renewal.by)
            ),
            Retention::OuterHoldLeft(_) => {
                let last = line.map(|_| format!(", last{with}")).unwrap_or_default();
                format!("{holder} has acquired it more often than it has released it{last}.")
            }
            Retention::RenewedByHolder(_) => format!("{holder} has been renewing it{with}."),
            Retention::NeverReleased => format!("{holder} has ended without a release."),
            Retention::TtlRemoved(renewal) => format!(
                "It never expires, because {} has removed its TTL{with}.",
                self.name(renewal.by)
            ),
            Retention::TtlRaised(renewal) => {
                let (by, at) = (self.name(renewal.by), self.time_of(renewal.event));
                format!("At {at}, {by} gave it a TTL of {}{with}.", span(renewal.ttl?))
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
