//! The result of the compilation.

use std::cell::OnceCell;
use std::ops::Range;
use std::rc::Rc;

use super::processes::Actors;
use crate::judge::{CalmRun, Setup, Testimony};
use crate::run::edit::Edit;
use crate::run::event;
use crate::run::names::Names;
use crate::run::scenario::Scenario;
use crate::sim::{Discard, Event, EventId, Instr, Plan, ProcId, Record, What, World};
use crate::systems::label::Labeller;
use crate::systems::mechanism::{Mechanism, TokenOrder};
use crate::systems::{Locks, Op, Settings};

/// A scenario with its edits, ready to run.
#[derive(Clone, Debug)]
#[non_exhaustive]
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
    pub(crate) labeller: Labeller,
    pub(crate) mechanism: Mechanism,
    pub(crate) token_order: TokenOrder,
    pub(super) calm: OnceCell<CalmRun>,
}

impl Compiled {
    /// The world before anything happens.
    pub fn world(&self) -> World<Locks> {
        World::new(self.plan.clone(), self.actors.to_vec()).with_budget(self.scenario.typed)
    }

    /// The index of the main program's line that is `WORD#N` for a client in this run.
    pub fn line_of(&self, client: ProcId, word: &str, number: u32) -> Option<usize> {
        let world = self.logged();
        let mut executions = world.executions().iter();
        let index = executions
            .position(|e| (e.0, e.2) == (client, number) && e.1.eq_ignore_ascii_case(word))?;
        Some(world.execution_places().get(index)?.0)
    }

    /// The next `WORD#N` of each word that a client's main program reaches from this event on.
    pub fn coming_words(&self, client: ProcId, from: EventId) -> Vec<(&'static str, u32)> {
        let (world, mut coming) = (self.logged(), Vec::new());
        for (&(node, word, number), place) in
            world.executions().iter().zip(world.execution_places())
        {
            if node == client && place.1 >= from && coming.iter().all(|(other, _)| *other != word) {
                coming.push((word, number));
            }
        }
        coming
    }

    /// Each `WORD#N` that a client's main program begins within these events.
    pub fn words_within(&self, client: ProcId, events: Range<u32>) -> Vec<(&'static str, u32)> {
        let mut world = self.world();
        world.log_executions();
        while world.events() < events.end && world.step(&mut Discard) {}
        let mut words = Vec::new();
        for (&(node, word, number), (_, event)) in
            world.executions().iter().zip(world.execution_places())
        {
            if node == client && events.contains(&event.0) {
                words.push((word, number));
            }
        }
        words
    }

    /// The world at the end of the run, with the instructions that main programs have executed.
    pub(crate) fn logged(&self) -> World<Locks> {
        let mut world = self.world();
        world.log_executions();
        world.run(&mut Discard);
        world
    }

    /// Whether an instruction of this written line begins with such an event.
    pub fn can_make(&self, (task, line): (usize, usize), made: &Event<Testimony>) -> bool {
        let task = self.plan.procs[usize::from(made.node.0)].tasks.get(task);
        let mut own = task.iter().flat_map(|task| &task.lines).filter(|own| own.source == line);
        own.any(|own| match &own.instr {
            Instr::Call(Op::Own(..)) => matches!(made.what, What::Send(_, Some(_))),
            instr => instr.verb(Op::verb) == Some(event::kind(made)),
        })
    }

    /// Whether a notice starts this task.
    pub fn is_handler(&self, client: ProcId, task: usize) -> bool {
        let tasks = &self.plan.procs[usize::from(client.0)].tasks;
        tasks.get(task).is_some_and(|task| task.trigger.is_notice())
    }

    /// Runs to the end without keyframes and without a judge, and adds the events to `record`.
    pub fn simulate(&self, record: &mut Record<Locks>) {
        self.world().run(record);
    }
}
