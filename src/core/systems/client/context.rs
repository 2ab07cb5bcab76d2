//! What a client library can do: use the simulator, begin and end beliefs, and answer the program.

use std::ops::{Deref, DerefMut};

use super::beliefs::ClientState;
use super::sections::OperationKind;
use crate::judge::{
    Ask, Attempt, BeliefEnd, Grant, LockId, Mode, Reason, Section, SectionEnd, Testimony, Token,
    TruthEnd,
};
use crate::sim::{Cx, Flow, Local, Micros, Outcome};
use crate::systems::{Locks, WorkRole};

/// The context of a client library. It dereferences to the simulator's [`Cx`].
pub struct ClientCx<'a, 'w> {
    pub(super) sim: &'a mut Cx<'w, Locks>,
    /// The client's beliefs and request numbers.
    pub state: &'a mut ClientState,
}

impl<'a, 'w> ClientCx<'a, 'w> {
    pub(super) fn new(sim: &'a mut Cx<'w, Locks>, state: &'a mut ClientState) -> Self {
        ClientCx { sim, state }
    }

    /// Reads the clock that measures the client's own deadlines.
    pub fn deadline_clock(&self) -> Local {
        self.sim.clock(self.state.clock())
    }

    /// A task consumes a grant: the client's belief and a section begin.
    pub fn believe(
        &mut self,
        (task, lock): (usize, LockId),
        mode: Mode,
        grant: Grant,
        token: Option<Token>,
        deadline: Option<Local>,
    ) {
        self.state.believe(self.sim, (task, lock), mode, grant, token, deadline);
        if self.state.acts_as_holder(lock) {
            self.state.work.locked(self.sim, task, lock);
        }
    }

    /// Carries out a line `locked`. `is_unserved` says that no lock service grants this lock.
    pub(super) fn declare_locked(
        &mut self,
        (task, lock): (usize, LockId),
        mode: Mode,
        is_unserved: bool,
    ) {
        match self.state.acting_mode(lock) {
            // An upgrade or a downgrade ends the earlier hold.
            Some(held) if is_unserved && held != mode => self.release(task, lock),
            Some(_) => return,
            None => {}
        }
        if !self.state.believes(lock) {
            let grant = match is_unserved {
                true => self.declare_grant(lock, mode),
                false => self.assume_grant(lock, mode, None),
            };
            self.state.believe(self.sim, (task, lock), mode, grant, None, None);
        }
        self.state.begin_acting(self.sim, lock, mode);
        self.state.work.locked(self.sim, task, lock);
    }

    /// The client's own word is all that the judge has about such a lock.
    fn declare_grant(&mut self, lock: LockId, mode: Mode) -> Grant {
        let grant = self.sim.note_untimed_grant(lock, self.sim.me(), mode, None);
        self.note(Testimony::Answer(lock, Ask::Acquire, Outcome::Ok));
        grant
    }

    /// Ends a successful acquire: reports the answer, begins the belief and resumes the task.
    pub fn acquired(
        &mut self,
        (task, lock): (usize, LockId),
        mode: Mode,
        grant: Grant,
        token: Option<Token>,
        deadline: Option<Local>,
    ) {
        self.note(Testimony::Answer(lock, Ask::Acquire, Outcome::Ok));
        self.believe((task, lock), mode, grant, token, deadline);
        self.finish(task, Outcome::Ok);
    }

    /// Ends the acquire of a task that was stopped meanwhile. The request has succeeded, but no
    /// code uses the lock, so no belief begins.
    pub(crate) fn granted_to_stopped_task(&mut self, lock: LockId) {
        self.note(Testimony::Answer(lock, Ask::Acquire, Outcome::Ok));
    }

    /// Ends the acquire of a task that holds the lock already. Its section continues.
    pub(crate) fn reentered(
        &mut self,
        (task, lock): (usize, LockId),
        grant: Grant,
        token: Option<Token>,
        deadline: Option<Local>,
    ) {
        self.note(Testimony::Answer(lock, Ask::Acquire, Outcome::Ok));
        self.state.believe(self.sim, (task, lock), Mode::Exclusive, grant, token, deadline);
        self.finish(task, Outcome::Ok);
    }

    /// Moves the client's belief to another of its grants. Its section continues.
    pub(crate) fn rely_on(
        &mut self,
        holder: (usize, LockId),
        mode: Mode,
        grant: Grant,
        token: Option<Token>,
    ) {
        self.state.believe(self.sim, holder, mode, grant, token, None);
    }

    /// Gives the held lock's token to an acquire that begins no new belief.
    pub(crate) fn hand_token(&mut self, task: usize, lock: LockId) {
        self.state.hand_token(self.sim, task, lock);
    }

    /// Records a grant that the client assumes but the service never gave it. The grant promises
    /// nothing and is no double grant: the client's own rule was wrong.
    pub fn assume_grant(&mut self, lock: LockId, mode: Mode, token: Option<Token>) -> Grant {
        let (term, expires) = (Some(Micros::ZERO), Some(self.now()));
        let (client, asked, woken) = (self.me(), true, false);
        let grant = Testimony::Grant { lock, client, mode, token, term, expires, asked, woken };
        let grant = Grant(self.note(grant));
        self.note(Testimony::Free(grant, TruthEnd::Forgotten));
        grant
    }

    /// Moves the client's own deadline after an accepted renewal.
    pub fn extend(&mut self, lock: LockId, deadline: Option<Local>) {
        self.state.set_deadline(self.sim, lock, deadline);
    }

