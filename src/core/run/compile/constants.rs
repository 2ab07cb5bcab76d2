//! Finds the values in a client's program that are the same in every run.

use crate::sim::{Expr, Instr, Task};
use crate::systems::{JobSubject, Op, reachable_before};

/// A job's subject, if it is computed only from numbers, inputs, and locals that always have the
/// same value.
pub(super) fn constant_subject(subject: &JobSubject, tasks: &[Task<Op>]) -> Option<i64> {
    let JobSubject::Value(expr) = subject else { return None };
    // Locals are numbered as they first appear, so a constant can only depend on earlier ones.
    let mut known = Vec::new();
    for place in 0..expr.last_var().map_or(0, |last| last + 1) {
        known.push(constant_local(place, tasks, &known));
    }
    constant(expr, &known)
}

fn constant(expr: &Expr, known: &[Option<i64>]) -> Option<i64> {
    let bound = expr.bound(&|place| *known.get(place)?);
    (bound.first_var().is_none() && bound != Expr::WallClock).then(|| bound.eval(&[]))
}

fn constant_local(place: usize, tasks: &[Task<Op>], known: &[Option<i64>]) -> Option<i64> {
    let instrs = tasks.iter().flat_map(|task| &task.lines).map(|line| &line.instr);
    let mut values =
        instrs.filter(|instr| locals_set_by(instr).contains(&place)).map(|instr| match instr {
            Instr::Let(_, expr) => constant(expr, known),
            _ => None,
        });
    let first = values.next()??;
    // A local is 0 until it is set.
    let may_be_unset = || tasks.iter().any(|task| can_skip_setting(task, place, tasks));
    (values.all(|value| value == Some(first)) && !may_be_unset()).then_some(first)
}

/// Whether a task that sets a local can use it first, or start a task that uses it.
fn can_skip_setting(task: &Task<Op>, place: usize, tasks: &[Task<Op>]) -> bool {
    let sets = |instr: &Instr<Op>| locals_set_by(instr).contains(&place);
    let uses = |instr: &Instr<Op>| match instr {
        Instr::Spawn(other) => tasks[*other].lines.iter().any(|line| reads(&line.instr, place)),
        _ => reads(instr, place),
    };
    task.lines.iter().any(|line| sets(&line.instr))
        && reachable_before(&task.lines, &sets).any(uses)
}

/// Whether a line computes a job's subject or another local from this local.
fn reads(instr: &Instr<Op>, place: usize) -> bool {
    let (Instr::Let(_, expr) | Instr::Call(Op::Job { subject: JobSubject::Value(expr), .. })) =
        instr
    else {
        return false;
    };
    expr.has_place(&|own| own == place)
}

pub(super) fn locals_set_by(instr: &Instr<Op>) -> &[usize] {
    match instr {
        Instr::Let(place, _)
        | Instr::Random(place)
        | Instr::Call(Op::Read { place, .. } | Op::Acquire { token: Some(place), .. }) => {
            std::slice::from_ref(place)
        }
        Instr::Call(Op::Own(_, own)) => &own.sets,
        _ => &[],
    }
}
