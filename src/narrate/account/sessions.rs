//! What a client's lost connection or ended session means for its locks.

use lockscope_core::judge::{BeliefEnd, SessionState, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;

/// Whether a client stops relying on its lock at this event only because it is disconnected. Its
/// session, and so its lock, may well survive.
///
/// Source: Curator's Tech Note 12, which calls this state `SUSPENDED`, and an ended session `LOST`.
pub fn is_suspension(run: &Run, id: EventId) -> bool {
    let doubt = run.record.event(id);
    if !matches!(doubt.note(), Some(Testimony::Doubt(_, BeliefEnd::Notice))) {
        return false;
    }
    let earlier = run.record.events[..id.0 as usize].iter().rev();
    let mut same_step =
        earlier.take_while(|event| (event.node, event.at) == (doubt.node, doubt.at));
    let reported = same_step.find_map(|event| match event.note()? {
        Testimony::Session(state) => Some(*state),
        _ => None,
    });
    reported == Some(SessionState::Unsure)
}
