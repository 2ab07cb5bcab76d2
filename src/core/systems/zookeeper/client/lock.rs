//! The ZooKeeper lock client: runs the lock recipe on a session, whole or step by step.
//!
//! `acquire` creates a znode at the end of the queue and lists the queue. If its znode is first,
//! the client holds the lock. Otherwise it watches the predecessor and lists again when that znode
//! is gone. Programs can run the same steps as `enter`, `list`, `watch` and `await`.

use super::options::{ClientOptions, Doubting, Naming};
use super::session::{Handle, SessionEvent};
use crate::judge::{Ask, BeliefEnd, LockId, Mode, Reason, SessionState, Testimony};
use crate::sim::{ClockKind, Clocks, ConnId, Cx, Flow, Micros, Outcome, ProcId, Waiting};
use crate::systems::client::{LockClient, Requests, asks};
use crate::systems::zookeeper::path::Path;
use crate::systems::zookeeper::protocol::{Packet, Request, SessionId, Stat};
use crate::systems::{Body, ClientState, Fact, LockStep, Locks, Piece, Settings};

/// A program's lock instruction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LockInstruction {
    Acquire,
    Step(LockStep),
    Renew,
    Release,
}

impl LockInstruction {
    const fn verb(self) -> &'static str {
        match self {
            LockInstruction::Acquire => "acquire",
            LockInstruction::Step(step) => step.word(),
            LockInstruction::Renew => "renew",
            LockInstruction::Release => "release",
        }
    }
}

/// A running instruction, with its task and lock.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LockAttempt {
    pub(crate) id: u64,
    pub(crate) word: LockInstruction,
    pub(crate) task: usize,
    pub(crate) lock: LockId,
    /// The request whose timeout ends the instruction.
    limit: Option<u64>,
    /// The instruction waits for a watch event.
    awaits: bool,
}

/// The purpose of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum RequestPurpose {
    /// Create the client's znode.
    Create,
    /// Create the missing parent.
    Parent,
    /// Find the znode after a create's reply was lost.
    Find,
    /// Check which session owns the found znode.
    Owner(Path),
    /// Read the stat of the client's znode, for the token.
    Books,
    List,
    Watch,
    /// Watch the parent.
    WatchAll,
    Renew,
    Delete,
    /// Delete an abandoned znode in the background.
    Clean(Path),
    /// Find the znode that an abandoned create may have left.
    FindToClean,
    /// Delete the parent if it is empty.
    Tidy,
}

/// A request that waits for its answer, or for a connection.
#[derive(Clone, Debug)]
pub(crate) struct PendingRequest {
    /// The id of the waiting instruction, or 0 for a background request.
    pub(crate) turn: u64,
    pub(crate) lock: LockId,
    pub(crate) aim: RequestPurpose,
}

/// A znode of this client in a lock's queue.
#[derive(Clone, Debug)]
pub(crate) struct OwnZnode {
    pub(crate) path: Path,
    /// The owning session.
    pub(crate) session: SessionId,
    pub(crate) books: Option<Stat>,
    /// The client does not recognise this znode as its own in the queue.
    pub(crate) strange: bool,
}

/// A queue entry that a client retains while it requests the same lock in the other mode. Libraries
/// use a pair of lock objects. The holder of one keeps its znode while waiting for the other.
#[derive(Clone, Debug)]
pub(crate) struct RetainedPlace {
    pub(crate) mode: Mode,
    pub(crate) znode: OwnZnode,
    /// The client believed that it held the lock through this entry.
    pub(crate) held: bool,
}

/// A client's place in the queue of one lock.
#[derive(Clone, Debug)]
pub(crate) struct QueueEntry {
    pub(crate) lock: LockId,
    pub(crate) mode: Mode,
    /// The znode's path without the sequence number.
    pub(crate) stem: Path,
    pub(crate) znode: Option<OwnZnode>,
    /// The retained entries, newest last.
    pub(crate) kept: Vec<RetainedPlace>,
    /// The znode's name prefix, while the client tries to create it.
    pub(crate) letters: Option<String>,
    /// A create got no reply, so an unknown znode may exist.
    pub(crate) unsure: bool,
    /// The znode to wait for, from the last listing.
    pub(crate) before: Option<Path>,
    /// The watched path, and its owner for display.
    pub(crate) watching: Option<(Path, Option<ProcId>)>,
    /// The watch has fired, and no instruction has consumed the event yet.
    pub(crate) fired: bool,
    /// The parent's stat, from the listing.
    pub(crate) parent: Option<Stat>,
    /// An acquire is pending.
    pub(crate) wants: bool,
}

