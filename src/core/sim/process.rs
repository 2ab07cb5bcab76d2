//! The state of a simulated process: tasks, timers, inbox and clocks.

use std::collections::VecDeque;

use super::domain::{ConnId, Domain, EventId, Halt, MsgId, ProcId, TimerId};
use super::plan::ProcPlan;
use super::program::{Outcome, Pc};
use super::record::Causes;
use super::time::{ClockKind, Clocks, Local, Micros};

/// The reply that a blocked instruction waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Waiting {
    /// The instruction's verb.
    pub verb: &'static str,
    /// The process that must reply.
    pub on: ProcId,
    /// The timeout deadline, on the process's monotonic clock.
    pub until: Option<Local>,
}

/// The execution state of a task.
#[derive(Clone, PartialEq, Default, Debug)]
pub enum TaskState {
    /// Not started: a handler, or the process has not begun.
    #[default]
    Idle,
    /// Will execute its next line as soon as the process runs.
    Ready,
    /// Uses the processor. The fields are the remaining work and the time when it was measured.
    Working(Micros, Micros),
    /// Waits for a timer.
    Sleeping(Local),
    /// Waits for an answer.
    Waiting(Waiting),
    /// Finished, terminated, or crashed with its process.
    Ended,
}

impl TaskState {
    /// Whether the task is in an instruction that takes time.
    pub(super) fn waits(&self) -> bool {
        matches!(self, TaskState::Working(..) | TaskState::Sleeping(_) | TaskState::Waiting(_))
    }
}

#[derive(Clone, Default, Debug)]
pub(super) struct TaskNow {
    pub(super) state: TaskState,
    pub(super) pc: Pc,
    pub(super) outcome: Outcome,
    pub(super) last: Option<EventId>,
    /// Invalidates queue entries from an earlier state of this task.
    pub(super) generation: u32,
    /// The coming instruction was counted, for `pause before`.
    pub(super) counted: bool,
    /// The task jumped back from a loop's end, so the loop keeps its count.
    pub(super) again: bool,
    /// Until when this task alone is paused.
    pub(super) paused_until: Option<Micros>,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum TimerKey {
    Actor(u64),
    Task(u16),
}

#[derive(Clone, Debug)]
pub(super) struct TimerSlot {
    pub(super) clock: ClockKind,
    pub(super) deadline: Local,
    pub(super) key: TimerKey,
    pub(super) causes: Causes,
    /// Which use of the slot this is; a [`TimerId`] names one.
    pub(super) generation: u32,
    /// Identifies the valid queue entry for this slot. A clock change creates a new entry.
    pub(super) planned: u32,
    pub(super) live: bool,
}

/// A message or timer that is deferred until a paused task resumes.
#[derive(Clone, Debug)]
pub(super) enum Deferred<B> {
    Entry(InboxEntry<B>),
    Timer(TimerId),
}

/// An inbox entry, with the event of its arrival.
#[derive(Clone, Debug)]
pub(super) enum InboxEntry<B> {
    Message { id: MsgId, from: ProcId, conn: ConnId, body: B, arrived: EventId },
    Reset { peer: ProcId, conn: ConnId, arrived: EventId },
    Outside { body: B, arrived: EventId },
}

#[derive(Clone, Debug)]
pub(super) struct Process<B> {
    pub(super) alive: bool,
    /// The process is dead and its machine has no power, so it cannot refuse connections.
    pub(super) dark: bool,
    /// The current incarnation has started.
    pub(super) started: bool,
    /// The main program has ended.
    pub(super) exited: bool,
    /// The process stopped its own program and exits after its last handler.
    pub(super) stopping: bool,
    pub(super) life: u32,
    /// Until when each kind of stop lasts, in the order of [`Halt::ALL`].
    pub(super) halts: [Option<Micros>; 3],
    pub(super) resumed: Option<EventId>,
    pub(super) clocks: Clocks,
    pub(super) tasks: Vec<TaskNow>,
    pub(super) locals: Vec<i64>,
    pub(super) counters: Vec<u32>,
    /// How many values `random()` has given, in all lives.
    pub(super) draws: u64,
    pub(super) timers: Vec<TimerSlot>,
    pub(super) free_timers: Vec<u32>,
    pub(super) inbox: VecDeque<InboxEntry<B>>,
    pub(super) late: Vec<TimerId>,
    /// Deferred messages and timers in arrival order, each with its paused task.
    pub(super) deferred: Vec<(usize, Deferred<B>)>,
    /// How often each task executed each verb. Counted only if an edit or a search needs it.
    pub(super) executed: Vec<(usize, &'static str, u32)>,
}

impl<B> Process<B> {
    pub(super) fn new<D: Domain>(plan: &ProcPlan<D>) -> Process<B> {
        Process {
            alive: true,
            dark: false,
            started: false,
            exited: false,
            stopping: false,
            life: 0,
            halts: [None; 3],
            resumed: None,
            clocks: plan.clocks,
            tasks: vec![TaskNow::default(); plan.tasks.len()],
            locals: vec![0; plan.locals],
            counters: vec![0; plan.counters],
            draws: 0,
            timers: Vec::new(),
            free_timers: Vec::new(),
            inbox: VecDeque::new(),
            late: Vec::new(),
            deferred: Vec::new(),
            executed: Vec::new(),
        }
    }

