//! The Redlock client library: holds a lock when a majority of independent masters grant it.
//!
//! The documented algorithm follows. Settings vary its steps, as `redlock_options.rs` lists.
//!
//! - Each attempt sends one value to all masters at once. `redlock.value` decides whether a retry
//!   draws a fresh value or keeps the first.
//! - The client waits until every master has answered or timed out.
//! - Success needs a majority, and time left after subtracting elapsed time and clock drift.
//! - After a failure, the client deletes its value everywhere, even where it seems unset.
//! - The client then retries after a random delay.

use super::lock_value::LockValues;
use super::observer::RedisObserver;
use super::protocol::{Bounds, Command, Lifetime, Packet, ScriptCall, SetCondition};
use super::redlock::{quorum, validity};
use super::redlock_commands::NodeCommands;
use super::redlock_options::{Counting, Deciding, Extending, RedlockOptions};
use super::redlock_round::{Round, RoundPurpose};
use super::redlock_words::NodeCommand;
use super::scripts::Script;
use super::string::Text;
use super::testimony::{LockKeys, void_grant};
use super::wording::request;
use crate::judge::{
    Ask, Ballot, BeliefEnd, Grant, LockId, Mode, Reason, Testimony, Token, TruthEnd,
};
use crate::sim::{
    ClockKind, Clocks, ConnId, Cx, Flow, Local, Micros, Outcome, ProcId, Purpose, Table, Waiting,
    up_to,
};
use crate::systems::{
    Body, ClientCx, Fact, LockCall, LockClient, Locks, OwnOp, Requests, Settings, asks,
};

/// A pending request to a master, or the backoff before a retry.
#[derive(Clone, Debug)]
enum PendingVote {
    Vote { round: u64, node: usize, conn: Option<ConnId> },
    Rest(Round),
}

/// The library of one client.
#[derive(Clone, Debug)]
pub(super) struct RedlockClient {
    masters: Vec<ProcId>,
    open: Requests<PendingVote>,
    pub(super) rounds: Vec<Round>,
    counted: u64,
    drawn: LockValues,
    /// For each lock, the value of the latest acquire and the number of extensions since.
    values: Table<LockId, (i64, u64)>,
    /// For each lock, the masters' answers at the latest count.
    pub(super) last: Vec<(LockId, Vec<Option<bool>>)>,
    options: RedlockOptions,
    commands: NodeCommands,
}

impl RedlockClient {
    pub(super) fn new(settings: &Settings, masters: &[ProcId]) -> RedlockClient {
        RedlockClient {
            masters: masters.to_vec(),
            open: Requests::default(),
            rounds: Vec::new(),
            counted: 0,
            drawn: LockValues::default(),
            values: Table::new(),
            last: Vec::new(),
            options: RedlockOptions::of(settings),
            commands: NodeCommands::default(),
        }
    }

    fn command(&self, round: &Round) -> Command {
        let ms = i64::try_from(round.ttl.0 / 1_000).unwrap_or(i64::MAX);
        let (key, value) = (LockKeys::lock(round.lock), Text::Number(round.value));
        let call = |args| ScriptCall { keys: vec![key.clone()], args };
        match round.aim {
            RoundPurpose::Acquire => Command::set_for(key, value, SetCondition::Absent, ms),
            RoundPurpose::Settle => {
                Command::Expire { key, life: Lifetime::For(ms), only: Bounds::default() }
            }
            RoundPurpose::Extend => {
                let compares = self.options.extending == Extending::Compare;
                let script = if compares { Script::Extend } else { Script::Refresh };
                Command::Eval(script, call(vec![value, Text::Number(ms)]))
            }
            RoundPurpose::Release | RoundPurpose::Clean => {
                Command::Eval(Script::Release, call(vec![value]))
            }
        }
    }

