//! Decides which events are worth a line of the log.

use lockscope_core::judge::{Ask, SectionEnd, Testimony};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{EventId, Outcome, What};

use crate::narrator::Narrator;

/// Whether an event gets a log line. Events implied by nearby lines do not.
pub(crate) fn is_logged(run: &Run, id: EventId) -> bool {
    let event = run.record.event(id);
    if event::weight(event) > event::Weight::Detail {
        return true;
    }
    let unknown = match event.note() {
        // The client's program continues without the lock.
        Some(Testimony::Answer(_, Ask::Acquire, outcome)) => *outcome != Outcome::Ok,
        // No single voting server refuses a release. Only the client's count shows the failure.
        Some(Testimony::Answer(_, Ask::Release, Outcome::Refused)) => {
            run.names().deployment.is_independent()
        }
        Some(Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome, _)) => {
            outcome.unknown()
        }
        Some(Testimony::Close(_, why, _)) => *why == SectionEnd::Aborted,
        Some(Testimony::Line(..)) => !Narrator::of(run).expired_waiters(id).is_empty(),
        // This line explains why the program has no further lines.
        None => matches!(event.what, What::End(_)),
        _ => false,
    };
    unknown || !Narrator::of(run).found_at(id).is_empty()
}
