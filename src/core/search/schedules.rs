//! What the exhaustive search looks for and finds: goals, schedules and their counts.

use super::fingerprint::Fingerprint;
use crate::judge::Verdict;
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

    pub(super) fn is_met(self, harm: [bool; 5], sink: Fingerprint, end: Micros) -> bool {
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

/// The outcome of one run.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct PauseOutcome {
    /// Whether the run causes each of [`Verdict::HARMS`].
    pub harm: [bool; 5],
    /// Whether the run meets the aim.
    pub met: bool,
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
    pub(super) fn count(&mut self, index: usize, harm: [bool; 5], met: bool) {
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
