//! Where the nodes stand: the lock above, the clients between, the data below.

use lockscope_core::judge::{CellId, LockId, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Instr, ProcId, Set};
use lockscope_core::systems::{Condition, Fact, Op, System};
use lockscope_diagram::{is_crowd, is_inbox};
use lockscope_narrate::{Algorithm, NamedSteps, short_name};

use crate::program;

/// The instructions that need a lock service, and those that need the data.
const LOCK_WORDS: [&str; 6] = ["acquire", "enter", "list", "watch", "await", "create"];
const DATA_WORDS: [&str; 3] = ["read", "write", "insert"];

/// More sessions side by side would have no room for their words.
const MOST_SESSIONS: usize = 4;

/// The places of a run's nodes. Servers that agree on one log share the place of the first.
pub(crate) struct Tiers {
    /// The places of each tier, from top to bottom.
    pub rows: Vec<Vec<ProcId>>,
    /// The index of the clients' tier.
    pub clients: usize,
    /// The servers that share a place.
    pub group: Vec<ProcId>,
    /// The wires, each from a place to one in the tier below.
    pub wires: Set<(ProcId, ProcId)>,
    /// The clients are too many for a card each, and get a dot.
    pub is_crowd: bool,
    /// The locks that nobody in a crowd asks for, because only another run of the lesson has a use for them.
    pub spare_locks: Vec<LockId>,
    /// If the clients are threads with a mutex: the number of machines. Each has one lock.
    pub machines: usize,
    /// The clients take numbers, so the lock service shows a queue in place of a key.
    pub has_queue: bool,
    /// A program makes a write depend on the version that it has read.
    pub names_versions: bool,
    /// The mail services, which show emails in place of their cells.
    pub inboxes: Vec<ProcId>,
    /// The system, for the names that only it knows.
    pub system: Option<&'static dyn System>,
    /// The steps that stand above the pictures.
    pub algorithm: Algorithm,
    /// The steps that the author has named in each task of each client.
    pub named_steps: Vec<Vec<NamedSteps>>,
    /// The lock servers that also keep the data.
    pub databases: Vec<ProcId>,
    /// The word for a session, if the server has room to show one above each client.
    pub session_noun: Option<&'static str>,
}

impl Tiers {
    pub fn of(run: &Run) -> Tiers {
        let names = run.names();
        let [clients, mut services, mut gateways, mut data] =
            [NodeKind::Client, NodeKind::Service, NodeKind::Gateway, NodeKind::Resource]
                .map(|kind| Vec::from_iter(names.of_kind(kind)));
        let group = group(run);
        services.retain(|node| !group.iter().skip(1).any(|other| other == node));
        let is_service = |node| names.node(node).kind == NodeKind::Service;
        let is_asked = run.record.messages.iter().any(|message| is_service(message.to));
        // Somebody who types the program must see what it could use.
        let is_offered = run.compiled.scenario.typed;
        data.retain(|node| {
            names.homes.contains(node) || run.record.messages.iter().any(|m| m.to == *node)
        });
        let system = run.system();
        let session_noun = system.and_then(|system| system.session_noun());
        let keeps_data = names.database.is_some() || !run.compiled.scenario.tables.is_empty();
        let mut databases = if keeps_data { services.clone() } else { Vec::new() };
        // A database with sessions stays above the clients, where each wire meets its session.
        if keeps_data && session_noun.is_none() {
            let beside = if gateways.is_empty() { &mut data } else { &mut gateways };
            beside.splice(0..0, services.drain(..));
        } else if !keeps_data
            && !is_asked
            && !is_offered
            && !clients.iter().any(|client| uses(run, *client, &LOCK_WORDS))
        {
            services.clear();
        }
        // The services of a saga are peers, so they share one row below its steps.
        let has_saga = run.presentation().is_some_and(|terms| terms.has_saga());
        if has_saga && gateways.is_empty() {
            services.append(&mut data);
            databases.clone_from(&services);
        }
        let (is_crowd, index) = (is_crowd(run), usize::from(!services.is_empty()));
        let has_queue = has_queue(run);
        let has_room = services.len() == 1 && clients.len() <= MOST_SESSIONS && !has_queue;
        let named_steps = clients.iter().map(|client| NamedSteps::of_tasks(run, *client)).collect();
        let mut rows = vec![services, clients, gateways, data];
        rows.retain(|row| !row.is_empty());

        let names_versions = program::conditions(run).any(|own| *own == Condition::Version);
        let mut tiers = Tiers {
            rows,
            clients: index,
            group,
            wires: Set::new(),
            is_crowd,
            spare_locks: if is_crowd { spare_locks(run) } else { Vec::new() },
            machines: machines(run),
            has_queue,
            names_versions,
            system,
            named_steps,
            databases,
            session_noun: session_noun.filter(|_| has_room),
            algorithm: Algorithm::of(run),
            inboxes: names
                .of_kind(NodeKind::Resource)
                .filter(|node| is_inbox(run, *node))
                .collect(),
        };
        tiers.lay_wires(run);
        tiers
    }

