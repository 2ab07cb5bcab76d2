//! The one-line summary under the picture: what clients believe, what the service says, and what
//! the resource has seen.

use lockscope_core::judge::{IntervalKind, LockId};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, ProcId, World};
use lockscope_core::systems::{Fact, Locks};

use super::articles::sentence_case;
use super::format::{and, one_line, stopped};
use super::narrator::Narrator;

/// One sentence for each client that thinks it holds a lock, for each lock and for each resource.
pub fn summary(run: &Run, world: &World<Locks>) -> String {
    let narrator = Narrator::of(run);
    let mut parts = Vec::new();
    if let Some(last) = world.events().checked_sub(1).map(EventId) {
        for lock in 0..run.names().locks.len() {
            parts.extend(narrator.beliefs(world, LockId(lock as u16), last));
        }
        for lock in 0..run.names().locks.len() {
            parts.push(narrator.truths(world, LockId(lock as u16), last));
        }
    }
    let resources = run.names().database.into_iter().chain(run.names().of_kind(NodeKind::Gateway));
    let resources = resources.chain(run.names().of_kind(NodeKind::Resource));
    parts.extend(resources.filter_map(|node| narrator.seen(world, node)));
    if parts.is_empty() {
        return "Nothing has happened yet.".into();
    }
    sentence_case(run.names(), &format!("{}.", parts.join(". ")))
}

impl Narrator<'_> {
    /// One clause for each client that believes it holds a lock.
    fn beliefs(&self, world: &World<Locks>, lock: LockId, last: EventId) -> Vec<String> {
        let open = self.open_at(IntervalKind::Belief, last);
        let open = open.filter(|i| i.lock == lock && i.ended != Some(last));
        open.map(|i| {
            let halt = world.halt(i.client);
            let paused =
                halt.map_or_else(String::new, |(how, _)| format!(" is {} and", stopped(how)));
            let what = self.lock(lock) + &self.bracket(i.grant, last);
            format!("{}{paused} thinks it holds {what}", self.name(i.client))
        })
        .collect()
    }

    /// Names the holders of a lock according to the service.
    fn truths(&self, world: &World<Locks>, lock: LockId, last: EventId) -> String {
        let mut services = self.run.names().of_kind(NodeKind::Service).peekable();
        if services.peek().is_some() && services.all(|p| world.is_down(p)) {
            return format!("{} is down", self.service());
        }
        let open = self.open_at(IntervalKind::Truth, last);
        let open = open.filter(|i| i.lock == lock && i.ended != Some(last));
        let holders: Vec<String> = open
            .map(|i| {
                let what = self.lock(lock) + &self.bracket(i.grant, last);
                format!("{} holds {what}", self.name(i.client))
            })
            .collect();
        if holders.is_empty() {
            return format!("{} says that {} is free", self.service(), self.lock(lock));
        }
        format!("{} says that {}", self.service(), and(&holders))
    }

    /// The highest token that a resource has seen, or its cell values if it checks no tokens.
    fn seen(&self, world: &World<Locks>, node: ProcId) -> Option<String> {
        let facts = world.facts(node);
        let token = facts.iter().find_map(|fact| match fact {
            Fact::Mark { token, .. } => Some(*token),
            _ => None,
        });
        let who = self.name(node);
        if let Some(token) = token {
            return Some(format!("{who} has seen {}", self.token(token)));
        }
        let cells: Vec<String> = facts
            .iter()
            .filter_map(|fact| match fact {
                Fact::Cell { cell, value } => {
                    Some(format!("{} = {value}", one_line(self.run.names().cell(*cell))))
                }
                _ => None,
            })
            .take(3)
            .collect();
        (!cells.is_empty()).then(|| format!("{who} has {}", and(&cells)))
    }
}
