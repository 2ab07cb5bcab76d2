//! Handles the reply to each step of the lock recipe, and chooses the next step.

use std::rc::Rc;

use super::lock::ZooKeeperClient;
use super::options::{Adopting, Watching};
use super::queue_order::before;
use super::state::{
    LockAttempt, LockInstruction, OwnZnode, PendingRequest, RequestPurpose, RetainedPlace,
};
use crate::judge::{Ask, LockId, Mode, Testimony, Token};
use crate::sim::Outcome;
use crate::systems::zookeeper::observer::QueueObserver;
use crate::systems::zookeeper::path::{Path, number_of};
use crate::systems::zookeeper::protocol::{Code, CreateMode, Reply, Request, SessionId, Stat};
use crate::systems::zookeeper::token_source::TokenSource;
use crate::systems::{ClientCx, asks};

impl ZooKeeperClient {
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
                let open = attempt.request(RequestPurpose::Parent);
                self.ask(cx, open, request, None);
            }
            (RequestPurpose::Create, _) => self.conclude(cx, attempt, Outcome::Refused),
            (RequestPurpose::Parent, _) => {
                self.create(cx, attempt, asks(lock, Ask::Acquire, false, None))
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
            (RequestPurpose::Watch, reply) => self.set(cx, attempt, reply),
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
        let znode = OwnZnode { path: path.clone(), session, books, strange: false };
        self.enter_with(cx, attempt, znode);
    }

    /// Continues with this znode as the client's own.
    fn enter_with(&mut self, cx: &mut ClientCx, attempt: LockAttempt, znode: OwnZnode) {
        let place = self.place(attempt.lock);
        place.unsure = false;
        place.znode = Some(znode);
        self.entered(cx, attempt);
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
        match found {
            None => self.anew(cx, attempt),
            Some(path) if self.options.adopting != Adopting::OwnSession => {
                if let Some(session) = self.handle.session() {
                    let strange = self.options.adopting == Adopting::AsAnothers;
                    self.enter_with(cx, attempt, OwnZnode { path, session, books: None, strange });
                }
            }
            Some(path) => {
                let open = attempt.request(RequestPurpose::Owner(path.clone()));
                self.ask(cx, open, Request::Exists { path, watch: false }, None);
            }
        }
    }

    /// Retries the create, because the unanswered one left no znode.
    fn anew(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        self.place(attempt.lock).unsure = false;
        self.create(cx, attempt, asks(attempt.lock, Ask::Acquire, false, None));
    }

    /// Adopts a found znode if the current session owns it. A znode of an ended session is about to
    /// vanish, so the client deletes it (CURATOR-498).
    fn adopt(&mut self, cx: &mut ClientCx, attempt: LockAttempt, path: Path, books: Stat) {
        match self.handle.session() {
            Some(session) if books.owner == Some(session) => {
                let znode = OwnZnode { path, session, books: Some(books), strange: false };
                self.enter_with(cx, attempt, znode);
            }
            _ => {
                self.clean(cx, attempt.lock, path);
                self.anew(cx, attempt);
            }
        }
    }

    fn listed(&mut self, cx: &mut ClientCx, attempt: LockAttempt, names: &[Rc<str>]) {
        let lock = attempt.lock;
        let Some(is_first) = self.take_listing(lock, names) else {
            self.place(lock).znode = None;
            cx.note(Testimony::Answer(lock, Ask::List, Outcome::Lost));
            return self.gone(cx, attempt);
        };
        if is_first {
            cx.note(Testimony::Answer(lock, Ask::List, Outcome::Ok));
            return self.hold(cx, attempt);
        }
        cx.note(Testimony::Answer(lock, Ask::List, Outcome::Refused));
        match attempt.word {
            LockInstruction::Acquire => self.watch(cx, attempt),
            _ => self.finish(cx, attempt.id, Outcome::Refused),
        }
    }

    /// Stores the znode to watch. Returns whether none blocks this client, or `None` if its own is gone.
    fn take_listing(&mut self, lock: LockId, names: &[Rc<str>]) -> Option<bool> {
        let (parent, options) = (self.parent(lock), self.options);
        let place = self.place(lock);
        let (mine, strange) = place.znode.as_ref().map(|own| (own.path.clone(), own.strange))?;
        let mut ends = before(names, mine.name(), options.sorting)?;
        if strange {
            ends = Some((ends.map_or(mine.name(), |ends| ends.0), mine.name()));
        }
        let owns = |kept: &RetainedPlace| kept.held && kept.mode == Mode::Exclusive;
        if place.mode == Mode::Shared && place.kept.iter().any(owns) {
            // An exclusive holder may also read (Curator's `InterProcessReadWriteLock`). But a
            // writer waits for every reader, including itself.
            ends = None;
        }
        place.first = ends.map(|(first, _)| parent.child(first));
        place.before = ends.map(|(first, last)| match options.watching {
            Watching::Predecessor => parent.child(last),
            Watching::Lowest => parent.child(first),
            Watching::Parent => parent.clone(),
        });
        Some(ends.is_none())
    }

    /// Handles a watch reply: either the watch is set, or its target is already gone.
    fn set(&mut self, cx: &mut ClientCx, attempt: LockAttempt, reply: &Reply) {
        let lock = attempt.lock;
        // The reply to a parent watch lists the current children.
        let first = match reply {
            Reply::Children(names, _) => self.take_listing(lock, names).unwrap_or(true),
            _ => false,
        };
        let set = !first && !matches!(reply, Reply::Error(_));
        let outcome = if set { Outcome::Ok } else { Outcome::Refused };
        // The server keeps the watch of an `exists` that has found nothing.
        let is_left =
            !first && self.options.awaits_missing && attempt.word != LockInstruction::Acquire;
        if set || is_left {
            let path = self.watched(lock);
            let owner = if let Reply::Stat(stat) = reply { stat.owner } else { None };
            let of = owner.and_then(|session| cx.observer::<QueueObserver>().client(session));
            let place = self.place(lock);
            (place.watching, place.fired) = (path.map(|path| (path, of)), false);
        }
        cx.note(Testimony::Answer(lock, self.watching(lock).asked(), outcome));
        match (attempt.word, set) {
            (LockInstruction::Acquire, true) => self.await_it(cx, attempt),
            (LockInstruction::Acquire, false) => self.list(cx, attempt),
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
        if rule.needs_stat() && znode.books.is_none() {
            let request = Request::Exists { path: znode.path, watch: false };
            let note = asks(lock, Ask::Token, true, None);
            let open = attempt.request(RequestPurpose::Books);
            return self.ask(cx, open, request, note);
        }
        if !cx.waits(attempt.task) {
            // The task was stopped, so nobody uses the lock. The request has still succeeded.
            self.told(cx, lock, Outcome::Ok);
            return self.finish(cx, attempt.id, Outcome::Closed);
        }
        let owns = |kept: &RetainedPlace| kept.held && kept.mode == Mode::Exclusive;
        if self.place(lock).kept.iter().any(owns) && cx.state.believes(lock) {
            // The client already holds the lock exclusively and keeps it that way.
            cx.hand_token(attempt.task, lock);
            return self.conclude(cx, attempt, Outcome::Ok);
        }
        let token = shown(rule, &znode, parent, session);
        // Look up the grant that the client consumes, for testimony only.
        let grant = match cx.observer::<QueueObserver>().grant_of(lock, &znode.path) {
            Some((grant, shown)) => {
                let own = (cx.me(), &znode.path);
                if let Some(token) = token
                    && (cx.observer::<QueueObserver>().use_token(lock, own, token)
                        || shown.is_none())
                {
                    // A value that the client reads itself is the grant's token from here on.
                    cx.note(Testimony::Mint(grant, token));
                }
                grant
            }
            None => cx.assume_grant(lock, mode, token),
        };
        self.told(cx, lock, Outcome::Ok);
        self.place(lock).nested = Some((attempt.task, mode, 0));
        cx.believe((attempt.task, lock), mode, grant, token, None);
        self.finish(cx, attempt.id, Outcome::Ok);
    }
}

/// The token that the client sends to the resource.
fn shown(
    rule: TokenSource,
    znode: &OwnZnode,
    parent: Option<Stat>,
    session: Option<SessionId>,
) -> Option<Token> {
    let count = |number: i32| Token(number.into());
    Some(match rule {
        TokenSource::Czxid => znode.books?.czxid.token(),
        TokenSource::Mzxid => znode.books?.mzxid.token(),
        TokenSource::Version => count(znode.books?.version),
        TokenSource::Sequence => count(number_of(znode.path.name())?),
        TokenSource::Cversion => count(parent?.cversion),
        TokenSource::Pzxid => parent?.pzxid.token(),
        TokenSource::Session => session?.token(),
    })
}
