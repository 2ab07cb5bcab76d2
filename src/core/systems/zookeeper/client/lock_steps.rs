//! The steps of the lock recipe: each step's request and reply handling.

use std::rc::Rc;

use super::lock::{
    LockAttempt, LockInstruction, OwnZnode, PendingRequest, RequestPurpose, RetainedPlace,
    ZooKeeperClient,
};
use super::options::{Adopting, Naming, TokenOf, Watching};
use super::queue::{before, stem};
use crate::judge::{Ask, Grant, LockId, Mode, Testimony, Token, TruthEnd};
use crate::sim::{Cx, Micros, Outcome, Purpose};
use crate::systems::client::{asks, refused};
use crate::systems::zookeeper::path::{Path, number_of};
use crate::systems::zookeeper::protocol::{Code, CreateMode, Reply, Request, SessionId, Stat};
use crate::systems::{ClientState, LockStep, Locks};

impl ZooKeeperClient {
    /// Joins the queue. Reuses this session's znode if there is one.
    pub(crate) fn enter(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        id: u64,
        mode: Mode,
        note: Option<Testimony>,
    ) {
        let Some(turn) = self.turn(id) else { return };
        self.change_mode(desk, turn.lock, mode);
        let session = self.handle.session();
        let place = self.place(turn.lock);
        if place.znode.as_ref().is_some_and(|znode| Some(znode.session) == session) {
            if let Some(note) = note {
                cx.note(note);
            }
            return self.entered(cx, desk, turn);
        }
        self.create(cx, desk, id, note);
    }

    /// Switches the lock mode and retains the current znode. The client then creates another znode,
    /// or reuses a retained one.
    fn change_mode(&mut self, desk: &ClientState, lock: LockId, mode: Mode) {
        let held = desk.believes(lock);
        let session = self.handle.session();
        let place = self.place(lock);
        if std::mem::replace(&mut place.mode, mode) == mode {
            return;
        }
        let before = if mode == Mode::Shared { Mode::Exclusive } else { Mode::Shared };
        let earlier = place.kept.iter().position(|kept| kept.mode == mode);
        let earlier = earlier.map(|place_of| place.kept.remove(place_of).znode);
        if let Some(znode) = std::mem::replace(&mut place.znode, earlier)
            && Some(znode.session) == session
        {
            place.kept.push(RetainedPlace { mode: before, znode, held });
        }
    }

    /// Creates a znode at the end of the queue. After a lost reply, a client that can recognise its
    /// znode searches first (ZOOKEEPER-1262).
    fn create(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        id: u64,
        note: Option<Testimony>,
    ) {
        let Some(turn) = self.turn(id) else { return };
        let (parent, naming) = (self.parent(turn.lock), self.options.naming);
        if self.place(turn.lock).unsure && naming != Naming::Plain {
            if let Some(note) =
                note.filter(|note| matches!(note, Testimony::Ask { first: true, .. }))
            {
                cx.note(note);
            }
            return self.find(cx, desk, id, RequestPurpose::Find);
        }
        if naming == Naming::Session && self.handle.session().is_none() {
            // The name needs a session id.
            if let Some(note) = note {
                cx.note(note);
            }
            return self.park(PendingRequest {
                turn: id,
                lock: turn.lock,
                aim: RequestPurpose::Create,
            });
        }
        let kept = self.place(turn.lock).letters.take();
        let first = kept.unwrap_or_else(|| self.first_part(cx));
        let place = self.place(turn.lock);
        let name = [&*first, stem(place.mode)].concat();
        place.letters = Some(first);
        place.stem = parent.child(&name);
        (place.before, place.watching, place.fired) = (None, None, false);
        let path = place.stem.clone();
        // Request the stat if the token comes from it.
        let stat = matches!(self.options.token, TokenOf::Czxid | TokenOf::Version | TokenOf::Mzxid);
        let mode = CreateMode::EphemeralSequential;
        let request = Request::Create { path, data: "".into(), mode, stat };
        let open = PendingRequest { turn: id, lock: turn.lock, aim: RequestPurpose::Create };
        self.ask(cx, desk, open, request, note);
    }

