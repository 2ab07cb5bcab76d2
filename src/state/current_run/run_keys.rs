//! Converts between a lesson's runs and their keys, which undo steps and saved work store.

use std::rc::Rc;

use lockscope_core::run::{Run, RunKey};

use super::shown_run::{own_edits, simulated};
use crate::{State, strings};

impl State {
    /// The inputs that determine the current run.
    pub fn run_key(&self) -> RunKey {
        self.run_key_of(self.variant(), self.lesson().scenario.seed, self.edits())
    }

    /// The key of one of the lesson's own, unedited runs.
    pub(crate) fn own_run_key(&self, variant: usize) -> RunKey {
        self.run_key_of(variant, self.current.own_seed, &own_edits(self.lesson(), variant))
    }

    fn run_key_of(&self, variant: usize, seed: u64, edits: &[String]) -> RunKey {
        let name = self.lesson().variants.get(variant).map(|v| v.name.clone());
        RunKey {
            variant: name.unwrap_or_default(),
            seed: (seed != self.current.own_seed).then_some(seed),
            edits: Rc::new(edits.to_vec()),
        }
    }

    /// The index of a run's variant.
    pub(crate) fn variant_of(&self, run_key: &RunKey) -> Option<usize> {
        self.lesson().variant_index(&run_key.variant)
    }

    /// Whether a run is one of the lesson's own, unedited runs.
    pub fn is_lessons(&self, run_key: &RunKey) -> bool {
        // In the sandbox, the learner has made every variant but the empty stage.
        let is_given = |variant: &usize| *variant == 0 || !self.is_sandbox();
        let variant = self.variant_of(run_key).filter(is_given);
        run_key.seed.is_none()
            && variant.is_some_and(|v| own_edits(self.lesson(), v) == *run_key.edits)
    }

    /// Simulates a run of this lesson.
    ///
    /// # Errors
    /// Explains why it cannot run.
    pub fn run_of(&self, run_key: &RunKey) -> Result<Run, String> {
        let variant = self.variant_of(run_key).ok_or(strings::NO_SUCH_RUN)?;
        let seed = run_key.seed.unwrap_or(self.current.own_seed);
        let mut lesson = self.lesson().clone();
        if lesson.scenario.seed != seed {
            Rc::make_mut(&mut lesson).scenario.seed = seed;
        }
        simulated(&lesson, variant, &run_key.edits).map_err(|e| e.1)
    }
}
