//! What a command that a program names means for its lock: the request, the belief and the outcome.
//!
//! Unlike `acquire`, such a command is sent once. Retries and clean-ups are the program's job.

use std::rc::Rc;

use super::instruction::{Action, Instruction, NamedRequest};
use super::observer::RedisObserver;
use super::protocol::{Bounds, Command, Lifetime, Reply, ScriptCall, SetReply};
use super::signatures::{LONGEST_TTL_MS, Slot};
use super::version::Version;
use crate::judge::{Ask, BeliefEnd, Grant, LockId, Mode, Testimony, Token};
use crate::sim::{ClockKind, Local, Micros, Outcome};
use crate::systems::{ClientCx, WorkRole};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct NamedCall {
    /// The name of the message.
    pub name: &'static str,
    /// `None` if the command asks nothing of a lock.
    pub ask: Option<Ask>,
    /// The value that the command sets or compares.
    pub value: Option<i64>,
    pub ttl: Option<Micros>,
    /// The command leaves the key's expiry alone, and so the client's deadline.
    keeps_ttl: bool,
    /// Its script has set a key that was not the client's.
    has_taken: bool,
    /// The number of the client's last request before this one.
    after: u64,
    meaning: ReplyMeaning,
    /// The local for the reply.
    into: Option<usize>,
}

/// What a reply says about the lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ReplyMeaning {
    /// Nil and 0 mean no, and all else means yes.
    Plain,
    /// Nil and 0 mean no. Whether anything else is a grant, only the server's record tells.
    Script,
    /// Nothing: the reply is an old value, or that of a script without a `return`. Only a `locked`
    /// line says what the program makes of it.
    Open,
    /// 1 means yes, and any other count means no. For the program, even a count of 0 is `ok`.
    Count,
    /// 1 means yes. 0 may only mean that a condition such as `GT` did not hold.
    Conditional,
}

fn message_name(instruction: &Instruction) -> &'static str {
    let has = |option| instruction.has(option);
    match instruction.verb() {
        "SET" if has("NX") && has("PX") => "SET NX PX",
        "SET" if has("NX") && has("EX") => "SET NX EX",
        "SET" if has("NX") => "SET NX",
        "SET" if has("XX") => "SET XX",
        "SET" if has("IFEQ") => "SET IFEQ",
        "DELEX" => "DELEX IFEQ",
        verb => verb,
    }
}

/// What a local gets of a reply. `OK` is 1.
pub(super) fn number_in(reply: &Reply) -> i64 {
    match reply {
        Reply::Number(number) => *number,
        Reply::Bulk(text) => text.number().unwrap_or(0),
        _ => (outcome_of(reply) == Outcome::Ok).into(),
    }
}

/// How long a key lasts from now on, by the client's own clock.
fn ttl_of(cx: &ClientCx, life: Lifetime) -> Option<Micros> {
    let ms = match life {
        Lifetime::For(ms) => ms,
        Lifetime::Until(end) => end.saturating_sub(cx.clock(ClockKind::Wall).0.div_euclid(1_000)),
        Lifetime::Forever | Lifetime::Kept => return None,
    };
    Some(Micros::from_millis(ms.clamp(0, LONGEST_TTL_MS).cast_unsigned()))
}

fn outcome_of(reply: &Reply) -> Outcome {
    match reply {
        Reply::Error(_) => Outcome::Rejected,
        Reply::Nil | Reply::Number(0) => Outcome::Refused,
        _ => Outcome::Ok,
    }
}

