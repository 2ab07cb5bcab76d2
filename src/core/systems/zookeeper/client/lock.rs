//! The ZooKeeper lock client: runs the lock recipe on a session, whole or step by step.
//!
//! `acquire` creates a znode at the end of the queue and lists the queue. If its znode is first,
//! the client holds the lock. Otherwise it watches the predecessor and lists again when that znode
//! is gone. Programs can run the same steps as `enter`, `list`, `watch` and `await`.

use super::call_state::{NamedCalls, News};
use super::call_words::{AwaitAs, Call, Pick, PickOwn};
use super::options::{ClientOptions, Doubting, Naming, Watching};
use super::session::{Handle, SessionEvent};
use super::state::{LockAttempt, LockInstruction, PendingRequest, QueueEntry, RequestPurpose};
use super::words::Watch;
use crate::judge::{Ask, BeliefEnd, Grant, LockId, Mode, Reason, SessionState, Testimony, Token};
use crate::sim::{ClockKind, Clocks, ConnId, Cx, Flow, Micros, Outcome, ProcId, Waiting};
use crate::systems::zookeeper::path::Path;
use crate::systems::zookeeper::protocol::{Packet, Request};
use crate::systems::{
    Body, ClientCx, Fact, LockCall, LockClient, LockStep, Locks, OwnOp, Requests, Settings, asks,
};

/// The library of one client.
#[derive(Clone, Default, Debug)]
pub(crate) struct ZooKeeperClient {
    pub(super) handle: Handle,
    pub(super) options: ClientOptions,
    /// The parents of all locks.
    parents: Vec<Path>,
    pub(super) places: Vec<QueueEntry>,
    attempts: Vec<LockAttempt>,
    counted: u64,
    pub(super) open: Vec<(u64, PendingRequest)>,
    /// Requests that wait for a connection.
    parked: Vec<PendingRequest>,
    limits: Requests<u64>,
    pub(super) names: u64,
    /// The outcome of the latest instruction.
    ended: Option<(u64, Outcome)>,
    pub(super) me: Option<ProcId>,
    pub(super) named: NamedCalls,
    /// The program has `pick own`, so its znodes need a GUID. Other programs can rely on plain names.
    pub(super) seeks_own_znode: bool,
}

impl ZooKeeperClient {
    pub(crate) fn new(settings: &Settings, servers: &[ProcId]) -> ZooKeeperClient {
        let options = ClientOptions::of(settings);
        ZooKeeperClient {
            handle: Handle::new(servers, options),
            options,
            parents: settings.locks().iter().map(|name| Path::of_lock(name)).collect(),
            ..ZooKeeperClient::default()
        }
    }

    /// The parent of a lock's znodes.
    pub(super) fn parent(&self, lock: LockId) -> Path {
        let known = self.parents.get(usize::from(lock.0)).cloned();
        known.unwrap_or_else(|| Path::of_lock("lock"))
    }

    pub(super) fn place(&mut self, lock: LockId) -> &mut QueueEntry {
        let place = self.places.iter().position(|place| place.lock == lock);
        let place = place.unwrap_or_else(|| {
            let stem = self.parent(lock);
            self.places.push(QueueEntry {
                lock,
                mode: Mode::Exclusive,
                stem,
                znode: None,
                kept: Vec::new(),
                letters: None,
                unsure: false,
                before: None,
                first: None,
                chosen: None,
                watching: None,
                fired: false,
                parent: None,
                wants: false,
                nested: None,
            });
            self.places.len() - 1
        });
        &mut self.places[place]
    }

    /// What the client watches in a lock's queue.
    pub(super) fn watching(&mut self, lock: LockId) -> Watching {
        self.place(lock).chosen.unwrap_or(self.options.watching)
    }

    /// The znode for that watch, if the last listing has a znode to wait for.
    pub(super) fn watched(&mut self, lock: LockId) -> Option<Path> {
        let place = self.place(lock);
        let before = place.before.clone()?;
        match place.chosen {
            Some(Watching::Lowest) => place.first.clone(),
            Some(Watching::Parent) => Some(self.parent(lock)),
            _ => Some(before),
        }
    }

    pub(super) fn attempt(&self, id: u64) -> Option<LockAttempt> {
        self.attempts.iter().find(|attempt| attempt.id == id).copied()
    }

    fn set_awaits(&mut self, id: u64, awaits: bool) {
        if let Some(attempt) = self.attempts.iter_mut().find(|attempt| attempt.id == id) {
            attempt.awaits = awaits;
        }
    }

    fn begin(
        &mut self,
        cx: &mut ClientCx,
        LockCall { task, lock, within, .. }: LockCall,
        word: LockInstruction,
    ) -> LockAttempt {
        self.counted += 1;
        let id = self.counted;
        let limit = within.map(|_| cx.state.request());
        if let Some(number) = limit {
            self.limits.add(cx, number, within, id);
        }
        let attempt = LockAttempt { id, word, task, lock, limit, awaits: false };
        self.attempts.push(attempt);
        attempt
    }

