//! The judge's event loop: reads a run's events in order and accumulates the verdict and metrics.
//!
//! `Judge::hear` takes one event, and `note` dispatches on the `Testimony` that it carries. This
//! file tracks which client the service has granted each lock to. Reads and writes go to
//! `judge/resource.rs`.

mod beliefs;
mod closing;
mod debts;
mod effects;
mod jobs;
mod lock_tables;
mod lost_updates;
mod open_questions;
mod progress;
mod queue;
mod resource;
mod retries;
mod rows;
mod unseen_rows;
mod waits;

use super::corruption::History;
use super::data::{Data, Measure};
use super::grants::Grants;
use super::ids::{Access, CellId, Cells, Grant, LockId, RowId, Section, Targets, Token};
use super::queue_state::QueueState;
use super::read_sets::{Basis, ReadSets};
use super::report::Report;
use super::sections::Sections;
use super::spans::Span;
use super::stalls::Progress;
use super::table_state::{Applied, TableState};
use super::tasks::Tasks;
use super::terms::{Ask, BeliefEnd, Mode, Operation, TruthEnd};
use super::testimony::Testimony;
use super::verdict::{Finding, Judgement};
use super::work::{Ahead, Duty, Ledger, Subject, Work};
use crate::sim::{Event, EventId, Expr, Limit, Micros, MsgId, Outcome, ProcId, Set, Table, What};

/// Judges the events up to `end`. Missed work and the final condition need the whole `Run`.
pub fn judge(events: &[Event<Testimony>], setup: &Setup, end: Micros) -> Judgement {
    Judge::after(events, setup).close(end)
}

impl Judge {
    /// A judge that has processed these events.
    pub fn after(events: &[Event<Testimony>], setup: &Setup) -> Judge {
        let mut judge = Judge::new(setup.clone());
        (0..).zip(events).for_each(|(index, event)| judge.hear(EventId(index), event));
        judge
    }

    /// Processes the next event.
    pub fn hear(&mut self, id: EventId, event: &Event<Testimony>) {
        let at = event.at;
        self.heard = id.0;
        for (moment, grant) in self.grants.lapsed(at) {
            self.over(None, id, moment, grant, TruthEnd::Expired(moment));
        }
        if self.setup.consumers.contains(&event.node) {
            self.queue.note_waking(event);
        }
        self.follow_waits(event);
        self.progress.follow_faults(event);
        match &event.what {
            What::Send(msg, note) => {
                self.out.metrics.messages += 1;
                if let Some(note) = note {
                    self.note(id, at, event.node, note, Some(*msg));
                }
            }
            What::Note(note) => self.note(id, at, event.node, note, None),
            What::Copy(copy, of) => self.copied(*copy, *of),
            What::Lose(msg) => self.forgotten(id, *msg),
            What::Work(span) => self.progress.computes(event.node, at.plus(*span)),
            What::Limit(Limit::Arithmetic { .. }) => {
                _ = self.out.arithmetic_error.get_or_insert(id)
            }
            What::Limit(_) => self.out.is_cut_off = true,
            What::Halt(..) => {
                self.paused.entry(event.node).or_insert(at);
            }
            What::PauseTask(0, _) => self.progress.computes(event.node, at),
            What::Resume => self.resumed(event.node, at),
            What::Crash(_) => self.crash(id, at, event.node),
            What::Restart => {
                self.dead.remove(&event.node);
                self.tables.restarted.insert(event.node);
                for task in self.tasks.of_client(event.node) {
                    task.conclude_all(&mut self.ledger);
                    *task = Default::default();
                }
            }
            What::Handle(task) => self.spawned(event.node, *task as u16),
            What::End(task @ 1..) => {
                if let Some(task) = self.tasks.0.get_mut(&(event.node, *task as u16)) {
                    task.is_unfinished = false;
                }
            }
            What::End(0) => {
                self.exits.insert(event.node, at);
                self.dead.insert(event.node);
                self.stop_acting(id, at, event.node, None);
                self.grants.bury(at, event.node);
                self.hang_up(event.node, None, at);
            }
            _ => {}
        }
    }

