//! Finds the statements whose results a program only tests, as in `if stock > 0`.
//!
//! Another client's change of that row then matters only if it changes the result of a test.

use super::operations::Op;
use crate::judge::Targets;
use crate::sim::{Expr, Instr, Line, Task};

/// Annotates each `SELECT` with its tests. Tasks share their locals, so the client must have only one.
pub fn link_guards(tasks: &mut [Task<Op>]) {
    let mut tasks = tasks.iter_mut().filter(|task| !task.lines.is_empty());
    let (Some(Task { lines, .. }), None) = (tasks.next(), tasks.next()) else { return };
    for pc in 0..lines.len() {
        let found = guards(lines, pc);
        if let Instr::Call(Op::Own(_, own)) = &mut lines[pc].instr {
            own.role.guards = found.map(Into::into);
        }
    }
}

fn guards(lines: &[Line<Op>], pc: usize) -> Option<Vec<Expr>> {
    let Instr::Call(Op::Own(_, select)) = &lines[pc].instr else { return None };
    select.role.table.filter(|_| select.role.writes == Targets::NONE)?;
    let is_result = |place: usize| select.sets.contains(&place);
    let uses = |expr: &Expr| expr.has_place(&is_result);
    // A test is decided at the time of the `SELECT`, so nothing that it uses may change afterwards.
    let changes = |place: usize| lines[pc + 1..].iter().any(|line| sets(line, place));
    let mut found = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let has_other_use = match &line.instr {
            Instr::If(test, _) if uses(test) => {
                found.push(test.clone());
                at < pc || test.has_place(&changes)
            }
            Instr::Let(_, value) => uses(value),
            Instr::Call(Op::Write { condition: Some(_), .. }) => true,
            Instr::Call(Op::Own(_, own)) => own.role.uses.iter().copied().any(is_result),
            _ => line.operands.iter().any(uses),
        };
        if has_other_use {
            return None;
        }
    }
    Some(found)
}

pub(super) fn sets(line: &Line<Op>, local: usize) -> bool {
    match &line.instr {
        Instr::Let(place, _)
        | Instr::Random(place)
        | Instr::Call(Op::Read { place, .. } | Op::Acquire { token: Some(place), .. }) => {
            *place == local
        }
        Instr::Call(Op::Own(_, own)) => {
            own.sets.contains(&local) || own.role.rowcount == Some(local)
        }
        _ => false,
    }
}
