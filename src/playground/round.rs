//! One round: a tab's run with the learner's edits.

use std::rc::Rc;

use lockscope_cluster::{Cluster, fix, hand};
use lockscope_core::judge::Testimony;
use lockscope_core::run::{Run, Scenario, compile};
use lockscope_core::sim::{Event, Micros, What};
use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;

use crate::sections::until;

const CHECK: &str = "resource.check";
const NO_CHECK: &str = "none";

/// A simulated round.
pub struct Round {
    /// All edits, those of the tab's variant included.
    pub edits: Vec<String>,
    /// The run.
    pub cluster: Rc<Cluster>,
}

/// The name of the system that a tab simulates.
pub fn system_of(lesson: &Lesson, tab: usize) -> &str {
    let own = lesson.variants.get(tab).and_then(|variant| variant.system.as_deref());
    own.unwrap_or(&lesson.scenario.system)
}

/// `None` if an edit does not fit the scenario.
pub fn simulate(scenario: &Scenario, edits: &[String]) -> Option<Run> {
    compile(scenario, edits, &Registry::standard()).ok().map(Run::of)
}

impl Round {
    /// A tab's round. Without `seed` or `edits`, it has those of the file.
    pub fn of(
        lesson: &Lesson,
        tab: usize,
        seed: Option<u64>,
        edits: Option<Vec<String>>,
    ) -> Option<Round> {
        let variant = lesson.variants.get(tab)?;
        let mut scenario = lesson.scenario_of(variant);
        scenario.seed = seed.unwrap_or(scenario.seed);
        let own = || variant.edits.iter().map(|edit| edit.text.clone()).collect();
        Round::simulated(&scenario, edits.unwrap_or_else(own))
    }

    fn simulated(scenario: &Scenario, edits: Vec<String>) -> Option<Round> {
        let cluster = Rc::new(Cluster::of(Rc::new(simulate(scenario, &edits)?)));
        Some(Round { edits, cluster })
    }

    /// The same round with other edits.
    pub fn with(&self, edits: Vec<String>) -> Option<Round> {
        Round::simulated(&self.run().compiled.scenario, edits)
    }

    /// The same round, in which the storage does or does not reject stale writes from this time on.
    pub fn checking_from(&self, from: Micros, is_on: bool) -> Option<Round> {
        let mut edits = Vec::new();
        for (line, edit) in self.edits.iter().zip(&self.run().compiled.edits) {
            if !edit.setting().is_some_and(|(key, _, at)| key == CHECK && at >= Some(from)) {
                edits.push(line.clone());
            }
        }
        let check = if is_on { fix::check_for(self.run()) } else { NO_CHECK };
        edits.push(format!("at {from} set {CHECK} {check}"));
        self.with(edits)
    }

    /// Whether the storage rejects stale writes at this time.
    pub fn is_checking(&self, at: Micros) -> bool {
        self.run().setting_at(CHECK, at) != NO_CHECK
    }

    /// Whether a client is paused, a server is off or a link is cut.
    pub fn has_open_fault(&self, at: Micros) -> bool {
        let run = self.run();
        let change = |event: &Event<Testimony>| match event.what {
            What::Crash(_) | What::Cut(_) => 1,
            What::Restart | What::Heal(_) => -1,
            _ => 0,
        };
        until(run, at).iter().map(change).sum::<i32>() > 0 || !hand::open_pauses(run).is_empty()
    }

    pub fn run(&self) -> &Run {
        self.cluster.run()
    }

    pub fn seed(&self) -> u64 {
        self.run().compiled.scenario.seed
    }
}
