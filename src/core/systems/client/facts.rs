//! A client's facts for display: the locks that it believes it holds, and its own deadlines.

use super::process::Client;
use crate::sim::{Clocks, Micros};
use crate::systems::{Fact, Piece};

impl Client {
    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (lock, held) in &self.state.held {
            let value = match held.token {
                Some(token) => vec![Piece::Word("I hold"), Piece::Token(token)],
                None => vec![Piece::Word("I hold it")],
            };
            facts.push(Fact::Row { key: vec![Piece::Lock(*lock)], value });
            if let Some(deadline) = held.deadline {
                let clock = clocks.get(self.state.clock());
                let (until, span) = (clock.when(now, deadline), clock.read(now).until(deadline));
                facts.push(Fact::Ring { lock: *lock, until, span });
            }
        }
        for (lock, _, token) in self.state.last.iter().filter(|l| !self.state.believes(l.0)) {
            let value = match token {
                Some(token) => vec![Piece::Word("no longer mine, I had"), Piece::Token(*token)],
                None => vec![Piece::Word("no longer mine")],
            };
            facts.push(Fact::Row { key: vec![Piece::Lock(*lock)], value });
        }
        facts.extend(self.library.facts(now, clocks));
        facts
    }
}
