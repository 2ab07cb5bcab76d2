//! Turns a scenario, its edits and a seed into a simulated and judged run. Also provides keyframes
//! for seeking, links, branches and run comparison.

mod address;
mod branch;
mod compare;
mod edit;
pub mod eyes;
mod grounds;
pub mod kind;
pub mod link;
mod plan;
mod programs;
mod replay;
mod scenario;
mod short;
pub mod why;

pub use address::{Names, Node, NodeKind};
pub use branch::{Branch, Branches, Course, LONGEST_NAME, MOST_UNNAMED, tidy};
pub use compare::Parting;
pub use edit::{
    Action, Edit, EditError, MOST_EDITS, MOST_STEP, Span, Ways, When, Whom, parse_edit,
};
pub use grounds::{Ground, grounds};
pub use link::Link;
pub use plan::{
    Compiled, LONGEST, MOST_CELLS, MOST_NODES, Place, ScenarioError, compile, node_ids,
};
pub use replay::{Firsts, KEYFRAME_EVERY, Run};
pub use scenario::{ClientSpec, ResourceSpec, Scenario, TaskSpec};
pub use short::{lengthen, shorten};