    /// Processes what a node has reported.
    fn note(
        &mut self,
        id: EventId,
        at: Micros,
        node: ProcId,
        note: &Testimony,
        msg: Option<MsgId>,
    ) {
        match note {
            Testimony::Grant { lock, client, mode, token, term, expires, asked, woken } => {
                self.out.verdict.silent_reacquire += u64::from(!asked);
                self.out.metrics.wakeups += u64::from(*woken);
                let term_end = term.map(|t| at.plus(t));
                let is_over = expires.is_some_and(|end| end <= at);
                let is_declared = node == *client && self.is_unserved(*lock) && term.is_none();
                self.grant(
                    Grant(id),
                    at,
                    (*lock, *client, *mode),
                    term_end,
                    is_over || is_declared,
                );
                // A grant that the client only assumed was never made.
                let is_assumed = node == *client && is_over;
                self.out.verdict.grants += u64::from(!is_assumed);
                if let Some(state) = self.grants.get_mut(Grant(id)) {
                    state.token = token.map(|t| (t, id));
                    (state.expires, state.is_declared) = (*expires, is_declared);
                    state.is_assumed = is_assumed;
                }
            }
            Testimony::Mint(grant, token) => self.mint(id, *grant, *token),
            Testimony::Extend(grant, term, expires, by) => {
                self.extend(at, *grant, (*term, *expires), *by);
            }
            Testimony::Expires(grant, expires) => self.move_expiry(at, *grant, *expires),
            Testimony::Refuse(lock, client, Ask::Acquire, _) => self.failed(*lock, *client),
            // A majority lock has no single refusal. The client counts too few votes instead.
            Testimony::Count(lock, Ask::Acquire, _, _, None) => self.failed(*lock, node),
            Testimony::Wake(..) => self.out.metrics.wakeups += 1,
            Testimony::Free(grant, why) => self.free(id, at, *grant, *why),
            Testimony::Ask { lock, ask, first, within } => {
                self.ask(
                    id,
                    (*lock, node, *ask),
                    *first,
                    LockRequest { from: at, within: *within },
                );
            }
            Testimony::Answer(lock, ask, outcome) => self.answer(at, node, *lock, *ask, *outcome),
            Testimony::Believe(lock, grant, mode) => {
                self.believe(id, at, node, *lock, *grant, *mode)
            }
            // Without a belief, the client withdraws its request, unless that has been granted.
            Testimony::Doubt(lock, BeliefEnd::Released)
                if !self.beliefs.contains_key(&(*lock, node)) =>
            {
                self.goes_ahead(at, node, *lock);
                self.answer(at, node, *lock, Ask::Acquire, Outcome::Refused);
            }
            Testimony::Doubt(lock, why) => self.doubt(id, at, node, *lock, *why),
            Testimony::Begin(section) => self.begin_section(*section),
            &Testimony::Job { section, job, subject, writes } => {
                self.name_job((id, at), section, Work { job, subject }, writes);
            }
            &Testimony::Close(section, why, left) => {
                if let Some(left) = left {
                    let to_come = &mut self.sections.state(section).to_come;
                    *to_come =
                        if to_come.meets(Targets::TASK) { left.with(Targets::TASK) } else { left };
                }
                self.close_section(id, at, section, why);
            }
            Testimony::Own(own) => {
                if let (Some(report), Some(hears)) = (&own.report, self.setup.hears) {
                    (hears.report)(self, Heard { id, at, node, msg }, &report.0);
                }
            }
            _ => self.at_resource(Heard { id, at, node, msg }, note),
        }
    }
}

