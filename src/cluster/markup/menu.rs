//! A node's menu: every fault of that node, without aiming at a wire.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::ProcId;
use lockscope_diagram::{Element, tag};
use lockscope_narrate as narrate;

use super::bands::{middle, placed};
use super::html::{button, words};
use super::nodes::press;
use super::painter::{Controls, Painter};
use crate::hand::{Act, clock_jump};
use crate::scene::Condition;

impl Painter<'_> {
    /// The open menu, above a layer that closes it. A group's menu begins with the pressed server.
    pub fn menu(&self, node: ProcId) -> Option<Element> {
        let place = self.tiers.place(node);
        let (tier, title) = (self.tiers.row(place)?, self.label(place));
        let mut items = self.node_items(place, node)?;
        match self.options.controls {
            Controls::Few => items.truncate(1),
            _ => items.extend(self.wire_items(place)),
        }
        if self.options.more_faults {
            items.push((Act::MoreFaults(place), "More faults…".into()));
        }
        let items = items.into_iter().enumerate().map(|(index, (act, text))| {
            let item = button("", act, &format!("item {index}"), &text, vec![words("", &text)]);
            item.with("role", "menuitem")
        });
        let heading = words("menu-title", &title).with("aria-hidden", "true");
        let menu = tag("div", "fault-menu", [heading].into_iter().chain(items));
        let menu = menu.with("role", "menu").with("aria-label", format!("Faults of {title}"));
        let row = &self.tiers.rows[tier];
        let x = middle(row.iter().position(|own| *own == place)?, row.len());
        let menu = menu.with("style", placed([x, middle(tier, self.tiers.rows.len())]));
        let backdrop = tag("div", "", []).with("data-act", Act::Menu(node).text());
        Some(tag("div", "menu-layer", [backdrop, menu]))
    }

    /// A place's full name: `Client A`, `ZooKeeper`.
    fn label(&self, place: ProcId) -> String {
        match self.tiers.group.contains(&place) {
            true => self.name(place),
            false => self.run.names().node(place).label.clone(),
        }
    }

    fn node_items(&self, place: ProcId, first: ProcId) -> Option<Vec<(Act, String)>> {
        let Some(server) = self.scene.servers.iter().find(|server| server.node == place) else {
            let client = self.scene.clients.iter().find(|client| client.node == place)?;
            return Some(self.items_of(place, &client.condition));
        };
        if server.members.is_empty() {
            return Some(self.items_of(place, &server.condition));
        }
        let (before, rest) = server.members.split_at(usize::from(first.0 - place.0));
        let items = rest.iter().chain(before).flat_map(|member| {
            let mut items = self.items_of(member.node, &member.condition);
            items[0].1 += if member.leads { ", the leader" } else { "" };
            items
        });
        Some(items.collect())
    }

    fn items_of(&self, node: ProcId, condition: &Condition) -> Vec<(Act, String)> {
        let (kind, is_member) =
            (self.run.names().node(node).kind, self.tiers.group.contains(&node));
        let name = narrate::with_article(&self.run.names().node(node).label);
        let name = if kind == NodeKind::Client { self.name(node) } else { name };
        let press = press(self.run, node, condition);
        let mut items = vec![(press.act, format!("{} {name}", press.verb))];
        if !condition.is_down {
            if press.act != Act::Crash(node) {
                items.push((Act::Crash(node), format!("Crash {name}")));
            }
            if !is_member {
                items.push((Act::Reboot(node), format!("Crash and restart {name}")));
            }
            // No storage looks at its clock.
            if kind != NodeKind::Resource {
                let jump = narrate::span(clock_jump(self.run));
                items.push((Act::JumpClock(node), format!("Jump {name}’s clock by {jump}")));
            }
        }
        items.push(match condition.is_isolated {
            true => (Act::Rejoin(node), format!("Heal all links of {name}")),
            false => (Act::Isolate(node), format!("Partition {name} from all")),
        });
        items
    }

    /// A crowd has too many wires for a list.
    fn wire_items(&self, place: ProcId) -> Vec<(Act, String)> {
        let own = self.tiers.wires.iter().filter(|wire| [wire.0, wire.1].contains(&place));
        let item = |wire: &(ProcId, ProcId)| {
            let (act, verb) = self.wire_press(*wire);
            let other = self.name(if wire.0 == place { wire.1 } else { wire.0 });
            let link = if self.tiers.group.contains(&place) {
                "every server’s link"
            } else {
                "the link"
            };
            (act, format!("{verb} {link} to {other}"))
        };
        own.filter(|_| !self.tiers.is_crowd).map(item).collect()
    }
}
