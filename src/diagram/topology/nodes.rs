//! Topology view of the nodes: their boxes, status lines, bars and session countdowns.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Halt, Micros, ProcId};
use lockscope_core::systems::{Fact, UNNUMBERED};
use lockscope_narrate as narrate;

use super::builder::{Spot, TopologyBuilder};
use crate::layout::short_names::cut_short;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Lane, Point, Shape, Words};
use crate::scene::names::short;
use crate::text_width::{SIZE, fit, width as width_of};

/// The height of a node's box.
pub(super) const BOX: i32 = 74;
/// The size of a node's name.
const NAME: i32 = 13;
/// The room at the edge of the picture.
const EDGE: i32 = 10;
/// The size of a client's box in a crowd.
const CELL: [i32; 2] = [38, 28];

impl TopologyBuilder<'_> {
    /// Gives every node its box: two columns, each evenly filled.
    pub(super) fn place(&mut self, width: i32) {
        let names = self.run.names();
        let clients: Vec<ProcId> = names.of_kind(NodeKind::Client).collect();
        let services = names.of_kind(NodeKind::Service);
        let (row, mut right): (Vec<ProcId>, Vec<ProcId>) =
            services.partition(|node| names.member(*node).is_some());
        right.extend(names.of_kind(NodeKind::Gateway));
        right.extend(names.of_kind(NodeKind::Resource));
        let width = width.max(300);
        let wide = (width * 36 / 100).clamp(112, 200);
        let alone = if self.crowd { 1 } else { clients.len() };
        let rows = alone.max(right.len()).max(1) as i32;
        let mut pitch =
            if width < 560 { (380 / rows).clamp(124, 170) } else { (540 / rows).clamp(140, 250) };
        self.out.width = width;
        let mut above = self.row(&row, EDGE + wide, width - EDGE);
        above = self.line(above, EDGE + wide, width - EDGE);
        let mut columns = vec![(right, width - EDGE - wide)];
        if self.crowd {
            let cells = self.cells(&clients, EDGE, wide);
            pitch = pitch.max((cells - above) / rows);
        } else {
            columns.insert(0, (clients, EDGE));
        }
        self.out.height = above + rows * pitch + 2 * EDGE;
        for (nodes, left) in columns {
            let each = rows * pitch / (nodes.len() as i32).max(1);
            for (index, node) in nodes.into_iter().enumerate() {
                let top = above + EDGE + each * index as i32 + (each - BOX) / 2;
                let area = Area { left, top, right: left + wide, bottom: top + BOX };
                let label = fit(&names.node(node).label, wide - 12, NAME, true);
                self.out.spots.push(Spot { node, area, label, says: String::new() });
            }
        }
    }

    pub(super) fn boxes(&mut self, lanes: &[Lane]) {
        for index in 0..self.out.spots.len() {
            let Some(spot) = self.out.spots.get(index).cloned() else { continue };
            let (node, area) = (spot.node, spot.area);
            let member = self.run.names().member(node).map(str::to_string);
            let status = self.last.and_then(|last| {
                let lane = lanes.iter().find(|l| l.node == node)?;
                let next = lane.statuses.partition_point(|s| s.event <= last);
                lane.statuses.get(next.checked_sub(1)?)
            });
            let event = status.map_or(EventId(0), |s| s.event);
            self.push(event, Role::Ink, Shape::Box { area });
            if self.crowd && self.kind(node) == NodeKind::Client {
                let says = self.cell(node, area, event);
                if let Some(spot) = self.out.spots.get_mut(index) {
                    spot.says = status.map_or(String::new(), |s| s.text.clone()) + says;
                }
                continue;
            }
            if let Some(name) = member {
                let said = status.map_or(String::new(), |s| s.text.clone());
                let says = [Some(said), self.more(node)].into_iter().flatten();
                let says: Vec<String> = says.filter(|words| !words.is_empty()).collect();
                self.card(node, area, &name, event);
                if let Some(spot) = self.out.spots.get_mut(index) {
                    spot.says = says.join(", ");
                }
                continue;
            }
            self.rings(node, area);
            self.session(node, area);
            self.ticks(node, area);
            let bars = self.bars(node, area);
            let x = area.left + 10 + bars;
            let most = area.right - x - 6;
            let mut words = vec![status.map_or(String::new(), |s| s.text.clone())];
            words.extend(self.more(node));
            let title = Words {
                size: NAME,
                strong: true,
                ..Words::new(
                    fit(&spot.label, most, NAME, true),
                    Point { x, y: area.top + 21 },
                    Anchor::Start,
                )
            };
            self.push(event, Role::Ink, Shape::Words(title));
            for (row, text) in words.iter().filter(|w| !w.is_empty()).take(2).enumerate() {
                let at = Point { x, y: area.top + 41 + 18 * row as i32 };
                let role = if row == 0 { self.role(node) } else { Role::Muted };
                // If the time does not fit, keep the state word before it.
                let short = text.split(" to ").next().unwrap_or_default();
                let fits = width_of(text, SIZE, false, false) <= most;
                let text = if fits { text.clone() } else { fit(short, most, SIZE, false) };
                self.words(event, role, &text, at, Anchor::Start);
            }
            if let Some(spot) = self.out.spots.get_mut(index) {
                spot.says =
                    words.into_iter().filter(|w| !w.is_empty()).collect::<Vec<_>>().join(", ");
            }
        }
    }

    /// Draws a client's belief and truth with the same bars as the diagram. Returns their width.
    fn bars(&mut self, node: ProcId, area: Area) -> i32 {
        if self.kind(node) != NodeKind::Client {
            return 0;
        }
        let bar = |left: i32| Area {
            left: area.left + left,
            top: area.top + 12,
            right: area.left + left + 12,
            bottom: area.bottom - 12,
        };
        let role = self.role(node);
        let belief = self.open(IntervalKind::Belief, node).map(|i| i.began);
        let truth = self.open(IntervalKind::Truth, node).map(|i| i.began);
        if let Some(event) = belief {
            self.push(event, role, Shape::Belief { area: bar(8) });
        }
        if let Some(event) = truth {
            self.push(event, Role::Hold, Shape::Truth { area: bar(24) });
        }
        34
    }

    /// The second status line: a stop and its end, or the expiry time and waiting clients.
    fn more(&self, node: ProcId) -> Option<String> {
        self.last?;
        if self.world.is_down(node) {
            return None;
        }
        if let Some((how, until)) = self.world.halt(node) {
            let how = match how {
                Halt::Pause => "paused",
                Halt::Suspend => "suspended",
                Halt::Freeze => "frozen",
            };
            return Some(format!("{how} to {}", narrate::moment(until)));
        }
        if self.kind(node) == NodeKind::Client {
            return None;
        }
        let facts = self.world.facts(node);
        let queue = facts.iter().find_map(|fact| match fact {
            Fact::Queue { waiting, .. } => {
                let who: Vec<String> = waiting.iter().map(|p| short(self.run, *p)).collect();
                Some(format!("then {}", who.join(", ")))
            }
            _ => None,
        });
        let until = facts.iter().find_map(|fact| match fact {
            Fact::Ring { until, .. } => until.map(|at| format!("to {}", narrate::moment(at))),
            _ => None,
        });
        match (until, queue) {
            (Some(until), Some(queue)) => Some(format!("{until}, {queue}")),
            (one, other) => one.or(other),
        }
    }

    /// Draws the remaining session time, as the leader counts it, in the corner of the client's
    /// box.
    fn session(&mut self, node: ProcId, area: Area) {
        if self.kind(node) != NodeKind::Client || self.last.is_none() {
            return;
        }
        let Some(server) = self.leader() else { return };
        // Use the client's latest session.
        let found = self.world.facts(server).into_iter().filter_map(|fact| match fact {
            Fact::Session { client, which, until, span, rounded }
                if client == node && which != UNNUMBERED =>
            {
                Some((which, until, span, rounded))
            }
            _ => None,
        });
        let found = found.max_by_key(|session| session.0);
        let Some((_, until, span, rounded)) = found else { return };
        let now = self.world.now();
        let whole = u128::from(span.0.saturating_add(rounded.0).max(1));
        let share = |left: Micros| (u128::from(left.0) * 1_000 / whole).min(1_000) as u16;
        let left = until.map(|until| {
            let left = until.since(now);
            let up = left.min(rounded);
            [share(left.since(up)), share(up)]
        });
        let event = self.previous(|n, _| n == node);
        let at = Point { x: area.right - 13, y: area.top + 14 };
        self.push(event, Role::Hold, Shape::Session { at, left });
    }

    /// Gives each client of a crowd a small box. Returns the y coordinate below the boxes.
    fn cells(&mut self, clients: &[ProcId], left: i32, wide: i32) -> i32 {
        let [cell, high] = CELL;
        let each = (wide / cell).max(1);
        let mut reach = 0;
        for (index, node) in clients.iter().copied().enumerate() {
            let (row, column) = (index as i32 / each, index as i32 % each);
            let (left, top) = (left + column * cell, 10 + row * high);
            let area = Area { left, top, right: left + cell - 4, bottom: top + high - 4 };
            let label = self.run.names().node(node).label.clone();
            self.out.spots.push(Spot { node, area, label, says: String::new() });
            reach = area.bottom;
        }
        reach + 10
    }

    /// Draws the name, belief and truth of a client in a crowd. Returns a suffix for its status
    /// text.
    fn cell(&mut self, node: ProcId, area: Area, event: EventId) -> &'static str {
        let name = cut_short(self.run, node, CELL[0] - 18, SIZE, true);
        let at = Point { x: area.right - 5, y: area.top + 16 };
        let (anchor, size, strong, mono, halo) = (Anchor::End, SIZE, false, false, false);
        let words = Words { text: name, at, anchor, size, strong, mono, halo };
        self.push(event, Role::Ink, Shape::Words(words));
        let bar = |left: i32| Area {
            left: area.left + left,
            top: area.top + 4,
            right: area.left + left + 5,
            bottom: area.bottom - 4,
        };
        let role = self.role(node);
        let belief = self.open(IntervalKind::Belief, node).map(|i| i.began);
        let truth = self.open(IntervalKind::Truth, node).map(|i| i.began);
        if let Some(event) = belief {
            self.push(event, role, Shape::Belief { area: bar(4) });
        }
        if let Some(event) = truth {
            self.push(event, Role::Hold, Shape::Truth { area: bar(11) });
        }
        if self.world.is_down(node) { ", down" } else { "" }
    }
}
