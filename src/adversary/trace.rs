//! A run as a list of steps. The places and the lengths of faults come from it.

use std::ops::Range;

use lockscope_core::judge::{Subject, Testimony, Weight};
use lockscope_core::run::event;
use lockscope_core::search::Mix;
use lockscope_core::sim::{
    ConnId, Event, Execution, MessageInfo, Micros, ProcId, Sink, Table, What, World,
};
use lockscope_core::systems::{Body, Locks};

use crate::goal::Referee;
use crate::strike::Grain;

/// After so many grants, a server's steps count as repeats under the next holder too.
const DISTINCT_HOLDERS: u64 = 4;
/// The finer grains take a step so many times before it counts as a repeat.
const FIRST_REPEATS: u32 = 3;
/// Of a step that repeats more often, [`Grain::Repeats`] takes so many, spread evenly.
const MOST_REPEATS: u32 = 12;

/// What one node does in answer to one message or timer.
#[derive(Default)]
pub(crate) struct Step {
    pub at: Micros,
    pub node: ProcId,
    /// The id of its first event.
    pub event: u32,
    /// A hash of what happens, without times and values. A poll has the same shape each time.
    pub shape: Mix,
    /// What tells equal shapes apart: the grants since the trace began, or the moves of other tasks.
    context: Mix,
    /// The row, cell, lock or job that it touches first.
    pub datum: Option<Datum>,
    /// The client for which a server does that.
    serves: Option<ProcId>,
    /// A hash of the values that it reads and writes.
    values: Mix,
    pub bearing: Bearing,
    pub sends: Range<usize>,
    pub executions: Range<usize>,
    /// The node's program ends.
    pub exits: bool,
}

/// A hash that names a row, a cell, a lock or a job.
pub(crate) type Datum = u64;

/// Which nodes are what. The clients have the lowest ids.
#[derive(Clone, Copy)]
pub(crate) struct Roles<'a> {
    pub clients: usize,
    pub servers: &'a [ProcId],
}

/// How much it can matter whether a fault ends before or after a step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(crate) enum Bearing {
    /// The node only exchanges messages.
    #[default]
    None,
    /// The node learns something, or refuses a request.
    Slight,
    /// The node reads or changes a lock or the data.
    Direct,
}

pub(crate) struct Sent {
    pub to: ProcId,
    pub number: u32,
    pub conn: ConnId,
    pub event: u32,
}

#[derive(Default)]
pub(crate) struct Trace {
    pub steps: Vec<Step>,
    pub sends: Vec<Sent>,
    pub executions: Vec<Execution>,
    /// The longest TTL of a grant.
    pub longest_term: Micros,
    /// A hash of all statements and sends, with their times and values.
    pub fingerprint: Mix,
    next_event: u32,
    /// The steps before this index are complete.
    closed: usize,
    grants: u64,
    /// The next instruction of each task beside a main program.
    tasks: Table<(ProcId, usize), usize>,
    message_shape: Mix,
}

impl Trace {
    /// An empty trace that continues this one's fingerprint.
    pub fn sequel(&self) -> Trace {
        Trace { fingerprint: self.fingerprint, ..Trace::default() }
    }

    /// Runs a world up to `end`, and adds its steps. A referee hears the same events.
    pub fn follow(
        &mut self,
        world: &mut World<Locks>,
        end: Micros,
        mut referee: Option<&mut Referee>,
    ) {
        self.next_event = world.events();
        let mut known = world.executions().len();
        while world.step_before(end, &mut Tracer { trace: self, referee: referee.as_deref_mut() }) {
            let executed = &world.executions()[known..];
            known += executed.len();
            let Some(step) = self.steps[self.closed..].last_mut() else { continue };
            step.executions = self.executions.len()..self.executions.len() + executed.len();
            self.executions.extend_from_slice(executed);
            if let Some((_, next)) = world.next_instruction(step.node, 0) {
                step.bearing = step.bearing.min(Bearing::Slight);
                step.shape.add(next as u64);
                // Another task counts only where it moves. Else each of its places would make all steps new.
                for task in 1.. {
                    let Some((_, next)) = world.next_instruction(step.node, task) else { break };
                    if self.tasks.insert((step.node, task), next).is_some_and(|last| last != next) {
                        step.context = step.context.with(task as u64).with(next as u64);
                    }
                }
            } else {
                step.context.add(self.grants.min(DISTINCT_HOLDERS));
            }
            self.closed = self.steps.len();
        }
    }

