//! The simulated world: its event loop, and read access to its state.
//!
//! Everything that will happen is an entry in one queue, ordered by time: a message's arrival, a
//! timer, or a fault. `World::step` takes the next entry, moves the time there, and handles it.

use std::rc::Rc;

use super::actor::{Actor, Cx};
use super::budget::{Budget, Overflow};
use super::connections::Network;
use super::domain::{CrashKind, Domain, EventId, Halt, ProcId, TimerId};
use super::insides::Insides;
use super::kernel::Kernel;
use super::plan::Plan;
use super::process::{Process, TaskState};
use super::program::{Pc, Trigger};
use super::queue::{Due, Entry, Queue};
use super::record::{Causes, Limit, Sink, What};
use super::time::{Clocks, Micros};

/// The maximum number of events in a run. At this limit the run ends with a limit event.
pub const MOST_EVENTS: u32 = 200_000;
/// The maximum number of events at one instant. With zero delays, processes could exchange messages
/// forever without time advancing. Fifty clients that wake together produce a few hundred events.
pub const MOST_AT_ONCE: u32 = 2_000;
/// A longer queue means that requests pile up, and each step then searches through them.
const USUAL_QUEUE: usize = 200;

/// The simulated world at one moment. Cloning it is a keyframe or a fork.
#[derive(Clone, Debug)]
pub struct World<D: Domain> {
    pub(super) kernel: Kernel<D>,
    pub(super) actors: Vec<Box<dyn Actor<D>>>,
}

impl<D: Domain> World<D> {
    /// Handles the next queue entry. Returns false when the run is over.
    pub fn step(&mut self, sink: &mut dyn Sink<D>) -> bool {
        if self.kernel.over {
            return false;
        }
        self.kernel.tidy_queue();
        let next = self.kernel.queue.heap.pop();
        let Some(Entry { at, due, .. }) = next.filter(|n| n.at <= self.kernel.plan.until) else {
            let later = next.iter().chain(&self.kernel.queue.heap);
            self.kernel.dry = !later.map(|entry| entry.due).any(|due| self.kernel.is_live(due));
            self.kernel.now = self.kernel.plan.until;
            self.kernel.over = true;
            return false;
        };
        if self.kernel.now < at {
            self.kernel.moment = self.kernel.next_event;
        }
        self.kernel.now = at;
        self.handle(due, sink);
        if let Some((node, _)) = self.kernel.budget.overflow {
            self.limit(node, Limit::Budget, sink);
        }
        if self.kernel.next_event >= MOST_EVENTS {
            self.limit(ProcId(0), Limit::Events, sink);
        }
        if self.kernel.next_event - self.kernel.moment >= MOST_AT_ONCE {
            self.limit(ProcId(0), Limit::AtOnce, sink);
        }
        let backlog = self.kernel.queue.heap.len().saturating_sub(USUAL_QUEUE);
        self.kernel.budget.charge_scan(backlog as u64 / 4);
        if self.kernel.budget.is_spent() {
            self.limit(ProcId(0), Limit::Budget, sink);
        }
        self.kernel.over |= self.quiet();
        true
    }

    /// Passes a queue entry to the code for its kind.
    fn handle(&mut self, due: Due, sink: &mut dyn Sink<D>) {
        match due {
            Due::Start(p) => self.start(ProcId(p), What::Start, sink),
            Due::Arrive(slot) => self.arrive(slot, sink),
            Due::Timer(p, slot, planned) => {
                let timer = &self.kernel.procs[usize::from(p)].timers[slot as usize];
                let generation = timer.generation;
                if timer.planned == planned {
                    self.timer(ProcId(p), TimerId { slot, generation }, sink);
                }
            }
            Due::Work(p, task, generation) => {
                let now = &mut self.kernel.procs[usize::from(p)].tasks[usize::from(task)];
                if now.generation == generation {
                    now.state = TaskState::Ready;
                    self.run_ready(ProcId(p), Causes::NONE, sink);
                }
            }
            Due::Resume(p) => self.halts_over(ProcId(p), sink),
            Due::ResumeTask(p, task) => self.resume_task(ProcId(p), usize::from(task), sink),
            Due::Reset(p, conn, lost) => {
                self.kernel.resets_left -= 1;
                self.reset(ProcId(p), conn, EventId(lost), sink);
            }
            Due::Fault(index) => {
                self.kernel.faults_left -= 1;
                let plan = self.kernel.plan.clone();
                let (_, fault, edit) = &plan.faults[index as usize];
                let first = EventId(self.kernel.next_event);
                if self.apply_fault(fault, Some(index), *edit, sink) {
                    self.kernel.used[*edit].get_or_insert(first);
                }
            }
            Due::Leave(p) => {
                self.crash(ProcId(p), CrashKind::Clean, sink);
            }
            Due::FaultEnd(index) => {
                self.kernel.faults_left -= 1;
                self.end_fault(index, sink);
            }
        }
    }

