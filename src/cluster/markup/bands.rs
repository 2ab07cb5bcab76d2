//! The band between two tiers: its wires, and the messages on them.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::Element;

use super::html::{SCISSORS, aloud, button, icon, percent, set, tag, when, words};
use super::painter::Painter;
use crate::hand::Act;
use crate::offer::{Offer, Thing};
use crate::scene::{Belief, Flight};

/// Places are in thousandths of the band's width, and ways in thousandths of a wire.
const WHOLE: i64 = 1_000;
/// How far the wires of one server fan out, as a share of the clients' spread.
const FAN: i64 = 400;
/// Where the scissors stand, from a wire's upper end. Fans overlap least near the servers.
const SCISSORS_AT: i64 = 140;
/// A phone has room for this many labels side by side.
const MOST_PILLS: usize = 3;
/// A slower message waits in the middle of its wire.
const LATE: Micros = Micros::from_millis(500);

type Wire = (ProcId, ProcId);

fn middle(index: usize, all: usize) -> i64 {
    (2 * index as i64 + 1) * WHOLE / (2 * all.max(1) as i64)
}

/// The style that puts an element on a wire. The element never leaves its band.
fn placed([top, bottom]: [i64; 2], way: i64) -> String {
    let [x, y] = [top + (bottom - top) * way / WHOLE, way].map(|share| percent(share as u64));
    format!("--x:{x};--y:{y}")
}

