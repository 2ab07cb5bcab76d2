//! The actor interface: the trait that servers and client libraries implement, and their context
//! for calling the kernel.

use std::fmt::Debug;

use super::kernel::{Due, Kernel};
use super::network::{ConnId, Departure, InFlight, MessageFault};
use super::process::{TaskState, TimerKey};
use super::program::{Instr, Outcome, Pc, Trigger};
use super::record::{Causes, EventId, MessageInfo, MsgId, Sink, What};
use super::rng::{Purpose, keyed, up_to};
use super::time::{ClockKind, Clocks, Local, Micros};

/// A process of a scenario: the index of its lane.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ProcId(pub u16);

/// The types that the simulated systems plug into the simulator.
pub trait Domain: Sized + 'static {
    /// A statement that an actor records as an event.
    type Note: Clone + PartialEq + Debug;
    /// The payload of a message.
    type Body: Clone + Debug;
    /// A program instruction other than control flow.
    type Op: Clone + Debug;
    /// A piece of state that an actor exposes for display.
    type Fact: Clone + PartialEq + Debug;
    /// The configurable settings.
    type Settings: Clone + Debug;
    /// The state of an observer that sees all processes. Actors use it only for their notes.
    type Commons: Clone + Default + Debug;

    /// The word that names an operation: `write` for `write balance = 90`.
    fn verb(op: &Self::Op) -> &'static str;
}

/// How a process crashes, which decides the data that it loses.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum CrashKind {
    /// The process is killed; the operating system's cache survives.
    Kill,
    /// The machine loses power; only what was synced survives.
    Power,
    /// An orderly shut-down: everything written is synced first.
    Clean,
}

/// How a process is temporarily stopped. A stopped process executes nothing, and arriving messages
/// wait in its inbox. Other processes cannot tell the kinds apart.
///
/// Overlapping stops of one kind merge. Stops of different kinds are independent, and the process
/// resumes when the last one ends. A clock stays stopped while any active stop affects it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Halt {
    /// All clocks run on: garbage collection, `SIGSTOP`, a starved processor.
    Pause,
    /// The host sleeps: the monotonic clock stands still, wall and boot time run on.
    Suspend,
    /// A virtual machine is stopped: all its clocks stand still, and stay behind from then on.
    Freeze,
}

impl Halt {
    /// All kinds, from the mildest.
    pub const ALL: [Halt; 3] = [Halt::Pause, Halt::Suspend, Halt::Freeze];

    /// The kind's name.
    pub const fn word(self) -> &'static str {
        match self {
            Halt::Pause => "pause",
            Halt::Suspend => "suspend",
            Halt::Freeze => "freeze",
        }
    }

    /// Whether this kind of stop also stops the given clock.
    pub const fn stops(self, clock: ClockKind) -> bool {
        match self {
            Halt::Pause => false,
            Halt::Suspend => matches!(clock, ClockKind::Mono),
            Halt::Freeze => true,
        }
    }
}

/// Disk state in two layers: the operating system's cache and durable storage.
///
/// Actor state outside a `Disk` is volatile.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Disk<T> {
    cached: T,
    durable: T,
}

impl<T: Clone> Disk<T> {
    /// A disk that holds `value` durably.
    pub fn new(value: T) -> Disk<T> {
        Disk { cached: value.clone(), durable: value }
    }

    /// The current value, including unsynced writes.
    pub fn read(&self) -> &T {
        &self.cached
    }

    /// Gives write access to the cached value. A power loss discards unsynced changes.
    pub fn write(&mut self) -> &mut T {
        &mut self.cached
    }

    /// Makes everything written durable (`fsync`).
    pub fn sync(&mut self) {
        self.durable.clone_from(&self.cached);
    }

    /// Keeps only the data that survives this kind of crash.
    pub fn crash(&mut self, how: CrashKind) {
        match how {
            CrashKind::Kill => {}
            CrashKind::Power => self.cached.clone_from(&self.durable),
            CrashKind::Clean => self.sync(),
        }
    }
}

