//! The narrator: shared lookups for all sentences, such as labels, holders, beliefs and
//! descriptions of operations.

use lockscope_core::judge::{
    CellId, Grant, Interval, IntervalKind, Judgement, LockId, Operation, Section, Testimony, Token,
    Write,
};
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{CrashKind, Event, EventId, Micros, ProcId, What, sort};
use lockscope_core::systems::Mechanism;

use super::account::{Account, Moment};
use super::articles::with_article;
use super::format::{and, distinct, figure, one_line, quoted, span};
use super::values::{cell_label, shown_value};

/// The narrator, which looks up facts in a run. It only borrows data, so creating one per sentence
/// is cheap.
#[derive(Clone, Copy)]
pub(super) struct Narrator<'r> {
    pub run: &'r Run,
    /// The judge's result for `events`.
    pub judged: &'r Judgement,
    /// The narrated events: the whole run, or a prefix.
    pub events: &'r [Event<Testimony>],
    /// The time of narration. Intervals that end later have no known duration yet.
    pub now: Micros,
}

impl<'r> Narrator<'r> {
    /// A narrator for a whole run.
    pub fn of(run: &'r Run) -> Narrator<'r> {
        Narrator { run, judged: &run.judgement, events: &run.record.events, now: run.end }
    }

    /// A narrator of the events up to `last`, as judged at `now`.
    pub fn at(run: &'r Run, judged: &'r Judgement, last: EventId, now: Micros) -> Narrator<'r> {
        let events = run.record.events.get(..=last.0 as usize).unwrap_or(&run.record.events);
        Narrator { run, judged, events, now }
    }

    /// Whether the narrator covers the whole run.
    pub fn tells_all(&self) -> bool {
        self.events.len() == self.run.record.events.len()
    }

    /// Whether any client asks for a lock or gets one, in the whole run.
    pub fn uses_locks(&self) -> bool {
        self.run.judgement.metrics.attempts > 0 || self.run.judgement.verdict.grants > 0
    }

    /// Whether a client's program has this instruction.
    pub fn has_verb(&self, client: ProcId, verb: &str) -> bool {
        self.run.names().verbs[usize::from(client.0)].iter().any(|verbs| verbs.contains(&verb))
    }

