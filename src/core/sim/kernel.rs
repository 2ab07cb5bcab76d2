//! The simulation kernel: event queue, processes and network. Actors change it only through `Cx`.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::rc::Rc;

use super::connections::{Network, Slot};
use super::domain::{ConnId, Domain, EventId, ProcId};
use super::plan::Plan;
use super::process::Process;
use super::record::{Causes, Event, Sink, What};
use super::time::Micros;

/// One execution of an instruction by a main task: process, verb and occurrence number.
pub type Execution = (ProcId, &'static str, u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Due {
    Start(u16),
    Arrive(Slot),
    Timer(u16, u32, u32),
    Work(u16, u16, u32),
    Resume(u16),
    ResumeTask(u16, u16),
    Reset(u16, ConnId, u32),
    Fault(u32),
    FaultEnd(u32),
    Leave(u16),
}

#[derive(Clone, Debug)]
pub(super) struct Kernel<D: Domain> {
    pub(super) plan: Rc<Plan<D>>,
    pub(super) now: Micros,
    pub(super) created: u64,
    pub(super) queue: BinaryHeap<Reverse<(Micros, u64, Due)>>,
    pub(super) procs: Vec<Process<D::Body>>,
    pub(super) network: Network<D::Body>,
    pub(super) settings: Rc<D::Settings>,
    pub(super) next_event: u32,
    pub(super) next_message: u32,
    pub(super) used: Vec<Option<EventId>>,
    pub(super) faults_left: u32,
    pub(super) resets_left: u32,
    pub(super) programs_left: u32,
    pub(super) over: bool,
    /// The first event of the present moment.
    pub(super) moment: u32,
    /// The run ended because no live entry was left in the queue.
    pub(super) dry: bool,
    pub(super) observers: D::Observers,
    /// The instructions that main tasks executed, if a search enabled this log.
    pub(super) executions: Option<Vec<Execution>>,
}

impl<D: Domain> Kernel<D> {
    pub(super) fn schedule(&mut self, at: Micros, due: Due) {
        self.created += 1;
        self.queue.push(Reverse((at, self.created, due)));
    }

    /// Whether a queue entry still has an effect. Cancelled entries stay in the queue.
    pub(super) fn is_live(&self, due: Due) -> bool {
        match due {
            Due::Timer(p, slot, planned) => {
                let timer = &self.procs[usize::from(p)].timers[slot as usize];
                timer.live && timer.planned == planned
            }
            Due::Work(p, task, generation) => {
                self.procs[usize::from(p)].tasks[usize::from(task)].generation == generation
            }
            Due::Resume(p) => self.procs[usize::from(p)].is_stopped(),
            _ => true,
        }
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
