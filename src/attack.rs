//! The library's way to start the adversary.

use std::ops::ControlFlow;

use lockscope_adversary::{
    ANY_GOAL, Allowance, Brief, SearchOutcome, Target, conditions_of, search_on_all_cores,
};
use lockscope_core::run::Compiled;

/// What the adversary has found.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Attacked {
    /// These edits break the scenario. They begin with the edits that it was compiled with.
    Broken(Vec<String>),
    /// It has withstood every attack within the bounds of `docs/adversary.md`.
    Withstood,
    /// Nothing broke it, but the search ended before it had tried everything.
    Undecided,
}

/// Searches on all cores for one fault that harms the data or stops all progress.
/// `faults` is a list as `lockscope search --faults` takes it, such as `pause,crash`.
///
/// # Errors
/// The list names an unknown fault.
pub fn attack(
    compiled: &Compiled,
    faults: &str,
) -> Result<Attacked, Box<dyn std::error::Error + Send + Sync>> {
    let edits = compiled.edits.iter().map(ToString::to_string).collect();
    let target =
        Target::new((*compiled.scenario).clone(), edits, conditions_of(ANY_GOAL, compiled));
    let brief = Brief::new(vec![target], Allowance::parse_list(faults)?, 1);
    let search = search_on_all_cores(&brief, |_| ControlFlow::Continue(()))?;
    Ok(match search.outcome() {
        SearchOutcome::Broken => Attacked::Broken(search.attacks[0].edits.clone()),
        SearchOutcome::Withstood => Attacked::Withstood,
        SearchOutcome::Undecided(_) => Attacked::Undecided,
    })
}
