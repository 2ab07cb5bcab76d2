//! Runs the calls that a program names. Each is sent once, and the program decides what follows.

use super::call_state::{NO_NUMBER, News, OpenCall};
use super::call_words::{Call, CallKind, PREFIX};
use super::lock::ZooKeeperClient;
use crate::judge::{Ask, BeliefEnd, LockId, OwnEvent, Testimony};
use crate::sim::{Expr, Flow, Outcome};
use crate::systems::zookeeper::events::{
    LOOK, NEW_SESSION, NO_ZNODE, NO_ZNODE_OF_GUESSED_NAME, PARENT_STAYS,
};
use crate::systems::zookeeper::labels::znode;
use crate::systems::zookeeper::observer::{COPY_OF_ZNODE, QueueObserver};
use crate::systems::zookeeper::path::{Path, number_of};
use crate::systems::zookeeper::protocol::{Reply, Request};
use crate::systems::{ClientCx, asks};

impl ZooKeeperClient {
    /// Waits for the watcher. Without a watch that can fire, that is for ever.
    pub(super) fn await_news(
        &mut self,
        cx: &mut ClientCx,
        task: usize,
        into: Option<usize>,
    ) -> Flow {
        if !self.named.news.is_empty() {
            return Flow::Done(self.named.news.remove(0).tell(cx, into));
        }
        self.named.waiting.push((task, into));
        self.waiting(cx, "await", None)
    }

    /// Tells the program that its session has expired.
    pub(super) fn named_session_expired(&mut self, cx: &mut ClientCx) {
        if self.named.is_used {
            cx.note(Testimony::Own(NEW_SESSION.event()));
        }
        // A znode of the old session is about to go, so `pick own` must not find it.
        self.named.guid = None;
        self.named.notify(cx, News::SessionExpired);
    }

    /// What the names of this session's znodes begin with.
    fn guid_prefix(&mut self, cx: &ClientCx) -> String {
        if self.seeks_own_znode && self.named.guid.is_none() {
            self.named.guid = Some(self.new_guid(cx));
        }
        self.named.guid.clone().unwrap_or_default()
    }

    /// Looks in the last listing for the znode that has this client's GUID.
    pub(super) fn pick_own(&mut self, cx: &mut ClientCx, into: usize) -> Flow {
        self.named.charge_scan(cx);
        let Some((lock, path)) = self.named.listed_lock.zip(self.named.listed_with_guid()) else {
            cx.set_local(into, NO_NUMBER);
            return Flow::Done(Outcome::Refused);
        };
        cx.set_local(into, number_of(path.name()).map_or(NO_NUMBER, i64::from));
        if !self.named.created.contains(&path) {
            // The reply to its `create` was lost, so the client's wait begins anew here.
            self.named.record_own_znode(lock, &path);
            self.place(lock).wants = true;
            cx.note(Testimony::Ask { lock, ask: Ask::Acquire, first: true, within: None });
            cx.note(Testimony::Answer(lock, Ask::Find, Outcome::Ok));
        }
        Flow::Done(Outcome::Ok)
    }

    /// The znode with a number. One that the client has never seen has the usual name.
    fn numbered(&self, cx: &ClientCx, lock: LockId, number: &Expr) -> Path {
        let (parent, named) = (self.parent(lock), &self.named);
        let written = number.eval(cx.locals());
        // No znode has a number past 32 bits, but a program can ask for one.
        let Ok(number) = i32::try_from(written) else {
            return parent.child(&format!("{PREFIX}{written}"));
        };
        let is_it = |path: &&Path| {
            number_of(path.name()) == Some(number) && path.parent().as_ref() == Some(&parent)
        };
        let known =
            named.by_number.get(&(lock, number)).or_else(|| named.listed.iter().find(is_it));
        known.cloned().unwrap_or_else(|| parent.child(PREFIX).numbered(number))
    }

