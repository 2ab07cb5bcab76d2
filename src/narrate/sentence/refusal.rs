//! Sentences for lock requests that are refused, queued or unanswered.

use super::client::{UNKNOWN, queued};
use crate::judge::{Ask, Interval, IntervalKind, LockId, Reason, Testimony, TruthEnd};
use crate::narrate::format::{capital, moment, span};
use crate::narrate::narrator::Narrator;
use crate::narrate::why_not::{Missing, waits};
use crate::run::{NodeKind, why as causes};
use crate::sim::{EventId, Micros, Outcome, ProcId, What, World};
use crate::systems::{Fact, Locks};

impl Narrator<'_> {
    /// `Lock service refuses the lock to Client B: Client A holds it (generation 41).`
    pub fn refuse(
        &self,
        id: EventId,
        node: ProcId,
        (lock, client, ask): (LockId, ProcId, Ask),
        why: Reason,
    ) -> String {
        let (me, who, name) = (self.label(node), self.label(client), self.lock(lock));
        let whose = self.whose(client);
        match (ask, why) {
            (Ask::Renew, Reason::Extended(0)) => {
                format!("{who} does not ask for more time: its library extends no lock.")
            }
            (Ask::Renew, Reason::Extended(most)) => {
                let times = if most == 1 { "once".into() } else { format!("{most} times") };
                format!(
                    "{who} does not ask for more time: its library extends a lock {times}, no more."
                )
            }
            (_, Reason::Nothing) => {
                let what =
                    if ask == Ask::Renew { "asks for no more time" } else { "releases nothing" };
                match self.run.names().deployment.is_independent() {
                    true => format!("{who} {what}: it was granted nothing that its library takes."),
                    false => format!("{who} {what}: it has no place in the queue for {name}."),
                }
            }
            (Ask::Acquire, _) => {
                format!("{me} refuses {name} to {who}{}.", self.because(id, lock, client, why))
            }
            (Ask::Renew | Ask::Release, _) => {
                let what = if ask == Ask::Renew { "renewal" } else { "release" };
                let had = self.had(lock, client, id);
                let other = self.other_holder(lock, client, id).map_or_else(String::new, |i| {
                    format!(", and {} holds it{}", self.label(i.client), self.bracket(i.grant, id))
                });
                let why = match why {
                    Reason::Error(words) => words.trim_end_matches('.').to_string(),
                    // The client is cleaning up after an unanswered attempt.
                    _ if self.holds_at(client, lock, id) => {
                        format!("{who} has {name} by another request than this one")
                    }
                    _ if had => format!("{who} no longer holds {name}{other}"),
                    _ => format!("{who} was never granted {name}{other}"),
                };
                format!("{me} refuses {whose} {what}: {why}.")
            }
            (Ask::Token, _) => format!("{me} gives {who} no token for {name}."),
            (Ask::Holder, _) => format!("{me} tells {who} that another holds {name}, or nobody."),
            (Ask::Enter | Ask::List | Ask::Watch | Ask::WatchAll | Ask::Find, _) => {
                format!("{me} tells {who} nothing of the queue for {name}.")
            }
        }
    }

    /// The condition under which a refused lock would have been granted.
    pub fn would_be_granted(&self, id: EventId) -> Option<Missing> {
        let Testimony::Refuse(lock, client, _, why) = self.run.record.event(id).note()? else {
            return None;
        };
        let (decides, known) = (None, causes::known(self.run, id));
        if let Reason::Delay(until) = why {
            let words = format!("{}.", capital(&self.delayed(id, *until)));
            let expired =
                |e: &EventId| matches!(self.run.record.event(*e).note(), Some(Testimony::Free(..)));
            let because = known.into_iter().rfind(expired);
            return Some(Missing { words, because, decides });
        }
        let holders = self.holders(*lock, id);
        let other = holders.iter().find(|i| i.client != *client);
        let because = other.or(holders.first()).map(|i| i.began);
        let words = self.must_end(*lock, *client, id, None)?;
        Some(Missing { words, because, decides })
    }

    /// The unmet condition for a client that gave up after a refusal or while queued.
    pub fn gave_up(&self, id: EventId, lock: LockId) -> Option<Missing> {
        if let Some(refused) = causes::refused(self.run, id) {
            return self.would_be_granted(refused);
        }
        let because = self.holders(lock, id).first().map(|i| i.began);
        let closed = || self.closed(&self.run.world_at(id), lock, id);
        let words = self.must_end(lock, self.run.record.event(id).node, id, None);
        Some(Missing { words: words.or_else(closed)?, because, decides: None })
    }

    /// `Nobody is granted it before …`, during a lock delay.
    pub fn closed(&self, world: &World<Locks>, lock: LockId, last: EventId) -> Option<String> {
        let until = self.closed_until(world, lock)?;
        Some(format!("{}.", capital(&self.delayed(last, Some(until)))))
    }

    /// The end of the lock delay, according to the service's facts.
    fn closed_until(&self, world: &World<Locks>, lock: LockId) -> Option<Micros> {
        let services = self.run.names().of_kind(NodeKind::Service);
        services.flat_map(|service| world.facts(service)).find_map(|fact| match fact {
            Fact::Closed { lock: of, until } if of == lock => Some(until),
            _ => None,
        })
    }

    /// ` Lock service has not heard that …`, appended to a grant for a client that stopped waiting.
    pub fn waits_there(&self, id: EventId, lock: LockId, client: ProcId) -> String {
        let mut own = self.events_to(id).filter(|e| e.node == client);
        let gone = own.find_map(|e| match (e.note(), &e.what) {
            (Some(Testimony::Ask { lock: of, ask: Ask::Acquire, .. }), _) if *of == lock => {
                Some(false)
            }
            (Some(Testimony::Answer(of, Ask::Acquire, _)), _) if *of == lock => Some(true),
            (_, What::Crash(_) | What::End(0)) => Some(true),
            _ => None,
        });
        let service = self.label(self.run.record.event(id).node);
        match gone {
            Some(true) => format!(" {service} has not heard that nobody waits there any more."),
            _ => String::new(),
        }
    }

    /// The "Why not?" text for the first stalled client that is waiting now. Example: `. Client A
    /// (generation 41) holds the lock: …`.
    pub fn what_keeps(&self) -> String {
        let Some(last) = (self.events.len() as u32).checked_sub(1) else { return String::new() };
        let world = self.run.world_at(EventId(last));
        let missing = self.judged.stalled.iter().find_map(|s| waits(self.run, &world, s.0));
        missing.map_or_else(String::new, |m| format!(". {}", m.words.trim_end_matches('.')))
    }

    /// `; but Client B waited for 14 s …`: the longest wait caused by the lock delay after an
    /// expiry.
    pub fn delay(&self) -> String {
        let intervals = self.judged.intervals.iter();
        let truths: Vec<&Interval> = intervals.filter(|i| i.kind == IntervalKind::Truth).collect();
        let waits = truths.iter().filter_map(|next| {
            let before = truths.iter().filter(|i| i.lock == next.lock && i.to <= next.from);
            let last = before.filter(|i| i.began < next.began).max_by_key(|i| i.to)?;
            let ended = self.run.record.event(last.ended?).note();
            let expired = matches!(ended, Some(Testimony::Free(_, TruthEnd::Expired(_))));
            let delay = self.setting("lock.delay", last.ended?);
            let asked = self.events_to(next.began).filter(|e| e.node == next.client);
            let asked = asked.filter_map(|e| match e.note() {
                Some(Testimony::Ask { lock, ask: Ask::Acquire, first: true, .. }) => {
                    (*lock == next.lock).then_some(e.at)
                }
                _ => None,
            });
            let waited = next.from.since(asked.take(1).next()?.max(last.to));
            // The value is empty in systems without this setting.
            let delays = expired && !matches!(&*delay, "" | "0s") && waited > Micros::ZERO;
            delays.then_some((waited, next.client, delay))
        });
        waits.max_by_key(|wait| wait.0).map_or_else(String::new, |(waited, client, delay)| {
            let who = self.label(client);
            let waited = span(waited);
            format!(
                "; but {who} waited for {waited} because a lease had expired (lock.delay = {delay})"
            )
        })
    }

    /// Whether a client had been granted a lock before an event.
    fn had(&self, lock: LockId, client: ProcId, id: EventId) -> bool {
        let mut truths = self.judged.intervals.iter();
        truths.any(|i| {
            i.kind == IntervalKind::Truth && (i.lock, i.client) == (lock, client) && i.began < id
        })
    }

    /// The reason clause of a refusal: `: Client A holds it (generation 41)`.
    pub fn because(&self, id: EventId, lock: LockId, client: ProcId, why: Reason) -> String {
        match why {
            Reason::Delay(until) => format!(": {}", self.delayed(id, until)),
            Reason::Error(words) => format!(": {}", words.trim_end_matches('.')),
            _ => match (self.held_by_other(lock, client, id), why) {
                (told, _) if !told.is_empty() => told,
                // This server's record may differ from the truth.
                (_, Reason::Held(holder)) => format!(": {} has it there", self.label(holder)),
                _ => String::new(),
            },
        }
    }

    /// `nobody is granted it before 25.05 s, because a lease expired (lock.delay = 15s)`.
    fn delayed(&self, id: EventId, until: Option<Micros>) -> String {
        let until = match until {
            Some(until) => format!("before {}", moment(until)),
            None => "as long as the service’s clock stands still".into(),
        };
        let delay = self.setting("lock.delay", id);
        format!("nobody is granted it {until}, because a lease expired (lock.delay = {delay})")
    }

    /// Names the grant that blocks a client. Empty if there is none.
    fn held_by_other(&self, lock: LockId, client: ProcId, id: EventId) -> String {
        if let Some(i) = self.other_holder(lock, client, id) {
            return format!(": {} holds it{}", self.label(i.client), self.bracket(i.grant, id));
        }
        // A client that restarted or forgot its grant asks again, and that grant blocks it.
        let mut own = self.open_at(IntervalKind::Truth, id);
        let own = own.find(|i| (i.lock, i.client) == (lock, client) && i.began < id);
        own.map_or_else(String::new, |i| {
            let token = self.bracket(i.grant, id);
            format!(": what it was granted earlier{token} still stands")
        })
    }

    /// The sentence for the outcome of a client's request to the service.
    pub fn answer(
        &self,
        id: EventId,
        node: ProcId,
        lock_id: LockId,
        ask: Ask,
        outcome: Outcome,
    ) -> String {
        let (me, lock) = (&self.label(node), self.lock(lock_id));
        if ask == Ask::Acquire
            && let Some(ended) = self.without_a_lock(id, node, lock_id, outcome)
        {
            return ended;
        }
        let what = match ask {
            Ask::Acquire => format!("request for {lock}"),
            Ask::Renew => "renewal".to_string(),
            Ask::Release => "release".to_string(),
            Ask::Token => "request for a token".to_string(),
            Ask::Holder => "question who holds it".to_string(),
            Ask::Enter => format!("request for a place in the queue for {lock}"),
            Ask::List => "question who stands in the queue".to_string(),
            Ask::Watch | Ask::WatchAll => "request to be told".to_string(),
            Ask::Find => "search for its own place in the queue".to_string(),
        };
        if let Some(found) = queued(me, &lock, ask, outcome) {
            return found;
        }
        let believed = |i: &Interval| {
            (i.kind, i.lock, i.client) == (IntervalKind::Belief, lock_id, node) && i.began < id
        };
        match outcome {
            Outcome::Refused
                if ask == Ask::Release && !self.judged.intervals.iter().any(believed) =>
            {
                format!("{me} learns that it had no lock to release.")
            }
            Outcome::Refused
                if ask == Ask::Release && self.run.names().deployment.is_independent() =>
            {
                format!("{me} learns that too few of the servers had {lock} as its own.")
            }
            Outcome::Ok if ask == Ask::Acquire => {
                format!("{me} learns that it was granted {lock}.")
            }
            Outcome::Ok if ask == Ask::Token => format!("{me} learns its token."),
            Outcome::Ok if ask == Ask::Holder => format!("{me} learns that it holds {lock}."),
            Outcome::Refused if ask == Ask::Holder => {
                format!("{me} learns that it does not hold {lock}.")
            }
            Outcome::Ok => format!("{me} learns that its {what} was accepted."),
            Outcome::Refused | Outcome::Rejected | Outcome::Lost => {
                format!("{me} learns that its {what} was refused.")
            }
            Outcome::Timeout => {
                format!("{me} waits no longer for an answer to its {what}. {UNKNOWN}")
            }
            Outcome::Closed => {
                format!(
                    "{me} loses the connection on which it awaited an answer to its {what}. {UNKNOWN}"
                )
            }
        }
    }

    /// The sentence for a failed acquire, if the reason is known.
    fn without_a_lock(
        &self,
        id: EventId,
        node: ProcId,
        lock: LockId,
        outcome: Outcome,
    ) -> Option<String> {
        let (me, name) = (self.label(node), self.lock(lock));
        let how = match outcome {
            Outcome::Refused if self.run.names().deployment.is_independent() => {
                "too few of the servers said yes to its last try".into()
            }
            Outcome::Timeout if self.run.names().deployment.is_independent() => {
                "too few of the servers answered its last try".into()
            }
            Outcome::Lost if self.run.names().deployment.is_independent() => {
                "its last try took too long".into()
            }
            Outcome::Refused => format!("its last request for {name} was refused"),
            Outcome::Timeout if causes::put_off(self.run, id).is_some() => {
                return Some(format!("{me} waits no longer for {name}: its time is over."));
            }
            _ => return None,
        };
        Some(format!("{me} gives up: {how}."))
    }
}