    /// Ends the client's belief in a lock.
    pub fn doubt(&mut self, lock: LockId, why: BeliefEnd) {
        self.state.doubt(self.sim, lock, why);
    }

    /// A task gives a lock back, so the client's belief ends.
    pub(crate) fn release(&mut self, task: usize, lock: LockId) {
        self.state.work.releases(self.sim, task);
        self.doubt(lock, BeliefEnd::Released);
    }

    /// A task gives back a lock that another task has taken since. That task keeps its hold.
    pub(crate) fn leave_earlier_hold(&mut self, task: usize, lock: LockId) {
        self.state.work.leaves(self.sim, task, lock);
    }

    /// Ends a task's section. Its next operation begins another under the same grants.
    pub fn end_section(&mut self, task: usize) {
        self.state.work.end(self.sim, task, SectionEnd::StartedOver);
    }

    /// Begins a task's next section under the same grants.
    pub(crate) fn begin_section(&mut self, task: usize) -> Section {
        self.state.work.begin(self.sim, task)
    }

    /// The section in which a task reads a table now.
    pub(crate) fn reading_section(&mut self, task: usize, role: &WorkRole) -> Section {
        self.section_of_statement(task, role, OperationKind::Select)
    }

    /// Numbers a write to a table or a queue. A retry has the same line and the same `content`.
    pub(crate) fn attempt(&mut self, task: usize, role: &WorkRole, content: i64) -> Attempt {
        let section = self.section_of_statement(task, role, OperationKind::Write);
        let (site, then) = ((task, self.sim.pc(task)), role.then.with(self.sim.locals()));
        let number = self.state.work.number(section, site, None, content, then);
        let WorkRole { writes: target, later, is_checked, retry, .. } = *role;
        Attempt { section, number, target, then, later, is_checked, retry }
    }

    /// A statement on a lock's table is no work. It gets the number 0, which no section has.
    fn section_of_statement(
        &mut self,
        task: usize,
        role: &WorkRole,
        kind: OperationKind,
    ) -> Section {
        if role.is_on_lock {
            return Section { client: self.me(), number: 0, task: task as u16 };
        }
        self.state.work.section_of_line(self.sim, task, kind)
    }

    /// That write got no answer.
    pub(crate) fn unanswered(&mut self, attempt: Attempt) {
        self.state.work.expect_retry(attempt.section, attempt.number);
    }

    /// Begins a section that continues through grants and repeated reads.
    pub fn begin_transaction(&mut self, task: usize) {
        self.state.work.begin_transaction(self.sim, task);
    }

    /// Ends a task's section. The same task releases the locks that end with it.
    pub fn end_transaction(&mut self, task: usize, why: SectionEnd) {
        self.state.work.releases(self.sim, task);
        self.state.work.end(self.sim, task, why);
    }

    /// What `release` does before it asks the library, for a word that does the same.
    pub(crate) fn begin_release(&mut self, task: usize) {
        self.state.work.releases(self.sim, task);
    }

    /// What `abort` does, for a system that has its own.
    pub(crate) fn abandon_section(&mut self, task: usize) {
        self.state.work.end(self.sim, task, SectionEnd::Aborted);
    }

    /// Ends a call: reports its outcome and resumes the task.
    pub fn answer(&mut self, task: usize, lock: LockId, ask: Ask, outcome: Outcome) {
        self.note(Testimony::Answer(lock, ask, outcome));
        self.finish(task, outcome);
    }

    /// Ends a call and the belief, because the service says that the client is not the holder.
    pub fn refused(&mut self, task: usize, lock: LockId, ask: Ask) {
        self.note(Testimony::Answer(lock, ask, Outcome::Refused));
        match ask {
            Ask::Renew => self.state.not_renewed(self.sim, lock),
            _ => self.doubt(lock, BeliefEnd::Refused),
        }
        self.finish(task, Outcome::Refused);
    }

    /// Ends an acquire that ran out of time. `how` is the last attempt's outcome. The program sees
    /// a timeout.
    pub fn too_late(&mut self, task: usize, lock: LockId, how: Outcome) {
        self.note(Testimony::Answer(lock, Ask::Acquire, how));
        self.finish(task, Outcome::Timeout);
    }

    /// Ends a call that the library itself refuses, without sending anything.
    pub fn refuse_locally(&mut self, lock: LockId, ask: Ask, why: Reason) -> Flow {
        self.sim.note(Testimony::Refuse(lock, self.sim.me(), ask, why));
        Flow::Done(Outcome::Refused)
    }
}

impl<'w> Deref for ClientCx<'_, 'w> {
    type Target = Cx<'w, Locks>;

    fn deref(&self) -> &Self::Target {
        self.sim
    }
}

impl DerefMut for ClientCx<'_, '_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.sim
    }
}

/// The starting point of a client's own deadline.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum DeadlineStart {
    #[default]
    FromSend,
    FromReceipt,
    Never,
}

impl DeadlineStart {
    /// Reads a setting's value: `send`, `receipt` or `none`.
    pub fn of(word: &str) -> DeadlineStart {
        match word {
            "receipt" => DeadlineStart::FromReceipt,
            "none" => DeadlineStart::Never,
            _ => DeadlineStart::FromSend,
        }
    }

    /// The deadline of a grant that the client requested at `sent` and receives now.
    pub fn deadline(self, cx: &ClientCx, sent: Local, ttl: Micros) -> Option<Local> {
        match self {
            DeadlineStart::FromSend => Some(sent.plus(ttl)),
            DeadlineStart::FromReceipt => Some(cx.deadline_clock().plus(ttl)),
            DeadlineStart::Never => None,
        }
    }
}
