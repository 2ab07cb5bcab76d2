//! The simulation kernel: event queue, processes and network. Actors change it only through `Cx`.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::rc::Rc;

use super::connections::{Network, Slot};
use super::domain::{ConnId, Domain, EventId, ProcId, TimerId};
use super::plan::Plan;
use super::process::{Deferred, Process, TimerKey, TimerSlot};
use super::record::{Causes, Event, Sink, What};
use super::time::{ClockKind, Local, Micros};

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

    /// Sends a reset from `from` to the other end of a connection. It arrives after one latency.
    pub(super) fn send_reset(&mut self, from: ProcId, conn: ConnId, cause: EventId) {
        let peer = self.network.other_end(conn, from);
        let at = self.now.plus(self.network.latency(from, peer));
        self.resets_left += 1;
        self.schedule(at, Due::Reset(peer.0, conn, cause.0));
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
            Due::Resume(p) => self.procs[usize::from(p)].is_still(),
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

    pub(super) fn set_timer(
        &mut self,
        p: ProcId,
        clock: ClockKind,
        deadline: Local,
        key: TimerKey,
        causes: Causes,
    ) -> TimerId {
        let proc = &mut self.procs[usize::from(p.0)];
        let slot = proc.free_timers.pop().unwrap_or_else(|| {
            let (generation, planned, live) = (0, 0, false);
            proc.timers.push(TimerSlot { clock, deadline, key, causes, generation, planned, live });
            proc.timers.len() as u32 - 1
        });
        let timer = &mut proc.timers[slot as usize];
        let (generation, planned) = (timer.generation + 1, timer.planned);
        *timer = TimerSlot { clock, deadline, key, causes, generation, planned, live: true };
        self.plan_timer(p, slot);
        TimerId { slot, generation }
    }

    /// Queues a timer, unless its clock is stopped short of the deadline.
    fn plan_timer(&mut self, p: ProcId, slot: u32) {
        let proc = &mut self.procs[usize::from(p.0)];
        let timer = &mut proc.timers[slot as usize];
        timer.planned += 1;
        let planned = timer.planned;
        if let Some(at) = proc.clocks.get(timer.clock).when(self.now, timer.deadline) {
            self.schedule(at, Due::Timer(p.0, slot, planned));
        }
    }

    /// Reschedules a process's timers after a clock change.
    pub(super) fn replan_timers(&mut self, p: ProcId) {
        let index = usize::from(p.0);
        for slot in 0..self.procs[index].timers.len() {
            let id = TimerId {
                slot: slot as u32,
                generation: self.procs[index].timers[slot].generation,
            };
            let proc = &self.procs[index];
            // A timer that has come due stays due, even if the clock is set back.
            let is_deferred =
                |k: &(usize, _)| matches!(&k.1, Deferred::Timer(timer) if *timer == id);
            let due = proc.late.contains(&id) || proc.deferred.iter().any(is_deferred);
            if proc.timers[slot].live && !due {
                self.plan_timer(p, slot as u32);
            }
        }
    }

    pub(super) fn heal(
        &mut self,
        way: (ProcId, ProcId),
        all: bool,
        sink: &mut dyn Sink<D>,
    ) -> bool {
        let Some(again) = self.network.heal(way.0, way.1, all, self.now) else {
            return false;
        };
        self.emit(way.0, What::Heal(way.1), Causes::NONE, sink);
        for (slot, at) in again {
            self.schedule(at, Due::Arrive(slot));
        }
        true
    }
}
