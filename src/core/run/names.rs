//! Name tables for a run's nodes, locks, cells and messages.

use crate::judge::{CellId, EventSpec, LockId};
use crate::sim::{MessageInfo, ProcId};
use crate::systems::{Body, Deployment, Group, Rules, Wording};

/// The role of a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeKind {
    /// A client, which runs a program.
    Client,
    /// A server of the lock service.
    Service,
    /// A gateway, which checks operations on their way to the resources.
    Gateway,
    /// A protected resource.
    Resource,
}

impl NodeKind {
    /// The kind's name in lower case.
    pub const fn word(self) -> &'static str {
        match self {
            NodeKind::Client => "client",
            NodeKind::Service => "service",
            NodeKind::Gateway => "gateway",
            NodeKind::Resource => "resource",
        }
    }
}

/// A node's id, label and kind.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Node {
    /// The id used in edits: `client-a`.
    pub id: String,
    /// The label shown on lanes and in sentences: `Client A`.
    pub label: String,
    /// The node's role.
    pub kind: NodeKind,
}

/// Everything that has a name in a run, by index.
#[derive(Clone, Default, Debug)]
#[non_exhaustive]
pub struct Names {
    /// Nodes by lane: clients, lock service, gateway, resources last.
    pub nodes: Vec<Node>,
    /// Locks.
    pub locks: Vec<String>,
    /// Cells.
    pub cells: Vec<String>,
    /// The lock that guards each cell.
    pub guards: Vec<LockId>,
    /// The server that keeps the scenario's `cells`, if no resource does.
    pub database: Option<ProcId>,
    /// The resource or server that holds each cell.
    pub homes: Vec<ProcId>,
    /// Jobs.
    pub jobs: Vec<String>,
    /// Tasks of each node.
    pub tasks: Vec<Vec<String>>,
    /// The lines of each task of each node.
    pub programs: Vec<Vec<Vec<String>>>,
    /// The verbs of each task of each node, also those of its given steps.
    pub verbs: Vec<Vec<Vec<&'static str>>>,
    /// Locals of each node. A hidden local has an empty name.
    pub locals: Vec<Vec<String>>,
    /// Whether any program has `fence`.
    pub fences: bool,
    /// Whether plain numbers can serve as tokens beside the system's own.
    pub mixes_tokens: bool,
    /// See [`Names::single_try`].
    pub single_tries: Vec<Option<&'static str>>,
    /// The system's words.
    pub wording: Wording,
    /// The servers' group name, if no server grants a lock alone.
    pub group: Option<Group>,
    /// How the servers work together.
    pub deployment: Deployment,
    /// The system's own kinds of events.
    pub events: &'static [EventSpec],
    /// The system's rules, grouped by kind of node.
    pub rules: &'static [Rules],
}

impl Names {
    /// The node at this lane.
    pub fn node(&self, proc: ProcId) -> &Node {
        &self.nodes[usize::from(proc.0)]
    }

    /// A server's short name within its group. `None` for a node outside the group.
    pub fn member(&self, proc: ProcId) -> Option<&str> {
        let (group, node) = (self.group?, self.nodes.get(usize::from(proc.0))?);
        let short = || node.label.strip_prefix(group.each).unwrap_or(&node.label);
        (node.kind == NodeKind::Service).then(short)
    }

    /// The lane of the node with this id.
    pub fn find(&self, id: &str) -> Option<ProcId> {
        self.nodes.iter().position(|n| n.id == id).map(|i| ProcId(i as u16))
    }

    /// The index of a node's task by its name in edits: `main`, `heartbeat`, `on-lost`.
    pub fn task(&self, node: &str, task: &str) -> Option<usize> {
        let tasks = self.tasks.get(usize::from(self.find(node)?.0))?;
        tasks.iter().position(|t| t.replace(' ', "-") == task)
    }

    /// The verb with which a client asks for a lock only once, so that its program does the retries.
    pub fn single_try(&self, client: ProcId) -> Option<&'static str> {
        *self.single_tries.get(usize::from(client.0))?
    }

    /// The name of a lock.
    pub fn lock(&self, lock: LockId) -> &str {
        self.locks.get(usize::from(lock.0)).map_or("?", String::as_str)
    }

    /// Whether a server keeps this cell, so that its writes belong to transactions.
    pub fn is_in_database(&self, cell: CellId) -> bool {
        self.homes.get(usize::from(cell.0)).is_some_and(|home| Some(*home) == self.database)
    }

    /// The name of a cell.
    pub fn cell(&self, cell: CellId) -> &str {
        self.cells.get(usize::from(cell.0)).map_or("?", String::as_str)
    }

    /// A message's address: `client-a>resource#1`.
    pub fn message(&self, message: &MessageInfo<Body>) -> String {
        let (from, to) = (self.node(message.from), self.node(message.to));
        format!("{}>{}#{}", from.id, to.id, message.number)
    }

    /// The nodes of one kind, in lane order.
    pub fn of_kind(&self, kind: NodeKind) -> impl Iterator<Item = ProcId> + '_ {
        let nodes = self.nodes.iter().enumerate();
        nodes.filter(move |(_, n)| n.kind == kind).map(|(i, _)| ProcId(i as u16))
    }
}
