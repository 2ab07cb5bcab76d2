//! The broker's facts for display: owners, messages, offsets and sessions.

use super::server::Broker;
use crate::judge::LockId;
use crate::sim::{Clocks, Micros};
use crate::systems::{Fact, Piece};

/// How many uncommitted messages of a partition are listed.
const LISTED: usize = 8;

impl Broker {
    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let (group, mut facts) = (&self.group, Vec::new());
        for (index, log) in self.logs.iter().enumerate() {
            let (partition, committed) = (LockId(index as u16), group.committed[index]);
            facts.push(match group.owner(partition) {
                Some(owner) => Fact::holder(partition, owner.id.0, Some(group.generation)),
                None => Fact::free(partition),
            });
            let row = |what, value| Fact::Row {
                key: vec![Piece::Word(what), Piece::Lock(partition)],
                value,
            };
            facts.push(row("committed offset of", vec![Piece::Number(committed as i64)]));
            let backlog = &log.messages[committed..];
            if !backlog.is_empty() {
                let mut listed: Vec<Piece> =
                    backlog.iter().take(LISTED).map(|value| Piece::Number(*value)).collect();
                if backlog.len() > LISTED {
                    listed.push(Piece::Word("…"));
                }
                facts.push(row("uncommitted in", listed));
            }
        }
        for member in &group.members {
            let (client, span) = (member.id.0, group.session_timeout);
            facts.push(if member.joining.is_some() {
                Fact::Row {
                    key: vec![Piece::Client(client)],
                    value: vec![Piece::Word("waits for the rebalance")],
                }
            } else {
                let until = clocks.mono.when(now, member.heard.plus(span));
                Fact::Session {
                    client,
                    which: member.session(),
                    until,
                    span,
                    rounded: Micros::ZERO,
                }
            });
        }
        facts
    }
}
