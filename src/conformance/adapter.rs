//! Carries out a transcript's steps. Each system's adapter handles the steps that are its own.

use super::compare::{Played, StepOutcome};
use super::environment::{self, WorldChange};
use super::fields::StepFields;
use super::protocol::Protocol;
use super::runner::Runner;
use super::testbed::Testbed;
use super::transcript::{NotModelled, Step, Transcript};

/// One system's adapter: starts its servers and sends its requests.
pub trait Adapter: Protocol {
    /// Builds the protocol state and the testbed for a transcript. `turn` selects a variant if the
    /// transcript leaves choices open.
    ///
    /// # Errors
    /// Names the part that is not modelled.
    fn open(transcript: &Transcript, turn: usize) -> Result<(Self, Testbed), NotModelled>;

    /// The number of variants found so far.
    fn turns(&self) -> usize {
        1
    }

    /// Runs a client's step.
    ///
    /// # Errors
    /// Names the part that is not modelled.
    fn ask(runner: &mut Runner<'_, Self>, step: &Step) -> Played<Self::Answer>;

    /// Runs an environment step specific to this system. Returns `None` for other steps.
    ///
    /// # Errors
    /// Names the part that is not modelled.
    fn change(
        runner: &mut Runner<'_, Self>,
        step: &Step,
        args: &StepFields<'_>,
    ) -> Result<Option<StepOutcome<Self::Answer>>, NotModelled>;

    /// Waits for this system to react to a shared environment step. Returns `None` on success.
    fn changed(
        _runner: &mut Runner<'_, Self>,
        _step: &Step,
        _change: &WorldChange,
    ) -> Option<StepOutcome<Self::Answer>> {
        None
    }
}

/// Carries out a step of a client or of the environment.
///
/// # Errors
/// Names the part that is not modelled.
pub fn act<P: Adapter>(runner: &mut Runner<'_, P>, step: &Step) -> Played<P::Answer> {
    if let Some(wrong) = &step.wrong {
        return Err(format!("a step {wrong}"));
    }
    if step.client != "env" {
        return P::ask(runner, step);
    }
    if step.argv.is_some() || step.node.is_some() {
        return Err(format!("{} with `argv` or `node` beside its arguments", step.name));
    }
    change(runner, step)
}

/// Runs an environment step.
fn change<P: Adapter>(runner: &mut Runner<'_, P>, step: &Step) -> Played<P::Answer> {
    let args = StepFields::new(&step.name, &step.args);
    if let Some(outcome) = P::change(runner, step, &args)? {
        return Ok(outcome);
    }
    let change = environment::read(runner, &args)?;
    let outcome = environment::apply(runner, &change);
    if !matches!((&change, &outcome), (WorldChange::Silence(..), _) | (_, StepOutcome::Failed(_))) {
        runner.testbed.settle();
        runner.listen();
        return Ok(P::changed(runner, step, &change).unwrap_or(outcome));
    }
    Ok(outcome)
}
