//! Finds the pause durations at which a run's event order changes.
//!
//! A pause begins before an instruction and ends at its *resume time*. Until then, the rest of the
//! world runs as if the pause never ended. Events caused by the resume shift with it, microsecond
//! for microsecond. All other events stay fixed. So the order changes only when a shifting event
//! passes a fixed one. Both must occur at the same node or matter to the judge, which sees all
//! nodes. [`Trace::until_next`] computes the next resume time at which that can happen. The resume
//! times in between form a *stretch* with one order.
//!
//! Two things can break this prediction. A time comparison without a timer, such as a client
//! checking its clock, can flip once within a stretch. An event that waits for the later of two
//! others stays fixed at first and then shifts. A message behind another on its stream is an
//! example. So the search also runs the far end of each stretch. If that run contradicts the
//! prediction, bisection finds the change, and a new stretch begins there.

use std::rc::Rc;

use super::fingerprint::Fingerprint;
use super::periodicity::{Repeat, Tape, repeat};
use crate::judge::Setup;
use crate::run::Compiled;
use crate::sim::{Execution, Halt, Micros, Plan, ProcId, Set, Stop, StopEffect, World};
use crate::systems::{Fact, Locks};

/// An endless pause. All pauses that reach the end of the run are equivalent.
const FOREVER: Micros = Micros(u64::MAX);
/// A microsecond, the smallest step of time.
const TICK: Micros = Micros(1);

/// A world with one process paused before an instruction, and the fingerprint so far.
#[derive(Clone, Debug)]
pub(super) struct PausedWorld {
    world: World<Locks>,
    sink: Fingerprint,
    who: ProcId,
    /// When the pause began.
    pub from: Micros,
}

impl PausedWorld {
    /// Runs the scenario and pauses the process just before `step`. Returns `None` if the process
    /// never reaches it.
    pub fn before(
        compiled: &Compiled,
        step: Execution,
        setup: Option<&Setup>,
    ) -> Option<PausedWorld> {
        let (who, word, number) = step;
        let mut plan: Plan<Locks> = (*compiled.plan).clone();
        plan.stops.push(Stop {
            proc: who,
            task: 0,
            word: word.into(),
            number,
            effect: StopEffect::Halt(Halt::Pause, FOREVER),
            edit: plan.edits.len(),
        });
        plan.edits.push(Halt::Pause.word());
        let nodes = plan.procs.len();
        let mut world = World::new(Rc::new(plan), compiled.actors.to_vec());
        world.keep_cancelled();
        let mut sink = Fingerprint::new(nodes, setup);
        while world.halt(who).map(|h| h.1) != Some(FOREVER) {
            if !world.step(&mut sink) {
                return None;
            }
        }
        let from = world.now();
        Some(PausedWorld { world, sink, who, from })
    }

    /// Advances to just before `at`, with the process still paused.
    pub fn go_to(&mut self, at: Micros) {
        while self.world.step_before(at, &mut self.sink) {}
    }

    /// How many events there were so far.
    pub fn heard(&self) -> u32 {
        self.sink.heard
    }

    /// Runs a copy that resumes at `back`, and returns its sink and its world. `back` must not
    /// precede the time passed to `go_to`.
    pub fn hear(&self, back: Micros) -> (Fingerprint, World<Locks>) {
        let (mut world, mut sink) =
            (self.world.clone().resuming_at(self.who, back), self.sink.clone());
        world.run(&mut sink);
        (sink, world)
    }

    /// Like `hear`, but traces every queue entry that was handled or still pending at the end.
    fn trace(&self, back: Micros) -> (u64, Trace) {
        let (mut world, mut sink) =
            (self.world.clone().resuming_at(self.who, back), self.sink.clone());
        let mut trace = Trace::default();
        let until = world.until();
        while let Some(due) = world.next_due().filter(|due| due.at <= until) {
            let before = sink.weighings;
            let address = due.message.map_or(0, |m| sink.address(m));
            if !world.step(&mut sink) {
                break;
            }
            let entry = TraceEntry { at: due.at, what: due.what, address };
            trace.last = due.at;
            trace.add(due.whom.map(|p| p.0), entry);
            if sink.weighings > before {
                trace.add(Some(JUDGE), entry);
            }
        }
        for due in world.all_due() {
            let address = due.message.map_or(0, |m| sink.address(m));
            trace.add(due.whom.map(|p| p.0), TraceEntry { at: due.at, what: due.what, address });
        }
        trace.end(until);
        (sink.order(), trace)
    }

