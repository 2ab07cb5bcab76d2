//! The node or wire that a lesson's deed concerns.

use lockscope_core::run::{Edit, EditTarget, NodeKind, Run};
use lockscope_core::sim::ProcId;

use crate::hand::Act;
use crate::tiers::Tiers;

/// Where in the picture a learner can do a lesson's deed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DeedTarget {
    /// The node that it concerns, among the others of its row, so that they give nothing away.
    pub row: Vec<ProcId>,
    /// The ordinary press that causes the same fault, and so does the deed too.
    pub same_as: Option<Act>,
}

/// Something in the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Thing {
    Node(ProcId),
    /// A wire, upper end first.
    Wire(ProcId, ProcId),
}

impl DeedTarget {
    /// `named` is the id of the node that the author chose. Otherwise the deed's first fault decides,
    /// or else its setting for the storage.
    pub(crate) fn of(
        run: &Run,
        tiers: &Tiers,
        named: Option<&str>,
        added: &[&Edit],
    ) -> Option<DeedTarget> {
        let edit = added.iter().find(|edit| edit.fault.is_fault).or(added.first());
        let found = edit.and_then(|edit| Some((*edit, thing_of(run, tiers, edit)?)));
        let named = named.and_then(|id| run.names().find(id)).map(Thing::Node);
        let on = named.or(found.map(|(_, thing)| thing))?;
        let word = found.filter(|(_, thing)| *thing == on).map(|(edit, _)| edit.fault.word);
        let is_client = |node| run.names().node(node).kind == NodeKind::Client;
        let same_as = match (word, on) {
            (Some("pause"), Thing::Node(node)) if is_client(node) => Some(Act::Pause(node)),
            (Some("power-off" | "kill"), Thing::Node(node)) if !is_client(node) => {
                Some(Act::Crash(node))
            }
            (Some("cut"), Thing::Wire(upper, lower)) => Some(Act::Cut(upper, lower)),
            _ => None,
        };
        let row = match on {
            Thing::Node(node) => tiers.rows[tiers.row(node)?].clone(),
            Thing::Wire(..) => Vec::new(),
        };
        Some(DeedTarget { row, same_as })
    }
}

fn thing_of(run: &Run, tiers: &Tiers, edit: &Edit) -> Option<Thing> {
    let names = run.names();
    let wire = |one: &str, other: &str| {
        let wire = tiers.wire(names.find(one)?, names.find(other)?)?;
        tiers.wires.contains(&wire).then_some(Thing::Wire(wire.0, wire.1))
    };
    match &edit.target {
        EditTarget::Node(id) | EditTarget::Task(id, _) => names.find(id).map(Thing::Node),
        EditTarget::Message(from, to, _) => wire(from, to),
        EditTarget::Links(ways) => {
            ways.pairs().into_iter().find_map(|(one, other)| wire(one, other))
        }
        EditTarget::Setting(key) => {
            let storage = names.of_kind(NodeKind::Resource).next();
            storage.filter(|_| key.starts_with("resource.")).map(Thing::Node)
        }
    }
}
