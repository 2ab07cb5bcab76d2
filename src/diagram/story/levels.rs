//! Maps the order of a run to heights, for the bars and for the playhead.
//!
//! The page uncovers the bars down to the playhead. So the playhead must stay above a bar's end
//! until that end has come, and must pass it then.

use lockscope_core::sim::{Micros, ProcId};

use super::plot::model::Instant;
use crate::picture::Knot;

/// The playhead stands this far below a row, so that a bar which has ended there is seen to end.
pub(super) const BELOW: i32 = 10;
/// Until a row's time, the playhead stays this far above it, and so above its arrow's head.
const ABOVE: i32 = 7;
/// The least distance between two times: the playhead needs a place after one and before the other.
const APART: i32 = 2;

/// The node of a level that concerns none in particular, such as that of a fold.
pub(super) const NOBODY: ProcId = ProcId(u16::MAX);

/// The height at which something happens to a node.
#[derive(Clone, Copy, Debug)]
pub(super) struct Level {
    pub when: Instant,
    pub node: ProcId,
    pub y: i32,
    /// The lowest arrow or sign of its row.
    pub foot: i32,
}

/// Levels from the top down, which is also the order of the run.
#[derive(Clone, Default, Debug)]
pub(super) struct Levels {
    all: Vec<Level>,
    /// A crowd has too many times to keep them apart.
    is_dense: bool,
}

impl Levels {
    pub fn starting_at(y: i32, is_dense: bool) -> Levels {
        let start = Level { when: Instant::START, node: NOBODY, y, foot: y };
        Levels { all: vec![start], is_dense }
    }

    pub fn last(&self) -> Level {
        self.all[self.all.len() - 1]
    }

    pub fn add(&mut self, when: Instant, node: ProcId, y: i32) {
        let last = self.last();
        let gap = if when.at > last.when.at && !self.is_dense { APART } else { 0 };
        let y = y.max(last.y + gap);
        self.all.push(Level { when: when.max(last.when), node, y, foot: y });
    }

    /// Says how far down the last level's row reaches.
    pub fn reach(&mut self, foot: i32) {
        if let Some(last) = self.all.last_mut() {
            last.foot = last.foot.max(foot);
        }
    }

    /// The last level up to an instant.
    pub fn before(&self, when: Instant) -> Level {
        self.all[self.all.partition_point(|level| level.when <= when).saturating_sub(1)]
    }

    /// The first level after an instant.
    pub fn after(&self, when: Instant) -> Option<&Level> {
        self.all.get(self.all.partition_point(|level| level.when <= when))
    }

    /// The height at which a bar on a node's lane begins or ends.
    pub fn height(&self, when: Instant, node: Option<ProcId>) -> i32 {
        let before = self.before(when);
        let next_at_same_time = self.after(when).filter(|next| next.when.at == when.at);
        if before.when.at < when.at {
            // The change belongs to the first row of its time, or else stands under the last earlier row.
            return next_at_same_time.map_or(before.foot, |next| next.y);
        }
        // Between two rows of one time, the node's own row wins. For example, a client gives up its
        // lock one event before it sends the release.
        let is_on_lane = |level: &Level| Some(level.node) == node;
        match next_at_same_time {
            Some(next) if is_on_lane(next) && !is_on_lane(&before) => next.y,
            _ => before.y,
        }
    }

    /// How far down the playhead may go while later rows of the same time have yet to happen.
    pub fn limit(&self, now: Instant) -> Option<i32> {
        let next = self.after(now)?;
        (next.when.at == now.at).then(|| next.y.min(self.before(now).foot + BELOW))
    }

    /// The pairs of time and height between which the playhead moves, up to `end`. A time gets two:
    /// above its rows just before it, and below them once it has come.
    pub fn knots(&self, end: Knot) -> Vec<Knot> {
        let mut knots: Vec<Knot> = Vec::new();
        let (above, below) = if self.is_dense { (1, 0) } else { (ABOVE, BELOW) };
        let mut times = self.all.chunk_by(|one, next| one.when.at == next.when.at).peekable();
        while let Some(levels) = times.next() {
            let (first, last) = (levels[0], levels[levels.len() - 1]);
            if let Some(previous) = knots.last() {
                let y = (first.y - above).max(previous.y + 1).min(first.y + below - 1);
                add_knot(&mut knots, Knot { at: first.when.at.since(Micros(1)), y });
            }
            let lowest = times.peek().map_or(i32::MAX, |next| (next[0].y - 1).max(last.y));
            add_knot(&mut knots, Knot { at: first.when.at, y: lowest.min(last.foot + below) });
        }
        add_knot(&mut knots, end);
        knots
    }
}

fn add_knot(knots: &mut Vec<Knot>, knot: Knot) {
    if knots.last().is_none_or(|last| last.at < knot.at && last.y < knot.y) {
        knots.push(knot);
    }
}