    /// Whether the world is idle: no running program, message in flight, pending fault or busy
    /// actor.
    fn quiet(&self) -> bool {
        self.kernel.programs_left == 0
            && self.kernel.network.in_flight == 0
            && self.kernel.faults_left == 0
            && self.kernel.resets_left == 0
            && self
                .kernel
                .procs
                .iter()
                .all(|p| p.inbox.is_empty() && p.deferred.is_empty() && !p.is_stopped())
            && !self.actors.iter().any(|a| a.busy())
    }

    /// The world before anything happens. `actors` has one actor for each process of the plan.
    pub fn new(plan: Rc<Plan<D>>, actors: Vec<Box<dyn Actor<D>>>) -> World<D> {
        let procs: Vec<Process<D::Body>> = plan.procs.iter().map(Process::new).collect();
        let network = Network::new(procs.len(), plan.latency.clone());
        let mut kernel = Kernel {
            now: Micros::ZERO,
            queue: Queue::new(),
            network,
            next_event: 0,
            next_message: 0,
            used: vec![None; plan.edits.len()],
            last_message_fault: Micros::ZERO,
            timed_cuts: Vec::new(),
            faults_left: plan.faults.len() as u32,
            resets_left: 0,
            programs_left: plan.procs.iter().filter(|p| !p.tasks.is_empty()).count() as u32,
            over: false,
            budget: Budget::default(),
            moment: 0,
            dry: false,
            observers: D::Observers::default(),
            executions: None,
            execution_places: Vec::new(),
            turn_log: None,
            procs,
            plan: plan.clone(),
        };
        for (index, (at, _, _)) in plan.faults.iter().enumerate() {
            kernel.queue.push_fault(*at, index as u32);
        }
        for (index, proc) in plan.procs.iter().enumerate() {
            kernel.schedule(proc.start, Due::Start(index as u16));
        }
        World { kernel, actors }
    }

    /// Chooses between the budget of typed programs and that of a file.
    pub(crate) fn with_budget(mut self, is_typed: bool) -> World<D> {
        self.kernel.budget.is_typed = is_typed;
        self
    }

    /// Runs to the end.
    pub fn run(&mut self, sink: &mut dyn Sink<D>) {
        while self.step(sink) {}
    }

    /// The current time, or the end time once the run is over.
    pub fn now(&self) -> Micros {
        self.kernel.now
    }

    /// The plan that determines the run.
    pub fn plan(&self) -> &Plan<D> {
        &self.kernel.plan
    }

    /// The time limit of the run.
    pub fn until(&self) -> Micros {
        self.kernel.plan.until
    }

    /// Whether the run is over.
    pub fn is_over(&self) -> bool {
        self.kernel.over
    }

    /// Whether the run ended because nothing was pending. Any task still waiting would wait
    /// forever.
    pub fn is_dry(&self) -> bool {
        self.kernel.dry
    }

    /// How many events happened so far.
    pub fn events(&self) -> u32 {
        self.kernel.next_event
    }

    /// What the run has cost so far: its events, and as many more as its computing is worth.
    pub fn cost(&self) -> u32 {
        self.events() + self.kernel.budget.computing_in_events()
    }

    /// What has ended the run, if it stores or scans too much.
    pub(crate) fn overflow(&self) -> Option<Overflow> {
        self.kernel.budget.overflow.map(|(_, overflow)| overflow)
    }

    /// What the observers have seen so far.
    pub(crate) fn observers(&mut self) -> &mut D::Observers {
        &mut self.kernel.observers
    }

    pub(crate) fn last_message_fault(&self) -> Micros {
        self.kernel.last_message_fault
    }

    /// The first event that each edit has caused. `None` for an edit that has not applied.
    pub fn used_edits(&self) -> &[Option<EventId>] {
        &self.kernel.used
    }

    /// What a node shows of its own machinery.
    pub fn insides(&self, proc: ProcId) -> Insides {
        let index = usize::from(proc.0);
        self.actors[index].insides(self.kernel.now, &self.kernel.procs[index].clocks)
    }

    /// The state that a process currently exposes.
    pub fn facts(&self, proc: ProcId) -> Vec<D::Fact> {
        let index = usize::from(proc.0);
        self.actors[index].facts(self.kernel.now, &self.kernel.procs[index].clocks)
    }

    /// A task's state, and its next line as an index into its text. A task that waits is in the line
    /// before that one.
    pub fn task(&self, proc: ProcId, task: usize) -> Option<(&TaskState, Pc)> {
        let (state, pc) = self.next_instruction(proc, task)?;
        let lines = &self.kernel.plan.procs[usize::from(proc.0)].tasks[task].lines;
        let line = match lines.get(pc) {
            Some(next) if !state.waits() => next.source,
            _ => lines.get(pc.wrapping_sub(1)).map_or(0, |last| last.source + 1),
        };
        Some((state, line))
    }

