//! The facts of a resource and a gateway for display: cells, check, marks and pending operations.

use super::check::{Check, Tokens};
use super::fencing::Guard;
use super::gateway::{Gateway, GatewayState, Item};
use super::protocol::Request;
use super::store::{Parked, Resource};
use crate::judge::{Operation, Write};
use crate::systems::{Fact, Piece};

impl Resource {
    pub(super) fn shown_facts(&self) -> Vec<Fact> {
        let cells =
            self.data.read().iter().map(|(id, cell)| Fact::Cell { cell: *id, value: cell.value });
        let mut facts: Vec<Fact> = cells.collect();
        self.guard.facts(&mut facts);
        for (_, what, _) in &self.parked {
            facts.push(match what {
                Parked::Later(came) => pending("checked, not written", &came.op, &came.write),
                Parked::Asked(came) => pending("asks the service about", &came.op, &came.write),
                Parked::AskedRead(op, ..) => Fact::Row {
                    key: vec![Piece::Word("asks the service about")],
                    value: vec![Piece::Client(op.section.client), Piece::Word("reads")],
                },
            });
        }
        facts
    }
}

impl Gateway {
    pub(super) fn shown_facts(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        self.guard.facts(&mut facts);
        for (_, stage) in &self.stages {
            if let GatewayState::Checked(Item { request: Request::Write(op, write, _), .. }) = stage
            {
                facts.push(pending("checked, not forwarded", op, write));
            }
        }
        let passed =
            self.stages.iter().filter(|s| matches!(s.1, GatewayState::PassedOn { .. })).count();
        for (key, count) in [("forwarded", passed), ("waiting", self.waiting.len())] {
            if count > 0 {
                let value = vec![Piece::Number(count as i64)];
                facts.push(Fact::Row { key: vec![Piece::Word(key)], value });
            }
        }
        facts
    }
}

impl Guard {
    fn facts(&self, facts: &mut Vec<Fact>) {
        let checks = match self.check {
            Check::None if self.has_fenced => "token ≥ highest, with “fence”",
            Check::None => "nothing",
            Check::Token(Tokens::Plain) => "token ≥ highest",
            Check::Token(Tokens::Once) => "token > highest",
            Check::Token(Tokens::Racy) => "token ≥ highest, and writes later",
            Check::Token(Tokens::Volatile) => "token ≥ highest, in memory",
            Check::Claim => "token = claimed token",
            Check::LastClaim => "token = last claimed token",
            Check::Version => "version unchanged since the read",
            Check::Session => "the holder, with the lock service",
            Check::Gateway => "nothing (the gateway checks)",
        };
        let word = |word| vec![Piece::Word(word)];
        facts.push(Fact::Row { key: word("checks"), value: word(checks) });
        if !self.check.keeps_mark() && !self.has_fenced {
            return;
        }
        let claims = matches!(self.check, Check::Claim | Check::LastClaim);
        if self.marks().is_empty() {
            let key = if claims { "claimed token" } else { "highest token" };
            facts.push(Fact::Row { key: word(key), value: word("none yet") });
        }
        for (lock, token) in self.marks() {
            facts.push(Fact::Mark { lock: *lock, token: *token, claimed: claims });
        }
    }
}

/// The row that shows a pending write.
fn pending(key: &'static str, op: &Operation, write: &Write) -> Fact {
    let value = vec![
        Piece::Client(op.section.client),
        Piece::Cell(op.cell),
        Piece::Word("="),
        Piece::Number(write.value),
    ];
    Fact::Row { key: vec![Piece::Word(key)], value }
}
