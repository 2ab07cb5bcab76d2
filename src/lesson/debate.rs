//! Debates and design challenges in lessons. Runs demonstrate each claim, and attacks test each
//! design.

use serde::{Deserialize, Serialize};

use super::model::{Lesson, SourceText};
use crate::judge::Verdict;
use crate::run::{self, Run};
use crate::systems::Registry;

/// A point in a debate, with the runs that demonstrate it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Point {
    /// The point's id: `K4`.
    pub id: String,
    /// The speaker. A debate has two.
    pub by: String,
    /// A short title.
    pub title: String,
    /// The claim, paraphrased.
    pub claim: String,
    /// The runs that demonstrate the claim, clearest first.
    pub runs: Vec<PointRun>,
    /// The ids of the opponent's points that this point answers.
    #[serde(default)]
    pub answers: Vec<String>,
    /// The speaker's concession in the exchange, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gave_up: Option<String>,
    /// The id of the evidence that attributes the claim to the speaker.
    pub evidence: String,
}

/// A run that demonstrates a point.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PointRun {
    /// The variant.
    pub variant: SourceText,
    /// One sentence about what the run shows.
    pub shows: String,
}

/// One conclusion of a debate: the outcome under a given failure assumption.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Ruling {
    /// The failure assumption.
    pub when: String,
    /// The variant that shows the outcome when two holders would corrupt data.
    pub correctness: SourceText,
    /// The variant that shows the outcome when two holders would only waste work.
    pub efficiency: SourceText,
    /// The conclusion.
    pub says: String,
}

/// A design challenge. A design keeps the label as long as no attack causes harm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Pin {
    /// The label's text.
    pub label: String,
    /// The variants whose schedules are tried on the design.
    pub attacks: Vec<SourceText>,
    /// The edit of the defence that is necessary and sufficient to keep the label.
    pub needs: SourceText,
}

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
}

impl RunOutcome {
    /// Extracts the outcome from a verdict.
    pub fn of(verdict: &Verdict) -> RunOutcome {
        let [corrupted, lost, torn, broken, twice] = verdict.harm();
        RunOutcome {
            broken: verdict.broken_promises,
            outlived: verdict.outlived,
            double: verdict.double_grant,
            refused: verdict.stale_rejected,
            rightful: verdict.legit_rejected,
            twice,
            wrong: corrupted || lost || torn || broken,
        }
    }

    /// Whether the run caused any harm.
    pub fn harmed(&self) -> bool {
        self.wrong || self.twice
    }
}

/// A design: which of a lesson's defences are switched on, in their order.
pub type Design = Vec<bool>;

impl Lesson {
    /// The point with this name, and its index.
    pub fn point(&self, id: &str) -> Option<(usize, &Point)> {
        self.debate.iter().enumerate().find(|(_, point)| point.id == id)
    }

    /// The speaker of the first point. Points by another speaker are the opponent's.
    pub fn opens(&self) -> &str {
        self.debate.first().map_or("", |point| point.by.as_str())
    }

    /// The points that answer this one, with their indices.
    pub fn replies(&self, id: &str) -> Vec<(usize, &Point)> {
        let points = self.debate.iter().enumerate();
        points.filter(|(_, point)| point.answers.iter().any(|a| a == id)).collect()
    }

    /// The defences that are among these edits.
    pub fn design(&self, edits: &[String]) -> Design {
        self.defences.iter().map(|defence| edits.contains(&defence.edit.text)).collect()
    }

    /// The edits of an attack on a design: the variant's schedule plus the enabled defences.
    pub fn attack(&self, variant: &str, design: &[bool]) -> Vec<String> {
        let is_defence =
            |edit: &&SourceText| self.defences.iter().any(|d| d.edit.text == edit.text);
        let done = self.variant(variant).map(|v| v.edits.iter()).into_iter().flatten();
        let schedule = done.filter(|edit| !is_defence(edit));
        let on = self.defences.iter().zip(design).filter(|(_, on)| **on).map(|(d, _)| &d.edit);
        schedule.chain(on).map(|edit| edit.text.clone()).collect()
    }

    /// The outcome of a variant's scenario with these edits, or `None` if they do not compile.
    pub fn outcome(&self, variant: &str, edits: &[String]) -> Option<RunOutcome> {
        let scenario = self.scenario_of(self.variant(variant)?);
        let compiled = run::compile(&scenario, edits, &Registry::standard()).ok()?;
        Some(RunOutcome::of(&Run::of(compiled).judgement.verdict))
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
