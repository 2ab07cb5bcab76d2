//! What a client's lost connection or ended session means for its locks.

use lockscope_core::judge::{BeliefEnd, LockId, SessionState, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, ProcId, What};

use super::replay::Account;

impl<'r> Account<'r> {
    /// Whether a client has left this entry behind, in a restart or with an earlier session.
    pub fn is_old_entry(&self, lock: LockId, number: i64) -> bool {
        self.queues.get(&lock).is_some_and(|queue| queue.old.contains(&number))
    }

    /// Whether a client's first entry in a queue is an old one.
    pub(super) fn is_first_entry_old(&self, lock: LockId, client: ProcId) -> bool {
        let mut seats = self.queues.get(&lock).into_iter().flat_map(|queue| queue.seats);
        seats
            .find(|seat| seat.client == client)
            .is_some_and(|seat| self.is_old_entry(lock, seat.number))
    }

    /// Keeps each lock's queue, and marks a client's entries as old when it restarts or begins a
    /// session.
    pub(super) fn follow_queues(&mut self, event: &'r Event<Testimony>) {
        match (&event.what, event.note()) {
            (_, Some(Testimony::Line(lock, seats))) => {
                let queue = self.queues.entry(*lock).or_default();
                queue.seats = seats;
                // The numbers start again once an empty parent znode is deleted.
                queue.old.retain(|number| seats.iter().any(|seat| seat.number == *number));
            }
            (What::Restart, _) | (_, Some(Testimony::Session(SessionState::Begun))) => {
                for queue in self.queues.values_mut() {
                    let left = queue.seats.iter().filter(|seat| seat.client == event.node);
                    queue.old.extend(left.map(|seat| seat.number));
                }
            }
            _ => {}
        }
    }
}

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
