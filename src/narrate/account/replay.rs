//! Builds the account from the events so far. The file of each subject adds its own questions.

use lockscope_core::judge::{
    Grant, Interval, LockId, Operation, Seat, ServerRole, Testimony, Token, WaitFor, Write,
};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Event, EventId, Halt, Local, Micros, ProcId, Set, Table, What};

use super::moment::Moment;
use super::node::{NodeState, WriteFate};

/// How things stand at one moment of a run.
pub struct Account<'r> {
    pub(super) run: &'r Run,
    pub(super) moment: Moment,
    pub(super) truths: Vec<&'r Interval>,
    pub(super) beliefs: Vec<&'r Interval>,
    /// The grants that their clients have heard of.
    pub(super) known: Set<Grant>,
    pub(super) tokens: Table<Grant, Token>,
    /// Each direction that is cut.
    pub(super) cuts: Set<(ProcId, ProcId)>,
    /// How many servers have become the leader.
    pub(super) elections: u32,
    pub(super) delay_ends: Table<ProcId, DelayEnd>,
    pub(super) queues: Table<LockId, Queue<'r>>,
    nodes: Vec<NodeState>,
}

/// The end of a restart delay. No event marks it, so it is read from the server's clock.
#[derive(Clone, Copy)]
pub(super) struct DelayEnd {
    pub by_its_clock: Local,
    /// `None` while that clock is stopped.
    pub at: Option<Micros>,
}

/// A lock's queue.
#[derive(Default)]
pub(super) struct Queue<'r> {
    pub seats: &'r [Seat],
    /// The numbers of the entries from before their client's restart, or from a session that it has left.
    pub old: Vec<i64>,
}

impl<'r> Account<'r> {
    /// The account of a moment. It reads all earlier events, so use [`Account::advance`] in a loop.
    pub fn at(run: &'r Run, moment: Moment) -> Account<'r> {
        let mut account = Account {
            run,
            moment: Moment::default(),
            truths: Vec::new(),
            beliefs: Vec::new(),
            known: Set::new(),
            tokens: Table::new(),
            cuts: Set::new(),
            elections: 0,
            delay_ends: Table::new(),
            queues: Table::new(),
            nodes: vec![NodeState::default(); run.names().nodes.len()],
        };
        account.advance(moment);
        account
    }

    /// Goes on to a later moment.
    pub fn advance(&mut self, moment: Moment) {
        let run = self.run;
        let events = run.record.events.iter().enumerate().take(moment.count());
        for (index, event) in events.skip(self.moment.count()) {
            self.hear(EventId(index as u32), event);
        }
        self.moment = moment;
        self.truths.splice(.., moment.truths(run));
        self.beliefs.splice(.., moment.beliefs(run));
    }

    /// The run.
    pub fn run(&self) -> &'r Run {
        self.run
    }

    /// The moment.
    pub fn moment(&self) -> Moment {
        self.moment
    }

    /// A node's own state.
    pub fn node(&self, node: ProcId) -> &NodeState {
        &self.nodes[usize::from(node.0)]
    }

    /// The gravest stop that a node is in, and since when it has not run.
    pub fn halt(&self, node: ProcId) -> Option<(Halt, Micros)> {
        self.node(node).halt(self.moment.at)
    }

    /// The clients, in the order of their ids.
    pub fn clients(&self) -> impl Iterator<Item = ProcId> + use<'r> {
        self.run.names().of_kind(NodeKind::Client)
    }

    fn hear(&mut self, id: EventId, event: &'r Event<Testimony>) {
        self.follow_queues(event);
        let (record, node) = (&self.run.record, event.node);
        self.nodes[usize::from(node.0)].hear(event, self.run.names().single_try(node).is_some());
        match (&event.what, event.note()) {
            (What::Cut(other), _) => _ = self.cuts.insert((node, *other)),
            (What::Heal(other), _) => _ = self.cuts.remove(&(node, *other)),
            (
                What::Restart | What::ClockRate(_) | What::Halt(..) | What::Resume | What::Wake,
                _,
            ) => {
                self.time_restart_delay(id, event);
            }
            (What::Deliver(id), _) => {
                if let Some(Testimony::Write(op, write)) = record.event(record.sending(*id)).note()
                {
                    self.settle(op, write, WriteFate::Arrived);
                }
            }
            (_, Some(Testimony::Accept(op, write, ..))) => {
                self.settle(op, write, WriteFate::Accepted)
            }
            (_, Some(Testimony::Reject(op, Some((write, _)), _))) => {
                self.settle(op, write, WriteFate::Rejected);
            }
            (_, Some(Testimony::Grant { token: Some(token), .. })) => {
                _ = self.tokens.insert(Grant(id), *token)
            }
            (_, Some(Testimony::Mint(grant, token))) => _ = self.tokens.insert(*grant, *token),
            (_, Some(Testimony::Believe(_, grant, _))) => _ = self.known.insert(*grant),
            (_, Some(Testimony::Stand(ServerRole::Leads(_)))) => self.elections += 1,
            (_, Some(Testimony::Own(own))) => {
                if let Some(waiter) = own.client.filter(|c| own.wait_of(*c) == Some(WaitFor::Row)) {
                    self.nodes[usize::from(waiter.0)].waits_for_row = true;
                }
            }
            _ => {}
        }
    }

    /// A write may have several copies. If one of them was applied, the write was.
    fn settle(&mut self, op: &Operation, write: &Write, fate: WriteFate) {
        let client = &mut self.nodes[usize::from(op.section.client.0)];
        let is_news = match fate {
            WriteFate::Arrived => client.write == WriteFate::UnderWay,
            _ => client.write != WriteFate::Accepted,
        };
        if is_news && client.written == Some((op.section, write.number)) {
            client.write = fate;
        }
    }
}
