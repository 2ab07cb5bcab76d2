//! Sentences for consensus systems: leaders, decided changes, sessions and client-kept lock queues.

use lockscope_core::judge::{LockId, Seat, ServerRole, Testimony};
use lockscope_core::sim::{EventId, ProcId};

use crate::format::{and, change, ordinal, span};
use crate::narrator::Narrator;

/// The maximum number of waiting clients that a sentence names.
const NAMED: usize = 4;

impl Narrator<'_> {
    /// The sentence for testimony from a consensus server.
    pub fn consensus_sentence(&self, id: EventId, node: ProcId, note: &Testimony) -> String {
        let me = self.name(node);
        match note {
            Testimony::Stand(ServerRole::Leads(term)) => {
                let word = self.run.names().wording.term;
                format!("{me} becomes the leader for {word} {term}.")
            }
            Testimony::Stand(ServerRole::Follows(leader)) => {
                format!("{me} becomes a follower of {}.", self.name(*leader))
            }
            Testimony::Stand(ServerRole::Seeks) => {
                format!("{me} has no leader, so it starts looking for one.")
            }
            Testimony::Decide(number, ballot) => {
                let [yes, _, of] = ballot.counts();
                let logged = match of {
                    1 => "the only server has".into(),
                    _ => format!("{yes} of {of} servers have"),
                };
                let number = change(self.run.names(), number.0);
                format!("{me} commits change {number} because {logged} logged it.")
            }
            Testimony::Line(lock, seats) => {
                let session = self.run.names().wording.untimed_grant;
                let deleted = self.expired_waiters(id).into_iter().map(|client| {
                    let (whose, entry) = (self.whose(client), self.entry());
                    format!("{me} deletes {whose} {entry} because its {session} has expired. ")
                });
                deleted.collect::<String>() + &self.line(*lock, seats)
            }
            Testimony::Watched { lock, watcher, of } => {
                let who = self.name(*watcher);
                let what = match of {
                    Some(of) if of == watcher && self.entries_of(*of, id) == 1 => {
                        format!("its own {} is deleted", self.entry())
                    }
                    // A client that does not recognise its own earlier entry waits for that entry
                    // too.
                    Some(of) if of == watcher => {
                        format!("{who}'s own earlier queue entry is deleted")
                    }
                    Some(of) => format!("{} queue entry is deleted", self.whose(*of)),
                    None => format!("the queue for {} changes", self.lock(*lock)),
                };
                format!("{me} will notify {who} when {what}.")
            }
            Testimony::Lapse { client, which, heard, silent, span: lasts } => {
                let truly = self.run.record.event(id).at.since(*heard);
                let by = if truly == *silent { "" } else { " by its own clock" };
                let whose = self.session_of(*client, *which, id);
                let (silent, lasts) = (span(*silent), span(*lasts));
                format!(
                    "{me} has not heard from {whose} for {silent}{by}. The session timeout is \
                     {lasts}, so {me} starts to expire the session."
                )
            }
            _ => format!("{me} does something."),
        }
    }

    fn line(&self, lock: LockId, seats: &[Seat]) -> String {
        let name = self.lock(lock);
        let numbered = |seat: &Seat| format!("{} (number {})", self.name(seat.client), seat.number);
        let holding = seats.iter().filter(|seat| seat.holds).map(numbered);
        let holding: Vec<String> = holding.collect();
        let waiting: Vec<&Seat> = seats.iter().filter(|seat| !seat.holds).collect();
        let mut named: Vec<String> = waiting.iter().take(NAMED).map(|s| numbered(s)).collect();
        if waiting.len() > NAMED {
            named.push(format!("{} more", waiting.len() - NAMED));
        }
        let (held, wait) = (and(&holding), and(&named));
        let is = if waiting.len() > 1 { "are" } else { "is" };
        let verb = if holding.len() > 1 { "hold" } else { "holds" };
        match (holding.is_empty(), named.is_empty()) {
            (true, true) => format!("The queue for {name} is empty."),
            (false, true) => format!("{held} {verb} {name}, and no other client is waiting."),
            (true, false) => format!("No client holds {name}. {wait} {is} waiting in the queue."),
            (false, false) => format!("{held} {verb} {name}. {wait} {is} waiting in the queue."),
        }
    }

    /// `Client A's session`, with an ordinal if the client has had several.
    pub fn session_of(&self, client: ProcId, which: u16, last: EventId) -> String {
        let whose = self.whose(client);
        if which > 1 || self.run.has_had_two_sessions(client, last) {
            return format!("{whose} {} session", ordinal(which));
        }
        format!("{whose} session")
    }

    /// How many entries a client has in the queue at an event.
    pub fn entries_of(&self, client: ProcId, id: EventId) -> usize {
        let seats = self.events_to(id).find_map(|event| match event.note()? {
            Testimony::Line(_, seats) => Some(&seats[..]),
            _ => None,
        });
        seats.unwrap_or_default().iter().filter(|seat| seat.client == client).count()
    }
}
