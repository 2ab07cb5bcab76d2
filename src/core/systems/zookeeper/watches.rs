//! One server's watch table: decides which connections get which events.
//!
//! Source: `WatchManager` and `DataTree`, which keep data watches and child watches apart.

use super::path::Path;
use super::protocol::{AddWatch, Change, WatchKind};
use crate::sim::{ConnId, Set, Table};

/// The target of a watch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum WatchTarget {
    /// The znode's existence and data.
    Node,
    /// The znode's children.
    Children,
}

/// How long a watch stays, and what it covers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum WatchMode {
    /// The watch fires once.
    Once,
    /// The watch stays until it is removed.
    Stays(AddWatch),
}

/// The watches of one kind. A connection has one watch per path, and the last mode set wins.
type WatchTable = Table<(Path, ConnId), WatchMode>;

/// All watches.
#[derive(Clone, Default, Debug)]
pub(super) struct Watches {
    node: WatchTable,
    children: WatchTable,
}

impl Watches {
    /// Sets a watch that fires once.
    pub fn set(&mut self, on: WatchTarget, path: &Path, conn: ConnId) {
        let kind = match on {
            WatchTarget::Node => &mut self.node,
            WatchTarget::Children => &mut self.children,
        };
        kind.insert((path.clone(), conn), WatchMode::Once);
    }

    /// Sets a persistent watch.
    pub fn add(&mut self, path: &Path, conn: ConnId, mode: AddWatch) {
        self.node.insert((path.clone(), conn), WatchMode::Stays(mode));
        self.children.insert((path.clone(), conn), WatchMode::Stays(mode));
    }

    /// Removes a connection's watches on a path. Returns false if there were none.
    pub fn remove(&mut self, path: &Path, conn: ConnId, which: WatchKind) -> bool {
        let key = (path.clone(), conn);
        let mut removed = false;
        if which != WatchKind::Children {
            removed |= self.node.remove(&key).is_some();
        }
        if which != WatchKind::Data {
            removed |= self.children.remove(&key).is_some();
        }
        removed
    }

    /// Removes all watches of a closed connection.
    pub fn forget(&mut self, conn: ConnId) {
        for kind in [&mut self.node, &mut self.children] {
            if kind.keys().any(|key| key.1 == conn) {
                let kept = std::mem::take(kind).into_iter().filter(|(key, _)| key.1 != conn);
                *kind = kept.collect();
            }
        }
    }

    /// All watches, as path and connection.
    pub fn iter(&self) -> impl Iterator<Item = (&Path, ConnId)> {
        self.node.keys().chain(self.children.keys()).map(|(path, conn)| (path, *conn))
    }

    /// Fires the watches for a change. Returns the events in delivery order.
    pub fn fire(&mut self, change: Change, path: &Path) -> Vec<(ConnId, Change, Path)> {
        let mut told = Vec::new();
        let mut tell = |conns: &Set<ConnId>, but: &Set<ConnId>, change, path: &Path| {
            let conns = conns.iter().filter(|conn| !but.contains(conn));
            told.extend(conns.map(|conn| (*conn, change, path.clone())));
        };
        let nobody = Set::new();
        let first = trigger(&mut self.node, path, change);
        tell(&first, &nobody, change, path);
        if change == Change::Deleted {
            // A client that watches both the znode and its children gets one event.
            let conns = trigger(&mut self.children, path, change);
            tell(&conns, &first, change, path);
        }
        if let Some(parent) = path.parent().filter(|_| change != Change::DataChanged) {
            let conns = trigger(&mut self.children, &parent, Change::ChildrenChanged);
            tell(&conns, &nobody, Change::ChildrenChanged, &parent);
        }
        told
    }
}

/// Returns the connections whose watches of one kind match, including recursive watches on
/// ancestors. Removes the matching one-time watches.
fn trigger(kind: &mut WatchTable, path: &Path, change: Change) -> Set<ConnId> {
    let covers = |above: &Path| {
        let rest = path.as_str().strip_prefix(above.as_str());
        rest.is_some_and(|rest| rest.starts_with('/') || above.as_str() == "/")
    };
    let hears = |(at, _): &(Path, ConnId), stay: &WatchMode| match stay {
        WatchMode::Stays(AddWatch::PersistentRecursive) => {
            change != Change::ChildrenChanged && (at == path || covers(at))
        }
        WatchMode::Once | WatchMode::Stays(AddWatch::Persistent) => at == path,
    };
    let heard = kind.iter().filter(|(key, stay)| hears(key, stay));
    let heard = Vec::from_iter(heard.map(|(key, stay)| (key.clone(), *stay)));
    for (key, _) in heard.iter().filter(|(_, stay)| *stay == WatchMode::Once) {
        kind.remove(key);
    }
    heard.into_iter().map(|((_, conn), _)| conn).collect()
}
