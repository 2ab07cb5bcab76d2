//! Control of a world from outside. Conformance tests advance time and inject faults. Searches
//! inspect the event queue, log executed instructions and reschedule the end of a pause or a delay.

use std::collections::BinaryHeap;
use std::rc::Rc;

use super::domain::{Domain, Halt, MsgId, ProcId};
use super::kernel::{Execution, Kernel};
use super::plan::{Fault, MessageFault, Plan};
use super::queue::{Due, Entry};
use super::record::{Discard, Sink};
use super::time::Micros;
use super::turns::Turn;
use super::world::World;

/// A pending entry of the event queue.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pending {
    /// When the entry is due.
    pub at: Micros,
    /// The process that handles the entry. `None` for a fault, which may affect several.
    pub whom: Option<ProcId>,
    /// The entry's kind, and its number among the process's entries of that kind.
    pub what: (u32, u32),
    /// The message that arrives.
    pub message: Option<MsgId>,
}

impl<D: Domain> World<D> {
    /// Handles everything due up to `at`, then advances the time to `at`.
    pub fn run_until(&mut self, at: Micros, sink: &mut dyn Sink<D>) {
        while !self.kernel.over && self.next_due().is_some_and(|due| due.at <= at) {
            self.step(sink);
        }
        self.kernel.now = self.kernel.now.max(at.min(self.kernel.plan.until));
    }

    /// Injects a fault now. Returns false if the fault does not apply. Only planned faults get a
    /// call of `end_fault`, so a cut lasts until it is healed.
    pub fn strike(&mut self, fault: &Fault<D>, sink: &mut dyn Sink<D>) -> bool {
        self.apply_fault(fault, None, 0, sink)
    }

    /// Resumes a stopped process now.
    pub fn let_go(&mut self, p: ProcId, sink: &mut dyn Sink<D>) {
        let now = self.kernel.now;
        for place in &mut self.kernel.procs[usize::from(p.0)].halts {
            *place = place.map(|until| until.min(now));
        }
        self.halts_over(p, sink);
    }

    /// The next queue entry. It may be a cancelled entry that has no effect.
    pub fn next_due(&self) -> Option<Pending> {
        let Entry { at, due, .. } = self.kernel.queue.heap.peek()?;
        Some(self.kernel.pending(*at, *due))
    }

    /// All queue entries, in order.
    pub fn all_due(&self) -> Vec<Pending> {
        let mut queue = self.kernel.queue.heap.clone();
        let next = || queue.pop().map(|Entry { at, due, .. }| self.kernel.pending(at, due));
        std::iter::from_fn(next).collect()
    }

    /// Keeps cancelled entries in the queue until they are due, so that two runs' queues compare.
    pub fn keep_cancelled(&mut self) {
        self.kernel.queue.tidy_at = usize::MAX;
    }

    /// Runs to the end with turn logging on, and returns all clients' turns in execution order.
    pub(crate) fn replay_turns(mut self) -> Vec<Turn> {
        self.kernel.turn_log = Some(Box::default());
        self.run(&mut Discard);
        self.kernel.turn_log.map(|log| log.turns).unwrap_or_default()
    }

    /// Starts logging the instructions that main tasks execute, in this world and its clones.
    pub fn log_executions(&mut self) {
        self.kernel.executions = Some(Vec::new());
    }

    /// The logged instructions, in order.
    pub fn executions(&self) -> &[Execution] {
        self.kernel.executions.as_deref().unwrap_or_default()
    }

    /// Reschedules a paused process to resume at `at`, which must not be in the past.
    ///
    /// The result is the same as if the pause had had that duration from the start. The resume
    /// keeps its position in creation order.
    #[must_use]
    pub fn resuming_at(mut self, p: ProcId, at: Micros) -> World<D> {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let until = proc.halts[Halt::Pause as usize].replace(at);
        let mut due = std::mem::take(&mut self.kernel.queue.heap).into_vec();
        // A stop of another kind that ends at the same time has its own entry.
        let own = due.iter_mut().filter(|d| Some(d.at) == until && d.due == Due::Resume(p.0));
        if let Some(entry) = own.max_by_key(|d| d.created) {
            entry.at = at;
        }
        self.kernel.queue.heap = BinaryHeap::from(due);
        self
    }

