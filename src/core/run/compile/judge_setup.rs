//! Derives the judge's configuration from a scenario's invariant and programs.

use super::builder::Builder;
use super::programs::Programs;
use crate::judge::{CellId, Setup};
use crate::run::names::Names;
use crate::sim::{Expr, Instr, ProcId, Scanner, Task};
use crate::systems::{Op, OwnOp, Vocabulary};

impl Builder<'_> {
    pub(super) fn invariant(&mut self, names: &Names) -> Option<Expr> {
        let text = self.scenario.invariant.as_ref()?;
        let mut variables = names.cells.clone();
        variables.push("done".into());
        let mut scanner = Scanner::new(text);
        let parsed = Expr::parse(&mut scanner, &variables).and_then(|e| scanner.end().map(|()| e));
        match parsed {
            Ok(expr) => Some(expr),
            Err(error) => {
                self.wrong(&["invariant"], error.at, error.message);
                None
            }
        }
    }
}

/// Builds the judge's configuration.
pub(super) fn setup(
    initial: &[(CellId, i64)],
    invariant: Option<Expr>,
    vocabulary: &Vocabulary,
    programs: &Programs,
) -> Setup {
    Setup {
        cells: initial.iter().map(|c| c.1).collect(),
        invariant,
        jobs: !vocabulary.jobs.is_empty(),
        renews: any(programs, |op| matches!(op, Op::Renew { .. })),
        alone: alone(programs),
        tokens: any(programs, takes),
    }
}

fn any(programs: &Programs, is: impl Fn(&Op) -> bool) -> bool {
    programs.iter().flat_map(|p| p.0.iter()).any(|task| calls(task, &is))
}

fn takes(op: &Op) -> bool {
    matches!(op, Op::Acquire { .. } | Op::Step { .. } | Op::Own(_, OwnOp { acquires: true, .. }))
}

/// The clients in which exactly one task acquires locks.
fn alone(programs: &Programs) -> Vec<ProcId> {
    let taking =
        |client: &usize| programs[*client].0.iter().filter(|task| calls(task, takes)).count();
    (0..programs.len()).filter(|c| taking(c) == 1).map(|c| ProcId(c as u16)).collect()
}

fn calls(task: &Task<Op>, is: impl Fn(&Op) -> bool) -> bool {
    task.lines.iter().any(|line| matches!(&line.instr, Instr::Call(op) if is(op)))
}