    /// The znode's name prefix. All retries of one create share it (Curator's `ProtectedMode`).
    /// Real prefixes have 128 bits. Four hexadecimal digits, unique per create, keep the diagram
    /// readable.
    fn first_part(&mut self, cx: &Cx<'_, Locks>) -> String {
        let digits = |number: u64, count: u32| -> String {
            let places = (0..count).rev();
            let digit = |place| char::from_digit((number >> (4 * place) & 15) as u32, 16);
            places.filter_map(digit).collect()
        };
        match self.options.naming {
            Naming::Plain => String::new(),
            Naming::Session => {
                let session = self.handle.session().map_or(0, |session| session.token().0);
                ["x-", &session.to_string(), "-"].concat()
            }
            Naming::Guid => {
                // The low byte identifies the client, and the high byte identifies the attempt.
                let drawn = cx.random(Purpose::LockValue, 0).wrapping_add(self.names * 157);
                self.names += 1;
                let guid = (drawn & 0xff) << 8 | u64::from(cx.me().0) & 0xff;
                [&*digits(guid, 4), "-"].concat()
            }
        }
    }

    fn find(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        id: u64,
        aim: RequestPurpose,
    ) {
        let Some(turn) = self.turn(id) else { return };
        let lock = turn.lock;
        let request = Request::GetChildren { path: self.parent(lock), watch: false, stat: false };
        let note = asks(lock, Ask::Find, true, None);
        self.ask(cx, desk, PendingRequest { turn: id, lock, aim }, request, note);
    }

    /// Continues once the client's znode is in the queue.
    fn entered(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, turn: LockAttempt) {
        match turn.word {
            LockInstruction::Acquire => self.list(cx, desk, turn.id),
            _ => {
                cx.note(Testimony::Answer(turn.lock, Ask::Enter, Outcome::Ok));
                self.finish(cx, turn.id, Outcome::Ok);
            }
        }
    }

    /// Lists the queue without a watch. A watch here would wake the client on every change.
    pub(crate) fn list(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, id: u64) {
        let Some(turn) = self.turn(id) else { return };
        let (lock, session) = (turn.lock, self.handle.session());
        let place = self.place(lock);
        if place.znode.as_ref().is_none_or(|znode| Some(znode.session) != session) {
            place.znode = None;
            return self.gone(cx, desk, turn);
        }
        let stat = matches!(self.options.token, TokenOf::Cversion | TokenOf::Pzxid);
        let request = Request::GetChildren { path: self.parent(lock), watch: false, stat };
        let note = asks(lock, Ask::List, true, None);
        self.ask(
            cx,
            desk,
            PendingRequest { turn: id, lock, aim: RequestPurpose::List },
            request,
            note,
        );
    }

    /// Handles the loss of the client's znode. `acquire` creates another, and a single step reports
    /// the loss.
    fn gone(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, turn: LockAttempt) {
        match turn.word {
            LockInstruction::Acquire => {
                // Start over with a new prefix, as Curator's `LockInternals` does.
                self.place(turn.lock).letters = None;
                let note = asks(turn.lock, Ask::Acquire, false, None);
                self.create(cx, desk, turn.id, note);
            }
            _ => self.lose(cx, turn),
        }
    }

    /// Sets a watch to learn when the blocking znode is gone.
    pub(crate) fn watch(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, id: u64) {
        let Some(turn) = self.turn(id) else { return };
        let (lock, parent) = (turn.lock, self.parent(turn.lock));
        let Some(path) = self.place(lock).before.clone() else { return };
        let (aim, request) = match self.options.watching {
            Watching::Parent => {
                let request = Request::GetChildren { path: parent, watch: true, stat: false };
                (RequestPurpose::WatchAll, request)
            }
            _ => (RequestPurpose::Watch, Request::Exists { path, watch: true }),
        };
        let note = asks(lock, self.options.watching.asked(), true, None);
        self.ask(cx, desk, PendingRequest { turn: id, lock, aim }, request, note);
    }

    /// Checks that the client's znode still exists.
    pub(crate) fn renew_it(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, id: u64) {
        let Some(turn) = self.turn(id) else { return };
        let Some(path) = self.place(turn.lock).znode.as_ref().map(|z| z.path.clone()) else {
            return;
        };
        let (lock, note) = (turn.lock, asks(turn.lock, Ask::Renew, true, None));
        let open = PendingRequest { turn: id, lock, aim: RequestPurpose::Renew };
        self.ask(cx, desk, open, Request::Exists { path, watch: false }, note);
    }

    /// Deletes the client's znode to leave the queue.
    pub(crate) fn delete(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, id: u64) {
        let Some(turn) = self.turn(id) else { return };
        self.delete_again(cx, desk, turn, true);
    }

