//! Client state: beliefs about locks, local deadlines and request numbers.

use super::sections::{OperationKind, Work};
use crate::judge::{
    BeliefEnd, CellId, Grant, LockId, Mode, Operation, SectionEnd, Testimony, Token,
};
use crate::sim::{ClockKind, Cx, Local, Micros, Outcome, TimerId};
use crate::systems::{Locks, Settings};

/// A client's belief that it holds one lock.
#[derive(Clone, Copy, Debug)]
pub(super) struct Held {
    pub(super) token: Option<Token>,
    /// The client's own deadline for the grant, on its configured clock.
    pub(super) deadline: Option<Local>,
    /// The timer that ends the belief at the deadline, if the client sets one.
    timer: Option<TimerId>,
    /// The belief that the program's `locked` line will begin. Until then, only the library has it.
    pending: Option<Grant>,
    mode: Mode,
    /// The task that acquired the lock.
    task: usize,
}

/// Client state: beliefs, sections and request numbers. The client shares it with its lock library.
#[derive(Clone, Default, Debug)]
pub struct ClientState {
    pub(super) held: Vec<(LockId, Held)>,
    /// The latest grant and token of each lock. They outlive the belief, because a careless client
    /// keeps using them.
    pub(super) last: Vec<(LockId, Grant, Option<Token>)>,
    /// The locks and sections of the client's tasks.
    pub(super) work: Work,
    /// The tasks that are in `acquire as LOCAL`, each with that local.
    pub(super) token_locals: Vec<(usize, usize)>,
    /// The locks that the program holds only from its `locked` line on.
    pub(super) declared: Vec<LockId>,
    requests: u64,
    life: u32,
    /// The client's reaction to a lost lock.
    pub(super) failure: OnLoss,
    /// The settings for the client's own deadline.
    own: OwnDeadline,
}

/// The settings for a client's own deadline.
#[derive(Clone, Copy, Debug)]
pub(super) struct OwnDeadline {
    /// The clock that measures the deadline.
    pub(super) clock: ClockKind,
    /// The safety margin between the deadline and the lease's expiry.
    margin: Micros,
    /// Whether a timer ends the belief.
    timer: bool,
}

impl Default for OwnDeadline {
    fn default() -> OwnDeadline {
        OwnDeadline { clock: ClockKind::Mono, margin: Micros::ZERO, timer: false }
    }
}

/// A client's reaction when it learns that a lock is lost.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum OnLoss {
    /// The program continues.
    #[default]
    CarryOn,
    /// The program ends.
    Stop,
    /// The program ends, and a handler undoes its work.
    StopAndUndo,
}

impl ClientState {
    pub(super) fn new(settings: &Settings) -> ClientState {
        let mut state = ClientState::default();
        state.configure(settings);
        state
    }

    /// Applies new settings. Existing deadlines do not change.
    pub(super) fn configure(&mut self, settings: &Settings) {
        self.failure = match settings.choice("renew.failure") {
            "stop" => OnLoss::Stop,
            "stop-and-undo" => OnLoss::StopAndUndo,
            _ => OnLoss::CarryOn,
        };
        self.own = OwnDeadline {
            clock: settings.clock_kind("client.clock"),
            margin: settings.duration("client.margin"),
            timer: settings.choice("deadline.rule") == "timer",
        };
    }

    /// The clock that the client reads for its own deadlines.
    pub(super) fn clock(&self) -> ClockKind {
        self.own.clock
    }

    /// The key of the timer that ends the belief in a lock. Request timers have smaller keys.
    const fn deadline_key(lock: LockId) -> u64 {
        1 << 63 | lock.0 as u64
    }

    /// Sets a held lock's deadline, minus the margin. Starts a timer if configured.
    pub(super) fn set_deadline(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        deadline: Option<Local>,
    ) {
        let (own, early) = (self.own, i64::try_from(self.own.margin.0).unwrap_or(i64::MAX));
        let deadline = deadline.map(|d| Local(d.0.saturating_sub(early)));
        let Some((_, held)) = self.held.iter_mut().find(|h| h.0 == lock) else { return };
        held.deadline = deadline;
        if let Some(timer) = held.timer.take() {
            cx.cancel(timer);
        }
        if let (true, Some(deadline)) = (own.timer, deadline) {
            held.timer = Some(cx.timer(own.clock, deadline, ClientState::deadline_key(lock)));
        }
    }