    /// The indices of the steps in a span of time.
    pub fn during(&self, span: Range<Micros>) -> Range<usize> {
        let index = |moment| self.steps.partition_point(|step| step.at < moment);
        index(span.start)..index(span.end.max(span.start))
    }

    /// These steps without the repeats that the grain leaves out.
    ///
    /// A client's step repeats another only if its next step does too. So the poll that succeeds
    /// differs from those that fail. `own` has the data of the first fault. In the coarse grain, a
    /// step on that data repeats no step on other data.
    pub fn folded(
        &self,
        among: Range<usize>,
        grain: Grain,
        roles: Roles<'_>,
        own: &[Datum],
    ) -> Vec<usize> {
        match grain {
            Grain::Unreduced => return among.collect(),
            Grain::EveryRound => {
                return among.filter(|index| self.concerns_client(*index, roles)).collect();
            }
            _ => {}
        }
        let (mut next, mut next_datum) = (vec![0; roles.clients], vec![None; roles.clients]);
        // For each step: its key, how often it repeats later, and whether it is on the fault's data.
        let mut keys = vec![((0, 0), 0, false); among.len()];
        let mut counts: Table<(u64, u64), u32> = Table::new();
        for (index, step) in self.steps.iter().enumerate().skip(among.start).rev() {
            let shape = step.shape.with(step.context.sum()).sum();
            let follower = next.get_mut(usize::from(step.node.0));
            let follower = follower.map_or(0, |next| std::mem::replace(next, shape));
            if let Some(datum) = step.serves.and_then(|id| next_datum.get_mut(usize::from(id.0))) {
                *datum = step.datum;
            }
            // A client's step is about the data that its next request reaches.
            let datum = step.datum.or(next_datum.get(usize::from(step.node.0)).copied().flatten());
            let is_own = datum.is_some_and(|datum| own.contains(&datum));
            let data = match grain {
                Grain::Coarse | Grain::Retries => datum.filter(|_| is_own).unwrap_or(0),
                Grain::OtherData => datum.unwrap_or(0),
                Grain::OtherValues => step.values.with(datum.unwrap_or(0)).sum(),
                _ => 0,
            };
            let key = (shape ^ data, follower);
            if let Some(entry) = keys.get_mut(index - among.start) {
                let count = counts.entry(key).or_default();
                *entry = (key, *count, is_own);
                *count += 1;
            }
        }
        let stays = |index: &usize| {
            let (key, later, is_own) = keys[index - among.start];
            let all = counts.get(&key).copied().unwrap_or(1);
            let earlier = all - 1 - later;
            match grain {
                Grain::Coarse => earlier == 0,
                Grain::Retries | Grain::OtherData => {
                    earlier == 0 || is_own && earlier < FIRST_REPEATS
                }
                Grain::Repeats => earlier > 0 && later % all.div_ceil(MOST_REPEATS) == 0,
                _ => earlier < FIRST_REPEATS || later == 0,
            }
        };
        among.clone().filter(stays).collect()
    }

    /// False for what servers only tell each other, such as a heartbeat.
    fn concerns_client(&self, index: usize, roles: Roles<'_>) -> bool {
        let step = &self.steps[index];
        usize::from(step.node.0) < roles.clients
            || step.bearing > Bearing::None
            || self.sends_of(step).iter().any(|sent| !roles.servers.contains(&sent.to))
    }

    pub fn sends_of(&self, step: &Step) -> &[Sent] {
        &self.sends[step.sends.clone()]
    }

    pub fn executions_of(&self, step: &Step) -> &[Execution] {
        &self.executions[step.executions.clone()]
    }

