//! An observer that remembers when each request to a consensus group took effect.
//!
//! The events do not say this: a follower receives a `create`, but the leader commits it, and that
//! may even be a later leader. The sequence diagram orders its rows by these commits.

use std::ops::Range;
use std::rc::Rc;

use super::consensus::Peer;
use super::domain::Locks;
use crate::sim::{Cx, EventId, MsgId, PagedTable};

/// Names a request inside the group: the server that has received it, and that server's number.
pub(super) type Ticket = (Peer, u64);

/// An entry of the replicated log, at the moment at which the first server applies it.
#[derive(Clone, Debug)]
pub struct Commit {
    /// The message that has led to the entry. The expiry of a session has none.
    pub request: Option<MsgId>,
    /// The events in which the server reports the entry's effects. There may be none.
    pub events: Range<EventId>,
    /// The paths or keys that the entry creates, changes or deletes.
    pub changed: Rc<[Rc<str>]>,
}

/// The commits of one run, and the reads that have missed some.
#[derive(Clone, Default, Debug)]
pub struct Commits {
    requests: PagedTable<Ticket, MsgId>,
    by_position: PagedTable<u64, Commit>,
    /// For the sending of a stale reply, how many changes its server had yet to apply.
    lags: PagedTable<EventId, usize>,
}

impl Commits {
    /// All commits, in the order of the log.
    pub fn iter(&self) -> impl Iterator<Item = &Commit> {
        self.by_position.iter().map(|(_, commit)| commit)
    }

    /// How many changes a server was behind when it sent a reply in this event. `None` unless one
    /// of those changes concerns what the client has asked for.
    pub fn lag(&self, reply_sent: EventId) -> Option<usize> {
        self.lags.get(&reply_sent).copied()
    }
}

/// Notes that the message which the server is handling has got this ticket.
pub(super) fn submitted(cx: &mut Cx<'_, Locks>, ticket: Ticket) {
    if let Some(request) = cx.handling() {
        cx.observer::<Commits>().requests.insert(ticket, request);
    }
}

/// Notes that a server has applied the entry at a position of the log, and has reported its effects
/// from the event `first` on. Only the first server to do so counts.
pub(super) fn applied<'k>(
    cx: &mut Cx<'_, Locks>,
    position: u64,
    ticket: Option<Ticket>,
    first: EventId,
    changed: impl Iterator<Item = &'k str>,
) {
    let events = first..cx.next_event();
    let commits = cx.observer::<Commits>();
    if commits.by_position.get(&position).is_none() {
        let request = ticket.and_then(|ticket| commits.requests.remove(&ticket));
        let changed = changed.map(Rc::from).collect();
        commits.by_position.insert(position, Commit { request, events, changed });
    }
}

/// Notes that the server's next event answers a read from the log up to `position`.
pub(super) fn answers_from(cx: &mut Cx<'_, Locks>, position: u64, is_read: &dyn Fn(&str) -> bool) {
    let reply_sent = cx.next_event();
    let commits = cx.observer::<Commits>();
    let (mut missed, mut is_stale) = (0, false);
    for (_, commit) in commits.by_position.iter_from(&(position + 1)) {
        missed += usize::from(!commit.changed.is_empty());
        is_stale |= commit.changed.iter().any(|key| is_read(key));
    }
    if is_stale {
        commits.lags.insert(reply_sent, missed);
    }
}
