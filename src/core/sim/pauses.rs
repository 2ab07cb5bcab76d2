//! Pauses, suspends and freezes: stops a process or a task, and resumes it.
//!
//! `halt` stops a process. It then executes nothing, and its messages and timers wait, while the
//! other processes carry on. `resume` continues its program where it stopped, before it reads any
//! of those messages. That is why a client can wake up and use a lock that it has lost.

use super::domain::{Domain, EventId, Halt, ProcId};
use super::kernel::Kernel;
use super::plan::StopEffect;
use super::process::TaskState;
use super::program::Instr;
use super::queue::Due;
use super::record::{Causes, Sink, What};
use super::time::Micros;
use super::world::World;

impl<D: Domain> Kernel<D> {
    /// Stops a process. Overlapping stops of one kind merge. The caller must update the clocks.
    pub(super) fn halt(
        &mut self,
        p: ProcId,
        how: Halt,
        span: Micros,
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) -> bool {
        let until = self.now.plus(span);
        let proc = &mut self.procs[usize::from(p.0)];
        if !proc.alive || proc.exited {
            return false;
        }
        if !proc.is_stopped() {
            for task in 0..proc.tasks.len() {
                self.park_work(p, task);
            }
        }
        let place = &mut self.procs[usize::from(p.0)].halts[how as usize];
        if place.is_none_or(|end| end < until) {
            *place = Some(until);
            self.schedule(until, Due::Resume(p.0));
        }
        self.emit(p, What::Halt(how, span), causes, sink);
        true
    }

    /// Pauses one task. Overlapping pauses merge.
    pub(super) fn pause_task(
        &mut self,
        p: ProcId,
        task: usize,
        span: Micros,
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) -> bool {
        let until = self.now.plus(span);
        let proc = &mut self.procs[usize::from(p.0)];
        if !proc.alive || proc.exited || proc.tasks[task].state == TaskState::Ended {
            return false;
        }
        if !proc.is_stopped() {
            self.park_work(p, task);
        }
        let now = &mut self.procs[usize::from(p.0)].tasks[task];
        if now.paused_until.is_none_or(|end| end < until) {
            now.paused_until = Some(until);
            self.schedule(until, Due::ResumeTask(p.0, task as u16));
        }
        self.emit(p, What::PauseTask(task, span), causes, sink);
        true
    }

    /// Suspends a running task's `work` and saves the remaining duration.
    fn park_work(&mut self, p: ProcId, task: usize) {
        let now = self.now;
        let task = &mut self.procs[usize::from(p.0)].tasks[task];
        if let (TaskState::Working(left, since), None) = (&task.state, task.paused_until) {
            task.state = TaskState::Working(left.since(now.since(*since)), now);
            task.generation += 1;
        }
    }

    /// Continues a task's suspended `work`.
    pub(super) fn restart_work(&mut self, p: ProcId, task: usize) {
        let now = &mut self.procs[usize::from(p.0)].tasks[task];
        if let (TaskState::Working(left, _), None) = (&now.state, now.paused_until) {
            let left = *left;
            if left == Micros::ZERO {
                // The pause began as the work ended: the program goes on at once.
                now.state = TaskState::Ready;
                return;
            }
            now.state = TaskState::Working(left, self.now);
            self.plan_work(p, task, left);
        }
    }

    /// Counts the instruction that a task is about to execute, if an edit or a search may name it.
    /// Returns its verb and its occurrence number. An instruction that a stop delayed counts once.
    fn count_execution(
        &mut self,
        p: ProcId,
        task: usize,
        instr: &Instr<D::Op>,
    ) -> Option<(&'static str, u32)> {
        let told = task == 0 && self.executions.is_some();
        if !told && !self.plan.stops.iter().any(|s| s.proc == p && s.task == task) {
            return None;
        }
        let verb = instr.verb(D::verb)?;
        let proc = &mut self.procs[usize::from(p.0)];
        if std::mem::take(&mut proc.tasks[task].counted) {
            return None;
        }
        let count = match proc.executed.iter_mut().find(|e| e.0 == task && e.1 == verb) {
            Some(entry) => {
                entry.2 += 1;
                entry.2
            }
            None => {
                proc.executed.push((task, verb, 1));
                1
            }
        };
        if let (0, Some(executions)) = (task, &mut self.executions) {
            let (lines, pc) = (&self.plan.procs[usize::from(p.0)].tasks[0].lines, proc.tasks[0].pc);
            // A given step and its first instruction are one place, which has the step's name.
            let same_line = lines[..pc].iter().rev().take_while(|l| l.source == lines[pc].source);
            if same_line.filter_map(|line| line.instr.verb(D::verb)).count() != 1 {
                executions.push((p, verb, count));
                self.execution_places.push((lines[pc].source, EventId(self.next_event)));
            }
        }
        Some((verb, count))
    }
}

impl<D: Domain> World<D> {
    /// Clears a process's expired stops, and resumes the process if none remains. Otherwise some of
    /// its clocks may still restart.
    pub(super) fn halts_over(&mut self, p: ProcId, sink: &mut dyn Sink<D>) {
        let now = self.kernel.now;
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let ended = proc.halts.iter_mut().filter_map(|place| place.take_if(|until| *until <= now));
        let any = ended.count() > 0;
        let before = proc.clocks;
        match (any, proc.is_stopped()) {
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
        while !self.kernel.procs[index].is_stopped()
            && let Some(entry) = self.kernel.procs[index].inbox.pop_front()
        {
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
        if proc.is_stopped() {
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
        for id in std::mem::take(&mut self.kernel.procs[usize::from(p.0)].late) {
            self.timer(p, id, sink);
        }
    }

    /// Stops or kills `p`, or pauses this task of it, if the task is about to execute an instruction
    /// that an edit names.
    pub(super) fn stop_before(
        &mut self,
        p: ProcId,
        task: usize,
        instr: &Instr<D::Op>,
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) -> bool {
        let Some((verb, count)) = self.kernel.count_execution(p, task, instr) else { return false };
        let plan = self.kernel.plan.clone();
        let mut stopped = false;
        for stop in &plan.stops {
            if (stop.proc, stop.task, stop.number) != (p, task, count)
                || !stop.word.eq_ignore_ascii_case(verb)
            {
                continue;
            }
            self.kernel.used[stop.edit].get_or_insert(EventId(self.kernel.next_event));
            stopped |= match stop.effect {
                StopEffect::Halt(how, span) => self.kernel.halt(p, how, span, causes, sink),
                StopEffect::PauseTask(span) => self.kernel.pause_task(p, task, span, causes, sink),
                StopEffect::Crash(how) => return self.crash(p, how, sink),
            };
        }
        if stopped {
            self.kernel.procs[usize::from(p.0)].tasks[task].counted = true;
            self.sync_clocks(p, Causes::one(EventId(self.kernel.next_event - 1)), sink);
        }
        stopped
    }
}
