//! Chooses which of a node's three clocks the picture shows.

use lockscope_core::run::event;
use lockscope_core::sim::{Clock, ClockKind, Micros, ProcId, Ratio};
use lockscope_narrate as narrate;

use super::model::Condition;
use super::reading::Reading;

impl Reading<'_> {
    /// Shows the clock that is wrong, unless the node measures its deadlines with a right one.
    pub(super) fn read_clock(&self, node: ProcId, condition: &mut Condition) {
        // A jump can end a lease in the same step. The picture then still has the world before both.
        let jump = self
            .past()
            .next()
            .filter(|(_, event)| event.node == node && event::kind(event) == "clock");
        let after_jump = jump.map(|(id, _)| self.run.world_at(id));
        let world = after_jump.as_ref().unwrap_or(self.world);
        let (clocks, now) = (world.clocks(node), world.now());
        let is_wrong =
            |kind| clocks.get(kind).is_stopped() || clocks.get(kind).read(now).0 != now.0 as i64;
        let wrong = [ClockKind::Wall, ClockKind::Mono].into_iter().find(|kind| is_wrong(*kind));
        let right =
            wrong.and_then(|_| self.clock_for_deadlines(node)).filter(|kind| !is_wrong(*kind));
        condition.clock = Some(*clocks.get(right.or(wrong).unwrap_or(ClockKind::Mono)));
        condition.clock_name =
            right.map(|kind| if kind == ClockKind::Boot { "boot-time" } else { "monotonic" });
        condition.notes.extend(error_of(clocks.get(ClockKind::Wall), now));
    }

    /// The clock that a setting names in place of the wall clock.
    fn clock_for_deadlines(&self, node: ProcId) -> Option<ClockKind> {
        let is_client = self.tiers.row(node) == Some(self.tiers.clients);
        let owner = if is_client { "client" } else { &self.run.compiled.scenario.system };
        match self.run.compiled.settings.text(&format!("{owner}.clock")).as_str() {
            "mono" => Some(ClockKind::Mono),
            "boot" => Some(ClockKind::Boot),
            _ => None,
        }
    }
}

/// `clock +10 s`, or `clock × 0.8`.
fn error_of(clock: &Clock, now: Micros) -> Option<String> {
    if clock.is_stopped() {
        return None;
    }
    let rate @ Ratio { num, den } = clock.rate();
    if num != den {
        return Some(format!("clock × {rate}"));
    }
    let ahead = clock.read(now).0.saturating_sub_unsigned(now.0);
    let sign = if ahead < 0 { '−' } else { '+' };
    (ahead != 0).then(|| {
        format!(
            "clock {sign}{}",
            narrate::span(Micros(ahead.unsigned_abs())).replace(' ', "\u{a0}")
        )
    })
}
