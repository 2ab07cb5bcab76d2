//! Finds the work that living clients can still reach when a run ends.

use super::compiled::Compiled;
use super::constants::{constant_subject, locals_set_by};
use crate::judge::Ahead;
use crate::sim::{Expr, Instr, Line, Task, TaskState, Trigger, World};
use crate::systems::{Locks, Op, Ways, is_repeated_work, reachable};

impl Compiled {
    pub(crate) fn ahead(&self, world: &World<Locks>) -> Ahead {
        let mut ahead = Ahead {
            is_stuck: world.is_dry(),
            last_message_fault: world.last_message_fault(),
            ..Ahead::default()
        };
        for client in world.unfinished() {
            let tasks = &self.plan.procs[usize::from(client.0)].tasks;
            let mut running = Vec::new();
            for (index, task) in tasks.iter().enumerate() {
                let start = match world.next_instruction(client, index) {
                    Some((TaskState::Idle, _)) if task.trigger != Trigger::Start => continue,
                    // A limit ends every task of a program that has not ended by itself.
                    Some((TaskState::Ended, _)) if index > 0 => continue,
                    Some((TaskState::Waiting(call), pc)) => {
                        ahead.idle.extend((call.verb == "poll").then_some(client));
                        ahead
                            .awaiting
                            .extend((index == 0 && call.verb == "await").then_some(client));
                        pc.saturating_sub(1)
                    }
                    Some((_, pc)) => pc,
                    None => continue,
                };
                running.push((task, start));
                ahead.probing.extend((index == 0 && probes(task, start)).then_some(client));
                for pc in reachable(&task.lines, start, Ways::All) {
                    ahead.serves = ahead.serves || is_repeated_work(&task.lines, pc);
                    match task.lines.get(pc).map(|line| &line.instr) {
                        Some(Instr::Call(Op::Job { name, subject, .. })) => {
                            ahead.jobs.push((*name, constant_subject(subject, tasks)));
                        }
                        Some(Instr::Call(Op::Own(_, own))) => {
                            ahead.pollers.extend(own.role.takes.as_ref().map(|_| client));
                        }
                        _ => {}
                    }
                }
            }
            if self.setup.leaders.contains(&client)
                && is_silent(tasks, &running, world.locals(client))
            {
                ahead.silent.push(client);
            }
        }
        ahead
    }
}

/// Whether a client whose calls succeed will only sleep and keep its lock from now on.
///
/// A long silence would not prove that: a loop may count its rounds and write in every hundredth.
fn is_silent(tasks: &[Task<Op>], running: &[(&Task<Op>, usize)], locals: &[i64]) -> bool {
    let mut varying = Vec::new();
    loop {
        let mut instrs = Vec::new();
        for (task, start) in running {
            let lines = with_fixed_branches(&task.lines, locals, &varying);
            for pc in reachable(&lines, *start, Ways::Successful) {
                match task.lines.get(pc).map(|line| &line.instr) {
                    Some(Instr::Call(Op::Check { .. } | Op::Renew { .. })) => {}
                    None
                    | Some(Instr::Call(_) | Instr::Work(_) | Instr::Stop(_) | Instr::Spawn(_)) => {
                        return false;
                    }
                    Some(instr) => instrs.push(instr),
                }
            }
        }
        // A handler can run at any time, and shares the locals.
        for handler in tasks.iter().filter(|task| task.trigger != Trigger::Start) {
            instrs.extend(handler.lines.iter().map(|line| &line.instr));
        }
        let is_new = |place: &usize| !varying.contains(place);
        let changed = instrs.into_iter().find_map(|instr| match instr {
            Instr::Let(place, expr) if fixed(expr, locals, &varying) == Some(locals[*place]) => {
                None
            }
            _ => locals_set_by(instr).iter().copied().find(is_new),
        });
        let Some(place) = changed else { return true };
        varying.push(place);
    }
}

/// A copy of a program in which each branch on unchanging locals goes only its one way.
fn with_fixed_branches(lines: &[Line<Op>], locals: &[i64], varying: &[usize]) -> Vec<Line<Op>> {
    let mut lines = lines.to_vec();
    for line in &mut lines {
        if let Instr::If(expr, to) = &line.instr
            && let Some(value) = fixed(expr, locals, varying)
        {
            line.instr = if value == 0 { Instr::Nop } else { Instr::Goto(*to) };
        }
    }
    lines
}

/// An expression's value, unless it uses a local that can still change.
fn fixed(expr: &Expr, locals: &[i64], varying: &[usize]) -> Option<i64> {
    let varies = *expr == Expr::WallClock || expr.has_place(&|place| varying.contains(&place));
    (!varies).then(|| expr.eval(locals))
}

/// Whether a task is in a loop that asks whether a key exists.
fn probes(task: &Task<Op>, start: usize) -> bool {
    let leads = |from, to| reachable(&task.lines, from, Ways::All).contains(&to);
    task.lines.iter().enumerate().any(|(place, line)| {
        let is_probe = matches!(line.instr, Instr::Call(Op::Own("EXISTS" | "TTL" | "PTTL", _)));
        is_probe && leads(start, place) && leads(place + 1, start)
    })
}