/// The judge's state during a run.
#[derive(Clone, Default, Debug)]
pub struct Judge {
    setup: Setup,
    out: Judgement,
    grants: Grants,
    beliefs: Table<(LockId, ProcId), Belief>,
    overlaps: Table<LockId, (Micros, EventId, Vec<ProcId>)>,
    sections: Sections,
    torn: Vec<Section>,
    data: Data,
    is_broken: bool,
    /// What the living clients can still reach, once the run is over.
    ahead: Option<Ahead>,
    ledger: Ledger,
    tasks: Tasks,
    tables: TableState,
    queue: QueueState,
    /// The sections that did duplicate work.
    repeaters: Vec<Section>,
    /// The clients that crashed, lost a lock or failed to get one.
    disturbed: Set<ProcId>,
    crashed: Set<ProcId>,
    /// The clients that found that there was nothing to do.
    deciders: Set<ProcId>,
    /// When each client's program ended.
    exits: Table<ProcId, Micros>,
    /// Every applied write in a system with rows, with the node that applied it.
    journal: Vec<(ProcId, Section, Applied)>,
    lost_commits: Vec<(EventId, Section)>,
    overtakers: Vec<Overtaker>,
    /// The writes in flight to tables and queues.
    statements: Table<MsgId, Section>,
    /// When a client took its last step towards a lock without setting a watch.
    unattended: Table<(LockId, ProcId), Micros>,
    /// The clients whose last attempt at a lock has failed, and that have done nothing else since.
    retries: Table<(LockId, ProcId), Retry>,
    /// The times between such attempts.
    backoffs: Table<LockId, Vec<(ProcId, Span)>>,
    history: History,
    memory: ReadSets,
    /// For each write in flight, the cell versions that it depends on but its section did not read.
    behind: Table<(Section, u32), Vec<(CellId, u32)>>,
    /// The only cell that a section has read so far. Reading a single cell never does harm.
    looks: Table<Section, (CellId, u32)>,
    /// The writes in flight to cells, each with its task's last read of that cell.
    attempts: Table<MsgId, (Operation, Option<Basis>)>,
    /// For each accepted write that follows a read of its cell, the event of that read.
    bases: Table<EventId, EventId>,
    /// The sections that turned the final condition true after the data had become inconsistent.
    repairs: Vec<(EventId, Section)>,
    /// Whether the final condition held at the last look. Only such a run looks.
    did_final_hold: Option<bool>,
    serves: Table<EventId, (Operation, u32, i64)>,
    /// Accepted writes that were stale, or came from a non-holder while another client held the
    /// lock.
    intruders: Vec<EventId>,
    requests: Table<(LockId, ProcId, Ask), LockRequest>,
    request_spans: Table<(LockId, ProcId), Vec<Span>>,
    acquires: Table<LockId, Vec<(ProcId, Span)>>,
    belief_spans: Table<Grant, Vec<Span>>,
    progress: Progress,
    waits: Vec<u64>,
    /// The id of the last event processed.
    heard: u32,
    /// Whether the outcome of a client's latest try at a lock has been counted.
    try_counted: Table<(LockId, ProcId), bool>,
    trips: Table<ProcId, u64>,
    released: Table<(LockId, ProcId), bool>,
    dead: Set<ProcId>,
    paused: Table<ProcId, Micros>,
    holder_crashes: Vec<(Micros, LockId)>,
    grant_moments: Vec<(Micros, LockId)>,
}

impl Judge {
    /// Creates a judge that has seen no events.
    #[inline(never)]
    pub fn new(setup: Setup) -> Judge {
        let data = Data { cells: setup.cells.clone(), rows: setup.rows.clone() };
        Judge { data, setup, ..Judge::default() }
    }

    /// The variables of the scenario's conditions: each cell, `done`, and each measure.
    pub fn values(&self) -> Vec<i64> {
        let mut values = self.data.cells.clone();
        values.push(self.done());
        values.extend(self.setup.measures.iter().map(|measure| self.data.measure(measure)));
        values
    }

    /// How many sections ended with all their writes accepted so far.
    pub fn done(&self) -> i64 {
        self.sections.done()
    }

