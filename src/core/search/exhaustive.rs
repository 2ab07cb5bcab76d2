//! Exhaustive search: runs and judges every placement of one pause under each resource check.
//!
//! The search first judges the run without a pause, so that no pause is blamed for that run's
//! outcome.
//!
//! A placement is an instruction and a duration. The instructions are those that the clients' main
//! programs execute in the run without a pause. Each gets one duration per reachable event order
//! ([`super::reorderings`]). The search distinguishes orders under all checks together, so every check
//! faces the same complete set of schedules. If the resume order makes a difference, the search
//! tries both.

use std::rc::Rc;

use super::fingerprint::Fingerprint;
use super::reorderings::{PausedWorld, Sweep};
use super::threshold::Compile;
use crate::judge::Verdict;
use crate::run::{Compiled, Edit, Names, Scenario, ScenarioError};
use crate::sim::{Discard, Execution, Micros, Set, sort};

/// The resource checks to compare. The search adds the scenario's own check if it is not listed.
pub const CHECKS: [&str; 3] = ["none", "token", "version"];
/// The maximum number of instructions to try.
const MOST_PLACES: usize = 400;
/// The work budget, in events over all runs. Enumerating the schedules gets this much, and trying
/// them gets as much again. Lessons need only a small fraction.
pub const MOST_WORK: u32 = 20_000_000;
const CHECK: &str = "resource.check";
const ORDER: &str = "resume.order";
/// Both orders on resume.
const ORDERS: [&str; 2] = ["program-first", "timers-first"];

/// The outcome that the search looks for in each run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SearchGoal {
    /// Harm of any kind.
    Harm,
    /// An accepted history that no order of sections explains.
    Corruption,
    /// Two clients that believe in conflicting modes.
    Overlap,
    /// A client whose acquire is open at the end.
    Stall,
}

impl SearchGoal {
    /// All aims with their names.
    pub const ALL: [(&'static str, SearchGoal); 4] = [
        ("harm", SearchGoal::Harm),
        ("corruption", SearchGoal::Corruption),
        ("overlap", SearchGoal::Overlap),
        ("stall", SearchGoal::Stall),
    ];

    /// Whether a run with this verdict meets the goal.
    pub fn is_met_by(self, verdict: &Verdict) -> bool {
        match self {
            SearchGoal::Harm => verdict.harmed(),
            SearchGoal::Corruption => verdict.corruption > 0,
            SearchGoal::Overlap => verdict.overlap_us > 0,
            SearchGoal::Stall => verdict.stalled > 0,
        }
    }

    fn is_met(self, harm: [bool; 5], sink: Fingerprint, end: Micros) -> bool {
        match self {
            SearchGoal::Harm => harm.contains(&true),
            SearchGoal::Corruption => harm[0],
            SearchGoal::Overlap | SearchGoal::Stall => self.is_met_by(&sink.close(end).verdict),
        }
    }
}

/// A pause before an instruction. Its duration represents all durations that give the same event
/// order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Schedule {
    /// Which instruction: an index into [`ExhaustiveSearch::places`].
    pub place: usize,
    /// Whether the resume order is the opposite of the scenario's.
    pub turned: bool,
    /// How long the pause is.
    pub length: Micros,
    /// The shortest and the longest length that lead to this order.
    pub span: (Micros, Micros),
}

/// The results under one resource check.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct CheckResult {
    /// The check.
    pub check: String,
    /// The outcome of the run without a pause. `None` until that run is judged.
    pub plain: Option<Baseline>,
    /// How many schedules did harm.
    pub harmful: usize,
    /// How many schedules caused each of [`Verdict::HARMS`].
    pub kinds: [usize; 5],
    /// How many schedules met the aim.
    pub met: usize,
    /// The first schedule that did harm.
    pub first: Option<usize>,
    /// The first schedule for each kind of harm.
    pub firsts: [Option<usize>; 5],
    /// The first schedule that met the aim.
    pub first_met: Option<usize>,
}

/// The outcome of the run without a pause.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Baseline {
    /// Whether the run causes each of [`Verdict::HARMS`].
    pub harm: [bool; 5],
    /// Whether the run meets the aim.
    pub met: bool,
}

