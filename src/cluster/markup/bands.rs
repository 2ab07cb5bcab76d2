//! The band between two tiers: its wires, and a deed's button.

use lockscope_core::sim::ProcId;
use lockscope_diagram::{Element, tag};

use super::html::{PLAY, SCISSORS, button, icon, percent, when, words};
use super::nodes::press;
use super::painter::{Controls, Painter};
use crate::hand::Act;
use crate::offer::{Offer, Thing};
use crate::scene::Belief;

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

pub(super) fn deed_button(label: &str) -> Element {
    button("deed", Act::Deed, "deed", label, vec![icon(PLAY), words("", label)])
}

fn line(class: &str, ends: [i64; 2]) -> Element {
    let [top, bottom] = ends.map(|x| percent(x as u64));
    let line = tag("line", class, []).with("x1", top).with("x2", bottom);
    line.with("y2", "100%")
}

impl Painter<'_> {
    pub fn band(&self, upper: usize) -> Element {
        let is_here = |wire: &Wire| self.tiers.rows[upper].contains(&wire.0);
        let flights =
            Vec::from_iter(self.scene.flights.iter().filter(|flight| is_here(&flight.wire)));
        let mut wires = Vec::new();
        if self.tiers.is_crowd {
            // Fifty wires would hide the few that are in use.
            let used = flights.iter().map(|flight| line("", self.ends(flight.wire)));
            wires.push(tag("svg", "", used).with("aria-hidden", "true"));
        }
        let shown = self.tiers.wires.iter().filter(|wire| is_here(wire));
        let shown = shown.filter(|wire| !self.tiers.is_crowd || self.scene.cuts.contains(wire));
        wires.extend(shown.map(|wire| self.wire(*wire)));
        let offer = self.shown_offer().zip(self.deed_place(upper));
        let beside_node = offer.filter(|(offer, _)| matches!(offer.on, Thing::Node(_)));
        let beside_node = beside_node.map(|(_, (place, _))| place);
        let (messages, has_deed) = self.flights(&flights, beside_node);
        let mut layers = vec![tag("div", "wires", wires), tag("div", "flights", messages)];
        if let Some((offer, (place, class))) = offer.filter(|_| !has_deed) {
            let deed = tag("div", &["offer ", class].concat(), [deed_button(&offer.words)]);
            layers.push(deed.with("style", placed(place)));
        }
        if upper < self.tiers.clients {
            layers.splice(0..0, self.machines("middle"));
        }
        tag("div", "band", layers)
    }

    /// The deed, unless a client's own button does it and stands out instead.
    pub fn shown_offer(&self) -> Option<&Offer> {
        let offer = self.options.offer.as_ref()?;
        let mut running = self.scene.clients.iter().filter(|client| client.belief != Belief::Done);
        let has_button =
            running.any(|own| Some(press(self.run, own.node, &own.condition).act) == offer.same_as);
        (!has_button || self.tiers.is_crowd).then_some(offer)
    }

    /// A deed's button stands on its wire, or touches its node from the band beside it.
    /// Returns its place and its class, if that is in this band.
    fn deed_place(&self, upper: usize) -> Option<([i64; 2], &'static str)> {
        let (row, place, class) = match self.options.offer.as_ref()?.on {
            Thing::Wire(one, other) => {
                (self.tiers.row(one)?, along(self.ends((one, other)), WHOLE / 2), "")
            }
            Thing::Node(node) => {
                let row = self.tiers.row(node)?;
                let (places, place) = (&self.tiers.rows[row], self.tiers.place(node));
                let x = middle(places.iter().position(|own| *own == place)?, places.len());
                match row.checked_sub(1) {
                    Some(above) => (above, [x, WHOLE], "points-down"),
                    None => (row, [x, 0], "points-up"),
                }
            }
        };
        (row == upper).then_some((place, class))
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
        if self.tiers.machines > 1 {
            return [below.0; 2];
        }
        if !self.tiers.has_queue {
            return [fanned(above, below.0), below.0];
        }
        let mut end = below.0;
        for (_, entries) in self.scene.servers.iter().flat_map(|server| &server.queues) {
            let entries = self.entries(entries);
            let places = self.places(entries.len());
            if let Some(index) = entries.iter().rposition(|entry| entry.client == lower) {
                return [middle(index, places), below.0];
            }
            // Without an entry, the wire ends in a gap, so that it points at no other client's.
            if below.0 * places as i64 / WHOLE < entries.len() as i64 && !self.tiers.is_crowd {
                end = below.0 + middle(0, places) * if below.0 <= WHOLE / 2 { 1 } else { -1 };
            }
        }
        [end, below.0]
    }

    /// What a press on a wire does, and its verb.
    pub fn wire_press(&self, wire: Wire) -> (Act, &'static str) {
        match self.scene.cuts.contains(&wire) {
            true => (Act::Heal(wire.0, wire.1), "Heal"),
            false => (Act::Cut(wire.0, wire.1), "Cut"),
        }
    }

    /// The client whose key the server at a wire's upper end keeps.
    fn keeper(&self, (upper, lower): Wire) -> Option<ProcId> {
        let server = self.scene.servers.iter().find(|server| server.node == upper)?;
        server.keys.iter().any(|key| key.holder == Some(lower)).then_some(lower)
    }

    fn wire(&self, wire: Wire) -> Element {
        let (ends, (act, verb)) = (self.ends(wire), self.wire_press(wire));
        let stop = format!("wire {} {}", wire.0.0, wire.1.0);
        let mut parts = vec![tag("svg", "", [line("", ends)]).with("aria-hidden", "true")];
        let row = self.tiers.row(wire.0).unwrap_or(0);
        let is_in_fan = self.tiers.rows[row].len() > 1 && self.tiers.rows[row + 1].len() > 1;
        if self.options.controls != Controls::Few {
            let [upper, lower] = [wire.0, wire.1].map(|place| self.name(place));
            let name = format!("{verb} the link between {upper} and {lower}");
            let hint = words("wire-ends", &format!("{verb} {upper} – {lower}"));
            let content = vec![icon(SCISSORS), hint.with("aria-hidden", "true")];
            let place = along(ends, if is_in_fan { SCISSORS_IN_FAN } else { WHOLE / 2 });
            parts[0].children.push(line("reach", ends).with("data-act", act.text()));
            parts.push(button("scissors", act, &stop, &name, content).with("style", placed(place)));
        }
        let keeper = self.keeper(wire);
        let class = [
            "wire ",
            when(self.scene.cuts.contains(&wire), "is-cut "),
            when(is_in_fan, "is-in-fan "),
            when(keeper.is_some(), "has-key "),
            &self.hue(keeper),
        ];
        tag("div", &class.concat(), parts).with("data-key", stop)
    }
}
