//! Draws what `server_facts.rs` collects: grants in flight, and which servers a client can reach.

use super::clients::below;
use super::coordinates::Lane;
use super::drawing::{Drawing, Layer, disc, line, path, pinned};
use super::labels::{Spot, Topic, Wording};
use super::lanes::ROW;
use super::server_facts::{GrantInFlight, Reach};
use crate::paint::html::tag;

impl Drawing<'_> {
    pub(super) fn servers(&mut self) {
        let facts = self.facts;
        for together in facts.grants_in_flight.chunk_by(|one, next| one.span == next.span) {
            for grant in together {
                self.grant_in_flight(grant, together);
            }
        }
        // There is room for one at each end of the lanes.
        for (reach, is_left) in facts.reaches.iter().zip([true, false]) {
            self.reach(reach, is_left);
        }
    }

    /// Draws a slanted line from the server to the receiver. Grants that travel `together` share
    /// one label.
    fn grant_in_flight(&mut self, grant: &GrantInFlight, together: &[GrantInFlight]) {
        let lane = |node| self.lanes.find(Lane::Node(node));
        let (Some(from), Some(to)) = (lane(grant.server), lane(grant.receiver)) else { return };
        let (Some(left), Some(right)) = (self.x(grant.span.from), self.x(grant.span.to)) else {
            return;
        };
        let (is_copy, between) = (grant.receiver != grant.client, (from.bottom + to.top) / 2);
        let start = if is_copy { from.bottom } else { from.middle() };
        let end = if grant.is_lost { between } else { to.top };
        // The wider line below keeps it visible on bars of the same colour.
        for (class, width) in [("s-ground", 4), ("s-hold", 2)] {
            let stroke = line([left, right], [start, end], class).with("stroke-width", width);
            self.add_in_hue(Layer::Arrows, grant.client, stroke);
        }
        if grant.server != together[0].server {
            return;
        }
        let tip = if grant.is_lost {
            path("s-danger", "M-4-4 4 4M4-4-4 4").with("stroke-width", 2.5)
        } else {
            disc("f-hold s-ground", 4)
        };
        self.symbol(right, end, 4, vec![tag("g", self.hue(grant.client), [tip])]);
        let (name, count) = (self.name(grant.client), together.len());
        let (x, y, texts) = match (is_copy, grant.is_lost) {
            (true, true) => {
                (right, between, [format!("the copy of {name}’s key is lost"), "copy lost".into()])
            }
            (true, false) => (
                right,
                between - 2,
                [format!("the copy of {name}’s key arrives"), "copy arrives".into()],
            ),
            (false, _) if count == 1 => (left, below(to), ["an OK in flight".into(), "OK".into()]),
            (false, _) => {
                (left, below(to), [format!("{count} OKs in flight"), format!("{count} OKs")])
            }
        };
        let class = if grant.is_lost { "f-danger halo s-ground" } else { "f-hold halo s-ground" };
        let spot = Spot::right(y, if is_copy { 4 } else { -5 });
        let wording = Wording::bold(class, texts).in_hue(grant.client);
        self.label((Topic::InFlight, grant.client), x, wording, &[spot]);
    }

    /// Marks the servers that a client can reach at one end of their lanes, and names them below.
    fn reach(&mut self, Reach { client, servers }: &Reach, is_left: bool) {
        let (x, dx) = if is_left { (0, -5) } else { (1000, 5) };
        let lanes = self.lanes.locks.clone();
        let is_reached = |lane| matches!(lane, Lane::Node(server) if servers.contains(&server));
        let reached = Vec::from_iter((1..).zip(&lanes).filter(|(_, strip)| is_reached(strip.lane)));
        let mut numbers = Vec::new();
        for range in reached.chunk_by(|one, next| one.0 + 1 == next.0) {
            let [(first, top), (last, bottom)] = [range[0], range[range.len() - 1]];
            numbers.push(if first == last {
                first.to_string()
            } else {
                format!("{first}–{last}")
            });
            let bracket = format!("M0 {}h{dx}V{}H0", top.top, bottom.bottom);
            let bracket = path("f-none s-hold", &bracket).with("stroke-width", 2);
            self.add_in_hue(Layer::Guides, *client, pinned(x).holding([bracket]));
        }
        let (name, numbers) = (self.name(*client), numbers.join(", "));
        let texts =
            [format!("{name} reaches only servers {numbers}"), format!("{name} reaches {numbers}")];
        let y = lanes.last().map_or(0, |strip| strip.bottom) + 2 + ROW / 2;
        let [right, left] = Spot::beside(y, -5);
        let wording = Wording::plain("f-hold halo s-ground", texts).in_hue(*client);
        self.label((Topic::Reach, *client), x, wording, &[if is_left { right } else { left }]);
    }
}
