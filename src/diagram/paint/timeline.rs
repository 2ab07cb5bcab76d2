//! The marks on the page's time line: pauses, and the signs of writes, expiries and crashes.

use lockscope_core::judge::Finding;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, Set};

use super::primitives::Primitive;
use super::shapes::paths;
use crate::layout::signs::icon_shape;
use crate::palette::Role;
use crate::picture::Point;
use crate::scene::signs::{SignKind, signs};
use crate::scene::spans::LaneSpans;

/// The most signs of one kind that fit side by side.
const MOST_ALIKE: u64 = 24;

/// A sign on the time line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimelineSign {
    /// The event that the sign shows.
    pub event: EventId,
    /// The event's time.
    pub at: Micros,
    /// The icon, centred on the origin.
    pub icon: Vec<Primitive>,
    /// Whether the sign shows harm or a rejection. Such a sign lies on top of its neighbours.
    pub is_outcome: bool,
}

/// The start and end of each pause.
pub fn timeline_pauses(run: &Run) -> Vec<(Micros, Micros)> {
    LaneSpans::of(run, &[]).pauses.iter().map(|pause| (pause.from, pause.to)).collect()
}

/// The signs of a time line that ends at `end`. The first of several close signs of one kind stands
/// for them all.
pub fn timeline_signs(run: &Run, end: Micros) -> Vec<TimelineSign> {
    let mut placed: Vec<(SignKind, Micros)> = Vec::new();
    let harms = run.judgement.findings.iter().filter(|finding| finding.is_failure());
    let harms: Set<EventId> = harms.map(Finding::event).collect();
    let shown = signs(run).into_iter().filter(|sign| sign.at <= end).filter_map(|mut sign| {
        // A write that only leads to harm later is a plain write while the run is being played.
        if sign.kind == SignKind::Corruption && !harms.contains(&sign.event) {
            (sign.kind, sign.role) = (SignKind::Accepted, Role::Hold);
        }
        let is_outcome = is_outcome(sign.kind)?;
        let previous = placed.iter().rfind(|(kind, _)| *kind == sign.kind);
        if previous.is_some_and(|(_, at)| sign.at.0 < at.0 + end.0 / MOST_ALIKE) {
            return None;
        }
        placed.push((sign.kind, sign.at));
        let icon = paths(&icon_shape(sign.kind, Point::default())?, sign.role);
        Some(TimelineSign { event: sign.event, at: sign.at, icon, is_outcome })
    });
    shown.collect()
}

/// Whether a sign is an outcome. `None` for a sign that the time line leaves out.
fn is_outcome(kind: SignKind) -> Option<bool> {
    use SignKind::*;
    match kind {
        Accepted | StaleAccepted | Expired | Crash | Clock => Some(false),
        Duplicate | Rejected | Corruption | Torn => Some(true),
        Restart | Notice | Yes | No | Bare => None,
    }
}