    /// Starts a round. Sends to all masters at once, or only to the first in sequential mode.
    fn begin(&mut self, cx: &mut ClientCx, round: Round, first: bool) {
        self.counted += 1;
        let (settles, drift) = (round.aim == RoundPurpose::Settle, self.options.drift);
        let lease = if settles { round.lease } else { self.options.ttl };
        let ttl = match (round.aim, self.options.counting) {
            (RoundPurpose::Acquire, Counting::Last) => Micros(2 * self.span(lease).0),
            _ => lease,
        };
        // Only the masters that said yes have this client's key.
        let unasked = |said: &Option<bool>| (*said != Some(true)).then_some(false);
        let answers = match settles {
            true => round.answers.iter().map(unasked).collect(),
            false => vec![None; self.masters.len()],
        };
        let (id, next, silent) = (self.counted, 0, Vec::new());
        let round = Round { id, lease, ttl, drift, answers, next, silent, ..round };
        if matches!(round.aim, RoundPurpose::Acquire | RoundPurpose::Settle | RoundPurpose::Extend)
        {
            let until = round.counts_from().plus(lease.since(drift));
            self.promise(cx, &round, cx.deadline_clock().until(until));
        }
        let within = Some(self.patience(round.aim));
        let mut note = asks(round.lock, round.aim.ask(), first, within).filter(|_| !settles);
        let count = if self.options.in_turn { 1 } else { self.masters.len() };
        self.rounds.push(round);
        for _ in 0..count {
            self.send_next(cx, id, note.take());
        }
    }

    /// The timeout for one master.
    fn patience(&self, aim: RoundPurpose) -> Micros {
        match (aim, self.options.holder_patience) {
            (RoundPurpose::Acquire | RoundPurpose::Settle | RoundPurpose::Clean, _)
            | (_, Micros::ZERO) => self.options.patience,
            (_, own) => own,
        }
    }

    /// The time limit of an attempt when the TTL counts from the last reply.
    fn span(&self, lease: Micros) -> Micros {
        lease.min(Micros::from_millis(1_500 * self.masters.len() as u64))
    }

    fn send_next(&mut self, cx: &mut ClientCx, id: u64, note: Option<Testimony>) {
        let Some(round) = self.rounds.iter_mut().find(|round| round.id == id) else { return };
        let Some(node) = round.unasked().next() else { return };
        round.next = node + 1;
        let round = round.clone();
        let Some(master) = self.masters.get(node).copied() else { return };
        let command = self.command(&round);
        let number = cx.state.request();
        let body = request(command, number, round.value);
        cx.ask(master, body, note);
        let conn = cx.connection(master);
        let patience = self.patience(round.aim);
        self.open.add(cx, number, Some(patience), PendingVote::Vote { round: id, node, conn });
    }

    /// Records a master's reply, or `None` if the client stopped waiting for it.
    fn heard(&mut self, cx: &mut ClientCx, (id, node): (u64, usize), answer: Option<bool>) {
        let now = cx.deadline_clock();
        let Some(place) = self.rounds.iter().position(|round| round.id == id) else { return };
        let round = &mut self.rounds[place];
        if answer.is_none() {
            round.silent.push(node);
        }
        if let Some(place) = round.answers.get_mut(node) {
            *place = Some(answer.unwrap_or(false));
        }
        let decided = self.is_decided(&self.rounds[place], now);
        let round = &self.rounds[place];
        if self.options.in_turn && !decided && round.unasked().next().is_some() {
            return self.send_next(cx, id, None);
        }
        if decided || round.answers.iter().all(Option::is_some) {
            let round = self.rounds.remove(place);
            self.conclude(cx, round, now);
        }
    }

    /// Whether the client waits for no further answer.
    fn is_decided(&self, round: &Round, now: Local) -> bool {
        let [yes, no] = [true, false].map(|said| round.count(said) >= quorum(self.masters.len()));
        match self.options.deciding {
            Deciding::All => self.is_late(round, now),
            Deciding::Same => yes || no,
            Deciding::Yes if round.aim == RoundPurpose::Acquire => {
                yes && self.left(round, now).is_some()
            }
            Deciding::Yes => yes,
        }
    }