    /// Completes an instruction and resumes its program.
    pub(super) fn finish(&mut self, cx: &mut Cx<'_, Locks>, id: u64, outcome: Outcome) {
        let Some(place) = self.attempts.iter().position(|attempt| attempt.id == id) else { return };
        let attempt = self.attempts.remove(place);
        if let Some(limit) = attempt.limit {
            self.limits.take(cx, limit);
        }
        self.ended = Some((id, outcome));
        cx.finish(attempt.task, outcome);
    }

    pub(super) fn waiting(
        &self,
        cx: &Cx<'_, Locks>,
        verb: &'static str,
        within: Option<Micros>,
    ) -> Flow {
        let until = within.map(|span| cx.clock(ClockKind::Mono).plus(span));
        Flow::Wait(Waiting { verb, on: self.handle.server().unwrap_or(cx.me()), until })
    }

    /// Sends a request, for an instruction or in the background.
    pub(super) fn ask(
        &mut self,
        cx: &mut ClientCx,
        open: PendingRequest,
        request: Request,
        note: Option<Testimony>,
    ) {
        let number = self.handle.ask(cx, request, note);
        self.open.push((number, open));
    }

    /// Makes an instruction wait for its watch, unless the watch has already fired.
    pub(super) fn await_it(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        let place = self.place(attempt.lock);
        if std::mem::take(&mut place.fired) {
            return self.woken(cx, attempt);
        }
        self.set_awaits(attempt.id, true);
    }

    fn woken(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        self.set_awaits(attempt.id, false);
        match attempt.word {
            LockInstruction::Acquire => self.list(cx, attempt),
            _ => self.finish(cx, attempt.id, Outcome::Ok),
        }
    }

    /// Handles the session's events.
    fn hear(&mut self, cx: &mut ClientCx, heard: Vec<SessionEvent>) {
        for heard in heard {
            match heard {
                SessionEvent::Answer(number, reply) => {
                    if let Some(open) = self.take(number) {
                        self.answered(cx, open, &reply);
                    }
                    self.named_answered(cx, number, Some(&reply));
                }
                SessionEvent::Broken(number) => {
                    if let Some(open) = self.take(number) {
                        self.broken(cx, open);
                    }
                    self.named_answered(cx, number, None);
                }
                SessionEvent::Event(path) => self.fired(cx, Some(&path)),
                SessionEvent::Connected(fresh) => {
                    let state = if fresh { SessionState::Begun } else { SessionState::Resumed };
                    cx.note(Testimony::Session(state));
                    for open in std::mem::take(&mut self.parked) {
                        self.resume(cx, open);
                    }
                }
                SessionEvent::Disconnected => {
                    cx.note(Testimony::Session(SessionState::Unsure));
                    if self.options.doubting == Doubting::Disconnected {
                        self.doubt_all(cx);
                    }
                    if !self.options.forgets_watches {
                        self.fired(cx, None);
                    }
                }
                SessionEvent::Expired => self.expired(cx),
            }
        }
    }

    fn take(&mut self, number: u64) -> Option<PendingRequest> {
        let place = self.open.iter().position(|open| open.0 == number)?;
        Some(self.open.remove(place).1)
    }

    fn doubt_all(&mut self, cx: &mut ClientCx) {
        for place in &self.places {
            cx.doubt(place.lock, BeliefEnd::Notice);
        }
    }

    /// Wakes the waiters on `path`, so that they check again. `None` means a lost connection and
    /// wakes all waiters.
    fn fired(&mut self, cx: &mut ClientCx, path: Option<&Path>) {
        self.named.notify(cx, path.map_or(News::Disconnected, |_| News::WatchFired));
        for place in 0..self.places.len() {
            let place = &mut self.places[place];
            let lock = place.lock;
            let tells = |watched: &Path| path.is_none_or(|path| path == watched);
            if place.watching.take_if(|watching| tells(&watching.0)).is_none() {
                continue;
            }
            let waits = |attempt: &&LockAttempt| attempt.awaits && attempt.lock == lock;
            match self.attempts.iter().find(waits).copied() {
                Some(attempt) => self.woken(cx, attempt),
                None => self.place(lock).fired = true,
            }
        }
    }

