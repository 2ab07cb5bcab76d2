//! The messages in a band: where each stands, and which have room for a label.

use lockscope_core::sim::{EventId, Micros};
use lockscope_diagram::{Element, Role, tag};
use lockscope_narrate as narrate;

use super::bands::{WHOLE, along, placed};
use super::html::{aloud, button, when, words};
use super::painter::{Controls, Painter};
use crate::hand::{Act, INSTANT};
use crate::scene::{Belief, Client, Flight, LINGER};

/// A phone has room for this many labels side by side.
const MOST_PILLS: usize = 3;
/// A label with more letters takes over a quarter of a phone's width.
const LONG_LABEL: usize = 8;
/// A slower message waits in the middle of its wire.
const LATE: Micros = Micros::from_millis(500);

/// A message with its place in the band.
struct Shown<'f> {
    flight: &'f Flight,
    place: [i64; 2],
    has_label: bool,
    /// It has the buttons *Deliver* and *Lose*.
    is_held: bool,
    /// It waits beside the scissors of its cut wire.
    is_stuck: bool,
}

impl Shown<'_> {
    /// Whether this label leaves no room for the other one. A held message comes first, then the older one.
    fn covers(&self, other: &Shown) -> bool {
        let rank = |shown: &Shown| (!shown.is_held, shown.flight.id);
        let across = (self.place[0] - other.place[0]).abs();
        let reach = match (self.is_held, other.is_held) {
            (true, true) => WHOLE,
            (true, false) => WHOLE * 2 / 3,
            _ if self.is_stuck || other.is_stuck => WHOLE * 2 / 3,
            _ if self.is_long() || other.is_long() => WHOLE * 2 / 5,
            _ => WHOLE / 4,
        };
        self.has_label && rank(self) < rank(other) && across <= reach
    }

    fn is_long(&self) -> bool {
        let Flight { label, token, rider, is_lost, .. } = self.flight;
        label.len() > LONG_LABEL || token.is_some() || rider.is_some() || *is_lost
    }
}

/// Whether a text has all words of a label in a row. A gloss, as in “0 (refused)”, is not needed.
fn quotes(text: &str, label: &str) -> bool {
    let label = label.split_once(" (").map_or(label, |(name, _)| name);
    let [text, label] = [text, label].map(|own| {
        Vec::from_iter(own.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()))
    });
    !label.is_empty() && text.windows(label.len()).any(|words| words == label)
}

