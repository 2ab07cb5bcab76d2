//! Finds the intervals shown on lanes: pauses, downtime, waits, network cuts and work without a
//! lock.

use lockscope_core::judge::{Ask, IntervalKind, Section, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, Micros, ProcId, Table, What};
use lockscope_narrate::account::{LockWait, lock_waits};

use super::model::{Bar, CutSpan, Stretch};

/// A client that gets a free lock within this time has not waited for it.
const PROMPT: Micros = Micros::from_secs(1);

/// The intervals on and between the lanes.
#[derive(Debug, Default)]
pub(crate) struct LaneSpans {
    pub waits: Vec<Stretch>,
    /// Sections that no lock covers.
    pub sections: Vec<Stretch>,
    pub pauses: Vec<Stretch>,
    pub downs: Vec<Stretch>,
    pub cuts: Vec<CutSpan>,
}

impl LaneSpans {
    pub(crate) fn of(run: &Run, bars: &[Bar]) -> LaneSpans {
        let mut spans = LaneSpans { waits: waits(run, bars), ..LaneSpans::default() };
        spans.collect(run);
        spans.collect_sections(run, bars);
        spans
    }

    /// Collects pauses, downtime and cuts.
    fn collect(&mut self, run: &Run) {
        let (mut paused, mut down) = (Table::<ProcId, usize>::new(), Table::new());
        let end = run.end;
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let node = event.node;
            let stretch = Stretch { node, event: id, from: event.at, to: end, ended: None };
            match &event.what {
                // A pause within a pause only makes it longer.
                What::Halt(..) if !paused.contains_key(&node) => {
                    paused.insert(node, self.pauses.len());
                    self.pauses.push(stretch);
                }
                What::Resume => close(&mut self.pauses, paused.remove(&node), event.at, id),
                What::Crash(_) => {
                    close(&mut self.pauses, paused.remove(&node), event.at, id);
                    down.insert(node, self.downs.len());
                    self.downs.push(stretch);
                }
                What::Restart => close(&mut self.downs, down.remove(&node), event.at, id),
                What::Cut(to) => self.cut(id, event, *to, end),
                What::Heal(to) => self.heal(id, event, *to),
                _ => {}
            }
        }
        // Drop pauses of zero length.
        self.pauses.retain(|p| p.from < p.to);
    }

    fn cut(&mut self, id: EventId, event: &Event<Testimony>, to: ProcId, end: Micros) {
        let (from, at) = (event.node, event.at);
        let back = |c: &&mut CutSpan| c.from == to && c.to == from && c.at == at && !c.both;
        match self.cuts.iter_mut().rev().take(64).find(back) {
            Some(other) => other.both = true,
            None => self.cuts.push(CutSpan {
                from,
                to,
                both: false,
                event: id,
                at,
                until: end,
                healed: None,
            }),
        }
    }

    fn heal(&mut self, id: EventId, event: &Event<Testimony>, to: ProcId) {
        let same = |c: &&mut CutSpan| {
            let (a, b) = (event.node, to);
            c.healed.is_none() && ((c.from, c.to) == (a, b) || c.both && (c.to, c.from) == (a, b))
        };
        for cut in self.cuts.iter_mut().filter(|c| same(c)) {
            cut.until = event.at;
            cut.healed = Some(id);
        }
    }

    /// Collects work without a lock: sections that begin while their client believes it holds none.
    fn collect_sections(&mut self, run: &Run, bars: &[Bar]) {
        let mut open: Table<Section, usize> = Table::new();
        for (index, event) in run.record.events.iter().enumerate() {
            let (id, node) = (EventId(index as u32), event.node);
            match event.note() {
                Some(Testimony::Begin(section)) => {
                    let covers = |b: &Bar| {
                        b.kind == IntervalKind::Belief
                            && b.client == node
                            && (b.from..=b.to).contains(&event.at)
                    };
                    if !bars.iter().any(covers) && !locks_first(&run.record.events[index..], node) {
                        open.insert(*section, self.sections.len());
                        let (from, to) = (event.at, run.end);
                        self.sections.push(Stretch { node, event: id, from, to, ended: None });
                    }
                }
                Some(Testimony::Close(section, ..)) => {
                    close(&mut self.sections, open.remove(section), event.at, id);
                }
                _ => {}
            }
            // The judge closes a finished task's section only when the whole process ends.
            if let What::End(task @ 1..) = event.what {
                let own = open.keys().find(|s| (s.client, usize::from(s.task)) == (node, task));
                let index = own.copied().and_then(|section| open.remove(&section));
                close(&mut self.sections, index, event.at, id);
            }
        }
        self.sections.retain(|s| s.from < s.to);
    }
}

/// The waits that take long, or during which another client holds a lock.
fn waits(run: &Run, bars: &[Bar]) -> Vec<Stretch> {
    let waits = lock_waits(run).into_iter().filter_map(|LockWait { client, began, ended }| {
        let from = run.record.event(began).at;
        let to = ended.map_or(run.end, |ended| run.record.event(ended).at);
        let blocks = |bar: &Bar| {
            bar.kind == IntervalKind::Truth
                && bar.client != client
                && bar.from < to
                && from < bar.to
        };
        (to.since(from) > PROMPT || bars.iter().any(blocks)).then_some(Stretch {
            node: client,
            event: began,
            from,
            to,
            ended,
        })
    });
    waits.collect()
}

fn close(stretches: &mut [Stretch], index: Option<usize>, at: Micros, id: EventId) {
    if let Some(stretch) = index.and_then(|i| stretches.get_mut(i)) {
        stretch.to = at;
        stretch.ended = Some(id);
    }
}

/// Whether a section asks for a lock before it does any work, as a transaction does. `events` start
/// at the section's beginning.
fn locks_first(events: &[Event<Testimony>], client: ProcId) -> bool {
    let mut notes = events.iter().filter(|event| event.node == client).filter_map(Event::note);
    let first = notes.find(|note| !matches!(note, Testimony::Begin(_) | Testimony::Own(_)));
    matches!(first, Some(Testimony::Ask { ask: Ask::Acquire, .. }))
}
