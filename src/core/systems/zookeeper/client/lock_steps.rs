//! The steps of the lock recipe: each step's request and reply handling.

use std::rc::Rc;

use super::lock::ZooKeeperClient;
use super::options::{Adopting, Naming, TokenOf, Watching};
use super::queue::{before, stem};
use super::state::{
    LockAttempt, LockInstruction, OwnZnode, PendingRequest, RequestPurpose, RetainedPlace,
};
use crate::judge::{Ask, Grant, LockId, Mode, Testimony, Token, TruthEnd};
use crate::sim::{Cx, Micros, Outcome, Purpose};
use crate::systems::zookeeper::observer::QueueObserver;
use crate::systems::zookeeper::path::{Path, number_of};
use crate::systems::zookeeper::protocol::{Code, CreateMode, Reply, Request, SessionId, Stat};
use crate::systems::{ClientCx, Locks, asks};

impl ZooKeeperClient {
    /// Joins the queue. Reuses this session's znode if there is one.
    pub(super) fn enter(
        &mut self,
        cx: &mut ClientCx,
        id: u64,
        mode: Mode,
        note: Option<Testimony>,
    ) {
        let Some(attempt) = self.attempt(id) else { return };
        self.change_mode(cx, attempt.lock, mode);
        let session = self.handle.session();
        let place = self.place(attempt.lock);
        if place.znode.as_ref().is_some_and(|znode| Some(znode.session) == session) {
            if let Some(note) = note {
                cx.note(note);
            }
            return self.entered(cx, attempt);
        }
        self.create(cx, id, note);
    }

