//! Finds the habits that a pass remarks on, in the run without a fault.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::{Run, Scenario, compile};
use lockscope_core::sim::{MessageInfo, Micros, Set};
use lockscope_core::systems::{Body, Registry};

use super::scene::Scene;

impl Scene<'_> {
    /// The problem's text for each habit that this run shows.
    pub fn remarks(&self) -> Vec<String> {
        let texts = &self.problem.remarks;
        let has_unchecked =
            |ask| requests(self.run, ask).any(|request| !self.checks_owner(request));
        let applying = [
            texts.unchecked_release.as_ref().filter(|_| has_unchecked(Ask::Release)),
            texts.unchecked_renewal.as_ref().filter(|_| has_unchecked(Ask::Renew)),
            texts.same_value.as_ref().filter(|_| repeats_a_value(self.run)),
            texts.fixed_wait.as_ref().filter(|_| retries_at_fixed_times(self.run)),
        ];
        applying.into_iter().flatten().cloned().collect()
    }
}

fn requests(run: &Run, kind: Ask) -> impl Iterator<Item = &MessageInfo<Body>> {
    run.record.messages.iter().filter(move |message| {
        matches!(run.record.event(message.sent).note(), Some(Testimony::Ask { ask, .. }) if *ask == kind)
    })
}

fn repeats_a_value(run: &Run) -> bool {
    let mut used = Set::new();
    requests(run, Ask::Acquire)
        .filter_map(|request| request.body.token)
        .any(|value| !used.insert(value))
}

/// Whether clients retry, and do so at the same times with other random numbers.
fn retries_at_fixed_times(run: &Run) -> bool {
    let times = |run: &Run| -> Vec<Micros> {
        requests(run, Ask::Acquire).map(|request| run.record.event(request.sent).at).collect()
    };
    let (scenario, tries) = (&run.compiled.scenario, times(run));
    let edits = Vec::from_iter(run.compiled.edits.iter().map(ToString::to_string));
    // A wait with few possible lengths can come out the same by chance.
    let is_same = |offset| {
        let reseeded =
            Scenario { seed: scenario.seed.wrapping_add(offset), ..(**scenario).clone() };
        compile(&reseeded, &edits, &Registry::standard())
            .is_ok_and(|other| times(&Run::of(other)) == tries)
    };
    tries.len() > scenario.clients.len() && (1..=4).all(is_same)
}