    /// Whether an attempt has exceeded its time limit.
    fn is_late(&self, round: &Round, now: Local) -> bool {
        let limited = self.options.counting == Counting::Last && round.aim == RoundPurpose::Acquire;
        limited && round.sent.until(now) >= self.span(round.lease)
    }

    /// The remaining validity, or `None` if the client may not act.
    fn left(&self, round: &Round, now: Local) -> Option<Micros> {
        let elapsed = round.counts_from().until(now);
        let full = elapsed.plus(round.drift) == round.ttl;
        let nothing = (self.options.nothing_is_enough && full).then_some(Micros::ZERO);
        let left = validity(round.ttl, elapsed, round.drift).or(nothing);
        left.filter(|_| !self.is_late(round, now))
    }

    fn conclude(&mut self, cx: &mut ClientCx, round: Round, now: Local) {
        let enough = round.count(true) >= quorum(self.masters.len());
        let left = self.left(&round, now);
        let good = enough && (left.is_some() || !self.options.checks);
        let deadline = round.counts_from().plus(round.ttl.since(round.drift));
        if matches!(round.aim, RoundPurpose::Acquire | RoundPurpose::Extend) {
            let (ballot, elapsed) = (Ballot::of(round.answered()), round.sent.until(now));
            let left = left.filter(|_| enough);
            cx.note(Testimony::Count(round.lock, round.aim.ask(), ballot, elapsed, left));
            self.last.retain(|last| last.0 != round.lock);
            self.last.push((round.lock, round.answered().collect()));
        }
        match round.aim {
            RoundPurpose::Acquire | RoundPurpose::Settle
                if good && !round.silent.is_empty() && self.raises(&round) =>
            {
                cx.answer(round.task, round.lock, round.aim.ask(), Outcome::Closed);
            }
            RoundPurpose::Acquire if good && self.options.counting == Counting::Last => {
                self.begin(cx, Round { aim: RoundPurpose::Settle, sent: now, ..round }, true);
            }
            RoundPurpose::Settle => self.holds(cx, &round, deadline),
            RoundPurpose::Acquire if good => self.holds(cx, &round, deadline),
            RoundPurpose::Acquire => {
                self.promise(cx, &round, Micros::ZERO);
                // If time ran out, a retry can only succeed by counting from a new start.
                let goes_on = self.options.counting == Counting::Acquire && !enough;
                let since = goes_on.then_some(round.counts_from());
                let round = Round { since, failed: round.failure(), ..round };
                if self.options.cleans && self.options.keeps_value {
                    // Wait for the cleanup. Otherwise it could also delete the next attempt's keys.
                    let clean = Round { aim: RoundPurpose::Clean, resumes: true, ..round };
                    return self.begin(cx, clean, true);
                }
                if self.options.cleans {
                    self.clean(cx, &round);
                }
                self.again_later(cx, round);
            }
            RoundPurpose::Extend if good => {
                if let Some((_, extensions)) = self.values.get_mut(&round.lock) {
                    *extensions += 1;
                }
                cx.extend(round.lock, Some(deadline));
                cx.answer(round.task, round.lock, round.aim.ask(), Outcome::Ok);
            }
            RoundPurpose::Extend => {
                cx.refused(round.task, round.lock, Ask::Renew);
                if self.options.extending == Extending::Acquire {
                    self.clean(cx, &round);
                }
            }
            RoundPurpose::Release => {
                let outcome = if enough { Outcome::Ok } else { round.failure() };
                cx.answer(round.task, round.lock, round.aim.ask(), outcome);
            }
            RoundPurpose::Clean => {
                cx.note(Testimony::Answer(round.lock, Ask::Release, Outcome::Ok));
                if round.resumes {
                    let failed = Round { aim: RoundPurpose::Acquire, resumes: false, ..round };
                    self.again_later(cx, failed);
                }
            }
        }
    }

    /// Whether one silent master is an error, regardless of the other replies.
    fn raises(&self, round: &Round) -> bool {
        self.options.raises || round.aim == RoundPurpose::Settle
    }

