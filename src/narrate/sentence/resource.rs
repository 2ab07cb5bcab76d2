//! Sentences for reads, writes and claims, and for the resource that accepts or rejects them.

use lockscope_core::judge::{
    BeliefEnd, Interval, IntervalKind, Operation, Rejection, Testimony, Token, Unmet,
};
use lockscope_core::sim::{EventId, Outcome};
use lockscope_core::systems::Check;

use super::client::UNKNOWN;
use crate::format::named_token;
use crate::narrator::Narrator;

impl Narrator<'_> {
    pub(super) fn at_resource(&self, id: EventId, me: &str, note: &Testimony) -> String {
        match note {
            Testimony::Read(op) => {
                let token = match self.run.read_token(self.run.record.event(id)) {
                    // Beside a program's own tokens, that of the lock needs its own name.
                    Some(token) if self.run.names().fences => {
                        format!(" with {}", named_token(self.run, Some(op), token))
                    }
                    Some(token) => format!(" with token {}", self.figure(token)),
                    None => String::new(),
                };
                format!("{me} sends a request to read {}{token}.", self.cell(op))
            }
            Testimony::Write(op, write) => self.sends_write(id, me, op, write.value),
            Testimony::Claim(op) => {
                let token = op.token.map_or_else(
                    || "without a token".into(),
                    |t| format!("with token {}", self.figure(t)),
                );
                format!("{me} claims the data {token}.")
            }
            Testimony::Mark(op) => self.marked(id, me, op),
            Testimony::Admit(op, write, _) => {
                let write = self.write(op, write, false);
                format!("{me} approves {write} but has not applied it yet.")
            }
            Testimony::Forward(op, write) => {
                let whose = self.whose(op.section.client);
                let what = match write {
                    Some((write, _)) => self.write(op, write, false),
                    None if op.claims => format!("{whose} claim"),
                    None => format!("{whose} read of {}", self.cell(op)),
                };
                format!("{me} forwards {what}.")
            }
            Testimony::Void(op, write, _) if self.run.names().is_in_database(op.cell) => {
                let write = self.write(op, write, false);
                format!("{me} discards {write} because it was not committed.")
            }
            Testimony::Void(op, write, _) => {
                let write = self.write(op, write, false);
                format!("{me} loses {write} before it is applied.")
            }
            Testimony::Inquire(_, token) => {
                let token = self.figure(*token);
                format!("{me} asks {} whether token {token} belongs to the holder.", self.service())
            }
            Testimony::Serve(op, _, value) => self.serves(id, me, op, *value),
            Testimony::Learn(served) => match self.note(*served) {
                Some(Testimony::Serve(op, _, value)) => {
                    format!("{me} reads {}.", self.assignment(op, *value))
                }
                _ => format!("{me} receives the result of its read."),
            },
            Testimony::Accept(op, write, ..) => {
                format!("{me} accepts {}.", self.write(op, write, self.is_stale(id)))
            }
            Testimony::Reject(op, write, why) => {
                self.reject(id, me, op, write.map(|w| w.0.value), *why)
            }
            Testimony::Told(_, outcome, _) => self.told(id, me, *outcome),
            Testimony::Hand(_, token, why) => self.handed(id, me, *token, *why),
            _ => format!("{me} does something."),
        }
    }

    fn serves(&self, id: EventId, me: &str, op: &Operation, value: i64) -> String {
        let who = self.name(op.section.client);
        let returns = format!("{me} returns {} to {who}.", self.assignment(op, value));
        let is_assumed = op.grant.is_some_and(|grant| self.is_only_assumed(grant));
        if is_assumed && !self.holds_at(op.section.client, op.lock, id) {
            format!("{returns} {who} is not the holder.")
        } else {
            returns
        }
    }

    /// Describes the sending of a write: its token, and whether the client's belief has ended.
    fn sends_write(&self, id: EventId, me: &str, op: &Operation, value: i64) -> String {
        let token = match op.token {
            Some(token) => format!(" with {} {}", self.number_word(op), self.figure(token)),
            None if self.expects_token(op, id) => " without a token".into(),
            None => String::new(),
        };
        let lock = self.lock(op.lock);
        let but = match self.lost_before(op, id) {
            None => String::new(),
            Some(BeliefEnd::Released) => format!(", although it has released {lock}"),
            // The client's own sentence must not reveal whether the client is right.
            Some(_) => format!(", although it no longer thinks it holds {lock}"),
        };
        let word = self.word(id);
        let a = if word.starts_with(['a', 'e', 'i', 'o', 'u']) { "an" } else { "a" };
        format!("{me} sends {a} {word} ({}){token}{but}.", self.assignment(op, value))
    }

    /// Whether a missing token is worth a mention: the resource checks writes, or the lock lives
    /// in another service than the data.
    fn expects_token(&self, op: &Operation, id: EventId) -> bool {
        self.run.check(id) != Check::None
            || self.uses_locks() && !self.run.names().is_in_database(op.cell)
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
        let stale = if self.is_stale(id) { "stale " } else { "" };
        let what = match value {
            Some(value) => format!("{stale}write ({})", self.assignment(op, value)),
            None if op.claims => "claim".into(),
            None => format!("read of {}", self.cell(op)),
        };
        format!("{me} rejects {whose} {what} because {reason}.")
    }

    /// Describes an accepted claim and its effect on the resource's check.
    fn marked(&self, id: EventId, me: &str, op: &Operation) -> String {
        let whose = self.whose(op.section.client);
        let check = self.run.check(id);
        if let Some(token) = op.token.filter(|_| check == Check::LastClaim) {
            let token = self.figure(token);
            return format!("{me} records {whose} claim and now accepts only token {token}.");
        }
        match op.token.filter(|_| op.fenced || check.keeps_mark() || check == Check::Gateway) {
            Some(token) => {
                let token = self.figure(token);
                format!("{me} records {whose} claim and now rejects any token below {token}.")
            }
            None => format!("{me} does not check tokens, so {whose} claim has no effect."),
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
        let record = &self.run.record;
        let mut decisions =
            answer.into_iter().flat_map(|reply| record.event(record.sending(reply)).causes.iter());
        let is_claim =
            decisions.any(|cause| matches!(record.event(cause).note(), Some(Testimony::Mark(_))));
        match outcome {
            _ if is_claim => format!("{me} learns that its claim was accepted."),
            Outcome::Ok => format!("{me} learns that its write was accepted."),
            Outcome::Rejected => format!("{me} learns that its request was rejected."),
            Outcome::Timeout => format!("{me} times out waiting for a reply. {UNKNOWN}"),
            Outcome::Closed => format!("{me} is disconnected before it gets a reply. {UNKNOWN}"),
            Outcome::Refused | Outcome::Lost => format!("{me} gets no reply to its request."),
        }
    }

    /// Describes a resource's decision on a token sent by hand.
    fn handed(&self, id: EventId, me: &str, token: Token, why: Option<Rejection>) -> String {
        let reason = match why {
            None if matches!(self.run.check(id), Check::None | Check::Gateway) => {
                "it does not check tokens".into()
            }
            None => "it has not seen a higher token".into(),
            Some(Rejection::Lower(highest)) => {
                format!("it has already seen token {}", self.figure(highest))
            }
            Some(Rejection::Again(_)) => "the token has already been used".into(),
            Some(Rejection::Unclaimed) => "no client has claimed the data with that token".into(),
            Some(Rejection::NotHolder) => "the sender does not hold the lock".into(),
            Some(_) => "the sender has not read the data first".into(),
        };
        let does = if why.is_some() { "rejects" } else { "accepts" };
        format!("{me} {does} token {} (sent by hand) because {reason}.", self.figure(token))
    }

    /// Why a resource rejects an operation: `token 41 is lower than token 42`.
    pub fn reason(&self, op: &Operation, why: Rejection) -> String {
        let cell = self.cell(op);
        let token = op.token.map_or_else(|| "0".into(), |t| self.figure(t));
        match why {
            Rejection::Lower(highest) => {
                let whose = self.mark_of_another(op, highest);
                format!("token {token} is lower than token {}{whose}", self.figure(highest))
            }
            Rejection::Again(_) => format!("token {token} was already used"),
            Rejection::Version | Rejection::Unmet(Unmet::Version) => {
                format!("{cell} changed after {} read it", self.name(op.section.client))
            }
            Rejection::Unread => {
                format!("{} did not read {cell} first", self.name(op.section.client))
            }
            Rejection::Missing => "the request came without a token".into(),
            Rejection::Unclaimed => format!("token {token} did not match the current claim"),
            Rejection::NotHolder => {
                format!("{} did not confirm token {token} as the holder's token", self.service())
            }
            Rejection::NoSession => format!("{} session had ended", self.whose(op.section.client)),
            Rejection::Unasked => format!("{} did not reply", self.service()),
            Rejection::Unmet(Unmet::Fresh) => format!("{cell} already existed"),
            Rejection::Unmet(Unmet::Cells) => "the write's condition failed".into(),
        }
    }

    /// ` from the lock “a”`, if the resource's high-water mark came from another lock.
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
        other.map_or_else(String::new, |lock| format!(" from {}", self.lock(lock)))
    }

    /// Why the client's belief ended before it sent an operation.
    fn lost_before(&self, op: &Operation, sent: EventId) -> Option<BeliefEnd> {
        let is_own = |i: &&Interval| {
            i.kind == IntervalKind::Belief
                && (i.lock, i.client) == (op.lock, op.section.client)
                && i.began < sent
        };
        let grant = op.grant?;
        if self.open_at(IntervalKind::Belief, sent).any(|i| is_own(&i) && i.ended != Some(sent)) {
            return None;
        }
        let last =
            self.intervals_between(grant, sent).iter().rfind(|i| i.grant == grant && is_own(i));
        let note = self.run.record.event(last?.ended?).note();
        let Some(Testimony::Doubt(_, why)) = note else { return None };
        Some(*why)
    }
}