    fn delete_again(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        turn: LockAttempt,
        first: bool,
    ) {
        let Some(path) = self.place(turn.lock).znode.as_ref().map(|z| z.path.clone()) else {
            return self.released(cx, desk, turn, Outcome::Refused);
        };
        let (lock, note) = (turn.lock, asks(turn.lock, Ask::Release, first, None));
        let open = PendingRequest { turn: turn.id, lock, aim: RequestPurpose::Delete };
        self.ask(cx, desk, open, Request::Delete { path, version: None }, note);
    }

    fn released(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        turn: LockAttempt,
        outcome: Outcome,
    ) {
        let place = self.place(turn.lock);
        (place.znode, place.before, place.watching) = (None, None, None);
        place.fired = false;
        // One release covers all the client's znodes for this lock, newest first.
        if let Some(kept) = place.kept.pop() {
            (place.mode, place.znode) = (kept.mode, Some(kept.znode));
            return self.delete_again(cx, desk, turn, false);
        }
        self.tidy(cx, desk, turn.lock);
        cx.note(Testimony::Answer(turn.lock, Ask::Release, outcome));
        self.finish(cx, turn.id, outcome);
    }

    /// Deletes an abandoned znode.
    pub(crate) fn clean(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        lock: LockId,
        path: Path,
    ) {
        let open = PendingRequest { turn: 0, lock, aim: RequestPurpose::Clean(path.clone()) };
        self.ask(cx, desk, open, Request::Delete { path, version: None }, None);
    }

    fn tidy(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, lock: LockId) {
        if self.options.deletes_parent {
            let request = Request::Delete { path: self.parent(lock), version: None };
            self.ask(
                cx,
                desk,
                PendingRequest { turn: 0, lock, aim: RequestPurpose::Tidy },
                request,
                None,
            );
        }
    }

    /// Handles a reply.
    pub(crate) fn answered(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        open: PendingRequest,
        reply: &Reply,
    ) {
        match (open.aim, reply) {
            (RequestPurpose::Clean(_), _) => self.tidy(cx, desk, open.lock),
            (RequestPurpose::FindToClean, Reply::Children(names, _)) => {
                if let Some(path) = self.found(open.lock, names) {
                    self.clean(cx, desk, open.lock, path);
                }
            }
            (RequestPurpose::Create, Reply::Created(path, books)) => {
                self.created(cx, desk, (open.turn, open.lock), path, *books);
            }
            (aim, reply) => {
                if let Some(turn) = self.turn(open.turn) {
                    self.answer(cx, desk, turn, aim, reply);
                }
            }
        }
    }

    /// Handles a reply for an instruction that is still waiting.
    fn answer(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        turn: LockAttempt,
        aim: RequestPurpose,
        reply: &Reply,
    ) {
        let lock = turn.lock;
        match (aim, reply) {
            (RequestPurpose::Create, Reply::Error(Code::NoNode)) => {
                let path = self.parent(lock);
                let mode = CreateMode::Persistent;
                let request = Request::Create { path, data: "".into(), mode, stat: false };
                let open = PendingRequest { turn: turn.id, lock, aim: RequestPurpose::Parent };
                self.ask(cx, desk, open, request, None);
            }
            (RequestPurpose::Create, _) => {
                self.told(cx, lock, Outcome::Refused);
                self.finish(cx, turn.id, Outcome::Refused);
            }
            (RequestPurpose::Parent, _) => {
                self.create(cx, desk, turn.id, asks(lock, Ask::Acquire, false, None))
            }
            (RequestPurpose::Find, reply) => self.looked(cx, desk, turn, reply),
            (RequestPurpose::Owner(path), Reply::Stat(stat)) => {
                self.adopt(cx, desk, turn, path, *stat)
            }
            (RequestPurpose::Owner(_), _) => self.anew(cx, desk, turn),
            (RequestPurpose::Books, Reply::Stat(stat)) => {
                cx.note(Testimony::Answer(lock, Ask::Token, Outcome::Ok));
                if let Some(znode) = &mut self.place(lock).znode {
                    znode.books = Some(*stat);
                }
                self.hold(cx, desk, turn);
            }
            (RequestPurpose::Books, _) => {
                cx.note(Testimony::Answer(lock, Ask::Token, Outcome::Refused));
                self.gone(cx, desk, turn);
            }
            (RequestPurpose::List, Reply::Children(names, books)) => {
                self.place(lock).parent = *books;
                self.listed(cx, desk, turn, names);
            }
            (RequestPurpose::List, _) => self.gone(cx, desk, turn),
            (RequestPurpose::Watch | RequestPurpose::WatchAll, reply) => {
                self.set(cx, desk, turn, reply)
            }
            (RequestPurpose::Renew, Reply::Stat(stat)) if stat.owner == self.handle.session() => {
                cx.note(Testimony::Answer(lock, Ask::Renew, Outcome::Ok));
                self.finish(cx, turn.id, Outcome::Ok);
            }
            (RequestPurpose::Renew, _) => {
                self.place(lock).znode = None;
                refused(cx, desk, turn.task, lock, Ask::Renew);
                self.finish(cx, turn.id, Outcome::Refused);
            }
            (RequestPurpose::Delete, reply) => {
                let done = if *reply == Reply::Done { Outcome::Ok } else { Outcome::Refused };
                self.released(cx, desk, turn, done);
            }
            (RequestPurpose::Clean(_) | RequestPurpose::FindToClean | RequestPurpose::Tidy, _) => {}
        }
    }

