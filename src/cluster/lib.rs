//! The cluster: one moment of a run as servers, clients, storage and messages in flight.
//!
//! It knows no system. `scene/` reads the account and the world of a moment, and `markup/` writes them
//! as HTML. `static/style/cluster/` lays that out, so the picture needs no measuring.
//!
//! | To change | open |
//! |---|---|
//! | where a node stands, and which wires exist | `tiers.rs` |
//! | what a node or a message says | its file in `scene/` |
//! | how it is drawn | its file in `markup/` |
//! | the algorithm's steps | `markup/steps.rs`, with their words in each system's folder |
//! | a system's sessions, rows and timers | its `insides.rs` in the core; `shapes.rs` loads what draws them |
//! | what a press does | `hand.rs`, and `row_fault.rs` for a row of the sequence diagram |
//! | where a harmless fault gets its stop | `conclusion.rs` |
//! | the two sides of a partition | `partition.rs` |
//! | where the action that a lesson asks for gets its button | `deed_target.rs` |
//! | how fast time passes | `tempo.rs` |
//! | how an event is told | `remarks/` |
//! | which words stand under the picture | `caption.rs` |

mod caption;
mod cluster;
mod conclusion;
mod deed_target;
pub mod fix;
pub mod hand;
mod markup;
mod partition;
mod program;
mod remarks;
mod row_fault;
pub mod scene;
mod shapes;
mod status;
mod tempo;
mod tiers;
mod traffic;
mod waiting_cost;

pub use caption::{Caption, Situation};
pub use cluster::Cluster;
pub use conclusion::Conclusion;
pub use deed_target::DeedTarget;
pub use hand::Act;
pub use lockscope_narrate::account::Moment;
pub use lockscope_narrate::short_name;
pub use markup::{Controls, Options};
pub use partition::{Side, Sides};
pub use remarks::Remark;
pub use remarks::fault_words::FaultWords;
pub use row_fault::{RowFault, message_named};
pub use shapes::{has_shapes, load_shapes, load_story_terms};
pub use tempo::Tempo;
