//! Says where a program is that does not end.

use lockscope_adversary::loop_around;
use lockscope_core::sim::{Instr, Limit, ProcId, TaskState, Trigger, What};
use lockscope_editor::MarkKind;
use lockscope_narrate::adversary::{and, capital};
use lockscope_narrate::{headline, span};

use super::scene::Scene;

/// A limit ends all tasks. So many events earlier, they still have their lines.
const BEFORE_LIMIT: usize = 50;

impl Scene<'_> {
    pub fn missing_progress(&mut self) -> String {
        let told = match self.run.limit() {
            Some((Limit::Steps, client)) => self.spins(client),
            Some((Limit::Budget, client)) if self.mostly_computes() => self.computes(client),
            Some((Limit::Arithmetic { .. }, _)) => Some(headline(self.run).rest),
            Some(_) => self.hurries(),
            None => self.waits(),
        };
        capital(
            &told.unwrap_or_else(|| "The program executes more lines than one run allows.".into()),
        )
    }

    fn mostly_computes(&self) -> bool {
        let end = self.events().next_back().map(|last| self.run.world_at(last.0));
        end.is_some_and(|end| end.cost() > 8 * end.events())
    }

    fn computes(&mut self, client: ProcId) -> Option<String> {
        let line =
            self.mark(client, self.busy_loop(client)?, MarkKind::Client, " computes too much");
        Some(format!("the loop in {line} computes more than one run allows."))
    }

    fn spins(&mut self, client: ProcId) -> Option<String> {
        let line =
            self.mark(client, self.busy_loop(client)?, MarkKind::Client, " loops without waiting");
        Some(format!("{line} loops without waiting, so {} never gets further.", self.name(client)))
    }

    /// The first line of the loop in which a limit has stopped the client.
    fn busy_loop(&self, client: ProcId) -> Option<usize> {
        let world = self.run.world_at(self.events().next_back()?.0);
        let tasks = self.run.compiled.plan.procs[usize::from(client.0)].tasks.iter();
        let loops = tasks.enumerate().filter_map(|(index, task)| {
            let next = world.next_instruction(client, index)?.1;
            let last = task.lines.get(next.wrapping_sub(1)).map(|line| &line.instr);
            let may_wait =
                matches!(last, None | Some(Instr::Call(_) | Instr::Sleep(_) | Instr::Work(_)));
            let first = if let Trigger::Spawn { line, .. } = task.trigger { line } else { 0 };
            Some((may_wait, first + loop_around(&task.lines, next)?[0].source))
        });
        Some(loops.min()?.1)
    }

    fn hurries(&mut self) -> Option<String> {
        let (id, event) = self.events().rev().skip(BEFORE_LIMIT).find(|(_, event)| {
            matches!(event.what, What::Sleep(_) | What::Work(_) | What::Send(..))
                && self.role(event.node).is_some()
        })?;
        let line =
            self.mark(event.node, self.line_of(id)?, MarkKind::Client, " repeats this too often");
        Some(format!(
            "{line} repeats too often to simulate. Wait longer in its loop, as with `sleep 1s`."
        ))
    }

    fn waits(&mut self) -> Option<String> {
        let (run, mut all) = (self.run, Vec::new());
        let world = run.world_at(self.events().next_back()?.0);
        for &client in &run.cut_off {
            if !self.problem.roles[self.role(client)?].endless {
                let line = world.source_line(client, 0).map_or(0, |place| place.1);
                let line = self.mark(client, line, MarkKind::Client, " is still here at the end");
                let lines = &run.compiled.plan.procs[usize::from(client.0)].tasks[0].lines;
                let current =
                    world.next_instruction(client, 0).and_then(|next| next.1.checked_sub(1));
                let is_calling = matches!(world.task(client, 0), Some((TaskState::Waiting(_), _)));
                let does = if run.stuck && is_calling {
                    "still waits at"
                } else if current.and_then(|place| loop_around(lines, place)).is_some() {
                    "has not left the loop around"
                } else {
                    "is still at"
                };
                all.push(format!("{} {does} {line}", self.name(client)));
            }
        }
        Some(format!("After {}, {}.", span(run.end), and(&all)))
    }
}
