//! The `Run` type: simulates and judges a compiled scenario, and keeps keyframes for seeking.
//!
//! `Run::of` steps a `World` until nothing is left to do, and then gives the recorded events to the
//! `Judge`. Along the way it saves copies of the world, the keyframes, so that `Run::world_at` can
//! restore any moment without replaying the whole run.

use std::cell::OnceCell;
use std::rc::Rc;
use std::sync::Arc;

use super::compile::Compiled;
use super::event;
use super::fnv::Fnv;
use super::interval_index::IntervalIndex;
use super::names::Names;
use crate::judge::{
    Grant, Interval, Judge, Judgement, LockId, Operation, OwnEvent, SessionState, Testimony, Token,
};
use crate::sim::budget::Overflow;
use crate::sim::turns::Turns;
use crate::sim::{
    Discard, Event, EventId, Limit, Micros, MsgId, ProcId, Record, Table, What, World,
};
use crate::systems::commits::Commits;
use crate::systems::label::{Label, OpaqueId};
use crate::systems::mechanism::{Mechanism, TokenOrder};
use crate::systems::resource::check::Check;
use crate::systems::{Locks, Registry, System};

/// The initial number of events between keyframes. Very long runs and many nodes increase it.
pub const KEYFRAME_EVERY: u32 = 256;

/// A keyframe copies every node, so a run with more nodes needs more events between keyframes.
const EVENTS_PER_NODE: u32 = 16;

/// How many keyframes a run keeps; seeking in the longest run replays a few thousand events.
const MOST_KEYFRAMES: usize = 64;

/// A run from its beginning to its end.
#[derive(Debug)]
pub struct Run {
    /// The compiled scenario and edits.
    pub compiled: Compiled,
    /// The recorded events and messages.
    pub record: Record<Locks>,
    /// The judge's result.
    pub judgement: Judgement,
    /// The time at which the run ended.
    pub end: Micros,
    /// Indices of edits that never triggered.
    pub unused_edits: Vec<usize>,
    /// The first event that each edit caused. For a message fault, this is the send. `None` for an
    /// edit that never triggered, and for a setting that applies from the start.
    pub edit_events: Vec<Option<EventId>>,
    /// Clients whose program had not finished when the run was cut off.
    pub cut_off: Vec<ProcId>,
    /// Whether the event queue was empty at the end. The unfinished clients would then wait for
    /// ever.
    pub stuck: bool,
    /// Cached first events of each node, in lane order. The page needs them for every node at every
    /// step. The cache avoids rescanning tens of thousands of events.
    pub firsts: Vec<Firsts>,
    overflow: Option<Overflow>,
    commits: Commits,
    keyframes: Vec<World<Locks>>,
    turns: OnceCell<Turns>,
    opaque_ids: OnceCell<Table<String, OpaqueId>>,
    presentation: OnceCell<Arc<dyn Presentation>>,
    interval_index: IntervalIndex,
    tokens: Table<Grant, Token>,
    maybe_locks: Vec<u16>,
}

impl Run {
    /// Runs a compiled scenario to its end and judges it.
    pub fn of(compiled: Compiled) -> Run {
        let mut world = compiled.world();
        let mut record = Record::default();
        let mut keyframes = vec![world.clone()];
        let mut every = KEYFRAME_EVERY.max(EVENTS_PER_NODE * compiled.plan.procs.len() as u32);
        let (mut next, mut known) = (every, 0);
        while world.step(&mut record) {
            // Seeking goes by events, so it cannot find a step that has none.
            if std::mem::replace(&mut known, world.events()) < known && world.cost() >= next {
                if keyframes.len() >= MOST_KEYFRAMES {
                    // In a long run, drop every other keyframe and double the interval.
                    keyframes = keyframes.into_iter().step_by(2).collect();
                    every *= 2;
                }
                keyframes.push(world.clone());
                next = world.cost() + every;
            }
        }
        let end = world.now();
        let judge = Judge::after(&record.events, &compiled.setup);
        let maybe_locks = judge.maybe_locks();
        let judgement = compiled.finish(judge, &world);
        let edit_events = world.used_edits().to_vec();
        let is_set = |i: usize| matches!(compiled.edits[i].setting(), Some((_, _, None)));
        let unused_edits =
            (0..edit_events.len()).filter(|i| edit_events[*i].is_none() && !is_set(*i)).collect();
        let cut_off = world.unfinished();
        let firsts = firsts(&record, compiled.names.nodes.len());
        let stuck = world.is_dry();
        Run {
            interval_index: IntervalIndex::of(&judgement.intervals),
            tokens: tokens(&record),
            compiled,
            record,
            judgement,
            end,
            unused_edits,
            edit_events,
            cut_off,
            stuck,
            firsts,
            overflow: world.overflow(),
            commits: std::mem::take(world.observers().get()),
            keyframes,
            turns: OnceCell::new(),
            opaque_ids: OnceCell::new(),
            presentation: OnceCell::new(),
            maybe_locks,
        }
    }