fn line(class: &str, ends: [i64; 2]) -> Element {
    let [top, bottom] = ends.map(|x| percent(x as u64));
    let line = set(set(tag("line", class, Vec::new()), "x1", &top), "x2", &bottom);
    set(line, "y2", "100%")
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
            wires.push(set(tag("svg", "", used.collect()), "aria-hidden", "true"));
        }
        let shown = self.tiers.wires.iter().filter(|wire| is_here(wire));
        let shown = shown.filter(|wire| !self.tiers.is_crowd || self.scene.cuts.contains(wire));
        wires.extend(shown.map(|wire| self.wire(*wire)));
        let pills = flights.iter().filter_map(|flight| self.flight(flight, &flights));
        let layers = vec![tag("div", "wires", wires), tag("div", "flights", pills.collect())];
        tag("div", "band", layers.into_iter().chain(self.offer(upper)).collect())
    }

    /// The deed, unless a client's own button does it and stands out instead.
    pub fn shown_offer(&self) -> Option<&Offer> {
        let offer = self.options.offer.as_ref()?;
        let mut running = self.scene.clients.iter().filter(|client| client.belief != Belief::Done);
        let has_button =
            running.any(|own| Some(self.press(own.node, &own.condition).act) == offer.same_as);
        (!has_button || self.tiers.is_crowd).then_some(offer)
    }

    /// A deed's button stands on its wire, or touches its node from the band beside it.
    fn offer(&self, upper: usize) -> Option<Element> {
        let Offer { words: label, on, .. } = self.shown_offer()?;
        let (row, style, class) = match *on {
            Thing::Wire(one, other) => {
                (self.tiers.row(one)?, placed(self.ends((one, other)), WHOLE / 2), "")
            }
            Thing::Node(node) => {
                let row = self.tiers.row(node)?;
                let (places, place) = (&self.tiers.rows[row], self.tiers.place(node));
                let x = middle(places.iter().position(|own| *own == place)?, places.len());
                match row.checked_sub(1) {
                    Some(above) => (above, placed([x, x], WHOLE), "points-down"),
                    None => (row, placed([x, x], 0), "points-up"),
                }
            }
        };
        let press = button("deed", Act::Deed, "deed", label, vec![words("", label)]);
        (row == upper)
            .then(|| set(tag("div", &["offer ", class].concat(), vec![press]), "style", &style))
    }

    /// Where a wire meets the tier above and the tier below.
    fn ends(&self, (upper, lower): Wire) -> [i64; 2] {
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

    fn wire(&self, wire: Wire) -> Element {
        let (ends, is_cut) = (self.ends(wire), self.scene.cuts.contains(&wire));
        let (act, verb) = if is_cut {
            (Act::Mend(wire.0, wire.1), "Mend")
        } else {
            (Act::Cut(wire.0, wire.1), "Cut")
        };
        let name =
            format!("{verb} the link between {} and {}", self.name(wire.0), self.name(wire.1));
        let stop = format!("wire {} {}", wire.0.0, wire.1.0);
        let scissors = button("scissors", act, &stop, &name, vec![icon(SCISSORS)]);
        let lines = vec![line("", ends), set(line("reach", ends), "data-act", &act.text())];
        let parts = vec![
            set(tag("svg", "", lines), "aria-hidden", "true"),
            set(scissors, "style", &placed(ends, SCISSORS_AT)),
        ];
        set(tag("div", &["wire ", when(is_cut, "is-cut")].concat(), parts), "data-key", &stop)
    }

    /// How far a message has come, and whether it waits there.
    fn way(&self, flight: &Flight) -> (i64, bool) {
        let (usual, gone) = (self.travel.0.max(1), self.now.since(flight.sent).0);
        let whole = flight.arrives.map(|arrives| arrives.since(flight.sent).0.max(1));
        let share = |part: u64, whole: u64| (part.min(whole) * WHOLE as u64 / whole) as i64;
        let way = match whole {
            Some(whole) if whole <= usual + LATE.0 && !flight.is_held => {
                return (share(gone, whole), false);
            }
            Some(whole) if gone + usual / 2 > whole => {
                WHOLE - share(whole.saturating_sub(gone), usual)
            }
            _ => share(gone, usual).min(WHOLE / 2),
        };
        (way, way == WHOLE / 2 || flight.is_held && way < WHOLE / 2)
    }

    /// Of the messages that say the same at the same time, only the middle one has the label.
    fn speaks(&self, flight: &Flight, all: &[&Flight]) -> bool {
        let client = |f: &Flight| {
            if self.tiers.row(f.wire.0) == Some(self.tiers.clients) { f.wire.0 } else { f.wire.1 }
        };
        let is_alike = |other: &&&Flight| {
            (other.is_down, other.sent, &other.label)
                == (flight.is_down, flight.sent, &flight.label)
                && (self.scene.clients.len() > MOST_PILLS || client(other) == client(flight))
                && !self.way(other).1
        };
        let alike = Vec::from_iter(all.iter().filter(is_alike));
        alike.get(alike.len() / 2).is_some_and(|middle| middle.id == flight.id)
    }

    fn flight(&self, flight: &Flight, all: &[&Flight]) -> Option<Element> {
        let (way, waits) = self.way(flight);
        let is_cut = self.scene.cuts.contains(&flight.wire);
        // Whatever waits behind the first message on its way would only cover it.
        let is_ahead = |other: &&Flight| {
            (other.wire, other.is_down) == (flight.wire, flight.is_down)
                && other.id < flight.id
                && !other.is_lost
                && (flight.label.is_empty() || !other.label.is_empty())
        };
        // Independent servers get every message, so their cut wires would all be crowded.
        let is_one_of_many = is_cut
            && self.tiers.row(flight.wire.0) < Some(self.tiers.clients)
            && self.run.names().deployment.is_independent();
        if waits && !flight.is_lost && (is_one_of_many || all.iter().any(is_ahead)) {
            return None;
        }
        let is_covered =
            |other: &&Flight| is_ahead(other) && (self.way(other).0 - way).abs() < WHOLE / 3;
        // A held message takes much room, so the next one gets its label after this one has gone.
        let is_behind_held = flight.is_held && all.iter().any(|f| f.is_held && f.id < flight.id);
        let has_label = !flight.label.is_empty()
            && !is_behind_held
            && (waits || self.speaks(flight, all) && !all.iter().any(is_covered));
        let way = if self.options.reduced_motion || flight.is_lost { WHOLE / 2 } else { way };
        let style = placed(self.ends(flight.wire), if flight.is_down { way } else { WHOLE - way });
        let element = match has_label {
            true => self.pill(flight, waits && flight.is_held),
            false => tag(
                "i",
                &["flight packet ", when(flight.label.is_empty(), "is-routine")].concat(),
                Vec::new(),
            ),
        };
        Some(set(
            set(element, "style", &style),
            "data-key",
            &format!("{} {has_label}", flight.id.0),
        ))
    }

    fn pill(&self, flight: &Flight, is_held: bool) -> Element {
        let (id, label) = (flight.id, &flight.label);
        let (from, to) = if flight.is_down { flight.wire } else { (flight.wire.1, flight.wire.0) };
        let rider =
            flight.rider.as_ref().map_or_else(String::new, |rider| format!(" with {rider}"));
        let what =
            format!("the message “{label}”{rider} from {} to {}", self.name(from), self.name(to));
        let content = vec![
            words("pill-words", label),
            self.token(flight.token, false),
            self.rider(flight.rider.as_deref()),
        ];
        let class = format!("pill is-{} {}", flight.role.word(), when(flight.is_lost, "is-lost"));
        let stop = format!("message {}", id.0);
        let parts = if flight.is_lost {
            vec![tag("span", &class, content), words("pill-fate", "lost"), aloud(&what)]
        } else if is_held {
            let choice = |act, stop: &str, verb: &str| {
                button("pill-choice", act, stop, &format!("{verb} {what}"), vec![words("", verb)])
            };
            let lose = choice(Act::Lose(id), &format!("loss {}", id.0), "Lose");
            vec![tag("span", &class, content), choice(Act::Deliver(id), &stop, "Deliver"), lose]
        } else {
            vec![button(&class, Act::Hold(id), &stop, &format!("Hold back {what}"), content)]
        };
        tag("div", "flight", parts)
    }
}
