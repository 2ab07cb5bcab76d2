//! Draws the clients' lanes: what each one believes, its pauses and waits, and its checks.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_narrate as narrate;
use lockscope_narrate::facts::AccessKind;

use super::coordinates::{Permille, Span};
use super::drawing::{Drawing, Extent, Layer, disc, line, path};
use super::facts::{Belief, Incident, IncidentKind, Stop, StopKind};
use super::labels::{Spot, Topic, Wording};
use super::lanes::{ROW, Strip};
use crate::paint::html::tag;

/// Two moments that are closer than this on the axis look like one.
const SHORTEST_GAP: Permille = 30;

impl Drawing<'_> {
    pub(super) fn clients(&mut self) {
        for strip in self.lanes.clients.clone() {
            self.add(Layer::Rails, line([0, 1000], [strip.middle(); 2], "s-hairline"));
        }
        let facts = self.facts;
        facts.stops.iter().for_each(|stop| self.stop(stop));
        // With several locks, a stale belief must not be hidden by a true one.
        for is_stale in [false, true] {
            let beliefs = facts.beliefs.iter().filter(|belief| belief.is_stale == is_stale);
            beliefs.for_each(|belief| self.belief(belief));
        }
        let mut refused = Vec::new();
        for incident in &facts.incidents {
            // A waiting client misses the majority repeatedly. Draw only its first failed attempt
            // that got any votes.
            if let IncidentKind::Counts { yes, of, .. } = incident.kind
                && 2 * yes <= of
            {
                if yes == 0 || refused.contains(&incident.node) {
                    continue;
                }
                refused.push(incident.node);
            }
            self.incident(incident);
        }
    }

    /// Draws the bar of a period in which a client acts as the holder. A stale one is hatched and
    /// labelled.
    fn belief(&mut self, belief: &Belief) {
        let Some(strip) = self.lanes.client(belief.client) else { return };
        let Some(extent) = self.extent(belief.span, strip) else { return };
        self.reserve(extent);
        if !belief.is_stale {
            return self.add_in_hue(Layer::Bars, belief.client, extent.rect("f-hold"));
        }
        self.add(Layer::Bars, extent.rect("f-ground"));
        self.add_in_hue(Layer::Bars, belief.client, extent.rect("h-stale"));
        let texts = if belief.was_cut_short {
            ["thinks it holds the lock", "unaware"]
        } else {
            ["stale holder", "stale"]
        };
        let wording = Wording::plain("f-hold halo s-ground", texts).in_hue(belief.client);
        let spots = [Spot::right(below(strip), 0), Spot::right(above(strip), 0)];
        self.label((Topic::Stale, belief.client), extent.left, wording.within(extent), &spots);
    }

    /// Draws a period in which a client is paused, down, waiting, or working without a lock.
    fn stop(&mut self, stop: &Stop) {
        let Some(strip) = self.lanes.client(stop.node) else { return };
        let Some(extent) = self.extent(stop.span, strip) else { return };
        let along = |class| line([extent.left, extent.right], [strip.middle(); 2], class);
        match stop.kind {
            StopKind::Halted(how) => {
                let length = in_hundredths(stop.span.to.since(stop.span.from));
                let word = narrate::stopped(how);
                let texts = if stop.span.to < self.facts.end && !self.is_card {
                    vec![format!("{word} for {length}"), format!("{word} {length}"), length]
                } else {
                    vec![word.into()]
                };
                self.work_before(stop, strip);
                self.block(stop.node, extent, "timing-pause f-hairline s-muted", texts);
            }
            StopKind::Down => {
                self.block(stop.node, extent, "f-ground s-muted", vec!["down".into()])
            }
            // Beside a row's hold, this line would look like a second kind of lock.
            StopKind::Unlocked if !self.facts.story.lanes.is_empty() => {}
            StopKind::Unlocked => self.add(Layer::Bars, along("s-muted").with("stroke-width", 4)),
            StopKind::Waits => {
                let dots = along("s-hold").with("stroke-width", 2).with("stroke-dasharray", "2 4");
                self.add_in_hue(Layer::Guides, stop.node, dots);
                if self.lanes.has_headroom(strip.top) {
                    let texts = [
                        if self.elects_a_leader() { "stands by" } else { "waits for the lock" },
                        "waits",
                    ];
                    let wording = Wording::plain("f-muted halo s-ground", texts).within(extent);
                    let spots = [above(strip) + 3, below(strip) - 3].map(Spot::centred);
                    self.label((Topic::Waits, stop.node), extent.centre(), wording, &spots);
                }
            }
        }
    }

    /// Labels the time that a holder worked before a pause, if it writes as soon as the pause ends.
    /// The work and the pause together must fit into the lock's TTL.
    fn work_before(&mut self, pause: &Stop, strip: Strip) {
        let (facts, client) = (self.facts, pause.node);
        let writes_at_once = facts.accesses.iter().any(|access| {
            (access.client, access.kind, access.sent) == (client, AccessKind::Write, pause.span.to)
        });
        let mut beliefs = facts.beliefs.iter().filter(|belief| belief.client == client);
        let began =
            beliefs.find(|belief| (belief.span.from..belief.span.to).contains(&pause.span.from));
        let Some(belief) = began.filter(|belief| writes_at_once && !belief.is_stale) else {
            return;
        };
        let work = Span { from: belief.span.from, to: pause.span.from };
        let Some(extent) = self.extent(work, strip) else { return };
        let length = rounded(work.to.since(work.from));
        let wording = Wording::plain("f-ink", [format!("works {length}"), length]).within(extent);
        self.label((Topic::Work, client), extent.centre(), wording, &[Spot::centred(above(strip))]);
    }

    /// Draws a labelled box above part of a client's bar. If the lanes are too close for that,
    /// draws an unlabelled box around the bar.
    fn block(&mut self, client: ProcId, bar: Extent, class: &str, texts: Vec<String>) {
        let has_headroom = self.lanes.has_headroom(bar.top);
        let extent = if has_headroom {
            Extent { top: bar.top - ROW - 5, bottom: bar.top - 2, ..bar }
        } else {
            Extent { top: bar.top - 3, bottom: bar.bottom + 3, ..bar }
        };
        self.add(Layer::Blocks, extent.rect(class));
        self.reserve(extent);
        if has_headroom {
            self.label_inside(client, extent, Wording::bold("f-ink", texts));
        }
    }

    /// Draws the symbol and label of an incident on a client's lane, such as a check or a vote
    /// count.
    fn incident(&mut self, &Incident { node, at, kind }: &Incident) {
        let (Some(strip), Some(x)) = (self.lanes.client(node), self.x(at)) else { return };
        let (topic, wording) = match kind {
            IncidentKind::Checks { passes: true } => {
                self.check_mark(x, strip);
                self.gap_after_check(node, at, strip);
                (Topic::Check, Wording::bold("f-ink halo s-ground", ["check passes", "check ✓"]))
            }
            IncidentKind::Checks { passes: false } => {
                self.check_mark(x, strip);
                (Topic::FailedCheck, Wording::bold("f-fenced halo s-ground", ["check fails"]))
            }
            IncidentKind::GivesUp
                if !self.facts.story.lanes.is_empty() && !self.checks_at(node, at) =>
            {
                self.check_mark(x, strip);
                (Topic::Check, Wording::bold("f-fenced halo s-ground", ["stops itself", "stops"]))
            }
            IncidentKind::Disconnects => {
                (Topic::Check, Wording::bold("f-ink halo s-ground", ["disconnected"]))
            }
            IncidentKind::ReleaseFails { is_refused } => {
                let cross = path("s-ink", "M-4-4 4 4M4-4-4 4").with("stroke-width", 2);
                self.symbol(x, strip.middle(), 4, vec![cross]);
                let text = if is_refused { "release refused" } else { "release fails" };
                (Topic::FailedCheck, Wording::bold("f-hold halo s-ground", [text]).in_hue(node))
            }
            IncidentKind::Counts { yes, of, may_act: false } if 2 * yes > of => {
                self.check_mark(x, strip);
                let texts = [format!("{yes} of {of}, but too late"), "too late".into()];
                (Topic::Check, Wording::bold("f-fenced halo s-ground", texts))
            }
            IncidentKind::Counts { yes, of, may_act } => {
                if may_act {
                    self.check_mark(x, strip);
                }
                // Beside "granted twice", the count would read as part of that label.
                if self.is_granted_twice_near(node, x) {
                    return;
                }
                let texts = [format!("{yes} of {of}")];
                (Topic::Votes, Wording::bold("f-hold halo s-ground", texts).in_hue(node))
            }
            IncidentKind::GrantedTwice => {
                (Topic::GrantedTwice, Wording::bold("f-danger halo s-ground", ["granted twice"]))
            }
            IncidentKind::Notified => {
                let ring = disc("f-ground s-hold", 5).with("stroke-width", 2.5);
                let ring = tag("g", self.hue(node), [ring]);
                return self.symbol(x, strip.middle(), 6, vec![ring]);
            }
            _ => return,
        };
        let is_check = matches!(topic, Topic::Check | Topic::FailedCheck);
        let reach = if is_check { 0 } else { -3 };
        let mut spots = [above(strip), below(strip)].map(|y| Spot::beside(y, reach)).concat();
        // A client's bar ends at its release, which leaves room on the lane itself.
        let on_lane = Spot::right(strip.middle(), 6);
        spots.extend(matches!(kind, IncidentKind::ReleaseFails { .. }).then_some(on_lane));
        self.label((topic, node), x, wording, &spots);
    }

    /// Marks the time from a passed check to the write that relies on it, if there is room.
    fn gap_after_check(&mut self, client: ProcId, checked: Micros, strip: Strip) {
        let mut later = self
            .facts
            .accesses
            .iter()
            .filter(|access| access.client == client && access.sent >= checked);
        let Some(write) = later.next().filter(|access| access.kind == AccessKind::Write) else {
            return;
        };
        let Some(gap) = self.extent(Span { from: checked, to: write.sent }, strip) else { return };
        let y = below(strip) + ROW;
        let has_row =
            self.lanes.all().all(|other| other.top <= strip.top || other.top > y + ROW / 2);
        if gap.right - gap.left < SHORTEST_GAP || !has_row {
            return;
        }
        self.add(Layer::Guides, line([gap.left; 2], [strip.bottom, y], "s-ink"));
        self.add(Layer::Guides, line([gap.left, gap.right], [y; 2], "s-ink"));
        let wording =
            Wording::bold("f-ink halo s-ground", ["the gap between check and write", "the gap"]);
        let row = Extent { top: y - 1, bottom: y + 1, ..gap };
        self.reserve(row);
        self.label_inside(client, row, wording);
    }

    fn is_granted_twice_near(&self, client: ProcId, x: Permille) -> bool {
        self.facts.incidents.iter().any(|other| {
            (other.node, other.kind) == (client, IncidentKind::GrantedTwice)
                && (self.axis.position(other.at) - x).abs() < SHORTEST_GAP
        })
    }

    fn checks_at(&self, client: ProcId, at: Micros) -> bool {
        let mut incidents = self.facts.incidents.iter();
        incidents.any(|incident| {
            (incident.node, incident.at) == (client, at)
                && matches!(incident.kind, IncidentKind::Checks { .. })
        })
    }

    /// Draws the diamond that marks where a client checks its clock.
    fn check_mark(&mut self, x: Permille, strip: Strip) {
        let diamond = path("f-ink s-ground", "M0-7 7 0 0 7-7 0z").with("stroke-width", 1.5);
        self.symbol(x, strip.middle(), 7, vec![diamond]);
    }
}

/// The y coordinate of the middle of the label row above a client's bar.
fn above(strip: Strip) -> i32 {
    strip.top - 4 - ROW / 2
}

/// The y coordinate of the middle of the first label row below a client's bar.
pub(super) fn below(strip: Strip) -> i32 {
    strip.bottom + 3 + ROW / 2
}

/// Formats a duration rounded to 50 ms, which hides the few milliseconds of network latency.
pub(super) fn rounded(length: Micros) -> String {
    rounded_to(length, 50_000)
}

/// Formats a duration rounded to 10 ms, for one that must match or add up to the length shown on
/// the drag handle.
pub(super) fn in_hundredths(length: Micros) -> String {
    rounded_to(length, 10_000)
}

/// Formats a duration rounded to `unit` microseconds, or to 1 ms if it is under 200 ms.
fn rounded_to(length: Micros, unit: u64) -> String {
    let unit = if length.0 < 200_000 { 1_000 } else { unit };
    narrate::span(Micros((length.0 + unit / 2) / unit * unit))
}
