//! Replays a whole transcript, and counts the results.

use super::adapter::{Adapter, act};
use super::runner::{Runner, StepResult};
use super::transcript::Transcript;

/// The result of replaying one transcript.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Replayed {
    /// Steps that are as recorded, and relations that hold.
    pub passed: usize,
    /// Steps that differ, and relations that do not hold.
    pub failed: usize,
    /// Steps and relations that are not modelled.
    pub not_modelled: usize,
    /// The line number and a description for each check that did not pass.
    pub differences: Vec<(usize, String)>,
}

impl Replayed {
    /// The result for a transcript that cannot be played at all.
    pub(super) fn none(transcript: &Transcript, what: &str) -> Replayed {
        let said = format!("not modelled: {what}; no step was replayed");
        let not_modelled = transcript.steps.len();
        Replayed { not_modelled, differences: vec![(1, said)], ..Replayed::default() }
    }

    fn count(&mut self, line: usize, name: &str, result: StepResult) {
        match result {
            StepResult::Passed => self.passed += 1,
            StepResult::Failed(differences) => {
                self.failed += 1;
                let said = |difference| (line, format!("{name}: {difference}"));
                self.differences.extend(differences.into_iter().map(said));
            }
            StepResult::NotModelled(what) => {
                self.not_modelled += 1;
                self.differences.push((line, format!("{name}: not modelled: {what}")));
            }
        }
    }
}

/// Plays a transcript. If it leaves choices open, tries each variant until one matches.
pub fn replay_with<P: Adapter>(transcript: &Transcript) -> Replayed {
    let mut first = None;
    let (mut turn, mut turns) = (0, 1);
    while turn < turns {
        let mut runner = match P::open(transcript, turn) {
            Ok((protocol, testbed)) => Runner::new(transcript, protocol, testbed),
            Err(what) => return Replayed::none(transcript, &what),
        };
        let replayed = one_turn(transcript, &mut runner);
        if replayed.failed == 0 {
            return replayed;
        }
        first.get_or_insert(replayed);
        turns = turns.max(runner.protocol.turns());
        turn += 1;
    }
    first.unwrap_or_default()
}

fn one_turn<P: Adapter>(transcript: &Transcript, runner: &mut Runner<'_, P>) -> Replayed {
    let mut replayed = Replayed::default();
    for step in &transcript.steps {
        let name = format!("step {}, {} {}", step.number, step.client, step.name);
        replayed.count(step.line, &name, runner.play(step, act));
    }
    for result in runner.relations() {
        replayed.count(transcript.last_line, "order", result);
    }
    replayed
}