    fn created(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        (id, lock): (u64, LockId),
        path: &Path,
        books: Option<Stat>,
    ) {
        let Some(turn) = self.turn(id) else {
            // The program has abandoned the attempt.
            return self.clean(cx, desk, lock, path.clone());
        };
        let Some(session) = self.handle.session() else { return };
        self.own(turn.lock, OwnZnode { path: path.clone(), session, books, strange: false });
        self.entered(cx, desk, turn);
    }

    fn own(&mut self, lock: LockId, znode: OwnZnode) {
        let place = self.place(lock);
        place.unsure = false;
        place.znode = Some(znode);
    }

    /// The znode with this client's prefix, if any.
    fn found(&mut self, lock: LockId, names: &[Rc<str>]) -> Option<Path> {
        let stem = self.place(lock).stem.clone();
        let name = names.iter().find(|name| name.starts_with(stem.name()))?;
        Some(self.parent(lock).child(name))
    }

    fn looked(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        turn: LockAttempt,
        reply: &Reply,
    ) {
        let names = if let Reply::Children(names, _) = reply { &names[..] } else { &[] };
        let found = self.found(turn.lock, names);
        let outcome = if found.is_some() { Outcome::Ok } else { Outcome::Refused };
        cx.note(Testimony::Answer(turn.lock, Ask::Find, outcome));
        let (lock, id) = (turn.lock, turn.id);
        match found {
            None => self.anew(cx, desk, turn),
            Some(path) if self.options.adopting != Adopting::OwnSession => {
                if let Some(session) = self.handle.session() {
                    let strange = self.options.adopting == Adopting::AsAnothers;
                    self.own(lock, OwnZnode { path, session, books: None, strange });
                    self.entered(cx, desk, turn);
                }
            }
            Some(path) => {
                let open =
                    PendingRequest { turn: id, lock, aim: RequestPurpose::Owner(path.clone()) };
                self.ask(cx, desk, open, Request::Exists { path, watch: false }, None);
            }
        }
    }

    /// Retries the create, because the unanswered one left no znode.
    fn anew(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, turn: LockAttempt) {
        self.place(turn.lock).unsure = false;
        self.create(cx, desk, turn.id, asks(turn.lock, Ask::Acquire, false, None));
    }

    /// Adopts a found znode if the current session owns it. A znode of an ended session is about to
    /// vanish, so the client deletes it (CURATOR-498).
    fn adopt(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        turn: LockAttempt,
        path: Path,
        books: Stat,
    ) {
        match self.handle.session() {
            Some(session) if books.owner == Some(session) => {
                self.own(turn.lock, OwnZnode { path, session, books: Some(books), strange: false });
                self.entered(cx, desk, turn);
            }
            _ => {
                self.clean(cx, desk, turn.lock, path);
                self.anew(cx, desk, turn);
            }
        }
    }

    fn listed(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        turn: LockAttempt,
        names: &[Rc<str>],
    ) {
        let lock = turn.lock;
        let Some(line) = self.line(lock, names) else {
            self.place(lock).znode = None;
            cx.note(Testimony::Answer(lock, Ask::List, Outcome::Lost));
            return self.gone(cx, desk, turn);
        };
        if line.is_empty() {
            cx.note(Testimony::Answer(lock, Ask::List, Outcome::Ok));
            return self.hold(cx, desk, turn);
        }
        cx.note(Testimony::Answer(lock, Ask::List, Outcome::Refused));
        match turn.word {
            LockInstruction::Acquire => self.watch(cx, desk, turn.id),
            _ => self.finish(cx, turn.id, Outcome::Refused),
        }
    }

