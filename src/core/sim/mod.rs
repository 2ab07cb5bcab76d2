//! The deterministic discrete-event simulator: time, event queue, clocks, network, processes,
//! programs and faults.
//!
//! The simulator knows nothing about locks. A [`Domain`] defines message payloads, actor notes and
//! program instructions. [`World`] runs the simulation. The same world, faults and seed give
//! byte-identical [`Event`]s, natively and in the browser.

mod actor;
mod by_hand;
mod collections;
mod control;
mod expr;
mod faults;
mod kernel;
mod network;
mod plan;
mod process;
mod program;
mod record;
mod rng;
mod scanner;
mod time;
mod world;

pub use actor::{Actor, CrashKind, Cx, Disk, Domain, Flow, Halt, ProcId, TimerId, Waiting};
pub use collections::{Set, Table, TableEntry, sort, sort_by_key};
pub use control::{Execution, Pending};
pub use expr::{Binary, Expr};
pub use network::{ConnId, MessageFault};
pub use plan::{Fault, Plan, ProcPlan, Stop};
pub use process::TaskState;
pub use program::{
    Instr, Line, LocalNames, MOST_LINES, Outcome, Pc, Task, Trigger, local_name, parse,
};
pub use record::{Causes, Discard, Event, EventId, Limit, MessageInfo, MsgId, Record, Sink, What};
pub use rng::{Purpose, keyed, up_to};
pub use scanner::{Lexeme, LineError, Scanner, instead, list, meant};
pub use time::{Clock, ClockKind, Clocks, Local, Micros, Ratio};
pub use world::{MOST_AT_ONCE, MOST_EVENTS, MOST_STEPS, World};