    /// The shape of a statement.
    fn hear(&mut self, note: &Testimony) -> Mix {
        let shape = Mix::default().with(note.client().map_or(0, |client| u64::from(client.0) + 1));
        match note {
            Testimony::Grant { term, .. } | Testimony::Extend(_, term, ..) => {
                self.grants += u64::from(matches!(note, Testimony::Grant { .. }));
                self.longest_term = self.longest_term.max(term.unwrap_or_default());
                shape
            }
            Testimony::Own(own) => shape.with_text(own.text.as_deref().unwrap_or_default()),
            _ => shape.with(note.operation().map_or(0, |op| op.cell.0.into())),
        }
    }
}

/// A hash of a statement's value, and of its row.
fn values(note: &Testimony) -> u64 {
    let row = if let Testimony::Own(own) = note { own.detail.as_deref() } else { None };
    let all = note.value().into_iter().chain(row.into_iter().flatten().map(|column| column.1));
    all.fold(Mix::default(), |all, value| all.with(value.cast_unsigned())).sum()
}

/// What a statement is about. A client names only its job, because servers find the rows.
fn datum(note: &Testimony, node: ProcId) -> Option<Datum> {
    let of = |sort: u64, number: i64| Mix::default().with(sort).with(number.cast_unsigned());
    let name = match note {
        Testimony::Job { subject: Subject::Value(number) | Subject::Period(number), .. } => {
            of(0, *number)
        }
        _ if note.client().is_none_or(|client| client == node) => return None,
        Testimony::Own(own) => of(1, own.value?).with_text(own.text.as_deref().unwrap_or_default()),
        _ if let Some(op) = note.operation() => of(2, op.cell.0.into()),
        _ => of(3, note.lock()?.0.into()),
    };
    Some(name.sum())
}

fn bearing(note: &Testimony) -> Bearing {
    match note {
        Testimony::Refuse(..) | Testimony::Decline(..) => Bearing::Slight,
        Testimony::Keep { .. } => Bearing::Direct,
        _ if note.weight() == Weight::Detail => Bearing::Slight,
        _ => Bearing::Direct,
    }
}

struct Tracer<'a> {
    trace: &'a mut Trace,
    referee: Option<&'a mut Referee>,
}

impl Sink<Locks> for Tracer<'_> {
    fn event(&mut self, event: Event<Testimony>) {
        self.trace.add_event(&event);
        if let Some(referee) = &mut self.referee {
            referee.hear(&event);
        }
    }

    fn message(&mut self, message: MessageInfo<Body>) {
        if let MessageInfo { to, number, conn, sent, copy_of: None, .. } = message {
            let trace = &mut self.trace;
            trace.message_shape = Mix::default().with(to.0.into()).with_text(message.body.name);
            trace.sends.push(Sent { to, number, conn, event: sent.0 });
        }
    }
}

impl Trace {
    fn add_event(&mut self, event: &Event<Testimony>) {
        let (Event { at, node, .. }, id) = (event, self.next_event);
        self.next_event += 1;
        let is_send = matches!(event.what, What::Send(..));
        let acts = matches!(
            event.what,
            What::Start
                | What::Restart
                | What::Work(_)
                | What::Sleep(_)
                | What::End(_)
                | What::Note(_)
        );
        if !acts && !is_send {
            return;
        }
        let mut shape = std::mem::take(&mut self.message_shape).with_text(event::kind(event));
        shape.add(event.note().map_or(0, |note| self.hear(note).sum()));
        let values = event.note().map_or(0, values);
        self.fingerprint =
            self.fingerprint.with(values).with(shape.sum()).with(at.0).with(node.0.into());
        if self.steps[self.closed..].last().is_none_or(|step| step.node != *node) {
            let sent = self.sends.len() - usize::from(is_send);
            self.steps.push(Step {
                at: *at,
                node: *node,
                event: id,
                shape: Mix::default().with(node.0.into()),
                sends: sent..sent,
                ..Step::default()
            });
        }
        let Some(step) = self.steps.last_mut() else { return };
        step.shape.add(shape.sum());
        if let Some(note) = event.note() {
            step.bearing = step.bearing.max(bearing(note));
            step.values.add(values);
            if step.datum.is_none() {
                step.datum = datum(note, *node);
                step.serves = step.datum.and(note.client());
            }
        }
        step.sends.end = self.sends.len();
        step.exits |= matches!(event.what, What::End(0));
    }
}