    /// When each request to a consensus group took effect.
    pub fn commits(&self) -> &Commits {
        &self.commits
    }

    /// What has ended the run, if it stores or scans too much.
    pub fn overflow(&self) -> Option<Overflow> {
        self.overflow
    }

    /// The labels and value formats that the run's lesson defines, if any.
    pub fn presentation(&self) -> Option<&dyn Presentation> {
        self.presentation.get().map(Arc::as_ref)
    }

    /// Attaches a lesson's labels and value formats. Call it before drawing or narrating the run.
    /// Later calls have no effect.
    pub fn present(&self, terms: &Arc<dyn Presentation>) {
        self.presentation.get_or_init(|| terms.clone());
    }

    /// The world after the step that contains this event.
    ///
    /// A step is everything that one arrival, timer or edit causes in one instant.
    pub fn world_at(&self, event: EventId) -> World<Locks> {
        self.world_from(None, event)
    }

    /// Like `world_at`, but continues from `earlier` if that is nearer than a keyframe. `earlier`
    /// must belong to this run. It must not have been [advanced](World::look_at) to a time between
    /// two events.
    pub fn world_from(&self, earlier: Option<&World<Locks>>, event: EventId) -> World<Locks> {
        let wanted = event.0 + 1;
        let index = self.keyframes.partition_point(|k| k.events() <= wanted);
        let keyframe = &self.keyframes[index.saturating_sub(1)];
        let nearer = earlier.filter(|e| (keyframe.events()..=wanted).contains(&e.events()));
        let mut world = nearer.unwrap_or(keyframe).clone();
        while world.events() < wanted && world.step(&mut Discard) {}
        world
    }

    /// The instructions that the clients executed, in order. The first call replays the run.
    pub fn turns(&self) -> &Turns {
        self.turns
            .get_or_init(|| Turns::new(self.compiled.world().replay_turns(), &self.record.events))
    }

    /// A stretch of the intervals. It has every truth and belief that is open at this event.
    pub fn intervals_around(&self, id: EventId) -> &[Interval] {
        let at = self.record.events.get(id.0 as usize).map_or(self.end, |event| event.at);
        self.interval_index.around(&self.judgement.intervals, id, at)
    }

    /// Like [`event::token`], which searches the whole record for a grant without a token.
    pub fn token(&self, event: &Event<Testimony>) -> Option<Token> {
        event::token_with(&self.record, event, &|grant| self.token_of(grant))
    }

    /// Like [`event::token_of`], without that search.
    pub fn token_of(&self, grant: Grant) -> Option<Token> {
        self.tokens.get(&grant).copied()
    }

    /// The names of the tables that the judge has taken for data, although they behave like a lock.
    pub fn maybe_locks(&self) -> impl Iterator<Item = &str> {
        let names = (0..).zip(self.compiled.scenario.tables.keys());
        names.filter(|(table, _)| self.maybe_locks.contains(table)).map(|(_, name)| name.as_str())
    }

