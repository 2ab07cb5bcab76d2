//! A compiled target, and the runs that branch off from it.

use std::cell::Cell;

use lockscope_core::run::{Compiled, Edit, LONGEST, Names, NodeKind, compile};
use lockscope_core::sim::{Micros, ProcId, World};
use lockscope_core::systems::{Locks, Registry};

use crate::brief::{Brief, Target};
use crate::faults::{Kind, Permits};
use crate::goal::{Goals, Hit, Referee};
use crate::strike::Strike;
use crate::trace::{Datum, Roles, Trace};
use crate::work::Work;

/// No fault outlasts a longer TTL by default, because the others would poll for too long.
const LONGEST_TTL: Micros = Micros::from_secs(600);

/// The longest lease that a stall check waits out. A longer wait counts as an outage.
const LONGEST_RECOVERY: Micros = Micros::from_secs(3_600);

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
    pub permits: Permits,
    /// The brief without its targets.
    pub limits: Brief,
    /// The conditions from this index on are only watched.
    pub first_watched: usize,
    pub goals: Goals,
    /// When the run without a fault touches which data.
    touches: Vec<(Micros, Datum)>,
    /// False if a longer run meets a goal without any fault, such as a count of rounds.
    pub gives_overtime: bool,
}

/// A run in progress. A clone shares the work of its past.
#[derive(Clone)]
pub(crate) struct Fork {
    pub world: World<Locks>,
    pub referee: Referee,
    pub strikes: Vec<Strike>,
}

