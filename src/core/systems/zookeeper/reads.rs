//! A server's local reads and watch notifications.

use super::observer::QueueObserver;
use super::path::Path;
use super::protocol::{Change, Code, Packet, Reply, Request, Zxid};
use super::server::Server;
use super::tree::Znode;
use super::watches::WatchTarget;
use crate::judge::{LockId, Testimony};
use crate::sim::{ConnId, Cx};
use crate::systems::{Body, Locks, commits};

impl Server {
    /// Looks up a znode for a read. The empty path also names the root, but writes reject it
    /// (`DataTree`; recorded in `bad_paths`).
    fn node(&self, path: &Path) -> Option<&Znode> {
        if path.as_str().is_empty() { self.tree.get(&Path::new("/")) } else { self.tree.get(path) }
    }

    /// Answers a request from local state.
    pub(super) fn read(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        conn: ConnId,
        request: &Request,
    ) -> Reply {
        let missing = Reply::Error(Code::NoNode);
        match request {
            Request::Exists { path, watch } => {
                // A watch on a missing znode reports its creation.
                if *watch {
                    self.watch(cx, WatchTarget::Node, path, conn);
                }
                self.node(path).map_or(missing, |node| Reply::Stat(node.stat()))
            }
            Request::GetData { path, watch } => {
                let Some(node) = self.node(path) else { return missing };
                let reply = Reply::Data(node.data.clone(), node.stat());
                if *watch {
                    self.watch(cx, WatchTarget::Node, path, conn);
                }
                reply
            }
            Request::GetChildren { path, watch, stat } => {
                let Some(node) = self.node(path) else { return missing };
                let names = node.children.iter().cloned().collect();
                let reply = Reply::Children(names, stat.then(|| node.stat()));
                if *watch {
                    self.watch(cx, WatchTarget::Children, path, conn);
                }
                reply
            }
            Request::SetWatches { seen, data, exist, child } => {
                self.set_watches(cx, conn, *seen, [data, exist, child]);
                Reply::Done
            }
            Request::AddWatch { path, mode } => {
                self.watches.add(path, conn, *mode);
                Reply::Done
            }
            Request::RemoveWatches { path, kind } => match self.watches.remove(path, conn, *kind) {
                true => Reply::Done,
                false => Reply::Error(Code::NoWatcher),
            },
            _ => Reply::Done,
        }
    }

    /// Tells the observer what the next reply rests on, because this server may lag.
    pub(super) fn note_read(&self, cx: &mut Cx<'_, Locks>, request: &Request) {
        match request {
            Request::Exists { path, .. } | Request::GetData { path, .. } => {
                commits::answers_from(cx, self.last.0, &|changed| changed == path.as_str());
            }
            Request::GetChildren { path, .. } => self.note_read_of_children(cx, path),
            _ => {}
        }
    }

    pub(super) fn note_read_of_children(&self, cx: &mut Cx<'_, Locks>, parent: &Path) {
        commits::answers_from(cx, self.last.0, &|changed| {
            changed == parent.as_str() || Path::new(changed).parent().as_ref() == Some(parent)
        });
    }

    /// Sets a watch. Testifies if the watch is on a lock queue or one of its entries.
    fn watch(&mut self, cx: &mut Cx<'_, Locks>, on: WatchTarget, path: &Path, conn: ConnId) {
        self.watches.set(on, path, conn);
        let watcher = self.links.iter().find(|link| link.conn == conn).map(|link| link.peer);
        let (Some(lock), Some(watcher)) = (self.lock_of(path), watcher) else { return };
        let whole = on == WatchTarget::Children && self.start.locks.contains(path);
        let of = self.tree.get(path).and_then(|node| self.client(node.owner));
        if whole || of.is_some() {
            cx.note(Testimony::Watched { lock, watcher, of: of.filter(|_| !whole) });
        }
    }

    /// Restores an earlier connection's watches and reports missed changes at once. A znode created
    /// and deleted in between goes unnoticed.
    ///
    /// Source: `DataTree.setWatches`; recorded in `connection_loss_and_resume`.
    fn set_watches(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        conn: ConnId,
        seen: Zxid,
        [data, exist, child]: [&[Path]; 3],
    ) {
        for path in data {
            match self.node(path) {
                None => self.tell_watcher(cx, conn, Change::Deleted, path),
                Some(n) if n.mzxid > seen => self.tell_watcher(cx, conn, Change::DataChanged, path),
                Some(_) => self.watch(cx, WatchTarget::Node, path, conn),
            }
        }
        for path in exist {
            match self.node(path) {
                Some(_) => self.tell_watcher(cx, conn, Change::Created, path),
                None => self.watch(cx, WatchTarget::Node, path, conn),
            }
        }
        for path in child {
            match self.node(path) {
                None => self.tell_watcher(cx, conn, Change::Deleted, path),
                Some(n) if n.pzxid > seen => {
                    self.tell_watcher(cx, conn, Change::ChildrenChanged, path);
                }
                Some(_) => self.watch(cx, WatchTarget::Children, path, conn),
            }
        }
    }

    /// Sends a watch event. Testifies if the event wakes a lock waiter.
    pub(super) fn tell_watcher(
        &self,
        cx: &mut Cx<'_, Locks>,
        conn: ConnId,
        change: Change,
        path: &Path,
    ) {
        let lock = self.lock_of(path);
        let link = self.links.iter().find(|link| link.conn == conn);
        let wakes = lock.zip(link).filter(|(lock, link)| {
            cx.observer::<QueueObserver>().waited(*lock, link.session, self.last)
        });
        let note = wakes.map(|(lock, link)| Testimony::Wake(lock, link.peer));
        let packet = Packet::Event(change, path.clone());
        cx.send(conn, Body::new(change.name(), 0, packet), note);
    }

    /// The lock that has this path as its parent or as a queue entry.
    fn lock_of(&self, path: &Path) -> Option<LockId> {
        let parent = path.parent();
        let is = |lock: &Path| lock == path || Some(lock) == parent.as_ref();
        self.start.locks.iter().position(is).map(|place| LockId(place as u16))
    }
}
