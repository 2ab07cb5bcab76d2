//! The lease server's facts for display: holders, deadlines and waiters.

use super::server::Server;
use crate::judge::LockId;
use crate::sim::{Clocks, Micros};
use crate::systems::{CLOSED, Fact, Piece};

impl Server {
    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (index, state) in self.locks.iter().enumerate() {
            let lock = LockId(index as u16);
            if state.holders.is_empty() {
                let until = state.closed_until.and_then(|t| clocks.get(self.clock).when(now, t));
                let value = match until.filter(|until| *until > now) {
                    Some(until) => vec![Piece::Word(CLOSED), Piece::Moment(until)],
                    None => vec![Piece::Word("free")],
                };
                facts.push(Fact::Row { key: vec![Piece::Lock(lock)], value });
            }
            for holder in &state.holders {
                let mut value = vec![Piece::Client(holder.owner.0), Piece::Word("holds")];
                value.push(holder.token.map_or(Piece::Word("it"), Piece::Token));
                facts.push(Fact::Row { key: vec![Piece::Lock(lock)], value });
                let until = clocks.get(self.clock).when(now, holder.deadline);
                facts.push(Fact::Ring { lock, until, span: self.ttl });
            }
            if !state.waiting.is_empty() {
                let waiting = state.waiting.iter().map(|w| w.owner.0).collect();
                facts.push(Fact::Queue { lock, waiting });
            }
        }
        facts
    }
}