impl Arena {
    pub fn new(brief: &Brief, target: &Target) -> Result<Arena, String> {
        let build = |edits: &[String]| compile(&target.scenario, edits, &Registry::standard());
        let mut compiled = build(&target.edits)
            .map_err(|errors| errors.first().map(ToString::to_string).unwrap_or_default())?;
        let goals = Goals::new(&[&target.goals[..], &target.watched].concat(), &mut compiled)?;
        let names = compiled.names.clone();
        let servers = Vec::from_iter(names.of_kind(NodeKind::Service));
        let id = |index: usize| &names.node(servers[index]).id;
        let latency = compiled.settings.duration("link.delay");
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
            permits: Permits::new(&Vec::from_iter(brief.allowances().cloned()), &names)?,
            limits: Brief { targets: Vec::new(), ..brief.clone() },
            first_watched: target.goals.len(),
            goals,
            touches: Vec::new(),
            gives_overtime: false,
            compiled,
        };
        let calm = arena.trace(arena.start().world);
        arena.touches = calm.steps.iter().filter_map(|step| Some((step.at, step.datum?))).collect();
        arena.learn_limits(calm.longest_term);
        Ok(arena)
    }

    fn learn_limits(&mut self, granted: Micros) {
        let (settings, until) = (&self.compiled.settings, self.compiled.plan.until);
        let set_ttl = settings.ttl_key().map(|key| settings.duration(key)).unwrap_or_default();
        self.ttl = if granted == Micros::ZERO { set_ttl } else { granted };
        let past_ttl = self.ttl.min(LONGEST_TTL).plus(Micros(until.0 / 2));
        self.longest = self.limits.longest_us.map_or(whole_seconds(until.max(past_ttl)), Micros);
        let longer = self.finish_with_overtime(&[], self.trial_overtime());
        let is_safe = longer.is_none_or(|hit| hit.goal >= self.first_watched);
        self.gives_overtime = is_safe && self.work.get().cut_short == 0;
    }

    /// The overtime after the longest fault, if that begins at the scenario's time limit.
    pub fn trial_overtime(&self) -> Micros {
        self.compiled.plan.until.plus(self.longest)
    }

    /// Judges a run with this overtime, whether or not the target gets any.
    pub fn finish_with_overtime(&self, strikes: &[Strike], overtime: Micros) -> Option<Hit> {
        let mut fork = self.with(&self.start(), strikes);
        limit(&mut fork.world, self.compiled.plan.until.plus(overtime));
        self.finish(fork)
    }

    pub fn names(&self) -> &Names {
        &self.compiled.names
    }

    pub fn is_client(&self, node: ProcId) -> bool {
        usize::from(node.0) < self.clients
    }

    pub fn roles(&self) -> Roles<'_> {
        Roles { clients: self.clients, servers: &self.servers }
    }

    /// The data that the run was busy with when the first of these strikes began.
    pub fn data_of(&self, strikes: &[Strike]) -> Vec<Datum> {
        let Some(first) = strikes.first() else { return Vec::new() };
        let round_trip = Micros(2 * self.latency.plus(self.compiled.plan.jitter).0);
        let from = self.touches.partition_point(|touch| touch.0.plus(round_trip) < first.at);
        let near = self.touches[from..].iter().take_while(|t| t.0 <= first.at.plus(round_trip));
        near.map(|touch| touch.1).collect()
    }

    /// The greatest length of a fault of this kind, unless it must outlast a loop.
    pub fn longest_of(&self, kind: Kind) -> Micros {
        match self.limits.extra(kind).and_then(|extra| extra.longest_us) {
            _ if !kind.has_length() => Micros::ZERO,
            own => own.map_or(self.longest, Micros),
        }
    }

    /// The strike at a place with its greatest length.
    pub fn longest_at(&self, place: Strike) -> Strike {
        Strike { length: self.longest_of(place.kind), ..place }
    }

    /// Whether a run with these strikes has room for one more of this kind.
    pub fn has_room(&self, strikes: &[Strike], kind: Kind) -> bool {
        let is_fault = |kind| self.limits.extra(kind).is_none();
        match is_fault(kind) {
            true => strikes.iter().filter(|s| is_fault(s.kind)).count() < self.limits.most_faults,
            false => strikes.iter().all(|strike| strike.kind != kind),
        }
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

    /// A copy of a run that has not reached these strikes, with them planned too.
    pub fn with(&self, fork: &Fork, more: &[Strike]) -> Fork {
        let strikes = [&fork.strikes[..], more].concat();
        let (mut world, mut plan) = (fork.world.clone(), fork.world.plan().clone());
        self.compiled.extend(&mut plan, &self.edits(&strikes));
        plan.until = self.until(&strikes);
        world.replan(plan);
        Fork { world, referee: fork.referee.clone(), strikes }
    }

    /// A copy of a run in which the delay at this index is shorter, and has not yet ended.
    pub fn with_shorter_delay(&self, fork: &Fork, index: usize, length: Micros) -> Option<Fork> {
        let mut strikes = fork.strikes.clone();
        strikes[index].length = length;
        let edit = self.edits(&strikes[..index]).len();
        let mut world = fork.world.clone().with_shorter_delay(edit, length)?;
        limit(&mut world, self.until(&strikes));
        Some(Fork { world, referee: fork.referee.clone(), strikes })
    }

    fn until(&self, strikes: &[Strike]) -> Micros {
        self.compiled.plan.until.plus(self.overtime(strikes)).min(LONGEST)
    }

    /// Runs to the end, and tests the goals.
    pub fn finish(&self, fork: Fork) -> Option<Hit> {
        let Fork { mut world, mut referee, strikes } = fork;
        self.counted(&mut world, |world| world.run(&mut referee));
        // A program is not to blame for the polls that it makes during hours of waiting.
        if referee.has_met_limit && strikes.iter().any(|strike| strike.length > self.longest) {
            return None;
        }
        let cut_short = referee.is_cut_short.into();
        self.work.update(|work| work + Work { runs: 1, cut_short, ..Work::default() });
        // A crash whose restart does not apply would be another kind of fault.
        let is_whole = world.used_edits()[self.compiled.edits.len()..].iter().all(Option::is_some);
        if !is_whole || referee.is_cut_short && !strikes.is_empty() {
            return None;
        }
        // In these cases a longer run would change nothing, or could meet a goal without any fault.
        let is_over = world.is_dry() || world.unfinished().is_empty() || !self.gives_overtime;
        let stall_lasts = || is_over || self.stalls_past_the_leases(&strikes, world.plan().until);
        let on_open = || self.work.update(|work| work + Work { undecided: 1, ..Work::default() });
        self.goals.hit(
            &self.compiled,
            (&world, referee),
            &strikes,
            stall_lasts,
            (self.first_watched, on_open),
        )
    }

    /// Continues the run past `end`, one TTL at a time, and returns whether a client is stalled
    /// after each of them. Waiting for a dead holder's lease to expire is normal recovery, and not
    /// a stall.
    ///
    /// Each fault can leave one lease behind. So can each client that gets the lock meanwhile, as
    /// Kubernetes' clients do when they finish. A replay has its faults among the target's edits,
    /// so it may stop sooner, but it checks no moment that the search has not checked.
    fn stalls_past_the_leases(&self, strikes: &[Strike], end: Micros) -> bool {
        let (lease, faults) = (self.ttl.min(LONGEST_RECOVERY), strikes.len().max(1));
        let (mut fork, mut at) = (self.with(&self.start(), strikes), end);
        limit(&mut fork.world, LONGEST);
        self.advance(&mut fork, at);
        for waited in 1..=faults + self.clients {
            let acquired = fork.referee.acquisitions;
            at = at.plus(lease).min(LONGEST);
            self.advance(&mut fork, at);
            let Fork { mut world, mut referee, .. } = fork.clone();
            limit(&mut world, at);
            self.counted(&mut world, |world| world.run(&mut referee));
            if !referee.finds_stall(&self.compiled, &world) {
                return false;
            }
            if waited >= faults && fork.referee.acquisitions == acquired {
                break;
            }
        }
        true
    }

    /// The steps in the rest of a run.
    pub fn trace(&self, mut world: World<Locks>) -> Trace {
        let mut trace = Trace::default();
        self.counted(&mut world, |world| trace.follow(world, Micros(u64::MAX), None));
        trace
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
