//! Draws the storage's lanes, and the arrows of reads and writes.

use lockscope_core::judge::{Rejection, Unmet};
use lockscope_narrate as narrate;
use lockscope_narrate::facts::{Access, AccessKind};

use super::clients::{below, rounded};
use super::coordinates::{Hold, Lane, Permille};
use super::drawing::{Drawing, Extent, Layer, line, path};
use super::facts::Value;
use super::labels::{Spot, Topic, Wording};
use super::lanes::{ROW, Strip};
use super::story_facts::Look;
use crate::paint::html::tag;
use crate::paint::primitives::{Dash, Element};

/// A write that is in flight for less than this fraction of the axis is drawn as a straight arrow.
const SHORTEST_FLIGHT: Permille = 8;
const REJECTION_RADIUS: i32 = 8;

impl Drawing<'_> {
    pub(super) fn storage(&mut self) {
        let facts = self.facts;
        facts.values.iter().for_each(|value| self.value(value));
        facts.highest_tokens.iter().for_each(|hold| self.highest_token(hold));
        for access in &facts.accesses {
            if !self.is_part_of_a_write(access) {
                self.access(access);
            }
        }
    }

    /// Whether to omit a read because its write follows so closely that one arrow is clearer. This
    /// applies only to diagrams with a lesson's extra lanes.
    fn is_part_of_a_write(&self, read: &Access) -> bool {
        let is_its_write = |write: &Access| {
            (write.client, write.cell, write.kind) == (read.client, read.cell, AccessKind::Write)
                && read.at < write.at
                && self.axis.position(write.at) - self.axis.position(read.at) < SHORTEST_FLIGHT
        };
        read.kind == AccessKind::Read
            && !self.facts.story.lanes.is_empty()
            && self.facts.accesses.iter().any(is_its_write)
    }

    fn value(&mut self, value: &Value) {
        let Some(strip) = self.lanes.find(Lane::Cell(value.cell)) else { return };
        let Some(extent) = self.lasting_extent(value.span, strip) else { return };
        let shown = |number| narrate::pictured_value(self.run, value.cell, number, value.span.from);
        let amount = shown(value.value);
        let (look, texts) = match value.expected.map(shown) {
            Some(right) => {
                let texts =
                    [format!("{amount}, should be {right}"), format!("{amount}, not {right}")];
                // A card has no room for a label beside its bar.
                (Look::Wrong, texts.into_iter().chain(self.is_card.then_some(amount)).collect())
            }
            None => (Look::Plain, vec![amount]),
        };
        self.state_bar(value.span, extent, look, texts);
    }

    fn highest_token(&mut self, hold: &Hold) {
        let (Some(strip), Some(token)) = (self.lanes.find(hold.lane), hold.token) else { return };
        let Some(extent) = self.lasting_extent(hold.span, strip) else { return };
        let token = narrate::figure(self.run.names(), token);
        let texts = vec![format!("highest token: {token}"), format!("token {token}"), token];
        self.state_bar(hold.span, extent, Look::Owned(hold.client), texts);
    }

    fn access(&mut self, access: &Access) {
        let Some(client) = self.lanes.client(access.client) else { return };
        let Some(cell) = self.lanes.find(Lane::Cell(access.cell)) else { return };
        let Some(x) = self.x(access.at) else { return };
        let end =
            cell.top - if access.rejection().is_some() { 2 * REJECTION_RADIUS + 1 } else { 0 };
        let is_read = access.kind == AccessKind::Read;
        let start = if is_read { client.bottom } else { self.flight(access, client, x) };
        let dash = if access.kind == AccessKind::Write { Dash::Solid } else { Dash::Dashed };
        let is_repeated = self.is_repeated_read(access);
        let strength =
            |shape: Element| if is_repeated { shape.with("opacity", 0.4) } else { shape };
        let shaft = strength(self.upright(x, [start, end], "s-hold", dash));
        self.add_in_hue(Layer::Arrows, access.client, shaft);
        if let Some(why) = access.rejection() {
            self.rejection(access, why, x, cell);
        } else {
            let (y, head) =
                if is_read { (start + 4, "M0-4 4 4h-8z") } else { (end - 4, "M0 5 5-4h-10z") };
            let head = tag("g", self.hue(access.client), [strength(path("f-hold", head))]);
            self.symbol(x, y, if is_read { 0 } else { 4 }, vec![head]);
        }
        if !is_repeated {
            self.access_labels(access, x, client, cell);
        }
    }

    /// Whether this is a successful read by a client that was rejected earlier. It is drawn faint
    /// and unlabelled: the storage's lane shows the value, and a label would clutter the rejection.
    fn is_repeated_read(&self, read: &Access) -> bool {
        let mut earlier = self.facts.accesses.iter().take_while(|access| access.at < read.at);
        read.kind == AccessKind::Read
            && read.rejection().is_none()
            && earlier.any(|access| access.client == read.client && access.rejection().is_some())
    }

    /// Requests the labels of an access: its token as a badge on the arrow, and its value beside
    /// it.
    fn access_labels(&mut self, access: &Access, x: Permille, client: Strip, cell: Strip) {
        let mut rows = self.rows_between(client, cell);
        if let Some(token) = access.token {
            // Reserve the first row for the value, which would look detached from its arrow lower
            // down.
            let lower = rows.split_off(rows.len().min(1));
            let spots = Vec::from_iter(lower.into_iter().map(Spot::centred));
            let token = narrate::figure(self.run.names(), token);
            let wording = Wording::bold("f-ground", [token]).in_hue(access.client);
            self.label((Topic::Token, access.client), x, wording, &spots);
        }
        let spots = Vec::from_iter(rows.into_iter().flat_map(|y| {
            let [right, left] = Spot::beside(y, 0);
            // A read usually comes just before a write, so prefer the left for it and the right for
            // others.
            if access.kind == AccessKind::Read { [left, right] } else { [right, left] }
        }));
        let verb = match access.kind {
            AccessKind::Read => "read",
            AccessKind::Write => "write",
            AccessKind::Claim => "claim",
        };
        let shown = |value| narrate::pictured_value(self.run, access.cell, value, access.at);
        let texts = match access.value.map(shown) {
            Some(amount) if self.lanes.cells.len() > 1 => {
                let name = narrate::cell_label(self.run, access.cell);
                let shortest = if access.kind == AccessKind::Read { verb } else { &amount };
                vec![
                    format!("{verb} {name}: {amount}"),
                    format!("{verb} {amount}"),
                    shortest.into(),
                ]
            }
            // The storage's lane shows what a read returns, but not what a rejected write carries.
            Some(amount) if access.kind == AccessKind::Read => {
                vec![format!("{verb} {amount}"), verb.into()]
            }
            Some(amount) => vec![format!("{verb} {amount}"), amount],
            None => vec![verb.into()],
        };
        let (topic, wording) = match access.kind {
            AccessKind::Write => (Topic::Write, Wording::bold("f-hold halo s-ground", texts)),
            _ => (Topic::Read, Wording::plain("f-hold halo s-ground", texts)),
        };
        self.label((topic, access.client), x, wording.in_hue(access.client), &spots);
    }

    /// Draws the time that a slow write spends in the network, as a line below its sender's bar.
    /// Returns the height at which the write's arrow starts.
    fn flight(&mut self, access: &Access, client: Strip, arrival: Permille) -> i32 {
        let sent = self.axis.position(access.sent);
        if arrival - sent < SHORTEST_FLIGHT {
            return client.bottom;
        }
        let y = if self.is_card { client.bottom + 5 } else { below(client) + ROW / 2 + 2 };
        let start = self.upright(sent, [client.bottom, y + 1], "s-hold", Dash::Solid);
        for part in [start, line([sent, arrival], [y; 2], "s-hold").with("stroke-width", 2)] {
            self.add_in_hue(Layer::Arrows, access.client, part);
        }
        let extent = Extent { left: sent, right: arrival, top: y - 1, bottom: y + 1 };
        self.reserve(extent);
        // The line itself is too thin to grab.
        let grip = Extent { top: client.bottom, bottom: y + ROW, ..extent };
        self.add(Layer::Symbols, grip.rect("timing-flight f-none"));
        let length = rounded(access.at.since(access.sent));
        let texts = [format!("in the network for {length}"), format!("delayed {length}"), length];
        let wording = Wording::bold("f-ink halo s-ground", texts).within(extent);
        let spots = [Spot::centred(below(client)), Spot::centred(y + ROW / 2 + 2)];
        self.label((Topic::Delay, access.client), extent.centre(), wording, &spots);
        y - 1
    }

    /// The y coordinates of the label rows between a client's bar and the storage, from the top.
    fn rows_between(&self, client: Strip, cell: Strip) -> Vec<i32> {
        let lower = self.lanes.clients.iter().filter(|strip| strip.top >= client.top);
        let rows = lower.flat_map(|strip| [below(*strip), below(*strip) + ROW + 1]);
        rows.filter(|y| *y < cell.top).collect()
    }

    /// Draws the shield at which a rejected request ends, with the reason.
    fn rejection(&mut self, access: &Access, why: Rejection, x: Permille, cell: Strip) {
        let shield = path("f-fenced", "M0-9 8-6V1Q7 7 0 10Q-7 7-8 1V-6Z");
        let bar = path("s-ground", "M-4 0H4").with("stroke-width", 2);
        let y = cell.top - REJECTION_RADIUS - 1;
        self.symbol(x, y, REJECTION_RADIUS, vec![shield, bar]);
        let figure = |token| narrate::figure(self.run.names(), token);
        let reason = match (why, access.token) {
            (Rejection::Lower(highest), Some(token)) => {
                Some(format!("{} < {}", figure(token), figure(highest)))
            }
            (Rejection::Version, _) => Some("old version".into()),
            (Rejection::Unmet(Unmet::Fresh), _) => Some("row exists".into()),
            _ => None,
        };
        let texts = match reason {
            Some(reason) => vec![format!("rejected: {reason}"), reason],
            None => vec!["rejected".into()],
        };
        // The second height clears the heads of neighbouring arrows.
        let spots = [y, y - REJECTION_RADIUS].map(|y| Spot::beside(y, REJECTION_RADIUS - 2));
        let wording = Wording::bold("f-fenced halo s-ground", texts);
        self.label((Topic::Rejection, access.client), x, wording, spots.as_flattened());
    }
}
