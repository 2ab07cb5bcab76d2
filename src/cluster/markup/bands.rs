//! The band between two tiers, with its wires.

use lockscope_core::sim::ProcId;
use lockscope_diagram::{Element, Role, tag};

use super::html::{SCISSORS, button, icon, percent, when};
use super::painter::{Controls, Painter};
use crate::hand::Act;
use crate::scene::Client;

/// Places are in thousandths of the band's width, and ways in thousandths of a wire.
pub(super) const WHOLE: i64 = 1_000;
/// How far the wires of one server fan out, as a share of the clients' spread.
const FAN: i64 = 400;
/// Where the scissors stand, from a wire's upper end. Fans overlap least near the servers.
const SCISSORS_IN_FAN: i64 = 140;

type Wire = (ProcId, ProcId);

pub(super) fn middle(index: usize, all: usize) -> i64 {
    (2 * index as i64 + 1) * WHOLE / (2 * all.max(1) as i64)
}

/// The place at this way from a wire's upper end.
pub(super) fn along([top, bottom]: [i64; 2], way: i64) -> [i64; 2] {
    [top + (bottom - top) * way / WHOLE, way]
}

/// The style that puts an element at a place. The element never leaves its band.
pub(super) fn placed(place: [i64; 2]) -> String {
    let [x, y] = place.map(|share| percent(share as u64));
    format!("--x:{x};--y:{y}")
}

pub(super) fn line(class: &str, ends: [i64; 2]) -> Element {
    let [top, bottom] = ends.map(|x| percent(x as u64));
    let line = tag("line", class, []).with("x1", top).with("x2", bottom);
    line.with("y2", "100%")
}

impl Painter<'_> {
    pub fn band(&self, upper: usize) -> Element {
        let is_here = |wire: &Wire| self.tiers.rows[upper].contains(&wire.0);
        let flights =
            Vec::from_iter(self.scene.flights.iter().filter(|flight| is_here(&flight.wire)));
        let own = Vec::from_iter(self.tiers.wires.iter().copied().filter(is_here));
        let mut lines = Vec::new();
        if self.tiers.is_crowd {
            // Fifty wires would hide the few that are in use.
            lines.extend(flights.iter().map(|flight| line("", self.ends(flight.wire))));
        }
        let is_cut_off = |place| {
            self.tiers.nodes(place).iter().any(|own| self.scene.sides.cut_off.contains(own))
        };
        let inside = own.iter().filter(|wire| is_cut_off(wire.1) && is_cut_off(wire.0));
        lines.extend(inside.map(|wire| line("is-cut-off", self.ends(*wire))));
        let shown =
            own.iter().filter(|wire| !self.tiers.is_crowd || self.scene.cuts.contains(wire));
        lines.extend(shown.clone().map(|wire| self.wire(*wire)));
        let wires = [tag("svg", "", lines).with("aria-hidden", "true")];
        let wires = wires.into_iter().chain(shown.filter_map(|wire| self.scissors(*wire)));
        let mut layers =
            vec![tag("div", "wires", wires), tag("div", "flights", self.flights(&flights))];
        if upper < self.tiers.clients {
            layers.splice(0..0, self.machines("middle"));
        }
        tag("div", "band", layers)
    }

    /// Where a wire meets the tier above and the tier below.
    pub fn ends(&self, (upper, lower): Wire) -> [i64; 2] {
        let [above, below] = [upper, lower].map(|place| {
            let row = &self.tiers.rows[self.tiers.row(place).unwrap_or(0)];
            (
                middle(row.iter().position(|other| *other == place).unwrap_or(0), row.len()),
                row.len(),
            )
        });
        let fanned = |(own, all): (i64, usize), other: i64| {
            own + (other - WHOLE / 2) * FAN / WHOLE / all as i64
        };
        if self.tiers.row(upper) >= Some(self.tiers.clients) {
            return [above.0, fanned(below, above.0)];
        }
        if self.tiers.machines > 1 || self.tiers.has_queue || self.tiers.session_noun.is_some() {
            return [below.0; 2];
        }
        [fanned(above, below.0), if above.1 > 1 { fanned(below, above.0) } else { below.0 }]
    }

    /// What a press on a wire does, and its verb.
    pub fn wire_press(&self, wire: Wire) -> (Act, &'static str) {
        match self.scene.cuts.contains(&wire) {
            true => (Act::Heal(wire.0, wire.1), "Heal"),
            false => (Act::Cut(wire.0, wire.1), "Cut"),
        }
    }

    /// The client whose key, entry or session the server at a wire's upper end keeps.
    fn keeper(&self, (upper, lower): Wire) -> Option<ProcId> {
        let server = self.scene.servers.iter().find(|server| server.node == upper)?;
        let has_entry = server.queues.iter().any(|(_, queue)| self.has_entry_above(queue, lower));
        let is_in_use = server.insides.sessions.iter().any(|session| session.client == Some(lower));
        // In a pool, a lock can stay behind on a session that its client no longer has.
        let is_linked =
            if self.tiers.session_noun.is_some() { is_in_use } else { self.has_key(server, lower) };
        (has_entry || is_linked).then_some(lower)
    }

    pub fn is_in_fan(&self, wire: Wire) -> bool {
        let row = self.tiers.row(wire.0).unwrap_or(0);
        self.tiers.rows[row].len() > 1 && self.tiers.rows[row + 1].len() > 1
    }

    fn wire(&self, wire: Wire) -> Element {
        let is_down = |own: &Client| own.condition.is_down && [wire.0, wire.1].contains(&own.node);
        let class = match self.keeper(wire) {
            _ if self.scene.cuts.contains(&wire) => "is-cut".into(),
            _ if self
                .scene
                .flights
                .iter()
                .any(|own| own.wire == wire && own.role == Role::Fenced) =>
            {
                "has-rejection".into()
            }
            Some(client) => self.hue(client) + "has-key",
            None => when(self.scene.clients.iter().any(is_down), "is-idle").into(),
        };
        line(&class, self.ends(wire))
    }

    /// A wire has scissors while the learner chooses a partition, and where it alone is cut.
    fn scissors(&self, wire: Wire) -> Option<Element> {
        let is_cut = self.scene.cuts.contains(&wire);
        if self.options.side.is_none() && !is_cut {
            return None;
        }
        // These servers name whom they cannot reach.
        let is_told = self.run.names().deployment.is_independent() && self.is_in_fan(wire);
        if self.options.controls == Controls::Few || self.options.side.is_none() && is_told {
            return None;
        }
        let (ends, (act, verb)) = (self.ends(wire), self.wire_press(wire));
        let stop = format!("wire {} {}", wire.0.0, wire.1.0);
        let [upper, lower] = [wire.0, wire.1].map(|place| self.name(place));
        let name = format!("{verb} the link between {upper} and {lower}");
        let place = along(ends, if is_told { SCISSORS_IN_FAN } else { WHOLE / 2 });
        let button = button("scissors", act, &stop, &name, vec![icon(SCISSORS)]);
        let reach = tag("svg", "", [line("reach", ends).with("data-act", act.text())]);
        let class = ["wire ", when(is_cut, "is-cut "), when(is_told, "is-in-fan")];
        Some(tag(
            "div",
            &class.concat(),
            [reach.with("aria-hidden", "true"), button.with("style", placed(place))],
        ))
    }
}
