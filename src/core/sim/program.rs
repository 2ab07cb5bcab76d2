//! The instruction set of the programs that tasks execute.
//!
//! `sim` handles time, control flow and locals. The process's actor defines what a call means.

use super::evaluation::ArithmeticError;
use super::expr::{Expr, Function};
use super::scanner::{LineError, Scanner};
use super::time::Micros;

/// How a call ended, as the client's own code learns it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub enum Outcome {
    /// Done as asked.
    #[default]
    Ok,
    /// The lock service refused: another client holds the lock, or this client no longer does.
    Refused,
    /// The resource rejected the operation.
    Rejected,
    /// No reply came in time. The result is unknown, not a failure: the request may have been
    /// executed.
    Timeout,
    /// The client found its own deadline passed, or was told that it lost the lock.
    Lost,
    /// The connection was reset during the wait. The result is unknown, as with a timeout.
    Closed,
}

impl Outcome {
    /// All outcomes, in the order of the documentation.
    pub const ALL: [Outcome; 6] = [
        Outcome::Ok,
        Outcome::Refused,
        Outcome::Rejected,
        Outcome::Timeout,
        Outcome::Lost,
        Outcome::Closed,
    ];

    /// The word that programs test.
    pub const fn word(self) -> &'static str {
        match self {
            Outcome::Ok => "ok",
            Outcome::Refused => "refused",
            Outcome::Rejected => "rejected",
            Outcome::Timeout => "timeout",
            Outcome::Lost => "lost",
            Outcome::Closed => "closed",
        }
    }

    pub(super) fn named(word: &str) -> Option<Outcome> {
        Outcome::ALL.into_iter().find(|outcome| outcome.word() == word)
    }

    /// Whether the request may or may not have been carried out.
    pub const fn unknown(self) -> bool {
        matches!(self, Outcome::Timeout | Outcome::Closed)
    }
}

/// A program counter: the index of a line.
pub type Pc = usize;

/// An instruction. Only `work`, `sleep` and blocking calls take time.
#[derive(Clone, Debug)]
pub enum Instr<Op> {
    /// A label or a closing word: nothing happens.
    Nop,
    /// Processor time; a pause stretches it.
    Work(Micros),
    /// A timer on the process's monotonic clock.
    Sleep(Micros),
    /// Sets a local.
    Let(usize, Expr),
    /// Jumps to a line.
    Goto(Pc),
    /// The end of a loop: jumps back to its head.
    Again(Pc),
    /// Jumps if the last call had this outcome. The flag negates the test.
    OnOutcome(Outcome, bool, Pc),
    /// Jumps if the expression is not 0.
    If(Expr, Pc),
    /// Enters a loop's body once more, up to `times`; then continues after `end`.
    Repeat {
        /// The index of the loop counter.
        counter: usize,
        /// The maximum number of iterations.
        times: u32,
        /// The loop's `end` line.
        end: Pc,
    },
    /// Leaves the loop with this counter.
    Break {
        /// The index of the loop counter.
        counter: usize,
        /// The loop's `end` line.
        end: Pc,
    },
    /// Ends a task: this one, or the one with this index.
    Stop(Option<usize>),
    /// An instruction that the process's actor executes.
    Call(Op),
    /// Starts the task with this index, or starts it anew.
    Spawn(usize),
    /// Sets a local to a fresh value.
    Random(usize),
    /// Begins the given step with this name. The step's instructions follow.
    Given(&'static str),
}

impl<Op> Instr<Op> {
    /// The word by which an edit can name this instruction, as in `before write#1`.
    pub(crate) fn verb(&self, of_call: impl Fn(&Op) -> &'static str) -> Option<&'static str> {
        match self {
            Instr::Call(op) => Some(of_call(op)),
            Instr::Work(_) => Some("work"),
            Instr::Sleep(_) => Some("sleep"),
            Instr::Given(name) => Some(name),
            _ => None,
        }
    }
}

/// An instruction with its written line. One written line can become several instructions.
#[derive(Clone, Debug)]
pub struct Line<Op> {
    /// As written in the scenario. It is empty for the instructions that set the inputs.
    pub text: String,
    /// The parsed instruction.
    pub instr: Instr<Op>,
    /// The index of the written line in its task's text.
    pub source: usize,
    /// The values that a call sends.
    pub operands: Vec<Expr>,
    /// For a branch outside a given step, the truth of the written condition if this jump decides it.
    pub jumps_if: Option<bool>,
}

impl<Op> Line<Op> {
    /// Checks that the line's expressions have a value with these locals.
    pub(super) fn check(&self, locals: &[i64]) -> Result<(), ArithmeticError> {
        match &self.instr {
            Instr::Let(_, expr) | Instr::If(expr, _) => expr.compute(locals).map(drop),
            _ => self.operands.iter().try_for_each(|operand| operand.check_exact(locals)),
        }
    }
}

/// The length of the `sleep` or `work` at `pc`. Its own `span` is zero if the line computes it.
pub(crate) fn length_at<Op>(lines: &[Line<Op>], pc: Pc, span: Micros, locals: &[i64]) -> Micros {
    match pc.checked_sub(1).map(|before| &lines[before].instr) {
        Some(Instr::Let(place, expr)) if expr.is_length() => {
            Micros(locals[*place].cast_unsigned()).min(LONGEST_COMPUTED)
        }
        _ => span,
    }
}

/// A back-off that doubles without a cap must not overflow the clocks. No run lasts a year.
const LONGEST_COMPUTED: Micros = Micros::from_secs(365 * 24 * 3_600);

/// The condition that starts a task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Trigger {
    /// The start of the process.
    Start,
    /// A notice with this name that the actor raises: the task is a handler.
    Notice(String),
    /// A `spawn` block in the text of `task`. The block's body begins at `line`.
    #[allow(missing_docs, reason = "the variant explains both")]
    Spawn { task: usize, line: usize },
}

impl<Op> Task<Op> {
    /// Where the instruction at `pc` is in the source, as (task index, line index). `own` is this
    /// task's index. A `spawn` block's lines are in the source of the enclosing task.
    pub(super) fn written_line(&self, own: usize, pc: Pc) -> Option<(usize, usize)> {
        let source = self.lines.get(pc)?.source;
        Some(match self.trigger {
            Trigger::Spawn { task, line } => (task, line + source),
            _ => (own, source),
        })
    }
}

impl Trigger {
    pub(crate) fn is_notice(&self) -> bool {
        matches!(self, Trigger::Notice(_))
    }
}

/// A task: a program with a name and a trigger. The first task of a process is `main`.
#[derive(Clone, Debug)]
pub struct Task<Op> {
    /// `main`, `heartbeat`, or for a handler the notice's name.
    pub name: String,
    /// When the task starts.
    pub trigger: Trigger,
    /// The task's program.
    pub lines: Vec<Line<Op>>,
}

/// The symbol table that the tasks of one process share.
#[derive(Clone, Default, Debug)]
pub struct LocalNames {
    /// The names of locals. Expressions refer to them by index. A hidden local has an empty name.
    pub locals: Vec<String>,
    /// Names of all tasks, for `stop NAME`.
    pub tasks: Vec<String>,
    /// How many loops the process's programs hold.
    pub counters: usize,
    /// The tasks whose `spawn` block is still to come.
    pub unspawned: Vec<usize>,
    /// The lowest index among the locals that the current line sets. Inputs have the lowest.
    pub lowest_set: Option<usize>,
    /// The current line belongs to a given step.
    pub in_step: bool,
    /// The values that the current line sends.
    pub(super) operands: Vec<Expr>,
    /// Where each local has its value from, going by the lines so far.
    origins: Vec<Origin>,
}

/// Where a value comes from. A value of mixed origin has the last of them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Origin {
    /// Only from numbers in the program or its inputs.
    Fixed,
    /// From a length such as `10s`, in milliseconds.
    Duration,
    /// From the clock, in milliseconds.
    Clock,
    /// From the key of the same name.
    Key,
    /// From Redis's `TTL`.
    Seconds,
    /// From `random()` or `uuid()`.
    Unique,
    Other,
}