    fn lay_wires(&mut self, run: &Run) {
        for message in &run.record.messages {
            if let Some(wire) = self.wire(message.from, message.to) {
                self.wires.insert(wire);
            }
        }
        // A wire that a fault leaves unused shows what was never sent.
        let names = run.names();
        for client in names.of_kind(NodeKind::Client) {
            for line in program::lines(run, client) {
                let Instr::Call(Op::Read { cell, .. } | Op::Write { cell, .. }) = &line.instr
                else {
                    continue;
                };
                let home = names.homes.get(usize::from(cell.0));
                if let Some(wire) = home.and_then(|home| self.wire(client, *home)) {
                    self.wires.insert(wire);
                }
            }
        }
        // A client that is paused before its first message has its wires all the same.
        let beside =
            [(self.clients.wrapping_sub(1), &LOCK_WORDS[..]), (self.clients + 1, &DATA_WORDS)];
        for (row, words) in beside {
            let (Some(clients), Some(peers)) = (self.rows.get(self.clients), self.rows.get(row))
            else {
                continue;
            };
            // Next to a database above, a resource below has only the wires that its cells have given it.
            if row > self.clients && self.clients > 0 && !self.databases.is_empty() {
                continue;
            }
            for client in clients.iter().filter(|client| uses(run, **client, words)) {
                let wires =
                    Vec::from_iter(peers.iter().filter_map(|peer| self.wire(*client, *peer)));
                if !wires.iter().any(|wire| self.wires.contains(wire)) {
                    wires.into_iter().for_each(|wire| _ = self.wires.insert(wire));
                }
            }
        }
    }

    /// The places that keep data, databases first.
    pub fn data_places(&self) -> Vec<ProcId> {
        let below = self.rows.iter().skip(self.clients + 1).next_back().into_iter().flatten();
        self.databases
            .iter()
            .chain(below.filter(|place| !self.databases.contains(place)))
            .copied()
            .collect()
    }

    /// Whether a write to this cell is an email.
    pub fn is_email(&self, run: &Run, cell: CellId) -> bool {
        run.names().homes.get(usize::from(cell.0)).is_some_and(|home| self.inboxes.contains(home))
    }

    /// The place that shows a node.
    pub fn place(&self, node: ProcId) -> ProcId {
        if self.group.contains(&node) { self.group[0] } else { node }
    }

    /// The nodes that a place shows.
    pub fn nodes(&self, place: ProcId) -> Vec<ProcId> {
        if self.group.contains(&place) { self.group.clone() } else { vec![place] }
    }

    /// The tier of a node.
    pub fn row(&self, node: ProcId) -> Option<usize> {
        let place = self.place(node);
        self.rows.iter().position(|row| row.contains(&place))
    }

    /// The wire between two nodes of neighbouring tiers, upper end first.
    pub fn wire(&self, one: ProcId, other: ProcId) -> Option<(ProcId, ProcId)> {
        let (rows, ends) =
            ((self.row(one)?, self.row(other)?), (self.place(one), self.place(other)));
        let is_above = rows.0 < rows.1;
        (rows.0.abs_diff(rows.1) == 1).then_some(if is_above { ends } else { (ends.1, ends.0) })
    }

