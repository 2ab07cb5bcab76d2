//! Runs a compiled scenario many times, without compiling it again and without keeping events.

use std::rc::Rc;

use super::compiled::Compiled;
use super::conditions::measure;
use super::edits::place_edits;
use crate::judge::{Judge, Judgement, Testimony};
use crate::run::edit::{Edit, EditNumber};
use crate::sim::{
    Event, EventId, Fault, LineError, MessageInfo, Micros, Plan, Scanner, Sink, What, World,
};
use crate::systems::{Body, Locks, Vocabulary};

impl Compiled {
    /// Changes the seed, and times of faults, each named by its edit's index. The run is then that
    /// of a new compilation. `scenario` keeps its seed.
    pub fn retime(&mut self, seed: u64, times: impl Iterator<Item = (usize, EditNumber, Micros)>) {
        for (index, number, time) in times {
            self.edits[index] = self.edits[index].with(number, time);
        }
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
}

impl Compiled {
    /// Adds the last of these edits, which the plan does not have yet. They must be valid faults.
    pub fn extend(&self, plan: &mut Plan<Locks>, edits: &[Edit]) {
        place_edits(plan, &self.names, edits, Vec::new());
    }

    /// Closes the judgement of a world that has run to its end.
    pub fn finish(&self, judge: Judge, world: &World<Locks>) -> Judgement {
        judge.finish(world.now(), &self.ahead(world))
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