    /// The line that a running task executes now: the task in whose text it was written, and its index
    /// there. For a `spawn` block, that is the task around the block.
    pub fn source_line(&self, proc: ProcId, task: usize) -> Option<(usize, usize)> {
        let (state, pc) = self.next_instruction(proc, task)?;
        if matches!(state, TaskState::Idle | TaskState::Ended) {
            return None;
        }
        let own = &self.kernel.plan.procs[usize::from(proc.0)].tasks[task];
        own.written_line(task, pc.checked_sub(state.waits().into())?)
    }

    /// The written line of each of [`World::executions`], and the first event from there on.
    pub(crate) fn execution_places(&self) -> &[(usize, EventId)] {
        &self.kernel.execution_places
    }

    /// A task's state, and the index of its next instruction in the plan.
    pub fn next_instruction(&self, proc: ProcId, task: usize) -> Option<(&TaskState, Pc)> {
        let task = self.kernel.procs[usize::from(proc.0)].tasks.get(task)?;
        Some((&task.state, task.pc))
    }

    /// A process's locals, in the order of their names.
    pub fn locals(&self, proc: ProcId) -> &[i64] {
        &self.kernel.procs[usize::from(proc.0)].locals
    }

    /// The clocks of a process.
    pub fn clocks(&self, proc: ProcId) -> &Clocks {
        &self.kernel.procs[usize::from(proc.0)].clocks
    }

    /// A process's most severe active stop, and when the process resumes.
    pub fn halt(&self, proc: ProcId) -> Option<(Halt, Micros)> {
        self.kernel.procs[usize::from(proc.0)].halt()
    }

    /// Until when one task of a process is paused.
    pub fn task_paused_until(&self, proc: ProcId, task: usize) -> Option<Micros> {
        self.kernel.procs[usize::from(proc.0)].tasks.get(task)?.paused_until
    }

    /// Whether a process is dead.
    pub fn is_down(&self, proc: ProcId) -> bool {
        !self.kernel.procs[usize::from(proc.0)].alive
    }

    /// Whether a process's main program has ended without a crash. Stops and crashes no longer
    /// affect such a process.
    pub fn has_ended(&self, proc: ProcId) -> bool {
        let proc = &self.kernel.procs[usize::from(proc.0)];
        proc.alive && proc.exited
    }

    /// Whether the link from one process to another is cut.
    pub fn is_cut(&self, from: ProcId, to: ProcId) -> bool {
        self.kernel.network.is_cut(from, to)
    }

    /// The live processes whose main program is running or has yet to start.
    pub fn unfinished(&self) -> Vec<ProcId> {
        let procs = self.kernel.procs.iter().enumerate();
        let left = procs.filter(|(_, p)| !p.tasks.is_empty() && p.alive && !p.exited);
        left.map(|(index, _)| ProcId(index as u16)).collect()
    }

    /// Advances the time to `at` without handling events, to inspect a moment between two events.
    /// Do not step the world afterwards.
    pub fn look_at(&mut self, at: Micros) {
        self.kernel.now = self.kernel.now.max(at);
    }

    pub(super) fn start(&mut self, p: ProcId, what: What<D::Note>, sink: &mut dyn Sink<D>) {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        if !proc.alive || proc.is_stopped() || proc.started {
            // A process that was paused or killed before it began starts with its resume or restart.
            return;
        }
        proc.started = true;
        for (task, plan) in
            proc.tasks.iter_mut().zip(self.kernel.plan.procs[usize::from(p.0)].tasks.iter())
        {
            if plan.trigger == Trigger::Start {
                task.state = TaskState::Ready;
            }
        }
        let id = self.kernel.emit(p, what, Causes::NONE, sink);
        let causes = self.with_actor(p, Causes::one(id), sink, |actor, cx| actor.on_start(cx));
        self.run_ready(p, causes, sink);
    }

    /// Calls the actor of `p` with a context. Returns the causes for the following events.
    pub(super) fn with_actor(
        &mut self,
        p: ProcId,
        causes: Causes,
        sink: &mut dyn Sink<D>,
        act: impl FnOnce(&mut Box<dyn Actor<D>>, &mut Cx<'_, D>),
    ) -> Causes {
        let first = EventId(self.kernel.next_event);
        let mut cx = Cx { kernel: &mut self.kernel, sink, me: p, causes, handling: None, first };
        act(&mut self.actors[usize::from(p.0)], &mut cx);
        cx.causes
    }

    pub(super) fn limit(&mut self, p: ProcId, limit: Limit, sink: &mut dyn Sink<D>) {
        if !self.kernel.over {
            self.kernel.emit(p, What::Limit(limit), Causes::NONE, sink);
            self.kernel.over = true;
            for proc in &mut self.kernel.procs {
                for task in &mut proc.tasks {
                    task.state = TaskState::Ended;
                }
            }
        }
    }
}
