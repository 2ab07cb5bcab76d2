//! Chooses what the story's picture shows, and words it. A plot knows no pixels.

mod bars;
mod data;
mod draft;
mod faults;
mod locks;
pub(super) mod model;
mod queue;
pub(super) mod statuses;
mod told;

pub(super) use draft::Plot;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Table, sort, sort_by_key};
use lockscope_narrate::Ledger;
use model::Standing;

use crate::scene::bars::bars;
use crate::scene::spans::LaneSpans;

/// The plot of a run, with its notes in time order and its bars in drawing order.
pub(super) fn plot<'r>(run: &'r Run, told: &[EventId], crowd: bool) -> Plot<'r> {
    let mut plot = Plot {
        run,
        told: told.iter().copied().filter(|id| (id.0 as usize) < run.record.events.len()).collect(),
        crowd,
        ledger: Ledger::of(run),
        spans: LaneSpans::of(run, &bars(run)),
        notes: Vec::new(),
        arrows: vec![None; run.record.messages.len()],
        arrow_words: Table::new(),
        bars: Vec::new(),
        woken: Vec::new(),
        shared: Vec::new(),
    };
    plot.reads_and_writes();
    plot.results();
    plot.signs();
    plot.lock_requests();
    plot.renewals();
    plot.vote_counts();
    plot.client_bars();
    plot.queue();
    plot.faults();
    plot.told_events();
    sort_by_key(&mut plot.notes, |note| (note.at, note.event));
    sort_by_key(&mut plot.bars, |bar| (bar.standing != Standing::Queued, bar.from));
    sort(&mut plot.shared);
    plot
}
