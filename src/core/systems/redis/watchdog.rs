//! The watchdog of the client for a single Redis: renews held locks beside the program.

use super::client::RedisClient;
use super::pending_call::{CallPurpose, PendingCall};
use crate::judge::{Ask, LockId, Testimony};
use crate::sim::insides::{LibraryTimer, Timer};
use crate::sim::{Clocks, Micros, Outcome};
use crate::systems::{ClientCx, Fact};

impl RedisClient {
    fn watchdog_period(&self) -> Option<Micros> {
        self.options.ttl.filter(|_| self.options.has_watchdog).map(|ttl| Micros(ttl.0.div_ceil(3)))
    }

    pub(super) fn start_watchdog(&mut self, cx: &mut ClientCx, open: PendingCall) {
        let Some(period) = self.watchdog_period() else { return };
        let watches = |other: &PendingCall| {
            other.step.is_watchdog() && (other.lock, other.value) == (open.lock, open.value)
        };
        if self.hold(open.lock, open.value).is_some() && !self.open.any(watches) {
            let rest = PendingCall { step: CallPurpose::WatchdogRest, ..open };
            self.open.set_timer(cx, Some(period), rest);
        }
    }

    pub(super) fn stop_watchdog(&mut self, cx: &mut ClientCx, lock: LockId) {
        self.open
            .take_where(cx, |open| open.step == CallPurpose::WatchdogRest && open.lock == lock);
    }

    pub(super) fn watchdog_renews(&mut self, cx: &mut ClientCx, open: PendingCall) {
        let PendingCall { task, lock, value, .. } = open;
        if self.watchdog_period().is_some() && self.hold(lock, value).is_some() {
            let open = PendingCall {
                step: CallPurpose::WatchdogExtend,
                value,
                ..self.blank(cx, task, lock)
            };
            self.send(cx, open.extend(&self.options), open);
        }
    }

    /// A refusal ends the watchdog, but not the belief: nothing tells the program.
    pub(super) fn watchdog_answered(
        &mut self,
        cx: &mut ClientCx,
        open: PendingCall,
        outcome: Outcome,
    ) {
        cx.note(Testimony::Answer(open.lock, Ask::Renew, outcome));
        if outcome == Outcome::Ok {
            self.move_deadline(cx, open);
        }
        // The task may have acquired the lock again while the refusal was on its way.
        let is_newer = |hold: &PendingCall| hold.lock == open.lock && hold.sent > open.sent;
        if outcome != Outcome::Refused || self.holds.iter().any(is_newer) {
            self.start_watchdog(cx, open);
        }
    }

    /// The countdown to the watchdog's next renewal. It stands at zero while a renewal is under
    /// way.
    pub(super) fn watchdog_timer(&self, now: Micros, clocks: &Clocks) -> Option<LibraryTimer> {
        let span = self.watchdog_period()?;
        let (until, due) = match self.open.deadline(|open| open.step == CallPurpose::WatchdogRest) {
            Some(next) => (clocks.mono.when(now, next), "watchdog is overdue"),
            None if self.open.any(|open| open.step.is_watchdog()) => {
                (Some(now), "watchdog is renewing")
            }
            None => return None,
        };
        Some(LibraryTimer {
            running: "watchdog renews in".into(),
            due,
            timer: Timer { until, span },
        })
    }

    pub(super) fn watchdog_fact(&self) -> Option<Fact> {
        let period = self.watchdog_period()?;
        self.open.any(|open| open.step.is_watchdog()).then_some(Fact::Watchdog { period })
    }
}
