//! Executes the programs of a process, one instruction at a time.

use super::actor::Flow;
use super::domain::{Domain, EventId, ProcId};
use super::expr::Expr;
use super::process::{TaskNow, TaskState, TimerKey};
use super::program::{Instr, Line, Outcome, Pc, length_at};
use super::queue::Due;
use super::record::{Causes, Limit, Sink, What};
use super::rng::{Purpose, keyed};
use super::time::ClockKind;
use super::turns::{ProgramLine, Turn};
use super::world::World;

/// How many instructions a task may execute without waiting; a longer stretch ends the run.
pub const MOST_STEPS: u32 = 10_000;

impl<D: Domain> World<D> {
    /// Runs every task of `p` that is ready until all wait.
    pub(super) fn run_ready(&mut self, p: ProcId, causes: Causes, sink: &mut dyn Sink<D>) {
        loop {
            let proc = &self.kernel.procs[usize::from(p.0)];
            if proc.is_stopped() || !proc.alive {
                return;
            }
            let Some(task) = proc.ready() else { return self.leave(p, causes, sink) };
            self.run_task(p, task, causes, sink);
        }
    }

    fn run_task(&mut self, p: ProcId, task: usize, causes: Causes, sink: &mut dyn Sink<D>) {
        let tasks = self.kernel.plan.procs[usize::from(p.0)].tasks.clone();
        let lines = &tasks[task].lines;
        let now = &self.kernel.procs[usize::from(p.0)].tasks[task];
        let resumed = self.kernel.procs[usize::from(p.0)].resumed;
        let mut causes = causes.and(now.last).and(resumed);
        for _ in 0..MOST_STEPS {
            let pc = self.kernel.procs[usize::from(p.0)].tasks[task].pc;
            let Some(line) = lines.get(pc) else {
                self.end_task(p, task, causes, sink);
                return;
            };
            if self.stop_before(p, task, &line.instr, causes, sink) {
                return;
            }
            self.kernel.budget.charge(&line.instr);
            if self.kernel.budget.is_spent() {
                return self.limit(p, Limit::Budget, sink);
            }
            if let Err(error) = line.check(&self.kernel.procs[usize::from(p.0)].locals) {
                let (task, pc) = (task as u16, pc as u16);
                return self.limit(p, Limit::Arithmetic { error, task, pc }, sink);
            }
            let is_logged = self.kernel.turn_log.is_some() && self.begin_turn(p, task, pc);
            causes = self.execute(p, task, lines, causes, sink);
            if is_logged {
                self.end_turn(p, task, &line.instr);
            }
            let proc = &mut self.kernel.procs[usize::from(p.0)];
            proc.tasks[task].last = causes.iter().next();
            if proc.tasks[task].state != TaskState::Ready || !proc.alive {
                return;
            }
        }
        self.limit(p, Limit::Steps, sink);
    }

    /// Adds the instruction at `pc` to the turn log, unless nobody wrote it or it does nothing.
    #[cold]
    fn begin_turn(&mut self, client: ProcId, task: usize, pc: Pc) -> bool {
        let kernel = &mut self.kernel;
        let planned = &kernel.plan.procs[usize::from(client.0)].tasks[task];
        let (proc, line) = (&kernel.procs[usize::from(client.0)], &planned.lines[pc]);
        let jumps = match &line.instr {
            Instr::Nop | Instr::Again(_) | Instr::Repeat { .. } => return false,
            Instr::Let(..) if line.text.is_empty() => return false,
            Instr::If(expr, _) => Some(expr.eval(&proc.locals) != 0),
            Instr::OnOutcome(outcome, negated, _) => {
                Some((proc.tasks[task].outcome == *outcome) != *negated)
            }
            _ => None,
        };
        let (Some(log), Some((written_in, index))) =
            (&mut kernel.turn_log, planned.written_line(task, pc))
        else {
            return false;
        };
        // A library may store a result just after it has ended the call.
        if !log.stored.is_empty() {
            log.latest(client, task);
        }
        log.begin(Turn {
            line: ProgramLine { client, task, written_in, index },
            pc,
            at: kernel.now,
            events: EventId(kernel.next_event)..EventId(kernel.next_event),
            waiting: None,
            returned: None,
            values: Vec::new(),
            branch: jumps.zip(line.jumps_if).map(|(jumps, is_true)| jumps == is_true),
        });
        true
    }

