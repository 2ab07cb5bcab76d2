//! The broker's facts for display: owners, messages, offsets and sessions.

use super::server::Broker;
use crate::judge::LockId;
use crate::sim::{Clocks, Micros};
use crate::systems::{Fact, Piece};

/// The most messages in a partition's window, and the most uncommitted ones that are listed.
const LISTED: usize = 8;
/// The most committed messages in the window.
const DONE: usize = 2;

/// A window around the committed offset, and a row for the backlog that the window leaves out.
fn partition_facts(lock: LockId, log: &[i64], committed: usize, facts: &mut Vec<Fact>) {
    let first = committed.saturating_sub(DONE);
    let end = log.len().min(first + LISTED);
    facts.push(Fact::Partition { lock, first, messages: log[first..end].to_vec(), committed });
    if end < log.len() {
        let listed = log.len().min(committed + LISTED);
        let mut value: Vec<Piece> = log[end..listed].iter().copied().map(Piece::Number).collect();
        value.extend((listed < log.len()).then_some(Piece::Word("…")));
        facts.push(Fact::Row {
            key: vec![Piece::Word("also uncommitted in"), Piece::Lock(lock)],
            value,
        });
    }
}

impl Broker {
    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let (group, mut facts) = (&self.group, Vec::new());
        for (index, log) in self.logs.iter().enumerate() {
            let (partition, committed) = (LockId(index as u16), group.committed[index]);
            facts.push(match group.owner(partition) {
                Some(owner) => Fact::holder(partition, owner.id.0, Some(group.generation)),
                None => Fact::free(partition),
            });
            partition_facts(partition, &log.messages, committed, &mut facts);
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
