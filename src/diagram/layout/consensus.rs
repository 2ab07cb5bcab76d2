//! Places and labels the marks of consensus systems: replication rounds, commits and session
//! timeouts.

use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

use super::composer::Composer;
use super::labels::{LabelSlots, Placement, blocks};
use crate::palette::Role;
use crate::picture::{Area, Point, Shape};
use crate::scene::crowd::BURST;
use crate::scene::names::session;

impl Composer<'_> {
    /// Lays out each replication round as thin lines: proposal, acknowledgements and commit.
    pub(super) fn rounds(&mut self) {
        for round in &self.scene.rounds {
            let legs = self.leg_lines(&round.legs);
            let point = |at: Micros| Point { x: self.x(round.leader), y: self.y(at) };
            let acks = round.acks.iter().copied().filter(|at| Some(*at) != round.decides);
            let acks = acks.map(point).collect();
            let decides = round.decides.map(point);
            let first = round.legs.iter().map(|leg| leg.sent).min().unwrap_or_default();
            let until = round.legs.iter().map(|leg| leg.arrived).max();
            legs.iter().for_each(|leg| self.space.draw(leg[0], leg[1]));
            let shape = Shape::Round { legs, acks, decides };
            self.push(round.event, Role::Muted, first, until, shape);
        }
        for (index, decision) in self.scene.decisions.iter().enumerate() {
            let next = self.scene.decisions.get(index + 1);
            // In a burst of commits, label only the last one.
            if self.scene.crowd && next.is_some_and(|next| next.at.since(decision.at) < BURST) {
                continue;
            }
            let [yes, of] = decision.have;
            let y = self.y(decision.at);
            let text = blocks(&[vec![format!("{yes} of {of}")]], true);
            let slots = self.right_of_servers(&text, y);
            let placement = Placement { priority: 6, y, needed: false };
            self.label(decision.event, Role::Ink, decision.at, text, slots, placement);
        }
    }

    /// Lays out the silence before a session timeout as a bar in the client's pattern. A dotted
    /// part shows the time added by rounding up the expiry.
    pub(super) fn lapses(&mut self) {
        for lapse in &self.scene.lapses {
            let x = self.x(lapse.node);
            let (top, due, bottom) = (self.y(lapse.heard), self.y(lapse.due), self.y(lapse.at));
            let bar = Area { left: x - 13, top, right: x - 6, bottom: due };
            let shape = Shape::Silent { area: bar, whose: lapse.client.0 };
            self.push(lapse.event, Role::Muted, lapse.heard, Some(lapse.due), shape);
            let tail = Area { left: x - 13, top: due, right: x - 6, bottom };
            if due < bottom {
                let shape = Shape::Waiting { area: tail };
                self.push(lapse.event, Role::Muted, lapse.due, Some(lapse.at), shape);
            }
            self.space.block(Area { bottom, ..bar });
            let who = session(self.run, lapse.client, lapse.which, lapse.event);
            let lasts = narrate::span(lapse.due.since(lapse.heard));
            let over = narrate::span(lapse.at.since(lapse.due));
            let words = [
                vec![format!("{who}: silent for {lasts} + {over}")],
                vec![format!("{who}:"), format!("silent {lasts}"), format!("+ {over}")],
            ];
            let text = blocks(&words, false);
            let slots = LabelSlots::Given(self.beside_servers(&text, (due + bottom) / 2));
            let placement = Placement { priority: 5, y: due, needed: false };
            self.label(lapse.event, Role::Muted, lapse.at, text, slots, placement);
        }
    }
}
