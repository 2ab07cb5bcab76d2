//! A run as a list of steps. The places and the lengths of faults come from it.

use std::ops::Range;

use lockscope_core::judge::{Testimony, Weight};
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
/// Of a step that repeats more often, [`Grain::Repeats`] takes so many, spread evenly.
const MOST_REPEATS: u32 = 12;

/// What one node does in answer to one message or timer.
pub(crate) struct Step {
    pub at: Micros,
    pub node: ProcId,
    /// The id of its first event.
    pub event: u32,
    /// A hash of what happens, without times and values. A poll has the same shape each time.
    pub shape: Mix,
    /// What tells equal shapes apart: the grants since the trace began, or the moves of other tasks.
    context: Mix,
    pub bearing: Bearing,
    pub sends: Range<usize>,
    pub executions: Range<usize>,
    /// The node's program ends.
    pub exits: bool,
}

/// How much it can matter whether a fault ends before or after a step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Bearing {
    /// The node only exchanges messages.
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
    /// differs from those that fail.
    pub fn folded(&self, among: Range<usize>, grain: Grain, clients: usize) -> Vec<usize> {
        if grain == Grain::Unreduced {
            return among.collect();
        }
        let mut next = vec![0; clients];
        // For each step, its key and how often it repeats later.
        let mut keys = vec![((0, 0), 0); among.len()];
        let mut counts: Table<(u64, u64), u32> = Table::new();
        for (index, step) in self.steps.iter().enumerate().skip(among.start).rev() {
            let shape = step.shape.with(step.context.sum()).sum();
            let follower = next.get_mut(usize::from(step.node.0));
            let key = (shape, follower.map_or(0, |next| std::mem::replace(next, shape)));
            if let Some(own) = keys.get_mut(index - among.start) {
                let count = counts.entry(key).or_default();
                *own = (key, *count);
                *count += 1;
            }
        }
        let stays = |index: &usize| {
            let (key, later) = keys[index - among.start];
            let all = counts.get(&key).copied().unwrap_or(1);
            let earlier = all - 1 - later;
            match grain {
                Grain::Coarse => earlier == 0,
                Grain::Repeats => earlier > 0 && later % all.div_ceil(MOST_REPEATS) == 0,
                _ => earlier < 3 || later == 0,
            }
        };
        among.clone().filter(stays).collect()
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
        self.fingerprint.add(note.value().unwrap_or(0).cast_unsigned());
        match note {
            Testimony::Grant { term, .. } | Testimony::Extend(_, term, ..) => {
                self.grants += u64::from(matches!(note, Testimony::Grant { .. }));
                self.longest_term = self.longest_term.max(term.unwrap_or_default());
                shape
            }
            Testimony::Own(own) => {
                for (_, value) in own.detail.iter().flat_map(|row| row.iter()) {
                    self.fingerprint.add(value.cast_unsigned());
                }
                shape.with_text(own.text.as_deref().unwrap_or_default())
            }
            _ => shape.with(note.operation().map_or(0, |op| op.cell.0.into())),
        }
    }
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
        self.fingerprint = self.fingerprint.with(shape.sum()).with(at.0).with(node.0.into());
        if self.steps[self.closed..].last().is_none_or(|step| step.node != *node) {
            let sent = self.sends.len() - usize::from(is_send);
            self.steps.push(Step {
                at: *at,
                node: *node,
                event: id,
                shape: Mix::default().with(node.0.into()),
                context: Mix::default(),
                bearing: Bearing::None,
                sends: sent..sent,
                executions: 0..0,
                exits: false,
            });
        }
        let Some(step) = self.steps.last_mut() else { return };
        step.shape.add(shape.sum());
        step.bearing = step.bearing.max(event.note().map_or(Bearing::None, bearing));
        step.sends.end = self.sends.len();
        step.exits |= matches!(event.what, What::End(0));
    }
}
