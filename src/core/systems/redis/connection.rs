//! A Redis server's per-connection state: transaction, watched keys, subscriptions and blocked
//! commands.

use std::collections::VecDeque;
use std::rc::Rc;

use super::protocol::Command;
use super::string::Text;
use crate::sim::{ConnId, ProcId, TimerId};

/// Where a command comes from, and so where its reply goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Caller {
    pub conn: ConnId,
    pub peer: ProcId,
    pub request: u64,
}

/// The reason why a connection is blocked.
#[derive(Clone, Debug)]
pub enum Blocked {
    /// `WAIT` or `WAITAOF` waits for replicas to reach an offset.
    Replicas {
        /// The number of the pending request.
        request: u64,
        /// The required number of replicas.
        replicas: usize,
        /// For `WAITAOF`: whether the server's own file must be synced too.
        local: Option<bool>,
        /// The offset that the replicas must reach.
        offset: u64,
        /// The timeout's timer, or `None` for an unlimited wait.
        timer: Option<TimerId>,
    },
    /// `CLIENT PAUSE` holds this command.
    Paused(Caller, Rc<Command>),
}

/// A connection.
#[derive(Clone, Debug)]
pub struct Connection {
    /// The connection id.
    pub conn: ConnId,
    /// The process at the other end.
    pub peer: ProcId,
    /// The commands queued since `MULTI`.
    pub queue: Option<Vec<Rc<Command>>>,
    /// A command in the transaction was refused, so `EXEC` will fail.
    pub spoiled: bool,
    /// The watched keys, and whether each had already expired at `WATCH`.
    pub watched: Vec<(Text, bool)>,
    /// A watched key has changed.
    pub dirty: bool,
    /// The replication offset after the connection's last write.
    pub offset: u64,
    /// The subscribed channels.
    pub channels: Vec<Text>,
    /// The subscribed channel patterns.
    pub patterns: Vec<Text>,
    /// The reason why the connection is blocked, if any.
    pub blocked: Option<Blocked>,
    /// The commands that arrived while the connection was blocked.
    pub held: VecDeque<(Caller, Rc<Command>)>,
}

impl Connection {
    /// A new connection.
    pub fn new(conn: ConnId, peer: ProcId) -> Connection {
        Connection {
            conn,
            peer,
            queue: None,
            spoiled: false,
            watched: Vec::new(),
            dirty: false,
            offset: 0,
            channels: Vec::new(),
            patterns: Vec::new(),
            blocked: None,
            held: VecDeque::new(),
        }
    }

    /// Clears the transaction and its watched keys. Returns the queued commands.
    pub fn forget_transaction(&mut self) -> Vec<Rc<Command>> {
        self.spoiled = false;
        self.unwatch();
        self.queue.take().unwrap_or_default()
    }

    /// Stops watching all keys.
    pub fn unwatch(&mut self) {
        self.watched.clear();
        self.dirty = false;
    }

    /// Watches a key. `over` means that the key has expired but is not deleted yet.
    pub fn watch(&mut self, key: &Text, over: bool) {
        // A dirty connection needs no further watches.
        if !self.dirty && self.watched.iter().all(|watched| watched.0 != *key) {
            self.watched.push((key.clone(), over));
        }
    }

    /// Records a key change. `gone` means that the key was deleted. Deleting a key that had already
    /// expired at `WATCH` is invisible to the client.
    pub fn touched(&mut self, key: &Text, gone: bool) {
        match self.watched.iter_mut().find(|watched| watched.0 == *key) {
            Some((_, over)) if *over && gone => *over = false,
            Some((_, over)) => self.dirty |= !*over,
            None => {}
        }
    }

    /// Whether the connection has subscriptions. A subscriber cannot send ordinary commands.
    pub fn listens(&self) -> bool {
        !self.channels.is_empty() || !self.patterns.is_empty()
    }

    /// Whether a new command must queue behind an earlier one.
    pub fn is_busy(&self) -> bool {
        self.blocked.is_some() || !self.held.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_watched_key_spoils_a_transaction_when_it_changes_after_the_watch() {
        let key = Text::new("lock");
        // Each case: whether the key had expired at WATCH, whether each change deleted it, and the
        // expected dirty flag.
        for (over, happened, dirty) in [
            (false, &[][..], false),
            (false, &[false][..], true),
            (false, &[true][..], true),
            (true, &[true][..], false),
            (true, &[true, false][..], true),
        ] {
            let mut session = Connection::new(ConnId(0), ProcId(0));
            session.watch(&key, over);
            session.touched(&Text::new("other"), false);
            for gone in happened {
                session.touched(&key, *gone);
            }
            assert_eq!(session.dirty, dirty, "{over} {happened:?}");
            session.unwatch();
            assert!(!session.dirty);
        }
    }
}