    fn grant(
        &mut self,
        grant: Grant,
        at: Micros,
        whose: (LockId, ProcId, Mode),
        term_end: Option<Micros>,
        is_own_word: bool,
    ) {
        // A grant that the client only assumed or declared is no double grant of a service.
        if self.grants.add(grant, whose, at, term_end) && !is_own_word {
            self.out.verdict.double_grant += 1;
            self.out.findings.push(Finding::DoubleGrant { event: grant.0 });
        }
        if self.is_gone(whose.1) {
            // The client crashed or exited after sending the request.
            self.grants.bury(at, whose.1);
        }

        self.grant_moments.push((at, whose.0));
        self.released.insert((whose.0, whose.1), false);
    }

    fn extend(
        &mut self,
        at: Micros,
        grant: Grant,
        (term, expires): (Option<Micros>, Option<Micros>),
        by: ProcId,
    ) {
        let Some(state) = self.grants.get_mut(grant) else { return };
        state.expires = expires;
        // The holder does not know of another client's renewal, so its promise stays unchanged.
        if by == state.client {
            state.term_end = term.map(|t| at.plus(t));
            // The client may have asked again after a release that the service never saw.
            let sent_release = self.released.get(&(state.lock, by)) == Some(&true);
            state.given_up = state.given_up.filter(|_| sent_release);
        }
    }

    /// A clock has changed. A grant that has lapsed without a report can come back to life.
    fn move_expiry(&mut self, at: Micros, grant: Grant, expires: Option<Micros>) {
        let Some(state) = self.grants.get_mut(grant) else { return };
        state.expires = expires;
        if !matches!(state.truth_end, Some((_, None))) || expires.is_some_and(|end| end <= at) {
            return;
        }
        (state.truth_end, state.unnoticed) = (None, false);
        let Judgement { verdict, findings, .. } = &mut self.out;
        verdict.false_expiry -= u64::from(std::mem::take(&mut state.has_expired_falsely));
        let is_broken = |finding: &mut Finding| matches!(finding, Finding::Broken { grant: of, .. } if *of == grant);
        verdict.broken_promises -= findings.extract_if(.., is_broken).count() as u64;
        self.grants.reopen(grant);
    }

    fn mint(&mut self, id: EventId, grant: Grant, token: Token) {
        if let Some(state) = self.grants.get_mut(grant) {
            state.token = Some((token, id));
        }
    }

    fn free(&mut self, id: EventId, at: Micros, grant: Grant, why: TruthEnd) {
        match self.grants.get_mut(grant).map(|g| &mut g.truth_end) {
            Some(None) => {
                let at = if let TruthEnd::Expired(moment) = why { moment } else { at };
                self.over(Some(id), id, at, grant, why);
            }
            // The grant had already expired by the service's clock. The service reports that now.
            Some(Some((_, said))) => *said = said.or(Some(id)),
            None => {}
        }
    }

    /// Ends a truth at `at`. `said` is the event that reports the end. `seen` is the event at which
    /// the judge learns of it.
    fn over(
        &mut self,
        said: Option<EventId>,
        seen: EventId,
        at: Micros,
        grant: Grant,
        why: TruthEnd,
    ) {
        self.grants.close(grant);
        let Some(state) = self.grants.get_mut(grant) else { return };
        let (lock, client, died) = (state.lock, state.client, state.died);
        let believed = self.beliefs.get(&(lock, client)).is_some_and(|b| b.grant == grant);
        if why == TruthEnd::Released && !believed {
            // The client released a grant that it never learned of, after abandoning the attempt.
            state.given_up.get_or_insert((at, seen));
        }
        let scope_ended = matches!(
            why,
            TruthEnd::Expired(_)
                | TruthEnd::SessionEnded
                | TruthEnd::TransactionEnded
                | TruthEnd::LeftGroup
        );
        if scope_ended && state.term_end.is_none() {
            // A promise that is tied to a session or a transaction ends with it.
            state.given_up.get_or_insert((at, seen));
        }
        let broken = state.end_truth(at, said, seen);
        state.unnoticed = believed;
        if broken {
            self.out.verdict.broken_promises += 1;
            self.out.findings.push(Finding::Broken { event: seen, grant });
        }
        if why == TruthEnd::TransactionEnded
            && let Some(belief) = self.belief_spans.get(&grant).and_then(|spans| spans.last())
        {
            // The commit was in flight since the belief ended, so the grant was not orphaned.
            self.request_spans.entry((lock, client)).or_default().push((belief.1, at));
        }
        if let TruthEnd::Removed(by) = why {
            self.out.verdict.foreign_release += u64::from(by != client);
        }
        let lives = died.is_none() && !self.is_gone(client);
        let sent_release = self.released.get(&(lock, client)).copied().unwrap_or(false);
        if matches!(why, TruthEnd::Expired(_)) && lives && !sent_release {
            self.out.verdict.false_expiry += 1;
            if let Some(state) = self.grants.get_mut(grant) {
                state.has_expired_falsely = true;
            }
        }
    }