    /// Completes the turn of the instruction that was just executed.
    #[cold]
    fn end_turn(&mut self, client: ProcId, task: usize, instr: &Instr<D::Op>) {
        let kernel = &mut self.kernel;
        let proc = &kernel.procs[usize::from(client.0)];
        let Some(turn) = kernel.turn_log.as_mut().and_then(|log| log.latest(client, task)) else {
            return;
        };
        turn.events.end = EventId(kernel.next_event);
        if let TaskState::Waiting(waiting) = proc.tasks[task].state {
            turn.waiting = Some(waiting);
        }
        let mut log = |place| turn.values.push((place, proc.locals[place]));
        match instr {
            Instr::Let(place, _) | Instr::Random(place) => log(*place),
            Instr::If(condition, _) => condition.places(&mut log),
            _ => {}
        }
    }

    fn execute(
        &mut self,
        p: ProcId,
        task: usize,
        lines: &[Line<D::Op>],
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) -> Causes {
        let now = self.kernel.now;
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let pc = proc.tasks[task].pc;
        let mut next = pc + 1;
        let mut after = causes;
        match &lines[pc].instr {
            Instr::Nop => {}
            Instr::Work(span) => {
                let span = length_at(lines, pc, *span, &proc.locals);
                proc.tasks[task].state = TaskState::Working(span, now);
                after = Causes::one(self.kernel.emit(p, What::Work(span), causes, sink));
                self.kernel.plan_work(p, task, span);
            }
            Instr::Sleep(span) => {
                let span = length_at(lines, pc, *span, &proc.locals);
                let until = proc.clocks.mono.read(now).plus(span);
                proc.tasks[task].state = TaskState::Sleeping(until);
                after = Causes::one(self.kernel.emit(p, What::Sleep(span), causes, sink));
                let key = TimerKey::Task(task as u16);
                self.kernel.set_timer(p, ClockKind::Mono, until, key, after);
            }
            Instr::Let(place, Expr::WallClock) => {
                proc.locals[*place] =
                    proc.clocks.get(ClockKind::Wall).read(now).0.div_euclid(1_000);
            }
            Instr::Let(place, expr) => proc.locals[*place] = expr.eval(&proc.locals),
            Instr::Goto(to) => next = *to,
            Instr::Again(to) => {
                next = *to;
                proc.tasks[task].again = true;
            }
            Instr::OnOutcome(outcome, negated, to) => {
                if (proc.tasks[task].outcome == *outcome) != *negated {
                    next = *to;
                }
            }
            Instr::If(expr, to) => {
                if expr.eval(&proc.locals) != 0 {
                    next = *to;
                }
            }
            Instr::Repeat { counter, times, end } => {
                // Entering a loop from outside resets its counter, regardless of how the task last
                // left it.
                let is_again = std::mem::take(&mut proc.tasks[task].again);
                let count = if is_again { proc.counters[*counter] } else { 0 };
                let goes_on = *times == u32::MAX || count < *times;
                proc.counters[*counter] = if goes_on { count.saturating_add(1) } else { 0 };
                next = if goes_on { next } else { end + 1 };
            }
            Instr::Break { counter, end } => {
                proc.counters[*counter] = 0;
                next = end + 1;
            }
            // A task that stops another one goes on.
            Instr::Stop(which) => self.end_task(p, which.unwrap_or(task), causes, sink),
            Instr::Spawn(which) => after = self.spawn(p, *which, causes, sink),
            Instr::Random(place) => {
                proc.locals[*place] = fresh_value(self.kernel.plan.seed, p, proc.draws);
                proc.draws += 1;
            }
            Instr::Given(_) => proc.tasks[task].outcome = Outcome::Ok,
            Instr::Call(op) => after = self.call(p, task, op, causes, sink),
        }
        self.kernel.procs[usize::from(p.0)].tasks[task].pc = next;
        after
    }