    /// Returns the znodes that block this client, and stores the one to watch.
    fn line(&mut self, lock: LockId, names: &[Rc<str>]) -> Option<Vec<Path>> {
        let (parent, options) = (self.parent(lock), self.options);
        let place = self.place(lock);
        let (mine, strange) = place.znode.as_ref().map(|own| (own.path.clone(), own.strange))?;
        let mut line = before(names, mine.name(), options.sorting)?;
        line.extend(strange.then_some(mine.name()));
        let owns = |kept: &RetainedPlace| kept.held && kept.mode == Mode::Exclusive;
        if place.mode == Mode::Shared && place.kept.iter().any(owns) {
            // An exclusive holder may also read (Curator's `InterProcessReadWriteLock`). But a
            // writer waits for every reader, including itself.
            line.clear();
        }
        let path = |name: &&str| parent.child(name);
        place.before = match options.watching {
            Watching::Predecessor => line.last().map(path),
            Watching::Lowest => line.first().map(path),
            Watching::Parent => line.first().map(|_| parent.clone()),
        };
        Some(line.iter().map(path).collect())
    }

    /// Handles a watch reply: either the watch is set, or its target is already gone.
    fn set(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        turn: LockAttempt,
        reply: &Reply,
    ) {
        let lock = turn.lock;
        // The reply to a parent watch lists the current children.
        let first = match reply {
            Reply::Children(names, _) => self.line(lock, names).is_none_or(|line| line.is_empty()),
            _ => false,
        };
        let set = !first && !matches!(reply, Reply::Error(_));
        let outcome = if set { Outcome::Ok } else { Outcome::Refused };
        if set {
            let path = self.place(lock).before.clone();
            let owner = if let Reply::Stat(stat) = reply { stat.owner } else { None };
            let of = owner.and_then(|session| cx.commons().queues.client(session));
            let place = self.place(lock);
            (place.watching, place.fired) = (path.map(|path| (path, of)), false);
        }
        cx.note(Testimony::Answer(lock, self.options.watching.asked(), outcome));
        match (turn.word, set) {
            (LockInstruction::Acquire, true) => self.await_it(cx, desk, turn.id),
            (LockInstruction::Acquire, false) => self.list(cx, desk, turn.id),
            _ => self.finish(cx, turn.id, outcome),
        }
    }

    /// Starts the client's belief that it holds the lock, once no znode blocks it.
    fn hold(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, turn: LockAttempt) {
        let (lock, session) = (turn.lock, self.handle.session());
        let rule = self.options.token;
        let place = self.place(lock);
        let (mode, parent) = (place.mode, place.parent);
        let Some(znode) = place.znode.clone() else { return self.gone(cx, desk, turn) };
        let own = matches!(rule, TokenOf::Czxid | TokenOf::Version | TokenOf::Mzxid);
        if own && znode.books.is_none() {
            let request = Request::Exists { path: znode.path, watch: false };
            let note = asks(lock, Ask::Token, true, None);
            let open = PendingRequest { turn: turn.id, lock, aim: RequestPurpose::Books };
            return self.ask(cx, desk, open, request, note);
        }
        if !cx.waits(turn.task) {
            // The task that asked was stopped: no code of the client consumes the grant.
            self.told(cx, lock, Outcome::Closed);
            return self.finish(cx, turn.id, Outcome::Closed);
        }
        let owns = |kept: &RetainedPlace| kept.held && kept.mode == Mode::Exclusive;
        if self.place(lock).kept.iter().any(owns) && desk.believes(lock) {
            // The client already holds the lock exclusively and keeps it that way.
            self.told(cx, lock, Outcome::Ok);
            return self.finish(cx, turn.id, Outcome::Ok);
        }
        let token = shown(rule, &znode, parent, session);
        // Look up the grant that the client consumes, for testimony only.
        let grant = match cx.commons().queues.grant_of(lock, &znode.path) {
            Some((grant, shown)) => {
                if let (None, Some(token)) = (shown, token) {
                    // A value that the client reads itself is the grant's token from here on.
                    cx.note(Testimony::Mint(grant, token));
                }
                grant
            }
            None => worthless(cx, lock, mode, token),
        };
        self.told(cx, lock, Outcome::Ok);
        desk.believe(cx, (turn.task, lock), mode, grant, token, None);
        self.finish(cx, turn.id, Outcome::Ok);
    }

