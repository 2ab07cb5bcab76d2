//! Timers: sets, cancels and fires them, and reschedules them after a clock change.

use super::actor::Cx;
use super::domain::{Domain, ProcId, TimerId};
use super::kernel::Kernel;
use super::process::{Deferred, TaskState, TimerKey, TimerSlot};
use super::queue::Due;
use super::record::{Causes, Sink};
use super::time::{ClockKind, Local};
use super::world::World;

impl<D: Domain> Cx<'_, D> {
    /// Sets a timer on one of this process's clocks; `key` comes back in
    /// [`Actor::on_timer`](super::Actor::on_timer).
    pub fn timer(&mut self, clock: ClockKind, deadline: Local, key: u64) -> TimerId {
        self.kernel.set_timer(self.me, clock, deadline, TimerKey::Actor(key), self.causes)
    }

    /// Cancels a timer. Does nothing if the timer has already fired.
    pub fn cancel(&mut self, id: TimerId) {
        let proc = &mut self.kernel.procs[usize::from(self.me.0)];
        if proc.timers[id.slot as usize].generation == id.generation {
            proc.free_timer(id.slot);
        }
    }
}

impl<D: Domain> Kernel<D> {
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
            let proc = &self.procs[index];
            let id = TimerId { slot: slot as u32, generation: proc.timers[slot].generation };
            // A timer that has come due stays due, even if the clock is set back.
            let is_deferred =
                |k: &(usize, _)| matches!(&k.1, Deferred::Timer(timer) if *timer == id);
            let due = proc.late.contains(&id) || proc.deferred.iter().any(is_deferred);
            if proc.timers[slot].live && !due {
                self.plan_timer(p, slot as u32);
            }
        }
    }
}

impl<D: Domain> World<D> {
    pub(super) fn timer(&mut self, p: ProcId, id: TimerId, sink: &mut dyn Sink<D>) {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let slot = &proc.timers[id.slot as usize];
        if !slot.live || slot.generation != id.generation {
            return;
        }
        if proc.is_stopped() {
            proc.late.push(id);
            return;
        }
        let (key, causes) = (slot.key, slot.causes);
        if let TimerKey::Actor(key) = key {
            let task = self.actors[usize::from(p.0)].task_of_timer(key);
            if let Some(task) = self.waits_for(p, task) {
                self.kernel.procs[usize::from(p.0)].deferred.push((task, Deferred::Timer(id)));
                return;
            }
        }
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let causes = causes.and(proc.resumed.take());
        proc.free_timer(id.slot);
        let causes = match key {
            TimerKey::Actor(key) => {
                self.with_actor(p, causes, sink, |actor, cx| actor.on_timer(cx, key))
            }
            TimerKey::Task(task) => {
                self.kernel.procs[usize::from(p.0)].tasks[usize::from(task)].state =
                    TaskState::Ready;
                causes
            }
        };
        self.run_ready(p, causes, sink);
    }
}