/// The library of one client.
#[derive(Clone, Debug)]
pub(crate) struct ZooKeeperClient {
    pub(crate) handle: Handle,
    pub(crate) options: ClientOptions,
    /// The parents of all locks.
    parents: Vec<Path>,
    pub(crate) places: Vec<QueueEntry>,
    turns: Vec<LockAttempt>,
    counted: u64,
    pub(crate) open: Vec<(u64, PendingRequest)>,
    /// Requests that wait for a connection.
    parked: Vec<PendingRequest>,
    limits: Requests<u64>,
    pub(crate) names: u64,
    /// The outcome of the latest instruction.
    ended: Option<(u64, Outcome)>,
    me: Option<ProcId>,
}

impl ZooKeeperClient {
    pub(crate) fn new(settings: &Settings, servers: &[ProcId]) -> ZooKeeperClient {
        let options = ClientOptions::of(settings);
        ZooKeeperClient {
            handle: Handle::new(servers, options),
            options,
            parents: settings.locks().iter().map(|name| Path::of_lock(name)).collect(),
            places: Vec::new(),
            turns: Vec::new(),
            counted: 0,
            open: Vec::new(),
            parked: Vec::new(),
            limits: Requests::default(),
            names: 0,
            ended: None,
            me: None,
        }
    }

    /// The parent of a lock's znodes.
    pub(crate) fn parent(&self, lock: LockId) -> Path {
        let known = self.parents.get(usize::from(lock.0)).cloned();
        known.unwrap_or_else(|| Path::of_lock("lock"))
    }

