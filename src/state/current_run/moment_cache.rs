//! A cache of the simulated world at recently requested playhead positions.
//!
//! Several panels request the same position. With fifty clients, a world is too large to rebuild
//! for each panel.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, ProcId, World};
use lockscope_core::systems::Locks;
use lockscope_narrate::{self as narrate, NodeReport};

use crate::stage::Playhead;

/// The cache size: the current position, its predecessor, and the same pair from the previous step.
const KEPT: usize = 4;

/// A cached world, with each node's knowledge and a summary.
#[derive(Clone, Debug)]
struct Moment {
    head: Playhead,
    world: Rc<World<Locks>>,
    /// The position lies between two events, so simulation must not resume from this world.
    between: bool,
    /// Each node's knowledge, indexed by lane and computed on demand.
    knows: Vec<Option<Rc<NodeReport>>>,
    summary: Option<Rc<str>>,
}

/// The most recently requested moments of one run, newest last.
#[derive(Clone, Default, Debug)]
pub struct Moments {
    kept: RefCell<Vec<Moment>>,
}

impl Moments {
    /// The world at a playhead position.
    pub fn world(&self, run: &Run, head: Playhead) -> Rc<World<Locks>> {
        self.at(run, head, |moment| moment.world.clone())
    }

    /// A node's knowledge at a playhead position.
    pub fn knows(&self, run: &Run, head: Playhead, node: ProcId) -> Rc<NodeReport> {
        self.at(run, head, |moment| {
            let made = || Rc::new(narrate::node_report(run, &moment.world, node));
            match moment.knows.get_mut(usize::from(node.0)) {
                Some(known) => known.get_or_insert_with(made).clone(),
                None => made(),
            }
        })
    }

    /// A summary of the situation at a playhead position.
    pub fn summary(&self, run: &Run, head: Playhead) -> Rc<str> {
        self.at(run, head, |moment| {
            let world = &moment.world;
            moment.summary.get_or_insert_with(|| narrate::summary(run, world).into()).clone()
        })
    }

    fn at<T>(&self, run: &Run, head: Playhead, take: impl FnOnce(&mut Moment) -> T) -> T {
        let mut kept = self.kept.borrow_mut();
        let known = kept.iter().position(|moment| moment.head == head);
        let mut moment = match known {
            Some(place) => kept.remove(place),
            None => {
                let (world, between) = made(run, head, &kept);
                let knows = vec![None; run.names().nodes.len()];
                Moment { head, world: Rc::new(world), between, knows, summary: None }
            }
        };
        let taken = take(&mut moment);
        kept.push(moment);
        let over = kept.len().saturating_sub(KEPT);
        kept.drain(..over);
        taken
    }
}

/// Builds the world at `head`, and reports whether `head` lies between two events. Reuses a cached
/// world, because playback advances only a few events at a time.
fn made(run: &Run, head: Playhead, kept: &[Moment]) -> (World<Locks>, bool) {
    let Some(event) = head.event else { return (run.compiled.world(), false) };
    let before = kept.iter().filter(|m| !m.between && m.head.event <= head.event);
    let last = before.max_by_key(|m| m.head.event).map(|m| &*m.world);
    let mut world = run.world_from(last, EventId(event));
    let between = world.now() < head.at;
    world.look_at(head.at);
    (world, between)
}