/// An incremental exhaustive search. Each [`ExhaustiveSearch::step`] does a small part of the work.
#[derive(Debug)]
pub struct ExhaustiveSearch {
    /// The rows of the result, by check.
    pub rows: Vec<CheckResult>,
    /// The row of the scenario's own check.
    pub own: usize,
    /// The instructions before which a pause is placed, in the order of the run.
    pub places: Vec<Execution>,
    /// How many further instructions the search skips.
    pub untried_places: usize,
    /// All schedules, once they are known.
    pub schedules: Vec<Schedule>,
    /// How many schedules have been tried.
    pub tried: usize,
    /// How many schedules were skipped because the work budget ran out.
    pub untried_schedules: usize,
    /// The number of runs so far.
    pub runs: u64,
    /// The number of events handled in those runs.
    pub work: u64,
    /// The work budget, by default [`MOST_WORK`].
    pub most: u32,
    /// Whether the budget ran out before all schedules were enumerated.
    pub exhausted: bool,
    /// The longest period that the search used to skip resume times. If the world is periodic
    /// during a pause, one period represents the later ones.
    pub period: Option<Micros>,
    /// How many of the scenario's edits were left out because they stop a process.
    pub left_out: usize,
    /// The names used in the scenario.
    pub names: Rc<Names>,
    /// The seed of the runs.
    pub seed: u64,
    /// The time limit of the runs.
    pub until: Micros,
    aim: SearchGoal,
    scenario: Rc<Scenario>,
    kept: Vec<String>,
    /// For each resume order and check: the edits that select them, and the compiled scenario.
    worlds: Vec<(Vec<String>, Compiled)>,
    /// One for each world; none where the instruction is not executed under that check.
    sweeps: Vec<Option<Sweep>>,
    /// The next placement to be swept.
    next: usize,
    stills: Vec<Option<PausedWorld>>,
    stills_of: Option<(usize, bool)>,
}

impl ExhaustiveSearch {
    /// Prepares the search for a scenario with these edits. Leaves out edits that stop a process.
    ///
    /// # Errors
    /// The scenario's compile errors.
    pub fn new(
        compile: &Compile<'_>,
        edits: &[String],
        aim: SearchGoal,
    ) -> Result<ExhaustiveSearch, Vec<ScenarioError>> {
        let given = compile(edits)?;
        let (own, order) = (given.settings.word(CHECK), given.settings.word(ORDER));
        let mut checks: Vec<&str> = CHECKS.to_vec();
        if !checks.contains(&own) {
            checks.push(own);
        }
        let kept = kept(&given);
        let plain = compile(&kept)?;
        let mut worlds = Vec::new();
        let other = if order == ORDERS[0] { ORDERS[1] } else { ORDERS[0] };
        for order in [order, other] {
            for check in &checks {
                let mut set = Vec::new();
                for (key, word) in [(ORDER, order), (CHECK, check)] {
                    if plain.settings.word(key) != word {
                        set.push(format!("set {key} {word}"));
                    }
                }
                let compiled = compile(&[kept.clone(), set.clone()].concat())?;
                worlds.push((set, compiled));
            }
        }
        let mut search = ExhaustiveSearch {
            own: checks.iter().position(|c| *c == own).unwrap_or(0),
            rows: checks
                .iter()
                .map(|c| CheckResult { check: (*c).into(), ..CheckResult::default() })
                .collect(),
            places: executed(&worlds[0].1),
            untried_places: 0,
            schedules: Vec::new(),
            tried: 0,
            untried_schedules: 0,
            runs: 0,
            work: 0,
            most: MOST_WORK,
            exhausted: false,
            period: None,
            left_out: given.edits.iter().filter(|e| e.is_stop()).count(),
            scenario: given.scenario.clone(),
            names: given.names.clone(),
            seed: given.scenario.seed,
            until: given.plan.until,
            aim,
            kept,
            worlds,
            sweeps: Vec::new(),
            next: 0,
            stills: Vec::new(),
            stills_of: None,
        };
        search.untried_places = search.places.len().saturating_sub(MOST_PLACES);
        search.places.truncate(MOST_PLACES);
        Ok(search)
    }

    /// Whether this search also covers `compiled`. The scenario and edits must match, except for
    /// edits that stop a process or set the check or resume order.
    pub fn counts(&self, compiled: &Compiled) -> bool {
        compiled.scenario == self.scenario && kept(compiled) == self.kept
    }

    /// Whether all schedules have been enumerated.
    pub fn counted(&self) -> bool {
        self.next >= self.places.len() && self.sweeps.is_empty()
    }

