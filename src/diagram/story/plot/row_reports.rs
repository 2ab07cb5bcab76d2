//! Finds the reads of table rows that return nothing new, so that a client's polls can be folded.

use lockscope_core::judge::{EventMeaning, OwnEvent, Testimony};
use lockscope_core::sim::{Event, EventId, ProcId, Set};

/// The kinds of event in which a client only reads a row.
const READS: [EventMeaning; 2] = [EventMeaning::Select, EventMeaning::ReadColumn];

pub(super) struct RowReports {
    /// The reads that return the same as their client's last read of that kind.
    pub repeated: Set<EventId>,
    /// Each client's first read of each kind. With nothing to compare it to, it is not a change.
    first: Set<EventId>,
}

impl RowReports {
    pub fn of(events: &[Event<Testimony>]) -> RowReports {
        let mut reports = RowReports { repeated: Set::new(), first: Set::new() };
        let mut latest = Vec::<(ProcId, &OwnEvent)>::new();
        for (id, event) in (0..).map(EventId).zip(events) {
            let Some(Testimony::Own(read)) = event.note() else { continue };
            if !READS.contains(&read.spec.meaning) {
                continue;
            }
            let client = read.client.unwrap_or(event.node);
            let mut earlier = latest.iter_mut();
            match earlier
                .find(|(other, last)| *other == client && last.spec.meaning == read.spec.meaning)
            {
                Some((_, last)) if says_the_same(last, read) => _ = reports.repeated.insert(id),
                Some((_, last)) => *last = read,
                None => {
                    reports.first.insert(id);
                    latest.push((client, read));
                }
            }
        }
        reports
    }

    /// Whether an event is a read that shows no change: a client's first, or the same as its last.
    pub fn is_no_news(&self, id: EventId) -> bool {
        self.first.contains(&id) || self.repeated.contains(&id)
    }
}

fn says_the_same(one: &OwnEvent, other: &OwnEvent) -> bool {
    one.value == other.value && one.text == other.text && one.detail == other.detail
}
