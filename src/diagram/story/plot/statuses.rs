//! The line under each name: what the node thinks or has.

use lockscope_core::judge::{Ask, CellId, Interval, IntervalKind, LockId, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId, What, sort_by_key};
use lockscope_narrate as narrate;

use super::draft::Plot;
use crate::palette::Role;
use crate::scene::names::{short, value};

const NO_LOCK: &str = "no lock";
const REPLACED: &str = "replaced";

/// A status from one moment on.
pub(crate) struct Status {
    pub from: Micros,
    pub event: EventId,
    pub role: Role,
    /// The words, then shorter ones.
    pub wordings: Vec<String>,
}

/// Something that can change a status.
enum Change<'r> {
    Begins(&'r Interval),
    Ends(&'r Interval),
    Down(bool),
    Paused(bool),
    /// What a node without a lock says.
    Idle(&'static str),
    Stores(CellId, i64),
    ShouldStore(CellId, i64),
}

/// What the changes so far add up to.
#[derive(Default)]
struct State<'r> {
    open: Vec<&'r Interval>,
    down: usize,
    is_paused: bool,
    idle: &'static str,
    /// The value of each cell, and the value that it should have instead.
    cells: Vec<(i64, Option<i64>)>,
    last_cell: Option<CellId>,
}

impl<'r> Plot<'r> {
    /// The statuses of the nodes under one name, in time order.
    pub fn statuses(&self, nodes: &[ProcId]) -> Vec<Status> {
        let (run, node) = (self.run, nodes[0]);
        let kind = run.names().node(node).kind;
        if self.crowd && kind == NodeKind::Client {
            return if self.woken.is_empty() {
                self.request_counts()
            } else {
                self.wake_up_counts()
            };
        }
        let cells = run.compiled.setup.cells.iter().map(|value| (*value, None)).collect();
        let mut state = State { cells, ..State::default() };
        let status = |(from, event, change)| {
            state.apply(change);
            let (role, wordings) = match kind {
                _ if state.down == nodes.len() => (Role::Muted, vec!["down".into()]),
                NodeKind::Resource => self.stored(node, &state),
                NodeKind::Service if run.names().homes.contains(&node) => self.stored(node, &state),
                NodeKind::Service => (Role::Muted, self.holders(&state)),
                NodeKind::Client | NodeKind::Gateway => state.thought(run.names().wording.lock),
            };
            Status { from, event, role, wordings }
        };
        self.changes(nodes, kind).into_iter().map(status).collect()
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

    fn changes(&self, nodes: &[ProcId], kind: NodeKind) -> Vec<(Micros, EventId, Change<'r>)> {
        let run = self.run;
        let client = kind == NodeKind::Client;
        let grants = run.names().of_kind(NodeKind::Service).next() == Some(nodes[0]);
        let free = if run.is_unserved(LockId(0)) { "" } else { "free" };
        let first = if grants {
            free
        } else if client && run.judgement.metrics.attempts > 0 {
            NO_LOCK
        } else {
            ""
        };
        let mut changes = vec![(Micros::ZERO, EventId(0), Change::Idle(first))];
        let mut deciding = grants;
        // A variant may leave a client out by giving it an empty program.
        let spec = run.compiled.scenario.clients.get(&run.names().node(nodes[0]).id);
        let last = if spec.is_some_and(|spec| spec.program.is_empty()) { "idle" } else { "done" };
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let own = nodes.contains(&event.node);
            let change = match (&event.what, event.note()) {
                (_, Some(Testimony::Lead(_))) if own != deciding => {
                    deciding = own;
                    Change::Idle(if own { free } else { REPLACED })
                }
                _ if !own => continue,
                (What::Crash(_), _) => Change::Down(true),
                (What::Restart, _) => Change::Down(false),
                (What::Halt(..), _) => Change::Paused(true),
                (What::Resume, _) => Change::Paused(false),
                (What::End(0), _) => Change::Idle(last),
                (_, Some(Testimony::Ask { ask: Ask::Acquire, .. })) => Change::Idle("waits"),
                (_, Some(Testimony::Answer(_, Ask::Acquire, _))) => Change::Idle(first),
                (_, Some(Testimony::Begin(_))) => Change::Idle(first),
                (_, Some(Testimony::Accept(op, write, ..))) => Change::Stores(op.cell, write.value),
                _ => continue,
            };
            changes.push((event.at, id, change));
            if client && matches!(event.what, What::Restart) {
                changes.push((event.at, id, Change::Idle(first)));
            }
        }
        for (id, &(cell, value)) in &self.ledger.expected {
            if run.names().homes.get(usize::from(cell.0)) == nodes.first() {
                changes.push((run.record.event(*id).at, *id, Change::ShouldStore(cell, value)));
            }
        }
        for interval in &run.judgement.intervals {
            let served = kind == NodeKind::Service
                && !self.is_client(run.record.event(interval.grant.0).node);
            if nodes.contains(&interval.client) || served && interval.kind == IntervalKind::Truth {
                changes.push((interval.from, interval.began, Change::Begins(interval)));
                let ended = interval.ended.unwrap_or(interval.began);
                let ended = self.failed_check_before(ended).unwrap_or(ended);
                changes.extend((!interval.open).then_some((
                    interval.to,
                    ended,
                    Change::Ends(interval),
                )));
            }
        }
        sort_by_key(&mut changes, |change| (change.0, change.1));
        changes
    }

    fn holders(&self, state: &State) -> Vec<String> {
        match state.open[..] {
            // A replica does not decide who holds the lock.
            _ if state.idle.is_empty() => vec!["replica".into()],
            _ if state.idle == REPLACED => vec!["old primary".into(), REPLACED.into()],
            [] => vec![state.idle.into()],
            [truth] => {
                let names = self.run.names();
                let lock = if names.locks.len() > 1 { names.lock(truth.lock) } else { "it" };
                let holder = short(self.run, truth.client);
                vec![format!("{holder} has {lock}"), holder, "held".into()]
            }
            _ => vec![format!("{} grants", state.open.len())],
        }
    }

    fn stored(&self, node: ProcId, state: &State) -> (Role, Vec<String>) {
        let homes = (0..).map(CellId).zip(&self.run.names().homes);
        let own: Vec<CellId> = homes.filter(|home| *home.1 == node).map(|home| home.0).collect();
        let content = |cell: CellId| state.cells[usize::from(cell.0)];
        let named = |cell: &CellId| value(self.run, "", *cell, content(*cell).0);
        if let Some((cell, right)) = own.iter().find_map(|cell| Some((cell, content(*cell).1?))) {
            let is = content(*cell).0;
            let wordings = [
                format!("{}, not {right}", named(cell)),
                format!("{is}, not {right}"),
                format!("{is}≠{right}"),
                is.to_string(),
            ];
            return (Role::Danger, wordings.to_vec());
        }
        let all = own.iter().map(named).collect::<Vec<_>>().join(", ");
        let last = state.last_cell.as_ref().or(own.first()).map(named).unwrap_or_default();
        let bare: Vec<String> = own.iter().map(|cell| content(*cell).0.to_string()).collect();
        (Role::Muted, vec![all, last, bare.join(", ")])
    }
}

impl<'r> State<'r> {
    fn apply(&mut self, change: Change<'r>) {
        match change {
            Change::Begins(interval) => self.open.push(interval),
            Change::Ends(interval) => self.open.retain(|open| *open != interval),
            Change::Down(true) => (self.down, self.is_paused) = (self.down + 1, false),
            Change::Paused(is_paused) => self.is_paused = is_paused,
            Change::Down(false) => self.down = self.down.saturating_sub(1),
            Change::Idle(words) => self.idle = words,
            Change::Stores(cell, value) => {
                self.cells[usize::from(cell.0)] = (value, None);
                self.last_cell = Some(cell);
            }
            Change::ShouldStore(cell, value) => self.cells[usize::from(cell.0)].1 = Some(value),
        }
    }

    fn thought(&self, noun: &str) -> (Role, Vec<String>) {
        let grants = |kind| self.open.iter().filter(move |i| i.kind == kind).map(|i| i.grant);
        if grants(IntervalKind::Belief).next().is_none() {
            let wordings = match self.idle {
                _ if self.is_paused => vec!["paused".into()],
                NO_LOCK => vec![format!("no {noun}"), "none".into()],
                idle => vec![idle.into()],
            };
            return (Role::Muted, wordings);
        }
        let right =
            grants(IntervalKind::Belief).all(|b| grants(IntervalKind::Truth).any(|t| t == b));
        let in_full = format!("“I have the {noun}”");
        let wordings = [in_full.as_str(), "“I have it”", "“mine”", "mine"].map(String::from);
        (if right { Role::Hold } else { Role::Stale }, wordings.to_vec())
    }
}