    /// What the system calls an entry in a lock's queue.
    pub fn entry(&self) -> &'static str {
        if let Mechanism::Queue(entry) = self.run.mechanism() { entry } else { "entry" }
    }

    /// A node's label, for tables and titles: `Lock service`.
    pub fn label(&self, node: ProcId) -> String {
        let nodes = &self.run.names().nodes;
        nodes.get(usize::from(node.0)).map_or_else(|| "?".into(), |n| one_line(&n.label))
    }

    /// A node's name in a sentence: `the lock service`.
    pub fn name(&self, node: ProcId) -> String {
        with_article(&self.label(node))
    }

    /// The names of several nodes, as in "Client A and Client B".
    pub fn names<'n>(&self, nodes: impl Iterator<Item = &'n ProcId>) -> String {
        and(&Vec::from_iter(nodes.map(|node| self.name(*node))))
    }

    /// The name of the node at which an event happens.
    pub fn actor(&self, id: EventId) -> String {
        self.name(self.run.record.event(id).node)
    }

    /// `Client A's`.
    pub fn whose(&self, node: ProcId) -> String {
        format!("{}'s", self.name(node))
    }

    /// `the lock`, with its name if there are several locks.
    pub fn lock(&self, lock: LockId) -> String {
        let names = self.run.names();
        let noun = names.wording.lock;
        if names.locks.len() < 2 {
            return format!("the {noun}");
        }
        format!("the {noun} {}", quoted(names.lock(lock)))
    }

    /// The cell of an operation: `“balance”`.
    pub fn cell(&self, op: &Operation) -> String {
        quoted(cell_label(self.run, op.cell))
    }

    /// `the job “report”`.
    pub fn job(&self, job: u16) -> String {
        let name = self.run.names().jobs.get(usize::from(job));
        format!("the job {}", quoted(name.map_or("?", String::as_str)))
    }

    /// The name of the whole service: its only server's name, or `the lock service`.
    pub fn service(&self) -> String {
        let mut servers = self.run.names().of_kind(NodeKind::Service);
        match (servers.next(), servers.next()) {
            (Some(only), None) => self.name(only),
            _ => "the lock service".into(),
        }
    }

    /// A token with the system's term for it: `token 41`.
    pub fn token(&self, token: Token) -> String {
        format!("{} {}", self.run.names().wording.token, self.figure(token))
    }

    /// `41`: a token alone.
    pub fn figure(&self, token: Token) -> String {
        figure(self.run.names(), token)
    }

    /// An event's note. `None` also if the run has no such event.
    pub fn note(&self, id: EventId) -> Option<&'r Testimony> {
        self.run.record.events.get(id.0 as usize)?.note()
    }

    /// A grant's duration, if the grant expires.
    pub fn term(&self, grant: Grant) -> Option<Micros> {
        match self.note(grant.0)? {
            Testimony::Grant { term, .. } => *term,
            _ => None,
        }
    }

    /// A grant's token as of an event. The token may be issued after the grant. A re-entry or a
    /// program that sets its own key may change it.
    pub fn token_at(&self, grant: Grant, id: EventId) -> Option<Token> {
        let &Testimony::Grant { token: first, client, .. } = self.note(grant.0)? else {
            return None;
        };
        let last = self.interval(IntervalKind::Truth, grant).map_or(first, |truth| truth.token);
        if first.is_some() && first == last && self.run.names().single_try(client).is_none() {
            return first;
        }
        let mut since = self.events_to(id).take(id.0.saturating_sub(grant.0.0) as usize);
        let latest = since.find_map(|event| match event.note() {
            Some(Testimony::Mint(of, token)) if *of == grant => Some(*token),
            _ => None,
        });
        latest.or(first)
    }

    /// ` (token 41)`, or nothing for a grant that has no token at that event.
    pub fn bracket(&self, grant: Grant, id: EventId) -> String {
        self.in_brackets(self.token_at(grant, id))
    }

    /// The token in brackets after a space, or nothing without a token.
    pub fn in_brackets(&self, token: Option<Token>) -> String {
        token.map_or_else(String::new, |token| format!(" ({})", self.token(token)))
    }

    /// The events up to this one, the latest first.
    pub fn events_to(&self, id: EventId) -> impl Iterator<Item = &'r Event<Testimony>> + 'r {
        self.events[..self.events.len().min(id.0 as usize + 1)].iter().rev()
    }

    /// The intervals of one kind that are open at an event, including those that the event ends.
    pub fn open_at(
        &self,
        kind: IntervalKind,
        id: EventId,
    ) -> impl Iterator<Item = &'r Interval> + 'r {
        let is_indexed = kind != IntervalKind::Promise
            && std::ptr::eq(self.judged, &raw const self.run.judgement);
        let intervals =
            if is_indexed { self.run.intervals_around(id) } else { &self.judged.intervals };
        intervals
            .iter()
            .filter(move |i| i.kind == kind && i.began <= id && i.ended.is_none_or(|end| end >= id))
    }

    /// Whether the client still believes in a grant after an event.
    pub fn believes(&self, grant: Grant, id: EventId) -> bool {
        self.after(id).beliefs(self.run).any(|belief| belief.grant == grant)
    }

    /// A truth of this lock that another client had just before an event.
    pub fn other_holder(&self, lock: LockId, client: ProcId, id: EventId) -> Option<&'r Interval> {
        let mut truths = self.open_at(IntervalKind::Truth, id);
        truths.find(|i| i.lock == lock && i.client != client && i.began < id)
    }

    /// The last narrated event.
    pub fn last(&self) -> Option<EventId> {
        (self.events.len() as u32).checked_sub(1).map(EventId)
    }

    /// How things stand at the time of narration.
    pub fn account(&self) -> Account<'r> {
        Account::at(self.run, Moment { event: self.last().map(|last| last.0), at: self.now })
    }

    /// The moment after an event.
    pub fn after(&self, id: EventId) -> Moment {
        Moment::of_event(self.run, id.0)
    }

    /// How a client last went down before an event: `crashed` or `shut down`.
    pub fn went_down(&self, client: ProcId, by: EventId) -> &'static str {
        let mut events = self.run.record.events.iter().take(by.0 as usize + 1).rev();
        match events.find(|e| e.node == client && matches!(e.what, What::Crash(_))) {
            Some(Event { what: What::Crash(CrashKind::Clean), .. }) => "shut down",
            _ => "crashed",
        }
    }

    /// A grant's interval of the given kind.
    pub fn interval(&self, kind: IntervalKind, grant: Grant) -> Option<&'r Interval> {
        self.intervals_since(grant).iter().find(|i| i.kind == kind && i.grant == grant)
    }

    /// The intervals are sorted by their start, and none starts before its grant.
    fn intervals_since(&self, grant: Grant) -> &'r [Interval] {
        let Some(made) = self.run.record.events.get(grant.0.0 as usize) else { return &[] };
        let all = &self.judged.intervals;
        &all[all.partition_point(|i| i.from < made.at)..]
    }

    /// The intervals that start between the moments of a grant and of an event, both included.
    pub fn intervals_between(&self, grant: Grant, id: EventId) -> &'r [Interval] {
        let (since, at) = (self.intervals_since(grant), self.run.record.event(id).at);
        &since[..since.partition_point(|i| i.from <= at)]
    }

    /// The newest grant that conflicts with the operation's own and was made before an event.
    pub fn newer_grant(&self, op: &Operation, id: EventId) -> Option<&'r Interval> {
        let own = self.interval(IntervalKind::Truth, op.grant?)?;
        let truths = self.intervals_between(own.grant, id).iter();
        let newer = truths.filter(|i| {
            i.kind == IntervalKind::Truth
                && i.lock == own.lock
                && i.client != own.client
                && i.mode.conflicts(own.mode)
                && i.ordinal > own.ordinal
                && i.began < id
        });
        newer.max_by_key(|i| i.ordinal)
    }

    /// `balance = 90`.
    pub fn assignment(&self, op: &Operation, value: i64) -> String {
        self.cell_with_value(op.cell, value)
    }

    /// A cell and its value, with the lesson's label and format.
    pub fn cell_with_value(&self, cell: CellId, value: i64) -> String {
        let shown = shown_value(self.run, cell, value, self.now);
        format!("{} = {shown}", one_line(cell_label(self.run, cell)))
    }

    /// ` (token 41)`, or nothing for an operation without one.
    pub fn carried(&self, op: &Operation) -> String {
        op.token
            .map_or_else(String::new, |t| format!(" ({} {})", self.number_word(op), self.figure(t)))
    }

    /// The term for the number that an operation carries. An unordered value is not called a token.
    pub fn number_word(&self, op: &Operation) -> &'static str {
        if self.run.carries_lock_value(op) { self.run.names().wording.token } else { "token" }
    }

    /// `Client A's stale write (balance = 90, token 41)`.
    pub fn write(&self, op: &Operation, write: &Write, stale: bool) -> String {
        let (whose, what) = (self.whose(op.section.client), self.assignment(op, write.value));
        let stale = if stale { "stale " } else { "" };
        let token = op.token.map(|t| format!(", {} {}", self.number_word(op), self.figure(t)));
        format!("{whose} {stale}write ({what}{})", token.unwrap_or_default())
    }

    /// An event that is an operation at the resource, in words: `Client A's write (x = 1)`.
    pub fn operation(&self, id: EventId, stale: bool) -> Option<String> {
        match self.note(id)? {
            Testimony::Accept(op, write, ..) | Testimony::Reject(op, Some((write, _)), _) => {
                Some(self.write(op, write, stale))
            }
            Testimony::Mark(op) | Testimony::Reject(op, None, _) if op.claims => {
                Some(format!("{} claim{}", self.whose(op.section.client), self.carried(op)))
            }
            Testimony::Serve(op, ..) | Testimony::Reject(op, None, _) => {
                let cell = self.cell(op);
                Some(format!("{} read of {cell}", self.whose(op.section.client)))
            }
            Testimony::Learn(served) => self.operation(*served, stale),
            _ => None,
        }
    }

    /// How long before `at` a moment was: `3.15 s ago`, or `just now`.
    pub fn ago(&self, then: Micros, at: Micros) -> String {
        if at > then { format!("{} ago", span(at.since(then))) } else { "just now".into() }
    }

    /// The cells that a section wrote, and the cells whose writes were sent but never applied.
    pub fn parts(&self, section: Section, id: EventId) -> (Vec<String>, Vec<String>) {
        let (mut applied, mut sent) = (Vec::new(), Vec::new());
        for event in self.events_to(id) {
            match event.note() {
                Some(Testimony::Accept(op, write, ..)) if op.section == section => {
                    applied.push((write.number, op.cell));
                }
                Some(Testimony::Write(op, write)) if op.section == section => {
                    sent.push((write.number, op.cell));
                }
                _ => {}
            }
        }
        let missing = sent.into_iter().filter(|s| !applied.iter().any(|a| a.0 == s.0)).collect();
        (self.cells(applied), self.cells(missing))
    }

    /// The cells of some writes in the order of the writes, each once.
    fn cells(&self, mut writes: Vec<(u32, CellId)>) -> Vec<String> {
        sort(&mut writes);
        distinct(writes.into_iter().map(|(_, cell)| quoted(cell_label(self.run, cell))))
    }

    /// The client that an event at another node refers to.
    pub fn client(&self, id: EventId) -> Option<ProcId> {
        event::client(&self.run.record, self.run.record.event(id))
    }
}
