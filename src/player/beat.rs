//! A beat: one thing happens, and one sentence says it for long enough to be read.

use std::ops::Range;

use lockscope_cluster::{Caption, Remark};
use lockscope_core::sim::ProcId;
use lockscope_narrate::Tone;

const LEAST_MILLIS: u32 = 1500;
const MILLIS_PER_WORD: u32 = 250;
const BEFORE_ANY_REMARK: &str = "The run begins.";

/// The caption while time runs. A lesson's `Beat` is something else: a part of its story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StageBeat {
    /// The events during which it stands. Time waits before their end until it has been read.
    pub events: Range<u32>,
    /// The words.
    pub caption: Caption,
    /// Set if an author has timed it. All its events then take this long, or as long as the words need.
    pub millis: Option<u32>,
    /// The nodes that the beat is about. The first one is highlighted.
    pub subjects: Vec<ProcId>,
}

impl StageBeat {
    /// The beat at an event for which no author has written one: the last remark up to that event,
    /// shown until the next. `remarks` are in the order of their events.
    pub fn of_remarks(remarks: &[Remark], event: u32) -> StageBeat {
        let (past, ahead) =
            remarks.split_at(remarks.partition_point(|remark| remark.event <= event));
        let (from, tone, title) = match past.last() {
            Some(remark) => (remark.event, remark.tone, remark.title.clone()),
            None => (0, Tone::Calm, BEFORE_ANY_REMARK.into()),
        };
        let events = from..ahead.first().map_or(u32::MAX, |next| next.event);
        StageBeat {
            events,
            caption: Caption { tone, title, text: String::new() },
            millis: None,
            subjects: Vec::new(),
        }
    }

    /// How long it stays at normal speed, at least.
    pub(crate) fn stays(&self) -> f64 {
        let Caption { title, text, .. } = &self.caption;
        let words = title.split_whitespace().count() + text.split_whitespace().count();
        (words as u32 * MILLIS_PER_WORD).max(LEAST_MILLIS).max(self.millis.unwrap_or(0)).into()
    }
}
