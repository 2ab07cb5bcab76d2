//! What a command that a program names means for its lock: the request, the belief and the outcome.
//!
//! Unlike `acquire`, such a command is sent once. Retries and clean-ups are the program's job.

use super::observer::RedisObserver;
use super::protocol::{
    Bounds, Command, Lifetime, Refusal, Reply, SetCommand, SetCondition, SetReply,
};
use super::string::Text;
use super::testimony::LockKeys;
use super::words::{Action, Instruction, Only};
use crate::judge::{Ask, BeliefEnd, Grant, LockId, Mode, Testimony, Token};
use crate::sim::{Expr, Local, Micros, Outcome};
use crate::systems::ClientCx;

/// A longer TTL counts as 1,000 years, which fits the simulator's microseconds. No run can tell.
const LONGEST_TTL_MS: i64 = 1_000 * 365 * 24 * 3_600_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct NamedCall {
    /// The name of the message.
    pub name: &'static str,
    pub ask: Ask,
    /// The value that the command sets or compares.
    pub value: Option<i64>,
    pub ttl: Option<Micros>,
    /// The local for the reply.
    into: Option<usize>,
}

impl NamedCall {
    pub fn new(cx: &ClientCx, Instruction(lock, action): &Instruction) -> (NamedCall, Command) {
        let (key, eval) = (LockKeys::lock(*lock), |expr: &Expr| expr.eval(cx.locals()));
        let millis = |expr: &Expr| eval(expr).min(LONGEST_TTL_MS);
        let call = |name, ask, value, ms: Option<i64>| {
            let ttl = ms.map(|ms| Micros(ms.max(0).saturating_mul(1_000).cast_unsigned()));
            NamedCall { name, ask, value, ttl, into: None }
        };
        match action {
            Action::Set { value, only, ms } => {
                let (number, ms) = (eval(value), ms.as_ref().map(millis));
                let (name, only, renews) = match only {
                    Only::Always => ("SET", SetCondition::Always, cx.state.believes(*lock)),
                    Only::Absent if ms.is_some() => ("SET NX PX", SetCondition::Absent, false),
                    Only::Absent => ("SET NX", SetCondition::Absent, false),
                    Only::Equal(old) => (
                        "SET IFEQ",
                        SetCondition::Equal(Text::Number(eval(old))),
                        eval(old) == number,
                    ),
                };
                let (value, life) =
                    (Text::Number(number), ms.map_or(Lifetime::Forever, Lifetime::For));
                let set = SetCommand { key, value, only, life, reply: SetReply::Plain };
                let command = match ms {
                    Some(..=0) => Command::Malformed { refusal: Refusal::ExpireTime, writes: true },
                    _ => Command::Set(Box::new(set)),
                };
                (
                    call(name, if renews { Ask::Renew } else { Ask::Acquire }, Some(number), ms),
                    command,
                )
            }
            Action::Get(place) => {
                let call = call("GET", Ask::Holder, None, None);
                (NamedCall { into: Some(*place), ..call }, Command::Get(key))
            }
            Action::Delete => (call("DEL", Ask::Release, None, None), Command::Del(vec![key])),
            Action::DeleteIf(value) => {
                let command = Command::DelIf(key, SetCondition::Equal(Text::Number(eval(value))));
                (call("DELEX IFEQ", Ask::Release, Some(eval(value)), None), command)
            }
            Action::Expire(ms) => {
                let (life, only) = (Lifetime::For(millis(ms)), Bounds::default());
                (
                    call("PEXPIRE", Ask::Renew, None, Some(millis(ms))),
                    Command::Expire { key, life, only },
                )
            }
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
        match (self.ask, reply) {
            (ask, Reply::Error(_)) => cx.answer(task, lock, ask, Outcome::Rejected),
            (Ask::Holder, _) => self.looked(cx, (task, lock), reply, own),
            (Ask::Renew, Reply::Nil | Reply::Number(0)) => cx.refused(task, lock, Ask::Renew),
            (ask, Reply::Nil | Reply::Number(0)) => cx.answer(task, lock, ask, Outcome::Refused),
            // The task was stopped, so no client code consumes the grant.
            (Ask::Acquire, _) if !cx.waits(task) => {
                cx.answer(task, lock, Ask::Acquire, Outcome::Closed)
            }
            (Ask::Acquire, _) => {
                let (mode, token) = (Mode::Exclusive, self.value.map(Token));
                // Setting the holder's value once more makes no new holder.
                let grant =
                    new_grant(cx, lock).unwrap_or_else(|| cx.assume_grant(lock, mode, token));
                cx.acquired((task, lock), mode, grant, token, deadline);
            }
            (Ask::Renew, _) => {
                cx.note(Testimony::Answer(lock, Ask::Renew, Outcome::Ok));
                if self.value.is_some() && !cx.state.believes(lock) {
                    adopt(cx, (task, lock), self.value);
                }
                cx.extend(lock, deadline);
                cx.finish(task, Outcome::Ok);
            }
            (ask, _) => cx.answer(task, lock, ask, Outcome::Ok),
        }
    }

    /// The program learns whether the key exists. The judge learns whether it is the client's own.
    fn looked(
        self,
        cx: &mut ClientCx,
        (task, lock): (usize, LockId),
        reply: &Reply,
        own: Option<i64>,
    ) {
        let found = if let Reply::Bulk(text) = reply { text.number() } else { None };
        if found.is_some() && found == own {
            cx.note(Testimony::Answer(lock, Ask::Holder, Outcome::Ok));
            adopt(cx, (task, lock), own);
        } else {
            cx.note(Testimony::Answer(lock, Ask::Holder, Outcome::Refused));
            cx.doubt(lock, BeliefEnd::Refused);
        }
        if let Some(place) = self.into.filter(|_| cx.waits(task)) {
            cx.set_local(place, found.unwrap_or(0));
        }
        cx.finish(task, if found.is_some() { Outcome::Ok } else { Outcome::Refused });
    }
}

/// The client's latest grant, unless the client has consumed it already.
fn new_grant(cx: &mut ClientCx, lock: LockId) -> Option<Grant> {
    let (me, last) = (cx.me(), cx.state.last_grant(lock));
    let grant = cx.observer::<RedisObserver>().grant_by(lock, me);
    grant.filter(|grant| last.is_none_or(|last| last.0 < grant.0))
}

/// A client whose `SET` went unanswered finds its own value in the key.
fn adopt(cx: &mut ClientCx, (task, lock): (usize, LockId), value: Option<i64>) {
    if let Some(grant) = new_grant(cx, lock).filter(|_| cx.waits(task)) {
        cx.believe((task, lock), Mode::Exclusive, grant, value.map(Token), None);
    }
}
