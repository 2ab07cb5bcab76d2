//! Thumbnail data for the lesson list: a run reduced to a few small integers.

use crate::judge::{Finding, IntervalKind, Testimony, TruthEnd};
use crate::run::{NodeKind, Run};
use crate::sim::{EventId, Micros, ProcId, What};

/// The whole run is this many units long.
const LENGTH: u64 = 1000;

/// The thumbnail of a run. Times are scaled from 0 at the start to 1000 at the end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Thumbnail {
    /// The end time in microseconds.
    pub end_us: u64,
    /// Clients in lane order.
    pub lanes: Vec<ThumbnailLane>,
    /// The notable events, in time order.
    pub marks: Vec<ThumbnailMark>,
}

/// A client's lane.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ThumbnailLane {
    /// The client's display name.
    pub label: String,
    /// Intervals in which the client held a lock according to the service.
    pub truth: Vec<(u32, u32)>,
    /// Intervals in which the client believed that it held a lock.
    pub belief: Vec<(u32, u32)>,
    /// Intervals in which the client worked without a lock.
    pub work: Vec<(u32, u32)>,
    /// Intervals in which the client was paused or down.
    pub stopped: Vec<(u32, u32)>,
    /// Times at which a watch woke the client.
    pub woken: Vec<u32>,
}

/// A notable event in a thumbnail.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ThumbnailMark {
    /// The scaled time.
    pub at: u32,
    /// The index of the client's lane, or `None` if the mark concerns the whole run.
    pub lane: Option<u32>,
    /// The kind of event.
    pub kind: MarkKind,
}

/// The kind of a thumbnail mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkKind {
    /// The lock was granted.
    Grant,
    /// The lock expired, or otherwise ended without a release.
    Expire,
    /// A write was accepted.
    Accept,
    /// An operation was rejected.
    Reject,
    /// A write came late and was accepted.
    Stale,
    /// The resource was harmed.
    Harm,
    /// A process stopped.
    Pause,
    /// A process died.
    Crash,
    /// A link was cut.
    Cut,
}

impl Thumbnail {
    /// The thumbnail of a run.
    pub fn of(run: &Run) -> Thumbnail {
        let clients: Vec<ProcId> = run.names().of_kind(NodeKind::Client).collect();
        let lanes = clients.iter().map(|c| lane(run, *c)).collect();
        let marks = run.record.events.iter().enumerate().filter_map(|(i, event)| {
            let (kind, about) = mark(run, EventId(i as u32))?;
            let lane = clients.iter().position(|c| *c == about).map(|i| i as u32);
            Some(ThumbnailMark { at: unit(event.at, run.end), lane, kind })
        });
        Thumbnail { end_us: run.end.0, lanes, marks: marks.collect() }
    }
}

fn unit(at: Micros, end: Micros) -> u32 {
    let wide = u128::from(at.0.min(end.0)) * u128::from(LENGTH) / u128::from(end.0.max(1));
    wide as u32
}

fn lane(run: &Run, client: ProcId) -> ThumbnailLane {
    let spans = |kind: IntervalKind| {
        let own = run.judgement.intervals.iter().filter(|i| i.kind == kind && i.client == client);
        own.map(|i| (unit(i.from, run.end), unit(i.to, run.end))).collect()
    };
    let mut stopped = Vec::new();
    let mut since = None;
    for event in run.record.events.iter().filter(|e| e.node == client) {
        match event.what {
            What::Halt(..) | What::Crash(_) => since = since.or(Some(event.at)),
            What::Resume | What::Restart => {
                let from = since.take();
                stopped.extend(from.map(|f| (unit(f, run.end), unit(event.at, run.end))));
            }
            _ => {}
        }
    }
    stopped.extend(since.map(|f| (unit(f, run.end), LENGTH as u32)));
    let belief: Vec<(u32, u32)> = spans(IntervalKind::Belief);
    let covered = |s: &(u32, u32)| belief.iter().any(|b| b.0 <= s.0 && s.0 <= b.1);
    let mut work = sections(run, client);
    work.retain(|s| s.0 < s.1 && !covered(s));
    let wakes =
        run.record.events.iter().filter(
            |e| matches!(e.note(), Some(Testimony::Wake(_, watcher)) if *watcher == client),
        );
    let woken = wakes.map(|e| unit(e.at, run.end)).collect();
    ThumbnailLane {
        label: run.names().node(client).label.clone(),
        truth: spans(IntervalKind::Truth),
        belief,
        work,
        stopped,
        woken,
    }
}

/// The intervals in which a client's sections were open.
fn sections(run: &Run, client: ProcId) -> Vec<(u32, u32)> {
    let mut spans: Vec<(u32, u32)> = Vec::new();
    for event in run.record.events.iter().filter(|e| e.node == client) {
        let at = unit(event.at, run.end);
        match event.note() {
            Some(Testimony::Begin(_)) => spans.push((at, LENGTH as u32)),
            Some(Testimony::Close(..)) => spans.last_mut().into_iter().for_each(|s| s.1 = at),
            _ => {}
        }
    }
    spans
}

/// The mark of an event, and the client that it is about.
fn mark(run: &Run, id: EventId) -> Option<(MarkKind, ProcId)> {
    let event = run.record.event(id);
    let about = crate::run::event::client(&run.record, event).unwrap_or(event.node);
    let found =
        |is: fn(&Finding) -> bool| run.judgement.findings.iter().any(|f| f.event() == id && is(f));
    if found(Finding::is_harm) {
        return Some((MarkKind::Harm, about));
    }
    if found(|f| matches!(f, Finding::StaleAccepted { .. })) {
        return Some((MarkKind::Stale, about));
    }
    let kind = match event.note() {
        Some(Testimony::Grant { .. }) => MarkKind::Grant,
        Some(Testimony::Free(_, why)) if *why != TruthEnd::Released => MarkKind::Expire,
        Some(Testimony::Accept(..)) => MarkKind::Accept,
        Some(Testimony::Reject(..)) => MarkKind::Reject,
        Some(_) => return None,
        None => match event.what {
            What::Halt(..) => MarkKind::Pause,
            What::Crash(_) => MarkKind::Crash,
            What::Cut(_) => MarkKind::Cut,
            _ => return None,
        },
    };
    Some((kind, about))
}
