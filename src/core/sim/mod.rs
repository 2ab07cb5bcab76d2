//! The deterministic discrete-event simulator: time, event queue, clocks, network, processes,
//! programs and faults.
//!
//! The simulator knows nothing about locks. A [`Domain`] defines message payloads, actor notes and
//! program instructions. [`World`] runs the simulation. The same world, faults and seed give
//! byte-identical [`Event`]s, natively and in the browser.

mod actor;
pub(crate) mod budget;
mod collections;
mod connections;
mod control;
mod disk;
mod domain;
mod evaluation;
mod expr;
mod faults;
mod inbox;
pub(crate) mod insides;
mod interpreter;
mod kernel;
mod network;
mod paged_table;
mod parser;
mod pauses;
mod plan;
mod process;
mod program;
mod queue;
mod record;
mod rng;
mod scanner;
mod suggestions;
mod time;
mod timers;
pub(crate) mod turns;
mod world;

pub use actor::{Actor, Cx, Flow};
pub use budget::{Overflow, RUN_BUDGET, Stored};
pub use collections::{Set, Table, TableEntry, sort, sort_by, sort_by_key};
pub use control::Pending;
pub use disk::Disk;
pub use domain::{ConnId, CrashKind, Domain, EventId, Halt, MsgId, ProcId, TimerId};
pub use evaluation::ArithmeticError;
pub(crate) use expr::COMPARISONS;
pub use expr::{Binary, Expr, Function};
pub use insides::{Insides, LibraryTimer, LockWait, RowNote, Session, SessionLock, Timer};
pub use interpreter::MOST_STEPS;
pub use kernel::Execution;
pub(crate) use paged_table::PagedTable;
pub use parser::{Cut, Language, NO_EXCEPTIONS, Statement, narrow_form, statements};
pub(crate) use parser::{
    Given, GivenStep, Mistake, UNNAMED_TASK, is_quote, one_per_line, parse_task, script_in,
    spawned_name,
};
pub use parser::{LONGEST_LINE, MOST_INSTRUCTIONS, MOST_LINES, MOST_NESTED};
pub use plan::{Fault, MessageFault, Plan, ProcPlan, Stop, StopEffect};
pub use process::{TaskState, Waiting};
pub use program::{Instr, Line, LocalNames, Outcome, Pc, Task, Trigger, local_name};
pub(crate) use program::{Origin, length_at};
pub use record::{Causes, Discard, Event, Limit, MessageInfo, Record, Sink, What};
pub use rng::{Purpose, keyed, up_to};
pub use scanner::{Lexeme, LineError, Scanner};
pub use suggestions::{instead, list, meant};
pub use time::{Clock, ClockKind, Clocks, Local, Micros, Ratio};
pub use turns::{ProgramLine, Return, Turn, Turns};
pub use world::{MOST_AT_ONCE, MOST_EVENTS, World};
