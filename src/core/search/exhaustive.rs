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
//!
//! Where finding the orders takes too long, the remaining instructions get two fixed durations.
//!
//! [`ExhaustiveSearch::step`] does all the work in small parts. Other threads can take over the two
//! long phases: each has a search of its own, which scans instructions and tries schedules.

use std::rc::Rc;

use super::fingerprint::Fingerprint;
use super::reorderings::{PausedWorld, Scan};
use super::schedules::{CheckResult, ScannedPlace, Schedule, SearchGoal, TriedSchedule};
use crate::run::{Compiled, Edit, Names, ScenarioError};
use crate::sim::{Execution, Micros, Set, World, sort};
use crate::systems::Locks;

/// A callback that compiles the scenario with the given edits.
pub type Compile<'s> = dyn Fn(&[String]) -> Result<Compiled, Vec<ScenarioError>> + 's;

/// The resource checks to compare. The search adds the scenario's own check if it is not listed.
pub const CHECKS: [&str; 3] = ["none", "token", "version"];
/// The maximum number of instructions to try.
const MOST_PLACES: usize = 400;
/// The work budget, in events over all runs. Enumerating the schedules gets this much, and trying
/// them gets as much again. Lessons need only a small fraction.
pub const MOST_WORK: u32 = 20_000_000;
/// One instruction may use this part of the budget. The next ones would hardly need less.
const PLACE_SHARE: u64 = 4;
const CHECK: &str = "resource.check";
const ORDER: &str = "resume.order";
/// Both orders on resume.
const ORDERS: [&str; 2] = ["program-first", "timers-first"];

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
    /// How many of the last `places` have only fixed durations, because the budget ran out.
    pub sampled_places: usize,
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
    kept: Vec<String>,
    /// For each resume order and check: the edits that select them, and the compiled scenario.
    worlds: Vec<(Vec<String>, Compiled)>,
    /// One for each world; none where the instruction is not executed under that check.
    scans: Vec<Option<Scan>>,
    /// The next placement to be scanned.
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
        let (own, order) = (given.settings.choice(CHECK), given.settings.choice(ORDER));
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
                    if plain.settings.choice(key) != word {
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
            places: worlds[0].1.logged().executions().to_vec(),
            untried_places: 0,
            schedules: Vec::new(),
            tried: 0,
            untried_schedules: 0,
            runs: 0,
            work: 0,
            most: MOST_WORK,
            sampled_places: 0,
            period: None,
            left_out: given.edits.iter().filter(|e| e.is_stop()).count(),
            names: given.names.clone(),
            seed: given.scenario.seed,
            until: given.plan.until,
            aim,
            kept,
            worlds,
            scans: Vec::new(),
            next: 0,
            stills: Vec::new(),
            stills_of: None,
        };
        search.untried_places = search.places.len().saturating_sub(MOST_PLACES);
        search.places.truncate(MOST_PLACES);
        Ok(search)
    }

    /// Whether all schedules have been enumerated.
    pub fn counted(&self) -> bool {
        self.next >= self.places.len()
    }

    /// How many instructions' schedules are known.
    pub fn counted_places(&self) -> usize {
        self.next
    }

    /// Whether the search is over.
    pub fn is_done(&self) -> bool {
        self.unjudged().is_none() && self.counted() && self.tried == self.schedules.len()
    }

    /// Whether no limit has made the search leave anything out.
    pub fn is_exhaustive(&self) -> bool {
        self.untried_places + self.sampled_places + self.untried_schedules == 0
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
            self.scan();
        } else if self.tried < self.schedules.len() {
            let tried = self.try_schedule(self.schedules[self.tried]);
            self.add_tried(tried);
        }
        !self.is_done()
    }

    /// Judges the runs without a pause.
    pub fn judge_baselines(&mut self) {
        while let Some(row) = self.unjudged() {
            self.judge_plain(row);
        }
    }

    /// Scans one instruction for another search. `None` if that takes too long.
    pub fn scan_place(&mut self, place: usize) -> Option<ScannedPlace> {
        (self.next, self.scans) = (place, Vec::new());
        while self.scan_stretch() {
            if self.is_over_budget(self.scan_work()) {
                return None;
            }
        }
        Some(self.merge())
    }

    /// Takes the schedules of the next instruction. Without them, or over the budget, this
    /// instruction and all later ones get fixed durations.
    pub fn add_place(&mut self, scanned: Option<ScannedPlace>) {
        let Some(mut scanned) = scanned.filter(|scanned| !self.is_over_budget(scanned.work)) else {
            return self.sample_the_rest();
        };
        self.schedules.append(&mut scanned.schedules);
        self.period = self.period.max(scanned.period);
        self.runs += scanned.runs;
        self.work += scanned.work;
        self.next += 1;
    }

    fn is_over_budget(&self, place_work: u64) -> bool {
        let most = u64::from(self.most);
        self.work + place_work > most || place_work > most / PLACE_SHARE
    }

    fn scan_work(&self) -> u64 {
        self.scans.iter().flatten().map(|scan| scan.work).sum()
    }

    /// The fixed durations: half the TTL, and twice the TTL.
    pub fn sample_lengths(&self) -> [Micros; 2] {
        let settings = &self.worlds[0].1.settings;
        let ttl = settings.ttl_key().map(|key| settings.duration(key)).filter(|ttl| ttl.0 > 0);
        let ttl = ttl.unwrap_or_else(|| settings.longest());
        [Micros(ttl.0.div_ceil(2)), ttl.plus(ttl)]
    }

    fn sample_the_rest(&mut self) {
        for place in self.next..self.places.len() {
            let sample = |length| Schedule { place, turned: false, length, span: (length, length) };
            self.schedules.extend(self.sample_lengths().map(sample));
        }
        self.sampled_places = self.places.len() - self.next;
        (self.next, self.scans, self.work) = (self.places.len(), Vec::new(), self.most.into());
    }

    /// Does all of the work.
    pub fn finish(&mut self) {
        while self.step() {}
    }

    /// Judges the run without a pause under the check of a row.
    fn judge_plain(&mut self, row: usize) {
        let compiled = &self.worlds[row].1;
        let (sink, world) = heard(compiled);
        self.rows[row].plain = Some(self.aim.outcome(&sink.finish(compiled, &world)));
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

    fn scan(&mut self) {
        if !self.scan_stretch() {
            let scanned = self.merge();
            self.add_place(Some(scanned));
        } else if self.is_over_budget(self.scan_work()) {
            self.add_place(None);
        }
    }

    /// Finds the event orders that a pause at the next instruction can cause, one stretch of
    /// durations per call. False when none is left.
    fn scan_stretch(&mut self) -> bool {
        if self.scans.is_empty() {
            let step = self.places[self.next];
            self.scans = self.worlds.iter().map(|w| Scan::new(&w.1, step)).collect();
        }
        let open = |s: &Option<Scan>| s.as_ref().is_some_and(|s| !s.is_done());
        let Some(index) = self.scans.iter().position(open) else { return false };
        // Worlds with the same resume order are adjacent. The first one leads the others.
        let lead = index - index % self.rows.len();
        let (before, rest) = self.scans.split_at_mut(index);
        let Some(Some(scan)) = rest.first_mut() else { return false };
        match before.get(lead) {
            Some(Some(lead)) => scan.step_behind(lead),
            _ => scan.step(),
        }
        true
    }

    /// Turns the stretches found at one instruction into schedules. A new schedule begins wherever
    /// the order changes under any check, unless that combination of orders occurred before.
    fn merge(&mut self) -> ScannedPlace {
        let scans = std::mem::take(&mut self.scans);
        let (place, mut scanned) = (self.next, ScannedPlace::default());
        let mut seen: Set<Vec<u64>> = Set::new();
        for (turned, scans) in [false, true].into_iter().zip(scans.chunks(self.rows.len())) {
            let there = || scans.iter().flatten();
            let mut starts: Vec<Micros> = there().flat_map(|s| &s.found).map(|s| s.from).collect();
            sort(&mut starts);
            starts.dedup();
            let longest = there().map(Scan::longest).max().unwrap_or_default();
            for (index, start) in starts.iter().enumerate() {
                let end = starts.get(index + 1).map_or(longest, |next| Micros(next.0 - 1));
                let order = |s: &Option<Scan>| s.as_ref().map_or(0, |s| s.order_at(*start));
                if seen.insert(scans.iter().map(order).collect()) {
                    // An order's span ends where skipped durations begin.
                    let skips = there().filter_map(|s| s.skipped).map(|s| s.from);
                    let end = skips
                        .filter(|from| start < from)
                        .fold(end, |end, from| end.min(Micros(from.0 - 1)));
                    let span = (*start, end.max(*start));
                    let length = roundest(span);
                    scanned.schedules.push(Schedule { place, turned, length, span });
                }
            }
            let periods = there().filter_map(|s| s.skipped).map(|s| s.period);
            scanned.period = periods.chain(scanned.period).max();
            scanned.runs += there().map(|s| s.runs).sum::<u64>();
            scanned.work += there().map(|s| s.work).sum::<u64>();
        }
        scanned
    }

    /// Runs a schedule under every check. The calls must follow the order of the schedules.
    pub fn try_schedule(&mut self, schedule: Schedule) -> TriedSchedule {
        let Schedule { place, turned, length, .. } = schedule;
        let checks = self.rows.len();
        if self.stills_of != Some((place, turned)) {
            let worlds = self.worlds.iter().skip(usize::from(turned) * checks).take(checks);
            let step = self.places[place];
            let still = |w: &(_, Compiled)| PausedWorld::before(&w.1, step, Some(&w.1.setup));
            self.stills = worlds.map(still).collect();
            self.stills_of = Some((place, turned));
        }
        let worlds = self.worlds.iter().skip(usize::from(turned) * checks);
        let mut tried = TriedSchedule { outcomes: Vec::new(), work: 0 };
        for (still, world) in self.stills.iter_mut().zip(worlds) {
            let mut before = 0;
            let (sink, ended) = match still {
                Some(still) => {
                    let back = still.from.plus(length);
                    still.go_to(back);
                    before = still.heard();
                    still.hear(back)
                }
                None => heard(&world.1),
            };
            tried.work += u64::from(sink.heard - before);
            tried.outcomes.push(self.aim.outcome(&sink.finish(&world.1, &ended)));
        }
        tried
    }

    /// Counts the outcome of the next schedule. Past the budget, the search skips the others.
    pub fn add_tried(&mut self, tried: TriedSchedule) {
        for (row, outcome) in self.rows.iter_mut().zip(tried.outcomes) {
            row.count(self.tried, outcome);
            self.runs += 1;
        }
        self.work += tried.work;
        self.tried += 1;
        if self.work > 2 * u64::from(self.most) {
            self.untried_schedules = self.schedules.len() - self.tried;
            self.schedules.truncate(self.tried);
        }
    }
}

/// Runs and judges the scenario without a pause.
fn heard(compiled: &Compiled) -> (Fingerprint, World<Locks>) {
    let mut world = compiled.world();
    let mut sink = Fingerprint::new(compiled.plan.procs.len(), Some(&compiled.setup));
    world.run(&mut sink);
    (sink, world)
}

/// The edits to keep: all except process stops and the settings that the search varies.
fn kept(compiled: &Compiled) -> Vec<String> {
    let sets = |edit: &Edit| edit.setting().is_some_and(|(key, ..)| [CHECK, ORDER].contains(&key));
    let stay = compiled.edits.iter().filter(|e| !e.is_stop() && !sets(e));
    stay.map(ToString::to_string).collect()
}

/// The length in this span that is written with the fewest digits, or the shortest of those.
fn roundest((least, most): (Micros, Micros)) -> Micros {
    let units = [1_000_000, 100_000, 10_000, 1_000, 100, 10];
    let mut rounded = units.into_iter().map(|unit| Micros(least.0.next_multiple_of(unit)));
    rounded.find(|length| length.0 > 0 && *length <= most).unwrap_or(least)
}