    /// The name of a node's place: `A`, `Storage`, `ZooKeeper`.
    pub fn name(&self, run: &Run, node: ProcId) -> String {
        match run.names().group.filter(|_| self.group.contains(&node)) {
            Some(group) => group.each.trim().into(),
            None => short_name(run, node),
        }
    }
}

/// The short word for a system's token.
pub(crate) fn token_name(run: &Run) -> &'static str {
    if run.has_ordered_tokens() { run.names().wording.token } else { "value" }
}

/// The word for what a write carries. To the storage it is a token, whatever the lock service calls it.
pub(crate) fn sent_token_name(run: &Run) -> &'static str {
    if run.names().fences || run.has_ordered_tokens() { "token" } else { "value" }
}

/// The servers that agree on one log. A single server is no group.
pub(crate) fn group(run: &Run) -> Vec<ProcId> {
    let names = run.names();
    let servers = Vec::from_iter(names.of_kind(NodeKind::Service));
    if names.deployment.is_consensus() && servers.len() > 1 { servers } else { Vec::new() }
}

/// The nodes that a node talks to. A partition cuts only these links, so that the picture names no
/// link that it does not draw.
pub(crate) fn peers(run: &Run, node: ProcId) -> impl Iterator<Item = ProcId> {
    let is_client = |node| run.names().node(node).kind == NodeKind::Client;
    let all = (0..run.names().nodes.len() as u16).map(ProcId).filter(move |other| *other != node);
    let group = group(run);
    all.filter(move |other| {
        let mut ends = run.record.messages.iter().map(|message| [message.from, message.to]);
        is_client(node) != is_client(*other)
            // Two followers talk only once they elect a leader.
 || group.contains(&node) && group.contains(other)
            || ends.any(|own| own.contains(&node) && own.contains(other))
    })
}

/// The first lock always stays in the picture.
fn spare_locks(run: &Run) -> Vec<LockId> {
    let named = || run.record.events.iter().filter_map(|event| event.note()?.lock());
    let further = (1..run.names().locks.len() as u16).map(LockId);
    further.filter(|lock| named().all(|other| other != *lock)).collect()
}

/// Whether the first holder has an entry in a queue, or the clients take numbers on their own.
fn has_queue(run: &Run) -> bool {
    let is_grant = |note: Option<&Testimony>| matches!(note, Some(Testimony::Grant { .. }));
    let Some(first) = run.record.events.iter().position(|event| is_grant(event.note())) else {
        return run.names().of_kind(NodeKind::Client).any(|client| uses(run, client, &["enter"]));
    };
    let facts = run.world_at(EventId(first as u32)).facts(run.record.events[first].node);
    facts.iter().any(|fact| matches!(fact, Fact::Seat { .. }))
}

/// A lesson draws machines by naming its lock service a mutex and its clients threads. Either all
/// threads share one machine, or each has its own.
fn machines(run: &Run) -> usize {
    let names = run.names();
    let is_named = |kind, word| {
        let mut nodes = names.of_kind(kind).peekable();
        nodes.peek().is_some() && nodes.all(|node| has_word(&names.node(node).label, word))
    };
    let fits = [1, names.of_kind(NodeKind::Client).count()].contains(&names.locks.len());
    let has_machines = is_named(NodeKind::Service, "mutex") && is_named(NodeKind::Client, "thread");
    if has_machines && fits { names.locks.len() } else { 0 }
}

/// Whether a label has this word, in any case.
pub(crate) fn has_word(label: &str, word: &str) -> bool {
    label.split(' ').any(|own| own.eq_ignore_ascii_case(word))
}

/// Whether a client asks for a lock, or for a partition.
pub(crate) fn needs_lock(run: &Run, client: ProcId) -> bool {
    uses(run, client, &LOCK_WORDS) || uses(run, client, &["try-acquire", "poll"])
}

/// Whether a client has one of these instructions.
fn uses(run: &Run, client: ProcId, words: &[&str]) -> bool {
    let tasks = run.names().verbs.get(usize::from(client.0));
    tasks.into_iter().flatten().flatten().any(|verb| words.contains(verb))
        || words.contains(&"acquire") && run.names().single_try(client).is_some()
}
