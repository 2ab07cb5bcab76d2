//! Sentences for the lock service: grants, renewals, expiries and releases.

use lockscope_core::judge::{
    Ask, BeliefEnd, Grant, IntervalKind, LockId, Mode, Testimony, Token, TruthEnd,
};
use lockscope_core::run::{NodeKind, event, why};
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_core::systems::Mechanism;

use crate::format::{moment, ordinal, span};
use crate::narrator::Narrator;

impl Narrator<'_> {
    pub(super) fn by_service(&self, id: EventId, me: &str, note: &Testimony) -> String {
        match note {
            Testimony::Grant { lock, .. } if event::is_declared(self.run.record.event(id)) => {
                format!("{me}'s program declares that it has {}.", self.lock(*lock))
            }
            // A client assumes the grant, for example by counting votes that have already expired.
            Testimony::Grant { lock, client, token, .. } if self.name(*client) == me => {
                let token = self.in_brackets(*token);
                format!(
                    "{me} assumes that it holds {}{token}.{}",
                    self.lock(*lock),
                    self.misled(id)
                )
            }
            Testimony::Grant { lock: lock_id, client, mode, token, term, asked, woken, .. } => {
                let (who, lock) = (self.name(*client), self.lock(*lock_id));
                let how = if *mode == Mode::Shared { " in shared mode" } else { "" };
                let is_asked = *asked
                    || event::is_overwrite(&self.run.record, EventId(id.0.saturating_sub(1)))
                    || event::ask_behind(&self.run.record, id) == Some(Ask::Acquire);
                let unasked = if is_asked { "" } else { " without being asked" };
                let token = self.in_brackets(*token);
                // The validity time is the client's own sum, and comes with its count.
                let term = term.filter(|_| self.run.mechanism() != Mechanism::Quorum);
                let term = term.map_or_else(String::new, |term| match term {
                    Micros::ZERO => " with no time left to use it".into(),
                    term => format!(" for {}", span(term)),
                });
                let gone = match woken {
                    true => {
                        format!(" {who} was next in the queue.")
                            + &self.waits_there(id, *lock_id, *client)
                    }
                    false => String::new(),
                };
                let held = format!("{lock}{how}{term}{unasked}{token}");
                match self.what_makes_holder(id, *client, *mode) {
                    Some(fact) => format!("{fact}, so {who} holds {held}.{gone}"),
                    None => format!("{me} grants {who} {held}.{gone}"),
                }
            }
            Testimony::Mint(grant, token) => self.new_token(id, me, *grant, *token),
            Testimony::Extend(grant, term, _, by) => self.renews(me, *grant, *term, *by),
            Testimony::Expires(grant, at) => self.new_expiry(me, *grant, *at),
            Testimony::Queue(lock, client, why) => {
                let (who, lock_name) = (self.name(*client), self.lock(*lock));
                let because = self.because(id, *lock, *client, *why);
                format!("{me} puts {who} in the queue for {lock_name}{because}.")
            }
            Testimony::Wake(lock, client) => {
                let (who, lock) = (self.name(*client), self.lock(*lock));
                self.in_full(id, format!("{me} notifies {who}, which is waiting for {lock}."))
            }
            Testimony::Free(grant, why) => {
                let is_orderly = why.is_routine() || *why == TruthEnd::SessionEnded;
                let client = self.holder(*grant).filter(|own| !is_orderly && self.name(*own) != me);
                let knows = client.map(|client| self.what_its_client_knows(id, *grant, client));
                self.end_of_grant(id, me, *grant, *why) + &knows.unwrap_or_default()
            }
            Testimony::Lead(after) => {
                let after = self.name(*after);
                format!("{me} takes over from {after} as the primary.")
            }
            Testimony::Evict(lock) if self.run.names().wording.evicts_by_itself => {
                format!("{me} evicts {} from memory.", self.lock(*lock))
            }
            Testimony::Evict(lock) => {
                format!("{me} deletes {} at an administrator's request.", self.lock(*lock))
            }
            _ => format!("{me} does something."),
        }
    }

    fn new_token(&self, id: EventId, me: &str, grant: Grant, token: Token) -> String {
        let holder = self.holder_name(grant);
        if holder == me {
            format!("{me} uses {} as its fencing token.", self.token(token))
        } else if self.is_new_value(id, grant) {
            format!("{me} changes the value of {holder}'s key to {}.", self.figure(token))
        } else {
            format!("{me} issues {} to {holder}.", self.token(token))
        }
    }

    /// The fact that makes a client the holder, where no server grants the lock.
    fn what_makes_holder(&self, id: EventId, client: ProcId, mode: Mode) -> Option<String> {
        let (me, whose) = (self.actor(id), self.whose(client));
        Some(match self.run.mechanism() {
            Mechanism::Grant => return None,
            Mechanism::Record => format!("{me} stores {whose} name in the record"),
            Mechanism::Queue(entry) if mode == Mode::Shared => {
                format!("No writer's {entry} is lower than {whose}")
            }
            Mechanism::Queue(entry) => format!("{whose} {entry} is the lowest"),
            Mechanism::Quorum => {
                let quorum = self.run.names().of_kind(NodeKind::Service).count() as u32 / 2 + 1;
                format!("{me} is the {} node with {whose} key. That is a quorum", ordinal(quorum))
            }
        })
    }

    /// Describes how a change of a server's clock moves an expiry.
    fn new_expiry(&self, me: &str, grant: Grant, at: Option<Micros>) -> String {
        let whose = self.holder(grant).map_or_else(|| "a".into(), |p| self.whose(p));
        match at {
            Some(at) if self.run.mechanism() == Mechanism::Quorum => {
                format!("{whose} key will now be on a quorum until {}.", moment(at))
            }
            Some(at) => {
                format!("{me} will now expire {whose} lease at {}.", moment(at))
            }
            None => format!("{whose} lease cannot expire while {me}'s clock is stopped."),
        }
    }

    /// Describes a renewal. Names the requester if that is not the holder.
    fn renews(&self, me: &str, grant: Grant, term: Option<Micros>, by: ProcId) -> String {
        let holder = self.holder(grant);
        let whose = holder.map_or_else(|| "a".into(), |p| self.whose(p));
        let for_whom = match holder == Some(by) {
            true => String::new(),
            false => format!(" at {} request", self.whose(by)),
        };
        match term {
            Some(t) if self.run.mechanism() == Mechanism::Quorum => format!(
                "A quorum has extended {whose} key{for_whom}, which is now valid for {}.",
                span(t)
            ),
            Some(Micros::ZERO) => format!("{me} cuts {whose} lease short{for_whom}."),
            Some(t) => format!("{me} renews {whose} lease for {}{for_whom}.", span(t)),
            None if self.term(grant).is_some() => {
                format!("{me} now has {whose} key without a TTL{for_whom}.")
            }
            None => format!("{me} accepts {whose} renewal{for_whom}."),
        }
    }

    pub(crate) fn end_of_grant(
        &self,
        id: EventId,
        me: &str,
        grant: Grant,
        why: TruthEnd,
    ) -> String {
        let Some(client) = self.holder(grant) else {
            return format!("{me} frees a lock.");
        };
        let (who, token) = (self.name(client), self.bracket(grant, id));
        let lock = self.interval(IntervalKind::Truth, grant).map_or(LockId(0), |i| i.lock);
        let several = self.run.names().locks.len() > 1;
        let of_lock = if several { format!(" on {}", self.lock(lock)) } else { String::new() };
        let held = format!("{who}'s {}{token}", self.lock(lock).trim_start_matches("the "));
        match why {
            TruthEnd::SessionEnded | TruthEnd::TransactionEnded => {
                let scope = if why == TruthEnd::SessionEnded { "session" } else { "transaction" };
                self.frees(id, lock, client, &format!("{who}'s {scope} has ended"))
            }
            TruthEnd::Released if event::is_overwrite(&self.run.record, id) => {
                format!("{who} has overwritten its own key{token} with a new value.")
            }
            TruthEnd::Released => self.frees(id, lock, client, &format!("{who} has released it")),
            TruthEnd::LeftGroup => format!("{me} revokes {held} because {who} has left the group."),
            TruthEnd::Expired(_) if who == me => {
                format!("{me}'s keys are no longer on a quorum of the nodes.")
            }
            // The node's own sentence says what has become of its key.
            _ if self.run.mechanism() == Mechanism::Quorum && who != me => {
                format!("{who}'s key{of_lock}{token} is no longer on a quorum.")
            }
            TruthEnd::Expired(moment) => {
                let by_time = self.term(grant).is_some();
                let wording = &self.run.names().wording;
                let what = if by_time { wording.timed_grant } else { wording.untimed_grant };
                let at = self.run.record.event(id).at;
                if moment < at {
                    let ago = self.ago(moment, at);
                    format!("{me} sees that {who}'s {what}{of_lock}{token} expired {ago}.")
                } else {
                    format!("{who}'s {what}{of_lock}{token} expires.")
                }
            }
            TruthEnd::Removed(by) if event::is_overwrite(&self.run.record, id) => {
                format!("{me} overwrites {held} at {} request.", self.whose(by))
            }
            TruthEnd::Removed(by) => format!("{me} deletes {held} at {} request.", self.whose(by)),
            _ if why::is_deleted_by_hand(self.run, self.run.record.event(id)) => {
                format!("{held} is gone.")
            }
            // The client only assumed this grant.
            TruthEnd::Forgotten if who == me => {
                format!("The servers do not list {me} as the holder.")
            }
            TruthEnd::Forgotten => {
                let because = self.run.record.event(id).causes.iter().next();
                let because = because.map(|cause| self.run.record.event(cause).note());
                match because.flatten() {
                    Some(Testimony::Grant { .. }) => {
                        format!("{me} is no longer the primary, so {held} is invalid.")
                    }
                    Some(Testimony::Lead(_)) => {
                        format!("{me} has no copy of {held}, so the lock is lost.")
                    }
                    _ => format!("{me} loses its record of {held}."),
                }
            }
        }
    }

    /// Whether the token in event `id` is a new value of the holder's key. Such a request is a `SET`
    /// or renews the grant, unlike a request for a fencing token.
    fn is_new_value(&self, id: EventId, grant: Grant) -> bool {
        let record = &self.run.record;
        let next = record.events.get(id.0 as usize + 1).and_then(|event| event.note());
        let mut requests =
            record.event(id).causes.iter().filter_map(|cause| record.event(cause).message());
        matches!(next, Some(Testimony::Extend(of, ..)) if *of == grant)
            || requests.any(|request| self.sends_own_set(record.sending(request)))
    }

    /// Describes the orderly end of a grant. A shared lock or a pooled session can have another holder.
    fn frees(&self, id: EventId, lock: LockId, client: ProcId, reason: &str) -> String {
        let (me, name) = (self.actor(id), self.lock(lock));
        let by_session = self.run.names().wording.held_by_session;
        let mut lasting = self.open_at(IntervalKind::Truth, id).filter(|i| i.ended != Some(id));
        match self.other_holder(lock, client, id) {
            Some(other) if by_session => {
                let (whose, other) = (self.whose(client), self.whose(other.client));
                format!(
                    "{me} ends {whose} hold on {name} because {reason}. {other} session still \
                     holds {name}."
                )
            }
            _ if by_session && lasting.any(|i| (i.lock, i.client) == (lock, client)) => {
                format!("{me} ends one of {} holds on {name} because {reason}.", self.whose(client))
            }
            _ => match self.run.mechanism() {
                Mechanism::Queue(entry) => format!(
                    "{me} deletes {} {entry} for {name} because {reason}.",
                    self.whose(client)
                ),
                Mechanism::Quorum => format!(
                    "{} key for {name} is no longer on a quorum because {reason}.",
                    self.whose(client)
                ),
                Mechanism::Grant | Mechanism::Record => {
                    format!("{me} frees {name} because {reason}.")
                }
            },
        }
    }

    /// Says whether the client knows that its grant has just ended.
    fn what_its_client_knows(&self, id: EventId, grant: Grant, client: ProcId) -> String {
        let noun = self.run.names().wording.lock;
        let who = self.name(client);
        if self.believes(grant, id) {
            return format!(" {who} still thinks it holds the {noun}.");
        }
        let belief = match self.interval(IntervalKind::Belief, grant) {
            None => return format!(" {who} never learned that it had the {noun}."),
            Some(belief) if belief.began > id => {
                return format!(" {who} has not yet learned that it got the {noun}.");
            }
            Some(belief) => belief,
        };
        let ended = belief.ended.and_then(|e| self.run.record.event(e).note());
        match ended {
            Some(Testimony::Doubt(_, BeliefEnd::Crashed)) => {
                let down = self.went_down(client, belief.ended.unwrap_or(id));
                format!(" {who} had {down} while holding the {noun}.")
            }
            Some(Testimony::Doubt(_, BeliefEnd::GivenUp)) => {
                format!(" {who} had already abandoned the {noun}.")
            }
            _ => String::new(),
        }
    }

    /// Sentences on why a client assumed a lock that another client holds. Empty if the
    /// client has not listed a queue.
    pub fn misled(&self, id: EventId) -> String {
        let Some(why::MisreadQueue { own, first, .. }) = why::look(self.run, id) else {
            return String::new();
        };
        let (other, mine, before) = (self.name(first.client), own.number, first.number);
        let me = self.actor(id);
        let library_sorts_text =
            self.run.setting("lock.sort", id) != "number" && !self.has_verb(own.client, "locked");
        if mine > before && !library_sorts_text {
            return format!(" {other} (number {before}) is still ahead of {me} (number {mine}).");
        }
        if self.run.setting("lock.sort", id) == "name" {
            return format!(
                " {me} sorts the queue by full name, so its own entry comes first. In fact, \
                 {other} (number {before}) is ahead of {me} (number {mine})."
            );
        }
        if mine == before {
            return format!(
                " The counter has reached its limit, so {me} and {other} both have number \
                 {mine}. {me}'s entry comes first by name."
            );
        }
        format!(
            " The counter has overflowed, so {me}'s number ({mine}) is lower than {other}'s \
             ({before})."
        )
    }
}
