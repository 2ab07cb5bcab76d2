//! What the exhaustive search looks for and finds: goals, schedules and their counts.

use crate::judge::{Harm, Judgement, Verdict};
use crate::sim::Micros;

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

    /// Whether a run leaves open if it meets the goal.
    pub fn is_left_open_by(self, judgement: &Judgement) -> bool {
        let is_decided = match self {
            SearchGoal::Harm | SearchGoal::Corruption => judgement.decides_harm(),
            SearchGoal::Overlap => judgement.arithmetic_error.is_none(),
            SearchGoal::Stall => judgement.decides_progress(),
        };
        (judgement.is_cut_off || !is_decided) && !self.is_met_by(&judgement.verdict)
    }

    pub(super) fn outcome(self, judgement: &Judgement) -> PauseOutcome {
        PauseOutcome {
            harm: Harm::ALL.map(|harm| judgement.verdict.has(harm)),
            met: self.is_met_by(&judgement.verdict),
            is_undecided: self.is_left_open_by(judgement),
        }
    }
}

/// A pause before an instruction. Its duration represents all durations that give the same event
/// order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Schedule {
    /// Which instruction: an index into the search's `places`.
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
    pub plain: Option<PauseOutcome>,
    /// How many schedules did harm.
    pub harmful: usize,
    /// How many schedules caused each of [`Harm::ALL`].
    pub kinds: [usize; Harm::ALL.len()],
    /// How many schedules met the aim.
    pub met: usize,
    /// The first schedule that did harm.
    pub first: Option<usize>,
    /// The first schedule for each kind of harm.
    pub firsts: [Option<usize>; Harm::ALL.len()],
    /// The first schedule that met the aim.
    pub first_met: Option<usize>,
    /// The first schedule that leaves open whether it meets the aim.
    pub first_undecided: Option<usize>,
}

/// The outcome of one run.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct PauseOutcome {
    /// Whether the run causes each of [`Harm::ALL`].
    pub harm: [bool; Harm::ALL.len()],
    /// Whether the run meets the aim.
    pub met: bool,
    /// Whether the run leaves that open.
    pub is_undecided: bool,
}

/// The schedules of one instruction, and what it took to find them.
#[derive(Default, Debug)]
pub struct ScannedPlace {
    pub(super) schedules: Vec<Schedule>,
    pub(super) period: Option<Micros>,
    pub(super) runs: u64,
    pub(super) work: u64,
}

/// The outcome of one schedule under each check.
#[derive(Debug)]
pub struct TriedSchedule {
    pub(super) outcomes: Vec<PauseOutcome>,
    pub(super) work: u64,
}

impl CheckResult {
    pub(super) fn count(
        &mut self,
        index: usize,
        PauseOutcome { harm, met, is_undecided }: PauseOutcome,
    ) {
        self.first_undecided = self.first_undecided.or(is_undecided.then_some(index));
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
