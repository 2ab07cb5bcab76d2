//! Facts for display: a Redis server's role and lock keys, and a Redlock client's answers.

use super::keyspace::Keyspace;
use super::redlock_client::RedlockClient;
use super::redlock_round::{Round, RoundPurpose};
use super::server::Server;
use super::string::Text;
use super::testimony::{HeldKey, Witness, gone_at, text};
use crate::judge::Token;
use crate::sim::{ClockKind, Clocks, Micros};
use crate::systems::{Fact, Piece};

impl Server {
    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        // The judge hears of lost keys only when the server joins, but it offers none before that.
        if self.is_out {
            return vec![role(vec![Piece::Word("offline")])];
        }
        if self.group.is_empty() {
            return self.witness.facts(now, clocks, self.ttl);
        }
        let (value, locks) = match self.upstream {
            None => (vec![Piece::Word("primary")], self.witness.facts(now, clocks, self.ttl)),
            Some(upstream) => (
                vec![Piece::Word("replica of"), Piece::Client(upstream.master)],
                self.witness.copies(&self.keys, now, clocks, self.ttl),
            ),
        };
        std::iter::once(role(value)).chain(locks).collect()
    }
}

fn role(value: Vec<Piece>) -> Fact {
    Fact::Row { key: vec![Piece::Word("role")], value }
}

impl Witness {
    /// The facts about a replica's copies of the locks.
    fn copies(&self, keys: &Keyspace, now: Micros, clocks: &Clocks, ttl: Micros) -> Vec<Fact> {
        let mut facts = Vec::new();
        let wall = clocks.get(ClockKind::Wall);
        for seat in &self.seats {
            let lock = seat.lock;
            let live = keys.live(&seat.keys.lock, wall.read(now).0.div_euclid(1_000));
            facts.push(match live {
                Some(_) => Fact::Copy { lock, token: text(live).and_then(Text::number).map(Token) },
                None => {
                    Fact::Row { key: vec![Piece::Lock(lock)], value: vec![Piece::Word("no copy")] }
                }
            });
            if let Some(end) = live.and_then(|entry| entry.expires) {
                facts.push(Fact::Ring { lock, until: wall.when(now, gone_at(end)), span: ttl });
            }
        }
        facts
    }

    /// The facts about a master's locks.
    fn facts(&self, now: Micros, clocks: &Clocks, ttl: Micros) -> Vec<Fact> {
        let mut facts = Vec::new();
        let wall = clocks.get(ClockKind::Wall);
        for seat in &self.seats {
            let lock = seat.lock;
            let live =
                |held: &&HeldKey| held.expires.is_none_or(|end| wall.read(now) < gone_at(end));
            let Some(held) = seat.held.as_ref().filter(live) else {
                facts.push(Fact::free(lock));
                continue;
            };
            facts.push(Fact::holder(lock, held.client, held.token));
            facts.extend(held.holds.map(|count| Fact::HoldCount { lock, count }));
            if let Some(end) = held.expires {
                facts.push(Fact::Ring { lock, until: wall.when(now, gone_at(end)), span: ttl });
            }
        }
        facts
    }
}

impl RedlockClient {
    pub(super) fn shown_facts(&self) -> Vec<Fact> {
        let asks =
            |round: &&Round| matches!(round.aim, RoundPurpose::Acquire | RoundPurpose::Extend);
        let asked: Vec<&Round> = self.rounds.iter().filter(asks).collect();
        let told = self.last.iter().filter(|last| asked.iter().all(|round| round.lock != last.0));
        let ticks = |label, answers| Fact::Ticks { label, answers };
        let open = asked.iter().map(|round| ticks("replies so far", round.answered().collect()));
        open.chain(told.map(|last| ticks("last replies", last.1.clone()))).collect()
    }
}
