//! Finds the work that living clients can still reach when a run ends.

use super::compiled::Compiled;
use crate::judge::Ahead;
use crate::sim::{Instr, TaskState, Trigger, World};
use crate::systems::{Locks, Op, Ways, is_repeated_work, reachable};

impl Compiled {
    pub(crate) fn ahead(&self, world: &World<Locks>) -> Ahead {
        let mut ahead = Ahead::default();
        for client in world.unfinished() {
            let tasks = &self.plan.procs[usize::from(client.0)].tasks;
            for (index, task) in tasks.iter().enumerate() {
                let start = match world.task(client, index) {
                    Some((TaskState::Idle, _)) if task.trigger != Trigger::Start => continue,
                    // A limit ends every task of a program that has not ended by itself.
                    Some((TaskState::Ended, _)) if index > 0 => continue,
                    Some((TaskState::Waiting(call), pc)) => {
                        ahead.idle.extend((call.verb == "poll").then_some(client));
                        pc.saturating_sub(1)
                    }
                    Some((_, pc)) => pc,
                    None => continue,
                };
                for pc in reachable(&task.lines, start, Ways::All) {
                    ahead.serves = ahead.serves || is_repeated_work(&task.lines, pc);
                    match task.lines.get(pc).map(|line| &line.instr) {
                        Some(Instr::Call(Op::Job { name, .. })) => ahead.jobs.push(*name),
                        Some(Instr::Call(Op::Own(_, own))) => {
                            ahead.polls |= own.role.takes.is_some();
                        }
                        _ => {}
                    }
                }
            }
        }
        ahead
    }
}
