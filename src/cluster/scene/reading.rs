//! What every part of a scene is read from. The file of each part adds its own methods.

use lockscope_core::judge::{LockId, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{CrashKind, Event, EventId, Micros, ProcId, World};
use lockscope_core::systems::{Fact, Locks};
use lockscope_narrate::account::{Account, Hold, Moment, Process};
use lockscope_narrate::{Ledger, short_name};

use super::model::{Client, Condition, News, Scene, Server};
use crate::partition::Sides;
use crate::tiers::{Tiers, peers};
use crate::traffic::Traffic;
use crate::waiting_cost::WaitingCost;

/// How long the picture remembers an expiry or a refusal.
pub(crate) const LINGER: Micros = Micros::from_millis(1200);

/// What reads the shapes of `shapes.rs`.
pub(crate) struct ShapeReaders {
    /// Adds the parts that belong to no single node: the saga and the chart of refusals.
    pub(super) scene: fn(&Reading, &mut Scene, &WaitingCost),
    pub(super) rule: fn(&Reading, &mut Server),
    /// Adds the servers of a group, and returns the one that knows most.
    pub(super) group: fn(&Reading, &mut Server) -> Option<ProcId>,
    /// Adds what the given node knows.
    pub(super) server: fn(&Reading, &mut Server, Option<ProcId>),
    pub(super) client: fn(&Reading, &mut Client),
}

/// A run at one event.
pub(crate) struct Reading<'r> {
    pub(super) run: &'r Run,
    pub(super) tiers: &'r Tiers,
    pub(super) traffic: &'r [Traffic],
    pub(super) ledger: &'r Ledger,
    pub(super) world: &'r World<Locks>,
    pub(super) moment: Moment,
    pub(super) account: Account<'r>,
    pub(super) shapes: Option<&'r ShapeReaders>,
    sides: Sides,
    /// The facts of each node.
    facts: Vec<Vec<Fact>>,
}

