//! Finds the bars beside a client's lifeline: belief, truth and promise.

use lockscope_core::judge::{Finding, Grant, IntervalKind, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId, Table};

use super::model::Bar;

/// Belief and truth of each client; a belief is split where its truth ends.
pub(crate) fn bars(run: &Run) -> Vec<Bar> {
    let mut bars = Vec::new();
    let intervals = &run.judgement.intervals;
    let truths: Table<_, _> =
        intervals.iter().filter(|i| i.kind == IntervalKind::Truth).map(|i| (i.grant, i)).collect();
    // A belief that ends in the instant in which it began has no height.
    let lasting = intervals.iter().filter(|i| i.from < i.to);
    // Each grant takes the first free column of its client.
    let mut columns: Table<ProcId, Vec<(Micros, EventId)>> = Table::new();
    for interval in lasting {
        let (client, grant) = (interval.client, interval.grant.0);
        let taken = columns.entry(client).or_default();
        let own = taken.iter().position(|c| c.1 == grant);
        let column = own.or_else(|| taken.iter().position(|c| c.0 <= interval.from));
        let column = column.unwrap_or_else(|| {
            taken.push((Micros::ZERO, grant));
            taken.len() - 1
        });
        if interval.kind != IntervalKind::Promise {
            let until = if taken[column].1 == grant { taken[column].0 } else { Micros::ZERO };
            taken[column] = (until.max(interval.to), grant);
        }
        let bar = Bar {
            kind: interval.kind,
            client,
            event: interval.began,
            from: interval.from,
            to: interval.to,
            column: column as i32,
            stale: false,
            cap: None,
        };
        match interval.kind {
            IntervalKind::Truth => {
                let by_time = |id: &EventId| {
                    let note = run.record.event(*id).note();
                    matches!(note, Some(Testimony::Free(_, why)) if !why.is_routine())
                };
                bars.push(Bar { cap: interval.ended.filter(by_time), ..bar });
            }
            IntervalKind::Promise => {
                let ran_out = interval.ended.is_none() && !interval.open;
                let alone = truths.get(&interval.grant).is_none_or(|t| t.to != interval.to);
                if ran_out && alone {
                    bars.push(Bar { cap: Some(interval.began), ..bar });
                }
            }
            IntervalKind::Belief => match truths.get(&interval.grant) {
                Some(truth) if !truth.open && truth.to < interval.to => {
                    let turn = truth.to.max(interval.from);
                    if turn > interval.from {
                        bars.push(Bar { to: turn, ..bar });
                    }
                    let event = truth.ended.unwrap_or(interval.began);
                    bars.push(Bar { from: turn, stale: true, event, ..bar });
                }
                _ => bars.push(bar),
            },
        }
    }
    bars
}

/// The remainders of broken promises, for systems that have no validity bar to show them.
pub(super) fn broken_promises(run: &Run, bars: &[Bar]) -> Vec<Bar> {
    if run.names().deployment.is_independent() {
        return Vec::new();
    }
    let intervals = &run.judgement.intervals;
    let of = |kind: IntervalKind, grant: Grant| {
        intervals.iter().find(|i| i.kind == kind && i.grant == grant)
    };
    let found = run.judgement.findings.iter().filter_map(|finding| {
        let Finding::Broken { event, grant, .. } = finding else { return None };
        let truth = of(IntervalKind::Truth, *grant)?;
        let promise = of(IntervalKind::Promise, *grant)?;
        let own = |b: &&Bar| b.kind == IntervalKind::Truth && b.event == truth.began;
        let bar = bars.iter().find(own)?;
        // The client's next grant takes over the column.
        let same = |b: &&Bar| (b.client, b.column) == (bar.client, bar.column);
        let later = bars.iter().filter(same).map(|b| b.from).filter(|from| *from > truth.to);
        let to = later.fold(promise.to.min(run.end), Micros::min);
        Some(Bar { event: *event, from: truth.to, to, cap: None, ..*bar })
    });
    found.filter(|bar| bar.from < bar.to).collect()
}
