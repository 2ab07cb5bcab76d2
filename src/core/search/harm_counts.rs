//! Counts how many pauses and how many crashes harm a scenario, in small steps.

use serde::Serialize;

use super::crash_points::CrashSearch;
use super::exhaustive::ExhaustiveSearch;
use super::schedules::SearchGoal;
use crate::run::{Compiled, ScenarioError, compile};
use crate::systems::Registry;

/// The result of one search.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Serialize)]
pub struct HarmCount {
    /// The runs that did harm.
    pub harmful: usize,
    /// All runs.
    pub tried: usize,
    /// False if the search reached its limit before it had tried everything.
    pub complete: bool,
}

/// The results of both searches.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct HarmCounts {
    /// Every pause, under the scenario's own resource check.
    pub pauses: HarmCount,
    /// Every crash point.
    pub crashes: HarmCount,
}

/// Runs the exhaustive search, and then the crash points.
pub struct HarmCounter {
    pauses: ExhaustiveSearch,
    crashes: CrashSearch,
    harmful_crashes: usize,
}

impl HarmCounter {
    /// Prepares both searches.
    ///
    /// # Errors
    /// The scenario's compile errors.
    pub fn new(given: &Compiled, registry: Registry) -> Result<HarmCounter, Vec<ScenarioError>> {
        let edits: Vec<String> = given.edits.iter().map(ToString::to_string).collect();
        let compile = |edits: &[String]| compile(&given.scenario, edits, &registry);
        let pauses = ExhaustiveSearch::new(&compile, &edits, SearchGoal::Harm)?;
        Ok(HarmCounter { pauses, crashes: CrashSearch::new(given, registry)?, harmful_crashes: 0 })
    }

    /// Does a small part of the work. Returns the counts when no work is left.
    pub fn step(&mut self) -> Option<HarmCounts> {
        let HarmCounter { pauses, crashes, harmful_crashes } = self;
        if pauses.step() {
            return None;
        }
        if let Some((_, run)) = crashes.next() {
            *harmful_crashes += usize::from(run.judgement.verdict.harmed());
            return None;
        }
        Some(HarmCounts {
            pauses: HarmCount {
                harmful: pauses.rows[pauses.own].harmful,
                tried: pauses.tried,
                complete: pauses.is_exhaustive(),
            },
            crashes: HarmCount {
                harmful: *harmful_crashes,
                tried: crashes.points.len() - crashes.untried(),
                complete: crashes.untried() == 0,
            },
        })
    }
}