    /// Handles a request whose connection broke before the reply.
    pub(crate) fn broken(&mut self, cx: &mut Cx<'_, Locks>, open: PendingRequest) {
        let lock = open.lock;
        if open.aim == RequestPurpose::Create {
            let lives = self.turn(open.turn).is_some();
            self.place(lock).unsure = lives;
            if !lives && self.options.naming != Naming::Plain {
                return self.park(PendingRequest { aim: RequestPurpose::FindToClean, ..open });
            }
        }
        let Some(turn) = self.turn(open.turn) else {
            if !self.options.releases_once && open.aim != RequestPurpose::Tidy {
                self.park(open);
            }
            return;
        };
        let again = match turn.word {
            LockInstruction::Acquire => true,
            LockInstruction::Release => !self.options.releases_once,
            _ => false,
        };
        if again {
            return self.park(open);
        }
        let ask = match turn.word {
            LockInstruction::Release => Ask::Release,
            LockInstruction::Renew => Ask::Renew,
            LockInstruction::Step(LockStep::List) => Ask::List,
            LockInstruction::Step(LockStep::Watch) => self.options.watching.asked(),
            _ => Ask::Enter,
        };
        match ask {
            Ask::Release => {
                let place = self.place(lock);
                place.znode = None;
                place.kept.clear();
            }
            // The client does not know whether it joined the queue. The acquire ends here.
            Ask::Enter if self.place(lock).wants => {
                self.told(cx, lock, Outcome::Closed);
                return self.finish(cx, turn.id, Outcome::Closed);
            }
            _ => {}
        }
        cx.note(Testimony::Answer(lock, ask, Outcome::Closed));
        self.finish(cx, turn.id, Outcome::Closed);
    }

    /// Retries a pending request after a reconnect.
    pub(crate) fn resume(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        open: PendingRequest,
    ) {
        let (lock, id) = (open.lock, open.turn);
        match (open.aim, self.turn(id)) {
            (RequestPurpose::Clean(path), _) => self.clean(cx, desk, lock, path),
            (RequestPurpose::FindToClean, _) => {
                let path = self.parent(lock);
                let request = Request::GetChildren { path, watch: false, stat: false };
                let open = PendingRequest { turn: 0, lock, aim: RequestPurpose::FindToClean };
                self.ask(cx, desk, open, request, None);
            }
            (_, None) => {}
            (
                RequestPurpose::Create
                | RequestPurpose::Parent
                | RequestPurpose::Find
                | RequestPurpose::Owner(_),
                Some(_),
            ) => {
                self.create(cx, desk, id, asks(lock, Ask::Acquire, false, None));
            }
            (RequestPurpose::Delete, Some(turn)) => self.delete_again(cx, desk, turn, false),
            _ => self.list(cx, desk, id),
        }
    }
}

/// The token that the client sends to the resource.
fn shown(
    rule: TokenOf,
    znode: &OwnZnode,
    parent: Option<Stat>,
    session: Option<SessionId>,
) -> Option<Token> {
    let count = |number: i32| Token(number.into());
    Some(match rule {
        TokenOf::Czxid => znode.books?.czxid.token(),
        TokenOf::Mzxid => znode.books?.mzxid.token(),
        TokenOf::Version => count(znode.books?.version),
        TokenOf::Sequence => count(number_of(znode.path.name())?),
        TokenOf::Cversion => count(parent?.cversion),
        TokenOf::Pzxid => parent?.pzxid.token(),
        TokenOf::Session => session?.token(),
    })
}

/// Records a grant that the client assumes but the service never gave it. The grant promises
/// nothing and is no double grant: the client's own rule was wrong.
fn worthless(cx: &mut Cx<'_, Locks>, lock: LockId, mode: Mode, token: Option<Token>) -> Grant {
    let (term, expires) = (Some(Micros::ZERO), Some(cx.now()));
    let (client, asked, woken) = (cx.me(), true, false);
    let grant = Testimony::Grant { lock, client, mode, token, term, expires, asked, woken };
    let grant = Grant(cx.note(grant));
    cx.note(Testimony::Free(grant, TruthEnd::Forgotten));
    grant
}
