//! The simulator's input: the processes, links, faults and seed that determine a run.

use std::rc::Rc;

use super::domain::{CrashKind, Domain, Halt, ProcId};
use super::program::Task;
use super::time::{Clocks, Micros, Ratio};

/// A fault that happens at a scheduled time. [`Plan`] lists faults triggered by an instruction or
/// message separately.
#[derive(Clone, Debug)]
pub enum Fault<D: Domain> {
    /// Stops a process for that long.
    Halt(ProcId, Halt, Micros),
    /// Stops one task of a process for that long; the others go on.
    PauseTask(ProcId, usize, Micros),
    /// Cuts these directions, for that long or until healed.
    Cut(Vec<(ProcId, ProcId)>, Option<Micros>),
    /// Heals all cuts in these directions.
    Heal(Vec<(ProcId, ProcId)>),
    /// Kills a process.
    Crash(ProcId, CrashKind),
    /// Starts a dead process again.
    Restart(ProcId),
    /// Steps a wall clock by that many microseconds.
    ClockStep(ProcId, i64),
    /// Lets all clocks of a process run at another rate.
    ClockRate(ProcId, Ratio),
    /// Changes settings.
    Set(Rc<D::Settings>),
    /// Delivers an external message, which no process sent.
    Outside(ProcId, D::Body),
}

/// A fault on one message. An edit names the message by sender, receiver and number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageFault {
    /// Loses the message and all later messages on its stream.
    Drop,
    /// Delays the message by this duration. Later messages on its stream wait behind it.
    Delay(Micros),
    /// Delivers a copy on a new connection, this long after the original. The default is one
    /// latency.
    Duplicate(Option<Micros>),
}

/// The initial configuration of a process.
#[derive(Clone, Debug)]
pub struct ProcPlan<D: Domain> {
    /// The tasks, `main` first. Empty for a server.
    pub tasks: Rc<Vec<Task<D::Op>>>,
    /// The number of locals that the programs use.
    pub locals: usize,
    /// The number of loop counters.
    pub counters: usize,
    /// The start time.
    pub start: Micros,
    /// The initial clocks.
    pub clocks: Clocks,
}

/// A process without a program, which starts at once with true clocks.
impl<D: Domain> Default for ProcPlan<D> {
    fn default() -> Self {
        let (tasks, start, clocks) = (Rc::default(), Micros::ZERO, Clocks::TRUE);
        ProcPlan { tasks, locals: 0, counters: 0, start, clocks }
    }
}

/// A stop that triggers before a task's `number`-th execution of `word`.
#[derive(Clone, Debug)]
pub struct Stop {
    /// The process.
    pub proc: ProcId,
    /// The task's index in the process.
    pub task: usize,
    /// The instruction's verb.
    pub word: String,
    /// The occurrence number, from 1.
    pub number: u32,
    /// What happens instead of the instruction.
    pub effect: StopEffect,
    /// The index of the edit that defines the stop.
    pub edit: usize,
}

/// How a [`Stop`] keeps a task from its instruction.
#[derive(Clone, Copy, Debug)]
pub enum StopEffect {
    /// The whole process stops for that long.
    Halt(Halt, Micros),
    /// Only the task is paused, for that long.
    PauseTask(Micros),
    /// The process dies.
    Crash(CrashKind),
}

/// Everything that determines a run, apart from the actors.
#[derive(Clone, Debug)]
pub struct Plan<D: Domain> {
    /// The processes, by lane.
    pub procs: Vec<ProcPlan<D>>,
    /// The minimum latency of each ordered pair, row by row.
    pub latency: Vec<Micros>,
    /// The maximum random delay on top of the latency, drawn for each message.
    pub jitter: Micros,
    /// The seed of all randomness.
    pub seed: u64,
    /// Settings at the start.
    pub settings: Rc<D::Settings>,
    /// Whether a resumed process handles timers before its program and messages.
    pub timers_first: bool,
    /// The scheduled faults, each with its time and the index of its edit.
    pub faults: Vec<(Micros, Fault<D>, usize)>,
    /// The stops that trigger before an instruction.
    pub stops: Vec<Stop>,
    /// Faults of single messages: (from, to, number).
    pub message_faults: Vec<(ProcId, ProcId, u32, MessageFault, usize)>,
    /// The keyword of each edit. It becomes the kind of the edit's generic event.
    pub edits: Vec<&'static str>,
    /// The time limit of the run.
    pub until: Micros,
}
