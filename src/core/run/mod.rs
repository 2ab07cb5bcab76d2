//! Turns a scenario, its edits and a seed into a simulated and judged run. Also provides keyframes
//! for seeking, links, branches and run comparison.

mod branch;
mod compile;
mod divergence;
mod edit;
mod edit_codec;
pub mod event;
mod evidence;
mod fnv;
pub mod link;
mod names;
pub mod perspective;
mod run;
mod scenario;
pub mod why;

pub use branch::{Branch, Branches, LONGEST_NAME, MOST_UNNAMED, RunKey, tidy};
pub use compile::{
    Compiled, ErrorPath, LONGEST, MOST_CELLS, MOST_NODES, ScenarioError, compile, node_ids,
};
pub use divergence::Divergence;
pub use edit::{
    Edit, EditError, EditKind, EditNumber, MOST_EDITS, MOST_STEP, StopTarget, Ways, When,
    parse_edit,
};
pub use edit_codec::{lengthen, shorten};
pub use evidence::{RuleRef, grounds};
pub use link::Link;
pub use names::{Names, Node, NodeKind};
pub use run::{Firsts, KEYFRAME_EVERY, Run};
pub use scenario::{ClientSpec, ResourceSpec, Scenario, TaskSpec};
