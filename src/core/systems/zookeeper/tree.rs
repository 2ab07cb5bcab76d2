//! One server's znode tree, which holds committed state only.

use std::rc::Rc;

use super::path::Path;
use super::protocol::{Change, Code, Reply, SessionId, Stat, Zxid};
use super::txn::{Txn, TxnOp, ZnodeOwner};
use crate::sim::{Micros, ProcId, Set, Table};

/// A znode.
#[derive(Clone, Debug)]
pub struct Znode {
    /// The znode's data.
    pub data: Rc<str>,
    /// The transaction that created the znode.
    pub czxid: Zxid,
    /// The transaction that last set its data.
    pub mzxid: Zxid,
    /// The transaction that last made or deleted a child.
    pub pzxid: Zxid,
    /// How often its data was set.
    pub version: i32,
    /// The number of children ever created. Deletions do not count.
    pub counter: i32,
    /// The znode's owner.
    pub owner: ZnodeOwner,
    /// The names of its children.
    pub children: Set<Rc<str>>,
}

impl Znode {
    fn new(data: Rc<str>, owner: ZnodeOwner, zxid: Zxid) -> Znode {
        let (czxid, mzxid, pzxid) = (zxid, zxid, zxid);
        let (version, counter, children) = (0, 0, Set::new());
        Znode { data, czxid, mzxid, pzxid, version, counter, owner, children }
    }

    /// The metadata that clients see.
    ///
    /// Source: `DataNode.copyStat`. The visible counter is twice the stored one minus the number of
    /// children. It therefore counts deletions too.
    pub fn stat(&self) -> Stat {
        let children = self.children.len() as i32;
        Stat {
            czxid: self.czxid,
            mzxid: self.mzxid,
            pzxid: self.pzxid,
            version: self.version,
            cversion: self.counter.wrapping_mul(2).wrapping_sub(children),
            // The real server stores a container marker here but hides it. Recorded in
            // `containers`.
            owner: self.owner.session(),
            length: self.data.len() as i32,
            children,
        }
    }
}

/// A session as every server knows it.
#[derive(Clone, Copy, Debug)]
pub struct Session {
    /// The session timeout.
    pub timeout: Micros,
    /// The owning client.
    pub client: ProcId,
    /// The session's ordinal among this client's sessions, for display.
    pub which: u16,
}

/// A znode change that can trigger watches.
#[derive(Clone, Debug)]
pub struct ZnodeEvent(pub Change, pub Path);

/// The committed znodes and sessions.
#[derive(Clone, Debug)]
pub struct Tree {
    nodes: Table<Path, Znode>,
    sessions: Table<SessionId, Session>,
    /// How many sessions each client has opened.
    opened: Table<ProcId, u16>,
    /// Whether a parent's counter wraps from `i32::MAX` to `i32::MIN`. Later releases treat the
    /// smaller number as stale and keep the counter.
    runs_over: bool,
}

impl Tree {
    /// A tree with only the built-in znodes.
    pub fn new(runs_over: bool) -> Tree {
        let (nodes, sessions, opened) = Default::default();
        let mut tree = Tree { nodes, sessions, opened, runs_over };
        for path in ["/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"] {
            let node = Znode::new("".into(), ZnodeOwner::Nobody, Zxid(0));
            tree.insert(Zxid(0), &Path::new(path), node, 0);
        }
        tree
    }

    /// The znode at this path.
    pub fn get(&self, path: &Path) -> Option<&Znode> {
        self.nodes.get(path)
    }

    /// The znodes that end with a session.
    pub fn ephemerals(&self, session: SessionId) -> impl Iterator<Item = &Path> {
        let owner = ZnodeOwner::Session(session);
        self.nodes.iter().filter(move |(_, node)| node.owner == owner).map(|(path, _)| path)
    }

    /// Containers that have had children and have none now.
    ///
    /// Source: `ContainerManager.getCandidates`: one that never had any is left alone for a while.
    pub fn empty_containers(&self) -> Vec<Path> {
        let empty = |node: &Znode| {
            node.owner == ZnodeOwner::Container && node.counter > 0 && node.children.is_empty()
        };
        self.nodes.iter().filter(|(_, node)| empty(node)).map(|(path, _)| path.clone()).collect()
    }

    /// Whether there is any container.
    pub fn has_containers(&self) -> bool {
        self.nodes.values().any(|node| node.owner == ZnodeOwner::Container)
    }

    /// A session.
    pub fn session(&self, session: SessionId) -> Option<&Session> {
        self.sessions.get(&session)
    }

