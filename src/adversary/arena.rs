//! A compiled target, and the runs that branch off from it.

use std::cell::Cell;

use lockscope_core::run::{Compiled, Edit, LONGEST, Names, NodeKind, compile};
use lockscope_core::sim::{Micros, ProcId, World};
use lockscope_core::systems::{Locks, Registry};

use crate::brief::{Brief, Target};
use crate::faults::Permits;
use crate::goal::{Goals, Hit, Referee};
use crate::job::Work;
use crate::strike::Strike;
use crate::trace::Trace;

/// No fault outlasts a longer TTL by default, because the others would poll for too long.
const LONGEST_TTL: Micros = Micros::from_secs(600);

/// How closely places and lengths follow each other.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Grain {
    /// For the only fault of a run.
    Fine,
    /// For each of several faults, whose numbers multiply.
    Coarse,
}

pub(crate) struct Arena {
    pub compiled: Compiled,
    pub clients: usize,
    pub servers: Vec<ProcId>,
    pub can_fail_over: bool,
    pub latency: Micros,
    /// The distance of "just before" and "just after".
    pub tick: Micros,
    pub longest: Micros,
    pub ttl: Micros,
    /// Everything that was simulated since this was last taken.
    pub work: Cell<Work>,
    goals: Goals,
    permits: [Permits; 2],
    /// False if a longer run meets a goal without any fault, such as a count of rounds.
    gives_overtime: bool,
}

/// A run in progress. A clone shares the work of its past.
#[derive(Clone)]
pub(crate) struct Fork {
    pub world: World<Locks>,
    referee: Referee,
    pub strikes: Vec<Strike>,
}

/// The rest of a run, and the world at its end.
pub(crate) type Traced = (Trace, World<Locks>);

impl Arena {
    /// Also returns the traced run without a fault.
    pub fn new(brief: &Brief, target: &Target) -> Result<(Arena, Traced), String> {
        let build = |edits: &[String]| compile(&target.scenario, edits, &Registry::standard());
        let mut compiled = build(&target.edits)
            .map_err(|errors| errors.first().map(ToString::to_string).unwrap_or_default())?;
        let goals = Goals::new(&target.goals, &mut compiled)?;
        let names = compiled.names.clone();
        let servers = Vec::from_iter(names.of_kind(NodeKind::Service));
        let id = |index: usize| &names.node(servers[index]).id;
        let latency = compiled.settings.span("link.delay");
        let mut arena = Arena {
            clients: target.scenario.clients.len(),
            can_fail_over: servers.len() > 1
                && build(&[format!("at 0s fail-over {} to {}", id(0), id(1))]).is_ok(),
            servers,
            latency,
            tick: Micros(if latency >= Micros::from_millis(4) { 1000 } else { 1 }),
            longest: Micros::ZERO,
            ttl: Micros::ZERO,
            work: Cell::default(),
            goals,
            permits: [
                Permits::new(&[&brief.faults[..], &brief.alone].concat(), &names)?,
                Permits::new(&brief.faults, &names)?,
            ],
            gives_overtime: false,
            compiled,
        };
        let traced = arena.trace(arena.start().world);
        arena.learn_limits(brief, traced.0.longest_term);
        Ok((arena, traced))
    }

    fn learn_limits(&mut self, brief: &Brief, granted: Micros) {
        let (settings, until) = (&self.compiled.settings, self.compiled.plan.until);
        let set_ttl = settings.ttl_key().map(|key| settings.span(key)).unwrap_or_default();
        self.ttl = if granted == Micros::ZERO { set_ttl } else { granted };
        let past_ttl = self.ttl.min(LONGEST_TTL).plus(Micros(until.0 / 2));
        self.longest = brief.longest_us.map_or(whole_seconds(until.max(past_ttl)), Micros);
        let mut longer = self.start();
        limit(&mut longer.world, until.plus(until).plus(self.longest));
        self.gives_overtime = self.finish(longer).is_none() && self.work.get().cut_short == 0;
    }

    pub fn names(&self) -> &Names {
        &self.compiled.names
    }

    pub fn is_client(&self, node: ProcId) -> bool {
        usize::from(node.0) < self.clients
    }

    pub fn permits(&self, grain: Grain) -> &Permits {
        &self.permits[grain as usize]
    }

    pub fn start(&self) -> Fork {
        let mut world = self.compiled.world();
        world.log_executions();
        Fork { world, referee: self.goals.referee(&self.compiled), strikes: Vec::new() }
    }

    /// Runs everything before `at`.
    pub fn advance(&self, fork: &mut Fork, at: Micros) {
        self.counted(&mut fork.world, |world| while world.step_before(at, &mut fork.referee) {});
    }

    /// The target's edits, and those of these strikes.
    pub fn edits(&self, strikes: &[Strike]) -> Vec<Edit> {
        let mut edits = self.compiled.edits.clone();
        strikes.iter().for_each(|strike| strike.add_edits(self.names(), &mut edits));
        edits
    }

    /// After the last fault, the clients get the scenario's whole time again. Otherwise a long
    /// pause alone would leave any program unfinished.
    pub fn overtime(&self, strikes: &[Strike]) -> Micros {
        let ends = strikes.iter().map(|strike| strike.end(self.names()));
        whole_seconds(ends.max().filter(|_| self.gives_overtime).unwrap_or_default())
    }

    /// A copy of a world that has not reached the last of these strikes, with that one planned too.
    pub fn struck(&self, world: &World<Locks>, strikes: &[Strike]) -> World<Locks> {
        let (mut world, mut plan) = (world.clone(), world.plan().clone());
        self.compiled.extend(&mut plan, &self.edits(strikes));
        plan.until = self.compiled.plan.until.plus(self.overtime(strikes)).min(LONGEST);
        world.replan(plan);
        world
    }

    pub fn with(&self, fork: &Fork, strike: Strike) -> Fork {
        let strikes = [&fork.strikes[..], &[strike]].concat();
        Fork { world: self.struck(&fork.world, &strikes), referee: fork.referee.clone(), strikes }
    }

    /// Runs to the end, and tests the goals.
    pub fn finish(&self, fork: Fork) -> Option<Hit> {
        let Fork { mut world, mut referee, strikes } = fork;
        self.counted(&mut world, |world| world.run(&mut referee));
        let cut_short = referee.is_cut_short.into();
        self.work.update(|work| work + Work { runs: 1, events: 0, cut_short });
        // A crash whose restart does not apply would be another kind of fault.
        let is_whole = world.used_edits()[self.compiled.edits.len()..].iter().all(Option::is_some);
        if !is_whole || referee.is_cut_short && !strikes.is_empty() {
            return None;
        }
        self.goals.hit(&self.compiled, (&world, referee), &strikes)
    }

    pub fn trace(&self, mut world: World<Locks>) -> Traced {
        let mut trace = Trace::default();
        self.counted(&mut world, |world| trace.follow(world, Micros(u64::MAX)));
        (trace, world)
    }

    /// Charges the budget for the events and the computing that `run` simulates.
    pub fn counted(&self, world: &mut World<Locks>, run: impl FnOnce(&mut World<Locks>)) {
        let before = world.cost();
        run(world);
        let events = u64::from(world.cost() - before);
        self.work.update(|work| work + Work { events, ..Work::default() });
    }
}

/// Gives a world another time limit.
pub(crate) fn limit(world: &mut World<Locks>, until: Micros) {
    let mut plan = world.plan().clone();
    plan.until = until.min(LONGEST);
    world.replan(plan);
}

fn whole_seconds(span: Micros) -> Micros {
    Micros::from_secs(span.0.div_ceil(1_000_000))
}
