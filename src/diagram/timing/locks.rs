//! Draws the lock's lane, or the lanes of its servers, and the notes above them.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::System;
use lockscope_narrate as narrate;

use super::coordinates::{Hold, Lane, Permille, Span};
use super::drawing::{Drawing, Extent, Layer, disc, line, path};
use super::facts::{Incident, IncidentKind, Stop, StopKind};
use super::fault_facts::Marker;
use super::labels::{Spot, Topic, Wording};
use super::lanes::{ROW, Strip};
use super::story_facts::Look;
use crate::paint::primitives::Dash;

/// Simultaneous holders split a lane into at most this many thinner bars.
const MOST_LEVELS: usize = 6;
const SHORT_BAR: Permille = 12;
/// Half the width of a fault's symbol on the narrowest axis.
const FAULT_REACH: Permille = 30;

impl Drawing<'_> {
    /// Draws each lock lane with its outages and holders, and then the notes above the lanes.
    pub(super) fn locks(&mut self) {
        for strip in self.lanes.locks.clone() {
            self.add(Layer::Rails, line([0, 1000], [strip.middle(); 2], "s-hairline"));
            let outages = self.outages(strip);
            let holds = self.facts.holds.iter().filter(|hold| hold.lane == strip.lane);
            let holds = Vec::from_iter(holds.filter(|hold| hold.span.from < hold.span.to));
            let holds = self.fold_failed_attempts(&holds, strip);
            let levels = levels(&holds);
            let count = levels.iter().max().map_or(1, |last| last + 1) as i32;
            let height = (strip.bottom - strip.top) / count;
            for (hold, level) in holds.into_iter().zip(levels) {
                let top = strip.top + level as i32 * height;
                let place = Strip { top, bottom: top + height, ..strip };
                let Some(extent) = self.extent(hold.span, place) else { continue };
                // The outline separates neighbouring bars, but would hide a very short one.
                let is_short = extent.right - extent.left < SHORT_BAR;
                let bar = extent.rect(if is_short { "f-hold" } else { "f-hold s-ground" });
                self.add_in_hue(Layer::Blocks, hold.client, bar);
                let covering = outages
                    .iter()
                    .filter(|down| down.left < extent.right && extent.left < down.right);
                let right = covering.map(|down| down.left).min().unwrap_or(extent.right);
                // The place beside the cursor belongs to a crash that has just happened.
                let is_superseded = self.has_just_begun(hold.span, extent)
                    && outages.iter().any(|down| down.left == extent.right);
                if count == 1 && right > extent.left && !is_superseded {
                    let visible = self.beside_faults(Extent { right, ..extent });
                    self.label_state(
                        hold.span,
                        visible,
                        Look::Owned(hold.client),
                        self.holder_texts(hold),
                    );
                }
            }
            let right = self.now.map_or(1000, |now| self.axis.position(now));
            self.reserve(Extent { left: 0, right, top: strip.top, bottom: strip.bottom });
        }
        for incident in &self.facts.incidents {
            self.note(incident);
        }
        for marker in &self.facts.markers {
            self.marker(marker);
        }
    }

    /// Draws each series of keys that their clients gave back for lack of a majority as one
    /// labelled bar, and returns the other holds.
    fn fold_failed_attempts<'h>(&mut self, holds: &[&'h Hold], strip: Strip) -> Vec<&'h Hold> {
        let (facts, axis) = (self.facts, self.axis);
        let has_failed = |key: &Hold| {
            let is_used = facts.beliefs.iter().any(|belief| {
                belief.client == key.client
                    && (key.span.from..=key.span.to).contains(&belief.span.from)
            });
            matches!(key.lane, Lane::Node(_))
                && axis.position(key.span.to) - axis.position(key.span.from) < SHORT_BAR
                && !is_used
        };
        let mut others = Vec::new();
        for series in holds.chunk_by(|one, next| has_failed(one) && has_failed(next)) {
            let [first, _, .., last] = series else {
                others.extend(series);
                continue;
            };
            let span = Span { from: first.span.from, to: last.span.to };
            let Some(extent) = self.extent(span, strip) else { continue };
            self.add(Layer::Blocks, extent.rect("t-ink s-ground"));
            let mut texts = vec!["failed attempts".into(), "retries".into()];
            if series.iter().all(|key| key.client == first.client) {
                texts.insert(0, format!("{}’s failed attempts", self.name(first.client)));
            }
            self.label_inside(first.client, extent, Wording::plain("f-ink", texts));
        }
        others
    }

    /// Draws a "down" box over a lane for each period in which its only server is down, and returns
    /// the boxes.
    fn outages(&mut self, strip: Strip) -> Vec<Extent> {
        let servers = Vec::from_iter(self.run.names().of_kind(NodeKind::Service));
        let ((Lane::Node(server), _) | (Lane::Lock(_), &[server])) = (strip.lane, &servers[..])
        else {
            return Vec::new();
        };
        let stops = self.facts.stops.iter();
        let downs = stops.filter(|stop| stop.node == server && stop.kind == StopKind::Down);
        let mut boxes = Vec::new();
        for &Stop { span, .. } in downs {
            let Some(extent) = self.lasting_extent(span, strip) else { continue };
            self.add(Layer::Bars, extent.rect("f-hairline s-ground"));
            if self.has_just_begun(span, extent) {
                // Unlike "down", this is also true of a server that has restarted at once.
                self.label_state(span, extent, Look::Plain, vec!["crashed".into()]);
            } else {
                self.label_inside(server, extent, Wording::plain("f-ink", ["down"]));
            }
            boxes.push(extent);
        }
        boxes
    }

    /// Narrows a bar to its longer side of each fault, so that the fault's symbol does not cover
    /// the bar's label.
    fn beside_faults(&self, bar: Extent) -> Extent {
        self.facts.markers.iter().filter_map(|marker| self.x(marker.at)).fold(bar, |bar, x| {
            if x >= bar.centre() {
                Extent { right: bar.right.min(x - FAULT_REACH), ..bar }
            } else {
                Extent { left: bar.left.max(x + FAULT_REACH), ..bar }
            }
        })
    }

    /// Whether the lock's holder is called the leader.
    pub(super) fn elects_a_leader(&self) -> bool {
        self.run.system().and_then(System::holder_noun).is_some()
    }

    /// The alternative labels of a holder's bar, longest first.
    fn holder_texts(&self, hold: &Hold) -> Vec<String> {
        let (name, noun) = (self.name(hold.client), self.run.names().wording.lock);
        let token = hold.token.filter(|_| self.shows_tokens);
        match (hold.lane, token.map(|token| narrate::figure(self.run.names(), token))) {
            (Lane::Node(_), _) => vec![format!("{name}’s key"), name],
            (_, None) if self.elects_a_leader() => {
                vec![format!("{name}’s term as leader"), format!("{name}’s term"), name]
            }
            (_, None) => vec![format!("{name} holds the {noun}"), name],
            (_, Some(token)) => vec![
                format!("{name} holds the {noun}, token {token}"),
                format!("{name}, token {token}"),
                format!("{name}: {token}"),
                name,
            ],
        }
    }

    /// Draws the end of a lock as a line through the lanes, with a label above them.
    fn note(&mut self, &Incident { node, at, kind }: &Incident) {
        let [long, short] = match kind {
            IncidentKind::Expires if self.elects_a_leader() => ["term ends", "term ends"],
            IncidentKind::Expires => ["lock expires", "expires"],
            // The failover's label takes this spot, and the lanes already show the lost lock.
            IncidentKind::EndsEarly if self.facts.failover.is_some_and(|own| own.at == at) => {
                return;
            }
            IncidentKind::EndsEarly => ["lock ends early", "ends early"],
            IncidentKind::WouldExpire if !self.is_card => ["lock would expire", "would expire"],
            _ => return,
        };
        let Some(x) = self.x(at) else { return };
        let top = self.lanes.notes_bottom;
        // The line of a deadline that was met ends at the holder's lane. Others cross all clients.
        let holder = self.lanes.client(node).filter(|_| kind == IncidentKind::WouldExpire);
        let bottom = holder.or(self.lanes.clients.last().copied()).map_or(top, Strip::middle);
        let line = self.upright(x, [top, bottom], "s-muted", Dash::Dotted);
        self.add(Layer::Guides, line);
        let texts = [format!("{}’s {long}", self.name(node)), short.into()];
        let wording = match kind {
            IncidentKind::WouldExpire => Wording::plain("f-muted", texts),
            _ => Wording::bold("f-ink halo s-ground", texts),
        };
        self.label((Topic::EndOfLock, node), x, wording, &Spot::around(top - ROW + ROW / 2, -11));
    }

    /// Draws a fault's symbol on its target's lane, with a label in one of the rows above the lanes.
    fn marker(&mut self, &Marker { at, node, sign, ref texts }: &Marker) {
        let Some(x) = self.x(at) else { return };
        let lanes = &self.lanes;
        // The servers of an ordinary lock service share the lock's lane.
        let is_storage = self.run.names().node(node).kind == NodeKind::Resource;
        let shared = lanes.cells.first().filter(|_| is_storage).or(lanes.locks.first());
        let y = lanes
            .find(Lane::Node(node))
            .or(shared.copied())
            .map_or(lanes.notes_bottom, Strip::middle);
        let spots = marker_spots(x, (lanes.notes_bottom / ROW - 1).max(1));
        let face = disc("f-ground s-ink", 7).with("stroke-width", 1.5);
        self.symbol(x, y, 7, vec![face, path("f-none s-ink", sign).with("stroke-width", 1.5)]);
        let wording = Wording::bold("f-ink halo s-ground", texts).on_stem(y - 7);
        // One node for all markers, so that their labels are placed from left to right.
        self.label((Topic::Fault, ProcId(0)), x, wording, &spots);
    }
}

/// The places for a marker's label, best first. With several rows, neighbouring labels form a
/// staircase that leads away from the nearer edge, so that no line crosses a label.
fn marker_spots(x: Permille, rows: i32) -> Vec<Spot> {
    if rows == 1 {
        return Spot::around(ROW / 2, -11).into();
    }
    let down_right = (0..rows).map(|row| Spot::right(row * ROW + ROW / 2, 0));
    let up_left = (0..rows).rev().map(|row| Spot::left(row * ROW + ROW / 2, 0));
    if x < 600 { down_right.chain(up_left).collect() } else { up_left.chain(down_right).collect() }
}

/// Assigns each hold a level (a row within its lane): the first that is free when the hold starts.
fn levels(holds: &[&Hold]) -> Vec<usize> {
    let mut busy_until = [Micros::ZERO; MOST_LEVELS];
    let mut order = Vec::from_iter(0..holds.len());
    order.sort_by_key(|index| holds[*index].span.from);
    let mut levels = vec![0; holds.len()];
    for index in order {
        let span = holds[index].span;
        let level = busy_until.iter().position(|end| *end <= span.from).unwrap_or(MOST_LEVELS - 1);
        (levels[index], busy_until[level]) = (level, span.to);
    }
    levels
}
