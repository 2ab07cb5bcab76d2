//! Leads a task's `acquire` through the steps of its recipe.

use super::state::{Attempt, Awaited, EtcdClient};
use crate::judge::{Ask, BeliefEnd, Mode, OwnEvent, Testimony, Token};
use crate::sim::{ClockKind, Outcome};
use crate::systems::etcd::events::KEY_GONE;
use crate::systems::etcd::observer::LockObserver;
use crate::systems::etcd::protocol::{Error, Reply, Request};
use crate::systems::etcd::recipe::{Contender, Progress, Stage};
use crate::systems::{ClientCx, asks};

impl EtcdClient {
    fn attempt(&mut self, task: usize) -> Option<&mut Attempt> {
        self.attempts.iter_mut().find(|attempt| attempt.task == task)
    }

    pub(super) fn contending_tasks(&self) -> Vec<usize> {
        self.attempts.iter().filter(|a| a.contender.is_some()).map(|a| a.task).collect()
    }

    /// The tasks that wait for a session, and not for their next try.
    pub(super) fn sessionless_tasks(&self) -> Vec<usize> {
        let rests = |task| self.awaited.any(|awaited| *awaited == Awaited::Retry(task));
        let idle = self.attempts.iter().filter(|a| a.contender.is_none() && !rests(a.task));
        idle.map(|attempt| attempt.task).collect()
    }

    /// Sends the request of the task's current stage.
    pub(super) fn take_step(&mut self, cx: &mut ClientCx, task: usize) {
        let Some(attempt) = self.attempts.iter_mut().find(|a| a.task == task) else { return };
        let contender = match (&attempt.contender, self.session) {
            (Some(contender), _) => contender,
            (None, Some(session)) => {
                let (options, name) = (&self.options, &self.locks[usize::from(attempt.lock.0)]);
                let new = Contender::new(options.recipe, options.rechecks, name, session.lease);
                attempt.contender.insert(new)
            }
            (None, None) => return self.open_session(cx),
        };
        let ask = match contender.stage {
            Stage::Enter => Ask::Acquire,
            Stage::List => Ask::List,
            Stage::Watch(..) => Ask::Watch,
            Stage::Recheck => Ask::Find,
        };
        let is_first = ask != Ask::Acquire || !std::mem::replace(&mut attempt.has_asked, true);
        let (request, note) = (contender.request(), asks(attempt.lock, ask, is_first, None));
        let number = self.request(cx, request, note, Awaited::Step(task));
        if let Some(attempt) = self.attempt(task) {
            attempt.watch = (ask == Ask::Watch).then_some(number);
        }
    }

    pub(super) fn step_answered(&mut self, cx: &mut ClientCx, task: usize, reply: &Reply) {
        let Some(Attempt { lock, contender: Some(contender), .. }) = self.attempt(task) else {
            return;
        };
        let (lock, lease) = (*lock, contender.lease);
        match contender.hear(reply) {
            Progress::Wait => {}
            // Another task has stopped this one.
            _ if !cx.waits(task) => self.abandon(cx, task, Outcome::Closed),
            Progress::Next => {
                self.stop_step(cx, task);
                self.take_step(cx, task);
            }
            Progress::Won => self.win(cx, task),
            Progress::Failed(error) => {
                if let Some(attempt) = self.attempt(task) {
                    attempt.contender = None;
                }
                self.retry_later(cx, task);
                if error == Error::SessionExpired {
                    cx.note(Testimony::Own(OwnEvent { lock: Some(lock), ..KEY_GONE.event() }));
                    if self.session.is_some_and(|session| session.lease == lease) {
                        self.end_session(cx, BeliefEnd::Refused);
                    }
                } else if error == Error::LeaseNotFound {
                    self.lease_gone(cx, lease);
                }
            }
        }
    }

    fn win(&mut self, cx: &mut ClientCx, task: usize) {
        let Some(Attempt { lock, contender: Some(winner), last_deadline, .. }) =
            self.remove_attempt(cx, task)
        else {
            return;
        };
        let token = Some(Token(winner.revision));
        let grant = cx.observer::<LockObserver>().grant(winner.revision);
        let grant = grant.unwrap_or_else(|| cx.assume_grant(lock, Mode::Exclusive, token));
        let session = self.session.filter(|session| session.lease == winner.lease);
        self.won.retain(|(known, _)| *known != lock);
        self.won.push((lock, winner));
        let deadline = session.map_or(last_deadline, |session| session.deadline);
        cx.acquired((task, lock), Mode::Exclusive, grant, token, deadline);
    }

    /// The library returns an error, and the program tries again after `acquire.retry`.
    pub(super) fn retry_later(&mut self, cx: &mut ClientCx, task: usize) {
        self.stop_step(cx, task);
        let Some(attempt) = self.attempt(task) else { return };
        // The judge must know of a task that cannot even get a lease.
        if !std::mem::replace(&mut attempt.has_asked, true)
            && let Some(note) = asks(attempt.lock, Ask::Acquire, true, None)
        {
            cx.note(note);
        }
        let at = cx.clock(ClockKind::Mono).plus(self.options.retry);
        self.set_timer(cx, at, Awaited::Retry(task));
    }

    /// Ends the task's request and its watch.
    fn stop_step(&mut self, cx: &mut ClientCx, task: usize) {
        self.awaited.take_where(cx, |awaited| *awaited == Awaited::Step(task));
        if let Some(watch) = self.attempt(task).and_then(|attempt| attempt.watch.take()) {
            self.send(cx, Request::CancelWatch(watch), None);
        }
    }

    /// Deletes the task's key, without waiting for the reply.
    pub(super) fn withdraw(&mut self, cx: &mut ClientCx, task: usize) {
        if let Some(contender) = self.attempt(task).and_then(|attempt| attempt.contender.take()) {
            self.send(cx, contender.unlock(), None);
        }
    }

    pub(super) fn abandon(&mut self, cx: &mut ClientCx, task: usize, how: Outcome) {
        self.withdraw(cx, task);
        if let Some(attempt) = self.remove_attempt(cx, task) {
            cx.too_late(task, attempt.lock, how);
        }
    }

    fn remove_attempt(&mut self, cx: &mut ClientCx, task: usize) -> Option<Attempt> {
        self.stop_step(cx, task);
        let timers = [Awaited::Retry(task), Awaited::Limit(task)];
        self.awaited.take_where(cx, |awaited| timers.contains(awaited));
        let index = self.attempts.iter().position(|attempt| attempt.task == task)?;
        Some(self.attempts.remove(index))
    }
}