    pub(crate) fn place(&mut self, lock: LockId) -> &mut QueueEntry {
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
                watching: None,
                fired: false,
                parent: None,
                wants: false,
            });
            self.places.len() - 1
        });
        &mut self.places[place]
    }

    pub(crate) fn turn(&self, id: u64) -> Option<LockAttempt> {
        self.turns.iter().find(|turn| turn.id == id).copied()
    }

    fn begin(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        (task, lock, word): (usize, LockId, LockInstruction),
        within: Option<Micros>,
    ) -> u64 {
        self.counted += 1;
        let id = self.counted;
        let limit = within.map(|_| desk.request());
        if let Some(number) = limit {
            self.limits.add(cx, number, within, id);
        }
        self.turns.push(LockAttempt { id, word, task, lock, limit, awaits: false });
        id
    }

    /// Completes an instruction and resumes its program.
    pub(crate) fn finish(&mut self, cx: &mut Cx<'_, Locks>, id: u64, outcome: Outcome) {
        let Some(place) = self.turns.iter().position(|turn| turn.id == id) else { return };
        let turn = self.turns.remove(place);
        if let Some(limit) = turn.limit {
            self.limits.take(cx, limit);
        }
        self.ended = Some((id, outcome));
        cx.finish(turn.task, outcome);
    }

    fn waiting(&self, cx: &Cx<'_, Locks>, verb: &'static str, within: Option<Micros>) -> Flow {
        let until = within.map(|span| cx.clock(ClockKind::Mono).plus(span));
        Flow::Wait(Waiting { verb, on: self.handle.server().unwrap_or(cx.me()), until })
    }

    /// Sends a request, for an instruction or in the background.
    pub(crate) fn ask(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        open: PendingRequest,
        request: Request,
        note: Option<Testimony>,
    ) {
        let number = self.handle.ask(cx, desk, request, note);
        self.open.push((number, open));
    }

    /// Makes an instruction wait for its watch, unless the watch has already fired.
    pub(crate) fn await_it(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, id: u64) {
        let Some(turn) = self.turn(id) else { return };
        let place = self.place(turn.lock);
        if std::mem::take(&mut place.fired) {
            return self.woken(cx, desk, turn);
        }
        for turn in self.turns.iter_mut().filter(|turn| turn.id == id) {
            turn.awaits = true;
        }
    }

    fn woken(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, turn: LockAttempt) {
        for turn in self.turns.iter_mut().filter(|other| other.id == turn.id) {
            turn.awaits = false;
        }
        match turn.word {
            LockInstruction::Acquire => self.list(cx, desk, turn.id),
            _ => self.finish(cx, turn.id, Outcome::Ok),
        }
    }

    /// Handles the session's events.
    fn hear(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, heard: Vec<SessionEvent>) {
        for heard in heard {
            match heard {
                SessionEvent::Answer(number, reply) => {
                    if let Some(open) = self.take(number) {
                        self.answered(cx, desk, open, &reply);
                    }
                }
                SessionEvent::Broken(number) => {
                    if let Some(open) = self.take(number) {
                        self.broken(cx, open);
                    }
                }
                SessionEvent::Event(path) => self.fired(cx, desk, Some(&path)),
                SessionEvent::Connected(fresh) => {
                    let state = if fresh { SessionState::Begun } else { SessionState::Resumed };
                    cx.note(Testimony::Session(state));
                    for open in std::mem::take(&mut self.parked) {
                        self.resume(cx, desk, open);
                    }
                }
                SessionEvent::Disconnected => {
                    cx.note(Testimony::Session(SessionState::Unsure));
                    if self.options.doubting == Doubting::Disconnected {
                        self.doubt_all(cx, desk);
                    }
                    if !self.options.forgets_watches {
                        self.fired(cx, desk, None);
                    }
                }
                SessionEvent::Expired => self.expired(cx, desk),
            }
        }
    }

    fn take(&mut self, number: u64) -> Option<PendingRequest> {
        let place = self.open.iter().position(|open| open.0 == number)?;
        Some(self.open.remove(place).1)
    }

    fn doubt_all(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState) {
        let locks: Vec<LockId> = self.places.iter().map(|place| place.lock).collect();
        for lock in locks {
            desk.doubt(cx, lock, BeliefEnd::Notice);
        }
    }

    /// Wakes the waiters on `path`, so that they check again. `None` means a lost connection and
    /// wakes all waiters.
    fn fired(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, path: Option<&Path>) {
        for place in 0..self.places.len() {
            let place = &mut self.places[place];
            let lock = place.lock;
            let tells = |watched: &Path| path.is_none_or(|path| path == watched);
            if place.watching.take_if(|watching| tells(&watching.0)).is_none() {
                continue;
            }
            let waits = |turn: &&LockAttempt| turn.awaits && turn.lock == lock;
            match self.turns.iter().find(waits).copied() {
                Some(turn) => self.woken(cx, desk, turn),
                None => self.place(lock).fired = true,
            }
        }
    }

    /// Handles session expiry. All the session's znodes are gone or will be.
    fn expired(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState) {
        cx.note(Testimony::Session(SessionState::Over));
        for place in &mut self.places {
            (place.znode, place.before, place.watching) = (None, None, None);
            place.fired = false;
            place.kept.clear();
        }
        if self.options.doubting != Doubting::Never {
            self.doubt_all(cx, desk);
        }
        let waiting: Vec<LockAttempt> =
            self.turns.iter().filter(|turn| turn.awaits).copied().collect();
        for turn in waiting {
            match turn.word {
                LockInstruction::Acquire => {
                    for turn in self.turns.iter_mut().filter(|other| other.id == turn.id) {
                        turn.awaits = false;
                    }
                    self.park(PendingRequest {
                        turn: turn.id,
                        lock: turn.lock,
                        aim: RequestPurpose::Create,
                    });
                }
                _ => self.lose(cx, turn),
            }
        }
    }

    /// Fails a step whose znode is gone. The program must start over.
    pub(crate) fn lose(&mut self, cx: &mut Cx<'_, Locks>, turn: LockAttempt) {
        self.told(cx, turn.lock, Outcome::Lost);
        self.finish(cx, turn.id, Outcome::Lost);
    }

    /// Records the outcome of a pending acquire.
    pub(crate) fn told(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId, outcome: Outcome) {
        if std::mem::take(&mut self.place(lock).wants) {
            cx.note(Testimony::Answer(lock, Ask::Acquire, outcome));
        }
    }

    /// Queues a request for retry on the next connection.
    pub(crate) fn park(&mut self, open: PendingRequest) {
        self.parked.push(open);
    }

    /// Leaves the queue when the program's wait times out.
    fn give_up(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, id: u64) {
        let Some(turn) = self.turn(id) else { return };
        self.told(cx, turn.lock, Outcome::Timeout);
        self.finish(cx, id, Outcome::Timeout);
        let (lock, place) = (turn.lock, self.place(turn.lock));
        (place.before, place.watching, place.fired) = (None, None, false);
        let (znode, unsure) = (place.znode.take(), std::mem::take(&mut place.unsure));
        if let Some(kept) = place.kept.pop() {
            // Restore the entry that the client had before this request.
            (place.mode, place.znode) = (kept.mode, Some(kept.znode));
        }
        if let Some(znode) = znode {
            self.clean(cx, desk, lock, znode.path);
        } else if unsure && self.options.naming != Naming::Plain {
            self.park(PendingRequest { turn: 0, lock, aim: RequestPurpose::FindToClean });
        }
    }

    /// Starts an instruction. If it requests the lock, records that as testimony.
    fn say(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        whose: (usize, LockId, LockInstruction),
        mode: Mode,
        within: Option<Micros>,
    ) -> Flow {
        let id = self.begin(cx, desk, whose, within);
        let (lock, word) = (whose.1, whose.2);
        match word {
            LockInstruction::Acquire | LockInstruction::Step(LockStep::Enter) => {
                let place = self.place(lock);
                place.wants = true;
                if !place.unsure {
                    // A new attempt gets a new prefix. An unanswered attempt keeps its prefix.
                    place.letters = None;
                }
                let note = asks(lock, Ask::Acquire, true, within);
                self.enter(cx, desk, id, mode, note);
            }
            LockInstruction::Step(LockStep::List) => self.list(cx, desk, id),
            LockInstruction::Step(LockStep::Watch) => self.watch(cx, desk, id),
            LockInstruction::Step(LockStep::Await) => self.await_it(cx, desk, id),
            LockInstruction::Renew => self.renew_it(cx, desk, id),
            LockInstruction::Release => self.delete(cx, desk, id),
        }
        match self.ended.filter(|ended| ended.0 == id) {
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

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState) {
        self.me = Some(cx.me());
        self.handle.open(cx, desk);
    }

    fn on_exit(&mut self, cx: &mut Cx<'_, Locks>, _desk: &mut ClientState) {
        self.handle.close(cx);
    }

    fn acquire(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
        mode: Mode,
        within: Option<Micros>,
    ) -> Flow {
        self.say(cx, desk, (task, lock, LockInstruction::Acquire), mode, within)
    }

    fn step(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
        mode: Mode,
        step: LockStep,
    ) -> Flow {
        let place = self.place(lock);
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
            _ => self.say(cx, desk, (task, lock, LockInstruction::Step(step)), mode, None),
        }
    }

    fn renew(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
    ) -> Flow {
        if self.place(lock).znode.is_none() {
            cx.note(Testimony::Refuse(lock, cx.me(), Ask::Renew, Reason::Nothing));
            desk.doubt(cx, lock, BeliefEnd::Refused);
            return Flow::Done(Outcome::Refused);
        }
        self.say(cx, desk, (task, lock, LockInstruction::Renew), Mode::Exclusive, None)
    }

    fn release(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
    ) -> Flow {
        desk.doubt(cx, lock, BeliefEnd::Released);
        self.told(cx, lock, Outcome::Timeout);
        if self.place(lock).znode.is_none() {
            // The client has no znode to delete (Curator throws an exception, kazoo returns
            // `False`).
            cx.note(Testimony::Refuse(lock, cx.me(), Ask::Release, Reason::Nothing));
            return Flow::Done(Outcome::Refused);
        }
        self.say(cx, desk, (task, lock, LockInstruction::Release), Mode::Exclusive, None)
    }

    fn on_message(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        (_, conn): (ProcId, ConnId),
        body: &Body,
    ) {
        let heard = self.handle.on_message(cx, desk, conn, body);
        self.hear(cx, desk, heard);
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, request: u64) {
        if let Some(heard) = self.handle.on_timer(cx, desk, request) {
            self.hear(cx, desk, heard);
        } else if let Some(turn) = self.limits.take(cx, request) {
            self.give_up(cx, desk, turn);
        }
    }

    fn on_closed(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        peer: ProcId,
        conn: ConnId,
    ) {
        let heard = self.handle.on_closed(cx, desk, (peer, conn));
        self.hear(cx, desk, heard);
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        let open = self.open.iter().find(|open| open.0 == request).map(|open| open.1.turn);
        let turn = open.or_else(|| self.limits.get(request).copied())?;
        self.turn(turn).map(|turn| turn.task)
    }

    fn task_told(&self, body: &Body) -> Option<usize> {
        let Some(Packet::Event(_, path)) = body.get::<Packet>() else { return None };
        let watches = |place: &&QueueEntry| place.watching.as_ref().is_some_and(|w| w.0 == *path);
        let lock = self.places.iter().find(watches)?.lock;
        let turn = self.turns.iter().find(|turn| turn.awaits && turn.lock == lock)?;
        Some(turn.task)
    }

    fn on_crash(&mut self) {
        self.handle.forget();
        self.places.clear();
        self.turns.clear();
        self.open.clear();
        self.parked.clear();
        self.limits.clear();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.options = ClientOptions::of(settings);
        self.handle.configure(self.options);
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let mut facts = self.handle.facts(now, clocks);
        for place in &self.places {
            let number = |path: &Path| {
                crate::systems::zookeeper::number_of(path.name()).map(|n| Piece::Number(n.into()))
            };
            if let Some(number) = place.znode.as_ref().and_then(|znode| number(&znode.path)) {
                let key = vec![Piece::Lock(place.lock), Piece::Word("my znode")];
                facts.push(Fact::Row { key, value: vec![number] });
            }
            let Some((path, of)) = &place.watching else { continue };
            let key = vec![Piece::Lock(place.lock), Piece::Word("I watch")];
            let what = number(path).unwrap_or(Piece::Word("the parent"));
            facts.push(Fact::Row { key, value: vec![what] });
            if let Some((watcher, of)) = self.me.zip(*of) {
                facts.push(Fact::Watch { watcher, of });
            }
        }
        facts
    }
}