impl Painter<'_> {
    pub fn flights(&self, all: &[&Flight]) -> Vec<Element> {
        // A story in plain words has nothing to say about a heartbeat's dot, or about connecting.
        let is_routine = |flight: &Flight| {
            flight.label.is_empty() || self.run.record.message(flight.id).body.name == "connect"
        };
        let told = all.iter().filter(|flight| !(self.options.hides_commands && is_routine(flight)));
        let shown = Vec::from_iter(told.filter_map(|flight| self.shown(flight, all)));
        let mut elements = Vec::new();
        for own in &shown {
            let has_label = own.has_label && !shown.iter().any(|other| other.covers(own));
            // Overlapping messages are unreadable, so skip a dot that is close to a higher-ranked
            // message. Labelled messages rank first, then older ones.
            let hides = |other: &Shown| {
                // A label is larger than a dot. In a fan, the dots beside it are its twins.
                let is_large = other.has_label && !self.is_in_fan(other.flight.wire);
                let reach =
                    if is_large { [WHOLE / 4, WHOLE * 2 / 3] } else { [WHOLE / 12, WHOLE / 3] };
                let is_near =
                    (0..2).all(|axis| (own.place[axis] - other.place[axis]).abs() < reach[axis]);
                let rank = |shown: &Shown| {
                    (!shown.has_label, shown.flight.label.is_empty(), shown.flight.id)
                };
                is_near && rank(other) < rank(own)
            };
            let is_at_rest = self.options.rests_at.is_some();
            if !has_label && !self.tiers.is_crowd && (is_at_rest || shown.iter().any(hides)) {
                continue;
            }
            let element = if has_label {
                self.pill(own.flight, own.is_held)
            } else {
                self.packet(own.flight)
            };
            let mut element = element.with("style", placed(own.place));
            // The scissors that heal the wire stand at this place.
            if own.is_stuck && !own.is_held {
                let side = if own.place[0] > WHOLE / 2 { "left" } else { "right" };
                element = element.with("data-beside", side);
            }
            elements.push(element.with("data-key", format!("{} {has_label}", own.flight.id.0)));
        }
        elements
    }

    /// A message without a label. A heartbeat on a wire that crosses no other needs no letter.
    fn packet(&self, flight: &Flight) -> Element {
        let is_routine = flight.label.is_empty();
        let class = ["flight packet ", &self.hue_of(flight), when(is_routine, "is-routine")];
        let dot = tag("i", &class.concat(), []).with("aria-hidden", "true");
        let needs_letter = !self.tiers.is_crowd && (!is_routine || self.is_in_fan(flight.wire));
        match self.letter(flight.wire.0.min(flight.wire.1)) {
            Some(letter) if needs_letter => dot.with("data-letter", letter),
            _ => dot,
        }
    }

    /// A message wears the hue of the client at either end.
    fn hue_of(&self, flight: &Flight) -> String {
        self.hue(flight.wire.0.min(flight.wire.1))
    }

    /// How far a message has come, and whether it waits there.
    fn way(&self, flight: &Flight) -> (i64, bool) {
        let (usual, gone) = (self.travel.0.max(1), self.now.since(flight.sent).0);
        let whole = flight.arrives.map(|arrives| arrives.since(flight.sent).0.max(1));
        let share = |part: u64, whole: u64| (part.min(whole) * WHOLE as u64 / whole) as i64;
        let way = match whole {
            Some(whole) if whole <= usual + LATE.0 && flight.delay.is_none() => {
                return (share(gone, whole), false);
            }
            Some(whole) if gone + usual / 2 > whole => {
                WHOLE - share(whole.saturating_sub(gone), usual)
            }
            _ => share(gone, usual).min(WHOLE / 2),
        };
        (way, way == WHOLE / 2 || flight.delay.is_some() && way < WHOLE / 2)
    }

    /// Of the messages that say the same at the same time, only one has the label.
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
        alike.get(alike.len() / 2).is_some_and(|speaker| speaker.id == flight.id)
    }

    /// Whether a stop is about a message: its event sends it, its words quote it, a card waits for it,
    /// or it goes wrong.
    fn is_subject(&self, flight: &Flight, &(event, ref words): &(EventId, String)) -> bool {
        let awaits = |client: &Client| {
            client.belief == Belief::GrantUnderWay
                && [flight.wire.0, flight.wire.1].contains(&client.node)
        };
        let is_grant = flight.role == Role::Hold && self.scene.clients.iter().any(awaits);
        self.run.record.message(flight.id).sent == event
            || quotes(words, &flight.label)
            || is_grant
            || flight.is_lost
            || matches!(flight.role, Role::Stale | Role::Fenced)
    }

    fn shown<'f>(&self, flight: &'f Flight, all: &[&Flight]) -> Option<Shown<'f>> {
        // The scene is that of the last event, which may be long ago.
        if flight.is_lost && self.now >= flight.sent.plus(LINGER) {
            return None;
        }
        let (way, waits) = self.way(flight);
        if !self.tiers.is_crowd
            && self
                .options
                .rests_at
                .as_ref()
                .is_some_and(|stop| !waits && !self.is_subject(flight, stop))
        {
            return None;
        }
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
        // The buttons of a held message must not move from under the next press.
        let is_held = waits && flight.delay.is_some();
        let is_still = self.options.reduced_motion || self.options.rests_at.is_some();
        let stands = is_still || flight.is_lost || is_held;
        // Time stops as a rejection leaves, and on the storage's rim it would have no wire.
        let least = if stands || flight.role == Role::Fenced { WHOLE / 2 } else { 0 };
        let way = if stands { least } else { way.max(least) };
        Some(Shown {
            flight,
            place: along(self.ends(flight.wire), if flight.is_down { way } else { WHOLE - way }),
            // Among many wires, a label beside the scissors would stand on another client's wire.
            has_label: !flight.label.is_empty()
                && (waits || self.speaks(flight, all))
                && (is_held || !is_cut || self.scene.clients.len() < MOST_PILLS),
            is_stuck: is_cut && (waits || stands),
            is_held,
        })
    }

    /// Whether a message's delay is over. Time may have stopped then, or a cut may keep it waiting.
    fn is_let_go(&self, flight: &Flight) -> bool {
        let waited = self.now.since(flight.sent.plus(Micros(self.travel.0 / 2)));
        flight.delay.is_some_and(|delay| delay <= waited.max(INSTANT))
    }

    /// Whether a message is a button. Holding back one that never arrives would change nothing.
    fn can_be_held(&self, flight: &Flight) -> bool {
        let arrives = self.run.record.message(flight.id).delivered.is_some();
        self.options.asked == Some(Act::Hold(flight.id))
            || self.options.controls != Controls::Few && arrives
    }

    fn pill(&self, flight: &Flight, is_held: bool) -> Element {
        let id = flight.id;
        let plain = self
            .options
            .hides_commands
            .then(|| lockscope_diagram::plain_label(self.run, id))
            .flatten();
        let label = plain.unwrap_or(&flight.label);
        let (from, to) = if flight.is_down { flight.wire } else { (flight.wire.1, flight.wire.0) };
        // The name has all visible words in their order, so that a voice command finds the button.
        let token = flight.token.filter(|_| self.shows_tokens);
        let figure = token.map(|token| format!("#{}", narrate::figure(self.run.names(), token)));
        let said = Vec::from_iter(
            [Some(label.into()), figure, flight.rider.clone()].into_iter().flatten(),
        );
        let (said, from, to) = (said.join(", "), self.name(from), self.name(to));
        let what = format!("the message “{said}” from {from} to {to}");
        let content = vec![
            words("pill-words", &format!("{label} ")),
            self.token(token, false),
            self.rider(flight.rider.as_ref().map(|rider| format!(" {rider}")).as_deref()),
        ];
        let class = format!("pill is-{} {}", flight.role.word(), when(flight.is_lost, "is-lost"));
        let stop = format!("message {}", id.0);
        let parts = if flight.is_lost {
            vec![tag("span", &class, content), words("pill-fate", "lost"), aloud(&what)]
        } else if self.is_let_go(flight) {
            vec![tag("span", &class, content), aloud(&what)]
        } else if is_held {
            let choice = |act, stop: &str, verb: &str| {
                button("pill-choice", act, stop, &format!("{verb} {what}"), vec![words("", verb)])
            };
            let lose = choice(Act::Lose(id), &format!("loss {}", id.0), "Lose");
            vec![tag("span", &class, content), choice(Act::Deliver(id), &stop, "Deliver"), lose]
        } else if !self.can_be_held(flight) {
            vec![tag("span", &class, content)]
        } else {
            vec![button(&class, Act::Hold(id), &stop, &format!("Hold back {what}"), content)]
        };
        tag("div", &["flight ", &self.hue_of(flight)].concat(), parts)
    }
}