    /// Whether only `locked` lines tell this lock's holders, as with a table. No server knows them.
    pub fn is_unserved(&self, lock: LockId) -> bool {
        self.compiled.setup.unserved_locks.contains(&lock)
    }

    /// The limit that ended the run, and the node whose program reached it.
    pub fn limit(&self) -> Option<(Limit, ProcId)> {
        match self.record.events.last()? {
            Event { what: What::Limit(limit), node, .. } => Some((*limit, *node)),
            _ => None,
        }
    }

    /// The value of a setting at an event, edits included.
    pub fn setting(&self, key: &str, id: EventId) -> String {
        self.setting_at(key, self.record.event(id).at)
    }

    /// The value of a setting at a given time, edits included.
    pub fn setting_at(&self, key: &str, at: Micros) -> String {
        let changes = self.compiled.edits.iter().filter_map(|e| match e.setting()? {
            (k, value, Some(when)) if k == key && when <= at => Some((when, value)),
            _ => None,
        });
        match changes.max_by_key(|c| c.0) {
            Some((_, value)) => value.into(),
            None => self.compiled.settings.text(key),
        }
    }

    /// The token that a read presents to the resource, if the client has one and the setting
    /// requires it.
    pub fn read_token(&self, event: &Event<Testimony>) -> Option<Token> {
        let Some(Testimony::Read(op)) = event.note() else { return None };
        op.token.filter(|_| op.fenced || self.setting_at("resource.reads", event.at) == "token")
    }

    /// Whether token order matters at an event. True if tokens are ordered, or if the resource or
    /// gateway compares them anyway.
    pub fn compares_tokens(&self, id: EventId) -> bool {
        let check = self.check(id);
        self.has_ordered_tokens()
            || self.names().fences
            || check.keeps_mark()
            || check == Check::Gateway
    }

    /// What the storage checks at an event.
    pub fn check(&self, id: EventId) -> Check {
        self.check_at(self.record.event(id).at)
    }

    /// What the storage checks at a time.
    pub fn check_at(&self, at: Micros) -> Check {
        Check::named(&self.setting_at(Check::KEY, at))
    }

    /// Whether a later holder is meant to get a higher token with its lock.
    pub fn has_ordered_tokens(&self) -> bool {
        self.compiled.token_order == TokenOrder::Rising
    }

    /// Whether an operation carries only its lock's unordered value. With `fence`, a program can
    /// send a token of its own instead.
    pub fn carries_lock_value(&self, op: &Operation) -> bool {
        let is_own = op.fenced && op.token != op.grant.and_then(|grant| self.token_of(grant));
        !self.has_ordered_tokens() && !is_own
    }

    /// What makes a client the holder.
    pub fn mechanism(&self) -> Mechanism {
        self.compiled.mechanism
    }

    /// What the system calls a message in the pictures, unless its name says all.
    pub fn label(&self, id: MsgId) -> Option<Label> {
        let note = self.record.event(self.record.sending(id)).note();
        let (message, names) = (self.record.message(id), self.names());
        let mut label = (self.compiled.labeller)(&message.body, note, &names.locks)?;
        if !label.locals.is_empty() {
            label.fill_parameters(&names.locals[usize::from(message.from.0)]);
        }
        Some(label)
    }

    /// Maps each opaque id in the run, such as an etcd lease id, to the client that received it.
    /// Diagrams show that client's name instead of the id.
    pub fn opaque_ids(&self) -> &Table<String, OpaqueId> {
        self.opaque_ids.get_or_init(|| {
            let mut ids = Table::new();
            let Some(system) = self.system() else { return ids };
            let mut counts = vec![0; self.names().nodes.len()];
            for message in &self.record.messages {
                let Some(id) = system.opaque_id(&message.body) else { continue };
                ids.entry(id).or_insert_with(|| {
                    let count = &mut counts[usize::from(message.to.0)];
                    *count += 1;
                    OpaqueId { owner: message.to, number: *count }
                });
            }
            ids
        })
    }

