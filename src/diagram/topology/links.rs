//! Topology view of the network: links, cuts and the line from a lock to its resource.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, ProcId, What};

use super::builder::TopologyBuilder;
use super::nodes::BOX;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Point, Shape};

/// How far the ends of two links lie apart at a box.
const PORT: i32 = 16;

impl TopologyBuilder<'_> {
    /// The two ends of the link between two nodes. The end at `client` comes first, even if that
    /// node is a server.
    pub(super) fn ends(&self, client: ProcId, peer: ProcId) -> Option<(Point, Point)> {
        let (from, to) = (self.spot(client)?.area, self.spot(peer)?.area);
        if self.is_member(client) && self.is_member(peer) {
            // Links between servers run along the bottom of their row.
            let foot = |area: Area| Point {
                x: (area.left + area.right) / 2,
                y: area.bottom + if from.left < to.left { 5 } else { 9 },
            };
            return Some((foot(from), foot(to)));
        }
        if self.kind(client) != NodeKind::Client {
            let x = from.left + (from.right - from.left) / 4;
            let down = from.top < to.top;
            let (start, end) = if down { (from.bottom, to.top) } else { (from.top, to.bottom) };
            return Some((Point { x, y: start }, Point { x, y: end }));
        }
        let place = |of_client: bool, node: ProcId| {
            let column = self
                .out
                .spots
                .iter()
                .filter(|s| (self.kind(s.node) == NodeKind::Client) == of_client);
            let count = column.clone().count() as i32;
            let index = column.clone().position(|s| s.node == node).unwrap_or(0) as i32;
            (2 * index - count + 1) * PORT.min((BOX - 20) / count.max(1)) / 2
        };
        let middle = |area: Area| (area.top + area.bottom) / 2;
        if self.run.names().member(peer).is_some() {
            let start = Point { x: from.right, y: middle(from) + place(false, peer) };
            let x = (to.left + to.right + place(true, client)) / 2;
            return Some((start, Point { x, y: to.bottom }));
        }
        Some((
            Point { x: from.right, y: middle(from) + place(false, peer) },
            Point { x: to.left, y: middle(to) + place(true, client) },
        ))
    }

    /// Draws the network links and their cuts.
    pub(super) fn links(&mut self) {
        let clients: Vec<ProcId> = self.run.names().of_kind(NodeKind::Client).collect();
        let peers: Vec<ProcId> = self
            .out
            .spots
            .iter()
            .map(|s| s.node)
            .filter(|n| self.kind(*n) != NodeKind::Client)
            .collect();
        let before = peers.iter().filter(|p| self.kind(**p) == NodeKind::Gateway).copied();
        let talk = [clients, before.collect()].concat();
        for client in talk {
            let own = self.kind(client);
            // A gateway links only to resources.
            let behind =
                |p: &&ProcId| own == NodeKind::Client || self.kind(**p) == NodeKind::Resource;
            for peer in peers.iter().filter(behind).copied().collect::<Vec<_>>().iter() {
                let Some((from, to)) = self.ends(client, *peer) else { continue };
                if self.crowd && own == NodeKind::Client {
                    self.cut(client, *peer, from, to);
                    continue;
                }
                self.push(EventId(0), Role::Muted, Shape::Link { from, to, dotted: false });
                self.cut(client, *peer, from, to);
            }
        }
    }

    fn cut(&mut self, client: ProcId, peer: ProcId, from: Point, to: Point) {
        let (there, back) = (self.world.is_cut(client, peer), self.world.is_cut(peer, client));
        if !there && !back {
            return;
        }
        let ways = [(client, peer), (peer, client)];
        let event = self.previous(|node, what| match what {
            What::Cut(to) => ways.contains(&(node, *to)),
            _ => false,
        });
        let middle = Point { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
        let (top, bottom) = (middle.y - 14, middle.y + 14);
        self.push(event, Role::Ink, Shape::Cut { x: middle.x, top, bottom });
        let words = match (there, back) {
            (true, true) => "cut",
            (true, false) => "cut →",
            _ => "cut ←",
        };
        let at = Point { x: middle.x, y: bottom + 13 };
        self.words(event, Role::Ink, words, at, Anchor::Middle);
    }

    /// Each lock is joined by name to the resource that it guards.
    pub(super) fn guards(&mut self) {
        let names = self.run.names();
        let services: Vec<ProcId> = names.of_kind(NodeKind::Service).collect();
        let resources: Vec<ProcId> = names.of_kind(NodeKind::Resource).collect();
        let Some(service) = services.last().and_then(|s| self.spot(*s)).map(|s| s.area) else {
            return;
        };
        for resource in resources {
            let Some(area) = self.spot(resource).map(|s| s.area) else { continue };
            let cell = names.homes.iter().position(|home| *home == resource);
            let lock = cell.and_then(|c| names.guards.get(c)).map(|l| names.lock(*l));
            let x = (area.left + area.right) / 2;
            let (from, to) = (Point { x, y: service.bottom }, Point { x, y: area.top });
            self.push(EventId(0), Role::Ink, Shape::Link { from, to, dotted: true });
            let words = match lock {
                Some(lock) if names.locks.len() > 1 => format!("{lock} guards this"),
                _ => "the lock guards this".into(),
            };
            let at = Point { x, y: area.top - 8 };
            self.words(EventId(0), Role::Muted, &words, at, Anchor::Middle);
        }
    }
}
