//! The answer to "Why not?" with several servers: a connection, a majority or a watch is missing.

use lockscope_core::judge::{LockId, Testimony};
use lockscope_core::run::{NodeKind, why as causes};
use lockscope_core::sim::{EventId, ProcId, Table, Waiting, What, World};
use lockscope_core::systems::{Fact, Locks};

use super::format::and;
use super::narrator::Narrator;
use super::why_not::Missing;

/// Whether `peer` cannot answer `node`, because it is down, stopped or cut off.
pub(crate) fn is_silent_to(world: &World<Locks>, node: ProcId, peer: ProcId) -> bool {
    let is_cut = world.is_cut(node, peer) || world.is_cut(peer, node);
    world.is_down(peer) || world.halt(peer).is_some() || is_cut
}

impl Narrator<'_> {
    fn servers(&self) -> Vec<ProcId> {
        self.run.names().of_kind(NodeKind::Service).collect()
    }

    /// Clauses that name the servers that are down, stopped, or cut off from `from`.
    pub fn silenced(&self, world: &World<Locks>, from: Option<ProcId>) -> Vec<String> {
        let (mut down, mut still, mut away) = (Vec::new(), Vec::new(), Vec::new());
        for server in self.servers() {
            let cut = |node| world.is_cut(node, server) || world.is_cut(server, node);
            let silent = match (world.is_down(server), world.halt(server)) {
                (true, _) => &mut down,
                (false, Some(_)) => &mut still,
                (false, None) if from.is_some_and(cut) => &mut away,
                (false, None) => continue,
            };
            silent.push(self.name(server));
        }
        let kinds = [
            (down, "is down", "are down"),
            (still, "is paused", "are paused"),
            (away, "is unreachable", "are unreachable"),
        ];
        let kinds = kinds.into_iter().filter(|kind| !kind.0.is_empty());
        kinds
            .map(|(who, one, many)| and(&who) + " " + if who.len() == 1 { one } else { many })
            .collect()
    }

    /// A sentence to append if a node cannot connect to any server.
    pub fn no_server(&self, world: &World<Locks>, node: ProcId) -> String {
        if !self.servers().iter().all(|server| is_silent_to(world, node, *server)) {
            return String::new();
        }
        format!(" Every attempt fails because {}.", and(&self.silenced(world, Some(node))))
    }

    /// Explains a wait for a server majority that is unavailable.
    pub fn no_majority(
        &self,
        world: &World<Locks>,
        node: ProcId,
        waiting: &Waiting,
        last: EventId,
    ) -> Option<Missing> {
        let names = self.run.names();
        names.member(waiting.on)?;
        // A release goes to each server separately and needs no majority.
        if names.deployment.is_independent() && waiting.verb == "release" {
            return None;
        }
        self.no_quorum(world, node, last)
    }

    /// Says which servers a client lacks for a quorum, if it does.
    pub fn no_quorum(&self, world: &World<Locks>, node: ProcId, last: EventId) -> Option<Missing> {
        let names = self.run.names();
        let group = names.group?;
        let (servers, is_independent) = (self.servers(), names.deployment.is_independent());
        let up = |server: &ProcId| !world.is_down(*server) && world.halt(*server).is_none();
        let meet = |a: ProcId, b: ProcId| a == b || !(world.is_cut(a, b) || world.is_cut(b, a));
        let running = || servers.iter().copied().filter(up);
        let around = |node| running().filter(|server| meet(node, *server)).count();
        let there =
            if is_independent { around(node) } else { running().map(around).max().unwrap_or(0) };
        let (all, need) = (servers.len(), servers.len() / 2 + 1);
        if there >= need {
            return None;
        }
        let mut why = self.silenced(world, is_independent.then_some(node));
        if !is_independent && running().count() >= need {
            let which = if why.is_empty() { "the servers" } else { "the others" };
            why.push(format!("the links between {which} are cut"));
        }
        let needs = if is_independent {
            format!("The lock needs {need} of the {all} {}", group.name)
        } else {
            format!("A commit needs {need} of the {all} servers to be connected")
        };
        let words =
            format!("{} is waiting for a quorum. {needs}, but {}.", self.name(node), and(&why));
        let events = || self.run.record.events.iter().enumerate();
        let of_one = |node: ProcId| servers.contains(&node);
        let because = events().take(last.0 as usize + 1).rev().find(|(_, e)| match e.what {
            What::Crash(_) | What::Halt(..) => of_one(e.node) && !up(&e.node),
            What::Cut(to) => of_one(e.node) && world.is_cut(e.node, to),
            _ => false,
        });
        let back = events().skip(last.0 as usize + 1).filter(|(_, e)| match e.what {
            What::Restart | What::Resume => of_one(e.node),
            What::Heal(_) => true,
            _ => false,
        });
        let id = |found: Option<(usize, _)>| found.map(|(index, _)| EventId(index as u32));
        let decides = id(back.take(need - there).last());
        Some(Missing { words, because: id(because), decides })
    }

    /// Explains a wait for a notification when no server has the client's watch.
    pub fn no_watch(
        &self,
        world: &World<Locks>,
        (node, of): (ProcId, ProcId),
        (lock, asked): (LockId, EventId),
        last: EventId,
    ) -> Option<Missing> {
        let sets = |fact: &Fact| matches!(fact, Fact::Watch { watcher, .. } if *watcher == node);
        let keeps =
            |server: &ProcId| !world.is_down(*server) && world.facts(*server).iter().any(sets);
        if self.servers().iter().any(keeps) {
            return None;
        }
        // The watch request may still be in flight.
        let answer = causes::answer(self.run, self.run.record.event(asked).message()?, last)?;
        self.run.record.message(answer).delivered.filter(|delivered| *delivered <= last)?;
        let (me, name) = (self.name(node), self.lock(lock));
        let place = match of == node {
            true => "its own earlier entry".into(),
            false => format!("{} entry", self.whose(of)),
        };
        let mut words = format!(
            "{me} is waiting for {place} to leave the queue for {name}. {me} will never be \
             notified because the servers have lost its watch."
        );
        if self.holders(lock, last).iter().any(|i| i.client == node && i.began > asked) {
            words.push_str(&format!(" It is already {me}'s turn."));
        }
        let session = |what: &What<Testimony>| matches!(what, What::Note(Testimony::Session(_)));
        let because = self.previous(node, last, session).filter(|event| *event > asked);
        Some(Missing { words, because: because.or(Some(asked)), decides: None })
    }

    /// Describes a split vote: the servers that each client has when none has a majority.
    pub fn shared_out(&self, lock: LockId, last: EventId) -> Option<String> {
        let names = self.run.names();
        let group = names.group.filter(|_| names.deployment.is_independent())?;
        let servers = self.servers();
        let mut kept: Table<ProcId, Vec<String>> = Table::new();
        for server in &servers {
            if let Some(client) = self.kept_there(EventId(last.0 + 1), *server, lock) {
                kept.entry(client).or_default().push(self.name(*server));
            }
        }
        let has = kept
            .iter()
            .map(|(client, at)| format!("{} has a key on {}", self.name(*client), and(at)));
        let has = has.collect::<Vec<_>>().join(". ");
        let (need, all) = (servers.len() / 2 + 1, servers.len());
        let has = if has.is_empty() { "The lock is free on every node".into() } else { has };
        Some(format!("A client needs {need} of the {all} {}. {has}.", group.name))
    }

    /// The first voting server whose reply has not reached the client.
    pub fn silent(&self, node: ProcId, waiting: &Waiting, last: EventId) -> Waiting {
        if !self.run.names().deployment.is_independent() || waiting.verb == "acquire" {
            return *waiting;
        }
        let mut each = self.servers().into_iter().map(|on| Waiting { on, ..*waiting });
        let silent = each.find(|waiting| {
            let answer = self.request(node, waiting, last);
            let answer = answer.map(|asked| causes::answer(self.run, asked, last));
            let heard = |msg| self.run.record.message(msg).delivered.is_some_and(|at| at <= last);
            answer.is_some_and(|answer| !answer.is_some_and(heard))
        });
        silent.unwrap_or(*waiting)
    }
}