    /// The time after which no event and no deadline of the paused process remains. Also returns
    /// when the world becomes periodic, if it does.
    fn last(&self) -> (Micros, Option<Repeat>) {
        let (mut still, mut tape) = (self.clone(), Tape::default());
        let mut last = still.from;
        for fact in still.world.facts(still.who) {
            if let Fact::Ring { until, .. } = fact {
                last = last.max(until.unwrap_or_default());
            }
        }
        let end = still.world.until();
        let own = still.world.all_due().into_iter();
        let own = own.filter(|due| due.whom == Some(still.who) && due.at <= end).map(|due| due.at);
        let longest = still.world.plan().settings.longest();
        let least = own.fold(still.from.plus(longest).plus(longest), Micros::max);
        while let Some(due) = still.world.next_due().filter(|due| due.at != FOREVER) {
            tape.handled(&due);
            if !still.world.step(&mut tape) {
                break;
            }
            last = last.max(due.at);
        }
        let repeat = repeat(&still.world, &tape, least);
        // Extend the pause to the next whole second. The process then resumes alone, and the result
        // is easier to read.
        let second = Micros::from_secs(1);
        let last = last.plus(Micros(second.0 - last.since(still.from).0 % second.0));
        (last.min(still.world.until()), repeat)
    }
}

/// The pseudo-node for events that affect the verdict.
const JUDGE: u16 = u16::MAX;
/// The pseudo-node for events that affect all nodes: faults and the end of the run.
const ALL: u16 = u16::MAX - 1;

#[derive(Clone, Copy, PartialEq, Debug)]
struct TraceEntry {
    at: Micros,
    what: (u32, u32),
    address: u64,
}

/// The queue entries handled in a run, each with its node.
#[derive(Clone, Default, Debug)]
struct Trace {
    entries: Vec<(u16, TraceEntry)>,
    /// When the last entry was handled.
    last: Micros,
}

impl Trace {
    fn add(&mut self, whom: Option<u16>, entry: TraceEntry) {
        self.entries.push((whom.unwrap_or(ALL), entry));
    }

    /// Adds the end of the run for every node, and groups the entries by node.
    fn end(&mut self, until: Micros) {
        let place = self.entries.iter().position(|e| e.1.at > until).unwrap_or(self.entries.len());
        let end = TraceEntry { at: until, what: (u32::MAX - 4, 0), address: 0 };
        self.entries.insert(place, (ALL, end));
        let nodes = Set::from_iter(self.entries.iter().map(|e| e.0).filter(|node| *node != ALL));
        // An entry that affects all nodes goes into every node's list.
        let of = |&node: &u16| {
            self.entries.iter().filter(move |e| e.0 == node || e.0 == ALL).map(move |e| (node, e.1))
        };
        self.entries = nodes.iter().flat_map(of).collect();
    }

    /// How much later the resume can be before two entries at one node coincide. `later` is the
    /// same run resumed one microsecond later, which shows the entries that shift. Returns `None`
    /// if no entries ever coincide, and an error if the order already differs.
    fn until_next(&self, later: &Trace) -> Result<Option<Micros>, ()> {
        if self.entries.len() != later.entries.len() {
            return Err(());
        }
        let mut next: Option<Micros> = None;
        let mut before: Option<(u16, Micros, u64)> = None;
        for ((node, one), (other, two)) in self.entries.iter().zip(&later.entries) {
            if (node, one.what, one.address) != (other, two.what, two.address) {
                return Err(());
            }
            let speed = two.at.since(one.at).0;
            if let Some((_, at, faster)) = before.filter(|b| b.0 == *node && b.2 > speed) {
                let gap = Micros(one.at.since(at).0.div_ceil(faster - speed).max(1));
                next = Some(next.map_or(gap, |n| n.min(gap)));
            }
            before = Some((*node, one.at, speed));
        }
        Ok(next)
    }

    /// Whether `then` matches the linear extrapolation from `self` and `later`. `later` resumes one
    /// microsecond after `self`, and `then` resumes `so_much` after `self`.
    fn goes_on(&self, later: &Trace, so_much: Micros, then: &Trace) -> bool {
        let all = self.entries.iter().zip(&later.entries).zip(&then.entries);
        self.entries.len() == then.entries.len()
            && all.into_iter().all(|(((node, one), (_, two)), (other, three))| {
                let speed = two.at.since(one.at).0;
                (node, one.what, one.address) == (other, three.what, three.address)
                    && three.at == one.at.plus(Micros(speed.saturating_mul(so_much.0)))
            })
    }
}

/// A range of pause durations that give the same event order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct DurationRange {
    /// The shortest duration in the range.
    pub from: Micros,
    /// The fingerprint of the order.
    pub order: u64,
}

/// Pause durations that the scan skips because the preceding period represents them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Skipped {
    /// The first skipped duration.
    pub from: Micros,
    /// The duration at which the scan continues.
    pub to: Micros,
    /// The period.
    pub period: Micros,
}

/// Scans the resume times of a pause from earliest to latest.
#[derive(Clone, Debug)]
pub(super) struct Scan {
    still: PausedWorld,
    /// The initial state, and how many stretches of the lead scan matched here. `None` once this
    /// scan has diverged.
    behind: Option<(Box<PausedWorld>, usize)>,
    /// The next resume time to try.
    at: Micros,
    last: Micros,
    /// The periodicity of the rest of the world, until `skip` consumes it.
    repeat: Option<Repeat>,
    /// The longest time that a run continued after a resume in the periodic part.
    slowest: Micros,
    /// The durations that behave like durations a whole number of periods shorter.
    pub skipped: Option<Skipped>,
    /// The stretches found, in order. Adjacent stretches have different event orders.
    pub found: Vec<DurationRange>,
    /// The number of runs so far.
    pub runs: u64,
    /// The number of entries handled in all those runs.
    pub work: u64,
}

