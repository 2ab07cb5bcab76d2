//! The simulation kernel: event queue, processes and network. Actors change it only through `Cx`.

use std::rc::Rc;

use super::budget::Budget;
use super::connections::Network;
use super::domain::{Domain, EventId, ProcId};
use super::plan::Plan;
use super::process::Process;
use super::queue::{Due, Queue};
use super::record::{Causes, Event, Sink, What};
use super::time::Micros;
use super::turns::TurnLog;

/// One execution of an instruction by a main task: process, verb and occurrence number.
pub type Execution = (ProcId, &'static str, u32);

#[derive(Clone, Debug)]
pub(super) struct Kernel<D: Domain> {
    pub(super) plan: Rc<Plan<D>>,
    pub(super) now: Micros,
    pub(super) queue: Queue,
    pub(super) procs: Vec<Process<D::Body>>,
    pub(super) network: Network<D::Body>,
    pub(super) next_event: u32,
    pub(super) next_message: u32,
    pub(super) used: Vec<Option<EventId>>,
    /// When the last message that a fault hit arrived, or would have.
    pub(super) last_message_fault: Micros,
    /// The directions that each fault with a duration has cut, unless they were healed since.
    pub(super) timed_cuts: Vec<(u32, (ProcId, ProcId))>,
    pub(super) faults_left: u32,
    pub(super) resets_left: u32,
    pub(super) programs_left: u32,
    pub(super) over: bool,
    pub(super) budget: Budget,
    /// The first event of the present moment.
    pub(super) moment: u32,
    /// The run ended because no live entry was left in the queue.
    pub(super) dry: bool,
    pub(super) observers: D::Observers,
    /// The instructions that main tasks executed, if a search enabled this log.
    pub(super) executions: Option<Vec<Execution>>,
    /// The written line of each of them, and the first event after its turn has come.
    pub(super) execution_places: Vec<(usize, EventId)>,
    pub(super) turn_log: Option<Box<TurnLog>>,
}

impl<D: Domain> Kernel<D> {
    pub(super) fn schedule(&mut self, at: Micros, due: Due) {
        self.queue.push(at, due);
    }

    /// Whether a queue entry still has an effect. Cancelled entries stay in the queue for a while.
    pub(super) fn is_live(&self, due: Due) -> bool {
        match due {
            Due::Resume(p) => self.procs[usize::from(p)].is_stopped(),
            _ => !is_cancelled(&self.procs, due),
        }
    }

    pub(super) fn tidy_queue(&mut self) {
        self.queue.tidy(|due| is_cancelled(&self.procs, due));
    }

    pub(super) fn emit(
        &mut self,
        node: ProcId,
        what: What<D::Note>,
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) -> EventId {
        let id = EventId(self.next_event);
        self.next_event += 1;
        sink.event(Event { at: self.now, node, what, causes });
        id
    }

    pub(super) fn plan_work(&mut self, p: ProcId, task: usize, left: Micros) {
        let now = &mut self.procs[usize::from(p.0)].tasks[task];
        now.generation += 1;
        let generation = now.generation;
        let at = self.now.plus(left);
        self.schedule(at, Due::Work(p.0, task as u16, generation));
    }
}

fn is_cancelled<B>(procs: &[Process<B>], due: Due) -> bool {
    match due {
        Due::Timer(p, slot, planned) => {
            let timer = &procs[usize::from(p)].timers[slot as usize];
            !timer.live || timer.planned != planned
        }
        Due::Work(p, task, generation) => {
            procs[usize::from(p)].tasks[usize::from(task)].generation != generation
        }
        _ => false,
    }
}