    /// Deletes a round's keys on all masters.
    fn clean(&mut self, cx: &mut ClientCx, round: &Round) {
        self.begin(cx, Round { aim: RoundPurpose::Clean, ..round.clone() }, true);
    }

    /// Tells the observer how much longer the client may act, on a perfect clock. `span` is zero
    /// for an abandoned attempt.
    fn promise(&self, cx: &mut ClientCx, round: &Round, span: Micros) {
        let (value, until) = (Text::Number(round.value), cx.now().plus(span));
        let after = cx.state.last_request();
        cx.observer::<RedisObserver>().promise(round.lock, value, until, after);
    }

    fn holds(&mut self, cx: &mut ClientCx, round: &Round, deadline: Local) {
        if !cx.waits(round.task) {
            return cx.granted_to_stopped_task(round.lock);
        }
        // Look up the consumed grant. This is only for testimony.
        let known = cx.observer::<RedisObserver>().grant_of(round.lock, &Text::Number(round.value));
        let token = Some(Token(round.value));
        let grant = known.unwrap_or_else(|| {
            // The first keys expired before the last were set.
            let end = (Some(Micros::ZERO), TruthEnd::Expired(cx.now()));
            let me = cx.me();
            void_grant(cx, (round.lock, me), token, end)
        });
        self.values.insert(round.lock, (round.value, 0));
        cx.acquired((round.task, round.lock), Mode::Exclusive, grant, token, Some(deadline));
    }

    /// Schedules a retry after a random backoff, or gives up.
    fn again_later(&mut self, cx: &mut ClientCx, round: Round) {
        let jitter = up_to(cx.random(Purpose::Backoff, self.counted), self.options.jitter.0);
        let wait = self.options.retry.plus(Micros(jitter));
        let now = cx.clock(ClockKind::Mono);
        let most = self.options.most_tries;
        let spent = most > 0 && round.tries + 1 >= most;
        if spent || round.until.is_some_and(|until| now.plus(wait) >= until) {
            if !self.options.cleans {
                self.clean(cx, &round);
            }
            return cx.too_late(round.task, round.lock, round.failed);
        }
        let next = Round { tries: round.tries + 1, ..round };
        self.open.set_timer(cx, Some(wait), PendingVote::Rest(next));
    }

    fn try_once(&mut self, cx: &mut ClientCx, round: Round) {
        let first = round.tries == 0;
        let keeps = self.options.keeps_value && !first;
        let value = if keeps { round.value } else { self.drawn.value(cx) };
        let sent = cx.deadline_clock();
        self.begin(cx, Round { aim: RoundPurpose::Acquire, value, sent, ..round }, first);
    }

    /// Whether the library needs a lock handle but has never returned one.
    fn has_none(&self, lock: LockId) -> bool {
        self.options.wants_lock && !self.values.contains_key(&lock)
    }

    /// The client's value for a lock, and its number of extensions. A client without a grant draws
    /// a value that matches no key.
    fn own(&mut self, cx: &Cx<'_, Locks>, lock: LockId) -> (i64, u64) {
        *self.values.entry(lock).or_insert_with(|| (self.drawn.value(cx), 0))
    }

    fn blank(&self, cx: &ClientCx, task: usize, lock: LockId) -> Round {
        Round {
            id: 0,
            aim: RoundPurpose::Acquire,
            task,
            lock,
            value: 0,
            sent: cx.deadline_clock(),
            lease: self.options.ttl,
            ttl: self.options.ttl,
            drift: self.options.drift,
            until: None,
            since: None,
            tries: 0,
            failed: Outcome::Timeout,
            resumes: false,
            answers: Vec::new(),
            next: 0,
            silent: Vec::new(),
        }
    }

    fn waiting(&self, cx: &Cx<'_, Locks>, verb: &'static str, aim: RoundPurpose) -> Flow {
        let rounds = if self.options.in_turn { self.masters.len() as u64 } else { 1 };
        let span = Micros(self.patience(aim).0.saturating_mul(rounds));
        let until = Some(cx.clock(ClockKind::Mono).plus(span));
        let on = self.masters.first().copied().unwrap_or(cx.me());
        Flow::Wait(Waiting { verb, on, until })
    }
}