impl NamedCall {
    pub fn new(
        cx: &mut ClientCx,
        instruction: &Rc<Instruction>,
        role: &WorkRole,
    ) -> (NamedCall, NamedRequest) {
        let values = instruction.values(cx.locals());
        let [set, expected] = [Slot::Value, Slot::Expected]
            .map(|slot| Some(instruction.slot(slot)?.eval(cx.locals())));
        let is_holder = instruction.lock.is_some_and(|lock| cx.state.believes(lock));
        let ask = match role.ask {
            Some(ask) if role.counts_for_lock && !is_holder => Some(ask),
            Some(_) => instruction.ask(is_holder, set == expected),
            None => None,
        };
        let command = match &instruction.action {
            // The compiler has checked that the server's version has these options.
            Action::Command(signature, key) => signature
                .command(&[std::slice::from_ref(key), &values[..]].concat(), Version::REDIS_8_4),
            Action::Script(..) => {
                Command::EvalSha(None, ScriptCall { keys: Vec::new(), args: Vec::new() })
            }
        };
        let (life, meaning) = match (&command, &instruction.action) {
            (_, Action::Script(script, ..)) if script.returns => (None, ReplyMeaning::Script),
            (_, Action::Script(..)) => (None, ReplyMeaning::Open),
            (Command::Set(set), _) if set.reply == SetReply::Old => {
                (Some(set.life), ReplyMeaning::Open)
            }
            (Command::Set(set), _) => (Some(set.life), ReplyMeaning::Plain),
            (Command::Expire { life, only, .. }, _) if *only != Bounds::default() => {
                (Some(*life), ReplyMeaning::Conditional)
            }
            (Command::Expire { life, .. }, _) => (Some(*life), ReplyMeaning::Plain),
            (Command::Add(..) | Command::Left { .. }, _) => (None, ReplyMeaning::Count),
            _ => (None, ReplyMeaning::Plain),
        };
        let keeps_ttl = life == Some(Lifetime::Kept)
            || meaning == ReplyMeaning::Count
            || matches!(instruction.action, Action::Script(..));
        // An earlier reply must not pass for that of a call which gets none. A `GET` keeps it, as a `read` does.
        if let Some(place) = instruction.into.filter(|_| instruction.verb() != "GET") {
            cx.set_local(place, 0);
        }
        let (name, value) = (message_name(instruction), set.or(expected).filter(|_| ask.is_some()));
        let (ttl, after) = (life.and_then(|life| ttl_of(cx, life)), cx.state.last_request());
        let (has_taken, into) = (false, instruction.into);
        let call = NamedCall { name, ask, value, ttl, keeps_ttl, has_taken, after, meaning, into };
        (
            call,
            NamedRequest { instruction: instruction.clone(), values, command: command.into(), ask },
        )
    }

    pub fn outcome(self, reply: &Reply) -> Outcome {
        match (self.meaning, reply) {
            (ReplyMeaning::Count, Reply::Number(_)) => Outcome::Ok,
            _ => outcome_of(reply),
        }
    }

    /// Ends the call without a reply.
    pub fn failed(self, cx: &mut ClientCx, (task, lock): (usize, LockId), outcome: Outcome) {
        match self.ask {
            Some(ask) => cx.answer(task, lock, ask, outcome),
            None => cx.finish(task, outcome),
        }
    }

    /// The same call with the value and the TTL that its script has given to the key, if any.
    pub fn with_value_set(self, cx: &mut ClientCx, lock: LockId) -> NamedCall {
        let grant = match (self.name, self.ask) {
            ("EVAL", Some(Ask::Acquire)) => new_grant(cx, lock),
            ("EVAL", Some(Ask::Renew)) => cx.state.last_grant(lock),
            _ => None,
        };
        let set = grant.and_then(|grant| cx.observer::<RedisObserver>().value_of(lock, grant));
        let (value, me) = (self.value.or(set), cx.me());
        match cx.observer::<RedisObserver>().change_by(lock, me) {
            Some(change) if self.name == "EVAL" && change.request > self.after => {
                let value = value.or(change.value.filter(|_| change.takes && self.ask.is_some()));
                let (ttl, has_taken) = (change.ttl, change.takes);
                NamedCall { value, ttl, keeps_ttl: false, has_taken, ..self }
            }
            _ => NamedCall { value, ..self },
        }
    }