/// Whether a call is over at once or waits.
#[derive(Clone, PartialEq, Debug)]
pub enum Flow {
    /// The program goes on in the same instant.
    Done(Outcome),
    /// The task waits until [`Cx::finish`].
    Wait(Waiting),
}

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
    /// Handles a crash. The actor must drop its volatile state.
    fn on_crash(&mut self, cx: &mut Cx<'_, D>, how: CrashKind);
    /// The process's main program ended.
    fn on_exit(&mut self, _cx: &mut Cx<'_, D>) {}
    /// Settings changed.
    fn on_settings(&mut self, settings: &D::Settings);
    /// Whether the run must continue because this actor holds something that will expire.
    fn busy(&self) -> bool {
        false
    }
    /// The state that the actor exposes at this time.
    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<D::Fact>;
}

impl<D: Domain> Clone for Box<dyn Actor<D>> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

/// A handle to a timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerId {
    pub(super) slot: u32,
    pub(super) generation: u32,
}

/// An actor's access to the kernel during a callback. All of the actor's effects go through this
/// context.
pub struct Cx<'a, D: Domain> {
    pub(super) core: &'a mut Kernel<D>,
    pub(super) sink: &'a mut dyn Sink<D>,
    pub(super) me: ProcId,
    pub(super) causes: Causes,
    pub(super) handling: Option<MsgId>,
}

