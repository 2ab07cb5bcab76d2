//! Sentences for majority locks such as Redlock: each server's lock record, and the client's vote
//! count.

use lockscope_core::judge::{Ask, Ballot, LockId, Testimony, Token, TruthEnd};
use lockscope_core::sim::{EventId, Micros, ProcId};

use crate::format::{moment, span};
use crate::narrator::Narrator;

impl Narrator<'_> {
    /// The sentence for testimony from a voting server or from the counting client.
    pub fn vote_sentence(&self, id: EventId, node: ProcId, note: &Testimony) -> String {
        let me = self.name(node);
        match note {
            Testimony::Keep { lock, of, until, ended } => {
                self.keeps(id, node, *lock, *of, *until, *ended)
            }
            Testimony::Moves(lock, until) => {
                let whose =
                    self.kept_there(id, node, *lock).map_or("the".into(), |of| self.whose(of));
                match until {
                    Some(at) if *at <= self.run.record.event(id).at => {
                        format!("{whose} key has now expired according to {me}'s clock.")
                    }
                    Some(at) => {
                        let at = moment(*at);
                        format!("{me} will now expire {whose} key at {at}.")
                    }
                    None => {
                        format!("{whose} key cannot expire while {me}'s clock is stopped.")
                    }
                }
            }
            Testimony::Decline(lock, client, ask) => {
                let who = self.name(*client);
                let (other, key) = (self.kept_there(id, node, *lock), self.key(*lock));
                match (ask, other) {
                    (Ask::Acquire, Some(other)) if other == *client => {
                        format!(
                            "{me} refuses {who}'s request because {who}'s old key is still set."
                        )
                    }
                    (Ask::Acquire, Some(other)) => {
                        let other = self.name(other);
                        format!("{me} refuses {who}'s request because it has {other}'s {key}.")
                    }
                    (Ask::Release, _) => {
                        format!("{me} deletes nothing because it does not have {who}'s {key}.")
                    }
                    _ => format!("{me} refuses {who}'s request."),
                }
            }
            Testimony::Count(_, ask, ballot, elapsed, left) => {
                self.counts(&me, *ask, *ballot, *elapsed, *left)
            }
            _ => format!("{me} does something."),
        }
    }

    /// `key`, with the lock's name if there are several locks.
    fn key(&self, lock: LockId) -> String {
        match self.run.names().locks.len() {
            0 | 1 => "key".into(),
            _ => format!("key for {}", self.lock(lock)),
        }
    }

    /// The holder in a voting server's lock record just before an event.
    pub fn kept_there(&self, id: EventId, node: ProcId, lock: LockId) -> Option<ProcId> {
        let before = self.run.record.events.iter().take(id.0 as usize).rev();
        let said = before.filter(|e| e.node == node).find_map(|e| match e.note() {
            Some(Testimony::Keep { lock: of_lock, of, .. }) if *of_lock == lock => Some(*of),
            _ => None,
        });
        said.flatten().map(|of| of.0)
    }

    /// The sentence for a change in a voting server's lock record.
    pub fn keeps(
        &self,
        id: EventId,
        node: ProcId,
        lock: LockId,
        of: Option<(ProcId, Option<Token>)>,
        until: Option<Micros>,
        ended: Option<TruthEnd>,
    ) -> String {
        let (me, key) = (self.name(node), self.key(lock));
        let before = self.kept_there(id, node, lock);
        let old = before.map_or_else(|| "the last holder".into(), |client| self.name(client));
        let over = ended.map(|why| match why {
            TruthEnd::Expired(_) => format!("{old}'s {key} expires on {me}."),
            TruthEnd::Released | TruthEnd::Removed(_) if of.is_some() => {
                format!("{me} overwrites {old}'s {key}.")
            }
            TruthEnd::Released
            | TruthEnd::SessionEnded
            | TruthEnd::TransactionEnded
            | TruthEnd::LeftGroup => {
                format!("{me} deletes {old}'s {key} at {old}'s request.")
            }
            TruthEnd::Removed(by) if by == node => format!("{me} deletes {old}'s {key}."),
            TruthEnd::Removed(by) => format!("{} deletes {old}'s {key} on {me}.", self.name(by)),
            TruthEnd::Forgotten => format!("{me} loses {old}'s {key}."),
        });
        let Some((client, token)) = of else {
            return over.unwrap_or_else(|| format!("{} is free on {me}.", self.lock(lock)));
        };
        let token = self.in_brackets(token);
        let until = until.map_or_else(String::new, |at| format!(" until {}", moment(at)));
        let does = if before == Some(client) && over.is_none() { "keeps" } else { "stores" };
        let over = over.map_or_else(String::new, |over| over + " ");
        format!("{over}{me} {does} {} {key}{token}{until}.", self.whose(client))
    }

    /// The sentence for a client's vote count and decision.
    fn counts(
        &self,
        me: &str,
        ask: Ask,
        ballot: Ballot,
        elapsed: Micros,
        left: Option<Micros>,
    ) -> String {
        let [yes, no, of] = ballot.counts();
        let did = if ask == Ask::Renew { "extended" } else { "acquired" };
        let silent = match of - yes - no {
            0 => String::new(),
            silent => format!(", with no reply from {silent} of the nodes"),
        };
        let so = match left {
            Some(left) => format!("has a quorum, so it may use the lock for {}", span(left)),
            None if ballot.carried() => "has a quorum, but no time is left to use the lock".into(),
            None => "has no quorum, so the attempt fails".into(),
        };
        let took = span(elapsed);
        format!("{me} has {did} the lock on {yes} of {of} nodes in {took}{silent}. {me} {so}.")
    }
}
