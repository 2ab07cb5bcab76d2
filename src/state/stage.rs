//! The stage: which picture of the run it shows, and which part of that picture must be in sight.

use std::ops::Range;
use std::rc::Rc;

use lockscope_core::sim::{EventId, Micros};
use lockscope_diagram::{
    self as diagram, Area, DurationSlot, Fold, Primitive, Shape, StoryLayout, StoryRows, StoryView,
};

use super::model::{Stage, View};
use super::page_state::TimingView;
use super::shown_run::{PictureLayout, ShownRun};
use super::{State, strings};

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
/// The most durations that are fields at once. More would crowd the picture and the tab order.
const MOST_FIELDS: usize = 2;

/// The diagram has its rows this far ahead, because the playhead moves towards the next one.
const LOOKAHEAD: Micros = Micros::from_secs(10);
/// A new run gets only this much more, so that its press shows sooner.
const SPARE_AFTER_PRESS: Micros = Micros::from_secs(2);
/// The first end of a time line that grows.
const FIRST_END: Micros = Micros::from_secs(20);

impl Stage {
    /// Takes a new size. On a phone the stage's height changes with the words above it, so the
    /// picture keeps its rows unless the change is large.
    pub(super) fn resize(&mut self, width: i32, height: i32) {
        if width != self.width || (height - self.layout_height).abs() > self.layout_height / 3 {
            self.layout_height = height;
        }
        (self.width, self.height) = (width, height);
    }
}

impl State {
    /// Brings the stage up to date after an action.
    pub(super) fn update_stage(&mut self, before: &State, is_step: bool) {
        let same_run = Rc::ptr_eq(&self.show.run, &before.show.run);
        self.stage.stepped = is_step || self.stage.stepped && same_run && self.head == before.head;
        let seen = self.stage.furthest_event.max(before.head.event).filter(|_| same_run);
        self.stage.furthest_event = seen.max(self.head.event);
        self.update_view(before);
        self.follow_stops(before);
        self.lay_out();
    }

    /// Returns a copy of the state that records whether the sequence diagram is hidden or is shown
    /// beside the cluster.
    #[must_use]
    pub fn with_diagram_hidden(&self, is_hidden: bool) -> State {
        let mut next = self.clone();
        next.set_diagram_hidden(is_hidden);
        next.lay_out();
        next
    }

    /// Whether the stage has no sequence diagram beside its cluster.
    pub fn hides_diagram(&self) -> bool {
        self.show.page.hides_diagram
    }

    pub(super) fn set_diagram_hidden(&mut self, is_hidden: bool) {
        if self.hides_diagram() != is_hidden {
            Rc::make_mut(&mut self.show).page.hides_diagram = is_hidden;
        }
    }

    /// Updates the timing diagram's state. The shared run is cloned only if something changed.
    pub(super) fn change_timing(&mut self, change: impl FnOnce(&mut TimingView)) {
        let mut timing = self.show.page.timing;
        change(&mut timing);
        if timing != self.show.page.timing {
            Rc::make_mut(&mut self.show).page.timing = timing;
        }
    }

    /// Lays out the sequence diagram, unless it is hidden.
    pub(super) fn lay_out(&mut self) {
        // With many clients, the diagram is never shown beside the cluster. Otherwise the
        // workbench's tools need the layout even while the diagram is hidden.
        let is_unseen = self.selection.view == View::Cluster
            && (self.hides_diagram() && !self.workbench || diagram::is_crowd(&self.show.run));
        if !is_unseen {
            self.lay_out_even_if_unseen();
        }
    }

    /// Lays the picture out if the run or one of the layout's inputs has changed.
    pub(super) fn lay_out_even_if_unseen(&mut self) {
        // A drag keeps the time axis that it began with.
        if self.editing.drag.is_some() {
            return;
        }
        let Stage { width, layout_height: height, .. } = self.stage;
        let wanted = if self.shows_full_picture() {
            PictureLayout::Full { width }
        } else {
            let (tokens, told) = (self.shows_tokens(), self.told_events());
            PictureLayout::Story(StoryLayout { width, height, tokens, told })
        };
        let (least, horizon) = self.horizons();
        let ShownRun { run, layout, view: shown, page, .. } = &*self.show;
        let view = StoryView {
            horizon: shown.horizon,
            stop: page.last_stop,
            subjects: self.subjects(),
            // The workbench can select any event, and an exercise is solved at a single call.
            shows_all_calls: self.shows_tools() || self.tasks.level.is_some(),
            opened: shown.opened.clone(),
            hides_deadlines: self.hides_deadlines(),
            omits_texts: self.playback.playing && shown.omits_texts,
        };
        if layout.as_ref() == Some(&wanted) && view == *shown && least <= shown.horizon {
            return;
        }
        let view = StoryView { horizon, omits_texts: self.playback.playing, ..view };
        let (picture, rows) = match (&wanted, self.logic) {
            (PictureLayout::Story(options), _) => diagram::layout_story_view(run, options, &view),
            (PictureLayout::Full { width }, Some(logic)) => {
                ((logic.picture)(run, *width), StoryRows::default())
            }
            (PictureLayout::Full { .. }, None) => return,
        };
        let show = Rc::make_mut(&mut self.show);
        (show.picture, show.story_rows) = (Rc::new(picture), Rc::new(rows));
        (show.layout, show.view) = (Some(wanted), view);
    }

