//! Decides which idle stretches of time to fold, and which exchanges a fold hides.

use lockscope_core::judge::{SessionState, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, Micros, MsgId, Set, What, sort};

use super::exchanges::{Exchange, Routine};
use super::model::Stretch;
use super::retries::delay_range;

/// The minimum idle time for a stretch to be folded.
const IDLE: Micros = Micros::from_millis(2_500);

/// A folded idle stretch, with counts of the exchanges that it hides.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Fold {
    pub from: Micros,
    pub to: Micros,
    pub event: EventId,
    pub refused: u32,
    pub renewed: u32,
    pub beats: u32,
    /// The shortest and longest retry delay in the fold, if they differ.
    pub retry_delays: Option<(Micros, Micros)>,
}

/// One fold for each idle stretch between two drawn moments.
pub(super) fn folds(
    run: &Run,
    moments: &[Micros],
    exchanges: &[Exchange],
    beats: &Set<MsgId>,
    retry_delays: &[Stretch],
) -> Vec<Fold> {
    let mut folds = Vec::new();
    let events = &run.record.events;
    for &[from, to] in moments.array_windows().filter(|[from, to]| to.since(*from) >= IDLE) {
        let first = events.partition_point(|e| e.at <= from).min(events.len().saturating_sub(1));
        let start = exchanges.partition_point(|e| e.from <= from);
        let inside = || exchanges[start..].iter().take_while(|e| e.from < to);
        let beat = |id: &&MsgId| {
            let info = run.record.message(**id);
            let at = run.record.event(info.sent).at;
            run.names().deployment.beats().contains(&info.body.name) && from < at && at < to
        };
        let beats = beats.iter().filter(beat).count() as u32;
        let count = |what| inside().filter(|e| e.routine == what).count() as u32;
        folds.push(Fold {
            from,
            to,
            event: EventId(first as u32),
            refused: count(Routine::Refused),
            renewed: count(Routine::Renewed),
            beats,
            retry_delays: delay_range(retry_delays, from, to),
        });
    }
    folds
}

/// Whether an event has a mark of its own.
pub(super) fn is_drawn(event: &Event<Testimony>) -> bool {
    match event.note() {
        Some(
            Testimony::Answer(..)
            | Testimony::Begin(_)
            | Testimony::Job { .. }
            | Testimony::Close(..)
            | Testimony::Check(..)
            | Testimony::Learn(_)
            | Testimony::Told(..)
            | Testimony::Refuse(..)
            | Testimony::Extend(..)
            | Testimony::Expires(..)
            | Testimony::Moves(..)
            | Testimony::Session(SessionState::Begun)
            | Testimony::Serve(..),
        ) => false,
        Some(_) => true,
        None => !matches!(
            event.what,
            What::Start
                | What::Work(_)
                | What::Sleep(_)
                | What::Handle(_)
                | What::End(_)
                | What::Outside(_)
                | What::Wake
        ),
    }
}

impl Exchange {
    /// The send and arrival times of the exchange's messages.
    fn moments<'r>(&'r self, run: &'r Run) -> impl Iterator<Item = Micros> + 'r {
        self.messages.iter().flat_map(move |id| {
            let info = run.record.message(*id);
            let both = [Some(info.sent), info.delivered];
            both.into_iter().flatten().map(move |event| run.record.event(event).at)
        })
    }

    /// Whether the stretch between two drawn moments is idle and contains the whole exchange.
    fn lies_within(&self, (from, to): (Micros, Micros)) -> bool {
        from < self.from && self.to < to && to.since(from) >= IDLE
    }
}

/// Keeps only the exchanges that lie entirely within an idle stretch. Adds the times of the others
/// to `moments`, sorted.
///
/// Drawing an exchange shortens the neighbouring stretches, which may force the next exchange to be
/// drawn too. A forward and a backward pass follow each such chain to its end.
pub(super) fn keep_foldable(run: &Run, exchanges: &mut Vec<Exchange>, moments: &mut Vec<Micros>) {
    loop {
        let before = exchanges.len();
        for pass in [from_front, from_back] {
            sort(moments);
            moments.dedup();
            let mut drawn = Vec::new();
            pass(run, exchanges, moments, &mut drawn);
            moments.append(&mut drawn);
        }
        if exchanges.len() == before {
            return;
        }
    }
}

/// The known moments on either side of `at`.
fn around(known: &[Micros], at: Micros) -> (Micros, Micros) {
    let next = known.partition_point(|m| *m < at);
    let before = next.checked_sub(1).and_then(|i| known.get(i)).copied();
    // Nothing lies strictly between a moment and itself.
    (before.unwrap_or(at), known.get(next).copied().unwrap_or(at))
}

fn from_front(run: &Run, exchanges: &mut Vec<Exchange>, known: &[Micros], drawn: &mut Vec<Micros>) {
    // Moments drawn in this pass: the last one before the current exchange, and those still ahead.
    let (mut passed, mut ahead) = (Micros::ZERO, Vec::new());
    exchanges.retain(|exchange| {
        ahead.retain(|at: &Micros| {
            let behind = *at < exchange.from;
            if behind {
                passed = passed.max(*at);
            }
            !behind
        });
        let (from, to) = around(known, exchange.from);
        let to = ahead.iter().copied().fold(to, Micros::min);
        let folded = exchange.lies_within((from.max(passed), to));
        if !folded {
            let start = drawn.len();
            drawn.extend(exchange.moments(run));
            ahead.extend_from_slice(&drawn[start..]);
        }
        folded
    });
}

fn from_back(run: &Run, exchanges: &mut Vec<Exchange>, known: &[Micros], drawn: &mut Vec<Micros>) {
    // Every moment drawn in this pass is later than the start of the remaining exchanges.
    let mut least = Micros(u64::MAX);
    exchanges.reverse();
    exchanges.retain(|exchange| {
        let (from, to) = around(known, exchange.from);
        let folded = exchange.lies_within((from, to.min(least)));
        if !folded {
            drawn.extend(exchange.moments(run));
            least = exchange.moments(run).fold(least, Micros::min);
        }
        folded
    });
    exchanges.reverse();
}
