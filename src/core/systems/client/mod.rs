//! The client process: runs a program's operations and tracks its beliefs, sections and requests.
//!
//! A system adds only the protocol for its servers ([`LockClient`]). Beliefs and resource
//! operations are the same for all systems.

mod beliefs;
mod cell_calls;
mod context;
mod data_flow;
mod declarations;
mod facts;
mod guards;
mod library;
mod operations;
mod paths;
mod process;
mod requests;
mod sections;

pub use beliefs::ClientState;
pub use cell_calls::{CellAccess, CellCall};
pub use context::ClientCx;
pub(super) use context::DeadlineStart;
pub use data_flow::link_origins;
pub(crate) use declarations::{
    HandMadeLocks, declared_locks, lock_tables, own_instructions, unserved_locks,
};
pub use guards::link_guards;
pub use library::{LockCall, LockClient};
pub(crate) use operations::is_keyword;
pub use operations::{JobSubject, LockStep, Op, parse_word};
pub(super) use operations::{mode, optional_lock, within};
pub(crate) use paths::{
    Ways, cells_read_twice, is_avoidable, is_poll, is_repeated_work, reachable, reachable_before,
    round_openers, target, writes_after_spawn,
};
pub use paths::{link_writes, retries_after_rejection};
pub use process::Client;
pub use requests::{Requests, asks};
