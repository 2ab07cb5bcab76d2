//! What the waiting of many clients costs their lock service.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use lockscope_narrate as narrate;
use lockscope_narrate::account::Moment;

/// The events that count. A crowd's run has too many others to search them in every frame.
#[derive(Default)]
pub(crate) struct WaitingCost {
    notifications: Vec<EventId>,
    refusals: Vec<EventId>,
}

impl WaitingCost {
    pub fn of(run: &Run) -> WaitingCost {
        let mut cost = WaitingCost::default();
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            match event.note() {
                Some(Testimony::Wake(..)) => cost.notifications.push(id),
                Some(Testimony::Refuse(_, _, Ask::Acquire, _)) => cost.refusals.push(id),
                _ => {}
            }
        }
        cost
    }

    /// The notifications up to a moment, or else the refusals.
    pub fn words(&self, moment: Moment) -> String {
        let seen = |events: &[EventId]| events.partition_point(|id| moment.has_seen(*id)) as u32;
        match (seen(&self.notifications), seen(&self.refusals)) {
            (0, 0) => String::new(),
            (0, refused) => format!("{} so far", narrate::tally(refused, "refused request")),
            (woken, _) => format!("{} so far", narrate::tally(woken, "notification")),
        }
    }
}
