//! Turns a scenario, its edits and a seed into a simulated and judged run. Also provides keyframes
//! for seeking, links, branches and run comparison.

mod branch;
mod compile;
mod compile_programs;
mod divergence;
mod edit;
mod edit_codec;
pub mod event;
mod evidence;
pub mod link;
mod names;
pub mod perspective;
mod run;
mod scenario;
pub mod why;

pub use branch::{Branch, Branches, Course, LONGEST_NAME, MOST_UNNAMED, tidy};
pub use compile::{
    Compiled, LONGEST, MOST_CELLS, MOST_NODES, Place, ScenarioError, compile, node_ids,
};
pub use divergence::Parting;
pub use edit::{
    Action, Edit, EditError, MOST_EDITS, MOST_STEP, Span, Ways, When, Whom, parse_edit,
};
pub use edit_codec::{lengthen, shorten};
pub use evidence::{Ground, grounds};
pub use link::Link;
pub use names::{Names, Node, NodeKind};
pub use run::{Firsts, KEYFRAME_EVERY, Run};
pub use scenario::{ClientSpec, ResourceSpec, Scenario, TaskSpec};
