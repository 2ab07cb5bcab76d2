//! Sentences for lock requests that are refused, queued or unanswered.

use lockscope_core::judge::{
    Ask, Interval, IntervalKind, LockId, Reason, Stall, Testimony, TruthEnd,
};
use lockscope_core::run::{NodeKind, event, why as causes};
use lockscope_core::sim::{EventId, Micros, Outcome, ProcId, What, World};
use lockscope_core::systems::{Fact, Locks};

use super::client::{UNKNOWN, queued, request};
use crate::format::{moment, span, times};
use crate::narrator::Narrator;
use crate::why_not::{Missing, waits};

impl Narrator<'_> {
    /// `The lock service refuses Client B's request because Client A holds the lock (token 41).`
    pub fn refuse(
        &self,
        id: EventId,
        node: ProcId,
        (lock, client, ask): (LockId, ProcId, Ask),
        why: Reason,
    ) -> String {
        let (me, who, name) = (self.name(node), self.name(client), self.lock(lock));
        let whose = self.whose(client);
        match (ask, why) {
            (Ask::Renew, Reason::Extended(0)) => {
                format!("{who} cannot extend {name} because its library allows no extensions.")
            }
            (Ask::Renew, Reason::Extended(most)) => {
                let times = times(most as usize);
                format!(
                    "{who} cannot extend {name} because its library can extend a lock only {times}."
                )
            }
            (_, Reason::Warning(clause)) => {
                let what = request(ask, &name);
                format!("{me} answers {whose} {what} with “false” and a warning because {clause}.")
            }
            (_, Reason::Nothing) => {
                let what =
                    if ask == Ask::Renew { "skips the renewal" } else { "skips the release" };
                format!("{who} {what} because {}.", self.nothing_to_send(id, lock, client))
            }
            (Ask::Acquire, _) if node == client => {
                format!("{who} does not ask for {name}{}.", self.because(id, lock, client, why))
            }
            (Ask::Acquire, _) => {
                format!("{me} refuses {whose} lock request{}.", self.because(id, lock, client, why))
            }
            (Ask::Renew | Ask::Release, _) => {
                // A release within `lock.shortest_hold` reaches the server as a renewal.
                let frees = event::ask_behind(&self.run.record, id) == Some(Ask::Release);
                let what = request(if frees && node != client { Ask::Release } else { ask }, &name);
                let had = self.had(lock, client, id);
                let other = self.other_holder(lock, client, id).map_or_else(String::new, |i| {
                    format!(" {} holds {name}{}.", self.name(i.client), self.bracket(i.grant, id))
                });
                let why = match why {
                    Reason::Error(_) | Reason::Because(_) => {
                        self.because(id, lock, client, why) + "."
                    }
                    _ if self.holds_at(client, lock, id) => {
                        format!(", so {who} still holds {name}.")
                    }
                    _ if had => format!(" because {who} no longer holds {name}.{other}"),
                    _ => format!(" because {who} never held {name}.{other}"),
                };
                format!("{me} refuses {whose} {what}{why}")
            }
            (Ask::Token, _) => format!("{me} refuses to give {who} a token for {name}."),
            (Ask::Holder, _) => format!("{me} replies that {who} does not hold {name}."),
            (Ask::Enter | Ask::List | Ask::Watch | Ask::WatchAll | Ask::Find, _) => {
                format!("{me} refuses {whose} {}.", request(ask, &name))
            }
        }
    }

    /// Why a library sends no renewal or release. After a lost reply, the service can have an entry
    /// that the library knows nothing of.
    fn nothing_to_send(&self, id: EventId, lock: LockId, client: ProcId) -> String {
        let name = self.lock(lock);
        let is_queued = self.events_to(id).find_map(|event| match event.note()? {
            Testimony::Line(of, seats) if *of == lock => {
                Some(seats.iter().any(|seat| seat.client == client))
            }
            _ => None,
        });
        match is_queued {
            Some(true) => format!("it does not know that it has an entry in the queue for {name}"),
            Some(false) => format!("it is not in the queue for {name}"),
            None if self.had(lock, client, id) || self.holds_at(client, lock, id) => {
                format!("its library does not think that it holds {name}")
            }
            None => format!("its library has not acquired {name}"),
        }
    }

    /// The condition under which a refused lock would have been granted.
    pub fn would_be_granted(&self, id: EventId) -> Option<Missing> {
        let Testimony::Refuse(lock, client, _, why) = self.run.record.event(id).note()? else {
            return None;
        };
        let (decides, known) = (None, causes::known(self.run, id));
        if let Reason::Delay(until) = why {
            let words = self.delayed(id, *until) + ".";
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

    /// Says how long a lock delay still blocks the lock.
    pub fn closed(&self, world: &World<Locks>, lock: LockId, last: EventId) -> Option<String> {
        let until = self.closed_until(world, lock)?;
        Some(self.delayed(last, Some(until)) + ".")
    }

    /// The end of the lock delay, according to the service's facts.
    fn closed_until(&self, world: &World<Locks>, lock: LockId) -> Option<Micros> {
        let services = self.run.names().of_kind(NodeKind::Service);
        services.flat_map(|service| world.facts(service)).find_map(|fact| match fact {
            Fact::Closed { lock: of, until } if of == lock => Some(until),
            _ => None,
        })
    }

    /// A sentence to append to a grant for a client that stopped waiting.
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
        let service = self.name(self.run.record.event(id).node);
        match gone {
            Some(true) => {
                format!(" {service} does not know that {} has stopped waiting.", self.name(client))
            }
            _ => String::new(),
        }
    }

    /// The "Why not?" text for the first stalled client that is waiting now.
    pub fn what_keeps(&self) -> Option<String> {
        let last = (self.events.len() as u32).checked_sub(1)?;
        let world = self.run.world_at(EventId(last));
        // A client that keeps retrying waits only for its latest reply.
        let mut waiting = self.judged.stalled.iter().filter(|(_, how)| *how != Stall::InVain);
        let missing = waiting.find_map(|(client, _)| waits(self.run, &world, *client));
        missing.map(|m| m.words)
    }

    /// Describes the longest wait that the lock delay caused after an expiry.
    pub fn delay(&self) -> Option<String> {
        let intervals = self.judged.intervals.iter();
        let truths: Vec<&Interval> = intervals.filter(|i| i.kind == IntervalKind::Truth).collect();
        // The value is empty in systems without this setting.
        let delay_at =
            |id| Some(self.run.setting("lock.delay", id)).filter(|d| !matches!(&**d, "" | "0s"));
        // Most runs have no delay, and need not compare all their grants.
        truths.iter().find_map(|truth| delay_at(truth.ended?))?;
        let waits = truths.iter().filter_map(|next| {
            let before = truths.iter().filter(|i| i.lock == next.lock && i.to <= next.from);
            let last = before.filter(|i| i.began < next.began).max_by_key(|i| i.to)?;
            let ended = self.run.record.event(last.ended?).note();
            let expired = matches!(ended, Some(Testimony::Free(_, TruthEnd::Expired(_))));
            let delay = delay_at(last.ended?)?;
            let asked = self.events_to(next.began).filter(|e| e.node == next.client);
            let asked = asked.filter_map(|e| match e.note() {
                Some(Testimony::Ask { lock, ask: Ask::Acquire, first: true, .. }) => {
                    (*lock == next.lock).then_some(e.at)
                }
                _ => None,
            });
            let waited = next.from.since(asked.take(1).next()?.max(last.to));
            (expired && waited > Micros::ZERO).then_some((waited, next.client, delay))
        });
        waits.max_by_key(|wait| wait.0).map(|(waited, client, delay)| {
            let who = self.name(client);
            let waited = span(waited);
            format!(
                "{who} waited for {waited} after a lease expired, because lock.delay is {delay}."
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

    /// The reason clause of a refusal: ` because Client A holds the lock (token 41)`.
    pub fn because(&self, id: EventId, lock: LockId, client: ProcId, why: Reason) -> String {
        match why {
            Reason::Delay(until) => format!(". {}", self.delayed(id, until)),
            Reason::Because(clause) => format!(" because {clause}"),
            Reason::Error(words) => format!(" with the error “{}”", words.trim_end_matches('.')),
            _ => match (self.held_by_other(lock, client, id), why) {
                (told, _) if !told.is_empty() => told,
                // This server's record may differ from the truth.
                (_, Reason::Held(holder)) => {
                    format!(" because it still lists {} as the holder", self.name(holder))
                }
                _ => String::new(),
            },
        }
    }

    /// `The lock stays blocked until 25.05 s because a lease expired (lock.delay = 15s)`.
    fn delayed(&self, id: EventId, until: Option<Micros>) -> String {
        let until = match until {
            Some(until) => format!("until {}", moment(until)),
            None => "while the lock service's clock is stopped,".into(),
        };
        let delay = self.run.setting("lock.delay", id);
        format!("The lock stays blocked {until} because a lease expired (lock.delay = {delay})")
    }

    /// Names the grant that blocks a client. Empty if there is none.
    fn held_by_other(&self, lock: LockId, client: ProcId, id: EventId) -> String {
        if let Some(i) = self.other_holder(lock, client, id) {
            let (who, token) = (self.name(i.client), self.bracket(i.grant, id));
            return format!(" because {who} holds {}{token}", self.lock(lock));
        }
        // A client that restarted or forgot its grant asks again, and that grant blocks it.
        let mut own = self.open_at(IntervalKind::Truth, id);
        let own = own.find(|i| (i.lock, i.client) == (lock, client) && i.began < id);
        own.map_or_else(String::new, |i| {
            let token = self.bracket(i.grant, id);
            let (who, lock) = (self.name(client), self.lock(lock));
            format!(" because {who} still holds {lock} from an earlier request{token}")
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
        let (me, lock) = (&self.name(node), self.lock(lock_id));
        if ask == Ask::Acquire
            && let Some(ended) = self.without_a_lock(id, node, lock_id, outcome)
        {
            return ended;
        }
        // The event tells the judge what became of the lock. A script's reply need not agree.
        if let Some(seen) = self.outcome_seen(id)
            && (seen == Outcome::Ok) != (outcome == Outcome::Ok)
        {
            return format!("{me}'s call ends in “{}”.", seen.word());
        }
        let what = request(ask, &lock);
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
                format!("{me} learns that too few nodes still had its key for {lock}.")
            }
            Outcome::Refused | Outcome::Timeout
                if matches!(ask, Ask::Renew | Ask::Release)
                    && self.run.names().deployment.is_independent() =>
            {
                format!("{me} learns that too few nodes confirmed its {what} in time.")
            }
            Outcome::Ok if ask == Ask::Acquire => {
                format!("{me} learns that it has got {lock}.")
            }
            Outcome::Ok if ask == Ask::Token => format!("{me} receives its token."),
            Outcome::Ok if ask == Ask::Holder => format!("{me} learns that it holds {lock}."),
            Outcome::Refused if ask == Ask::Holder => {
                format!("{me} learns that it does not hold {lock}.")
            }
            Outcome::Ok => format!("{me} learns that its {what} succeeded."),
            Outcome::Rejected => format!("{me} learns that its {what} was rejected with an error."),
            Outcome::Refused | Outcome::Lost => {
                format!("{me} learns that its {what} was refused.")
            }
            Outcome::Timeout => {
                format!("{me} times out waiting for a reply to its {what}. {UNKNOWN}")
            }
            Outcome::Closed if self.run.names().deployment.is_independent() => {
                format!("{me}'s library raises an error because not all nodes have replied.")
            }
            Outcome::Closed => {
                format!("{me} is disconnected before it gets a reply to its {what}. {UNKNOWN}")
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
        let (me, name) = (self.name(node), self.lock(lock));
        let how = match outcome {
            // The program may try again.
            _ if self.run.names().single_try(node).is_some() => return None,
            Outcome::Refused if self.run.names().deployment.is_independent() => {
                "too few nodes accepted its last request".into()
            }
            Outcome::Timeout if self.run.names().deployment.is_independent() => {
                "too few nodes replied to its last request".into()
            }
            Outcome::Lost if self.run.names().deployment.is_independent() => {
                "its last attempt took too long".into()
            }
            Outcome::Refused => format!("its last request for {name} was refused"),
            Outcome::Timeout if causes::put_off(self.run, id).is_some() => {
                return Some(format!("{me} times out waiting for {name}."));
            }
            _ => return None,
        };
        Some(format!("{me} gives up because {how}."))
    }
}
