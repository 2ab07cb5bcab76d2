//! Which servers a client can reach, and whether they can decide anything.

use lockscope_core::judge::ServerRole;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::ProcId;

use super::node::Process;
use super::replay::Account;

/// Whether servers that agree on one log have a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Leadership {
    /// A leader reaches a quorum, or the servers need none.
    Settled,
    /// The leader is down or cut off, and its followers still wait for it.
    Silent,
    /// They are electing one.
    Electing,
}

/// The servers of a lock that needs a quorum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// How many there are.
    pub servers: usize,
    /// How many are up.
    pub up: usize,
    /// The living clients that can reach a quorum.
    pub served: Vec<ProcId>,
    /// The living clients that cannot.
    pub cut_off: Vec<ProcId>,
    /// Whether they have a leader.
    pub leadership: Leadership,
}

impl Quorum {
    /// Whether enough servers are up.
    pub fn is_up(&self) -> bool {
        2 * self.up > self.servers
    }
}

impl Account<'_> {
    /// Whether a partition cuts the link between two nodes, in either direction.
    pub fn is_apart(&self, one: ProcId, other: ProcId) -> bool {
        self.cuts.contains(&(one, other)) || self.cuts.contains(&(other, one))
    }

    /// Whether any link is cut.
    pub fn has_cuts(&self) -> bool {
        self.cuts.iter().next().is_some()
    }

    /// The lock servers that would answer a node.
    pub fn reachable(&self, node: ProcId) -> impl Iterator<Item = ProcId> {
        self.servers().filter(move |server| self.runs(*server) && !self.is_apart(node, *server))
    }

    /// Whether most of the lock servers would answer a node.
    pub fn reaches_most(&self, node: ProcId) -> bool {
        2 * self.reachable(node).count() > self.servers().count()
    }

    /// Whether a leader has taken the place of another one.
    pub fn has_changed_leader(&self) -> bool {
        self.elections > 1
    }

    /// `None` if one server decides alone.
    pub fn quorum(&self) -> Option<Quorum> {
        self.run.names().group?;
        let living = self.clients().filter(|client| {
            matches!(self.node(*client).process, Process::Unstarted | Process::Started)
        });
        let (served, cut_off) = living.partition(|client| self.reaches_quorum(*client));
        let up = self.servers().filter(|server| !self.node(*server).is_down()).count();
        let (servers, leadership) = (self.servers().count(), self.leadership());
        Some(Quorum { servers, up, served, cut_off, leadership })
    }

    fn servers(&self) -> impl Iterator<Item = ProcId> {
        self.run.names().of_kind(NodeKind::Service)
    }

    fn runs(&self, server: ProcId) -> bool {
        let state = self.node(server);
        !state.is_down() && !state.is_halted() && self.silent_until(server).is_none()
    }

    /// With consensus, a client needs only one server, which passes its request to the leader.
    fn reaches_quorum(&self, client: ProcId) -> bool {
        if self.run.names().deployment.is_independent() {
            return self.reaches_most(client);
        }
        let mut leaders = self.reachable(client).flat_map(|server| self.reachable(server));
        leaders.any(|leader| self.reaches_most(leader))
    }

    fn leadership(&self) -> Leadership {
        let able = || self.servers().filter(|own| self.runs(*own) && self.reaches_most(*own));
        let leads = |server| matches!(self.node(server).role, Some(ServerRole::Leads(_)));
        let waits = |server| match self.node(server).role {
            Some(ServerRole::Follows(leader)) => self.reachable(server).all(|own| own != leader),
            _ => false,
        };
        match () {
            () if self.elections == 0 || able().any(leads) => Leadership::Settled,
            () if able().any(waits) => Leadership::Silent,
            () => Leadership::Electing,
        }
    }
}