    /// Switches the lock mode and retains the current znode. The client then creates another znode,
    /// or reuses a retained one.
    fn change_mode(&mut self, cx: &ClientCx, lock: LockId, mode: Mode) {
        let held = cx.state.believes(lock);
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
    pub(super) fn create(&mut self, cx: &mut ClientCx, id: u64, note: Option<Testimony>) {
        let Some(attempt) = self.attempt(id) else { return };
        let (parent, naming) = (self.parent(attempt.lock), self.options.naming);
        if self.place(attempt.lock).unsure && naming != Naming::Plain {
            if let Some(note) =
                note.filter(|note| matches!(note, Testimony::Ask { first: true, .. }))
            {
                cx.note(note);
            }
            return self.find(cx, id, RequestPurpose::Find);
        }
        if naming == Naming::Session && self.handle.session().is_none() {
            // The name needs a session id.
            if let Some(note) = note {
                cx.note(note);
            }
            return self.park(PendingRequest {
                attempt: id,
                lock: attempt.lock,
                aim: RequestPurpose::Create,
            });
        }
        let kept = self.place(attempt.lock).letters.take();
        let first = kept.unwrap_or_else(|| self.first_part(cx));
        let place = self.place(attempt.lock);
        let name = [&*first, stem(place.mode)].concat();
        place.letters = Some(first);
        place.stem = parent.child(&name);
        (place.before, place.watching, place.fired) = (None, None, false);
        let path = place.stem.clone();
        // Request the stat if the token comes from it.
        let stat = matches!(self.options.token, TokenOf::Czxid | TokenOf::Version | TokenOf::Mzxid);
        let mode = CreateMode::EphemeralSequential;
        let request = Request::Create { path, data: "".into(), mode, stat };
        let open = PendingRequest { attempt: id, lock: attempt.lock, aim: RequestPurpose::Create };
        self.ask(cx, open, request, note);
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

    fn find(&mut self, cx: &mut ClientCx, id: u64, aim: RequestPurpose) {
        let Some(attempt) = self.attempt(id) else { return };
        let lock = attempt.lock;
        let request = Request::GetChildren { path: self.parent(lock), watch: false, stat: false };
        let note = asks(lock, Ask::Find, true, None);
        self.ask(cx, PendingRequest { attempt: id, lock, aim }, request, note);
    }

    /// Continues once the client's znode is in the queue.
    fn entered(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        match attempt.word {
            LockInstruction::Acquire => self.list(cx, attempt.id),
            _ => {
                cx.note(Testimony::Answer(attempt.lock, Ask::Enter, Outcome::Ok));
                self.finish(cx, attempt.id, Outcome::Ok);
            }
        }
    }

    /// Lists the queue without a watch. A watch here would wake the client on every change.
    pub(super) fn list(&mut self, cx: &mut ClientCx, id: u64) {
        let Some(attempt) = self.attempt(id) else { return };
        let (lock, session) = (attempt.lock, self.handle.session());
        let place = self.place(lock);
        if place.znode.as_ref().is_none_or(|znode| Some(znode.session) != session) {
            place.znode = None;
            return self.gone(cx, attempt);
        }
        let stat = matches!(self.options.token, TokenOf::Cversion | TokenOf::Pzxid);
        let request = Request::GetChildren { path: self.parent(lock), watch: false, stat };
        let note = asks(lock, Ask::List, true, None);
        self.ask(
            cx,
            PendingRequest { attempt: id, lock, aim: RequestPurpose::List },
            request,
            note,
        );
    }

    /// Handles the loss of the client's znode. `acquire` creates another, and a single step reports
    /// the loss.
    fn gone(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        match attempt.word {
            LockInstruction::Acquire => {
                // Start over with a new prefix, as Curator's `LockInternals` does.
                self.place(attempt.lock).letters = None;
                let note = asks(attempt.lock, Ask::Acquire, false, None);
                self.create(cx, attempt.id, note);
            }
            _ => self.lose(cx, attempt),
        }
    }

    /// Sets a watch to learn when the blocking znode is gone.
    pub(super) fn watch(&mut self, cx: &mut ClientCx, id: u64) {
        let Some(attempt) = self.attempt(id) else { return };
        let (lock, parent) = (attempt.lock, self.parent(attempt.lock));
        let Some(path) = self.place(lock).before.clone() else { return };
        let (aim, request) = match self.options.watching {
            Watching::Parent => {
                let request = Request::GetChildren { path: parent, watch: true, stat: false };
                (RequestPurpose::WatchAll, request)
            }
            _ => (RequestPurpose::Watch, Request::Exists { path, watch: true }),
        };
        let note = asks(lock, self.options.watching.asked(), true, None);
        self.ask(cx, PendingRequest { attempt: id, lock, aim }, request, note);
    }

    /// Checks that the client's znode still exists.
    pub(super) fn renew_it(&mut self, cx: &mut ClientCx, id: u64) {
        let Some(attempt) = self.attempt(id) else { return };
        let Some(path) = self.place(attempt.lock).znode.as_ref().map(|z| z.path.clone()) else {
            return;
        };
        let (lock, note) = (attempt.lock, asks(attempt.lock, Ask::Renew, true, None));
        let open = PendingRequest { attempt: id, lock, aim: RequestPurpose::Renew };
        self.ask(cx, open, Request::Exists { path, watch: false }, note);
    }

    /// Deletes the client's znode to leave the queue.
    pub(super) fn delete(&mut self, cx: &mut ClientCx, id: u64) {
        let Some(attempt) = self.attempt(id) else { return };
        self.delete_again(cx, attempt, true);
    }

    pub(super) fn delete_again(&mut self, cx: &mut ClientCx, attempt: LockAttempt, first: bool) {
        let Some(path) = self.place(attempt.lock).znode.as_ref().map(|z| z.path.clone()) else {
            return self.released(cx, attempt, Outcome::Refused);
        };
        let (lock, note) = (attempt.lock, asks(attempt.lock, Ask::Release, first, None));
        let open = PendingRequest { attempt: attempt.id, lock, aim: RequestPurpose::Delete };
        self.ask(cx, open, Request::Delete { path, version: None }, note);
    }

    fn released(&mut self, cx: &mut ClientCx, attempt: LockAttempt, outcome: Outcome) {
        let place = self.place(attempt.lock);
        (place.znode, place.before, place.watching) = (None, None, None);
        place.fired = false;
        // One release covers all the client's znodes for this lock, newest first.
        if let Some(kept) = place.kept.pop() {
            (place.mode, place.znode) = (kept.mode, Some(kept.znode));
            return self.delete_again(cx, attempt, false);
        }
        self.tidy(cx, attempt.lock);
        cx.note(Testimony::Answer(attempt.lock, Ask::Release, outcome));
        self.finish(cx, attempt.id, outcome);
    }

    /// Deletes an abandoned znode.
    pub(super) fn clean(&mut self, cx: &mut ClientCx, lock: LockId, path: Path) {
        let open = PendingRequest { attempt: 0, lock, aim: RequestPurpose::Clean(path.clone()) };
        self.ask(cx, open, Request::Delete { path, version: None }, None);
    }

    fn tidy(&mut self, cx: &mut ClientCx, lock: LockId) {
        if self.options.deletes_parent {
            let request = Request::Delete { path: self.parent(lock), version: None };
            self.ask(
                cx,
                PendingRequest { attempt: 0, lock, aim: RequestPurpose::Tidy },
                request,
                None,
            );
        }
    }

    /// Handles a reply.
    pub(super) fn answered(&mut self, cx: &mut ClientCx, open: PendingRequest, reply: &Reply) {
        match (open.aim, reply) {
            (RequestPurpose::Clean(_), _) => self.tidy(cx, open.lock),
            (RequestPurpose::FindToClean, Reply::Children(names, _)) => {
                if let Some(path) = self.found(open.lock, names) {
                    self.clean(cx, open.lock, path);
                }
            }
            (RequestPurpose::Create, Reply::Created(path, books)) => {
                self.created(cx, (open.attempt, open.lock), path, *books);
            }
            (aim, reply) => {
                if let Some(attempt) = self.attempt(open.attempt) {
                    self.answer(cx, attempt, aim, reply);
                }
            }
        }
    }

    /// Handles a reply for an instruction that is still waiting.
    fn answer(
        &mut self,
        cx: &mut ClientCx,
        attempt: LockAttempt,
        aim: RequestPurpose,
        reply: &Reply,
    ) {
        let lock = attempt.lock;
        match (aim, reply) {
            (RequestPurpose::Create, Reply::Error(Code::NoNode)) => {
                let path = self.parent(lock);
                let mode = CreateMode::Persistent;
                let request = Request::Create { path, data: "".into(), mode, stat: false };
                let open =
                    PendingRequest { attempt: attempt.id, lock, aim: RequestPurpose::Parent };
                self.ask(cx, open, request, None);
            }
            (RequestPurpose::Create, _) => {
                self.told(cx, lock, Outcome::Refused);
                self.finish(cx, attempt.id, Outcome::Refused);
            }
            (RequestPurpose::Parent, _) => {
                self.create(cx, attempt.id, asks(lock, Ask::Acquire, false, None))
            }
            (RequestPurpose::Find, reply) => self.looked(cx, attempt, reply),
            (RequestPurpose::Owner(path), Reply::Stat(stat)) => {
                self.adopt(cx, attempt, path, *stat)
            }
            (RequestPurpose::Owner(_), _) => self.anew(cx, attempt),
            (RequestPurpose::Books, Reply::Stat(stat)) => {
                cx.note(Testimony::Answer(lock, Ask::Token, Outcome::Ok));
                if let Some(znode) = &mut self.place(lock).znode {
                    znode.books = Some(*stat);
                }
                self.hold(cx, attempt);
            }
            (RequestPurpose::Books, _) => {
                cx.note(Testimony::Answer(lock, Ask::Token, Outcome::Refused));
                self.gone(cx, attempt);
            }
            (RequestPurpose::List, Reply::Children(names, books)) => {
                self.place(lock).parent = *books;
                self.listed(cx, attempt, names);
            }
            (RequestPurpose::List, _) => self.gone(cx, attempt),
            (RequestPurpose::Watch | RequestPurpose::WatchAll, reply) => {
                self.set(cx, attempt, reply)
            }
            (RequestPurpose::Renew, Reply::Stat(stat)) if stat.owner == self.handle.session() => {
                cx.note(Testimony::Answer(lock, Ask::Renew, Outcome::Ok));
                self.finish(cx, attempt.id, Outcome::Ok);
            }
            (RequestPurpose::Renew, _) => {
                self.place(lock).znode = None;
                cx.refused(attempt.task, lock, Ask::Renew);
                self.finish(cx, attempt.id, Outcome::Refused);
            }
            (RequestPurpose::Delete, reply) => {
                let done = if *reply == Reply::Done { Outcome::Ok } else { Outcome::Refused };
                self.released(cx, attempt, done);
            }
            (RequestPurpose::Clean(_) | RequestPurpose::FindToClean | RequestPurpose::Tidy, _) => {}
        }
    }

    fn created(
        &mut self,
        cx: &mut ClientCx,
        (id, lock): (u64, LockId),
        path: &Path,
        books: Option<Stat>,
    ) {
        let Some(attempt) = self.attempt(id) else {
            // The program has abandoned the attempt.
            return self.clean(cx, lock, path.clone());
        };
        let Some(session) = self.handle.session() else { return };
        self.own(attempt.lock, OwnZnode { path: path.clone(), session, books, strange: false });
        self.entered(cx, attempt);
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

    fn looked(&mut self, cx: &mut ClientCx, attempt: LockAttempt, reply: &Reply) {
        let names = if let Reply::Children(names, _) = reply { &names[..] } else { &[] };
        let found = self.found(attempt.lock, names);
        let outcome = if found.is_some() { Outcome::Ok } else { Outcome::Refused };
        cx.note(Testimony::Answer(attempt.lock, Ask::Find, outcome));
        let (lock, id) = (attempt.lock, attempt.id);
        match found {
            None => self.anew(cx, attempt),
            Some(path) if self.options.adopting != Adopting::OwnSession => {
                if let Some(session) = self.handle.session() {
                    let strange = self.options.adopting == Adopting::AsAnothers;
                    self.own(lock, OwnZnode { path, session, books: None, strange });
                    self.entered(cx, attempt);
                }
            }
            Some(path) => {
                let open =
                    PendingRequest { attempt: id, lock, aim: RequestPurpose::Owner(path.clone()) };
                self.ask(cx, open, Request::Exists { path, watch: false }, None);
            }
        }
    }

    /// Retries the create, because the unanswered one left no znode.
    fn anew(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        self.place(attempt.lock).unsure = false;
        self.create(cx, attempt.id, asks(attempt.lock, Ask::Acquire, false, None));
    }

    /// Adopts a found znode if the current session owns it. A znode of an ended session is about to
    /// vanish, so the client deletes it (CURATOR-498).
    fn adopt(&mut self, cx: &mut ClientCx, attempt: LockAttempt, path: Path, books: Stat) {
        match self.handle.session() {
            Some(session) if books.owner == Some(session) => {
                self.own(
                    attempt.lock,
                    OwnZnode { path, session, books: Some(books), strange: false },
                );
                self.entered(cx, attempt);
            }
            _ => {
                self.clean(cx, attempt.lock, path);
                self.anew(cx, attempt);
            }
        }
    }

    fn listed(&mut self, cx: &mut ClientCx, attempt: LockAttempt, names: &[Rc<str>]) {
        let lock = attempt.lock;
        let Some(line) = self.line(lock, names) else {
            self.place(lock).znode = None;
            cx.note(Testimony::Answer(lock, Ask::List, Outcome::Lost));
            return self.gone(cx, attempt);
        };
        if line.is_empty() {
            cx.note(Testimony::Answer(lock, Ask::List, Outcome::Ok));
            return self.hold(cx, attempt);
        }
        cx.note(Testimony::Answer(lock, Ask::List, Outcome::Refused));
        match attempt.word {
            LockInstruction::Acquire => self.watch(cx, attempt.id),
            _ => self.finish(cx, attempt.id, Outcome::Refused),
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
    fn set(&mut self, cx: &mut ClientCx, attempt: LockAttempt, reply: &Reply) {
        let lock = attempt.lock;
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
            let of = owner.and_then(|session| cx.observer::<QueueObserver>().client(session));
            let place = self.place(lock);
            (place.watching, place.fired) = (path.map(|path| (path, of)), false);
        }
        cx.note(Testimony::Answer(lock, self.options.watching.asked(), outcome));
        match (attempt.word, set) {
            (LockInstruction::Acquire, true) => self.await_it(cx, attempt.id),
            (LockInstruction::Acquire, false) => self.list(cx, attempt.id),
            _ => self.finish(cx, attempt.id, outcome),
        }
    }

    /// Starts the client's belief that it holds the lock, once no znode blocks it.
    fn hold(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        let (lock, session) = (attempt.lock, self.handle.session());
        let rule = self.options.token;
        let place = self.place(lock);
        let (mode, parent) = (place.mode, place.parent);
        let Some(znode) = place.znode.clone() else { return self.gone(cx, attempt) };
        let own = matches!(rule, TokenOf::Czxid | TokenOf::Version | TokenOf::Mzxid);
        if own && znode.books.is_none() {
            let request = Request::Exists { path: znode.path, watch: false };
            let note = asks(lock, Ask::Token, true, None);
            let open = PendingRequest { attempt: attempt.id, lock, aim: RequestPurpose::Books };
            return self.ask(cx, open, request, note);
        }
        if !cx.waits(attempt.task) {
            // The task that asked was stopped: no code of the client consumes the grant.
            self.told(cx, lock, Outcome::Closed);
            return self.finish(cx, attempt.id, Outcome::Closed);
        }
        let owns = |kept: &RetainedPlace| kept.held && kept.mode == Mode::Exclusive;
        if self.place(lock).kept.iter().any(owns) && cx.state.believes(lock) {
            // The client already holds the lock exclusively and keeps it that way.
            self.told(cx, lock, Outcome::Ok);
            return self.finish(cx, attempt.id, Outcome::Ok);
        }
        let token = shown(rule, &znode, parent, session);
        // Look up the grant that the client consumes, for testimony only.
        let grant = match cx.observer::<QueueObserver>().grant_of(lock, &znode.path) {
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
        cx.believe((attempt.task, lock), mode, grant, token, None);
        self.finish(cx, attempt.id, Outcome::Ok);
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
