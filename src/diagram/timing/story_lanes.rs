//! Draws a lesson's extra lanes, which `story_facts.rs` collects.

use lockscope_core::sim::{Micros, ProcId};

use super::clients::{below, rounded};
use super::coordinates::{Permille, Span};
use super::drawing::{Drawing, Extent, Layer, line, path};
use super::labels::{Spot, Topic, Wording};
use super::lanes::{ROW, Strip};
use super::story_facts::{Countdown, Look, Note, Period, Request};
use crate::paint::html::tag;
use crate::paint::primitives::Dash;

/// The gap between a client's bar and the cross of a failed request.
const CROSS_HEIGHT: i32 = 11;
/// A note this close to the left edge has its label to the right.
const NEAR_THE_START: Permille = 50;

impl Drawing<'_> {
    pub(super) fn story_lanes(&mut self) {
        let story = &self.facts.story;
        for strip in self.lanes.story.clone() {
            self.add(Layer::Rails, line([0, 1000], [strip.bottom; 2], "s-hairline"));
        }
        story.periods.iter().for_each(|period| self.period(period));
        for (index, countdown) in story.countdowns.iter().enumerate() {
            self.countdown(countdown, index.checked_sub(1).map(|last| &story.countdowns[last]));
        }
        story.requests.iter().for_each(|request| self.request(request));
        story.notes.iter().for_each(|note| self.story_note(note));
    }

    fn period(&mut self, period: &Period) {
        let Some(strip) = self.lanes.find(period.lane) else { return };
        let Some(extent) = self.lasting_extent(period.span, strip) else { return };
        self.state_bar(period.span, extent, period.look, period.texts.clone());
    }

    /// Draws the time left on a lease as a falling line. If it continues `before` after a renewal,
    /// it first jumps up from that countdown's level.
    fn countdown(&mut self, countdown: &Countdown, before: Option<&Countdown>) {
        let &Countdown { lane, client, span, deadline } = countdown;
        let Some(strip) = self.lanes.find(lane) else { return };
        let Some(extent) = self.extent(span, strip) else { return };
        let full = self.facts.story.longest_lease.0.max(1);
        let level = |deadline: Micros, at: Micros| {
            let height = u128::from((strip.bottom - strip.top).unsigned_abs());
            strip.bottom - (u128::from(deadline.since(at).0) * height / u128::from(full)) as i32
        };
        let (from, to) = (span.from.max(self.axis.start), span.to.min(self.axis.end));
        let continued =
            before.filter(|before| (before.client, before.span.to) == (client, span.from));
        let start = continued.map_or(strip.bottom, |before| level(before.deadline, from));
        let (high, low) = (level(deadline, from), level(deadline, to));
        let turn = deadline.clamp(from, to);
        for (x, y) in [
            ([extent.left; 2], [start, high]),
            ([extent.left, self.axis.position(turn)], [high, low]),
        ] {
            self.add_in_hue(Layer::Bars, client, line(x, y, "s-hold").with("stroke-width", 2));
        }
        let (about, middle) = ((Topic::Countdown, client), strip.middle());
        let is_last = self.facts.story.countdowns.last().is_some_and(|last| last.span == span);
        if is_last && self.now == Some(span.to) && span.to < deadline {
            let wording = Wording::bold(
                "f-hold halo s-ground",
                [format!("{} left", rounded(deadline.since(span.to)))],
            );
            self.label(about, extent.right, wording.in_hue(client), &[Spot::right(middle, 0)]);
        } else if before.is_none() {
            let wording =
                Wording::plain("f-hold halo s-ground", [rounded(deadline.since(span.from))]);
            let right = Spot::right(strip.bottom - ROW / 2, 0);
            self.label(about, extent.left, wording.in_hue(client), &[right]);
        }
    }

    /// Draws an arrow from a client up to a lane, or a cross above the client if the request
    /// failed.
    fn request(&mut self, &Request { lane, client, at, has_failed, ref texts }: &Request) {
        let (Some(bar), Some(target)) = (self.lanes.client(client), self.lanes.find(lane)) else {
            return;
        };
        let Some(x) = self.x(at) else { return };
        let end = if has_failed { bar.top - CROSS_HEIGHT } else { target.bottom + 4 };
        let shaft = self.upright(x, [end, bar.middle()], "s-hold", Dash::Solid);
        self.add_in_hue(Layer::Arrows, client, shaft);
        let head = if has_failed {
            path("s-hold", "M-4-4 4 4M4-4-4 4").with("stroke-width", 2)
        } else {
            path("f-hold", "M0-5 5 4h-10z")
        };
        self.symbol(x, end, 4, vec![tag("g", self.hue(client), [head])]);
        if !texts.is_empty() {
            let spots = [bar.top - CROSS_HEIGHT, below(bar)].map(|y| Spot::beside(y, 2));
            let wording = Wording::plain("f-hold halo s-ground", texts).in_hue(client);
            self.label((Topic::Request, client), x, wording, spots.as_flattened());
        }
    }

    fn story_note(&mut self, Note { at, texts }: &Note) {
        let Some(x) = self.x(*at) else { return };
        let top = self.lanes.notes_bottom;
        let bottom = self.lanes.clients.last().copied().map_or(top, Strip::middle);
        let guide = self.upright(x, [top, bottom], "s-muted", Dash::Dotted);
        self.add(Layer::Guides, guide);
        let y = top - ROW + ROW / 2;
        let wording = Wording::bold("f-ink halo s-ground", texts);
        let spots =
            if x < NEAR_THE_START { vec![Spot::right(y, -5)] } else { Spot::around(y, -5).into() };
        self.label((Topic::EndOfLock, ProcId(u16::MAX)), x, wording, &spots);
    }

    /// Draws the bar of a lane's state, and requests its label.
    pub(super) fn state_bar(&mut self, span: Span, extent: Extent, look: Look, texts: Vec<String>) {
        let bar = |class| extent.rect(class).with("stroke-width", 2);
        match look {
            Look::Plain => self.add(Layer::Bars, bar("t-ink s-ground")),
            Look::Owned(client) => self.add_in_hue(Layer::Bars, client, bar("f-hold s-ground")),
            Look::Wrong => self.add(Layer::Bars, bar("f-danger s-ground")),
        }
        self.reserve(extent);
        self.label_state(span, extent, look, texts);
    }
}
