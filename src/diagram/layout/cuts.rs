//! Places and labels network cuts.

use lockscope_core::sim::ProcId;
use lockscope_narrate::short_name;

use super::composer::Composer;
use super::labels::{LabelSlots, LabelText, Placement, blocks};
use crate::palette::Role;
use crate::picture::{Point, Shape};
use crate::scene::model::CutSpan;

/// The distance of a cut from a grouped lane, and the length of its line.
const NEAR: i32 = 10;
const STUB: i32 = 30;

impl Composer<'_> {
    /// Where a cut between two lanes is drawn.
    pub(super) fn cut_x(&self, a: ProcId, b: ProcId) -> i32 {
        let names = self.run.names();
        let both = [a, b].iter().all(|node| names.member(*node).is_some());
        if let Some(member) = self.member_of(a, b).filter(|_| !both) {
            // Draw next to this lane, because its close neighbours are not cut.
            return self.x(member) + NEAR;
        }
        let middle = (self.position(a) + self.position(b)).saturating_sub(1) / 2;
        match &self.picture.lanes[middle..] {
            [left, right, ..] => (left.x + right.x - self.reach(right.node)) / 2 + 4,
            _ => self.x(a),
        }
    }

    /// The first of the two nodes that belongs to a server group.
    pub(super) fn member_of(&self, a: ProcId, b: ProcId) -> Option<ProcId> {
        [a, b].into_iter().find(|node| self.run.names().member(*node).is_some())
    }

    pub(super) fn cut(&mut self, cut: &CutSpan) {
        let member = self.member_of(cut.from, cut.to);
        let both = [cut.from, cut.to].iter().all(|n| self.run.names().member(*n).is_some());
        let x = self.cut_x(cut.from, cut.to);
        let (top, end) = (self.y(cut.at), self.y(cut.until));
        // In a group, a full-length line would seem to cut off all lanes behind it.
        let bottom = if member.is_some() { end.min(top + STUB) } else { end };
        let shape = Shape::Cut { x, top, bottom };
        let taken = self.space.is_free(&shape.bounds());
        self.space.block(shape.bounds());
        self.push(cut.event, Role::Ink, cut.at, Some(cut.until), shape);
        if let Some(event) = cut.healed {
            let at = Point { x, y: end };
            self.push(event, Role::Ink, cut.until, None, Shape::Heal { at });
        }
        let text = match member {
            Some(_) if both => self.cut_apart(cut),
            Some(member) => self.cut_off(cut, member),
            None if !taken => None,
            None => {
                let arrow = if cut.both { "–" } else { "→" };
                let (from, to) = (short_name(self.run, cut.from), short_name(self.run, cut.to));
                let way = format!("{from}{arrow}{to}");
                let forms =
                    [vec![format!("{way} cut")], vec![way, "cut".into()], vec!["cut".into()]];
                Some(blocks(&forms, false))
            }
        };
        let Some(text) = text else { return };
        let at = Point { x, y: top + 6 };
        let slots = match member {
            Some(_) => LabelSlots::Given(self.beside_servers(&text, at.y)),
            None => LabelSlots::Beside { at, right: 10, left: 10, down: bottom },
        };
        let placement = Placement { priority: 5, y: top, needed: true };
        self.label(cut.event, Role::Ink, cut.at, text, slots, placement);
    }

    /// One label for all simultaneous cuts between servers: `A cut from B, C`.
    fn cut_apart(&self, cut: &CutSpan) -> Option<LabelText> {
        let names = self.run.names();
        let pairs = self.scene.spans.cuts.iter().filter_map(|c| {
            let pair = names.member(c.from).zip(names.member(c.to))?;
            (c.at == cut.at).then_some((c.event, pair))
        });
        pairs.clone().next().filter(|(first, _)| *first == cut.event)?;
        let (mut these, mut those) = (Vec::new(), Vec::new());
        for (_, (one, other)) in pairs {
            for (side, name) in [(&mut these, one), (&mut those, other)] {
                if !side.contains(&name) {
                    side.push(name);
                }
            }
        }
        let (these, those) = (these.join(", "), those.join(", "));
        let far = format!("cut off from {those}");
        Some(blocks(&[vec![format!("{these} {far}")], vec![these, far]], false))
    }

    /// One label for all servers cut off from a client at once: `D, E cut from A`.
    fn cut_off(&self, cut: &CutSpan, member: ProcId) -> Option<LabelText> {
        let client = if member == cut.from { cut.to } else { cut.from };
        let one_way = |c: &CutSpan| if c.both { 0 } else { 1 + u8::from(c.from == client) };
        let same = self.scene.spans.cuts.iter().filter(|c| {
            let of = self.member_of(c.from, c.to);
            let other = if of == Some(c.from) { c.to } else { c.from };
            of.is_some() && other == client && c.at == cut.at && one_way(c) == one_way(cut)
        });
        let all: Vec<ProcId> = same.filter_map(|c| self.member_of(c.from, c.to)).collect();
        if all.first() != Some(&member) {
            return None;
        }
        let names: Vec<&str> =
            all.iter().filter_map(|node| self.run.names().member(*node)).collect();
        let (names, client) = (names.join(", "), short_name(self.run, client));
        let way = match one_way(cut) {
            0 => format!("cut off from {client}"),
            1 => format!("cannot reach {client}"),
            _ => format!("out of {client}’s reach"),
        };
        Some(blocks(&[vec![format!("{names} {way}")], vec![names, way]], false))
    }
}
