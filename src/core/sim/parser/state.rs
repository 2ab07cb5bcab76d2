//! The parser's state: the instructions so far, the open blocks, and the targets of jumps.

use super::statements::Cut;
use crate::sim::expr::Expr;
use crate::sim::program::{Instr, Line, LocalNames, Pc};
use crate::sim::scanner::{LineError, Scanner};
use crate::sim::suggestions::list;

/// Parses an instruction other than control flow.
pub(super) type Word<'w, Op> =
    dyn FnMut(&mut Scanner<'_>, &mut LocalNames) -> Result<Op, LineError> + 'w;

pub(super) type Parsed<T = ()> = Result<T, LineError>;

/// What a scenario gives to a program.
#[derive(Clone, Copy)]
pub(crate) struct Given<'g> {
    pub cut: Cut,
    /// The first locals, which no line may set.
    pub inputs: &'g [(&'g str, i64)],
    pub steps: &'g [GivenStep<'g>],
    /// The names of the cells, which only `write` changes.
    pub cells: &'g [String],
}

pub(crate) struct GivenStep<'g> {
    pub name: &'static str,
    pub parameter: Option<&'g str>,
    pub lines: &'g [String],
    pub result: Option<&'g str>,
}

pub(crate) struct Mistake {
    /// The given step that has the line. Its result counts as the line after its last.
    pub step: Option<&'static str>,
    pub line: usize,
    pub error: LineError,
    /// Whether the error is about a name that does not exist.
    pub is_unknown_name: bool,
}

/// An index into [`Parser::targets`]. Jumps hold these until their task is complete.
pub(super) type Target = usize;

/// The labels of a task or a given step. No jump leaves its scope.
#[derive(Default)]
pub(super) struct Scope {
    pub labels: Vec<(String, Pc)>,
    /// The labels that look like a keyword, each with its line and the mistake if no `goto` names it.
    pub doubtful: Vec<(String, usize, LineError)>,
    /// Each `goto`, with its line and the offset of its label.
    pub gotos: Vec<(String, Target, usize, usize)>,
    pub end: Target,
}

pub(super) struct Block<Op> {
    pub word: &'static str,
    pub line: usize,
    pub indent: usize,
    /// The block's first instruction.
    pub head: Pc,
    /// Where `continue` or a false `if` goes. An `if` has none after its `else`.
    pub next: Option<Target>,
    pub exit: Target,
    /// For `spawn`: the new task, and the state of the task around it.
    pub outer: Option<(usize, Vec<Line<Op>>, Scope)>,
}

/// A task that a `spawn` block defines.
pub(crate) struct Spawned<Op> {
    pub task: usize,
    /// The lines between `spawn` and `end`.
    pub body: std::ops::Range<usize>,
    pub lines: Vec<Line<Op>>,
}

pub(super) struct Parser<'p, Op> {
    pub source: &'p [String],
    pub given: Given<'p>,
    pub names: &'p mut LocalNames,
    pub word: &'p mut Word<'p, Op>,
    pub line: usize,
    /// The current statement as one line and without comments, if it is SQL or a script.
    pub joined: Option<String>,
    /// The hidden local through which the current statement reads the clock.
    pub clock: Option<usize>,
    /// The hidden local from which the current statement draws its random numbers.
    pub dice: Option<usize>,
    /// The locals that a line has set to a duration or a time. They count milliseconds.
    pub timed: Vec<usize>,
    /// The given step whose lines are being parsed, and the line that calls it.
    pub call: Option<(&'static str, usize)>,
    pub code: Vec<Line<Op>>,
    pub emitted: usize,
    pub targets: Vec<Pc>,
    pub scope: Scope,
    pub blocks: Vec<Block<Op>>,
    /// The first block that was closed by an `end` further left, which is probably not its own.
    pub suspect: Option<(&'static str, usize, usize)>,
    pub spawned: Vec<Spawned<Op>>,
    pub mistakes: Vec<Mistake>,
}

impl<Op> Parser<'_, Op> {
    pub fn emit(&mut self, instr: Instr<Op>) {
        let source = self.call.map_or(self.line, |call| call.1);
        let text = self.joined.as_ref().or(self.source.get(source)).cloned().unwrap_or_default();
        let has_values = matches!(instr, Instr::Let(..) | Instr::If(..) | Instr::Call(_));
        let clock = self.clock.map(|place| Instr::Let(place, Expr::WallClock));
        let hidden = [clock, self.dice.map(Instr::Random)].into_iter().flatten();
        for instr in hidden.filter(|_| has_values) {
            let (text, operands) = (text.clone(), Vec::new());
            self.code.push(Line { text, instr, source, operands, jumps_if: None });
            self.emitted += 1;
        }
        let operands = std::mem::take(&mut self.names.operands);
        self.code.push(Line { text, instr, source, operands, jumps_if: None });
        self.emitted += 1;
    }

    /// A new target, at the next instruction until [`Self::place`] moves it.
    pub fn target(&mut self) -> Target {
        self.targets.push(self.code.len());
        self.targets.len() - 1
    }

    pub fn place(&mut self, target: Target) {
        self.targets[target] = self.code.len();
    }

    /// Keeps one mistake for each line, in the order of the lines.
    pub fn report(&mut self, line: usize, error: LineError) {
        self.report_as(line, error, false);
    }

    pub fn report_as(&mut self, line: usize, error: LineError, is_unknown_name: bool) {
        let step = self.call.map(|call| call.0);
        if !self.mistakes.iter().any(|known| known.line == line && known.step == step) {
            let place = self.mistakes.partition_point(|known| known.line <= line);
            self.mistakes.insert(place, Mistake { step, line, error, is_unknown_name });
        }
    }

    /// Returns the scope around the new one.
    pub fn open_scope(&mut self) -> Scope {
        let scope = Scope { end: self.target(), ..Scope::default() };
        std::mem::replace(&mut self.scope, scope)
    }

    pub fn close_scope(&mut self, outer: Scope) {
        let Scope { labels, doubtful, gotos, end } = std::mem::replace(&mut self.scope, outer);
        self.place(end);
        for (name, line, error) in doubtful {
            if gotos.iter().all(|goto| goto.0 != name) {
                self.report(line, error);
            }
        }
        for (name, target, line, at) in gotos {
            if let Some((_, pc)) = labels.iter().find(|label| label.0 == name) {
                self.targets[target] = *pc;
                continue;
            }
            let known = list(labels.iter().map(|label| label.0.as_str()));
            let message =
                format!("no label `{name}`; the labels are {known}; a line `{name}:` defines it");
            self.report(line, LineError { at, message });
        }
    }

    /// Takes the instructions of a complete task whose text begins at the line `first`.
    pub fn take_task(&mut self, first: usize) -> Vec<Line<Op>> {
        for line in &mut self.code {
            line.source -= first;
            match &mut line.instr {
                Instr::Goto(to) | Instr::If(_, to) | Instr::OnOutcome(.., to) => {
                    *to = self.targets[*to];
                }
                Instr::Repeat { end, .. } | Instr::Break { end, .. } => {
                    *end = self.targets[*end].saturating_sub(1);
                }
                _ => {}
            }
        }
        std::mem::take(&mut self.code)
    }
}
