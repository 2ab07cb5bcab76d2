//! Request preparation: the leader validates requests and turns them into transactions.
//!
//! Validation includes uncommitted proposals, so a request need not wait for the previous one.
//!
//! Source: `PrepRequestProcessor`, with its outstanding changes.

use std::rc::Rc;

use super::path::Path;
use super::protocol::{Code, CreateMode, Request, SessionId, Zxid};
use super::tree::Tree;
use super::txn::{TxnOp, ZnodeOwner};
use crate::sim::{Set, Table};

/// A znode's future metadata, as far as later requests depend on it.
#[derive(Clone, Copy, Debug)]
struct ProposedStat {
    version: i32,
    counter: i32,
    children: usize,
    owner: ZnodeOwner,
}

/// A proposed change to a path, with its transaction. A deletion has no metadata.
#[derive(Clone, Copy, Debug)]
struct ChangeRecord {
    zxid: Zxid,
    books: Option<ProposedStat>,
}

/// All proposed changes that are not committed yet.
#[derive(Clone, Default, Debug)]
pub(super) struct OutstandingChanges {
    changes: Table<Path, ChangeRecord>,
}

/// Paths that nobody may delete.
///
/// Source: `ZKDatabase.isSpecialPath`.
const KEPT: [&str; 4] = ["/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config"];

impl OutstandingChanges {
    /// Turns a request into a transaction. An invalid request becomes an error transaction.
    pub fn prepare(
        &mut self,
        tree: &Tree,
        zxid: Zxid,
        session: SessionId,
        request: &Request,
    ) -> TxnOp {
        let parts = match request {
            Request::Multi(parts) => parts,
            Request::CloseSession => return self.close(tree, zxid, session, false),
            request => return self.one(tree, zxid, session, request).unwrap_or_else(TxnOp::Error),
        };
        let before = self.changes.clone();
        let mut failed = false;
        let mut ops = Vec::with_capacity(parts.len());
        for part in parts.iter() {
            let op = match failed {
                true => Err(Code::RuntimeInconsistency),
                false => self.one(tree, zxid, session, part),
            };
            failed |= op.is_err();
            ops.push(op.unwrap_or_else(TxnOp::Error));
        }
        if failed {
            self.changes = before;
        }
        TxnOp::Multi(ops.into())
    }

    /// Closes a session. One transaction deletes all its znodes, including uncommitted ones.
    pub fn close(&mut self, tree: &Tree, zxid: Zxid, session: SessionId, expired: bool) -> TxnOp {
        let mut gone: Set<Path> = tree.ephemerals(session).cloned().collect();
        for (path, change) in &self.changes {
            match change.books {
                None => _ = gone.remove(path),
                Some(books) if books.owner == ZnodeOwner::Session(session) => {
                    gone.insert(path.clone());
                }
                Some(_) => {}
            }
        }
        let gone: Rc<[Path]> = gone.iter().cloned().collect();
        for path in gone.iter() {
            self.delete(tree, zxid, path);
        }
        TxnOp::Close { gone, expired }
    }

    /// Deletes a znode, such as an empty container. Fails if it has a child.
    pub fn empty(&mut self, tree: &Tree, zxid: Zxid, path: &Path) -> Result<TxnOp, Code> {
        if self.look(tree, path).ok_or(Code::NoNode)?.children > 0 {
            return Err(Code::NotEmpty);
        }
        self.delete(tree, zxid, path);
        Ok(TxnOp::Delete(path.clone()))
    }

    /// Drops the changes up to `decided`, which are now in the tree.
    pub fn settle(&mut self, decided: Zxid) {
        if self.changes.values().any(|change| change.zxid <= decided) {
            let changes = std::mem::take(&mut self.changes).into_iter();
            self.changes = changes.filter(|change| change.1.zxid > decided).collect();
        }
    }

    fn look(&self, tree: &Tree, path: &Path) -> Option<ProposedStat> {
        match self.changes.get(path) {
            Some(change) => change.books,
            None => tree.get(path).map(|node| ProposedStat {
                version: node.version,
                counter: node.counter,
                children: node.children.len(),
                owner: node.owner,
            }),
        }
    }

    fn change(&mut self, path: &Path, zxid: Zxid, books: Option<ProposedStat>) {
        self.changes.insert(path.clone(), ChangeRecord { zxid, books });
    }

