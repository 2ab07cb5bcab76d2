//! The interface that a system's client library implements.

use super::cell_calls::CellAccess;
use super::context::ClientCx;
use super::operations::LockStep;
use crate::judge::{Grant, LockId, Mode, Token};
use crate::sim::insides::LibraryTimer;
use crate::sim::{ClockKind, Clocks, ConnId, Flow, Local, Micros, Outcome, ProcId};
use crate::systems::{Body, Fact, OwnOp, Settings};

/// A program's call to the library.
#[derive(Clone, Copy, Debug)]
pub struct LockCall {
    /// The calling task. If the library returns [`Flow::Wait`], it must finish this task later.
    pub task: usize,
    /// The lock.
    pub lock: LockId,
    /// The mode to acquire the lock in.
    pub mode: Mode,
    /// The time limit of an acquire.
    pub within: Option<Micros>,
}

impl LockCall {
    /// The end of the time limit on the monotonic clock, for a call that starts now.
    pub fn deadline(&self, cx: &ClientCx) -> Option<Local> {
        self.within.map(|span| cx.clock(ClockKind::Mono).plus(span))
    }
}

/// A system's client library, which talks to the system's servers.
///
/// The library sends requests and tells the [`ClientCx`] when a belief begins or ends.
pub trait LockClient {
    /// A copy for a keyframe or a fork.
    fn boxed(&self) -> Box<dyn LockClient>;
    /// A task asks for a lock.
    fn acquire(&mut self, _cx: &mut ClientCx, _call: LockCall) -> Flow {
        Flow::Done(Outcome::Refused)
    }
    /// A task runs a single step of acquiring a lock. Programs contain such steps only if
    /// [`crate::systems::System::stepless`] returns `None`.
    fn step(&mut self, _cx: &mut ClientCx, _call: LockCall, _step: LockStep) -> Flow {
        Flow::Done(Outcome::Refused)
    }
    /// A task renews its lock.
    fn renew(&mut self, _cx: &mut ClientCx, _call: LockCall) -> Flow {
        Flow::Done(Outcome::Refused)
    }
    /// A task releases its lock.
    fn release(&mut self, _cx: &mut ClientCx, _call: LockCall) -> Flow {
        Flow::Done(Outcome::Refused)
    }
    /// A task executes one of the system's [own words](crate::systems::System::words).
    fn call(&mut self, _cx: &mut ClientCx, _task: usize, _op: &OwnOp) -> Flow {
        Flow::Done(Outcome::Refused)
    }
    /// Before the run, the library sees each of the system's own instructions in its program.
    fn prepare(&mut self, _op: &OwnOp) {}

    /// The grant that a program's own calls have earned by its `locked` line, with its token.
    fn earned(&mut self, _cx: &mut ClientCx, _lock: LockId) -> Option<(Grant, Option<Token>)> {
        None
    }
    /// A task reads or writes a cell that the [servers keep](crate::systems::System::keeps_cells).
    fn access(&mut self, _cx: &mut ClientCx, _access: CellAccess) -> Flow {
        Flow::Done(Outcome::Rejected)
    }
    /// The process starts or restarts. A library with a persistent connection opens it here.
    fn on_start(&mut self, _cx: &mut ClientCx) {}
    /// The program has ended, or the process is shut down. The library closes here, and can read no
    /// more replies.
    fn on_exit(&mut self, _cx: &mut ClientCx) {}
    /// Handles a message from a server on the given connection.
    fn on_message(&mut self, cx: &mut ClientCx, from: (ProcId, ConnId), body: &Body);
    /// A timer whose key came from [`crate::systems::ClientState::key`].
    fn on_timer(&mut self, cx: &mut ClientCx, request: u64);
    /// A connection to a server closed. Requests on this or an older connection will get no reply.
    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId);
    /// The task that waits for a pending request.
    fn task_of(&self, _request: u64) -> Option<usize> {
        None
    }
    /// The task that a server's message will wake, if the message is not a reply.
    fn task_told(&self, _body: &Body) -> Option<usize> {
        None
    }
    /// The library's own facts at these clock readings, shown beside the client state.
    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<Fact> {
        Vec::new()
    }
    /// The timers that the client's card shows.
    fn timers(&self, _now: Micros, _clocks: &Clocks) -> Vec<LibraryTimer> {
        Vec::new()
    }
    /// The process died.
    fn on_crash(&mut self);
    /// Settings changed.
    fn on_settings(&mut self, settings: &Settings);
}

impl Clone for Box<dyn LockClient> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

impl std::fmt::Debug for dyn LockClient {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("LockClient")
    }
}
