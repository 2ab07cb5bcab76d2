//! The topology view while it is built. The file of each part adds its own methods.

use lockscope_core::judge::{Interval, IntervalKind, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, What, World};
use lockscope_core::systems::Locks;

use crate::palette::Role;
use crate::picture::{Anchor, Area, Mark, Point, Shape, Words};
use crate::text_width::SIZE;

/// A positioned node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Spot {
    /// The node's id.
    pub node: ProcId,
    /// The node's box.
    pub area: Area,
    /// The node's name.
    pub label: String,
    /// A short status text.
    pub says: String,
}

/// The topology view of one moment.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Topology {
    /// The width in pixels.
    pub width: i32,
    /// The height in pixels.
    pub height: i32,
    /// The nodes.
    pub spots: Vec<Spot>,
    /// The marks, from back to front.
    pub marks: Vec<Mark>,
}

/// Builds the topology view of one moment.
pub(super) struct TopologyBuilder<'r> {
    pub run: &'r Run,
    pub world: &'r World<Locks>,
    pub last: Option<EventId>,
    pub out: Topology,
    /// The run has many clients, so each gets only a small box.
    pub crowd: bool,
    /// The area reserved for queue entries.
    pub queue: Area,
}

impl TopologyBuilder<'_> {
    pub(super) fn push(&mut self, event: EventId, role: Role, shape: Shape) {
        self.out.marks.push(Mark::new(event, role, Micros::ZERO, None, shape));
    }

    pub(super) fn words(
        &mut self,
        event: EventId,
        role: Role,
        text: &str,
        at: Point,
        anchor: Anchor,
    ) {
        let (text, size) = (text.to_string(), SIZE);
        let words = Words { text, at, anchor, size, strong: false, mono: false, halo: true };
        self.push(event, role, Shape::Words(words));
    }

    pub(super) fn spot(&self, node: ProcId) -> Option<&Spot> {
        self.out.spots.iter().find(|s| s.node == node)
    }

    pub(super) fn kind(&self, node: ProcId) -> NodeKind {
        self.run.names().node(node).kind
    }

    pub(super) fn is_member(&self, node: ProcId) -> bool {
        self.run.names().member(node).is_some()
    }

    /// The latest event so far that matches, or else the first event of the run.
    pub(super) fn previous(&self, is: impl Fn(ProcId, &What<Testimony>) -> bool) -> EventId {
        let count = self.last.map_or(0, |l| l.0 as usize + 1);
        let past = self.run.record.events.iter().take(count);
        let found = past.enumerate().filter(|(_, e)| is(e.node, &e.what)).last();
        found.map_or(EventId(0), |(i, _)| EventId(i as u32))
    }

    /// The interval of one kind that a client has open.
    pub(super) fn open(&self, kind: IntervalKind, client: ProcId) -> Option<&Interval> {
        let last = self.last?;
        self.run.judgement.intervals.iter().find(|i| {
            let open = i.began <= last && i.ended.is_none_or(|end| end > last);
            i.kind == kind && i.client == client && open
        })
    }

    pub(super) fn role(&self, node: ProcId) -> Role {
        let truth = |belief: &Interval| {
            let open = self.open(IntervalKind::Truth, node);
            open.is_some_and(|truth| truth.grant == belief.grant)
        };
        match self.open(IntervalKind::Belief, node) {
            Some(belief) if truth(belief) => Role::Hold,
            Some(_) => Role::Stale,
            None => Role::Ink,
        }
    }
}
