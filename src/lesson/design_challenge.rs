//! Runs the attacks of a design challenge, and reduces each run to its outcome.

use lockscope_core::judge::{Harm, Judgement};
use lockscope_core::run::{self, Run};
use lockscope_core::systems::Registry;

use super::model::Lesson;
use super::position::SourceText;

/// The result of a run, reduced to the figures that matter in a debate.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RunOutcome {
    /// Promises that the service ended too early.
    pub broken: u64,
    /// Promises that ended before an operation of their holder arrived.
    pub outlived: u64,
    /// Grants made while another client's promise was open.
    pub double: u64,
    /// Late writes that the resource refused.
    pub refused: u64,
    /// Operations of a rightful holder that the resource refused.
    pub rightful: u64,
    /// Whether a job was done twice.
    pub twice: bool,
    /// Whether there was harm other than duplicate work.
    pub wrong: bool,
    /// Whether the judge cannot rule out harm to the data.
    pub undecided: bool,
}

impl RunOutcome {
    /// Extracts the outcome from a judgement.
    pub fn of(judgement: &Judgement) -> RunOutcome {
        let verdict = &judgement.verdict;
        RunOutcome {
            broken: verdict.broken_promises,
            outlived: verdict.outlived,
            double: verdict.double_grant,
            refused: verdict.stale_rejected,
            rightful: verdict.legit_rejected,
            twice: verdict.has(Harm::Duplicate),
            wrong: verdict.harms().any(|harm| harm != Harm::Duplicate),
            undecided: !judgement.decides_harm(),
        }
    }

    /// Whether the run caused any harm.
    pub fn harmed(&self) -> bool {
        self.wrong || self.twice
    }

    /// Whether the run is known to cause no harm.
    pub fn is_harmless(&self) -> bool {
        !self.harmed() && !self.undecided
    }
}

/// A design: which of a lesson's defences are switched on, in their order.
pub type Design = Vec<bool>;

impl Lesson {
    /// The defences that are among these edits.
    pub fn design(&self, edits: &[String]) -> Design {
        self.defences.iter().map(|defence| edits.contains(&defence.edit.text)).collect()
    }

    /// The edits of an attack on a design: the variant's schedule plus the enabled defences. A
    /// defence that does not fit the variant, such as another system's setting, is left out.
    pub fn attack(&self, variant: &str, design: &[bool]) -> Vec<String> {
        let is_defence =
            |edit: &&SourceText| self.defences.iter().any(|d| d.edit.text == edit.text);
        let done = self.variant(variant).map(|v| v.edits.iter()).into_iter().flatten();
        let mut edits = Vec::from_iter(done.filter(|edit| !is_defence(edit)).cloned());
        let on = self.defences.iter().zip(design).filter(|(_, on)| **on).map(|(d, _)| &d.edit);
        // One defence may fit only together with a later one.
        let all = Vec::from_iter(edits.iter().cloned().chain(on.clone().cloned()));
        let all_fit = self.compile_edited(variant, &all).is_ok();
        for defence in on {
            edits.push(defence.clone());
            if !all_fit && self.compile_edited(variant, &edits).is_err() {
                edits.pop();
            }
        }
        edits.into_iter().map(|edit| edit.text).collect()
    }

    /// The outcome of a variant's scenario with these edits, or `None` if they do not compile.
    pub fn outcome(&self, variant: &str, edits: &[String]) -> Option<RunOutcome> {
        let scenario = self.scenario_of(self.variant(variant)?);
        let compiled = run::compile(&scenario, edits, &Registry::standard()).ok()?;
        Some(RunOutcome::of(&Run::of(compiled).judgement))
    }

    /// The outcome of a variant with its own edits.
    pub fn outcome_of(&self, variant: &str) -> Option<RunOutcome> {
        let edits: Vec<String> =
            self.variant(variant)?.edits.iter().map(|edit| edit.text.clone()).collect();
        self.outcome(variant, &edits)
    }

    /// The outcome of an attack on a design.
    pub fn outcome_of_attack(&self, variant: &str, design: &[bool]) -> Option<RunOutcome> {
        self.outcome(variant, &self.attack(variant, design))
    }
}