    /// Handles the next queue entry if it is due before `at`.
    pub fn step_before(&mut self, at: Micros, sink: &mut dyn Sink<D>) -> bool {
        self.kernel.tidy_queue();
        self.kernel.queue.heap.peek().is_some_and(|next| next.at < at) && self.step(sink)
    }

    /// Goes on under a plan that has further edits, none of them in the past. An edit that names an
    /// instruction needs [`World::log_executions`] from the start, which counts them.
    pub fn replan(&mut self, plan: Plan<D>) {
        let kernel = &mut self.kernel;
        for (index, (at, ..)) in plan.faults.iter().enumerate().skip(kernel.plan.faults.len()) {
            kernel.queue.push_fault(*at, index as u32);
            kernel.faults_left += 1;
        }
        kernel.used.resize(plan.edits.len(), None);
        kernel.plan = Rc::new(plan);
    }

    /// Goes on as if this edit had always delayed its message by the shorter `span`. `None` if the
    /// message is not on its way, waits behind another one, or would be due within a latency.
    /// The plan keeps the old span, so this works once for an edit.
    pub fn with_shorter_delay(mut self, edit: usize, span: Micros) -> Option<World<D>> {
        let kernel = &mut self.kernel;
        let &(from, to, _, MessageFault::Delay(old), _) =
            kernel.plan.message_faults.iter().find(|fault| fault.4 == edit)?
        else {
            return None;
        };
        // A reset that is on its way takes at most this long by itself.
        let soon = kernel.now.plus(kernel.network.latency(from, to));
        let times = kernel.network.hasten(kernel.used[edit]?, old.since(span), soon)?;
        let &(last, last_at) = times.last()?;
        let conn = kernel.network.get(last)?.conn;
        let mut due = std::mem::take(&mut kernel.queue.heap).into_vec();
        let was_last_at = due.iter().find(|entry| entry.due == Due::Arrive(last))?.at;
        for entry in &mut due {
            entry.at = match entry.due {
                Due::Arrive(slot) if let Some(new) = times.iter().find(|new| new.0 == slot) => {
                    new.1
                }
                // An orderly close follows the last message.
                Due::Reset(peer, of, _) if (peer, of, entry.at) == (to.0, conn, was_last_at) => {
                    last_at
                }
                _ => entry.at,
            };
        }
        kernel.queue.heap = BinaryHeap::from(due);
        Some(self)
    }

    /// When the timers of a process will fire.
    pub fn timers_of(&self, p: ProcId) -> impl Iterator<Item = Micros> {
        let is_own = move |due| matches!(due, Due::Timer(of, ..) if of == p.0);
        let entries = self.kernel.queue.heap.iter();
        entries.filter(move |e| is_own(e.due) && self.kernel.is_live(e.due)).map(|e| e.at)
    }
}

impl<D: Domain> Kernel<D> {
    fn pending(&self, at: Micros, due: Due) -> Pending {
        let mut message = None;
        let (whom, what) = match due {
            Due::Start(p) => (Some(p), (0, 0)),
            Due::Arrive(slot) => {
                let arriving = self.network.get(slot);
                message = arriving.map(|m| m.id);
                (arriving.map(|m| m.to.0), (1, 0))
            }
            Due::Timer(p, slot, generation) => (Some(p), (2 + slot, generation)),
            // Timer slot numbers are small. The remaining kinds count down from `u32::MAX`.
            Due::Work(p, task, generation) => {
                (Some(p), (u32::MAX - u32::from(task) - 8, generation))
            }
            Due::Resume(p) => (Some(p), (u32::MAX, 0)),
            Due::ResumeTask(p, task) => (Some(p), (u32::MAX - 4, u32::from(task))),
            Due::Reset(p, ..) => (Some(p), (u32::MAX - 1, 0)),
            Due::Fault(index) => (None, (u32::MAX - 2, index)),
            Due::FaultEnd(index) => (None, (u32::MAX - 3, index)),
            Due::Leave(p) => (Some(p), (u32::MAX - 5, 0)),
        };
        Pending { at, whom: whom.map(ProcId), what, message }
    }
}
