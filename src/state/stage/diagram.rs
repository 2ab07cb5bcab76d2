//! Lays out the sequence diagram, and says which of its marks are shown at the playhead.

use std::ops::Range;
use std::rc::Rc;

use lockscope_core::sim::{EventId, Micros};
use lockscope_diagram as diagram;
use lockscope_diagram::{DurationSlot, Fold, Primitive, StoryLayout, StoryRows, StoryView};

use super::{Size, View};
use crate::State;
use crate::current_run::shown_run::{PictureLayout, ShownRun};

/// The most durations that are fields at once. More would crowd the picture and the tab order.
const MOST_FIELDS: usize = 2;

/// The diagram has its rows this far ahead, because the playhead moves towards the next one.
const LOOKAHEAD: Micros = Micros::from_secs(10);
/// A new run gets only this much more, so that its press shows sooner.
const SPARE_AFTER_PRESS: Micros = Micros::from_secs(2);
/// The first end of a time line that grows.
const FIRST_END: Micros = Micros::from_secs(20);

impl State {
    /// Lays out the sequence diagram, unless it is hidden.
    pub(crate) fn lay_out(&mut self) {
        // With many clients, the diagram is never shown beside the cluster. Otherwise the
        // workbench's tools need the layout even while the diagram is hidden.
        let is_unseen = self.stage.front() == View::Cluster
            && (diagram::is_crowd(&self.show().run)
                || !self.workbench.is_open() && self.lacks_diagram_beside());
        if !is_unseen {
            self.lay_out_even_if_unseen();
        }
    }

    /// Lays the picture out if the run or one of the layout's inputs has changed.
    pub(super) fn lay_out_even_if_unseen(&mut self) {
        // A drag keeps the time axis that it began with.
        if self.current.editing().drag.is_some() {
            return;
        }
        let Size { width, layout_height: height, .. } = self.stage.size;
        let wanted = if self.shows_full_picture() {
            PictureLayout::Full { width }
        } else {
            let (tokens, told) = (self.shows_tokens(), self.told_events());
            PictureLayout::Story(StoryLayout { width, height, tokens, told })
        };
        let (least, horizon) = self.horizons();
        let ShownRun { run, layout, view: shown, .. } = &**self.show();
        let view = StoryView {
            horizon: shown.horizon,
            stop: self.stage.this_run.last_stop,
            subjects: self.subjects(),
            // The workbench can select any event, and an exercise is solved at a single call.
            shows_all_calls: self.shows_tools() || self.story.level().is_some(),
            opened: self.stage.this_run.opened.clone(),
            hides_deadlines: self.hides_deadlines(),
            is_plain: self.hides_protocol(),
            omits_texts: self.playback().playing && shown.omits_texts,
        };
        if layout.as_ref() == Some(&wanted) && view == *shown && least <= shown.horizon {
            return;
        }
        let view = StoryView { horizon, omits_texts: self.playback().playing, ..view };
        let laid_out = match (&wanted, self.workbench.logic()) {
            (PictureLayout::Story(options), _) => diagram::layout_story_view(run, options, &view),
            (PictureLayout::Full { width }, Some(logic)) => {
                ((logic.picture)(run, *width), StoryRows::default())
            }
            (PictureLayout::Full { .. }, None) => return,
        };
        self.current.keep_diagram(laid_out, wanted, view);
    }

    /// The rows of the story's diagram.
    pub fn story_rows(&self) -> &Rc<StoryRows> {
        &self.show().story_rows
    }

    /// The height below which the diagram stays covered, because the rows there are still to come
    /// at the playhead's time.
    pub fn covered_from(&self) -> Option<i32> {
        let event = self.head().event.filter(|_| !self.pending_events().is_empty())?;
        self.show().story_rows.limit(self.head().at, EventId(event))
    }

    /// The time up to which the diagram needs its rows now, and that for a new layout. Most of an
    /// endless run is replaced by the next press, before anybody has seen it.
    fn horizons(&self) -> (Micros, Micros) {
        let end = self.show().run.end;
        let next = self.show().time(self.next_event());
        let least = if self.is_endless() { next.plus(LOOKAHEAD) } else { end };
        let spare = if self.show().layout.is_some() { LOOKAHEAD } else { SPARE_AFTER_PRESS };
        (least.min(end), least.plus(spare).min(end))
    }

    /// Whether the learner plays freely with clients that go on for ever.
    fn is_endless(&self) -> bool {
        !self.has_story() && !self.workbench.is_open() && !self.show().run.cut_off.is_empty()
    }

    /// Opens the fold that an event stands for. Returns whether there is one.
    pub(crate) fn unfold(&mut self, event: u32) -> bool {
        self.open_fold(&|fold| fold.event().0 == event)
    }

    /// Opens the first fold that matches `is_wanted`. Returns whether one did.
    pub(super) fn open_fold(&mut self, is_wanted: &dyn Fn(&Fold) -> bool) -> bool {
        let mut folds = self.show().story_rows.folds.iter();
        let Some(rows) = folds.find(|fold| is_wanted(fold)).map(|fold| fold.rows) else {
            return false;
        };
        self.stage.this_run.opened.push(rows);
        true
    }

    /// The y coordinate above which the diagram is dimmed, because the current beat is about the
    /// rows below it.
    pub fn recedes_above(&self) -> Option<i32> {
        self.show().story_rows.top_from(EventId(self.written_beat()?.events.start))
    }

    /// The end of the time line. In a run whose clients go on for ever, it doubles whenever the
    /// learner passes it, so that the seconds which they have seen stay far enough apart.
    pub fn timeline_end(&self) -> Micros {
        let run = &self.show().run;
        if !self.is_endless() {
            return self.show().timeline_end;
        }
        let mut end = FIRST_END;
        while end < self.playback().seen {
            end = end.plus(end);
        }
        // A press that leaves all clients stuck must not shorten the line under the learner's hand.
        end.min(self.show().timeline_end.max(run.compiled.plan.until))
    }

    /// The events at the playhead's time that have not happened yet. Their marks stay hidden,
    /// because one of them may answer a question.
    pub fn pending_events(&self) -> Range<u32> {
        let next = self.next_event();
        let end = self.show().run.record.events.partition_point(|e| e.at <= self.head().at) as u32;
        // All empty ranges are equal, so that playing does not render the header at every event.
        if next < end { next..end } else { 0..0 }
    }

    /// The question mark, once the playhead has reached an open question.
    pub fn question_mark(&self) -> Vec<Primitive> {
        self.open_question().map_or_else(Vec::new, |(asked, shown)| {
            let (run, picture) = (&self.show().run, &self.show().picture);
            diagram::question_mark(run, picture, EventId(asked), EventId(shown))
        })
    }

    /// The ring around the event that answered a question, once that event has happened.
    pub fn ring(&self) -> Vec<Primitive> {
        let ring = |event| diagram::ring(&self.show().run, &self.show().picture, EventId(event));
        self.ringed().map_or_else(Vec::new, ring)
    }

    /// The durations in the picture that are number fields: the latest ones that have begun.
    pub fn duration_fields(&self) -> Vec<DurationSlot> {
        let slots = self.show().picture.durations.iter().copied();
        let mut begun: Vec<_> = slots.filter(|s| Some(s.event.0) <= self.head().event).collect();
        begun.split_off(begun.len().saturating_sub(MOST_FIELDS))
    }
}