    /// The run's system, if it is one of Lockscope's own.
    pub fn system(&self) -> Option<&'static dyn System> {
        Registry::standard().find(&self.compiled.scenario.system)
    }

    /// The run's name tables.
    pub fn names(&self) -> &Rc<Names> {
        &self.compiled.names
    }

    /// Whether a node has begun a second session by an event.
    pub fn has_had_two_sessions(&self, node: ProcId, by: EventId) -> bool {
        let first = self.firsts.get(usize::from(node.0)).and_then(|f| f.another_session);
        first.is_some_and(|event| event <= by)
    }

    /// A 64-bit FNV-1a hash over time, node, kind, message, token and causes of every event.
    ///
    /// The hash excludes narration, so rewording a sentence keeps old links valid.
    pub fn hash(&self) -> u64 {
        let mut hash = Fnv::new();
        for event in &self.record.events {
            hash.number(event.at.0);
            hash.number(u64::from(event.node.0));
            hash.bytes(event::kind(event).as_bytes());
            hash.number(event.message().map_or(u64::MAX, |m| u64::from(m.0)));
            hash.number(self.token(event).map_or(u64::MAX, |t| t.0.cast_unsigned()));
            for cause in event.causes.iter() {
                hash.number(u64::from(cause.0));
            }
        }
        hash.0
    }
}

/// The first occurrences of certain events at a node.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Firsts {
    /// The node's first completed read.
    pub learned: Option<EventId>,
    /// The start of the node's second session.
    pub another_session: Option<EventId>,
}

/// Collects the `Firsts` of each node.
fn firsts(record: &Record<Locks>, nodes: usize) -> Vec<Firsts> {
    let mut firsts = vec![(Firsts::default(), false); nodes];
    for (index, event) in record.events.iter().enumerate() {
        let id = EventId(index as u32);
        let Some((first, had_one)) = firsts.get_mut(usize::from(event.node.0)) else { continue };
        match event.note() {
            Some(Testimony::Learn(_)) => first.learned = first.learned.or(Some(id)),
            Some(Testimony::Session(SessionState::Begun)) if *had_one => {
                first.another_session = first.another_session.or(Some(id));
            }
            Some(Testimony::Session(SessionState::Begun)) => *had_one = true,
            _ => {}
        }
    }
    firsts.into_iter().map(|(first, _)| first).collect()
}

/// The first token of each grant that has one.
fn tokens(record: &Record<Locks>) -> Table<Grant, Token> {
    let mut tokens = Table::new();
    for (id, event) in (0..).zip(&record.events) {
        let (grant, token) = match event.note() {
            Some(Testimony::Grant { token: Some(token), .. }) => (Grant(EventId(id)), *token),
            Some(Testimony::Mint(grant, token)) => (*grant, *token),
            _ => continue,
        };
        tokens.entry(grant).or_insert(token);
    }
    tokens
}

/// How a lesson wants its data displayed: labels, value formats and rule names. It never affects
/// the simulation.
///
/// This is a trait so that the first lesson, which defines none of these, need not download the
/// implementation.
pub trait Presentation: std::fmt::Debug + std::any::Any + Send + Sync {
    /// The display label of a cell, or of a column such as `seats.owner`, if the lesson sets one.
    fn label(&self, name: &str) -> Option<&str>;

    /// Formats a value of the cell or column `name` at time `now`, for example as `7 s left`.
    /// `None` if it is shown as a plain number.
    fn value(&self, run: &Run, name: &str, value: i64, now: Micros) -> Option<String>;

    /// The lesson's name for a rule, given the text of the scenario's `invariant` or `final`.
    fn rule(&self, condition: &str) -> Option<&str>;

    /// Formats the value in a system-specific event, such as a queue's message. `None` if the
    /// lesson's formats do not apply to the event.
    fn reported_value(&self, run: &Run, event: &OwnEvent, now: Micros) -> Option<String>;

    /// The ids of the lesson parts that start with the timing diagram shown.
    fn timing_parts(&self) -> &[String];

    /// Whether the lesson has named the steps of a saga.
    fn has_saga(&self) -> bool;
}