    /// The rows of the story's diagram.
    pub fn story_rows(&self) -> &Rc<StoryRows> {
        &self.show.story_rows
    }

    /// The height below which the diagram stays covered, because the rows there are still to come
    /// at the playhead's time.
    pub fn covered_from(&self) -> Option<i32> {
        let event = self.head.event.filter(|_| !self.pending_events().is_empty())?;
        self.show.story_rows.limit(self.head.at, EventId(event))
    }

    /// The time up to which the diagram needs its rows now, and that for a new layout. Most of an
    /// endless run is replaced by the next press, before anybody has seen it.
    fn horizons(&self) -> (Micros, Micros) {
        let end = self.show.run.end;
        let next = self.show.time(self.head.event.map_or(0, |event| event + 1));
        let least = if self.is_endless() { next.plus(LOOKAHEAD) } else { end };
        let spare = if self.show.layout.is_some() { LOOKAHEAD } else { SPARE_AFTER_PRESS };
        (least.min(end), least.plus(spare).min(end))
    }

    /// Whether the learner plays freely with clients that go on for ever.
    fn is_endless(&self) -> bool {
        !self.has_story() && !self.workbench && !self.show.run.cut_off.is_empty()
    }

    /// Opens the fold that an event stands for. Returns whether there is one.
    pub(super) fn unfold(&mut self, event: u32) -> bool {
        self.open_fold(&|fold| fold.event().0 == event)
    }

    /// Opens the first fold that matches `is_wanted`. Returns whether one did.
    pub(super) fn open_fold(&mut self, is_wanted: &dyn Fn(&Fold) -> bool) -> bool {
        let mut folds = self.show.story_rows.folds.iter();
        let Some(rows) = folds.find(|fold| is_wanted(fold)).map(|fold| fold.rows) else {
            return false;
        };
        let show = Rc::make_mut(&mut self.show);
        show.view.opened.push(rows);
        show.layout = None;
        true
    }

    /// The y coordinate above which the diagram is dimmed, because the current beat is about the
    /// rows below it.
    pub fn recedes_above(&self) -> Option<i32> {
        self.show.story_rows.top_from(EventId(self.written_beat()?.events.start))
    }

    /// The end of the time line. In a run whose clients go on for ever, it doubles whenever the
    /// learner passes it, so that the seconds which they have seen stay far enough apart.
    pub fn timeline_end(&self) -> Micros {
        let run = &self.show.run;
        if !self.is_endless() {
            return self.show.timeline_end;
        }
        let mut end = FIRST_END;
        while end < self.playback.seen {
            end = end.plus(end);
        }
        // A press that leaves all clients stuck must not shorten the line under the learner's hand.
        end.min(self.show.timeline_end.max(run.compiled.plan.until))
    }

    /// Whether the workbench is on screen.
    pub fn shows_tools(&self) -> bool {
        self.workbench && !self.presenter.present
    }

    /// Whether the sequence diagram is the dense one with every message.
    pub fn shows_full_picture(&self) -> bool {
        self.shows_tools() && self.tools.every_message
    }

    /// The events at the playhead's time that have not happened yet. Their marks stay hidden,
    /// because one of them may answer a question.
    pub fn pending_events(&self) -> Range<u32> {
        let next = self.head.event.map_or(0, |event| event + 1);
        let end = self.show.run.record.events.partition_point(|e| e.at <= self.head.at) as u32;
        // All empty ranges are equal, so that playing does not render the header at every event.
        if next < end { next..end } else { 0..0 }
    }

    /// The question mark, once the playhead has reached an open question.
    pub fn question_mark(&self) -> Vec<Primitive> {
        let reached = self.open_question().filter(|(asked, _)| Some(*asked) <= self.head.event);
        reached.map_or_else(Vec::new, |(asked, shown)| {
            let (run, picture) = (&self.show.run, &self.show.picture);
            diagram::question_mark(run, picture, EventId(asked), EventId(shown))
        })
    }

    /// The ring around the event that answered a question, once that event has happened.
    pub fn ring(&self) -> Vec<Primitive> {
        let event = self.ringed().filter(|event| Some(*event) <= self.head.event);
        let ring = |event| diagram::ring(&self.show.run, &self.show.picture, EventId(event));
        event.map_or_else(Vec::new, ring)
    }

