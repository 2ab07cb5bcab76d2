//! The actor interface: the trait that servers and client libraries implement, and their context
//! for calling the kernel. `network.rs` and `timers.rs` add the calls for their subjects.

use std::fmt::Debug;

use super::budget::Stored;
use super::domain::{ConnId, CrashKind, Domain, EventId, MsgId, ProcId};
use super::insides::Insides;
use super::kernel::Kernel;
use super::process::{TaskState, Waiting};
use super::program::{Instr, Line, Outcome, Pc, Trigger};
use super::queue::Due;
use super::record::{Causes, Sink, What};
use super::rng::{Purpose, keyed};
use super::time::{ClockKind, Clocks, Local, Micros};
use super::turns::Return;

/// Whether a call is over at once or waits.
#[derive(Clone, PartialEq, Debug)]
pub enum Flow {
    /// The program goes on in the same instant.
    Done(Outcome),
    /// It does so with the outcome of the call before.
    Declared,
    /// The task waits until [`Cx::finish`].
    Wait(Waiting),
}

/// Prints no actor state. A `Debug` in each actor's vtable would add dead code to the web build.
impl<D: Domain> Debug for dyn Actor<D> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Actor")
    }
}

/// The code that a process runs: a server, or the library behind a client's program.
pub trait Actor<D: Domain> {
    /// A copy for a keyframe or a fork.
    fn boxed(&self) -> Box<dyn Actor<D>>;
    /// The process starts, for the first time or again.
    fn on_start(&mut self, _cx: &mut Cx<'_, D>) {}
    /// Handles a message.
    fn on_message(&mut self, cx: &mut Cx<'_, D>, from: ProcId, conn: ConnId, body: &D::Body);
    /// Handles an external message. No process sent it, so none expects a reply.
    fn on_outside(&mut self, _cx: &mut Cx<'_, D>, _body: &D::Body) {}
    /// Whether an external message applies to the actor's current state. If not, the message is
    /// never delivered and its edit counts as unused.
    fn heeds(&self, _body: &D::Body, _now: Micros, _clocks: &Clocks) -> bool {
        true
    }
    /// Handles one of this actor's timers. The call comes late if the process was paused.
    fn on_timer(&mut self, _cx: &mut Cx<'_, D>, _key: u64) {}
    /// Executes a domain instruction for a task.
    fn on_call(&mut self, _cx: &mut Cx<'_, D>, _task: usize, _op: &D::Op) -> Flow {
        Flow::Done(Outcome::Ok)
    }
    /// Reports that the clocks changed from `before`: a step, a new rate, or a sleep that began or
    /// ended. This hook is not process code, and runs even if the process is stopped or dead. Any
    /// deadlines noted here are facts about the clocks.
    fn on_clock(&mut self, _cx: &mut Cx<'_, D>, _before: &Clocks) {}
    /// The task that waits for this message. The message is deferred while that task is paused.
    fn task_of(&self, _body: &D::Body) -> Option<usize> {
        None
    }
    /// The task that waits for this timer. The timer is deferred while that task is paused.
    fn task_of_timer(&self, _key: u64) -> Option<usize> {
        None
    }
    /// Handles a closed connection. Requests on it, or on an older connection to the peer, get no
    /// reply. A process that was stopped may already have sent requests on a newer connection.
    /// Those may still get replies.
    fn on_closed(&mut self, _cx: &mut Cx<'_, D>, _peer: ProcId, _conn: ConnId) {}
    /// A running process with a program is shut down, and can still send. [`Actor::on_crash`]
    /// follows at once.
    fn on_shut_down(&mut self, _cx: &mut Cx<'_, D>) {}
    /// Handles a crash. The actor must drop its volatile state.
    fn on_crash(&mut self, cx: &mut Cx<'_, D>, how: CrashKind);
    /// The process's main program ended.
    fn on_exit(&mut self, _cx: &mut Cx<'_, D>) {}
    /// A task starts anew. Replies to its earlier calls must not complete its new ones.
    fn on_respawn(&mut self, _task: usize) {}
    /// Settings changed.
    fn on_settings(&mut self, _settings: &D::Settings) {}
    /// Whether the run must continue because this actor holds something that will expire.
    fn busy(&self) -> bool {
        false
    }
    /// The state that the actor exposes at this time.
    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<D::Fact> {
        Vec::new()
    }
    /// What the cluster draws of the actor besides its facts.
    fn insides(&self, _now: Micros, _clocks: &Clocks) -> Insides {
        Insides::default()
    }
}

impl<D: Domain> Clone for Box<dyn Actor<D>> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

/// An actor's access to the kernel during a callback. All of the actor's effects go through this
/// context.
pub struct Cx<'a, D: Domain> {
    pub(super) kernel: &'a mut Kernel<D>,
    pub(super) sink: &'a mut dyn Sink<D>,
    pub(super) me: ProcId,
    pub(super) causes: Causes,
    pub(super) handling: Option<MsgId>,
    /// The first event of this callback since it last ended a call.
    pub(super) first: EventId,
}

impl<D: Domain> Cx<'_, D> {
    /// This process.
    pub fn me(&self) -> ProcId {
        self.me
    }

    /// The true time, which may differ from all of the process's clocks. Use it only for notes
    /// about clocks, never for decisions.
    pub fn now(&self) -> Micros {
        self.kernel.now
    }

    /// Whether this process is stopped. A stopped process emits notes only when its clocks change.
    pub fn is_stopped(&self) -> bool {
        self.kernel.procs[usize::from(self.me.0)].is_stopped()
    }

    /// Reads one of this process's clocks.
    pub fn clock(&self, kind: ClockKind) -> Local {
        self.kernel.procs[usize::from(self.me.0)].clocks.get(kind).read(self.kernel.now)
    }

    /// The true time at which one of this process's clocks reached a past reading. A process uses
    /// it to report late after a pause.
    pub fn passed(&self, kind: ClockKind, reading: Local) -> Micros {
        self.kernel.procs[usize::from(self.me.0)].clocks.get(kind).passed(reading)
    }

    /// The true time at which one of this process's clocks will reach `reading`, if the clock does
    /// not change. `None` if the clock is stopped short of it.
    pub fn when(&self, kind: ClockKind, reading: Local) -> Option<Micros> {
        let now = self.kernel.now;
        self.kernel.procs[usize::from(self.me.0)].clocks.get(kind).when(now, reading)
    }

    /// Whether a task still waits for a reply. A terminated task does not.
    pub fn waits(&self, task: usize) -> bool {
        let tasks = &self.kernel.procs[usize::from(self.me.0)].tasks;
        tasks.get(task).is_some_and(|t| matches!(t.state, TaskState::Waiting(_)))
    }

    /// Runs `act` as if a task were not running, so that `act` cannot complete the task's call.
    pub(crate) fn without_task(&mut self, task: usize, act: &mut dyn FnMut(&mut Self)) {
        let me = usize::from(self.me.0);
        let state =
            std::mem::replace(&mut self.kernel.procs[me].tasks[task].state, TaskState::Idle);
        act(self);
        let now = &mut self.kernel.procs[me].tasks[task].state;
        if *now == TaskState::Idle {
            *now = state;
        }
    }

    /// Charges the budget of typed programs for work that grows with the data.
    pub(crate) fn charge_scan(&mut self, units: u64) {
        self.kernel.budget.charge_scan(units);
    }

    /// Charges the budget of a file for work that grows with the data.
    pub(crate) fn charge_file_scan(&mut self, units: u64) {
        self.kernel.budget.charge_file_scan(self.me, units);
    }

    /// Says how much this server stores after a client's request. Too much ends the run after this step.
    pub(crate) fn count_stored(&mut self, client: ProcId, stored: Stored, count: usize) {
        self.kernel.budget.count_stored(client, stored, count);
    }

    /// Charges the run's budget as for so many further calls.
    pub(crate) fn charge_calls(&mut self, calls: u64) {
        self.kernel.budget.charge_calls(calls);
    }

    /// Records a note. The note becomes the cause of the following events.
    pub fn note(&mut self, note: D::Note) -> EventId {
        let id = self.kernel.emit(self.me, What::Note(note), self.causes, self.sink);
        self.causes = Causes::one(id);
        id
    }

    /// The id that the next event will get.
    pub(crate) fn next_event(&self) -> EventId {
        EventId(self.kernel.next_event)
    }

    /// The message that is being handled.
    pub fn handling(&self) -> Option<MsgId> {
        self.handling
    }

    /// Completes a task's pending call. The task continues when this handler returns.
    pub fn finish(&mut self, task: usize, outcome: Outcome) {
        let now = &mut self.kernel.procs[usize::from(self.me.0)].tasks[task];
        if matches!(now.state, TaskState::Waiting(_)) {
            now.state = TaskState::Ready;
            now.outcome = outcome;
            self.log_return(task, outcome);
        }
    }

    pub(super) fn log_return(&mut self, task: usize, outcome: Outcome) {
        let (at, next) = (self.kernel.now, self.next_event());
        if let Some(turn) = self.kernel.turn_log.as_mut().and_then(|log| log.latest(self.me, task))
        {
            let events = std::mem::replace(&mut self.first, next)..next;
            turn.returned = Some(Return { at, events, outcome, reply: self.handling });
        }
    }

    /// Ends the main program and every task that is no handler. The process ends with its
    /// last handler, or at once where none is running.
    pub fn stop_program(&mut self) {
        let tasks = self.kernel.plan.procs[usize::from(self.me.0)].tasks.clone();
        let proc = &mut self.kernel.procs[usize::from(self.me.0)];
        proc.stopping = !proc.exited;
        for (index, task) in tasks.iter().enumerate() {
            if !task.trigger.is_notice() && proc.tasks[index].state != TaskState::Ended {
                proc.end(index);
            }
        }
        // Release the messages and timers that were deferred for paused tasks.
        let deferred: Vec<usize> = proc.deferred.iter().map(|k| k.0).collect();
        for task in deferred {
            let at = self.kernel.now;
            self.kernel.schedule(at, Due::ResumeTask(self.me.0, task as u16));
        }
    }

    /// Starts the handlers for a notice, except those already running. Returns whether the notice
    /// has any handler.
    pub fn notify(&mut self, notice: &str) -> bool {
        let mut any = false;
        let tasks = self.kernel.plan.procs[usize::from(self.me.0)].tasks.clone();
        for (index, task) in tasks.iter().enumerate() {
            let waits = matches!(&task.trigger, Trigger::Notice(name) if name == notice);
            let now = &mut self.kernel.procs[usize::from(self.me.0)].tasks[index];
            any |= waits;
            if waits && matches!(now.state, TaskState::Idle | TaskState::Ended) {
                now.state = TaskState::Ready;
                now.pc = 0;
                let id = self.kernel.emit(self.me, What::Handle(index), self.causes, self.sink);
                self.causes = Causes::one(id);
            }
        }
        any
    }

    /// Shuts this process down cleanly after this handler returns.
    pub fn leave(&mut self) {
        let now = self.kernel.now;
        self.kernel.schedule(now, Due::Leave(self.me.0));
    }

    /// Whether the process's programs react to a failure. They do if they have a handler for
    /// `notice`, or if a waiting task tests its outcome next.
    pub fn reacts_to(&self, notice: &str) -> bool {
        let proc = &self.kernel.procs[usize::from(self.me.0)];
        let tasks = &self.kernel.plan.procs[usize::from(self.me.0)].tasks;
        tasks.iter().zip(&proc.tasks).any(|(task, now)| {
            let waits = matches!(now.state, TaskState::Waiting(_));
            let next = task.lines.get(now.pc).map(|line| &line.instr);
            matches!(&task.trigger, Trigger::Notice(name) if name == notice)
                || waits && matches!(next, Some(Instr::OnOutcome(..)))
        })
    }

    /// Whether a task of this process is a handler: a notice starts it.
    pub fn is_handler(&self, task: usize) -> bool {
        let tasks = &self.kernel.plan.procs[usize::from(self.me.0)].tasks;
        tasks.get(task).is_some_and(|t| t.trigger.is_notice())
    }

    /// The line that a task of this process is executing.
    pub fn pc(&self, task: usize) -> Pc {
        self.kernel.procs[usize::from(self.me.0)].tasks[task].pc
    }

    /// A task's program.
    pub fn lines(&self, task: usize) -> &[Line<D::Op>] {
        &self.kernel.plan.procs[usize::from(self.me.0)].tasks[task].lines
    }

    /// The locals of this process.
    pub fn locals(&self) -> &[i64] {
        &self.kernel.procs[usize::from(self.me.0)].locals
    }

    /// Sets a local of this process.
    pub fn set_local(&mut self, place: usize, value: i64) {
        self.kernel.procs[usize::from(self.me.0)].locals[place] = value;
        if let Some(log) = &mut self.kernel.turn_log {
            log.stored.push((place, value));
        }
    }

    /// The state of the observer that sees all processes. Like [`Cx::now`], it is only for notes.
    /// No process may base a decision on it.
    pub fn observers(&mut self) -> &mut D::Observers {
        &mut self.kernel.observers
    }

    /// A random number for this process: the same key gives the same number in every run.
    pub fn random(&self, purpose: Purpose, ordinal: u64) -> u64 {
        keyed(self.kernel.plan.seed, purpose, u64::from(self.me.0), ordinal)
    }
}