impl LockClient for RedlockClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let until = call.deadline(cx);
        let round = Round { until, ..self.blank(cx, call.task, call.lock) };
        self.try_once(cx, round);
        let on = self.masters.first().copied().unwrap_or(cx.me());
        Flow::Wait(Waiting { verb: "acquire", on, until })
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        if self.has_none(lock) {
            return cx.refuse_locally(lock, Ask::Renew, Reason::Nothing);
        }
        let (value, extended) = self.own(cx, lock);
        if extended >= self.options.most_extensions {
            // Unlimited extensions would starve other clients.
            let why = Reason::Extended(self.options.most_extensions);
            return cx.refuse_locally(lock, Ask::Renew, why);
        }
        let round = Round { aim: RoundPurpose::Extend, value, ..self.blank(cx, call.task, lock) };
        self.begin(cx, round, true);
        self.waiting(cx, "renew", RoundPurpose::Extend)
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        if self.has_none(lock) {
            return cx.refuse_locally(lock, Ask::Release, Reason::Nothing);
        }
        cx.doubt(lock, BeliefEnd::Released);
        let value = self.own(cx, lock).0;
        let round = Round { aim: RoundPurpose::Release, value, ..self.blank(cx, call.task, lock) };
        self.begin(cx, round, true);
        self.waiting(cx, "release", RoundPurpose::Release)
    }

    fn call(&mut self, cx: &mut ClientCx, task: usize, op: &OwnOp) -> Flow {
        let Some(command) = op.get::<NodeCommand>() else { return Flow::Done(Outcome::Refused) };
        self.commands.send(cx, (task, &op.role), command, (&self.masters, self.options.patience))
    }

    fn earned(&mut self, cx: &mut ClientCx, lock: LockId) -> Option<(Grant, Option<Token>)> {
        self.commands.grant(cx, lock)
    }

    fn on_message(&mut self, cx: &mut ClientCx, _: (ProcId, ConnId), body: &Body) {
        let Some(Packet::Answer(reply)) = body.get::<Packet>() else { return };
        self.commands.on_reply(cx, body.request, reply);
        if let Some(PendingVote::Vote { round, node, .. }) = self.open.take(cx, body.request) {
            self.heard(cx, (round, node), Some(!reply.is_no()));
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, request: u64) {
        match self.open.take(cx, request) {
            Some(PendingVote::Rest(round)) => self.try_once(cx, round),
            Some(PendingVote::Vote { round, node, conn }) => {
                if let Some(master) = self.masters.get(node).copied() {
                    cx.hang_up(master, conn);
                }
                self.heard(cx, (round, node), None);
            }
            None => self.commands.on_timer(cx, request),
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, gone: ConnId) {
        self.commands.on_closed(cx, peer, gone);
        let Some(at) = self.masters.iter().position(|master| *master == peer) else { return };
        let is_lost = |open: &PendingVote| matches!(open, PendingVote::Vote { node, conn, .. } if *node == at && *conn <= Some(gone));
        for open in self.open.take_where(cx, is_lost) {
            if let PendingVote::Vote { round, node, .. } = open {
                self.heard(cx, (round, node), None);
            }
        }
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        let Some(open) = self.open.get(request) else { return self.commands.task_of(request) };
        match open {
            PendingVote::Rest(round) => Some(round.task),
            PendingVote::Vote { round, .. } => {
                self.rounds.iter().find(|r| r.id == *round).map(|round| round.task)
            }
        }
    }

    fn on_crash(&mut self) {
        self.open.clear();
        self.rounds.clear();
        self.last.clear();
        self.values = Table::new();
        self.commands = NodeCommands::default();
    }

    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts().into_iter().chain(self.commands.facts()).collect()
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.options = RedlockOptions::of(settings);
    }
}