    /// The least scroll offset at which a stage of this height shows the news and the playhead.
    pub fn least_offset(&self, news: Area, height: i32) -> i32 {
        let (picture, pending) = (&self.show.picture, self.pending_events());
        // The story's playhead already stands below its row, and at rest no further row is coming.
        let is_at_rest =
            !self.shows_full_picture() && !self.playback.playing && !self.stage.stepped;
        let playhead = self.covered_from().unwrap_or_else(|| picture.y_of(self.head.at));
        let ahead = playhead + if is_at_rest { 0 } else { AHEAD };
        // A note of several lines reaches further down than its moment.
        let notes = picture.marks_between(playhead, playhead + AHEAD + 1).filter(|mark| {
            matches!(mark.shape, Shape::Box { .. } | Shape::Words(_))
                && picture.has_appeared(&self.show.run, mark, self.head.at, &pending)
        });
        notes.map(|note| note.bounds.bottom + RING).fold(news.bottom.max(ahead), i32::max) - height
    }

    /// The first offset from `least` on at which the header cuts no words, and parts no arrow from its label.
    pub fn resting_offset(&self, least: i32) -> i32 {
        let picture = &self.show.picture;
        let covered = self.covered_by_header(least);
        let edge =
            picture.edge_between_words(self.show.story_rows.edge_between_rows(least + covered));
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
        self.show.picture.header_height + if has_hint { HINT } else { 0 }
    }

    /// The hints at rows above the stage and below it, at a scroll offset.
    pub fn hints_at_hidden_rows(&self, offset: i32) -> [Option<String>; 2] {
        let (rows, edge) = (&self.show.story_rows, offset + self.covered_by_header(offset));
        let count = rows.count_above(edge - HINT / 2);
        let playhead = self.covered_from().unwrap_or_else(|| self.show.picture.y_of(self.head.at));
        let has_newer = playhead - AHEAD > offset + self.stage.height && !self.shows_full_picture();
        [
            (count > 0).then(|| strings::rows_above(count, rows.delayed_at(edge))),
            has_newer.then(|| strings::ROWS_BELOW.into()),
        ]
    }

    /// How far down the stage scrolls. A story at rest ends with what has happened, because the rest is blank.
    pub fn picture_bottom(&self, news: Option<Area>) -> i32 {
        let (picture, height) = (&self.show.picture, self.stage.height);
        let mut bottom = picture.height;
        if !self.shows_full_picture() && !self.playback.playing {
            let offset =
                news.map_or(0, |news| self.resting_offset(self.least_offset(news, height)));
            let (foot, pending) = (offset.max(0) + height, self.pending_events());
            let lower = picture.marks_between(foot, bottom).filter(|mark| {
                !mark.grows() && picture.has_appeared(&self.show.run, mark, self.head.at, &pending)
            });
            bottom = lower.map(|mark| mark.bounds.bottom).fold(foot, i32::max).min(bottom);
        }
        bottom.max(news.map_or(0, |news| news.bottom))
    }

    /// The part of the picture that must be in sight: the question mark, recent harm and the newest
    /// event. If the stage cannot hold them all, they count in this order.
    pub fn news(&self) -> Option<Area> {
        let (run, picture) = (&self.show.run, &self.show.picture);
        let event = EventId(self.head.event?);
        let question = self.question_mark().into_iter().find_map(|part| match part {
            Primitive::Circle { at, tenths, .. } => Some(Area::around(at, tenths / 10)),
            _ => None,
        });
        let harms = run.judgement.findings.iter().filter(|f| f.is_harm()).map(|f| f.event());
        let since = picture.time_of(picture.y_of(self.head.at) - RECENT);
        let recent = harms.filter(|harm| *harm <= event && self.show.time(harm.0) >= since);
        // An event without a mark stands at the playhead, which has all the room that it needs.
        let has_mark = |event| {
            picture.marks.iter().any(|mark| {
                mark.event == picture.shows(event) && !mark.grows() && mark.from <= self.head.at
            })
        };
        let playhead = self.covered_from().unwrap_or_else(|| picture.y_of(self.head.at));
        let areas = recent.chain([event]).map(|event| {
            let area = picture.news(run, event);
            if self.shows_full_picture() || self.ringed() == Some(event.0) || has_mark(event) {
                return area;
            }
            Area { top: area.top.min(playhead - AHEAD), bottom: playhead - RING, ..area }
        });
        let height = self.stage.height - picture.header_height - 2 * RING;
        let news = question.into_iter().chain(areas).reduce(|news, more| {
            let both = news.union(&more);
            let fits =
                both.right - both.left <= self.stage.width && both.bottom - both.top <= height;
            if fits { both } else { news }
        })?;
        Some(Area {
            left: news.left.max(0),
            top: (news.top - RING).max(picture.header_height),
            right: news.right.min(picture.width),
            bottom: news.bottom + RING,
        })
    }

    /// The durations in the picture that are number fields: the latest ones that have begun.
    pub fn duration_fields(&self) -> Vec<DurationSlot> {
        let slots = self.show.picture.durations.iter().copied();
        let mut begun: Vec<_> = slots.filter(|s| Some(s.event.0) <= self.head.event).collect();
        begun.split_off(begun.len().saturating_sub(MOST_FIELDS))
    }
}
