//! Sentences for the lock service: grants, renewals, expiries and releases.

use crate::judge::{BeliefEnd, Grant, IntervalKind, LockId, Mode, Testimony, TruthEnd};
use crate::narrate::format::{moment, span};
use crate::narrate::narrator::Narrator;
use crate::run::why;
use crate::sim::{EventId, Micros, ProcId};

impl Narrator<'_> {
    pub(super) fn by_service(&self, id: EventId, me: &str, note: &Testimony) -> String {
        match note {
            // A client assumes the grant, for example by counting votes that have already expired.
            Testimony::Grant { lock, client, token, .. } if self.label(*client) == me => {
                let token = token.map_or_else(String::new, |t| format!(" ({})", self.token(t)));
                format!("{me} takes {}{token} for granted{}.", self.lock(*lock), self.misled(id))
            }
            Testimony::Grant { lock: lock_id, client, mode, token, term, asked, woken, .. } => {
                let (who, lock) = (self.label(*client), self.lock(*lock_id));
                let how = if *mode == Mode::Shared { " to share" } else { "" };
                let waited = if *woken { ", which was waiting" } else { "" };
                let unasked = if *asked { "" } else { " without being asked" };
                let term = term.map(|t| match t {
                    Micros::ZERO => "for a try of which no time is left".to_string(),
                    t => format!("for {}", span(t)),
                });
                let terms = match (token, term) {
                    (Some(token), Some(term)) => format!(": {}, {term}", self.token(*token)),
                    (Some(token), None) => format!(": {}", self.token(*token)),
                    (None, Some(term)) => format!("{} {term}", if *woken { "," } else { "" }),
                    (None, None) => String::new(),
                };
                let gone = match woken {
                    true => self.waits_there(id, *lock_id, *client),
                    false => String::new(),
                };
                format!("{me} grants {lock}{how} to {who}{waited}{unasked}{terms}.{gone}")
            }
            Testimony::Mint(grant, token) => {
                let whose = self.holder(*grant).map_or_else(|| "a".into(), |p| self.whose(p));
                format!("{me} gives {whose} grant its token: {}.", self.token(*token))
            }
            Testimony::Extend(grant, term, _, by) => self.renews(me, *grant, *term, *by),
            Testimony::Expires(grant, at) => {
                let whose = self.holder(*grant).map_or_else(|| "a".into(), |p| self.whose(p));
                match at {
                    Some(at) => {
                        format!("By the clock of {me}, {whose} lease will end at {}.", moment(*at))
                    }
                    None => format!("While the clock of {me} stands still, {whose} lease lasts."),
                }
            }
            Testimony::Queue(lock, client, why) => {
                let (who, lock_name) = (self.label(*client), self.lock(*lock));
                let because = self.because(id, *lock, *client, *why);
                format!("{me} lets {who} wait for {lock_name}{because}.")
            }
            Testimony::Wake(lock, client) => {
                let (who, lock) = (self.label(*client), self.lock(*lock));
                self.in_full(id, format!("{me} wakes {who}, which waits for {lock}."))
            }
            Testimony::Free(grant, why) => self.free(id, me, *grant, *why),
            Testimony::Lead(after) => {
                let after = self.label(*after);
                format!("{me} takes the place of {after}: what it says counts from now on.")
            }
            Testimony::Evict(lock) => {
                format!("{me} throws out what it knew of {}.", self.lock(*lock))
            }
            _ => format!("{me} does something."),
        }
    }

    /// Describes a renewal. Names the requester if that is not the holder.
    fn renews(&self, me: &str, grant: Grant, term: Option<Micros>, by: ProcId) -> String {
        let holder = self.holder(grant);
        let whose = holder.map_or_else(|| "a".into(), |p| self.whose(p));
        let for_whom = match holder == Some(by) {
            true => String::new(),
            false => format!(", as {} asked", self.label(by)),
        };
        match term {
            Some(t) => format!("{me} renews {whose} lease{for_whom}: {} from now.", span(t)),
            None => format!("{me} accepts {whose} renewal{for_whom}."),
        }
    }

    fn free(&self, id: EventId, me: &str, grant: Grant, why: TruthEnd) -> String {
        let Some(client) = self.holder(grant) else {
            return format!("{me} ends a grant.");
        };
        let (who, token) = (self.label(client), self.bracket(grant, id));
        let lock = self.interval(IntervalKind::Truth, grant).map_or(LockId(0), |i| i.lock);
        let several = self.run.names().locks.len() > 1;
        let of_lock = if several { format!(" on {}", self.lock(lock)) } else { String::new() };
        let what = match why {
            TruthEnd::Released => {
                return format!("{me} frees {}: {who} has released it.", self.lock(lock));
            }
            TruthEnd::Expired(_) if who == me => {
                return format!("No majority of the servers has what {me} counts on: it is over.");
            }
            TruthEnd::Expired(moment) => {
                let by_time = self.term(grant).is_some();
                let wording = &self.run.names().wording;
                let what = if by_time { wording.timed_grant } else { wording.untimed_grant };
                let at = self.run.record.event(id).at;
                if moment < at {
                    let ago = self.ago(moment, at);
                    format!("{me} sees that the {what} of {who}{token}{of_lock} expired {ago}.")
                } else {
                    format!("The {what} of {who}{token}{of_lock} expires.")
                }
            }
            TruthEnd::Removed(by) if by == client => {
                format!("{me} ends the grant of {who}{token}{of_lock} at its own request.")
            }
            TruthEnd::Removed(by) => {
                let by = self.label(by);
                format!("{me} ends the grant of {who}{token}{of_lock}: {by} asked for it.")
            }
            // The client only assumed this grant.
            TruthEnd::Forgotten if who == me => {
                return format!("By what the servers have, nobody has granted it to {me}.");
            }
            TruthEnd::Forgotten => {
                let because = self.run.record.event(id).causes.iter().next();
                let because = because.map(|cause| self.run.record.event(cause).note());
                let what = format!("the grant of {who}{token}{of_lock}");
                match because.flatten() {
                    Some(Testimony::Grant { .. }) => {
                        format!("What {me} says counts no more: {what} ends as it is made.")
                    }
                    Some(Testimony::Lead(_)) => {
                        format!("{me} knows nothing of {what}: it is over.")
                    }
                    _ => format!("{me} forgets {what}."),
                }
            }
        };
        format!("{what}{}", self.what_its_client_knows(id, grant, client))
    }

    /// Says whether the client knows that its grant has just ended.
    fn what_its_client_knows(&self, id: EventId, grant: Grant, client: ProcId) -> String {
        let (who, whose) = (self.label(client), self.whose(client));
        if self.believes(grant, id) {
            return format!(" {who} does not know.");
        }
        let belief = match self.interval(IntervalKind::Belief, grant) {
            None => return format!(" {who} never learned of it."),
            Some(belief) if belief.began > id => return format!(" {who} has not heard of it yet."),
            Some(belief) => belief,
        };
        let ended = belief.ended.and_then(|e| self.run.record.event(e).note());
        match ended {
            Some(Testimony::Doubt(_, BeliefEnd::Released)) => {
                format!(" {whose} release has had no effect on it.")
            }
            Some(Testimony::Doubt(_, BeliefEnd::Crashed)) => format!(" {who} had crashed."),
            Some(Testimony::Doubt(_, BeliefEnd::GivenUp)) => {
                format!(" {who} had declared it lost.")
            }
            _ => String::new(),
        }
    }

    /// A trailing clause on why a client assumed a lock that another client holds. Empty if the
    /// client has not listed a queue.
    pub fn misled(&self, id: EventId) -> String {
        let Some(why::MisreadQueue { own, first, .. }) = why::look(self.run, id) else {
            return String::new();
        };
        let (other, mine, before) = (self.label(first.client), own.number, first.number);
        if self.setting("lock.sort", id) == "name" {
            return format!(
                ": it sorts the queue by whole names, where its own comes first. By the numbers at their ends {other} \
                 ({before}) stands before it ({mine})"
            );
        }
        if mine == before {
            return format!(
                ": it has the same number as {other}, {mine}, because the counter goes no further, and by name its own \
                 comes first"
            );
        }
        format!(
            ": its number, {mine}, is lower than {before} of {other}, because the counter has run over"
        )
    }
}
