//! Runs a compiled scenario many times, without compiling it again and without keeping events.

use std::rc::Rc;

use super::compiled::Compiled;
use super::conditions::measure;
use super::edits::place_edits;
use crate::judge::{CalmRun, Judge, Judgement, Testimony};
use crate::run::edit::{Edit, EditNumber};
use crate::sim::{
    Event, EventId, Fault, LineError, MessageInfo, Micros, Plan, Record, Scanner, Sink, What, World,
};
use crate::systems::{Body, Locks, Vocabulary};

impl Compiled {
    /// Changes the seed, and times of faults, each named by its edit's index. The run is then that
    /// of a new compilation. `scenario` keeps its seed.
    pub fn retime(&mut self, seed: u64, times: impl Iterator<Item = (usize, EditNumber, Micros)>) {
        for (index, number, time) in times {
            self.edits[index] = self.edits[index].with(number, time);
        }
        self.calm.take();
        let plan = Rc::make_mut(&mut self.plan);
        let settings = plan.faults.extract_if(.., |(_, fault, _)| matches!(fault, Fault::Set(_)));
        let mut settings: Vec<_> = settings.collect();
        plan.seed = seed;
        plan.edits.clear();
        plan.faults.clear();
        plan.stops.clear();
        plan.message_faults.clear();
        place_edits(plan, &self.names, &self.edits, Vec::new());
        plan.faults.append(&mut settings);
    }

    /// Simulates and judges the run. Also tells whether all programs ended within the limits.
    pub fn judge(&self) -> (Judgement, bool) {
        let mut world = self.world();
        let mut sink = Judging { judge: Judge::new(self.setup.clone()), next: 0, hit_limit: false };
        world.run(&mut sink);
        let has_ended = !sink.hit_limit && (world.is_dry() || world.unfinished().is_empty());
        (self.finish(sink.judge, &world), has_ended)
    }

    /// Adds the last of these edits, which the plan does not have yet. They must be valid faults.
    pub fn extend(&self, plan: &mut Plan<Locks>, edits: &[Edit]) {
        place_edits(plan, &self.names, edits, Vec::new());
    }

    /// Closes the judgement of a world that has run to its end.
    pub fn finish(&self, judge: Judge, world: &World<Locks>) -> Judgement {
        let mut judgement = judge.finish(world.now(), &self.ahead(world));
        if !judgement.suspects.is_empty() {
            judgement.compare_with(self.calm.get_or_init(|| self.calm_run()));
        }
        judgement
    }

    /// Runs the scenario with its changes of settings, and without its faults.
    fn calm_run(&self) -> CalmRun {
        let mut plan =
            Plan { stops: Vec::new(), message_faults: Vec::new(), ..(*self.plan).clone() };
        plan.faults.retain(|(_, fault, _)| matches!(fault, Fault::Set(_)));
        let mut world =
            World::new(Rc::new(plan), self.actors.to_vec()).with_budget(self.scenario.typed);
        let mut record = Record::default();
        world.run(&mut record);
        Judge::after(&record.events, &self.setup)
            .finish(world.now(), &self.ahead(&world))
            .calm_run()
    }

    /// Parses a count or a sum over rows. Returns its place among the judge's values.
    pub fn add_measure(&mut self, s: &mut Scanner<'_>) -> Result<usize, LineError> {
        let known = Vocabulary { stored: self.settings.stored().clone(), ..Vocabulary::default() };
        self.setup.measures.push(measure(s, &known)?);
        Ok(self.setup.cells.len() + self.setup.measures.len())
    }
}

struct Judging {
    judge: Judge,
    next: u32,
    hit_limit: bool,
}

impl Sink<Locks> for Judging {
    fn event(&mut self, event: Event<Testimony>) {
        self.hit_limit = matches!(event.what, What::Limit(_));
        self.judge.hear(EventId(self.next), &event);
        self.next += 1;
    }

    fn message(&mut self, _: MessageInfo<Body>) {}
}
