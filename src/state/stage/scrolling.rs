//! Which part of the sequence diagram must be in sight, and how far the stage scrolls for it.

use lockscope_core::sim::EventId;
use lockscope_diagram::{Area, Primitive, Shape};

use crate::{State, strings};

/// Harm counts as news until the playhead is this many pixels below it.
const RECENT: i32 = 64;
/// The room under the playhead for the marks that are about to appear, in the picture's pixels.
pub const AHEAD: i32 = 16;
/// The room that a ring takes around a sign, in pixels.
const RING: i32 = 5;
/// The height of a request's arrow and its reply's, under their label.
const ARROWS: i32 = 16;
/// The hint at earlier rows covers this much under the header.
const HINT: i32 = 14;

impl State {
    /// The least scroll offset at which a stage of this height shows the news and the playhead.
    pub fn least_offset(&self, news: Area, height: i32) -> i32 {
        let (picture, pending) = (&self.show().picture, self.pending_events());
        // The story's playhead already stands below its row, and at rest no further row is coming.
        let is_at_rest =
            !self.shows_full_picture() && !self.playback().playing && !self.stage.stepped();
        let playhead = self.covered_from().unwrap_or_else(|| picture.y_of(self.head().at));
        let ahead = playhead + if is_at_rest { 0 } else { AHEAD };
        // A note of several lines reaches further down than its moment.
        let notes = picture.marks_between(playhead, playhead + AHEAD + 1).filter(|mark| {
            matches!(mark.shape, Shape::Box { .. } | Shape::Words(_))
                && picture.has_appeared(&self.show().run, mark, self.head().at, &pending)
        });
        notes.map(|note| note.bounds.bottom + RING).fold(news.bottom.max(ahead), i32::max) - height
    }

    /// The first offset from `least` on at which the header cuts no words, and parts no arrow from its label.
    pub fn resting_offset(&self, least: i32) -> i32 {
        let picture = &self.show().picture;
        let covered = self.covered_by_header(least);
        let edge =
            picture.edge_between_words(self.show().story_rows.edge_between_rows(least + covered));
        let near = Vec::from_iter(picture.marks_between(edge + 1, edge + ARROWS));
        let words = near.iter().filter(|mark| matches!(mark.shape, Shape::Words(_)));
        let label = words.map(|mark| mark.bounds.top).fold(edge + ARROWS, i32::min);
        let arrows = near.iter().filter(|mark| matches!(mark.shape, Shape::Message { .. }));
        let ends = arrows.map(|mark| mark.bounds.bottom).filter(|end| *end <= edge + ARROWS);
        let hides_labels = least > 0 && !self.shows_full_picture();
        ends.filter(|_| hides_labels).fold(edge, i32::max).min(label.max(edge)) - covered
    }

    /// How much of the stage the header and its hint cover at a scroll offset.
    pub fn covered_by_header(&self, offset: i32) -> i32 {
        let has_hint = offset > 0 && !self.shows_full_picture();
        self.show().picture.header_height + if has_hint { HINT } else { 0 }
    }

    /// The hints at rows above the stage and below it, at a scroll offset.
    pub fn hints_at_hidden_rows(&self, offset: i32) -> [Option<String>; 2] {
        let (rows, edge) = (&self.show().story_rows, offset + self.covered_by_header(offset));
        let count = rows.count_above(edge - HINT / 2);
        let playhead =
            self.covered_from().unwrap_or_else(|| self.show().picture.y_of(self.head().at));
        let has_newer =
            playhead - AHEAD > offset + self.stage.size.height && !self.shows_full_picture();
        [
            (count > 0).then(|| strings::rows_above(count, rows.delayed_at(edge))),
            has_newer.then(|| strings::ROWS_BELOW.into()),
        ]
    }

    /// How far down the stage scrolls. A story at rest ends with what has happened, because the rest is blank.
    pub fn picture_bottom(&self, news: Option<Area>) -> i32 {
        let (picture, height) = (&self.show().picture, self.stage.size.height);
        let mut bottom = picture.height;
        if !self.shows_full_picture() && !self.playback().playing {
            let offset =
                news.map_or(0, |news| self.resting_offset(self.least_offset(news, height)));
            let (foot, pending) = (offset.max(0) + height, self.pending_events());
            let lower = picture.marks_between(foot, bottom).filter(|mark| {
                !mark.grows()
                    && picture.has_appeared(&self.show().run, mark, self.head().at, &pending)
            });
            bottom = lower.map(|mark| mark.bounds.bottom).fold(foot, i32::max).min(bottom);
        }
        bottom.max(news.map_or(0, |news| news.bottom))
    }

    /// The part of the picture that must be in sight: the question mark, recent harm and the newest
    /// event. If the stage cannot hold them all, they count in this order.
    pub fn news(&self) -> Option<Area> {
        let (run, picture) = (&self.show().run, &self.show().picture);
        let event = EventId(self.head().event?);
        let question = self.question_mark().into_iter().find_map(|part| match part {
            Primitive::Circle { at, tenths, .. } => Some(Area::around(at, tenths / 10)),
            _ => None,
        });
        let harms = run.judgement.findings.iter().filter(|f| f.is_failure()).map(|f| f.event());
        let since = picture.time_of(picture.y_of(self.head().at) - RECENT);
        let recent = harms.filter(|harm| *harm <= event && self.show().time(harm.0) >= since);
        // An event without a mark stands at the playhead, which has all the room that it needs.
        let has_mark = |event| {
            picture.marks.iter().any(|mark| {
                mark.event == picture.shows(event) && !mark.grows() && mark.from <= self.head().at
            })
        };
        let playhead = self.covered_from().unwrap_or_else(|| picture.y_of(self.head().at));
        let areas = recent.chain([event]).map(|event| {
            let area = picture.news(run, event);
            if self.shows_full_picture() || self.ringed() == Some(event.0) || has_mark(event) {
                return area;
            }
            Area { top: area.top.min(playhead - AHEAD), bottom: playhead - RING, ..area }
        });
        let height = self.stage.size.height - picture.header_height - 2 * RING;
        let news = question.into_iter().chain(areas).reduce(|news, more| {
            let both = news.union(&more);
            let fits =
                both.right - both.left <= self.stage.size.width && both.bottom - both.top <= height;
            if fits { both } else { news }
        })?;
        Some(Area {
            left: news.left.max(0),
            top: (news.top - RING).max(picture.header_height),
            right: news.right.min(picture.width),
            bottom: news.bottom + RING,
        })
    }
}
