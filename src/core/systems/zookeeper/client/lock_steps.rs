//! The steps of the lock recipe and the request that each one sends.

use super::lock::ZooKeeperClient;
use super::options::{Naming, Watching};
use super::queue_order::stem;
use super::state::{LockAttempt, LockInstruction, PendingRequest, RequestPurpose, RetainedPlace};
use crate::judge::{Ask, LockId, Mode, Testimony};
use crate::sim::{Cx, Outcome, Purpose};
use crate::systems::zookeeper::path::Path;
use crate::systems::zookeeper::protocol::{CreateMode, Request};
use crate::systems::zookeeper::token_source::TokenSource;
use crate::systems::{ClientCx, Locks, asks};

impl ZooKeeperClient {
    /// Joins the queue. Reuses this session's znode if there is one.
    pub(super) fn enter(
        &mut self,
        cx: &mut ClientCx,
        attempt: LockAttempt,
        mode: Mode,
        note: Option<Testimony>,
    ) {
        self.change_mode(cx, attempt.lock, mode);
        let session = self.handle.session();
        let is_second_mutex = self.options.counts_holds
            && attempt.word != LockInstruction::Acquire
            && cx.state.believes(attempt.lock);
        let place = self.place(attempt.lock);
        if let Some(znode) = place.znode.take_if(|_| is_second_mutex) {
            // The first mutex is no hold of the second one, so that must wait for it.
            place.kept.push(RetainedPlace { mode, znode, held: false });
        }
        if place.znode.as_ref().is_some_and(|znode| Some(znode.session) == session) {
            if let Some(note) = note {
                cx.note(note);
            }
            return self.entered(cx, attempt);
        }
        self.create(cx, attempt, note);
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
    pub(super) fn create(
        &mut self,
        cx: &mut ClientCx,
        attempt: LockAttempt,
        note: Option<Testimony>,
    ) {
        let (parent, naming) = (self.parent(attempt.lock), self.options.naming);
        if self.place(attempt.lock).unsure && naming != Naming::Plain {
            if let Some(note) =
                note.filter(|note| matches!(note, Testimony::Ask { first: true, .. }))
            {
                cx.note(note);
            }
            return self.find(cx, attempt);
        }
        if naming == Naming::Session && self.handle.session().is_none() {
            // The name needs a session id.
            if let Some(note) = note {
                cx.note(note);
            }
            return self.park(attempt.request(RequestPurpose::Create));
        }
        let kept = self.place(attempt.lock).letters.take();
        let first = kept.unwrap_or_else(|| self.first_part(cx));
        let place = self.place(attempt.lock);
        let name = [&*first, stem(place.mode)].concat();
        place.letters = Some(first);
        place.stem = parent.child(&name);
        (place.before, place.watching, place.fired) = (None, None, false);
        let path = place.stem.clone();
        let stat = self.options.token.needs_stat();
        let mode = CreateMode::EphemeralSequential;
        let request = Request::Create { path, data: "".into(), mode, stat };
        let open = attempt.request(RequestPurpose::Create);
        self.ask(cx, open, request, note);
    }

    /// The znode's name prefix. All retries of one create share it (Curator's `ProtectedMode`).
    fn first_part(&mut self, cx: &Cx<'_, Locks>) -> String {
        match self.options.naming {
            Naming::Plain => String::new(),
            Naming::Session => {
                let session = self.handle.session().map_or(0, |session| session.token().0);
                ["x-", &session.to_string(), "-"].concat()
            }
            Naming::Guid => self.new_guid(cx),
        }
    }

    /// A real GUID has 128 bits. Four hexadecimal digits keep the names readable.
    pub(super) fn new_guid(&mut self, cx: &Cx<'_, Locks>) -> String {
        // The low byte identifies the client, and the high byte identifies the attempt.
        let drawn = cx.random(Purpose::LockValue, 0).wrapping_add(self.names * 157);
        self.names += 1;
        let guid = (drawn & 0xff) << 8 | u64::from(cx.me().0) & 0xff;
        format!("{guid:04x}-")
    }

    fn find(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        let lock = attempt.lock;
        let request = Request::GetChildren { path: self.parent(lock), watch: false, stat: false };
        let note = asks(lock, Ask::Find, true, None);
        self.ask(cx, attempt.request(RequestPurpose::Find), request, note);
    }

    /// Continues once the client's znode is in the queue.
    pub(super) fn entered(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        match attempt.word {
            LockInstruction::Acquire => self.list(cx, attempt),
            _ => {
                cx.note(Testimony::Answer(attempt.lock, Ask::Enter, Outcome::Ok));
                self.finish(cx, attempt.id, Outcome::Ok);
            }
        }
    }

    /// Lists the queue without a watch. A watch here would wake the client on every change.
    pub(super) fn list(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        let (lock, session) = (attempt.lock, self.handle.session());
        let place = self.place(lock);
        if place.znode.as_ref().is_none_or(|znode| Some(znode.session) != session) {
            place.znode = None;
            return self.gone(cx, attempt);
        }
        let stat = matches!(self.options.token, TokenSource::Cversion | TokenSource::Pzxid);
        let request = Request::GetChildren { path: self.parent(lock), watch: false, stat };
        let note = asks(lock, Ask::List, true, None);
        self.ask(cx, attempt.request(RequestPurpose::List), request, note);
    }

    /// Handles the loss of the client's znode. `acquire` creates another, and a single step reports
    /// the loss.
    pub(super) fn gone(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        match attempt.word {
            LockInstruction::Acquire => {
                // Start over with a new prefix, as Curator's `LockInternals` does.
                self.place(attempt.lock).letters = None;
                let note = asks(attempt.lock, Ask::Acquire, false, None);
                self.create(cx, attempt, note);
            }
            _ => self.conclude(cx, attempt, Outcome::Lost),
        }
    }

    /// Sets a watch to learn when the blocking znode is gone.
    pub(super) fn watch(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        let (lock, parent) = (attempt.lock, self.parent(attempt.lock));
        let Some(path) = self.watched(lock) else { return };
        let request = match self.watching(lock) {
            Watching::Parent => Request::GetChildren { path: parent, watch: true, stat: false },
            _ => Request::Exists { path, watch: true },
        };
        let note = asks(lock, self.watching(lock).asked(), true, None);
        self.ask(cx, attempt.request(RequestPurpose::Watch), request, note);
    }

    /// Checks that the client's znode still exists.
    pub(super) fn renew_it(&mut self, cx: &mut ClientCx, attempt: LockAttempt) {
        let Some(path) = self.place(attempt.lock).znode.as_ref().map(|z| z.path.clone()) else {
            return;
        };
        let note = asks(attempt.lock, Ask::Renew, true, None);
        let open = attempt.request(RequestPurpose::Renew);
        self.ask(cx, open, Request::Exists { path, watch: false }, note);
    }

    /// Deletes the client's znode to leave the queue.
    pub(super) fn delete(&mut self, cx: &mut ClientCx, attempt: LockAttempt, first: bool) {
        let Some(path) = self.place(attempt.lock).znode.as_ref().map(|z| z.path.clone()) else {
            return self.released(cx, attempt, Outcome::Refused);
        };
        let note = asks(attempt.lock, Ask::Release, first, None);
        let open = attempt.request(RequestPurpose::Delete);
        self.ask(cx, open, Request::Delete { path, version: None }, note);
    }

    pub(super) fn released(&mut self, cx: &mut ClientCx, attempt: LockAttempt, outcome: Outcome) {
        let place = self.place(attempt.lock);
        (place.znode, place.before, place.watching) = (None, None, None);
        place.fired = false;
        // One release covers all the client's znodes for this lock, newest first.
        if let Some(kept) = place.kept.pop() {
            (place.mode, place.znode) = (kept.mode, Some(kept.znode));
            return self.delete(cx, attempt, false);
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

    pub(super) fn tidy(&mut self, cx: &mut ClientCx, lock: LockId) {
        if self.options.deletes_parent {
            let request = Request::Delete { path: self.parent(lock), version: None };
            let open = PendingRequest { attempt: 0, lock, aim: RequestPurpose::Tidy };
            self.ask(cx, open, request, None);
        }
    }
}