    fn ask(
        &mut self,
        id: EventId,
        (lock, client, ask): (LockId, ProcId, Ask),
        first: bool,
        request: LockRequest,
    ) {
        // A program that comes back to its attempt at an unserved lock has failed the last one.
        if self.is_unserved(lock) && self.requests.contains_key(&(lock, client, Ask::Acquire)) {
            self.failed(lock, client);
            self.answer(request.from, client, lock, Ask::Acquire, Outcome::Refused);
        }
        self.unattended.remove(&(lock, client));
        if !self.beliefs.contains_key(&(lock, client)) {
            self.progress.asks(client, lock, ask, request.from);
        }
        match ask {
            Ask::Acquire => {
                self.tries_again(lock, client, request.from);
                self.stop_acting(id, request.from, client, Some(lock));
                self.grants.forget(request.from, client, lock);
                // A library that tries again has given up the last try, answered or not.
                if !first && self.requests.contains_key(&(lock, client, ask)) {
                    self.failed(lock, client);
                }
                self.out.metrics.attempts += 1;
                self.try_counted.insert((lock, client), false);
                self.released.insert((lock, client), false);
                let trips = self.trips.entry(client).or_default();
                *trips = if first { 1 } else { *trips + 1 };
            }
            // A client that still believes is only cleaning up a failed attempt. It keeps its lock.
            Ask::Release if self.beliefs.get(&(lock, client)).is_some_and(|b| !b.told) => {}
            Ask::Release if first => {
                self.stop_acting(id, request.from, client, Some(lock));
                self.out.metrics.releases += 1;
                self.released.insert((lock, client), true);
                self.grants.give_up(id, request.from, client, Some(lock));
            }
            Ask::Token | Ask::List | Ask::Watch | Ask::WatchAll | Ask::Find => {
                *self.trips.entry(client).or_default() += 1
            }
            Ask::Enter => self.grants.forget(request.from, client, lock),
            Ask::Release | Ask::Renew | Ask::Holder => {}
        }
        if first {
            self.requests.insert((lock, client, ask), request);
        }
    }

    /// Counts a client's latest try as failed, unless it is counted already.
    fn failed(&mut self, lock: LockId, client: ProcId) {
        let counted = self.try_counted.insert((lock, client), true) == Some(true);
        self.out.metrics.failed_attempts += u64::from(!counted);
    }