    /// All sessions.
    pub fn sessions(&self) -> impl Iterator<Item = (SessionId, &Session)> {
        self.sessions.iter().map(|(id, session)| (*id, session))
    }

    /// Applies a transaction. Returns the reply and the znode changes.
    pub fn apply(&mut self, zxid: Zxid, txn: &Txn) -> (Reply, Vec<ZnodeEvent>) {
        let mut happened = Vec::new();
        let reply = match &txn.op {
            TxnOp::Open { timeout } => {
                if let Some(session) = txn.session {
                    let which = self.opened.entry(txn.by).or_default();
                    *which = which.saturating_add(1);
                    let opened = Session { timeout: *timeout, client: txn.by, which: *which };
                    self.sessions.insert(session, opened);
                }
                Reply::Done
            }
            TxnOp::Close { gone, .. } => {
                gone.iter().for_each(|path| self.delete(zxid, path, &mut happened));
                if let Some(session) = txn.session {
                    self.sessions.remove(&session);
                }
                Reply::Done
            }
            op => self.act(zxid, op, &mut happened),
        };
        (reply, happened)
    }

    fn act(&mut self, zxid: Zxid, op: &TxnOp, happened: &mut Vec<ZnodeEvent>) -> Reply {
        match op {
            TxnOp::Create { path, data, owner, counter } => {
                let node = Znode::new(data.clone(), *owner, zxid);
                let stat = node.stat();
                self.insert(zxid, path, node, *counter);
                happened.push(ZnodeEvent(Change::Created, path.clone()));
                Reply::Created(path.clone(), Some(stat))
            }
            TxnOp::Install { path, counter } => {
                let parent = path.parent().and_then(|parent| self.nodes.get(&parent));
                let count = parent.map_or(0, |parent| parent.counter) + 1;
                let node = Znode::new("".into(), ZnodeOwner::Nobody, zxid);
                self.insert(zxid, path, Znode { counter: *counter, ..node }, count);
                Reply::Done
            }
            TxnOp::Delete(path) => {
                self.delete(zxid, path, happened);
                Reply::Done
            }
            TxnOp::SetData { path, data, version } => {
                let Some(node) = self.nodes.get_mut(path) else {
                    return Reply::Error(Code::NoNode);
                };
                node.data = data.clone();
                (node.version, node.mzxid) = (*version, zxid);
                let stat = node.stat();
                happened.push(ZnodeEvent(Change::DataChanged, path.clone()));
                Reply::Stat(stat)
            }
            TxnOp::Multi(ops) => self.act_all(zxid, ops, happened),
            TxnOp::Error(code) => Reply::Error(*code),
            TxnOp::Check | TxnOp::Open { .. } | TxnOp::Close { .. } => Reply::Done,
        }
    }

    /// Applies all parts of a multi, or none if one fails. The replies then identify the failed
    /// part.
    ///
    /// Source: `DataTree.processTxn`; recorded in `multi_fencing`.
    fn act_all(&mut self, zxid: Zxid, ops: &[TxnOp], happened: &mut Vec<ZnodeEvent>) -> Reply {
        let Some(at) = ops.iter().position(|op| matches!(op, TxnOp::Error(_))) else {
            let parts = ops.iter().map(|op| self.act(zxid, op, happened));
            return Reply::Multi(parts.collect());
        };
        let parts = ops.iter().enumerate().map(|(place, op)| {
            Reply::Error(match op {
                _ if place < at => Code::Ok,
                TxnOp::Error(code) if place == at => *code,
                _ => Code::RuntimeInconsistency,
            })
        });
        Reply::Multi(parts.collect())
    }

    fn insert(&mut self, zxid: Zxid, path: &Path, node: Znode, counter: i32) {
        self.nodes.insert(path.clone(), node);
        let runs_over = self.runs_over;
        let parent = path.parent().and_then(|parent| self.nodes.get_mut(&parent));
        let Some(parent) = parent else { return };
        parent.children.insert(path.name().into());
        // Source: `DataTree.createNode`, which has this comparison from 3.6 on.
        if runs_over || counter > parent.counter {
            (parent.counter, parent.pzxid) = (counter, zxid);
        }
    }

    fn delete(&mut self, zxid: Zxid, path: &Path, happened: &mut Vec<ZnodeEvent>) {
        if self.nodes.remove(path).is_none() {
            return;
        }
        if let Some(parent) = path.parent().and_then(|parent| self.nodes.get_mut(&parent)) {
            parent.children.remove(&path.name().into());
            parent.pzxid = parent.pzxid.max(zxid);
        }
        happened.push(ZnodeEvent(Change::Deleted, path.clone()));
    }
}
