//! Runs the commands that a program sends to Redlock's nodes. The program counts, checks the time
//! and cleans up, so only its `locked` line makes it a holder.

use std::rc::Rc;

use super::events::{NO_NODE, VOTES};
use super::instruction::{Instruction, spell};
use super::named_calls::{NamedCall, number_in};
use super::observer::RedisObserver;
use super::protocol::Reply;
use super::redlock::quorum;
use super::redlock_words::NodeCommand;
use crate::judge::{Ask, Grant, LockId, OwnEvent, Testimony, Token};
use crate::sim::{ClockKind, ConnId, Flow, Micros, Outcome, ProcId, Waiting};
use crate::systems::{Body, ClientCx, Fact, Requests, WorkRole, asks};

/// A command that waits for its nodes.
#[derive(Clone, Debug)]
struct Call {
    /// The number of its first request.
    id: u64,
    task: usize,
    lock: LockId,
    ask: Option<Ask>,
    is_to_all: bool,
    sent: Micros,
    into: Option<usize>,
    /// For each node that it goes to, the outcome and the reply as a number.
    answers: Vec<Option<(Outcome, i64)>>,
}

/// A request to one node.
#[derive(Clone, Copy, Debug)]
struct Leg {
    named: NamedCall,
    call: u64,
    index: usize,
    node: ProcId,
    conn: Option<ConnId>,
}

/// One attempt at a lock: all requests for it until a node is asked again, or until the clean-up.
#[derive(Clone, Debug)]
struct Attempt {
    lock: LockId,
    asked: Vec<ProcId>,
    /// The client's latest grant from before.
    earlier: Option<Grant>,
    /// The judge has not heard how it has ended.
    is_open: bool,
    votes: Vec<Option<bool>>,
}

impl Attempt {
    fn lacks_quorum(&self) -> bool {
        let yes = self.votes.iter().filter(|vote| **vote == Some(true)).count();
        !self.votes.is_empty() && yes < quorum(self.votes.len())
    }
}

/// What the library keeps for such a program.
#[derive(Clone, Default, Debug)]
pub(super) struct NodeCommands {
    calls: Vec<Call>,
    legs: Requests<Leg>,
    attempts: Vec<Attempt>,
    /// The votes of an attempt without a quorum, from its clean-up until the next attempt.
    lost_vote: Option<Vec<Option<bool>>>,
}

impl NodeCommands {
    pub fn send(
        &mut self,
        cx: &mut ClientCx,
        (task, role): (usize, &WorkRole),
        command: &NodeCommand,
        (masters, patience): (&[ProcId], Micros),
    ) -> Flow {
        let nodes = addressed(cx, command, masters);
        let (Some(nodes), Some(instruction)) = (nodes, command.single.get::<Rc<Instruction>>())
        else {
            return Flow::Done(Outcome::Rejected);
        };
        let ((named, request), into) = (NamedCall::new(cx, instruction, role), command.into);
        let (lock, is_to_all) = (instruction.lock.unwrap_or(LockId(0)), command.node.is_none());
        cx.observer::<RedisObserver>().note_use(lock, role);
        let ask = named.ask.filter(|ask| self.is_news(cx, (task, lock), *ask, nodes));
        let mut note = ask.and_then(|ask| asks(lock, ask, true, Some(patience)));
        let (id, request) = (cx.state.last_request() + 1, Rc::new(request));
        for (index, node) in nodes.iter().copied().enumerate() {
            let number = cx.state.request();
            let body = Body::new(named.name, number, request.clone());
            cx.ask(node, body.with_token(named.value.map(Token)).spelled(spell), note.take());
            let leg = Leg { named, call: id, index, node, conn: cx.connection(node) };
            self.legs.add(cx, number, Some(patience), leg);
        }
        let (sent, answers) = (cx.now(), vec![None; nodes.len()]);
        self.calls.push(Call { id, task, lock, ask, is_to_all, sent, into, answers });
        let until = Some(cx.clock(ClockKind::Mono).plus(patience));
        Flow::Wait(Waiting { verb: ask.map_or(named.name, Ask::kind), on: nodes[0], until })
    }

    /// Whether the judge hears of a request. A loop over the nodes is one attempt, or one release.
    fn is_news(
        &mut self,
        cx: &mut ClientCx,
        (task, lock): (usize, LockId),
        ask: Ask,
        nodes: &[ProcId],
    ) -> bool {
        let place = self.attempts.iter().position(|attempt| attempt.lock == lock);
        let is_further = |attempt: &Attempt| nodes.iter().all(|node| !attempt.asked.contains(node));
        match (ask, place) {
            (Ask::Acquire, Some(place)) if is_further(&self.attempts[place]) => {
                self.attempts[place].asked.extend(nodes);
                return false;
            }
            (Ask::Acquire | Ask::Release, _) => {}
            _ => return ask == Ask::Renew && nodes.len() > 1,
        }
        let ended = place.map(|place| self.attempts.remove(place));
        if ended.as_ref().is_some_and(|attempt| attempt.is_open) {
            cx.note(Testimony::Answer(lock, Ask::Acquire, Outcome::Refused));
        }
        let lost = ended.filter(|attempt| ask == Ask::Release && attempt.lacks_quorum());
        self.lost_vote = lost.map(|attempt| attempt.votes);
        if ask == Ask::Release {
            cx.release(task, lock);
            return place.is_some() || nodes.len() > 1;
        }
        let me = cx.me();
        let earlier = cx.observer::<RedisObserver>().grant_by(lock, me);
        let (asked, votes) = (nodes.to_vec(), Vec::new());
        self.attempts.push(Attempt { lock, asked, earlier, is_open: true, votes });
        true
    }

