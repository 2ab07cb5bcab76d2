//! Finds a client's retry delays, if they vary through jitter or backoff.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId, Table, sort_by_key};

use super::model::Stretch;

/// The retry delays of each client whose delays vary, in time order.
pub(super) fn retry_delays(run: &Run) -> Vec<Stretch> {
    let mut all: Table<ProcId, Vec<Stretch>> = Table::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let (id, node, to) = (EventId(index as u32), event.node, event.at);
        let note = event.note();
        let again = matches!(note, Some(Testimony::Ask { ask: Ask::Acquire, first: false, .. }));
        let cause = event.causes.iter().next().filter(|_| again);
        let Some(from) = cause.map(|cause| run.record.event(cause).at) else { continue };
        let rest = Stretch { node, event: id, from, to, ended: Some(id) };
        all.entry(node).or_default().push(rest);
    }
    let mut found = Vec::new();
    for (_, retry_delays) in all {
        if retry_delays.windows(2).any(|pair| delay_length(&pair[0]) != delay_length(&pair[1])) {
            found.extend(retry_delays.into_iter().filter(|rest| rest.from < rest.to));
        }
    }
    sort_by_key(&mut found, |rest| (rest.to, rest.event));
    found
}

/// The length of a delay, rounded to whole milliseconds for display.
pub(crate) fn delay_length(rest: &Stretch) -> Micros {
    Micros((rest.to.since(rest.from).0 + 500) / 1_000 * 1_000)
}

/// The shortest and longest delay that end between two times, if they differ.
pub(super) fn delay_range(
    retry_delays: &[Stretch],
    from: Micros,
    to: Micros,
) -> Option<(Micros, Micros)> {
    let inside =
        retry_delays.iter().filter(|rest| from < rest.to && rest.to < to).map(delay_length);
    let (least, most) = (inside.clone().min()?, inside.max()?);
    (least < most).then_some((least, most))
}
