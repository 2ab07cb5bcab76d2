//! Tests the assertions that need many runs.

use lockscope_core::run::{self, Run};
use lockscope_core::search::{CrashSearch, ExhaustiveSearch, SearchGoal};
use lockscope_core::systems::Registry;

use super::evaluate::holds;
use super::model::{Assertion, AssertionForm};

impl Assertion {
    /// Checks the assertion against a run, or against the search that starts from it.
    ///
    /// # Errors
    /// The assertion fails. The message gives the actual result.
    pub fn test_with_searches(&self, run: &Run) -> Result<(), String> {
        match &self.0 {
            AssertionForm::Pauses { harmful, tried } => pauses_do_harm(*harmful, *tried, run),
            AssertionForm::Crashes { harmful, tried } => crashes_do_harm(*harmful, *tried, run),
            AssertionForm::AfterEveryCrash(expr) => try_crashes(run, &mut |run| holds(expr, run)),
            _ => self.test(run),
        }
    }
}

fn pauses_do_harm(harmful: usize, tried: usize, run: &Run) -> Result<(), String> {
    let compile =
        |edits: &[String]| run::compile(&run.compiled.scenario, edits, &Registry::standard());
    let edits: Vec<String> = run.compiled.edits.iter().map(ToString::to_string).collect();
    let mut search =
        ExhaustiveSearch::new(&compile, &edits, SearchGoal::Harm).map_err(|e| cannot_start(&e))?;
    search.finish();
    if !search.is_exhaustive() {
        return Err(format!("the search reached its limit after {} pauses", search.tried));
    }
    let found = search.rows[search.own].harmful;
    if (found, search.tried) == (harmful, tried) {
        return Ok(());
    }
    Err(format!("{found} of {} pauses do harm", search.tried))
}

fn crashes_do_harm(harmful: usize, tried: usize, run: &Run) -> Result<(), String> {
    let (mut found, mut all) = (0, 0);
    try_crashes(run, &mut |run| {
        found += usize::from(run.judgement.verdict.harmed());
        all += 1;
        Ok(())
    })?;
    if (found, all) == (harmful, tried) {
        return Ok(());
    }
    Err(format!("{found} of {all} crashes do harm"))
}

/// Tests the run of every crash point. An error names the edits of the first run that fails.
fn try_crashes(run: &Run, test: &mut dyn FnMut(&Run) -> Result<(), String>) -> Result<(), String> {
    let mut search =
        CrashSearch::new(&run.compiled, Registry::standard()).map_err(|e| cannot_start(&e))?;
    for (_, run) in &mut search {
        test(&run).map_err(|found| {
            let edits: Vec<String> = run.compiled.edits.iter().map(ToString::to_string).collect();
            format!("{found} with `{}`", edits.join("; "))
        })?;
    }
    match search.untried() {
        0 => Ok(()),
        left => Err(format!("the search reached its limit with {left} crashes left to try")),
    }
}

fn cannot_start(errors: &[run::ScenarioError]) -> String {
    let why = errors.first().map_or("", |error| &error.message);
    format!("the search cannot start: {why}")
}
