//! The topology view: one moment of a run as nodes, links and messages in flight. Clients are on
//! the left. The lock service and the resource are on the right.

mod builder;
mod links;
mod messages;
mod nodes;
mod queue;
mod servers;

use builder::TopologyBuilder;
pub use builder::{Spot, Topology};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, World};
use lockscope_core::systems::Locks;

use super::picture::{Area, Lane};
use super::scene::crowd::is_crowd;

/// Lays out the current state of a world. `lanes` supplies the status lines. `last` is the last
/// event that has happened.
pub fn topology(
    run: &Run,
    lanes: &[Lane],
    world: &World<Locks>,
    last: Option<EventId>,
    width: i32,
) -> Topology {
    let (crowd, queue) = (is_crowd(run), Area::default());
    let mut builder = TopologyBuilder { run, world, last, out: Topology::default(), crowd, queue };
    builder.place(width);
    builder.links();
    builder.guards();
    builder.boxes(lanes);
    builder.seats();
    builder.flights();
    builder.out
}