    /// Handles session expiry. All the session's znodes are gone or will be.
    fn expired(&mut self, cx: &mut ClientCx) {
        cx.note(Testimony::Session(SessionState::Over));
        for place in &mut self.places {
            (place.znode, place.before, place.watching) = (None, None, None);
            place.fired = false;
            place.kept.clear();
        }
        if self.options.doubting != Doubting::Never {
            self.doubt_all(cx);
        }
        self.named_session_expired(cx);
        let waiting: Vec<LockAttempt> =
            self.attempts.iter().filter(|attempt| attempt.awaits).copied().collect();
        for attempt in waiting {
            match attempt.word {
                LockInstruction::Acquire => {
                    self.set_awaits(attempt.id, false);
                    self.park(attempt.request(RequestPurpose::Create));
                }
                _ => self.conclude(cx, attempt, Outcome::Lost),
            }
        }
    }

    /// Completes an instruction and the pending acquire with the same outcome.
    pub(super) fn conclude(&mut self, cx: &mut ClientCx, attempt: LockAttempt, outcome: Outcome) {
        self.told(cx, attempt.lock, outcome);
        self.finish(cx, attempt.id, outcome);
    }

    /// Records the outcome of a pending acquire.
    pub(super) fn told(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId, outcome: Outcome) {
        if std::mem::take(&mut self.place(lock).wants) {
            cx.note(Testimony::Answer(lock, Ask::Acquire, outcome));
        }
    }

    /// Queues a request for retry on the next connection.
    pub(super) fn park(&mut self, open: PendingRequest) {
        self.parked.push(open);
    }

    /// Leaves the queue when the program's wait times out.
    fn give_up(&mut self, cx: &mut ClientCx, id: u64) {
        let Some(attempt) = self.attempt(id) else { return };
        self.conclude(cx, attempt, Outcome::Timeout);
        let (lock, place) = (attempt.lock, self.place(attempt.lock));
        (place.before, place.watching, place.fired) = (None, None, false);
        let (znode, unsure) = (place.znode.take(), std::mem::take(&mut place.unsure));
        if let Some(kept) = place.kept.pop() {
            // Restore the entry that the client had before this request.
            (place.mode, place.znode) = (kept.mode, Some(kept.znode));
        }
        if let Some(znode) = znode {
            self.clean(cx, lock, znode.path);
        } else if unsure && self.options.naming != Naming::Plain {
            self.park(PendingRequest { attempt: 0, lock, aim: RequestPurpose::FindToClean });
        }
    }

    /// The count of inner holds, if the library keeps one and this task's hold covers the mode.
    fn nested_holds(&mut self, cx: &ClientCx, call: LockCall) -> Option<&mut u32> {
        let counts = self.options.counts_holds && cx.state.believes(call.lock);
        let (task, held, nested) = self.place(call.lock).nested.as_mut().filter(|_| counts)?;
        let covers = *held == Mode::Exclusive || call.mode == Mode::Shared;
        (*task == call.task && covers).then_some(nested)
    }

    /// Starts an instruction. If it requests the lock, records that as testimony.
    fn run(&mut self, cx: &mut ClientCx, call: LockCall, word: LockInstruction) -> Flow {
        let attempt = self.begin(cx, call, word);
        let LockCall { lock, mode, within, .. } = call;
        match word {
            LockInstruction::Acquire | LockInstruction::Step(LockStep::Enter) => {
                let place = self.place(lock);
                place.wants = true;
                if !place.unsure {
                    // A new attempt gets a new prefix. An unanswered attempt keeps its prefix.
                    place.letters = None;
                }
                let note = asks(lock, Ask::Acquire, true, within);
                self.enter(cx, attempt, mode, note);
            }
            LockInstruction::Step(LockStep::List) => self.list(cx, attempt),
            LockInstruction::Step(LockStep::Watch) => self.watch(cx, attempt),
            LockInstruction::Step(LockStep::Await) => self.await_it(cx, attempt),
            LockInstruction::Renew => self.renew_it(cx, attempt),
            LockInstruction::Release => self.delete(cx, attempt, true),
        }
        match self.ended.filter(|ended| ended.0 == attempt.id) {
            None => self.waiting(cx, word.verb(), within),
            // The instruction finished without a request.
            Some((_, outcome)) => Flow::Done(outcome),
        }
    }
}

