//! Sentences for reads, writes and claims, and for the resource that accepts or rejects them.

use super::client::UNKNOWN;
use crate::judge::{
    BeliefEnd, Interval, IntervalKind, Operation, Rejection, Testimony, Token, Unmet,
};
use crate::narrate::format::one_line;
use crate::narrate::narrator::Narrator;
use crate::sim::{EventId, Outcome};

impl Narrator<'_> {
    pub(super) fn at_resource(&self, id: EventId, me: &str, note: &Testimony) -> String {
        let names = self.run.names();
        let cell = |op: &Operation| one_line(names.cell(op.cell));
        match note {
            Testimony::Read(op) => match self.run.read_token(self.run.record.event(id)) {
                Some(token) => {
                    let token = self.figure(token);
                    format!("{me} sends a read of {} with token {token}.", cell(op))
                }
                None => format!("{me} sends a read of {}.", cell(op)),
            },
            Testimony::Write(op, write) => self.sends_write(id, me, op, write.value),
            Testimony::Claim(op) => {
                let token = op
                    .token
                    .map_or_else(|| "no token".into(), |t| format!("token {}", self.figure(t)));
                format!("{me} claims the resource for itself, with {token}.")
            }
            Testimony::Mark(op) => self.marked(id, me, op),
            Testimony::Admit(op, write, _) => {
                let write = self.write(op, write, false);
                format!("{me} has checked {write} and lets it pass. It is not written yet.")
            }
            Testimony::Forward(op, write) => {
                let whose = self.whose(op.section.client);
                let what = match write {
                    Some((write, _)) => self.write(op, write, false),
                    None if op.claims => format!("{whose} claim"),
                    None => format!("{whose} read of {}", cell(op)),
                };
                format!("{me} passes {what} on.")
            }
            Testimony::Void(op, write, _) => {
                let write = self.write(op, write, false);
                format!("{me} forgets {write}: it had come, and was not written.")
            }
            Testimony::Inquire(_, token) => {
                let token = self.figure(*token);
                format!("{me} asks {} whether token {token} is the holder's.", self.service())
            }
            Testimony::Serve(op, _, value) => {
                let whose = self.whose(op.section.client);
                format!("{me} answers {whose} read: {}.", self.assignment(op, *value))
            }
            Testimony::Learn(served) => {
                let served = self.run.record.events.get(served.0 as usize).and_then(|e| e.note());
                match served {
                    Some(Testimony::Serve(op, _, value)) => {
                        format!("{me} reads {}.", self.assignment(op, *value))
                    }
                    _ => format!("{me} consumes what it read."),
                }
            }
            Testimony::Accept(op, write, ..) => {
                format!("{me} accepts {}.", self.write(op, write, self.is_late(id)))
            }
            Testimony::Reject(op, write, why) => {
                self.reject(id, me, op, write.map(|w| w.0.value), *why)
            }
            Testimony::Told(_, outcome) => self.told(id, me, *outcome),
            Testimony::Hand(_, token, why) => self.handed(id, me, *token, *why),
            _ => format!("{me} does something."),
        }
    }

    /// Describes the sending of a write: its token, and whether the client's belief has ended.
    fn sends_write(&self, id: EventId, me: &str, op: &Operation, value: i64) -> String {
        let token = match op.token {
            Some(token) => format!("with {} {}", self.number_word(), self.figure(token)),
            None => "without a token".into(),
        };
        let lock = self.lock(op.lock);
        let but = match self.lost_before(op, id) {
            None => String::new(),
            Some((BeliefEnd::Released, _)) => format!(", although it has released {lock}"),
            // The client's own sentence must not reveal whether the client is right.
            Some(_) => format!(", although it no longer believes that it holds {lock}"),
        };
        format!("{me} sends {} {} {token}{but}.", self.word(id), self.assignment(op, value))
    }

    fn reject(
        &self,
        id: EventId,
        me: &str,
        op: &Operation,
        value: Option<i64>,
        why: Rejection,
    ) -> String {
        let (whose, reason) = (self.whose(op.section.client), self.reason(op, why));
        let late = match self.is_late(id) {
            true => format!("{} ", self.overtaken(op)),
            false => String::new(),
        };
        match value {
            Some(value) => {
                format!(
                    "{me} rejects {whose} {late}write {}: {reason}.",
                    self.assignment(op, value)
                )
            }
            None if op.claims => format!("{me} rejects {whose} claim: {reason}."),
            None => {
                let cell = one_line(self.run.names().cell(op.cell));
                format!("{me} rejects {whose} read of {cell}: {reason}.")
            }
        }
    }

    /// Describes an accepted claim and its effect on the resource's check.
    fn marked(&self, id: EventId, me: &str, op: &Operation) -> String {
        let whose = self.whose(op.section.client);
        let keeps = self.setting("resource.check", id);
        if let Some(token) = op.token.filter(|_| keeps == "last-claim") {
            let token = self.figure(token);
            return format!("{me} takes {whose} claim: from here on only token {token} is let in.");
        }
        match op
            .token
            .filter(|_| keeps.starts_with("token") || keeps == "claim" || keeps == "gateway")
        {
            Some(token) => {
                let token = self.figure(token);
                format!("{me} takes {whose} claim: whatever is lower than {token} is refused.")
            }
            None => format!(
                "{me} takes {whose} claim, and does nothing with it: it compares no tokens."
            ),
        }
    }

    /// The name of an event's message: `write`, `insert`.
    fn word(&self, id: EventId) -> &'static str {
        let message = self.run.record.event(id).message();
        message.map_or("write", |m| self.run.record.message(m).body.name)
    }

    /// Describes a client learning the outcome of a write or a claim.
    fn told(&self, id: EventId, me: &str, outcome: Outcome) -> String {
        let cause = self.run.record.event(id).causes.iter().next();
        let answer = cause.and_then(|c| self.run.record.event(c).message());
        let claim = answer.is_some_and(|m| self.run.record.message(m).body.name == "claimed");
        if claim {
            return format!("{me} learns that its claim was taken.");
        }
        told(me, outcome)
    }

    /// Describes a resource's decision on a token sent by hand.
    fn handed(&self, id: EventId, me: &str, token: Token, why: Option<Rejection>) -> String {
        let token = self.figure(token);
        let by_hand = format!("token {token}, sent by hand");
        match why {
            None if matches!(&*self.setting("resource.check", id), "none" | "gateway") => {
                format!("{me} lets {by_hand}, pass: it compares nothing.")
            }
            None => format!("{me} lets {by_hand}, pass. It has seen nothing higher."),
            Some(Rejection::Lower(highest)) => {
                format!("{me} rejects {by_hand}: it is lower than {}.", self.figure(highest))
            }
            Some(Rejection::Again(_)) => format!("{me} rejects {by_hand}: it was used before."),
            Some(Rejection::Unclaimed) => {
                format!("{me} rejects {by_hand}: nobody has claimed with it.")
            }
            Some(Rejection::NotHolder) => {
                format!("{me} rejects {by_hand}: nobody was granted a lock for it.")
            }
            Some(_) => format!("{me} rejects {by_hand}: whoever sends it has read nothing."),
        }
    }

    /// Why a resource refuses: `token 41 is lower than 42`.
    pub fn reason(&self, op: &Operation, why: Rejection) -> String {
        let cell = one_line(self.run.names().cell(op.cell));
        let token = op.token.map_or_else(|| "0".into(), |t| self.figure(t));
        match why {
            Rejection::Lower(highest) => {
                let whose = self.mark_of_another(op, highest);
                format!("token {token} is lower than {}{whose}", self.figure(highest))
            }
            Rejection::Again(_) => format!("token {token} was used before"),
            Rejection::Version | Rejection::Unmet(Unmet::Version) => {
                format!("{cell} has changed since its client read it")
            }
            Rejection::Unread => format!("its client has not read {cell}"),
            Rejection::Missing => "it carries no token".into(),
            Rejection::Unclaimed => format!("no claim with token {token} stands"),
            Rejection::NotHolder => {
                format!("{} says that token {token} holds nothing", self.service())
            }
            Rejection::Unasked => format!("{} does not answer", self.service()),
            Rejection::Unmet(Unmet::Fresh) => format!("{cell} was written before"),
            Rejection::Unmet(Unmet::Cells) => "its condition does not hold".into(),
        }
    }

    /// `, a token of the lock a`, if the resource's high-water mark came from another lock.
    fn mark_of_another(&self, op: &Operation, mark: Token) -> String {
        let mut other = None;
        for event in self.events {
            // Events after the rejection cannot have set the mark.
            if matches!(
                event.note(),
                Some(Testimony::Reject(of, _, Rejection::Lower(than)))
                    if of.section == op.section && *than == mark
            ) {
                break;
            }
            let (Some(Testimony::Accept(of, ..) | Testimony::Serve(of, ..))
            | Some(Testimony::Admit(of, ..) | Testimony::Mark(of))) = event.note()
            else {
                continue;
            };
            if of.token == Some(mark) {
                if of.lock == op.lock {
                    return String::new();
                }
                other = Some(of.lock);
            }
        }
        other.map_or_else(String::new, |lock| format!(", a token of {}", self.lock(lock)))
    }

    /// Why the client's belief ended before it sent an operation, and whether its grant had ended
    /// too.
    pub fn lost_before(&self, op: &Operation, sent: EventId) -> Option<(BeliefEnd, bool)> {
        let beliefs = self.judged.intervals.iter().filter(|i| {
            i.kind == IntervalKind::Belief && i.lock == op.lock && i.client == op.section.client
        });
        let mut last: Option<&Interval> = None;
        for belief in beliefs.filter(|i| i.began < sent) {
            if belief.ended.is_none_or(|end| end > sent) {
                return None;
            }
            if Some(belief.grant) == op.grant {
                last = Some(belief);
            }
        }
        let note = self.run.record.event(last?.ended?).note();
        let Some(Testimony::Doubt(_, why)) = note else { return None };
        let truth = self.interval(IntervalKind::Truth, op.grant?)?;
        Some((*why, truth.ended.is_some_and(|end| end < sent)))
    }
}

fn told(me: &str, outcome: Outcome) -> String {
    match outcome {
        Outcome::Ok => format!("{me} learns that its write was accepted."),
        Outcome::Rejected => format!("{me} learns that it was rejected."),
        Outcome::Timeout => format!("{me} waits no longer for the resource's answer. {UNKNOWN}"),
        Outcome::Closed => {
            format!(
                "{me} loses the connection on which it awaited the resource's answer. {UNKNOWN}"
            )
        }
        Outcome::Refused | Outcome::Lost => format!("{me} gets no answer from the resource."),
    }
}
