//! The line under each name: what the node thinks or has.

use lockscope_core::judge::{Ask, CellId, LockId, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_core::systems::Mechanism;
use lockscope_narrate as narrate;
use lockscope_narrate::account::{Account, Belief, WriteFate};

use super::draft::Plot;
use super::model::Status;
use crate::palette::Role;
use crate::scene::names::value;

/// What a status says. Words are made only when this changes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Blank,
    Down,
    Paused,
    GaveUp,
    Thinks(Belief),
    /// The number of grants, and the oldest.
    Grants(usize, Option<(ProcId, LockId)>),
    Replica,
    Replaced,
}

/// What the statuses so far have said.
pub(super) struct Said {
    states: Vec<Option<State>>,
    /// The servers that have decided who holds a lock, the present one last.
    primaries: Vec<ProcId>,
}

impl Said {
    pub fn new(plot: &Plot) -> Said {
        let names = plot.run.names();
        let primaries = names.of_kind(NodeKind::Service).take(1).collect();
        Said { states: vec![None; names.nodes.len()], primaries }
    }
}

impl Plot<'_> {
    /// Brings the statuses of all nodes that store no cells up to the account.
    pub(super) fn update_statuses(&mut self, account: &Account, said: &mut Said) {
        let (names, moment) = (self.run.names(), account.moment());
        let event = EventId(moment.event.unwrap_or(0));
        let last = self.run.record.events.get(event.0 as usize);
        let takeover = last.filter(|last| matches!(last.note(), Some(Testimony::Lead(_))));
        said.primaries.extend(takeover.map(|event| event.node));
        for (node, own) in (0..).map(ProcId).zip(&names.nodes) {
            let state = match own.kind {
                _ if names.homes.contains(&node) => continue,
                NodeKind::Client if self.crowd => continue,
                // The first server speaks for its group.
                NodeKind::Service if names.group.is_some() && said.primaries[0] != node => continue,
                NodeKind::Service => self.server_state(account, node, &said.primaries),
                _ if account.node(node).is_down() => State::Down,
                NodeKind::Client => client_state(account, node),
                NodeKind::Gateway | NodeKind::Resource => State::Blank,
            };
            if said.states[usize::from(node.0)].replace(state) != Some(state) {
                let role = match state {
                    State::Thinks(Belief::True) => Role::Hold,
                    State::Thinks(Belief::Stale) => Role::Stale,
                    _ => Role::Muted,
                };
                let wordings = self.state_words(node, state);
                self.statuses[usize::from(node.0)].push(Status {
                    from: moment.at,
                    event,
                    role,
                    wordings,
                });
            }
        }
    }

    fn server_state(&self, account: &Account, node: ProcId, primaries: &[ProcId]) -> State {
        let names = self.run.names();
        let mut servers = names.of_kind(NodeKind::Service);
        if servers.all(|own| account.node(own).is_down() || own != node && names.group.is_none()) {
            return State::Down;
        }
        if names.group.is_none() && primaries.last() != Some(&node) {
            return if primaries.contains(&node) { State::Replaced } else { State::Replica };
        }
        let mut served =
            account.held().filter(|hold| !self.is_client(self.run.record.event(hold.grant.0).node));
        State::Grants(served.clone().count(), served.next().map(|hold| (hold.client, hold.lock)))
    }

    fn state_words(&self, node: ProcId, state: State) -> Vec<String> {
        let (run, names) = (self.run, self.run.names());
        // A variant may leave a client out by giving it an empty program.
        let spec = run.compiled.scenario.clients.get(&names.node(node).id);
        let wordings: &[&str] = match state {
            State::Blank => &[],
            State::Down => &["down"],
            State::Paused => &["paused"],
            State::GaveUp => &["gave up"],
            State::Replica => &["replica"],
            State::Replaced => &["old primary", "replaced"],
            State::Thinks(Belief::True | Belief::Stale) => {
                &[&format!("“I have the {}”", names.wording.lock), "“I have it”", "“mine”"]
            }
            State::Thinks(Belief::Waits | Belief::GrantUnderWay | Belief::AsksAgain) => &["waits"],
            State::Thinks(Belief::Done) if spec.is_some_and(|own| own.program.is_empty()) => {
                &["idle"]
            }
            State::Thinks(Belief::Suspended) => &["disconnected", "unsure"],
            State::Thinks(Belief::Reconnected) => &["reconnected"],
            State::Thinks(Belief::Done) => &["done"],
            State::Thinks(_) if run.judgement.metrics.attempts == 0 => &[],
            State::Thinks(_) => &[&format!("no {}", names.wording.lock)],
            State::Grants(0, _)
                if run.is_unserved(LockId(0)) || run.judgement.metrics.attempts == 0 =>
            {
                &[]
            }
            // Keys that make no quorum still block others.
            State::Grants(0, _) if names.deployment.is_independent() => &["no holder", "none"],
            State::Grants(0, _) => &["free"],
            // The owner of the lowest entry has the lock only once it has seen that.
            State::Grants(1, Some((owner, _))) if let Mechanism::Queue(entry) = run.mechanism() => {
                let who = self.name(owner);
                &[&format!("{who}’s {entry} is lowest"), &format!("lowest: {who}’s"), &who.clone()]
            }
            State::Grants(1, Some((holder, lock))) => {
                let lock = if names.locks.len() > 1 { names.lock(lock) } else { "it" };
                &[&format!("{} has {lock}", self.name(holder)), &self.name(holder), "held"]
            }
            State::Grants(count, _) => &[&format!("{count} grants")],
        };
        wordings.iter().map(|words| words.to_string()).collect()
    }

    /// Adds the statuses of the nodes that store cells.
    pub(super) fn stored_values(&mut self) {
        let (run, homes) = (self.run, &self.run.names().homes);
        for node in (0..self.statuses.len() as u16).map(ProcId).filter(|own| homes.contains(own)) {
            let mut cells = Vec::from_iter(run.compiled.setup.cells.iter().map(|is| (*is, None)));
            let (mut last, mut is_down) = (None, false);
            let (role, wordings) = self.stored(node, &cells, last);
            let mut all = vec![Status { from: Micros::ZERO, event: EventId(0), role, wordings }];
            for (id, event) in (0..).map(EventId).zip(&run.record.events) {
                let expected = self.ledger.expected.get(&id);
                match (event.node == node, &event.what, event.note()) {
                    (true, What::Crash(_), _) => is_down = true,
                    (true, What::Restart, _) => is_down = false,
                    (true, _, Some(Testimony::Accept(op, write, ..))) => {
                        (cells[usize::from(op.cell.0)], last) =
                            ((write.value, None), Some(op.cell));
                    }
                    _ if expected.is_none() => continue,
                    _ => {}
                }
                if let Some((cell, right)) = expected {
                    cells[usize::from(cell.0)].1 = Some(*right);
                }
                let (role, wordings) = match is_down {
                    true => (Role::Muted, self.state_words(node, State::Down)),
                    false => self.stored(node, &cells, last),
                };
                all.push(Status { from: event.at, event: id, role, wordings });
            }
            self.statuses[usize::from(node.0)] = all;
        }
    }

    /// The first client's status speaks for a crowd.
    pub(super) fn crowd_counts(&mut self) {
        self.statuses[0] =
            if self.woken.is_empty() { self.request_counts() } else { self.wake_up_counts() };
    }

    fn wake_up_counts(&self) -> Vec<Status> {
        let counts = self.woken.iter().map(|row| {
            let words = narrate::tally(row.all, "notification");
            Status { from: row.at, event: row.event, role: Role::Ink, wordings: vec![words] }
        });
        counts.collect()
    }

    /// The requests so far. They can be thousands, so the count changes only with the story's events.
    fn request_counts(&self) -> Vec<Status> {
        let (mut count, mut statuses) = (0, Vec::new());
        for (id, event) in (0..).map(EventId).zip(&self.run.record.events) {
            count +=
                u32::from(matches!(event.note(), Some(Testimony::Ask { ask: Ask::Acquire, .. })));
            let is_turn = matches!(event.note(), Some(Testimony::Grant { .. }))
                || matches!(event.what, What::End(0));
            let is_last = id.0 as usize + 1 == self.run.record.events.len();
            if count > 0 && (is_turn || is_last || self.told.contains(&id)) {
                let wordings = vec![narrate::tally(count, "request")];
                statuses.push(Status { from: event.at, event: id, role: Role::Ink, wordings });
            }
        }
        statuses
    }

    fn stored(
        &self,
        node: ProcId,
        cells: &[(i64, Option<i64>)],
        last: Option<CellId>,
    ) -> (Role, Vec<String>) {
        let homes = (0..).map(CellId).zip(&self.run.names().homes);
        let own: Vec<CellId> = homes.filter(|home| *home.1 == node).map(|home| home.0).collect();
        let content = |cell: CellId| cells[usize::from(cell.0)];
        let named = |cell: &CellId| value(self.run, "", *cell, content(*cell).0);
        if let Some((cell, right)) = own.iter().find_map(|cell| Some((cell, content(*cell).1?))) {
            let shown = |number| narrate::pictured_value(self.run, *cell, number, Micros::ZERO);
            let (is, right) = (shown(content(*cell).0), shown(right));
            let wordings = [
                format!("{}, not {right}", named(cell)),
                format!("{is}, not {right}"),
                format!("{is}≠{right}"),
                is,
            ];
            return (Role::Danger, wordings.to_vec());
        }
        let all = own.iter().map(named).collect::<Vec<_>>().join(", ");
        let last = last.as_ref().or(own.first()).map(named).unwrap_or_default();
        let bare: Vec<String> = own.iter().map(|cell| content(*cell).0.to_string()).collect();
        (Role::Muted, vec![all, last, bare.join(", ")])
    }
}

fn client_state(account: &Account, client: ProcId) -> State {
    let node = account.node(client);
    match account.belief(client) {
        belief @ (Belief::True | Belief::Stale) => State::Thinks(belief),
        Belief::Done if node.write == WriteFate::Unanswered => State::GaveUp,
        _ if node.is_halted() => State::Paused,
        belief => State::Thinks(belief),
    }
}