    fn call(
        &mut self,
        p: ProcId,
        task: usize,
        op: &D::Op,
        causes: Causes,
        sink: &mut dyn Sink<D>,
    ) -> Causes {
        let mut flow = Flow::Done(Outcome::Ok);
        let causes = self.with_actor(p, causes, sink, |actor, cx| {
            flow = actor.on_call(cx, task, op);
            if let Flow::Done(outcome) = flow {
                cx.log_return(task, outcome);
            }
        });
        let now = &mut self.kernel.procs[usize::from(p.0)].tasks[task];
        match flow {
            Flow::Done(outcome) => now.outcome = outcome,
            Flow::Declared => {}
            // The call itself has stopped the program.
            Flow::Wait(_) if now.state == TaskState::Ended => {}
            Flow::Wait(waiting) => now.state = TaskState::Waiting(waiting),
        }
        causes
    }

    /// Starts a task at its first line. It runs once the current task waits.
    fn spawn(&mut self, p: ProcId, task: usize, causes: Causes, sink: &mut dyn Sink<D>) -> Causes {
        let id = self.kernel.emit(p, What::Handle(task), causes, sink);
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        if proc.tasks[task].state != TaskState::Idle {
            self.actors[usize::from(p.0)].on_respawn(task);
        }
        let paused_until = proc.tasks[task].paused_until;
        proc.end(task);
        let now = &mut proc.tasks[task];
        (now.state, now.pc, now.outcome) = (TaskState::Ready, 0, Outcome::Ok);
        (now.last, now.counted, now.paused_until) = (Some(id), false, paused_until);
        Causes::one(id)
    }

    /// Ends a task. Ending the main task also ends the process.
    fn end_task(&mut self, p: ProcId, task: usize, causes: Causes, sink: &mut dyn Sink<D>) {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        // A process that has stopped its own program lives on in its handlers.
        let lives_on = task == 0 && proc.stopping && !proc.exited;
        if proc.tasks[task].state == TaskState::Ended && !lives_on {
            return;
        }
        proc.end(task);
        let deferred = proc.deferred.iter().any(|k| k.0 == task);
        let id = self.kernel.emit(p, What::End(task), causes, sink);
        if deferred {
            let now = self.kernel.now;
            self.kernel.schedule(now, Due::ResumeTask(p.0, task as u16));
        }
        if task == 0 {
            self.exit(p, id, sink);
        }
    }

    /// Exits the process. None of its tasks or timers runs again.
    fn exit(&mut self, p: ProcId, id: EventId, sink: &mut dyn Sink<D>) {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        for other in 1..proc.tasks.len() {
            proc.end(other);
        }
        proc.exited = true;
        proc.inbox.clear();
        proc.deferred.clear();
        proc.clear_timers();
        self.kernel.programs_left -= 1;
        self.with_actor(p, Causes::one(id), sink, |actor, cx| actor.on_exit(cx));
    }

    /// A process that stopped its own program ends with its last handler.
    fn leave(&mut self, p: ProcId, causes: Causes, sink: &mut dyn Sink<D>) {
        let proc = &self.kernel.procs[usize::from(p.0)];
        let idle = |t: &TaskNow| matches!(t.state, TaskState::Idle | TaskState::Ended);
        if proc.stopping && !proc.exited && proc.tasks.iter().all(idle) {
            let id = self.kernel.emit(p, What::End(0), causes, sink);
            self.exit(p, id, sink);
        }
    }
}

/// A value of `random()`. It has no useful order, and no other draw of any process equals it.
fn fresh_value(seed: u64, p: ProcId, draw: u64) -> i64 {
    // The stride is coprime to the number of slots, so a round of draws takes each slot once.
    const SLOTS: u64 = 1_400;
    const STRIDE: u64 = 867;
    const PROCESSES: u64 = 64;
    let first = keyed(seed, Purpose::LockValue, p.0.into(), u64::MAX) % SLOTS;
    let slot = (first + draw * STRIDE) % SLOTS + draw / SLOTS * SLOTS;
    (10_000 + slot * PROCESSES + u64::from(p.0)).cast_signed()
}
