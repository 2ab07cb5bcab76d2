//! Applies faults to a world: stops, network cuts, clock changes, crashes and restarts.

use super::domain::{CrashKind, Domain, EventId, ProcId};
use super::plan::Fault;
use super::process::InboxEntry;
use super::queue::Due;
use super::record::{Causes, Sink, What};
use super::time::{Clocks, Micros};
use super::world::World;

impl<D: Domain> World<D> {
    /// Applies a fault. Returns false if the fault does not apply in the current state.
    /// `index` is the fault's position in the plan, if it has one. `edit` is the index of its edit.
    pub(super) fn apply_fault(
        &mut self,
        fault: &Fault<D>,
        index: Option<u32>,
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
                if let Some((index, span)) = index.zip(*span) {
                    self.kernel.timed_cuts.extend(ways.iter().map(|way| (index, *way)));
                    self.kernel.faults_left += 1;
                    self.kernel.schedule(self.kernel.now.plus(span), Due::FaultEnd(index));
                }
                true
            }
            Fault::Heal(ways) => {
                self.kernel.timed_cuts.retain(|cut| !ways.contains(&cut.1));
                ways.iter().fold(false, |any, way| self.kernel.heal(*way, true, sink) | any)
            }
            Fault::Crash(p, how) => self.crash(*p, *how, sink),
            Fault::Restart(p) => self.restart(*p, sink),
            Fault::ClockStep(p, delta) => {
                let id = self.announce(*p, edit, sink);
                self.set_clocks(*p, id, sink, |clocks, now| clocks.wall.step(now, *delta))
            }
            Fault::ClockRate(p, rate) => {
                let id = self.kernel.emit(*p, What::ClockRate(*rate), Causes::NONE, sink);
                self.set_clocks(*p, id, sink, |clocks, now| {
                    for clock in [&mut clocks.wall, &mut clocks.mono, &mut clocks.boot] {
                        clock.set_rate(now, *rate);
                    }
                })
            }
            Fault::Set(settings) => {
                for actor in &mut self.actors {
                    actor.on_settings(settings);
                }
                self.kernel.emit(ProcId(0), What::Set(edit), Causes::NONE, sink);
                true
            }
            Fault::Outside(p, body) => self.deliver_outside(*p, body, edit, sink),
        }
    }

    /// Undoes a fault whose duration is over.
    pub(super) fn end_fault(&mut self, index: u32, sink: &mut dyn Sink<D>) {
        let ended = Vec::from_iter(self.kernel.timed_cuts.extract_if(.., |cut| cut.0 == index));
        for (_, way) in ended {
            self.kernel.heal(way, false, sink);
        }
    }

    /// Emits the generic event of a fault at `p`. It must be the fault's first event. Name it as the
    /// cause of the following events, so that explanations lead back to it.
    fn announce(&mut self, p: ProcId, edit: usize, sink: &mut dyn Sink<D>) -> EventId {
        let word = self.kernel.plan.edits.get(edit).copied().unwrap_or_default();
        self.kernel.emit(p, What::Fault(word, edit), Causes::NONE, sink)
    }

    fn deliver_outside(
        &mut self,
        p: ProcId,
        body: &D::Body,
        edit: usize,
        sink: &mut dyn Sink<D>,
    ) -> bool {
        let proc = &self.kernel.procs[usize::from(p.0)];
        let heeds = self.actors[usize::from(p.0)].heeds(body, self.kernel.now, &proc.clocks);
        if !proc.alive || proc.exited || !heeds {
            return false;
        }
        let arrived = self.kernel.emit(p, What::Outside(edit), Causes::NONE, sink);
        self.post(p, InboxEntry::Outside { body: body.clone(), arrived }, sink);
        true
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
        let proc = &self.kernel.procs[usize::from(p.0)];
        if !proc.alive || proc.exited {
            return false;
        }
        let has_program = !proc.tasks.is_empty();
        // A stopped process cannot run the code that closes its library.
        let closes = how == CrashKind::Clean && has_program && !proc.is_stopped();
        let id = self.kernel.emit(p, What::Crash(how), Causes::NONE, sink);
        if closes {
            self.with_actor(p, Causes::one(id), sink, |actor, cx| actor.on_shut_down(cx));
        }
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        proc.die();
        proc.dark = how == CrashKind::Power;
        let conns = self.kernel.network.open_to(p);
        self.kernel.network.abandon_all(p);
        self.kernel.programs_left -= u32::from(has_program);
        // A crash ends all stops. Clocks that were stopped stay behind.
        self.sync_clocks(p, Causes::one(id), sink);
        // The operating system of a killed process closes its connections. A machine without power,
        // or behind a cut, sends nothing.
        for conn in conns {
            let peer = self.kernel.network.other_end(conn, p);
            if how != CrashKind::Power && !self.kernel.network.is_cut(p, peer) {
                // An orderly close does not overtake the library's last messages.
                let last = self.kernel.network.last_arrival(conn, p).filter(|_| closes);
                self.kernel.send_reset(p, conn, last.unwrap_or_default(), id);
            }
        }
        self.with_actor(p, Causes::one(id), sink, |actor, cx| actor.on_crash(cx, how));
        true
    }

    /// Changes the clocks of a process, dead or alive.
    fn set_clocks(
        &mut self,
        p: ProcId,
        cause: EventId,
        sink: &mut dyn Sink<D>,
        change: impl FnOnce(&mut Clocks, Micros),
    ) -> bool {
        let now = self.kernel.now;
        let clocks = &mut self.kernel.procs[usize::from(p.0)].clocks;
        let before = *clocks;
        change(clocks, now);
        self.clocks_changed(p, before, Causes::one(cause), sink);
        true
    }

    /// Starts or stops a process's clocks to match its active stops.
    pub(super) fn sync_clocks(&mut self, p: ProcId, causes: Causes, sink: &mut dyn Sink<D>) {
        let now = self.kernel.now;
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let before = proc.clocks;
        if proc.set_clocks(now) {
            self.clocks_changed(p, before, causes, sink);
        }
    }

    pub(super) fn clocks_changed(
        &mut self,
        p: ProcId,
        before: Clocks,
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) {
        self.kernel.replan_timers(p);
        self.with_actor(p, causes, sink, |actor, cx| actor.on_clock(cx, &before));
    }
}
