//! Threshold search: finds the shortest pause, cut or delay that reaches a goal such as harm. It
//! bisects to the millisecond.

use crate::judge::{CellId, Section, Testimony};
use crate::run::{Compiled, Edit, EditNumber, Run, ScenarioError};
use crate::sim::{EventId, Micros, MsgId, ProcId, sort};

/// The resolution of the threshold.
const STEP: Micros = Micros::from_millis(1);
/// The longest fault duration to try.
const LONGEST: Micros = Micros::from_secs(10 * 60);

/// The number of steps into which the initial scan divides the run's duration.
const GRAINS: u64 = 400;

/// A callback that compiles the scenario with the given edits.
pub type Compile<'s> = dyn Fn(&[String]) -> Result<Compiled, Vec<ScenarioError>> + 's;

/// The outcome that the threshold search looks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Goal {
    /// Harm at the resource.
    Harm,
    /// A write that arrives when a newer grant exists, and is rejected.
    Rejected,
    /// A write that arrives when a newer grant exists, accepted or not.
    Stale,
}

impl Goal {
    /// Whether the run reaches this goal.
    pub fn is_met(self, run: &Run) -> bool {
        let verdict = &run.judgement.verdict;
        match self {
            Goal::Harm => verdict.harmed(),
            Goal::Rejected => verdict.stale_rejected > 0,
            Goal::Stale => verdict.stale_attempts > 0,
        }
    }
}

/// A threshold: two runs whose fault durations differ by one millisecond. Only the longer fault
/// reaches the goal.
#[derive(Debug)]
pub struct Threshold {
    /// The goal of the search.
    pub goal: Goal,
    /// The longest duration below the threshold.
    pub safe: Micros,
    /// The duration one millisecond longer, which reaches the goal.
    pub harmful: Micros,
    /// The edits of the run below the threshold.
    pub safe_edits: Vec<String>,
    /// The edits of the run above the threshold.
    pub harmful_edits: Vec<String>,
    /// The run below the threshold.
    pub safe_run: Run,
    /// The run above the threshold.
    pub harmful_run: Run,
    /// The two events that the extra millisecond reorders.
    pub swap: Option<Swap>,
    /// The number of runs that the search took.
    pub runs: u32,
}

/// Two events that swap order at the threshold: two resource operations, or one operation and a
/// grant.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Swap {
    /// The event that comes first below the threshold, as its ids in the runs below and above.
    pub first: (EventId, EventId),
    /// The event that overtakes it, in the same form.
    pub second: (EventId, EventId),
}

/// Why the search found no threshold.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NoThreshold {
    /// The chosen edit has no duration.
    NoLength,
    /// Even a duration of zero reaches the goal.
    Always,
    /// No duration up to this maximum reaches the goal.
    Never(Micros),
    /// A run could not be compiled.
    Wrong(Vec<ScenarioError>),
}

/// Finds the shortest duration of the edit at `index` that reaches the goal. All other edits stay
/// unchanged.
///
/// The search scans durations in fixed fractions of the run's length, and includes the current
/// duration. Once a run reaches the goal, the search bisects the last gap. If several ranges of
/// durations reach the goal, it finds the lowest threshold. It can miss a range that lies entirely
/// within one step.
///
/// # Errors
/// The reason why no threshold was found.
pub fn find_threshold(
    compile: &Compile<'_>,
    edits: &[String],
    index: usize,
    goal: Goal,
) -> Result<Threshold, NoThreshold> {
    let mut search = Bisection { compile, edits, index, runs: 0 };
    let (_, zero) = search.run(Micros::ZERO)?;
    if goal.is_met(&zero) {
        return Err(NoThreshold::Always);
    }
    let mut safe = Micros::ZERO;
    for length in search.lengths(&zero) {
        if goal.is_met(&search.run(length)?.1) {
            return search.bisect(goal, safe, length);
        }
        safe = length;
    }
    Err(NoThreshold::Never(LONGEST))
}

/// Bisects between a duration that misses the goal and a longer one that reaches it. Use this when
/// only a narrow range reaches the goal, which the initial scan may miss.
///
/// # Errors
/// The reason why no threshold was found.
pub fn find_threshold_between(
    compile: &Compile<'_>,
    edits: &[String],
    index: usize,
    goal: Goal,
    (safe, harmful): (Micros, Micros),
) -> Result<Threshold, NoThreshold> {
    Bisection { compile, edits, index, runs: 0 }.bisect(goal, safe, harmful)
}