    /// Handles a timer. Returns true if it was a deadline timer.
    pub(super) fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) -> bool {
        let own = self.held.iter().find(|h| ClientState::deadline_key(h.0) == key).map(|h| h.0);
        if let Some(lock) = own {
            self.doubt(cx, lock, BeliefEnd::Deadline);
        }
        key >> 63 == 1
    }

    /// Whether the client may still act as holder by its own clock.
    pub(super) fn in_time(&self, cx: &Cx<'_, Locks>, lock: LockId) -> bool {
        let now = cx.clock(self.own.clock);
        self.believes(lock) && self.deadline(lock).is_none_or(|deadline| now < deadline)
    }

    pub(super) fn deadline(&self, lock: LockId) -> Option<Local> {
        self.held.iter().find(|h| h.0 == lock)?.1.deadline
    }

    /// A number for a new request; also the key of its timer.
    pub fn request(&mut self) -> u64 {
        self.requests += 1;
        self.requests
    }

    /// The number of the latest request.
    pub fn last_request(&self) -> u64 {
        self.requests
    }

    /// The key of a lock library's timer for a request.
    pub const fn key(request: u64) -> u64 {
        request << 1
    }

    /// The incarnation of the process. Servers treat each incarnation as a different client.
    pub fn life(&self) -> u32 {
        self.life
    }

    /// Whether the client believes that it holds the lock.
    pub fn believes(&self, lock: LockId) -> bool {
        self.held.iter().any(|h| h.0 == lock)
    }

    /// Whether the client believes that it holds the lock, and a different task acquired it.
    pub(crate) fn is_held_by_other_task(&self, task: usize, lock: LockId) -> bool {
        self.held.iter().any(|(of, held)| *of == lock && held.task != task)
    }

    /// The holder has given its lock a new value, which its writes carry from now on.
    pub(crate) fn change_token(&mut self, lock: LockId, token: Option<Token>) {
        if let Some((_, held)) = self.held.iter_mut().find(|(of, _)| *of == lock) {
            held.token = token;
            self.last.iter_mut().filter(|last| last.0 == lock).for_each(|last| last.2 = token);
        }
    }

    /// The latest grant of a lock that the client consumed.
    pub fn last_grant(&self, lock: LockId) -> Option<Grant> {
        self.last.iter().find(|l| l.0 == lock).map(|l| l.1)
    }

    /// The outcome that a program sees after its release was executed. Libraries report failure if
    /// the client had no lock to release (redis-py raises a `LockError`). They do so even if the
    /// request removed another client's lock.
    pub fn released(&self, lock: LockId) -> Outcome {
        if self.last_grant(lock).is_some() { Outcome::Ok } else { Outcome::Refused }
    }

    /// A task consumes a grant: the client's belief begins.
    pub(super) fn believe(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        (task, lock): (usize, LockId),
        mode: Mode,
        grant: Grant,
        token: Option<Token>,
        deadline: Option<Local>,
    ) {
        let again = self.believes(lock) && self.last_grant(lock) == Some(grant);
        let is_pending = self.declares(lock) && !self.acts_as_holder(lock);
        let pending = is_pending.then_some(grant);
        self.let_go(cx, lock);
        self.held.push((lock, Held { token, deadline: None, timer: None, pending, mode, task }));
        self.set_deadline(cx, lock, deadline);
        self.last.retain(|l| l.0 != lock);
        self.last.push((lock, grant, token));
        self.hand_token(cx, task, lock);
        if !again && !is_pending {
            cx.note(Testimony::Believe(lock, grant, mode));
        }
    }

    /// Sets the local of a task that is in `acquire as LOCAL`.
    pub(super) fn hand_token(&self, cx: &mut Cx<'_, Locks>, task: usize, lock: LockId) {
        let token = self.held.iter().find(|h| h.0 == lock).and_then(|h| h.1.token);
        if let Some((_, place)) = self.token_locals.iter().find(|own| own.0 == task) {
            cx.set_local(*place, token.map_or(0, |token| token.0));
        }
    }

    /// Whether the program has a `locked` line for this lock.
    pub(crate) fn declares(&self, lock: LockId) -> bool {
        self.declared.contains(&lock)
    }

    /// Whether the client believes in a lock, and its program has passed any `locked` line for it.
    pub(super) fn acts_as_holder(&self, lock: LockId) -> bool {
        self.acting_mode(lock).is_some()
    }

    /// The mode in which the client acts as the holder, if it does.
    pub(super) fn acting_mode(&self, lock: LockId) -> Option<Mode> {
        self.held.iter().find(|h| h.0 == lock && h.1.pending.is_none()).map(|h| h.1.mode)
    }

    /// The program has reached its `locked` line. Without `shared`, the grant's mode applies.
    pub(super) fn begin_acting(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId, declared: Mode) {
        let Some((_, held)) = self.held.iter_mut().find(|h| h.0 == lock) else { return };
        let Some(grant) = held.pending.take() else { return };
        if declared == Mode::Shared {
            held.mode = declared;
        }
        cx.note(Testimony::Believe(lock, grant, held.mode));
    }

    /// Forgets a held lock and cancels its deadline timer.
    fn let_go(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) {
        for timer in self.held.iter().filter(|h| h.0 == lock).filter_map(|h| h.1.timer) {
            cx.cancel(timer);
        }
        self.held.retain(|h| h.0 != lock);
    }

    /// Ends the client's belief in a lock. A section ends with the belief in its last lock.
    pub(super) fn doubt(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId, why: BeliefEnd) {
        let has_acted = self.acts_as_holder(lock);
        self.let_go(cx, lock);
        if !has_acted {
            return;
        }
        cx.note(Testimony::Doubt(lock, why));
        let lost = why.is_loss();
        let undo = lost && self.failure == OnLoss::StopAndUndo;
        let undo = undo && cx.notify("undo");
        self.work.unlocked(cx, lock, section_end(why), undo);
        if lost {
            cx.notify("lost");
            if self.failure != OnLoss::CarryOn {
                cx.stop_program();
            }
        }
    }

    /// Handles a refused renewal. If the program ignores the refusal, the client still counts as
    /// believing.
    pub(super) fn not_renewed(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) {
        let heeded = self.failure != OnLoss::CarryOn || cx.reacts_to("lost");
        self.doubt(cx, lock, if heeded { BeliefEnd::Refused } else { BeliefEnd::Ignored });
    }

    /// The client gives up a lock, or its place in the lock's queue.
    pub(super) fn give_up(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) {
        if self.believes(lock) {
            self.doubt(cx, lock, BeliefEnd::GivenUp);
        } else {
            cx.note(Testimony::Doubt(lock, BeliefEnd::GivenUp));
        }
    }

    pub(super) fn operation(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        (cell, lock): (CellId, LockId),
        kind: OperationKind,
    ) -> Operation {
        let last = self.last.iter().find(|l| l.0 == lock);
        let (grant, token) = last.map_or((None, None), |l| (Some(l.1), l.2));
        let section = self.work.section(cx, task, kind);
        Operation { section, cell, lock, grant, token, claims: false, fenced: false }
    }

    pub(super) fn forget(&mut self) {
        let (life, requests) = (self.life + 1, self.requests);
        let (failure, own, mut work) = (self.failure, self.own, std::mem::take(&mut self.work));
        work.forget();
        let declared = std::mem::take(&mut self.declared);
        *self =
            ClientState { declared, work, life, requests, failure, own, ..ClientState::default() };
    }
}

fn section_end(why: BeliefEnd) -> SectionEnd {
    match why {
        BeliefEnd::Released => SectionEnd::Released,
        BeliefEnd::Refused
        | BeliefEnd::Notice
        | BeliefEnd::Disconnected
        | BeliefEnd::Ignored
        | BeliefEnd::Deadline
        | BeliefEnd::GivenUp => SectionEnd::Dropped,
        BeliefEnd::Exited => SectionEnd::Exited,
        BeliefEnd::Crashed => SectionEnd::Crashed,
    }
}