impl Scan {
    /// Prepares to vary the length of a pause before an instruction.
    pub fn new(compiled: &Compiled, step: Execution) -> Option<Scan> {
        let still = PausedWorld::before(compiled, step, None)?;
        let at = still.from.plus(TICK);
        let (last, repeat) = still.last();
        Some(Scan {
            behind: Some((Box::new(still.clone()), 0)),
            still,
            at,
            last: last.plus(TICK),
            repeat,
            slowest: Micros::ZERO,
            skipped: None,
            found: Vec::new(),
            runs: 0,
            work: 0,
        })
    }

    /// The longest pause that the scan tries.
    pub fn longest(&self) -> Micros {
        self.last.since(self.still.from).max(TICK)
    }

    /// Whether all stretches are found.
    pub fn is_done(&self) -> bool {
        self.at > self.last
    }

    /// The order that a pause of this length leads to.
    pub fn order_at(&self, length: Micros) -> u64 {
        let length = match self.skipped.filter(|s| s.from <= length && length < s.to) {
            Some(s) => Micros(length.0 - (length.since(s.from).0 / s.period.0 + 1) * s.period.0),
            None => length,
        };
        let after = self.found.partition_point(|s| s.from <= length);
        after.checked_sub(1).and_then(|i| self.found.get(i)).map_or(0, |s| s.order)
    }

    /// Tests whether the next stretch of the finished scan `lead` also holds under this world's
    /// resource check. A check that accepted everything has changed nothing. It accepts the same
    /// operations whenever the order is the same. So one run confirms the whole stretch. After a
    /// mismatch, this scan starts over independently.
    pub fn step_behind(&mut self, lead: &Scan) {
        let Some((_, place)) = self.behind else { return self.step() };
        let Some(stretch) = lead.found.get(place) else {
            (self.found, self.skipped) = (lead.found.clone(), lead.skipped);
            self.at = self.last.plus(TICK);
            return;
        };
        let back = self.still.from.plus(stretch.from);
        self.still.go_to(back);
        let (order, trace) = self.still.trace(back);
        self.runs += 1;
        self.work += trace.entries.len() as u64;
        let same = order == stretch.order && self.last == lead.last;
        match self.behind.take() {
            Some((first, place)) if same => self.behind = Some((first, place + 1)),
            Some((first, _)) => self.still = *first,
            None => {}
        }
    }

    /// Scans one stretch.
    pub fn step(&mut self) {
        let from = self.at;
        self.still.go_to(from);
        let (order, trace) = self.still.trace(from);
        if self.found.last().is_none_or(|s| s.order != order) {
            self.found.push(DurationRange { from: from.since(self.still.from), order });
        }
        let (_, later) = self.still.trace(from.plus(TICK));
        self.runs += 2;
        self.work += (trace.entries.len() + later.entries.len()) as u64;
        let next = match trace.until_next(&later) {
            Err(()) => Some(from.plus(TICK)),
            Ok(gap) => gap.map(|gap| from.plus(gap)),
        };
        let end = next.map_or(self.last, |next| Micros(next.0 - 1).min(self.last));
        let mut bends = |at: Micros| {
            self.runs += 1;
            let (there, then) = self.still.trace(at);
            self.work += then.entries.len() as u64;
            there != order || !trace.goes_on(&later, at.since(from), &then)
        };
        let bend = first(from, end, &mut bends);
        self.at = bend.unwrap_or(end.plus(TICK));
        if self.repeat.is_some_and(|repeat| self.at > repeat.from) {
            let longest = trace.last.since(from).max(later.last.since(from));
            self.slowest = self.slowest.max(longest);
            self.skip();
        }
    }

    /// Skips whole periods, because a process that resumes whole periods later finds the same
    /// state. Stops short of the run's end, where the effects of a resume have less time.
    fn skip(&mut self) {
        let until = self.still.world.until();
        let Some(Repeat { from, period }) = self.repeat else { return };
        if self.at < from.plus(period) {
            return;
        }
        self.repeat = None;
        let needed = self.at.plus(self.slowest).plus(period);
        let periods = until.since(needed).0 / period.0;
        if needed < until && periods > 0 {
            let start = self.at.since(self.still.from);
            self.at = Micros(self.at.0 + periods * period.0);
            self.skipped =
                Some(Skipped { from: start, to: self.at.since(self.still.from), period });
        }
    }
}

/// Bisects for the first time in `(from, to]` at which `holds` is true. The predicate must stay
/// true from then on. Returns `None` if it is false at `to`.
fn first(from: Micros, to: Micros, holds: &mut dyn FnMut(Micros) -> bool) -> Option<Micros> {
    if to <= from || !holds(to) {
        return None;
    }
    let (mut not, mut does) = (from, to);
    while does.0 - not.0 > 1 {
        let middle = Micros(not.0 + (does.0 - not.0) / 2);
        if holds(middle) { does = middle } else { not = middle }
    }
    Some(does)
}
