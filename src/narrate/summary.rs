//! The one-line summary under the picture: what clients believe, what the service says, and what
//! the resource has seen.

use lockscope_core::judge::LockId;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, ProcId, World};
use lockscope_core::systems::{Fact, Locks, Mechanism};

use super::account::{Account, Moment, Tenure};
use super::articles::sentence_case;
use super::format::{and, stopped};
use super::narrator::Narrator;

/// One sentence for each client that thinks it holds a lock, for each lock and for each resource.
pub fn summary(run: &Run, world: &World<Locks>) -> String {
    let narrator = Narrator::of(run);
    let mut parts = Vec::new();
    if let Some(last) = world.events().checked_sub(1).map(EventId) {
        let account = Account::at(run, Moment { event: Some(last.0), at: world.now() });
        let locks = (0..run.names().locks.len() as u16).map(LockId);
        parts.extend(locks.clone().flat_map(|lock| narrator.beliefs(&account, lock, last)));
        parts.extend(locks.map(|lock| narrator.holders_by_service(&account, lock, last)));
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
    fn beliefs(&self, account: &Account, lock: LockId, last: EventId) -> Vec<String> {
        let open =
            account.believed().filter(|hold| hold.lock == lock && hold.tenure != Tenure::AsksAgain);
        open.map(|i| {
            let halt = account.halt(i.client);
            let paused =
                halt.map_or_else(String::new, |(how, _)| format!(" is {} and", stopped(how)));
            let what = self.lock(lock) + &self.bracket(i.grant, last);
            format!("{}{paused} thinks it holds {what}", self.name(i.client))
        })
        .collect()
    }

    /// Names the holders of a lock according to the service.
    fn holders_by_service(&self, account: &Account, lock: LockId, last: EventId) -> String {
        let mut services = self.run.names().of_kind(NodeKind::Service).peekable();
        if services.peek().is_some() && services.all(|p| account.node(p).is_down()) {
            return format!("{} is down", self.service());
        }
        let open = account.held().filter(|hold| hold.lock == lock);
        let holders: Vec<String> = open
            .map(|i| {
                let what = self.lock(lock) + &self.bracket(i.grant, last);
                format!("{} holds {what}", self.name(i.client))
            })
            .collect();
        let fact =
            if holders.is_empty() { format!("{} is free", self.lock(lock)) } else { and(&holders) };
        match self.run.mechanism() {
            Mechanism::Queue(_) => format!("By the queue, {fact}"),
            Mechanism::Quorum => format!("By the keys on the nodes, {fact}"),
            Mechanism::Grant | Mechanism::Record => format!("{} says that {fact}", self.service()),
        }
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
                Fact::Cell { cell, value } => Some(self.cell_with_value(*cell, *value)),
                _ => None,
            })
            .take(3)
            .collect();
        (!cells.is_empty()).then(|| format!("{who} has {}", and(&cells)))
    }
}
