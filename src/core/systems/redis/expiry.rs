//! Active expiry: the cycles in which a Redis master deletes expired keys.

use super::server::{Server, alarm};
use super::testimony::gone_at;
use crate::sim::{ClockKind, Cx, Micros};
use crate::systems::Locks;

impl Server {
    /// Sets a timer for the earliest key expiry. Redis checks ten times a second. Earlier cycles
    /// would find nothing, so they are not simulated.
    pub(super) fn plan_sweep(&mut self, cx: &mut Cx<'_, Locks>) {
        let sweeps = self.config.active_expire && self.is_master() && self.paused.is_none();
        let end = self.keys.earliest_end().filter(|_| sweeps);
        if self.alarms.sweep.map(|planned| planned.0) == end {
            return;
        }
        if let Some((_, timer)) = self.alarms.sweep.take() {
            cx.cancel(timer);
        }
        self.alarms.sweep =
            end.map(|end| (end, cx.timer(ClockKind::Wall, gone_at(end), alarm::END)));
    }

    /// A key has expired. Schedules the next of the ten expiry cycles a second.
    pub(super) fn plan_expiry_cycle(&mut self, cx: &mut Cx<'_, Locks>) {
        const ROUND: u64 = 100_000;
        let Some((end, _)) = self.alarms.sweep else { return };
        let now = cx.clock(ClockKind::Mono);
        let passed = self.alarms.began.until(now).0;
        let next = self.alarms.began.plus(Micros(passed.div_ceil(ROUND) * ROUND));
        self.alarms.sweep = Some((end, cx.timer(ClockKind::Mono, next, alarm::SWEEP)));
    }

    /// Runs an active expiry cycle.
    pub(super) fn run_expiry_cycle(&mut self, cx: &mut Cx<'_, Locks>) {
        self.alarms.sweep = None;
        let mut engine = self.engine(Server::now(cx));
        engine.sweep();
        let changes = engine.changes;
        self.changed(cx, &changes);
        self.plan_sweep(cx);
    }
}
