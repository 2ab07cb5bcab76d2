//! What the waiting of many clients costs their lock service.

use lockscope_core::judge::{Ask, LockId, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate as narrate;
use lockscope_narrate::account::{Moment, past_holds};

const SHORTEST_AXIS: Micros = Micros::from_secs(15);
/// The number of bars in the chart of refusals.
const INTERVALS: u64 = 240;

/// Chart data: many clients' refused requests over time, and the periods in which a lock was held.
#[derive(Debug)]
pub struct Load {
    /// The length of the time axis.
    pub span: Micros,
    /// The number of refusals in each of the equal intervals of the axis.
    pub refusals: Vec<u32>,
    /// The lock, the start and the end of each grant.
    pub holds: Vec<(LockId, Micros, Micros)>,
}

/// The events that count. A crowd's run has too many others to search them in every frame.
#[derive(Default)]
pub(crate) struct WaitingCost {
    grants: Vec<EventId>,
    notifications: Vec<EventId>,
    refusals: Vec<EventId>,
}

impl WaitingCost {
    pub fn of(run: &Run) -> WaitingCost {
        let mut cost = WaitingCost::default();
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            match event.note() {
                Some(Testimony::Grant { .. }) => cost.grants.push(id),
                Some(Testimony::Wake(..)) => cost.notifications.push(id),
                Some(Testimony::Refuse(_, _, Ask::Acquire, _)) => cost.refusals.push(id),
                _ => {}
            }
        }
        cost
    }

    /// `49 notifications so far`, or nothing.
    pub fn words(&self, moment: Moment) -> String {
        self.count(moment).map(|count| count + " so far").unwrap_or_default()
    }

    /// `It took 190 refused requests to make 20 grants.`
    pub fn summary(&self, moment: Moment) -> Option<String> {
        let grants = narrate::tally(seen(&self.grants, moment), "grant");
        Some(format!("It took {} to make {grants}.", self.count(moment)?))
    }

    /// The chart data up to a moment. `None` if the run has no refusals, or if its clients wait for
    /// notifications.
    pub fn load(&self, run: &Run, moment: Moment) -> Option<Load> {
        if self.refusals.is_empty() || !self.notifications.is_empty() {
            return None;
        }
        // The axis grows in few, large steps, so that two runs side by side usually share it.
        let mut span = SHORTEST_AXIS;
        while span <= moment.at {
            span = Micros(4 * span.0);
        }
        let mut refusals = vec![0; INTERVALS as usize];
        for id in &self.refusals[..seen(&self.refusals, moment) as usize] {
            refusals[(run.record.event(*id).at.0 * INTERVALS / span.0) as usize] += 1;
        }
        let holds = past_holds(run, moment.at);
        Some(Load { span, refusals, holds })
    }

    /// The notifications up to a moment, or else the refusals.
    fn count(&self, moment: Moment) -> Option<String> {
        match (seen(&self.notifications, moment), seen(&self.refusals, moment)) {
            (0, 0) => None,
            (0, refused) => Some(narrate::tally(refused, "refused request")),
            (woken, _) => Some(narrate::tally(woken, "notification")),
        }
    }
}

fn seen(events: &[EventId], moment: Moment) -> u32 {
    events.partition_point(|id| moment.has_seen(*id)) as u32
}
