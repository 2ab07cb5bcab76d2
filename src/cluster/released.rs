//! The front that programs of release 0.2.0 call: a moment's nodes as boxes with one line each.
#![deprecated(since = "0.4.0", note = "the page draws the cluster as HTML")]
#![allow(deprecated)]

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, ProcId, World};
use lockscope_core::systems::Locks;
use lockscope_diagram::{Anchor, Area, Lane, Mark, Point, Role, Shape, Words};

use crate::tiers::Tiers;

/// The height of a tier, and of a box in it.
const TIER: i32 = 120;
const BOX: i32 = 56;
/// The room beside a box.
const GAP: i32 = 4;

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

/// The nodes of one moment, in the tiers of the cluster.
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

/// Lays out the nodes of a run. `lanes` supplies the status lines. `last` is the last event that
/// has happened.
pub fn topology(
    run: &Run,
    lanes: &[Lane],
    world: &World<Locks>,
    last: Option<EventId>,
    width: i32,
) -> Topology {
    let (tiers, names) = (Tiers::of(run), run.names());
    let mut plan =
        Topology { width, height: TIER * tiers.rows.len() as i32, ..Topology::default() };
    let nodes = (0..names.nodes.len() as u16).map(ProcId);
    for (row, top) in (0..tiers.rows.len()).zip((GAP..).step_by(TIER as usize)) {
        let here =
            Vec::from_iter(nodes.clone().filter(|node| tiers.row(*node).unwrap_or(0) == row));
        let each = width / here.len() as i32;
        for (node, left) in here.into_iter().zip((0..).map(|index| index * each)) {
            let area = Area { left: left + GAP, top, right: left + each - GAP, bottom: top + BOX };
            let lane = lanes.iter().find(|lane| lane.node == node).filter(|_| last.is_some());
            let says = lane.map(|lane| lane.status(world.now()).to_string()).unwrap_or_default();
            plan.spots.push(Spot { node, area, label: names.node(node).label.clone(), says });
        }
    }
    plan.marks =
        plan.spots.iter().flat_map(|spot| marks(spot, last.unwrap_or(EventId(0)))).collect();
    plan
}

fn marks(spot: &Spot, event: EventId) -> [Mark; 3] {
    let Spot { area, label, says, .. } = spot;
    let line = |text: &String, down, strong| {
        let at = Point { x: (area.left + area.right) / 2, y: area.top + down };
        let (text, anchor) = (text.clone(), Anchor::Middle);
        Shape::Words(Words { text, at, anchor, size: 12, strong, mono: false, halo: false })
    };
    [Shape::Box { area: *area }, line(label, 23, true), line(says, 42, false)].map(|shape| Mark {
        event,
        role: Role::Ink,
        from: Default::default(),
        until: None,
        bounds: *area,
        whole: *area,
        shape,
    })
}