impl LocalNames {
    /// Returns the index of a local, and declares the local if it is new.
    pub fn local(&mut self, name: &str) -> usize {
        let place = self.locals.iter().position(|n| n == name).unwrap_or_else(|| {
            self.locals.push(name.to_string());
            self.locals.len() - 1
        });
        self.lowest_set = Some(self.lowest_set.unwrap_or(place).min(place));
        self.set_origin(place, Origin::Other);
        place
    }

    /// Parses a value that the line sends. The run ends before the line if it cannot be computed.
    pub(crate) fn operand(&mut self, s: &mut Scanner<'_>) -> Result<Expr, LineError> {
        Expr::parse_value(s, &self.locals).inspect(|expr| self.operands.push(expr.clone()))
    }

    pub(crate) fn set_origin(&mut self, place: usize, origin: Origin) {
        self.origins.resize(self.origins.len().max(place + 1), Origin::Other);
        self.origins[place] = origin;
    }

    pub(crate) fn origin(&self, expr: &Expr) -> Origin {
        match expr {
            Expr::Const(_) => Origin::Fixed,
            Expr::WallClock => Origin::Clock,
            Expr::Var(place) => self.origins.get(*place).copied().unwrap_or(Origin::Other),
            Expr::Call(Function::Divide, a, _)
                if matches!(self.origin(a), Origin::Duration | Origin::Clock) =>
            {
                Origin::Other
            }
            Expr::Binary(_, a, b) | Expr::Call(_, a, b) => self.origin(a).max(self.origin(b)),
            Expr::Not(inner) => self.origin(inner),
            Expr::Random(parts) => self.origin(&parts[0]).max(self.origin(&parts[1])),
        }
    }

    /// A symbol table without locals.
    pub(crate) fn of_tasks(tasks: Vec<String>) -> LocalNames {
        LocalNames { tasks, ..LocalNames::default() }
    }
}

/// Parses the name of a local that is being assigned.
///
/// # Errors
/// The token is not a valid name, or is reserved for an outcome or an operator.
pub fn local_name<'a>(s: &mut Scanner<'a>) -> Result<&'a str, LineError> {
    let token = s.take("the name of a local")?;
    if Outcome::named(token.text).is_some() {
        let message = format!(
            "`{}` names an outcome, as in `if {0} goto …`; a local needs another name",
            token.text
        );
        return Err(s.wrong(token, message));
    }
    let named = token.text.starts_with(|c: char| c.is_alphabetic() || c == '_');
    if !named || ["and", "or", "not"].contains(&token.text) {
        let message = format!("found `{}`, expected the name of a local", token.text);
        return Err(s.wrong(token, message));
    }
    Ok(token.text)
}