    /// How many instructions' schedules are known.
    pub fn counted_places(&self) -> usize {
        self.next.saturating_sub(usize::from(!self.sweeps.is_empty()))
    }

    /// Whether the search is over.
    pub fn is_done(&self) -> bool {
        self.unjudged().is_none() && self.counted() && self.tried == self.schedules.len()
    }

    /// The first check under which the run without a pause is not judged yet.
    fn unjudged(&self) -> Option<usize> {
        self.rows.iter().position(|row| row.plain.is_none())
    }

    /// The outcome that the search looks for.
    pub fn aim(&self) -> SearchGoal {
        self.aim
    }

    /// Does a small part of the work; false when all is done.
    pub fn step(&mut self) -> bool {
        if let Some(row) = self.unjudged() {
            self.judge_plain(row);
        } else if !self.counted() {
            self.sweep();
        } else if self.tried < self.schedules.len() {
            self.try_next();
        }
        self.give_in();
        !self.is_done()
    }

    /// Cuts the search short when the work budget runs out. The results so far remain valid.
    fn give_in(&mut self) {
        let most = u64::from(self.most);
        if self.counted() {
            if self.work > 2 * most {
                self.untried_schedules += self.schedules.len() - self.tried;
                self.schedules.truncate(self.tried);
            }
        } else if self.work + self.sweeps.iter().flatten().map(|s| s.work).sum::<u64>() > most {
            let known = self.counted_places();
            self.untried_places += self.places.len() - known;
            self.places.truncate(known);
            self.sweeps.clear();
            (self.next, self.exhausted, self.work) = (known, true, most);
        }
    }

    /// Does all of the work.
    pub fn finish(&mut self) {
        while self.step() {}
    }

    /// Judges the run without a pause under the check of a row.
    fn judge_plain(&mut self, row: usize) {
        let (sink, end) = heard(&self.worlds[row].1);
        let harm = sink.harm();
        self.rows[row].plain = Some(Baseline { harm, met: self.aim.is_met(harm, sink, end) });
        self.runs += 1;
    }

    /// The edits that give the run without a pause under the check of a row.
    pub fn plain_edits(&self, row: usize) -> Vec<String> {
        let set = self.worlds.get(row).map_or(&[][..], |world| &world.0);
        [&self.kept, set].concat()
    }

    /// The edits that give the run of a schedule under the check of a row.
    pub fn edits(&self, schedule: usize, row: usize) -> Vec<String> {
        let mut edits = self.kept.clone();
        if let Some(found) = self.schedules.get(schedule) {
            let world = usize::from(found.turned) * self.rows.len() + row;
            edits.extend(self.worlds.get(world).into_iter().flat_map(|w| w.0.clone()));
            edits.extend(self.places.get(found.place).map(|step| self.pause(*step, found.length)));
        }
        edits
    }

    fn pause(&self, (who, word, number): Execution, length: Micros) -> String {
        format!("pause {} before {word}#{number} for {length}", self.names.node(who).id)
    }

    /// Finds the event orders that a pause at one instruction can cause, one stretch of durations
    /// per call.
    fn sweep(&mut self) {
        if self.sweeps.is_empty() {
            let step = self.places[self.next];
            self.sweeps = self.worlds.iter().map(|w| Sweep::new(&w.1, step)).collect();
            self.next += 1;
        }
        let open = |s: &Option<Sweep>| s.as_ref().is_some_and(|s| !s.is_done());
        let Some(index) = self.sweeps.iter().position(open) else { return self.merge() };
        // Worlds with the same resume order are adjacent. The first one leads the others.
        let lead = index - index % self.rows.len();
        let (before, rest) = self.sweeps.split_at_mut(index);
        let Some(Some(sweep)) = rest.first_mut() else { return };
        match before.get(lead) {
            Some(Some(lead)) => sweep.step_behind(lead),
            _ => sweep.step(),
        }
    }