    pub(super) fn send_named(&mut self, cx: &mut ClientCx, task: usize, call: &Call) -> Flow {
        let (lock, parent) = (call.lock, self.parent(call.lock));
        self.named.is_used = true;
        let (request, ask) = match &call.kind {
            CallKind::Create { prefix, mode } => {
                self.place(lock).wants = true;
                let name = self.guid_prefix(cx) + prefix;
                let (path, data) = (parent.child(&name), "".into());
                (Request::Create { path, data, mode: *mode, stat: false }, Some(Ask::Acquire))
            }
            &CallKind::GetChildren { watch } => {
                let ask = if watch { Ask::WatchAll } else { Ask::List };
                (Request::GetChildren { path: parent, watch, stat: false }, Some(ask))
            }
            CallKind::Exists { number, watch } => {
                let path = self.numbered(cx, lock, number);
                (Request::Exists { path, watch: *watch }, watch.then_some(Ask::Watch))
            }
            CallKind::Delete { number } => {
                let path = self.numbered(cx, lock, number);
                let is_own = |number| self.named.by_number.contains_key(&(lock, number));
                let ask = number_of(path.name()).is_some_and(is_own).then_some(Ask::Release);
                (Request::Delete { path, version: None }, ask)
            }
        };
        if ask == Some(Ask::Release) {
            cx.release(task, lock);
            // A waiter withdraws from the queue. Nothing has timed out.
            if std::mem::take(&mut self.place(lock).wants) {
                cx.note(Testimony::Doubt(lock, BeliefEnd::Released));
            }
        }
        let note = match &call.kind {
            CallKind::Exists { number, watch: false } => {
                let value = Some(number.eval(cx.locals()));
                Some(Testimony::Own(OwnEvent { lock: Some(lock), value, ..LOOK.event() }))
            }
            _ => ask.and_then(|ask| asks(lock, ask, true, None)),
        };
        let (verb, number) = (request.name(), self.handle.ask(cx, request.clone(), note));
        self.named.open.push(OpenCall { number, task, lock, request, ask, into: call.into });
        self.waiting(cx, verb, None)
    }

    /// Ends a named call, if the number is of one. Without a reply, the connection has broken.
    pub(super) fn named_answered(&mut self, cx: &mut ClientCx, number: u64, reply: Option<&Reply>) {
        let Some(index) = self.named.open.iter().position(|open| open.number == number) else {
            return;
        };
        let OpenCall { task, lock, request, ask, into, .. } = self.named.open.remove(index);
        let outcome = match reply {
            None => Outcome::Closed,
            Some(Reply::Error(_)) => Outcome::Refused,
            Some(_) => Outcome::Ok,
        };
        let mut result = i64::from(outcome == Outcome::Ok);
        match (request, reply) {
            (_, Some(Reply::Created(path, _))) => {
                result = number_of(path.name()).map_or(NO_NUMBER, i64::from);
                self.named.record_own_znode(lock, path);
            }
            (Request::Exists { path, .. }, Some(Reply::Error(_))) => {
                let text = Some(znode(path.name()).into());
                let is_guess =
                    self.named.listed_lock.is_none() && !self.named.created.contains(&path);
                let spec = if is_guess { &NO_ZNODE_OF_GUESSED_NAME } else { &NO_ZNODE };
                cx.note(Testimony::Own(OwnEvent { lock: Some(lock), text, ..spec.event() }));
            }
            (Request::Delete { .. }, Some(Reply::Done)) if self.options.deletes_parent => {
                cx.note(Testimony::Own(PARENT_STAYS.event()));
            }
            (Request::Create { .. }, _) => result = NO_NUMBER,
            (Request::GetChildren { path, watch, .. }, Some(Reply::Children(names, _))) => {
                cx.charge_file_scan(COPY_OF_ZNODE * names.len() as u64);
                self.named.listed = names.iter().map(|name| path.child(name)).collect();
                self.named.listed_lock = Some(lock);
                if watch {
                    self.place(lock).watching = Some((path, None));
                }
            }
            (Request::Exists { path, watch: true }, Some(Reply::Stat(stat))) => {
                let of = stat.owner.and_then(|own| cx.observer::<QueueObserver>().client(own));
                self.place(lock).watching = Some((path, of));
            }
            _ => {}
        }
        if let Some(place) = into.filter(|_| cx.waits(task)) {
            cx.set_local(place, result);
        }
        match ask {
            Some(Ask::Acquire) if outcome != Outcome::Ok => self.told(cx, lock, outcome),
            Some(Ask::Acquire) => _ = cx.note(Testimony::Answer(lock, Ask::Enter, outcome)),
            // The answer to a listing would say who is first, and that is the program's business.
            Some(Ask::List) | None => {}
            Some(ask) => _ = cx.note(Testimony::Answer(lock, ask, outcome)),
        }
        cx.finish(task, outcome);
    }
}
