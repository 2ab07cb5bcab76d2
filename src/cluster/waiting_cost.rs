//! What the waiting of many clients costs their lock service.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use lockscope_narrate as narrate;
use lockscope_narrate::account::Moment;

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
