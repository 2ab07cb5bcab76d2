//! Sentences for consensus systems: leaders, decided changes, sessions and client-kept lock queues.

use crate::judge::{LockId, Seat, ServerRole, Testimony};
use crate::narrate::format::{change, ordinal, span};
use crate::narrate::narrator::Narrator;
use crate::sim::{EventId, ProcId};

/// The maximum number of waiting clients that a sentence names.
const NAMED: usize = 4;

impl Narrator<'_> {
    /// The sentence for testimony from a consensus server.
    pub fn consensus_sentence(&self, id: EventId, node: ProcId, note: &Testimony) -> String {
        let me = self.label(node);
        match note {
            Testimony::Stand(ServerRole::Leads(term)) => {
                let word = self.run.names().wording.term;
                format!("{me} leads from now on, in {word} {term}.")
            }
            Testimony::Stand(ServerRole::Follows(leader)) => {
                format!("{me} follows {} from now on.", self.label(*leader))
            }
            Testimony::Stand(ServerRole::Seeks) => {
                format!("{me} knows of nobody who leads, and looks for a leader.")
            }
            Testimony::Decide(number, ballot) => {
                let [yes, _, of] = ballot.counts();
                let number = change(self.run.names(), number.0);
                format!("Change {number} is decided: {yes} of {of} servers have logged it.")
            }
            Testimony::Line(lock, seats) => self.line(*lock, seats),
            Testimony::Watched { lock, watcher, of } => {
                let who = self.label(*watcher);
                let what = match of {
                    // A client that does not recognise its own earlier entry waits for that entry
                    // too.
                    Some(of) if of == watcher => {
                        format!("an earlier place of {who} in the queue is gone, its own")
                    }
                    Some(of) => format!("{} place in the queue is gone", self.whose(*of)),
                    None => format!("anything changes in the queue for {}", self.lock(*lock)),
                };
                format!("{me} will tell {who} when {what}.")
            }
            Testimony::Lapse { client, which, heard, silent, span: lasts } => {
                let truly = self.run.record.event(id).at.since(*heard);
                let by = if truly == *silent { "" } else { " by its own clock" };
                let whose = self.session_of(*client, *which, id);
                let (silent, lasts) = (span(*silent), span(*lasts));
                format!(
                    "{me} has heard nothing of {whose} for {silent}{by}, and {lasts} are allowed: it \
                     wants the session to end."
                )
            }
            _ => format!("{me} does something."),
        }
    }

    fn line(&self, lock: LockId, seats: &[Seat]) -> String {
        let name = self.lock(lock);
        let numbered = |seat: &Seat| format!("{} ({})", self.label(seat.client), seat.number);
        let holding = seats.iter().filter(|seat| seat.holds).map(numbered);
        let holding: Vec<String> = holding.collect();
        let waiting: Vec<&Seat> = seats.iter().filter(|seat| !seat.holds).collect();
        let mut named: Vec<String> = waiting.iter().take(NAMED).map(|s| numbered(s)).collect();
        if waiting.len() > NAMED {
            named.push(format!("{} more", waiting.len() - NAMED));
        }
        let (held, wait) = (crate::narrate::format::and(&holding), named.join(", then "));
        let verb = if holding.len() > 1 { "hold" } else { "holds" };
        match (holding.is_empty(), named.is_empty()) {
            (true, true) => format!("The queue for {name} is empty."),
            (false, true) => format!("{held} {verb} {name}; nobody waits in the queue."),
            (true, false) => format!("Nobody holds {name}; in the queue: {wait}."),
            (false, false) => format!("{held} {verb} {name}; in the queue: {wait}."),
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
}
