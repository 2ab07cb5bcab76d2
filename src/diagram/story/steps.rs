//! The rows of the story's picture as steps in time.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, Micros, What, sort_by_key};

use super::plot::model::{Bearing, Content, Row};
use super::plot::{Plot, plot};

/// Clients that are stuck repeat their calls for minutes, and one step must not skip all that time.
const FOLDED_STEP: Micros = Micros::from_secs(10);

/// For each row, the event that it is about and the event that completes it, sorted by the latter.
/// A fold is one row for every few seconds.
pub fn story_steps(run: &Run) -> Vec<(EventId, EventId)> {
    let plot = plot(run, &[], run.end, false);
    let mut steps = Vec::new();
    let period = |row: &Row| row.when.at.0 / FOLDED_STEP.0;
    for rows in plot.rows.chunk_by(|a, b| a.folds_with(b) && period(a) == period(b)) {
        let (first, end) = (&rows[0], completion(&plot, &rows[rows.len() - 1]));
        let about = match &first.content {
            Content::Note(note) if plot.notes[*note].bearing == Bearing::Explains => continue,
            Content::Call(call) => run.record.sending(plot.pairs.first_twin(call.messages[0])),
            _ => first.when.event,
        };
        steps.push((about.min(end), end));
    }
    sort_by_key(&mut steps, |step| step.1);
    steps.dedup();
    steps
}

/// The event by which all that a row shows has happened.
pub(super) fn completion(plot: &Plot, row: &Row) -> EventId {
    let record = &plot.run.record;
    // A key expires without an event, so a step can only go to the next one.
    let next = record.events.partition_point(|event| event.at < row.ends.at);
    let mut end = row.ends.event.max(EventId(next.min(record.events.len() - 1) as u32));
    for id in row.call().into_iter().flat_map(|call| call.messages.iter().chain(&call.replies)) {
        let message = record.message(*id);
        let arrival = message.delivered.filter(|_| plot.arrives_at_once(*id));
        let loss = message.lost.filter(|_| plot.lost_at_once.contains(id));
        end = end.max(arrival.or(loss).unwrap_or(message.sent));
    }
    end = plot.notes_of(row).map(|note| note.event).fold(end, EventId::max);
    // A partition has an event for each link, and no picture should show only some of them.
    let changes_link =
        |event: &Event<Testimony>| matches!(event.what, What::Cut(_) | What::Heal(_));
    if changes_link(record.event(end)) {
        let instant =
            record.events[end.0 as usize..].iter().take_while(|event| event.at == plot.time(end));
        let last = instant.enumerate().filter(|(_, event)| changes_link(event)).last();
        return EventId(end.0 + last.map_or(0, |(index, _)| index as u32));
    }
    // A server reports what a request does, such as the end of a lease, after its arrival.
    let node = record.event(end).node;
    let reports = record.events[end.0 as usize + 1..].iter().take_while(|event| {
        (event.node, event.at) == (node, plot.time(end)) && matches!(event.what, What::Note(_))
    });
    let asks_a_server = row.call().is_some() && !plot.is_client(node);
    if asks_a_server { EventId(end.0 + reports.count() as u32) } else { end }
}