    /// Turns the stretches found at one instruction into schedules. A new schedule begins wherever
    /// the order changes under any check, unless that combination of orders occurred before.
    fn merge(&mut self) {
        let sweeps = std::mem::take(&mut self.sweeps);
        let place = self.next - 1;
        let mut seen: Set<Vec<u64>> = Set::new();
        for (turned, sweeps) in [false, true].into_iter().zip(sweeps.chunks(self.rows.len())) {
            let there = || sweeps.iter().flatten();
            let mut starts: Vec<Micros> = there().flat_map(|s| &s.found).map(|s| s.from).collect();
            sort(&mut starts);
            starts.dedup();
            let longest = there().map(Sweep::longest).max().unwrap_or_default();
            for (index, start) in starts.iter().enumerate() {
                let end = starts.get(index + 1).map_or(longest, |next| Micros(next.0 - 1));
                let order = |s: &Option<Sweep>| s.as_ref().map_or(0, |s| s.order_at(*start));
                if seen.insert(sweeps.iter().map(order).collect()) {
                    // An order's span ends where skipped durations begin.
                    let skips = there().filter_map(|s| s.skipped).map(|s| s.from);
                    let end = skips
                        .filter(|from| start < from)
                        .fold(end, |end, from| end.min(Micros(from.0 - 1)));
                    let span = (*start, end.max(*start));
                    let length = roundest(span);
                    self.schedules.push(Schedule { place, turned, length, span });
                }
            }
            let periods = there().filter_map(|s| s.skipped).map(|s| s.period);
            self.period = periods.chain(self.period).max();
            self.runs += there().map(|s| s.runs).sum::<u64>();
            self.work += there().map(|s| s.work).sum::<u64>();
        }
    }

    /// Runs the next schedule under every check.
    fn try_next(&mut self) {
        let index = self.tried;
        let Schedule { place, turned, length, .. } = self.schedules[index];
        let checks = self.rows.len();
        if self.stills_of != Some((place, turned)) {
            let worlds = self.worlds.iter().skip(usize::from(turned) * checks).take(checks);
            let step = self.places[place];
            let still = |w: &(_, Compiled)| PausedWorld::before(&w.1, step, Some(&w.1.setup));
            self.stills = worlds.map(still).collect();
            self.stills_of = Some((place, turned));
        }
        let worlds = self.worlds.iter().skip(usize::from(turned) * checks);
        for ((still, row), world) in self.stills.iter_mut().zip(&mut self.rows).zip(worlds) {
            let mut before = 0;
            let (sink, end) = match still {
                Some(still) => {
                    let back = still.from.plus(length);
                    still.go_to(back);
                    before = still.heard();
                    still.hear(back)
                }
                None => heard(&world.1),
            };
            self.work += u64::from(sink.heard() - before);
            let harm = sink.harm();
            row.count(index, harm, self.aim.is_met(harm, sink, end));
            self.runs += 1;
        }
        self.tried += 1;
    }
}

impl CheckResult {
    fn count(&mut self, index: usize, harm: [bool; 5], met: bool) {
        let each = self.kinds.iter_mut().zip(&mut self.firsts).zip(harm);
        for ((count, first), _) in each.filter(|(_, harmed)| *harmed) {
            *count += 1;
            first.get_or_insert(index);
        }
        if harm.contains(&true) {
            self.harmful += 1;
            self.first.get_or_insert(index);
        }
        if met {
            self.met += 1;
            self.first_met.get_or_insert(index);
        }
    }
}

/// Runs and judges the scenario without a pause.
fn heard(compiled: &Compiled) -> (Fingerprint, Micros) {
    let mut world = compiled.world();
    let mut sink = Fingerprint::new(compiled.plan.procs.len(), Some(&compiled.setup));
    world.run(&mut sink);
    (sink, world.now())
}

/// The edits to keep: all except process stops and the settings that the search varies.
fn kept(compiled: &Compiled) -> Vec<String> {
    let sets = |edit: &Edit| edit.setting().is_some_and(|(key, ..)| [CHECK, ORDER].contains(&key));
    let stay = compiled.edits.iter().filter(|e| !e.is_stop() && !sets(e));
    stay.map(ToString::to_string).collect()
}

/// The instructions that main programs execute in the run without a pause, in order.
pub(super) fn executed(compiled: &Compiled) -> Vec<Execution> {
    let mut world = compiled.world();
    world.log_executions();
    world.run(&mut Discard);
    world.executions().to_vec()
}

/// The length in this span that is written with the fewest digits, or the shortest of those.
fn roundest((least, most): (Micros, Micros)) -> Micros {
    let mut unit = 1_000_000;
    while unit > 1 {
        let rounded = least.0.div_ceil(unit) * unit;
        if rounded > 0 && rounded <= most.0 {
            return Micros(rounded);
        }
        unit /= 10;
    }
    least
}