    pub fn on_reply(&mut self, cx: &mut ClientCx, request: u64, reply: &Reply) {
        if let Some(leg) = self.legs.take(cx, request) {
            self.hear(cx, leg, (leg.named.outcome(reply), number_in(reply)));
        }
    }

    pub fn on_timer(&mut self, cx: &mut ClientCx, request: u64) {
        if let Some(leg) = self.legs.take(cx, request) {
            cx.hang_up(leg.node, leg.conn);
            self.hear(cx, leg, (Outcome::Timeout, 0));
        }
    }

    pub fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, gone: ConnId) {
        for leg in self.legs.take_where(cx, |leg| leg.node == peer && leg.conn <= Some(gone)) {
            self.hear(cx, leg, (Outcome::Closed, 0));
        }
    }

    fn hear(&mut self, cx: &mut ClientCx, leg: Leg, answer: (Outcome, i64)) {
        let Some(place) = self.calls.iter().position(|call| call.id == leg.call) else { return };
        let call = &mut self.calls[place];
        call.answers[leg.index] = Some(answer);
        if call.is_to_all && call.ask == Some(Ask::Acquire) {
            let vote = |own: &Option<(Outcome, i64)>| {
                own.filter(|own| !own.0.unknown()).map(|own| own.0 == Outcome::Ok)
            };
            for attempt in self.attempts.iter_mut().filter(|own| own.lock == call.lock) {
                attempt.votes = call.answers.iter().map(vote).collect();
            }
        }
        if call.answers.iter().all(Option::is_some) {
            let call = self.calls.remove(place);
            self.conclude(cx, &call);
        }
    }

    fn conclude(&mut self, cx: &mut ClientCx, call: &Call) {
        let (lock, answers) = (call.lock, Vec::from_iter(call.answers.iter().flatten().copied()));
        let count = |outcome| answers.iter().filter(|answer| answer.0 == outcome).count();
        let yes = count(Outcome::Ok);
        let best = [Outcome::Ok, Outcome::Refused, Outcome::Rejected];
        let outcome = best.into_iter().find(|own| count(*own) > 0).unwrap_or(answers[0].0);
        if let Some(place) = call.into.filter(|_| cx.waits(call.task)) {
            cx.set_local(place, if call.is_to_all { yes as i64 } else { answers[0].1 });
        }
        match call.ask {
            Some(ask @ (Ask::Acquire | Ask::Renew)) if call.is_to_all => {
                let (value, span) = (Some(yes as i64), Some(cx.now().since(call.sent)));
                cx.note(Testimony::Own(OwnEvent {
                    lock: Some(lock),
                    value,
                    span,
                    ..VOTES.event()
                }));
                let has_quorum = yes >= quorum(answers.len());
                let said = if has_quorum { Outcome::Ok } else { Outcome::Refused };
                if ask == Ask::Renew || self.close(lock) {
                    cx.note(Testimony::Answer(lock, ask, said));
                }
            }
            Some(Ask::Release) => _ = cx.note(Testimony::Answer(lock, Ask::Release, Outcome::Ok)),
            _ => {}
        }
        cx.finish(call.task, outcome);
    }

    /// Returns whether the attempt was still open.
    fn close(&mut self, lock: LockId) -> bool {
        let attempt = self.attempts.iter_mut().find(|attempt| attempt.lock == lock);
        attempt.is_some_and(|attempt| std::mem::take(&mut attempt.is_open))
    }

    /// The grant that the latest attempt has earned, if a majority of the nodes has had its key.
    pub fn grant(&mut self, cx: &mut ClientCx, lock: LockId) -> Option<(Grant, Option<Token>)> {
        let earlier = self.attempts.iter().find(|attempt| attempt.lock == lock)?.earlier;
        if self.close(lock) {
            cx.note(Testimony::Answer(lock, Ask::Acquire, Outcome::Ok));
        }
        let me = cx.me();
        let observer = cx.observer::<RedisObserver>();
        let grant = observer.grant_by(lock, me).filter(|grant| Some(*grant) != earlier)?;
        Some((grant, observer.value_of(lock, grant).map(Token)))
    }

    pub fn task_of(&self, request: u64) -> Option<usize> {
        let id = self.legs.get(request)?.call;
        self.calls.iter().find(|call| call.id == id).map(|call| call.task)
    }

    pub fn facts(&self) -> impl Iterator<Item = Fact> + '_ {
        let lost =
            self.lost_vote.clone().map(|answers| Fact::Ticks { label: "last replies", answers });
        let current =
            self.attempts.iter().filter(|attempt| !attempt.votes.is_empty()).map(|attempt| {
                let label = if attempt.is_open { "replies so far" } else { "last replies" };
                Fact::Ticks { label, answers: attempt.votes.clone() }
            });
        current.chain(lost)
    }
}

/// The nodes that get a command. A number that no node has is reported, because it costs a vote.
fn addressed<'m>(
    cx: &mut ClientCx,
    command: &NodeCommand,
    masters: &'m [ProcId],
) -> Option<&'m [ProcId]> {
    let Some(number) = command.node.as_ref().map(|number| number.eval(cx.locals())) else {
        return Some(masters);
    };
    let node = usize::try_from(number).ok().and_then(|number| masters.get(number.checked_sub(1)?));
    if node.is_none() {
        let text = Some(format!("1 to {}", masters.len()).into());
        cx.note(Testimony::Own(OwnEvent { value: Some(number), text, ..NO_NODE.event() }));
    }
    node.map(std::slice::from_ref)
}
