//! The result of the compilation.

use std::rc::Rc;

use super::processes::Actors;
use crate::judge::Setup;
use crate::run::edit::Edit;
use crate::run::names::Names;
use crate::run::scenario::Scenario;
use crate::sim::{Discard, Plan, ProcId, Record, World};
use crate::systems::{Locks, Settings};

/// A scenario with its edits, ready to run.
#[derive(Clone, Debug)]
pub struct Compiled {
    /// The scenario as written.
    pub scenario: Rc<Scenario>,
    /// The parsed edits.
    pub edits: Vec<Edit>,
    /// The plan for the simulator.
    pub plan: Rc<Plan<Locks>>,
    /// The actor of each process, in its initial state.
    pub(crate) actors: Rc<Actors>,
    /// The name tables.
    pub names: Rc<Names>,
    /// The judge's configuration.
    pub setup: Setup,
    /// The settings at the start, edits included.
    pub settings: Rc<Settings>,
}

impl Compiled {
    /// The world before anything happens.
    pub fn world(&self) -> World<Locks> {
        World::new(self.plan.clone(), self.actors.to_vec())
    }

    /// The index of the main program's line that is `WORD#N` for a client in this run.
    #[doc(hidden)]
    pub fn line_of(&self, client: ProcId, word: &str, number: u32) -> Option<usize> {
        let mut world = self.world();
        world.log_executions();
        world.run(&mut Discard);
        let mut executions = world.executions().iter();
        let index = executions
            .position(|e| (e.0, e.2) == (client, number) && e.1.eq_ignore_ascii_case(word))?;
        world.execution_lines().get(index).copied()
    }

    /// Whether a notice starts this task.
    #[doc(hidden)]
    pub fn is_handler(&self, client: ProcId, task: usize) -> bool {
        let tasks = &self.plan.procs[usize::from(client.0)].tasks;
        tasks.get(task).is_some_and(|task| task.trigger.is_notice())
    }

    /// Runs to the end without keyframes and without a judge, and adds the events to `record`.
    pub fn simulate(&self, record: &mut Record<Locks>) {
        self.world().run(record);
    }
}