    fn answer(&mut self, at: Micros, client: ProcId, lock: LockId, ask: Ask, outcome: Outcome) {
        if matches!(ask, Ask::Enter | Ask::List) {
            self.unattended.insert((lock, client), at);
        } else if ask != Ask::Acquire || outcome == Outcome::Ok {
            self.unattended.remove(&(lock, client));
        }
        let Some(request) = self.requests.remove(&(lock, client, ask)) else {
            // A keepalive belongs to a session, so only its failure names a lock.
            if ask == Ask::Renew && outcome != Outcome::Ok {
                *self.out.verdict.renewal_failures.get_or_insert(0) += 1;
            }
            return;
        };
        self.request_over((lock, client, ask), &request, at);
        if ask == Ask::Acquire {
            // The sub-requests of an acquire end with it, answered or not.
            for part in [Ask::Enter, Ask::Find, Ask::List, Ask::Watch, Ask::WatchAll] {
                self.end_request((lock, client, part), at);
            }
        }
        let failed = outcome != Outcome::Ok;
        let late = request.within.is_some_and(|within| at.since(request.from) > within);
        if ask == Ask::Renew && (failed || late) {
            *self.out.verdict.renewal_failures.get_or_insert(0) += 1;
        }
        if ask == Ask::Acquire {
            if failed {
                self.progress.failed(client, lock, request.from);
                self.disturbed.insert(client);
                self.will_retry(lock, client, (request.from, at));
            }
            // A refusal is counted where it is decided, and leaving a queue is no failure.
            if outcome.unknown() {
                self.failed(lock, client);
            } else if !failed {
                // A refusal since this try was sent belongs to an earlier one that arrived late.
                let counted = self.try_counted.insert((lock, client), true) == Some(true);
                self.out.metrics.failed_attempts -= u64::from(counted);
                self.attempt_succeeds(client, lock, request.from);
                let retry = self.retries.remove(&(lock, client));
                self.waits.push(at.since(retry.map_or(request.from, |retry| retry.since)).0);
                let trips = self.trips.get(&client).copied();
                self.out.metrics.round_trips_to_acquire =
                    self.out.metrics.round_trips_to_acquire.or(trips);
            }
        }
    }

    fn end_request(&mut self, (lock, client, ask): (LockId, ProcId, Ask), at: Micros) {
        if let Some(request) = self.requests.remove(&(lock, client, ask)) {
            self.request_over((lock, client, ask), &request, at);
        }
    }

    fn request_over(
        &mut self,
        (lock, client, ask): (LockId, ProcId, Ask),
        request: &LockRequest,
        at: Micros,
    ) {
        let span = (request.from, at);
        match ask {
            Ask::Acquire => {
                // A client that stops between two steps no longer waits, although it keeps its place.
                let until = self.unattended.remove(&(lock, client)).unwrap_or(at);
                self.acquires.entry(lock).or_default().push((client, (span.0, until)));
            }
            Ask::Enter | Ask::Find | Ask::List | Ask::Watch | Ask::WatchAll => {}
            _ => self.request_spans.entry((lock, client)).or_default().push(span),
        }
    }

    /// Adds a finished pause to the metrics.
    fn resumed(&mut self, node: ProcId, at: Micros) {
        if let Some(since) = self.paused.remove(&node) {
            self.out.metrics.paused_us += at.since(since).0;
        }
    }

    fn crash(&mut self, id: EventId, at: Micros, client: ProcId) {
        self.dead.insert(client);
        self.disturbed.insert(client);
        self.crashed.insert(client);
        self.memory.forget(client);
        for reservation in self
            .tables
            .reservations
            .iter_mut()
            .filter(|reservation| reservation.section.client == client)
        {
            reservation.stopped.get_or_insert(id);
        }
        // A row stays with its worker between sections. A message's section tells for itself.
        for task in self.tasks.of_client(client) {
            task.has_failed |= matches!(task.taken, Some(Work { subject: Subject::Row(_), .. }));
        }
        self.stop_acting(id, at, client, None);
        self.resumed(client, at);
        let locks = self.grants.give_up(id, at, client, None);
        self.grants.bury(at, client);
        self.holder_crashes.extend(locks.into_iter().map(|lock| (at, lock)));
        self.hang_up(client, None, at);
    }

    /// Closes a client's pending requests for one lock, or for all locks if the client is gone.
    fn hang_up(&mut self, client: ProcId, lock: Option<LockId>, at: Micros) {
        let its = |k: &&(LockId, ProcId, Ask)| k.1 == client && lock.is_none_or(|l| l == k.0);
        let open: Vec<(LockId, ProcId, Ask)> = self.requests.keys().filter(its).copied().collect();
        for key in open {
            self.end_request(key, at);
        }
    }
}