    fn delete(&mut self, tree: &Tree, zxid: Zxid, path: &Path) {
        let parent = path.parent();
        if let Some((parent, books)) = parent.and_then(|p| Some((self.look(tree, &p)?, p))) {
            let left = ProposedStat { children: parent.children.saturating_sub(1), ..parent };
            self.change(&books, zxid, Some(left));
        }
        self.change(path, zxid, None);
    }

    fn one(
        &mut self,
        tree: &Tree,
        zxid: Zxid,
        session: SessionId,
        request: &Request,
    ) -> Result<TxnOp, Code> {
        match request {
            Request::Create { path, data, mode, .. } => {
                self.create(tree, zxid, session, (path, data, *mode))
            }
            Request::Delete { path, version } => {
                let special = KEPT.contains(&path.as_str());
                let parent = path.parent().filter(|_| !special).ok_or(Code::BadArguments)?;
                self.look(tree, &parent).ok_or(Code::NoNode)?;
                compare(*version, self.look(tree, path).ok_or(Code::NoNode)?)?;
                self.empty(tree, zxid, path)
            }
            Request::SetData { path, data, version } => {
                let books = self.known(tree, path, *version)?;
                let version = books.version.wrapping_add(1);
                self.change(path, zxid, Some(ProposedStat { version, ..books }));
                Ok(TxnOp::SetData { path: path.clone(), data: data.clone(), version })
            }
            Request::Check { path, version } => {
                self.known(tree, path, *version).map(|_| TxnOp::Check)
            }
            _ => Err(Code::BadArguments),
        }
    }

    /// Looks up a znode, and checks that its path is valid and its version matches.
    fn known(&self, tree: &Tree, path: &Path, version: Option<i32>) -> Result<ProposedStat, Code> {
        if !can_be(path.as_str()) {
            return Err(Code::BadArguments);
        }
        let books = self.look(tree, path).ok_or(Code::NoNode)?;
        compare(version, books)?;
        Ok(books)
    }

    /// The order of these checks decides the error code. The order matches `pRequest2TxnCreate`.
    fn create(
        &mut self,
        tree: &Tree,
        zxid: Zxid,
        session: SessionId,
        (path, data, mode): (&Path, &Rc<str>, CreateMode),
    ) -> Result<TxnOp, Code> {
        let parent = match path.as_str() {
            // The root is its own parent.
            "/" => Path::new("/"),
            _ => path.parent().ok_or(Code::BadArguments)?,
        };
        let above = self.look(tree, &parent).ok_or(Code::NoNode)?;
        let sequential =
            matches!(mode, CreateMode::PersistentSequential | CreateMode::EphemeralSequential);
        let path = if sequential { path.numbered(above.counter) } else { path.clone() };
        if !can_be(path.as_str()) {
            return Err(Code::BadArguments);
        }
        if self.look(tree, &path).is_some() {
            return Err(Code::NodeExists);
        }
        if let ZnodeOwner::Session(_) = above.owner {
            return Err(Code::NoChildrenForEphemerals);
        }
        let owner = match mode {
            CreateMode::Persistent | CreateMode::PersistentSequential => ZnodeOwner::Nobody,
            CreateMode::Ephemeral | CreateMode::EphemeralSequential => ZnodeOwner::Session(session),
            CreateMode::Container => ZnodeOwner::Container,
        };
        let counter = above.counter.wrapping_add(1);
        let children = above.children + 1;
        self.change(&parent, zxid, Some(ProposedStat { counter, children, ..above }));
        let books = ProposedStat { version: 0, counter: 0, children: 0, owner };
        self.change(&path, zxid, Some(books));
        Ok(TxnOp::Create { path, data: data.clone(), owner, counter })
    }
}

fn compare(version: Option<i32>, books: ProposedStat) -> Result<(), Code> {
    match version {
        Some(version) if version != books.version => Err(Code::BadVersion),
        _ => Ok(()),
    }
}

/// Whether a znode can have this path.
///
/// Source: `PathUtils.validatePath`.
fn can_be(path: &str) -> bool {
    let Some(rest) = path.strip_prefix('/') else { return false };
    let is_odd = |c: char| {
        c <= '\u{1f}'
            || ('\u{7f}'..='\u{9f}').contains(&c)
            || ('\u{e000}'..='\u{f8ff}').contains(&c)
            || ('\u{fff0}'..='\u{ffff}').contains(&c)
    };
    let name_can_be = |name: &str| !matches!(name, "" | "." | "..") && !name.contains(is_odd);
    rest.is_empty() || rest.split('/').all(name_can_be)
}