impl<'r> Reading<'r> {
    pub fn new(
        run: &'r Run,
        tiers: &'r Tiers,
        traffic: &'r [Traffic],
        ledger: &'r Ledger,
        world: &'r World<Locks>,
        moment: Moment,
        shapes: Option<&'r ShapeReaders>,
    ) -> Reading<'r> {
        let account = Account::at(run, moment);
        let nodes = (0..run.names().nodes.len() as u16).map(ProcId);
        // The dot of a client in a crowd shows none of its facts.
        let is_dot = |node| tiers.is_crowd && tiers.row(node) == Some(tiers.clients);
        let facts = nodes.map(|n| if is_dot(n) { Vec::new() } else { world.facts(n) }).collect();
        let sides = Sides::of(tiers, &account);
        Reading { run, tiers, traffic, ledger, world, moment, account, shapes, sides, facts }
    }

    pub fn scene(&self, cost: &WaitingCost) -> Scene {
        let words = self.are_many().then(|| cost.words(self.moment));
        let mut scene = Scene { flights: self.flights(), cost: words, ..Scene::default() };
        if let Some(shapes) = self.shapes {
            (shapes.scene)(self, &mut scene, cost);
        }
        for (index, row) in self.tiers.rows.iter().enumerate() {
            if index == self.tiers.clients {
                scene.clients = self.clients(row);
            } else {
                scene.servers.extend(row.iter().map(|place| self.server(*place)));
            }
        }
        (scene.has_cuts, scene.sides) = (self.account.has_cuts(), self.sides.clone());
        scene.cuts.extend(self.tiers.wires.iter().filter(|wire| self.is_cut(**wire)));
        scene
    }

    pub(super) fn facts(&self, node: ProcId) -> &[Fact] {
        &self.facts[usize::from(node.0)]
    }

    pub(super) fn name(&self, node: ProcId) -> String {
        short_name(self.run, node)
    }

    /// The events that have happened, newest first.
    pub(super) fn past(&self) -> impl Iterator<Item = (EventId, &'r Event<Testimony>)> + use<'r> {
        let events = self.run.record.events[..self.moment.count()].iter().enumerate().rev();
        events.map(|(index, event)| (EventId(index as u32), event))
    }

    /// A node's own events that have happened, newest first.
    pub(super) fn own_past(
        &self,
        node: ProcId,
    ) -> impl Iterator<Item = &'r Event<Testimony>> + use<'r> {
        self.past().map(|(_, event)| event).filter(move |event| event.node == node)
    }

    /// The events that the picture still remembers, newest first.
    pub(super) fn recent(&self) -> impl Iterator<Item = &'r Event<Testimony>> + use<'r> {
        let since = self.moment.at.since(LINGER);
        self.past().map(|(_, event)| event).take_while(move |event| event.at >= since)
    }

    pub(super) fn held(&self, lock: LockId, client: ProcId) -> Option<Hold> {
        self.account.held().find(|hold| (hold.lock, hold.client) == (lock, client))
    }

    pub(super) fn is_apart(&self, one: ProcId, other: ProcId) -> bool {
        self.account.is_apart(one, other)
    }

    /// A wire to a group is cut if it reaches none of the servers.
    fn is_cut(&self, (upper, lower): (ProcId, ProcId)) -> bool {
        self.tiers.nodes(upper).iter().all(|node| self.is_apart(*node, lower))
    }

    pub(super) fn condition(&self, node: ProcId) -> Condition {
        let has_cut = (0..self.facts.len() as u16).any(|other| self.is_apart(node, ProcId(other)));
        let is_isolated = has_cut && peers(self.run, node).all(|other| self.is_apart(node, other));
        let apart = if has_cut { self.unseen_cuts(node) } else { Vec::new() };
        let mut condition = Condition { is_isolated, apart, ..Condition::default() };
        if let Process::Down(how) = self.account.node(node).process {
            return Condition { is_down: true, is_shut_down: how == CrashKind::Clean, ..condition };
        }
        condition.halt = self.account.halt(node);
        let tasks = self.run.names().tasks.get(usize::from(node.0)).into_iter().flatten();
        let paused =
            tasks.enumerate().find(|(task, _)| self.world.task_paused_until(node, *task).is_some());
        condition.paused_task = paused.map(|(_, name)| name.clone());
        self.read_clock(node, &mut condition);
        condition
    }

    /// Names the nodes that a server cannot reach, where no cut wire shows that. The many wires to
    /// independent servers are hard to follow.
    fn unseen_cuts(&self, node: ProcId) -> Vec<String> {
        let Sides { cut_off, isolated, .. } = &self.sides;
        if isolated.contains(&node) || self.tiers.row(node) == Some(self.tiers.clients) {
            return Vec::new();
        }
        let names = self.run.names();
        let is_voter = names.deployment.is_independent() && names.member(node).is_some();
        let shows = |other| {
            let wire = self.tiers.wire(node, other);
            let is_drawn = |wire| self.tiers.wires.contains(&wire) && self.is_cut(wire);
            let is_across = cut_off.contains(&node) != cut_off.contains(&other);
            let copies = |replica, primary| {
                self.world.insides(replica).primary == Some(primary) && !self.world.is_down(replica)
            };
            is_across
                || copies(node, other)
                || copies(other, node)
                || isolated.contains(&other)
                || !is_voter && wire.is_some_and(is_drawn)
        };
        // Of two servers in one box, the lonelier one names the cut between them.
        let group = &self.tiers.group;
        let cuts = |own| group.iter().filter(|other| self.is_apart(own, **other)).count();
        let names_it = |other| group.contains(&other) && (cuts(other), node) > (cuts(node), other);
        let apart = peers(self.run, node)
            .filter(|other| self.is_apart(node, *other) && !shows(*other) && !names_it(*other));
        apart
            .map(|other| names.member(other).map_or_else(|| self.name(other), String::from))
            .collect()
    }
}

impl News {
    pub(super) fn at(event: &Event<Testimony>, text: String) -> News {
        News { text, until: event.at.plus(LINGER) }
    }
}