    /// Ends the call. `own` is the latest value that this client has set, or may have set.
    pub fn answered(
        self,
        cx: &mut ClientCx,
        (task, lock): (usize, LockId),
        reply: &Reply,
        own: Option<i64>,
        deadline: Option<Local>,
    ) {
        let outcome = self.outcome(reply);
        if let Some(place) = self.into.filter(|_| outcome != Outcome::Rejected && cx.waits(task)) {
            cx.set_local(place, number_in(reply));
        }
        let is_open = self.meaning == ReplyMeaning::Open;
        match (self.ask, outcome) {
            (None, _) | (_, Outcome::Rejected) => self.failed(cx, (task, lock), outcome),
            (Some(Ask::Holder), _) => looked(cx, (task, lock), reply, own),
            (Some(ask), Outcome::Refused) if self.meaning == ReplyMeaning::Conditional => {
                cx.answer(task, lock, ask, outcome);
            }
            (Some(Ask::Renew), Outcome::Refused) if !is_open => cx.refused(task, lock, Ask::Renew),
            (Some(ask), _) if self.meaning == ReplyMeaning::Count && *reply != Reply::Number(1) => {
                cx.note(Testimony::Answer(lock, ask, Outcome::Refused));
                cx.finish(task, outcome);
            }
            (Some(Ask::Acquire), _) if self.meaning != ReplyMeaning::Plain && cx.waits(task) => {
                self.may_have_taken(cx, (task, lock), outcome, deadline);
            }
            (Some(ask), Outcome::Refused) if !is_open => cx.answer(task, lock, ask, outcome),
            (Some(Ask::Acquire), _) if !cx.waits(task) => cx.granted_to_stopped_task(lock),
            (Some(Ask::Acquire), _) => {
                let (mode, token) = (Mode::Exclusive, self.value.map(Token));
                // Setting the holder's value once more makes no new holder.
                let grant =
                    new_grant(cx, lock).unwrap_or_else(|| cx.assume_grant(lock, mode, token));
                cx.acquired((task, lock), mode, grant, token, deadline);
            }
            (Some(ask), _) => {
                cx.note(Testimony::Answer(lock, ask, Outcome::Ok));
                if ask == Ask::Renew {
                    if self.value.is_some() && self.name != "EVAL" && !cx.state.believes(lock) {
                        adopt(cx, (task, lock), self.value, deadline);
                    }
                    if !self.keeps_ttl {
                        cx.extend(lock, deadline);
                    }
                }
                cx.finish(task, outcome);
            }
        }
    }

    /// The server's record says whether a script, a `GETSET` or an `INCR` has set the key.
    fn may_have_taken(
        self,
        cx: &mut ClientCx,
        (task, lock): (usize, LockId),
        outcome: Outcome,
        deadline: Option<Local>,
    ) {
        let has_set = new_grant(cx, lock).is_some();
        let says_yes = self.meaning == ReplyMeaning::Script && outcome == Outcome::Ok;
        // Setting the holder's value once more makes no new holder.
        if says_yes && self.has_taken && !has_set && !cx.state.declares(lock) {
            let (mode, token) = (Mode::Exclusive, self.value.map(Token));
            let grant = cx.assume_grant(lock, mode, token);
            return cx.acquired((task, lock), mode, grant, token, deadline);
        }
        cx.note(Testimony::Answer(
            lock,
            Ask::Acquire,
            if has_set { Outcome::Ok } else { Outcome::Refused },
        ));
        if says_yes || cx.state.declares(lock) {
            adopt(cx, (task, lock), self.value, deadline);
        }
        cx.finish(task, outcome);
    }
}

/// The program learns whether the key exists. The judge learns whether it is the client's own.
fn looked(cx: &mut ClientCx, (task, lock): (usize, LockId), reply: &Reply, own: Option<i64>) {
    let found = if let Reply::Bulk(text) = reply { text.number() } else { None };
    if found.is_some() && found == own {
        cx.note(Testimony::Answer(lock, Ask::Holder, Outcome::Ok));
        adopt(cx, (task, lock), own, None);
    } else {
        cx.note(Testimony::Answer(lock, Ask::Holder, Outcome::Refused));
        cx.doubt(lock, BeliefEnd::Refused);
    }
    cx.finish(task, outcome_of(reply));
}

/// The client's latest grant, unless the client has consumed it already.
fn new_grant(cx: &mut ClientCx, lock: LockId) -> Option<Grant> {
    let (me, last) = (cx.me(), cx.state.last_grant(lock));
    let grant = cx.observer::<RedisObserver>().grant_by(lock, me);
    grant.filter(|grant| last.is_none_or(|last| last.0 < grant.0))
}

/// A client whose `SET` went unanswered finds its own value in the key.
fn adopt(
    cx: &mut ClientCx,
    (task, lock): (usize, LockId),
    value: Option<i64>,
    deadline: Option<Local>,
) {
    if let Some(grant) = new_grant(cx, lock).filter(|_| cx.waits(task)) {
        cx.believe((task, lock), Mode::Exclusive, grant, value.map(Token), deadline);
    }
}