/// The facts about a scenario that the judge needs before the run.
#[derive(Clone, Default, Debug)]
pub struct Setup {
    /// The initial value of each cell.
    pub cells: Vec<i64>,
    /// The invariant. Its variables are the cells, in order, `done`, and the measures.
    pub invariant: Option<Expr>,
    /// The condition on the data at the end, with the same variables.
    pub final_condition: Option<Expr>,
    /// What the two conditions take from tables.
    pub measures: Vec<Measure>,
    /// Whether any program names a job, writes rows or uses a queue.
    pub jobs: bool,
    /// Whether any program or library renews.
    pub renews: bool,
    /// The clients that take locks from only one task. Such a client waits for itself if it
    /// requests a lock that it already holds.
    pub alone: Vec<ProcId>,
    /// Whether tokens are ordered, so that comparing them is meaningful.
    pub tokens: bool,
    pub(crate) rows: Table<RowId, Vec<i64>>,
    pub(crate) duties: Vec<Duty>,
    pub(crate) feeds: Vec<Feed>,
    pub(crate) polls: bool,
    /// The clients whose programs poll.
    pub(crate) consumers: Vec<ProcId>,
    /// The clients whose programs name a job.
    pub(crate) namers: Vec<ProcId>,
    /// The clients whose programs name a job or write.
    pub(crate) writers: Vec<ProcId>,
    /// The clients whose programs only hold a lock, with no work to do and no release.
    pub(crate) idlers: Vec<ProcId>,
    /// The clients that work in a loop, each with the time that it sleeps in one round.
    pub(crate) rests: Table<ProcId, Micros>,
    /// Those of them that take a lock first, and then mean to work for ever.
    pub(crate) leaders: Vec<ProcId>,
    /// The accesses that begin a new round when this task of this client repeats them.
    pub(crate) openers: Vec<(ProcId, u16, Access)>,
    /// The cells of which a client keeps two reads at once.
    pub(crate) read_twice: Vec<(ProcId, CellId)>,
    /// The tables that a `locked` line names, each with its lock.
    pub(crate) lock_tables: Table<u16, LockId>,
    /// The locks that no lock service grants, so that only `locked` lines tell their holders.
    pub(crate) unserved_locks: Vec<LockId>,
    /// The clients whose programs have a `locked` line.
    pub(crate) declarers: Vec<ProcId>,
    /// The clients with only one task. While such a client sleeps, it waits for nothing else.
    pub(crate) single_task: Vec<ProcId>,
    /// The spawned tasks of each client that write or name a job, and can end. Each has the task that
    /// spawns it, and whether that one then writes for the same message.
    pub(crate) workers: Table<(ProcId, u16), (u16, bool)>,
    pub(crate) hears: Option<Hearing>,
}

/// A table from which a client picks the subjects of a job.
#[derive(Clone, Debug)]
pub(crate) struct Feed {
    pub client: ProcId,
    pub job: u16,
    pub table: u16,
    /// The rows that the client's first attempt would pick.
    pub filter: Option<Expr>,
    /// The client comes back for the next row.
    pub loops: bool,
}

/// The judge's rules for rows or for messages. A system names them, so that only its own lessons
/// download them.
#[derive(Clone, Copy, Debug)]
pub struct Hearing {
    report: fn(&mut Judge, Heard, &Report),
    section_end: fn(&mut Judge, EventId, Micros, Section),
}

/// The event that carries a report.
#[derive(Clone, Copy)]
struct Heard {
    id: EventId,
    at: Micros,
    node: ProcId,
    msg: Option<MsgId>,
}

/// A series of failed attempts at one lock.
#[derive(Clone, Copy, Debug)]
struct Retry {
    /// The start of the first attempt.
    since: Micros,
    /// The end of the last one.
    failed: Micros,
}

#[derive(Clone, Debug)]
struct Belief {
    grant: Grant,
    mode: Mode,
    from: Micros,
    began: EventId,
    /// The client was told that it lost the lock, but still acts as the holder.
    told: bool,
}

#[derive(Clone, Debug)]
struct LockRequest {
    from: Micros,
    within: Option<Micros>,
}

/// A conditional write that was rejected while an earlier write of its task was in flight.
#[derive(Clone, Copy, Debug)]
struct Overtaker {
    section: Section,
    cell: CellId,
    tests: Cells,
    event: EventId,
}