impl LockClient for ZooKeeperClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut ClientCx) {
        self.me = Some(cx.me());
        self.handle.open(cx);
    }

    fn on_exit(&mut self, cx: &mut ClientCx) {
        self.handle.close(cx);
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        if let Some(nested) = self.nested_holds(cx, call) {
            *nested += 1;
            cx.hand_token(call.task, call.lock);
            return Flow::Done(Outcome::Ok);
        }
        self.place(call.lock).chosen = None;
        self.run(cx, call, LockInstruction::Acquire)
    }

    fn step(&mut self, cx: &mut ClientCx, call: LockCall, step: LockStep) -> Flow {
        if step == LockStep::Await && self.named.is_used {
            return self.await_news(cx, call.task, None);
        }
        let lock = call.lock;
        let place = self.place(lock);
        place.chosen = None;
        let ready = match step {
            LockStep::Enter => true,
            LockStep::List if place.znode.is_none() => {
                self.told(cx, lock, Outcome::Lost);
                return Flow::Done(Outcome::Lost);
            }
            LockStep::List => true,
            LockStep::Watch => place.before.is_some(),
            LockStep::Await => place.watching.is_some() || place.fired,
        };
        match step {
            _ if !ready => Flow::Done(Outcome::Refused),
            LockStep::Await if std::mem::take(&mut place.fired) => Flow::Done(Outcome::Ok),
            _ => self.run(cx, call, LockInstruction::Step(step)),
        }
    }

    fn prepare(&mut self, op: &OwnOp) {
        self.seeks_own_znode |= op.get::<PickOwn>().is_some();
    }

    fn call(&mut self, cx: &mut ClientCx, task: usize, op: &OwnOp) -> Flow {
        if let Some(call) = op.get::<Call>() {
            return self.send_named(cx, task, call);
        } else if let Some(pick) = op.get::<Pick>() {
            return self.named.pick(cx, pick);
        } else if let Some(pick) = op.get::<PickOwn>() {
            return self.pick_own(cx, pick.into);
        } else if let Some(&AwaitAs { into }) = op.get() {
            return self.await_news(cx, task, Some(into));
        }
        match op.get() {
            Some(&Watch(lock, watching)) if self.place(lock).before.is_some() => {
                self.place(lock).chosen = Some(watching);
                let call = LockCall { task, lock, mode: Mode::Exclusive, within: None };
                self.run(cx, call, LockInstruction::Step(LockStep::Watch))
            }
            _ => Flow::Done(Outcome::Refused),
        }
    }

    fn earned(&mut self, cx: &mut ClientCx, lock: LockId) -> Option<(Grant, Option<Token>)> {
        if !self.named.is_used {
            return None;
        }
        self.told(cx, lock, Outcome::Ok);
        self.named.grant(cx, lock)
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        if self.place(lock).znode.is_none() {
            let refused = cx.refuse_locally(lock, Ask::Renew, Reason::Nothing);
            cx.doubt(lock, BeliefEnd::Refused);
            return refused;
        }
        self.run(cx, call, LockInstruction::Renew)
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        // A release has no mode, and every hold covers the shared one.
        if let Some(nested @ 1..) = self.nested_holds(cx, LockCall { mode: Mode::Shared, ..call }) {
            *nested -= 1;
            return Flow::Done(Outcome::Ok);
        }
        let lock = call.lock;
        cx.doubt(lock, BeliefEnd::Released);
        // The client withdraws from the queue. Nothing has timed out.
        if std::mem::take(&mut self.place(lock).wants) {
            cx.note(Testimony::Doubt(lock, BeliefEnd::Released));
        }
        if self.place(lock).znode.is_none() {
            // The client has no znode to delete (Curator throws an exception, kazoo returns
            // `False`).
            return cx.refuse_locally(lock, Ask::Release, Reason::Nothing);
        }
        self.run(cx, call, LockInstruction::Release)
    }

    fn on_message(&mut self, cx: &mut ClientCx, (_, conn): (ProcId, ConnId), body: &Body) {
        let heard = self.handle.on_message(cx, conn, body);
        self.hear(cx, heard);
    }

    fn on_timer(&mut self, cx: &mut ClientCx, request: u64) {
        if let Some(heard) = self.handle.on_timer(cx, request) {
            self.hear(cx, heard);
        } else if let Some(attempt) = self.limits.take(cx, request) {
            self.give_up(cx, attempt);
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId) {
        let heard = self.handle.on_closed(cx, (peer, conn));
        self.hear(cx, heard);
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        let open = self.open.iter().find(|open| open.0 == request).map(|open| open.1.attempt);
        let attempt = open.or_else(|| self.limits.get(request).copied());
        attempt.and_then(|id| Some(self.attempt(id)?.task)).or(self.named.task_of(request))
    }

    fn task_told(&self, body: &Body) -> Option<usize> {
        let Some(Packet::Event(_, path)) = body.get::<Packet>() else { return None };
        if self.named.is_used {
            return self.named.waiting.first().map(|(task, _)| *task);
        }
        let watches = |place: &&QueueEntry| place.watching.as_ref().is_some_and(|w| w.0 == *path);
        let lock = self.places.iter().find(watches)?.lock;
        let attempt =
            self.attempts.iter().find(|attempt| attempt.awaits && attempt.lock == lock)?;
        Some(attempt.task)
    }

    fn on_crash(&mut self) {
        self.handle.forget();
        self.places.clear();
        self.attempts.clear();
        self.open.clear();
        self.parked.clear();
        self.limits.clear();
        self.named = NamedCalls::default();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.options = ClientOptions::of(settings);
        self.handle.configure(self.options);
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts(now, clocks)
    }
}
