//! Finds a loop that counts more tries than a simulation can wait for.

use lockscope_core::sim::{Expr, Instr, Line, ProcId, World};
use lockscope_core::systems::{Locks, Op};
use serde::{Deserialize, Serialize};

use crate::goal::uses;

/// The clients of any run get further than this before the simulator's limit.
const REACHABLE: u32 = 200;

/// A loop that was still counting when a run reached the simulator's limit. Nobody has seen what
/// its program does after the last try.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct CountedLoop {
    /// The index of the loop's first line.
    pub line: usize,
}

impl CountedLoop {
    /// The first such loop of a client that the fault has not stopped.
    pub(crate) fn at(world: &World<Locks>, stopped: ProcId) -> Option<CountedLoop> {
        world.unfinished().into_iter().filter(|client| *client != stopped).find_map(|client| {
            let lines = &world.plan().procs[usize::from(client.0)].tasks[0].lines;
            let body = loop_around(lines, world.next_instruction(client, 0)?.1)?;
            let found = CountedLoop { line: body[0].source };
            counts(body, world.locals(client)).then_some(found)
        })
    }
}

/// The instructions of the innermost loop around a place.
pub fn loop_around(lines: &[Line<Op>], place: usize) -> Option<&[Line<Op>]> {
    let jumps_back = |line: &Line<Op>| match line.instr {
        Instr::Goto(to) | Instr::Again(to) | Instr::If(_, to) | Instr::OnOutcome(_, _, to) => {
            Some(to).filter(|to| *to <= place)
        }
        _ => None,
    };
    let head = lines.get(place..)?.iter().find_map(jumps_back)?;
    Some(&lines[head..=lines.iter().rposition(|line| jumps_back(line) == Some(head))?])
}

/// Whether a loop is a long `repeat`, or steps a local towards a test that it has not reached.
fn counts(body: &[Line<Op>], locals: &[i64]) -> bool {
    let tests = || {
        body.iter().filter_map(|line| match &line.instr {
            Instr::If(test, _) => Some(test),
            _ => None,
        })
    };
    body.iter().any(|line| match &line.instr {
        // `loop` has the greatest count.
        Instr::Repeat { times, .. } => (REACHABLE..u32::MAX).contains(times),
        Instr::Let(local, next) if uses(next, *local) => {
            let (now, next) = (locals[*local], next.eval(locals));
            let is_ahead = |limit: i64| next != now && limit.cmp(&now) == next.cmp(&now);
            let mut own = tests().filter(|test| uses(test, *local));
            // `if tries_left` compares with 0.
            own.any(|test| is_ahead(0) || numbers(test, locals).into_iter().any(is_ahead))
        }
        _ => false,
    })
}

/// The present values of an expression's operands.
fn numbers(expr: &Expr, locals: &[i64]) -> Vec<i64> {
    match expr {
        Expr::Const(_) | Expr::Var(_) | Expr::WallClock => vec![expr.eval(locals)],
        Expr::Binary(_, left, right) | Expr::Call(_, left, right) => {
            [numbers(left, locals), numbers(right, locals)].concat()
        }
        Expr::Not(inner) => numbers(inner, locals),
        Expr::Random(parts) => parts.iter().flat_map(|part| numbers(part, locals)).collect(),
    }
}