    /// Whether the process is stopped.
    pub(super) fn is_stopped(&self) -> bool {
        self.halts.iter().any(Option::is_some)
    }

    /// The most severe active stop, and when the process resumes.
    pub(super) fn halt(&self) -> Option<(Halt, Micros)> {
        let until = self.halts.iter().flatten().max()?;
        let most = Halt::ALL.into_iter().rev().find(|how| self.halts[*how as usize].is_some());
        most.map(|how| (how, *until))
    }

    /// Starts or stops each clock to match the active stops. Returns true if any clock changed.
    pub(super) fn set_clocks(&mut self, now: Micros) -> bool {
        let before = self.clocks;
        let is_stopped = |kind| {
            Halt::ALL.into_iter().any(|how| self.halts[how as usize].is_some() && how.stops(kind))
        };
        self.clocks.wall.stop(now, is_stopped(ClockKind::Wall));
        self.clocks.mono.stop(now, is_stopped(ClockKind::Mono));
        self.clocks.boot.stop(now, is_stopped(ClockKind::Boot));
        self.clocks != before
    }

    /// The first task that can execute a line.
    pub(super) fn ready(&self) -> Option<usize> {
        self.tasks.iter().position(|t| t.state == TaskState::Ready && t.paused_until.is_none())
    }

    /// Takes a task's deferred messages and timers, each in order.
    pub(super) fn take_deferred(&mut self, task: usize) -> (Vec<InboxEntry<B>>, Vec<TimerId>) {
        let (mut entries, mut timers) = (Vec::new(), Vec::new());
        for (of, deferred) in std::mem::take(&mut self.deferred) {
            match deferred {
                deferred if of != task => self.deferred.push((of, deferred)),
                Deferred::Entry(entry) => entries.push(entry),
                Deferred::Timer(timer) => timers.push(timer),
            }
        }
        (entries, timers)
    }

    pub(super) fn end(&mut self, task: usize) {
        self.tasks[task].state = TaskState::Ended;
        self.tasks[task].paused_until = None;
        self.tasks[task].generation += 1;
        for slot in 0..self.timers.len() {
            if self.timers[slot].live
                && matches!(self.timers[slot].key, TimerKey::Task(t) if usize::from(t) == task)
            {
                self.free_timer(slot as u32);
            }
        }
    }

    pub(super) fn free_timer(&mut self, slot: u32) {
        let timer = &mut self.timers[slot as usize];
        if timer.live {
            timer.live = false;
            timer.generation += 1;
            timer.planned += 1;
            self.free_timers.push(slot);
        }
    }

    pub(super) fn clear_timers(&mut self) {
        for slot in 0..self.timers.len() {
            self.free_timer(slot as u32);
        }
        self.late.clear();
        self.deferred.retain(|k| matches!(k.1, Deferred::Entry(_)));
    }

    pub(super) fn die(&mut self) {
        self.alive = false;
        self.life += 1;
        self.halts = [None; 3];
        self.resumed = None;
        self.inbox.clear();
        self.deferred.clear();
        self.clear_timers();
        for task in 0..self.tasks.len() {
            self.end(task);
        }
    }

    pub(super) fn revive<D: Domain>(&mut self, plan: &ProcPlan<D>) {
        (self.alive, self.dark) = (true, false);
        (self.started, self.stopping) = (false, false);
        self.locals = vec![0; plan.locals];
        self.counters = vec![0; plan.counters];
        for task in &mut self.tasks {
            task.state = TaskState::Idle;
            task.pc = 0;
            task.outcome = Outcome::Ok;
            task.last = None;
        }
    }
}