impl<D: Domain> Cx<'_, D> {
    /// This process.
    pub fn me(&self) -> ProcId {
        self.me
    }

    /// The true time, which may differ from all of the process's clocks. Use it only for notes
    /// about clocks, never for decisions.
    pub fn now(&self) -> Micros {
        self.core.now
    }

    /// Whether this process is stopped. A stopped process emits notes only when its clocks change.
    pub fn is_still(&self) -> bool {
        self.core.procs[usize::from(self.me.0)].is_still()
    }

    /// Reads one of this process's clocks.
    pub fn clock(&self, kind: ClockKind) -> Local {
        self.core.procs[usize::from(self.me.0)].clocks.get(kind).read(self.core.now)
    }

    /// The true time at which one of this process's clocks reached a past reading. A process uses
    /// it to report late after a pause.
    pub fn passed(&self, kind: ClockKind, reading: Local) -> Micros {
        self.core.procs[usize::from(self.me.0)].clocks.get(kind).passed(reading)
    }

    /// The true time at which one of this process's clocks will reach `reading`, if the clock does
    /// not change. `None` if the clock is stopped short of it.
    pub fn when(&self, kind: ClockKind, reading: Local) -> Option<Micros> {
        let now = self.core.now;
        self.core.procs[usize::from(self.me.0)].clocks.get(kind).when(now, reading)
    }

    /// Whether a task still waits for a reply. A terminated task does not.
    pub fn waits(&self, task: usize) -> bool {
        let tasks = &self.core.procs[usize::from(self.me.0)].tasks;
        tasks.get(task).is_some_and(|t| matches!(t.state, TaskState::Waiting(_)))
    }

    /// Records a note. The note becomes the cause of the following events.
    pub fn note(&mut self, note: D::Note) -> EventId {
        let id = self.core.emit(self.me, What::Note(note), self.causes, self.sink);
        self.causes = Causes::one(id);
        id
    }

    /// The message that is being handled.
    pub fn handling(&self) -> Option<MsgId> {
        self.handling
    }

    /// Sends a request to `to`, opening a connection if needed. `note` describes the purpose of the
    /// request.
    pub fn ask(&mut self, to: ProcId, body: D::Body, note: Option<D::Note>) -> MsgId {
        let lives = [self.life(self.me), self.life(to)];
        let conn = self.core.wire.conn(self.me, to, lives);
        self.send(conn, body, note)
    }

    /// Sends on a connection that a request came on.
    pub fn send(&mut self, conn: ConnId, body: D::Body, note: Option<D::Note>) -> MsgId {
        let (from, to) = (self.me, self.core.wire.other_end(conn, self.me));
        let number = self.core.wire.count_send(from, to);
        let message =
            self.announce(conn, (from, to, number), body, None, |id| What::Send(id, note));
        let (id, sent) = (message.id, message.sent);
        self.causes = Causes::one(sent);
        let (mut lost, mut travel) = (false, self.travel(from, to, number));
        let mut copies = Vec::new();
        for (a, b, n, fault, edit) in &self.core.plan.message_faults {
            if (*a, *b, *n) == (from, to, number) {
                self.core.used[*edit].get_or_insert(sent);
                match fault {
                    MessageFault::Drop => lost = true,
                    MessageFault::Delay(span) => travel = travel.plus(*span),
                    MessageFault::Duplicate(later) => copies.push(*later),
                }
            }
        }
        for later in copies {
            let later = later.unwrap_or(self.core.wire.latency(from, to));
            // The network makes the copy, so it does not count as a send.
            let lives = [self.life(from), self.life(to)];
            let apart = self.core.wire.apart(from, to, lives);
            let (body, numbered) = (message.body.clone(), (from, to, number));
            let copy = self.announce(apart, numbered, body, Some(id), |copy| What::Copy(copy, id));
            self.depart(copy, travel.plus(later), false);
        }
        self.depart(message, travel, lost);
        id
    }

    /// Records a message and emits its event. The message is not on its stream yet.
    fn announce(
        &mut self,
        conn: ConnId,
        (from, to, number): (ProcId, ProcId, u32),
        body: D::Body,
        copy_of: Option<MsgId>,
        what: impl FnOnce(MsgId) -> What<D::Note>,
    ) -> InFlight<D::Body> {
        let id = MsgId(self.core.next_message);
        self.core.next_message += 1;
        let sent = EventId(self.core.next_event);
        let (delivered, lost, shown) = (None, None, body.clone());
        self.sink.message(MessageInfo {
            from,
            to,
            conn,
            number,
            body: shown,
            sent,
            delivered,
            lost,
            copy_of,
        });
        self.core.emit(from, what(id), self.causes, self.sink);
        InFlight { id, from, to, conn, body, sent, due: false }
    }

    /// Puts a message on its stream, unless it is lost there.
    fn depart(&mut self, message: InFlight<D::Body>, travel: Micros, lost: bool) {
        let (id, from, sent) = (message.id, message.from, message.sent);
        match self.core.wire.depart(message, self.core.now, travel, lost) {
            Departure::Due(slot, at) => self.core.schedule(at, Due::Arrive(slot)),
            Departure::Lost => {
                self.core.emit(from, What::Lose(id), Causes::one(sent), self.sink);
            }
        }
    }

    fn travel(&self, from: ProcId, to: ProcId, number: u32) -> Micros {
        let least = self.core.wire.latency(from, to);
        let jitter = self.core.plan.jitter;
        if jitter == Micros::ZERO {
            return least;
        }
        let owner = u64::from(from.0) << 16 | u64::from(to.0);
        let draw = keyed(self.core.plan.seed, Purpose::Jitter, owner, u64::from(number));
        least.plus(Micros(up_to(draw, jitter.0)))
    }

    fn life(&self, p: ProcId) -> u32 {
        self.core.procs[usize::from(p.0)].life
    }

    /// Abandons the connection to `peer`. The next request opens a new one.
    pub fn abandon(&mut self, peer: ProcId) {
        self.core.wire.abandon(self.me, peer);
    }

    /// The connection to `peer` on which this process sends now.
    pub fn connection(&self, peer: ProcId) -> Option<ConnId> {
        self.core.wire.current(self.me, peer)
    }

    /// Abandons `conn` if it is still the current connection to `peer`.
    pub fn hang_up(&mut self, peer: ProcId, conn: Option<ConnId>) {
        if conn.is_some() && self.connection(peer) == conn {
            self.abandon(peer);
        }
    }

    /// Sets a timer on one of this process's clocks; `key` comes back in [`Actor::on_timer`].
    pub fn timer(&mut self, clock: ClockKind, deadline: Local, key: u64) -> TimerId {
        self.core.set_timer(self.me, clock, deadline, TimerKey::Actor(key), self.causes)
    }

    /// Cancels a timer. Does nothing if the timer has already fired.
    pub fn cancel(&mut self, id: TimerId) {
        let proc = &mut self.core.procs[usize::from(self.me.0)];
        if proc.timers[id.slot as usize].generation == id.generation {
            proc.free_timer(id.slot);
        }
    }

    /// Completes a task's pending call. The task continues when this handler returns.
    pub fn finish(&mut self, task: usize, outcome: Outcome) {
        let now = &mut self.core.procs[usize::from(self.me.0)].tasks[task];
        if matches!(now.state, TaskState::Waiting(_)) {
            now.state = TaskState::Ready;
            now.outcome = outcome;
        }
    }

    /// Ends the main program and every task that began with the process. The process ends with its
    /// last handler, or at once where none is running.
    pub fn stop_program(&mut self) {
        let tasks = self.core.plan.procs[usize::from(self.me.0)].tasks.clone();
        let proc = &mut self.core.procs[usize::from(self.me.0)];
        proc.stopping = !proc.exited;
        for (index, task) in tasks.iter().enumerate() {
            if task.trigger == Trigger::Start && proc.tasks[index].state != TaskState::Ended {
                proc.end(index);
            }
        }
        // Release the messages and timers that were deferred for paused tasks.
        let kept: Vec<usize> = proc.kept.iter().map(|k| k.0).collect();
        for task in kept {
            let at = self.core.now;
            self.core.schedule(at, Due::ResumeTask(self.me.0, task as u16));
        }
    }

    /// Starts the handlers for a notice, except those already running. Returns whether the notice
    /// has any handler.
    pub fn notify(&mut self, notice: &str) -> bool {
        let mut any = false;
        let tasks = self.core.plan.procs[usize::from(self.me.0)].tasks.clone();
        for (index, task) in tasks.iter().enumerate() {
            let waits = matches!(&task.trigger, Trigger::Notice(name) if name == notice);
            let now = &mut self.core.procs[usize::from(self.me.0)].tasks[index];
            any |= waits;
            if waits && matches!(now.state, TaskState::Idle | TaskState::Ended) {
                now.state = TaskState::Ready;
                now.pc = 0;
                let id = self.core.emit(self.me, What::Handle(index), self.causes, self.sink);
                self.causes = Causes::one(id);
            }
        }
        any
    }

    /// Shuts this process down cleanly after this handler returns.
    pub fn leave(&mut self) {
        let now = self.core.now;
        self.core.schedule(now, Due::Leave(self.me.0));
    }

    /// Whether the process's programs react to a failure. They do if they have a handler for
    /// `notice`, or if a waiting task tests its outcome next.
    pub fn takes_notice(&self, notice: &str) -> bool {
        let proc = &self.core.procs[usize::from(self.me.0)];
        let tasks = &self.core.plan.procs[usize::from(self.me.0)].tasks;
        tasks.iter().zip(&proc.tasks).any(|(task, now)| {
            let waits = matches!(now.state, TaskState::Waiting(_));
            let next = task.lines.get(now.pc).map(|line| &line.instr);
            matches!(&task.trigger, Trigger::Notice(name) if name == notice)
                || waits && matches!(next, Some(Instr::OnOutcome(..)))
        })
    }

    /// Whether a task of this process is a handler: a notice starts it.
    pub fn is_handler(&self, task: usize) -> bool {
        let tasks = &self.core.plan.procs[usize::from(self.me.0)].tasks;
        tasks.get(task).is_some_and(|t| t.trigger != Trigger::Start)
    }

    /// The line that a task of this process is executing.
    pub fn pc(&self, task: usize) -> Pc {
        self.core.procs[usize::from(self.me.0)].tasks[task].pc
    }

    /// The locals of this process.
    pub fn locals(&self) -> &[i64] {
        &self.core.procs[usize::from(self.me.0)].locals
    }

    /// Sets a local of this process.
    pub fn set_local(&mut self, place: usize, value: i64) {
        self.core.procs[usize::from(self.me.0)].locals[place] = value;
    }

    /// The state of the observer that sees all processes. Like [`Cx::now`], it is only for notes.
    /// No process may base a decision on it.
    pub fn commons(&mut self) -> &mut D::Commons {
        &mut self.core.commons
    }

    /// A random number for this process: the same key gives the same number in every run.
    pub fn random(&self, purpose: Purpose, ordinal: u64) -> u64 {
        keyed(self.core.plan.seed, purpose, u64::from(self.me.0), ordinal)
    }
}
