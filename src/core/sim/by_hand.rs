//! Manual control of a world, for conformance tests. The caller advances time and injects faults as
//! a transcript requires.

use super::actor::{Domain, ProcId};
use super::plan::Fault;
use super::record::Sink;
use super::time::Micros;
use super::world::World;

impl<D: Domain> World<D> {
    /// Handles everything due up to `at`, then advances the time to `at`.
    pub fn run_until(&mut self, at: Micros, sink: &mut dyn Sink<D>) {
        while !self.core.over && self.next_due().is_some_and(|due| due.at <= at) {
            self.step(sink);
        }
        self.core.now = self.core.now.max(at.min(self.core.plan.until));
    }

    /// Injects a fault now. Returns false if the fault does not apply. A cut lasts until it is
    /// healed. A cut with a duration must be planned before the run.
    pub fn strike(&mut self, fault: &Fault<D>, sink: &mut dyn Sink<D>) -> bool {
        !matches!(fault, Fault::Cut(_, Some(_))) && self.fault(fault, 0, 0, sink)
    }

    /// Resumes a stopped process now.
    pub fn let_go(&mut self, p: ProcId, sink: &mut dyn Sink<D>) {
        let now = self.core.now;
        for place in &mut self.core.procs[usize::from(p.0)].halts {
            *place = place.map(|until| until.min(now));
        }
        self.halts_over(p, sink);
    }
}
