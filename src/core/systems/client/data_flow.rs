//! Data-flow analysis: finds the cells that each write's value and condition depend on.
//!
//! The judge needs this because a client keeps the values it read across acquires and releases.

use super::operations::Op;
use crate::judge::Cells;
use crate::sim::{Expr, Instr, Line, Task};
use crate::systems::resource::Condition;

/// The cells that a value depends on, and the lines that read them.
#[derive(Clone, Copy, Default, PartialEq)]
struct Origin {
    cells: Cells,
    reads: u64,
}

impl Origin {
    /// Returns true if anything was new.
    fn join(&mut self, more: Origin) -> bool {
        let before = *self;
        self.cells.join(more.cells);
        self.reads |= more.reads;
        *self != before
    }
}

/// The origin of each local of a client.
type Origins = Vec<Origin>;

/// A line's place in a set of lines. Lines that share one can only make a value seem newer.
pub(super) fn line_bit(pc: usize) -> u64 {
    1 << (pc % 64)
}

/// Annotates each write with its source cells, over all paths through one client's programs.
pub fn link_origins(tasks: &mut [Task<Op>], locals: usize, cells: usize) {
    // Tasks share their locals. Each task starts with the origins that the others may have stored.
    let mut put: Vec<Origins> = vec![vec![Origin::default(); locals]; tasks.len()];
    loop {
        let before = put.clone();
        for (index, task) in tasks.iter_mut().enumerate() {
            let mut first = vec![Origin::default(); locals];
            for others in put.iter().enumerate().filter(|p| p.0 != index).map(|p| p.1) {
                join(&mut first, others);
            }
            put[index] = walk(&mut task.lines, first, cells);
        }
        if put == before {
            return;
        }
    }
}

/// Analyses one program to a fixed point. Returns the origins that its own lines store in the
/// locals.
fn walk(lines: &mut [Line<Op>], first: Origins, cells: usize) -> Origins {
    let mut put = vec![Origin::default(); first.len()];
    let mut at: Vec<Option<Origins>> = vec![None; lines.len() + 1];
    at[0] = Some(first);
    let mut new = true;
    while std::mem::take(&mut new) {
        for pc in 0..lines.len() {
            let Some(mut now) = at[pc].clone() else { continue };
            let mut next = [Some(pc + 1), None];
            match &mut lines[pc].instr {
                Instr::Let(place, expr) => {
                    now[*place] = of(expr, 0, &now);
                    put[*place].join(now[*place]);
                }
                Instr::Call(Op::Read { cell, place, .. }) => {
                    now[*place] = Origin { cells: Cells::one(*cell), reads: line_bit(pc) };
                    put[*place].join(now[*place]);
                }
                Instr::Call(Op::Write { cell, value, condition, template, reads, .. }) => {
                    let origin = of(value, 0, &now);
                    template.from = origin.cells;
                    *reads = if origin.cells.has(*cell) { origin.reads } else { 0 };
                    if let Some(Condition::Cells(expr)) = condition.as_deref() {
                        template.from.join(of(expr, cells, &now).cells);
                    }
                }
                Instr::Call(Op::Own(_, own)) => {
                    own.sets.iter().for_each(|place| now[*place] = Origin::default());
                }
                Instr::Random(place) | Instr::Call(Op::Acquire { token: Some(place), .. }) => {
                    now[*place] = Origin::default()
                }
                Instr::If(_, to) | Instr::OnOutcome(.., to) => next[1] = Some(*to),
                Instr::Repeat { end, .. } => next[1] = Some(*end + 1),
                Instr::Break { end, .. } => next = [Some(*end + 1), None],
                Instr::Goto(to) | Instr::Again(to) => next = [Some(*to), None],
                Instr::Stop(None) => next = [None, None],
                _ => {}
            }
            for next in next.into_iter().flatten() {
                match &mut at[next] {
                    Some(known) => new |= join(known, &now),
                    none => (*none, new) = (Some(now.clone()), true),
                }
            }
        }
    }
    put
}

/// The origin of the locals in an expression. Indices below `first_local` are not locals.
fn of(expr: &Expr, first_local: usize, now: &Origins) -> Origin {
    let mut all = Origin::default();
    expr.places(&mut |place| {
        if let Some(origin) = place.checked_sub(first_local).and_then(|p| now.get(p)) {
            all.join(*origin);
        }
    });
    all
}

/// Merges the origins from another path. Returns true if anything changed.
fn join(known: &mut Origins, more: &Origins) -> bool {
    let mut new = false;
    for (known, more) in known.iter_mut().zip(more) {
        new |= known.join(*more);
    }
    new
}
