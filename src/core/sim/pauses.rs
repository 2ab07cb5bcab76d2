//! Resumes a stopped process or task, and works off what waited for it.

use super::domain::{Domain, ProcId};
use super::record::{Causes, Sink, What};
use super::world::World;

impl<D: Domain> World<D> {
    /// Clears a process's expired stops, and resumes the process if none remains. Otherwise some of
    /// its clocks may still restart.
    pub(super) fn halts_over(&mut self, p: ProcId, sink: &mut dyn Sink<D>) {
        let now = self.kernel.now;
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let mut any = false;
        for place in &mut proc.halts {
            if place.is_some_and(|until| until <= now) {
                *place = None;
                any = true;
            }
        }
        let before = proc.clocks;
        match (any, proc.is_still()) {
            (true, false) => self.resume(p, sink),
            (true, true) if proc.set_clocks(now) => {
                let id = self.kernel.emit(p, What::Wake, Causes::NONE, sink);
                self.clocks_changed(p, before, Causes::one(id), sink);
            }
            _ => {}
        }
    }

    /// Resumes a process. Runs its program until it waits, then messages by arrival, then timers by
    /// deadline. The plan can put timers first.
    fn resume(&mut self, p: ProcId, sink: &mut dyn Sink<D>) {
        let index = usize::from(p.0);
        let id = self.kernel.emit(p, What::Resume, Causes::NONE, sink);
        self.sync_clocks(p, Causes::one(id), sink);
        self.kernel.procs[index].resumed = Some(id);
        for task in 0..self.kernel.procs[index].tasks.len() {
            self.kernel.restart_work(p, task);
        }
        if self.kernel.now >= self.kernel.plan.procs[index].start {
            self.start(p, What::Start, sink);
        }
        if self.kernel.plan.timers_first {
            self.late_timers(p, sink);
        }
        let resumed = self.kernel.procs[index].resumed;
        if self.kernel.procs[index].ready().is_some() {
            self.kernel.procs[index].resumed = None;
            self.run_ready(p, Causes::NONE.and(resumed), sink);
        }
        while !self.kernel.procs[index].is_still() {
            let Some(entry) = self.kernel.procs[index].inbox.pop_front() else {
                break;
            };
            self.kernel.procs[index].resumed = Some(id);
            self.handle_entry(p, entry, sink);
        }
        self.late_timers(p, sink);
    }

    /// Resumes one task in the same order as a process: program, messages, timers. A terminated
    /// task releases its deferred messages and timers.
    pub(super) fn resume_task(&mut self, p: ProcId, task: usize, sink: &mut dyn Sink<D>) {
        let (index, now) = (usize::from(p.0), self.kernel.now);
        match self.kernel.procs[index].tasks[task].paused_until {
            Some(until) if until > now => return,
            Some(_) => {
                let id = self.kernel.emit(p, What::ResumeTask(task), Causes::NONE, sink);
                self.kernel.procs[index].tasks[task].paused_until = None;
                self.kernel.procs[index].resumed = Some(id);
            }
            None => {}
        }
        let proc = &mut self.kernel.procs[index];
        let (entries, timers) = proc.take_deferred(task);
        if proc.is_still() {
            // These arrived before anything that is queued for the process.
            entries.into_iter().rev().for_each(|entry| proc.inbox.push_front(entry));
            proc.late.splice(0..0, timers);
            proc.resumed = None;
            return;
        }
        self.kernel.restart_work(p, task);
        let (first, last) =
            if self.kernel.plan.timers_first { (timers, Vec::new()) } else { (Vec::new(), timers) };
        let resumed = self.kernel.procs[index].resumed;
        first.into_iter().for_each(|id| self.timer(p, id, sink));
        self.run_ready(p, Causes::NONE.and(resumed), sink);
        for entry in entries {
            let proc = &mut self.kernel.procs[index];
            if proc.alive && !proc.exited {
                proc.resumed = resumed;
                self.post(p, entry, sink);
            }
        }
        last.into_iter().for_each(|id| self.timer(p, id, sink));
        self.kernel.procs[index].resumed = None;
    }

    fn late_timers(&mut self, p: ProcId, sink: &mut dyn Sink<D>) {
        let late = std::mem::take(&mut self.kernel.procs[usize::from(p.0)].late);
        for id in late {
            self.timer(p, id, sink);
        }
    }
}