impl Bisection<'_> {
    /// The durations to try, in ascending order. All durations that outlast the run are equivalent.
    fn lengths(&self, run: &Run) -> Vec<Micros> {
        let plan = &run.compiled.plan;
        let whole = |length: u64| Micros(length / STEP.0 * STEP.0).max(STEP);
        let grain = whole(plan.until.0 / GRAINS);
        let mut lengths: Vec<Micros> =
            (1..=GRAINS).map(|n| Micros(grain.0 * n)).filter(|l| *l <= LONGEST).collect();
        let now = (self.compile)(self.edits).ok();
        let now = now.and_then(|c| c.edits.get(self.index).map(Edit::spans));
        let now = now.and_then(|spans| Some(spans.iter().find(|s| s.0 == EditNumber::Length)?.1));
        lengths.extend(now.map(|now| whole(now.0).min(LONGEST)));
        lengths.push(LONGEST);
        sort(&mut lengths);
        lengths.dedup();
        lengths
    }

    fn bisect(
        mut self,
        goal: Goal,
        mut safe: Micros,
        mut harmful: Micros,
    ) -> Result<Threshold, NoThreshold> {
        while harmful.0 - safe.0 > STEP.0 {
            let middle = Micros((safe.0 + harmful.0) / 2 / STEP.0 * STEP.0);
            if goal.is_met(&self.run(middle)?.1) {
                harmful = middle;
            } else {
                safe = middle;
            }
        }
        let (safe_edits, safe_run) = self.run(safe)?;
        let (harmful_edits, harmful_run) = self.run(harmful)?;
        let swap = swap(&safe_run, &harmful_run, goal);
        let runs = self.runs;
        Ok(Threshold {
            goal,
            safe,
            harmful,
            safe_edits,
            harmful_edits,
            safe_run,
            harmful_run,
            swap,
            runs,
        })
    }
}

struct Bisection<'s> {
    compile: &'s Compile<'s>,
    edits: &'s [String],
    index: usize,
    runs: u32,
}

impl Bisection<'_> {
    fn run(&mut self, length: Micros) -> Result<(Vec<String>, Run), NoThreshold> {
        let mut edits = self.edits.to_vec();
        let compiled = (self.compile)(&edits).map_err(NoThreshold::Wrong)?;
        let edit = compiled.edits.get(self.index).ok_or(NoThreshold::NoLength)?;
        if !edit.spans().iter().any(|s| s.0 == EditNumber::Length) {
            return Err(NoThreshold::NoLength);
        }
        edits[self.index] = edit.with(EditNumber::Length, length).to_string();
        self.runs += 1;
        let compiled = (self.compile)(&edits).map_err(NoThreshold::Wrong)?;
        Ok((edits, Run::of(compiled)))
    }
}

/// An event whose order matters, with an identity that is stable across runs of the scenario.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Landmark {
    /// An operation at a resource, with the number of a write.
    Operation(Section, CellId, Option<u32>),
    /// The n-th grant to a client.
    Grant(ProcId, usize),
}

fn landmarks(run: &Run, goal: Goal) -> Vec<(Landmark, EventId)> {
    let mut found: Vec<(Landmark, EventId)> = Vec::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let landmark = match event.note() {
            Some(
                Testimony::Serve(op, ..) | Testimony::Mark(op) | Testimony::Reject(op, None, _),
            ) => Landmark::Operation(op.section, op.cell, None),
            Some(
                Testimony::Accept(op, write, ..)
                | Testimony::Reject(op, Some((write, MsgId(_))), _),
            ) => Landmark::Operation(op.section, op.cell, Some(write.number)),
            Some(Testimony::Grant { client, .. }) if goal == Goal::Stale => {
                let same =
                    |f: &&(Landmark, EventId)| matches!(f.0, Landmark::Grant(c, _) if c == *client);
                Landmark::Grant(*client, found.iter().filter(same).count())
            }
            _ => continue,
        };
        found.push((landmark, EventId(index as u32)));
    }
    found
}

/// The first pair of events whose order differs between the runs.
fn swap(safe: &Run, harmful: &Run, goal: Goal) -> Option<Swap> {
    let (safe, harmful) = (landmarks(safe, goal), landmarks(harmful, goal));
    let differs = safe.iter().zip(&harmful).position(|(a, b)| a.0 != b.0)?;
    let (first, second) = (safe[differs], harmful[differs]);
    let first_later = harmful[differs..].iter().find(|d| d.0 == first.0)?;
    let second_later = safe[differs..].iter().find(|d| d.0 == second.0)?;
    Some(Swap { first: (first.1, first_later.1), second: (second_later.1, second.1) })
}
