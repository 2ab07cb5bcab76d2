//! Turns a scenario, its edits and a seed into a simulated and judged run. Also provides keyframes
//! for seeking, links, branches and run comparison.

mod branch;
mod comparison;
mod compile;
mod edit;
mod edit_codec;
pub mod event;
mod evidence;
mod fault_spec;
mod fault_table;
mod fnv;
mod interval_index;
pub mod link;
mod names;
pub mod perspective;
#[expect(clippy::module_inception, reason = "a reader looks for `Run` in run.rs")]
mod run;
mod scenario;
pub mod why;

pub use branch::{Branch, Branches, LONGEST_NAME, MOST_UNNAMED, RunKey, tidy};
pub use comparison::Divergence;
pub use compile::{
    Compiled, ErrorPath, LONGEST, MOST_CELLS, MOST_NODES, ScenarioError, compile, node_ids,
};
pub use edit::{
    Edit, EditArgument, EditError, EditNumber, EditTarget, MOST_EDITS, MOST_STEP, Ways, When,
    parse_edit,
};
pub use edit_codec::{lengthen, shorten};
pub use evidence::{RuleRef, rules_behind};
pub use fault_spec::{EditForm, FaultEvent, FaultSpec, MenuButton, MenuSlot, SyntaxDoc};
pub use fault_table::{FAULTS, fault_offers};
pub use link::Link;
pub use names::{Names, Node, NodeKind};
pub use run::{Firsts, KEYFRAME_EVERY, Presentation, Run};
pub use scenario::{ClientSpec, ResourceSpec, Scenario, StepSpec, TaskSpec};
