//! The state of an etcd server.

use std::rc::Rc;

use super::lessor::Lessor;
use super::protocol::{Key, LeaseId, Request, Watch};
use super::recipe::Contender;
use super::settings::{Config, Version};
use super::store::Store;
use crate::judge::{LockId, Token};
use crate::sim::{ConnId, Local, ProcId, Table, TimerId};
use crate::systems::consensus::{Peer, RaftMember};

/// Where the reply to a request goes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// The request with this number on a client's connection.
    Connection(ConnId, u64),
    /// A follower's request for the lessor, with its ticket there.
    Follower(Peer, u64),
    /// A resource's question whether this token holds the lock.
    Inquiry(ConnId, u64, LockId, Token),
    /// The server's own lock service, for the call with this ticket.
    LockService(u64),
    /// The lessor, which found an expired lease while this server led that term.
    Lessor(u32),
    /// An administrator who deletes a key by hand.
    Administrator,
    /// No process waits for the reply.
    Nobody,
}

/// A command in the log.
#[derive(Clone)]
pub(super) struct Proposal {
    pub request: Rc<Request>,
    /// The server that answers the request, and its ticket there.
    pub ticket: (Peer, u64),
    /// The process that asked. Only the judge needs it.
    pub by: ProcId,
    /// For an expired lease, the term in which its leader found it. Only the judge needs it.
    pub expired_in: Option<u32>,
    /// Whether an administrator asked. Only the judge needs it.
    pub is_by_hand: bool,
}

/// A request that the server has not answered yet.
#[derive(Clone)]
pub(super) struct Pending {
    pub ticket: u64,
    pub origin: Origin,
    pub by: ProcId,
    pub request: Rc<Request>,
    /// Whether the request has gone to the leader.
    pub is_sent: bool,
    pub deadline: Local,
}

#[derive(Clone)]
pub(super) struct Watcher {
    pub origin: Origin,
    pub by: ProcId,
    pub watch: Watch,
}

/// A call of the lock service.
#[derive(Clone)]
pub(super) struct LockCall {
    pub ticket: u64,
    pub origin: Origin,
    pub by: ProcId,
    pub name: Key,
    /// `None` while the service waits for a lease, because the caller gave none.
    pub contender: Option<Contender>,
}

/// The connection to another server.
#[derive(Clone, Copy, Default)]
pub(super) struct PeerLink {
    pub conn: Option<ConnId>,
    pub heard: Local,
    pub sent: Local,
    /// When this server last opened a connection to the silent peer.
    pub dialled: Local,
    /// The peer's machine has closed or refused the connection.
    pub is_down: bool,
}

/// The state that a crash erases. A restart builds the store again from the log.
#[derive(Clone)]
pub(super) struct Memory {
    pub store: Store,
    /// The index of the last entry that the store has.
    pub applied: u32,
    /// Only a leader that has applied the first entry of its term times the leases.
    pub lessor: Option<Lessor>,
    /// The expired leases that wait for their revocation, each with the term in which it was found.
    pub overdue: Vec<(LeaseId, u32)>,
    /// The moment from which those revocations may start.
    pub overdue_turn: Option<Local>,
    /// The client that asked for each lease. It serves only the display.
    pub owners: Table<LeaseId, ProcId>,
    pub pending: Vec<Pending>,
    pub watchers: Vec<Watcher>,
    pub lock_calls: Vec<LockCall>,
    pub links: Vec<PeerLink>,
    /// The start of the process. The lessor's checks count from there.
    pub started: Local,
    /// The last reset of the election timeout, and the end of that timeout.
    pub election: [Local; 2],
    pub next_heartbeat: Local,
    pub alarm: Option<(Local, TimerId)>,
}

impl Memory {
    pub fn new(config: &Config, now: Local) -> Memory {
        Memory {
            store: Store::new(config.least_ttl_s()),
            applied: 0,
            lessor: None,
            overdue: Vec::new(),
            overdue_turn: None,
            owners: Table::new(),
            pending: Vec::new(),
            watchers: Vec::new(),
            lock_calls: Vec::new(),
            links: vec![PeerLink { heard: now, ..PeerLink::default() }; config.servers.len()],
            started: now,
            election: [now; 2],
            next_heartbeat: now,
            alarm: None,
        }
    }
}

/// One server of an etcd cluster.
#[derive(Clone)]
pub struct Server {
    pub(super) config: Rc<Config>,
    pub(super) me: Peer,
    pub(super) member: RaftMember<Proposal>,
    pub(super) memory: Memory,
    pub(super) is_down: bool,
    /// Counts across restarts, because an entry from before a crash can commit after it.
    tickets: u64,
    /// The number of election timeouts drawn.
    pub(super) draws: u64,
}

impl Server {
    /// The server with this index, in a cluster that has elected its leader before the run.
    pub fn new(config: Rc<Config>, index: u8) -> Server {
        let (me, of) = (Peer(index), config.servers.len() as u8);
        let member = RaftMember::established(me, of, Peer(of - 1), config.version > Version::V3_4);
        let memory = Memory::new(&config, Local(0));
        Server { config, me, member, memory, is_down: false, tickets: 0, draws: 0 }
    }

    pub(super) fn ticket(&mut self) -> u64 {
        self.tickets += 1;
        self.tickets
    }

    /// An id that no server has chosen before. Real ids are longer.
    pub(super) fn lease_id(&mut self) -> LeaseId {
        (i64::from(self.me.0) + 10) << 20 | self.ticket().cast_signed()
    }
}
