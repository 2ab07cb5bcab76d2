//! Applies faults to a world: stops and resumes, network cuts, clock changes, crashes and restarts.

use super::domain::{CrashKind, Domain, EventId, ProcId};
use super::kernel::Due;
use super::plan::Fault;
use super::process::InboxEntry;
use super::record::{Causes, Sink, What};
use super::time::{Clocks, Micros};
use super::world::World;

impl<D: Domain> World<D> {
    /// Starts or stops a process's clocks to match its active stops.
    pub(super) fn sync_clocks(&mut self, p: ProcId, causes: Causes, sink: &mut dyn Sink<D>) {
        let now = self.kernel.now;
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let before = proc.clocks;
        if proc.set_clocks(now) {
            self.clocks_changed(p, before, causes, sink);
        }
    }

    fn clocks_changed(
        &mut self,
        p: ProcId,
        before: Clocks,
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) {
        self.kernel.replan_timers(p);
        self.with_actor(p, causes, sink, |actor, cx| actor.on_clock(cx, &before));
    }

    /// Changes the clocks of a process, dead or alive.
    fn set_clocks(
        &mut self,
        p: ProcId,
        what: What<D::Note>,
        sink: &mut dyn Sink<D>,
        change: impl FnOnce(&mut Clocks, Micros),
    ) -> bool {
        let now = self.kernel.now;
        let clocks = &mut self.kernel.procs[usize::from(p.0)].clocks;
        let before = *clocks;
        change(clocks, now);
        let id = self.kernel.emit(p, what, Causes::NONE, sink);
        self.clocks_changed(p, before, Causes::one(id), sink);
        true
    }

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

    /// Applies a fault. Returns false if the fault does not apply in the current state.
    pub(super) fn fault(
        &mut self,
        fault: &Fault<D>,
        index: u32,
        edit: usize,
        sink: &mut dyn Sink<D>,
    ) -> bool {
        match fault {
            Fault::Halt(p, how, span) => {
                let id = EventId(self.kernel.next_event);
                let stopped = self.kernel.halt(*p, *how, *span, Causes::NONE, sink);
                self.sync_clocks(*p, Causes::one(id), sink);
                stopped
            }
            Fault::PauseTask(p, task, span) => {
                self.kernel.pause_task(*p, *task, *span, Causes::NONE, sink)
            }
            Fault::Cut(ways, span) => {
                for (from, to) in ways {
                    self.kernel.network.cut(*from, *to);
                    self.kernel.emit(*from, What::Cut(*to), Causes::NONE, sink);
                }
                if let Some(span) = span {
                    self.kernel.faults_left += 1;
                    let at = self.kernel.now.plus(*span);
                    self.kernel.schedule(at, Due::Heal(index));
                }
                true
            }
            Fault::Heal(ways) => {
                ways.iter().fold(false, |any, way| self.kernel.heal(*way, true, sink) | any)
            }
            Fault::Crash(p, how) => self.crash(*p, *how, sink),
            Fault::Restart(p) => self.restart(*p, sink),
            Fault::ClockStep(p, delta) => {
                self.set_clocks(*p, What::ClockStep(*delta), sink, |clocks, now| {
                    clocks.wall.step(now, *delta);
                })
            }
            Fault::ClockRate(p, rate) => {
                self.set_clocks(*p, What::ClockRate(*rate), sink, |clocks, now| {
                    for clock in [&mut clocks.wall, &mut clocks.mono, &mut clocks.boot] {
                        clock.set_rate(now, *rate);
                    }
                })
            }
            Fault::Set(settings) => {
                self.kernel.settings = settings.clone();
                for actor in &mut self.actors {
                    actor.on_settings(settings);
                }
                self.kernel.emit(ProcId(0), What::Set(edit), Causes::NONE, sink);
                true
            }
            Fault::Outside(p, body) => {
                let proc = &self.kernel.procs[usize::from(p.0)];
                let heeds =
                    self.actors[usize::from(p.0)].heeds(body, self.kernel.now, &proc.clocks);
                if !proc.alive || proc.exited || !heeds {
                    return false;
                }
                let arrived = self.kernel.emit(*p, What::Outside(edit), Causes::NONE, sink);
                self.post(*p, InboxEntry::Outside { body: body.clone(), arrived }, sink);
                true
            }
        }
    }

    fn restart(&mut self, p: ProcId, sink: &mut dyn Sink<D>) -> bool {
        let index = usize::from(p.0);
        if self.kernel.procs[index].alive {
            return false;
        }
        self.kernel.procs[index].revive(&self.kernel.plan.procs[index]);
        self.kernel.programs_left += u32::from(!self.kernel.procs[index].tasks.is_empty());
        self.start(p, What::Restart, sink);
        true
    }

    pub(super) fn crash(&mut self, p: ProcId, how: CrashKind, sink: &mut dyn Sink<D>) -> bool {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        if !proc.alive || proc.exited {
            return false;
        }
        proc.die();
        proc.dark = how == CrashKind::Power;
        let conns = self.kernel.network.open_to(p);
        self.kernel.network.abandon_all(p);
        let has_program = !self.kernel.procs[usize::from(p.0)].tasks.is_empty();
        self.kernel.programs_left -= u32::from(has_program);
        let id = self.kernel.emit(p, What::Crash(how), Causes::NONE, sink);
        // A crash ends all stops. Clocks that were stopped stay behind.
        self.sync_clocks(p, Causes::one(id), sink);
        // The operating system of a killed process closes its connections. A machine without power,
        // or behind a cut, sends nothing.
        for conn in conns {
            let peer = self.kernel.network.other_end(conn, p);
            if how != CrashKind::Power && !self.kernel.network.is_cut(p, peer) {
                let at = self.kernel.now.plus(self.kernel.network.latency(p, peer));
                self.kernel.resets_left += 1;
                self.kernel.schedule(at, Due::Reset(peer.0, conn, id.0));
            }
        }
        self.with_actor(p, Causes::one(id), sink, |actor, cx| actor.on_crash(cx, how));
        true
    }
}
