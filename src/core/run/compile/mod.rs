//! Compiles a scenario and its edits into a plan for the simulator. Errors carry their position.

mod ahead;
mod builder;
mod chosen_lock;
mod compiled;
mod conditions;
mod constants;
mod edits;
mod given;
mod judge_setup;
mod names;
mod processes;
mod programs;
mod repeat;
mod settings;

use std::rc::Rc;

use builder::Builder;
pub use builder::{ErrorPath, ScenarioError};
pub use compiled::Compiled;
use edits::place_edits;
use judge_setup::setup;
pub use names::{MOST_CELLS, MOST_NODES};
use settings::{choose_wording, defaults};

use crate::run::scenario::Scenario;
use crate::sim::{Micros, Plan, list};
use crate::systems::mechanism::TokenOrder;
use crate::systems::{CHOSEN, Registry};

/// The longest run.
pub const LONGEST: Micros = Micros::from_secs(24 * 60 * 60);

/// Compiles a scenario and its edits.
///
/// # Errors
/// Returns all errors, each with its position.
pub fn compile(
    scenario: &Scenario,
    edits: &[String],
    registry: &Registry,
) -> Result<Compiled, Vec<ScenarioError>> {
    let system = registry.find(&scenario.system);
    let renamed = system.and_then(|system| chosen_lock::with_chosen_lock(scenario, system));
    let mut builder =
        Builder { errors: Vec::new(), scenario: renamed.as_ref().unwrap_or(scenario) };
    match builder.build(edits, registry) {
        Some(compiled) if builder.errors.is_empty() => Ok(compiled),
        _ => Err(builder.errors),
    }
}

/// The node ids in lane order, before any edit. Links refer to nodes by index in this list.
pub fn node_ids(scenario: &Scenario, registry: &Registry) -> Vec<String> {
    let Some(system) = registry.find(&scenario.system) else { return Vec::new() };
    let mut settings = defaults(system, scenario);
    let _ = settings.set_all(&scenario.settings);
    let (names, _) = Builder { errors: Vec::new(), scenario }.names(system, &settings);
    names.nodes.into_iter().map(|node| node.id).collect()
}

impl Builder<'_> {
    fn time_limit(&mut self) -> Micros {
        let until = self.span(&["until"], &self.scenario.until).unwrap_or(LONGEST);
        if until > LONGEST || until == Micros::ZERO {
            self.wrong(
                &["until"],
                0,
                format!("found `{}`, expected a time from 1us to 24h", self.scenario.until),
            );
        }
        until
    }

    fn build(&mut self, edits: &[String], registry: &Registry) -> Option<Compiled> {
        let Some(system) = registry.find(&self.scenario.system) else {
            let known = list(registry.iter().map(|s| s.name()));
            let message = format!("no system `{}`; the systems are {known}", self.scenario.system);
            self.wrong(&["system"], 0, message);
            return None;
        };
        let mut settings = defaults(system, self.scenario);
        for (key, error) in settings.set_all(&self.scenario.settings) {
            self.wrong(&["settings", &key], 0, self.explain(&key, &error));
        }
        for (key, text) in &self.scenario.settings {
            if let Some(message) = self.unfit(&settings, key, text) {
                self.wrong(&["settings", key], 0, message);
            }
        }
        let until = self.time_limit();
        let (mut names, mut vocabulary) = self.names(system, &settings);
        let initial = self.cells(&mut names, &mut vocabulary);
        let programs = self.programs(&mut names, &mut vocabulary, system);
        let conditions = self.conditions(&vocabulary);
        let texts = edits;
        let edits = self.edits(texts, &names, &|order| system.cannot(&settings, order));
        let settings_then = self.set_from_start(&edits, texts, &mut settings);
        if self.errors.is_empty() {
            self.check_calls(&programs, &vocabulary, &|op| system.cannot_run(&settings, op));
        }
        self.same_nodes(system, &settings, &names);
        if !self.errors.is_empty() {
            return None;
        }
        choose_wording(&mut names, system, (&settings, &settings_then), &edits);
        let mut token_order = system.token_order(&settings);
        if names.single_tries.iter().any(Option::is_some) {
            (names.wording.token, token_order) = (CHOSEN, TokenOrder::Unordered);
        }
        let settings = Rc::new(settings);
        let mut setup = setup(system, &initial, conditions, &vocabulary, &programs);
        setup.renews |= system.renews_itself(&settings)
            || settings_then.iter().any(|later| system.renews_itself(&later.2));
        names.jobs = vocabulary.jobs.clone();
        let (procs, actors) =
            self.procs(system, &settings, &names, &vocabulary, &programs, &initial);
        let mut plan = Plan {
            latency: vec![settings.duration("link.delay"); procs.len() * procs.len()],
            procs,
            jitter: settings.duration("link.jitter"),
            seed: self.scenario.seed,
            settings: settings.clone(),
            timers_first: settings.choice("resume.order") == "timers-first",
            faults: Vec::new(),
            stops: Vec::new(),
            message_faults: Vec::new(),
            edits: Vec::new(),
            until: until.plus(settings.duration("run.overtime")).min(LONGEST),
        };
        place_edits(&mut plan, &names, &edits, settings_then);
        Some(Compiled {
            scenario: Rc::new(self.scenario.clone()),
            edits,
            plan: Rc::new(plan),
            actors: Rc::new(actors),
            names: Rc::new(names),
            setup,
            labeller: system.labeller(),
            mechanism: system.mechanism(&settings),
            token_order,
            settings,
            calm: Default::default(),
        })
    }
}
