//! A run that stops at a question: the words and pictures that do not give the answer away.

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};
use lockscope_diagram::{
    Element, Picture, Primitive, Still, StoryLayout, header, layout_story, still,
};
use lockscope_documents::prose::{Prose, said, tag};
use lockscope_lesson::{Beat, Lesson, Predict, anchor};

/// The width and the greatest height of a picture that has a page to itself.
pub const LARGE: (i32, i32) = (640, 760);
/// The same for a picture beside a question.
pub const SMALL: (i32, i32) = (420, 360);
/// The lifelines are higher than a page. The style cuts them off.
const BLANK_HEIGHT: i32 = 1000;
/// The room that the newest marks take below their moment.
const BELOW: i32 = 40;

/// A run that stops at an event.
pub struct Stop<'l> {
    pub lesson: &'l Lesson,
    pub run: &'l Run,
    pub question: Option<&'l Predict>,
    variant: &'l str,
    event: EventId,
}

impl<'l> Stop<'l> {
    pub fn at_question(lesson: &'l Lesson, run: &'l Run, question: &'l Predict) -> Option<Self> {
        let event = anchor(run, &question.at.text).ok()?;
        Some(Stop { lesson, run, question: Some(question), variant: &question.variant, event })
    }

    /// The stop of a lesson without a question.
    pub fn halfway(lesson: &'l Lesson, run: &'l Run, variant: &'l str) -> Self {
        let event = EventId(run.record.events.len() as u32 / 2);
        Stop { lesson, run, question: None, variant, event }
    }

    /// The last part that the story has told of this run. A deed would lead away from the run.
    pub fn words(&self) -> Element {
        let shown = self.shown();
        let known = self.beats().filter(|(beat, at)| {
            beat.deed.is_none() && *at <= self.event && shown.is_none_or(|shown| *at < shown)
        });
        tag("div", "prose", known.last().map(|(beat, _)| self.prose(beat)).unwrap_or_default())
    }

    /// Like `words`. If the story asks right after a deed, the deed's part gives the situation.
    pub fn situation(&self) -> Element {
        let own = self.words();
        let mut earlier =
            self.lesson.story().iter().take_while(|beat| beat.variant != self.variant);
        let before = earlier.find_map(|beat| {
            Some((beat, beat.deed.as_ref().filter(|deed| deed.variant == self.variant)?))
        });
        let Some((beat, deed)) = before.filter(|_| own.children.is_empty()) else { return own };
        let step = format!("The picture shows the next step: “{}”.", deed.button);
        own.holding(self.prose(beat)).holding([said("p", "", step)])
    }

    /// The run up to the stop.
    pub fn picture(&self, size: (i32, i32)) -> Element {
        self.cropped(&self.known(size), self.time_of(self.event), size.1)
    }

    /// Empty lifelines, under the nodes as they are at the stop.
    pub fn lifelines(&self) -> Element {
        let picture = self.known(LARGE);
        let lines = picture.lanes.iter().map(|lane| {
            let path = format!("M{} {}V{BLANK_HEIGHT}", lane.x, picture.header_height);
            tag("path", "lifeline", []).with("d", path)
        });
        let nodes = header(&picture, Some(self.time_of(self.event)));
        tag("svg", "still", lines.chain(nodes.iter().map(Primitive::element)))
            .with("role", "img")
            .with("aria-label", "Empty lifelines to draw on")
            .with("viewBox", format!("0 0 {} {BLANK_HEIGHT}", picture.width))
    }

    /// The run up to the last event that the story tells.
    pub fn outcome(&self) -> Element {
        let told = self.beats().map(|(_, at)| at).chain(self.shown()).max();
        let later = told.map(|id| self.time_of(id)).filter(|at| *at > self.time_of(self.event));
        self.cropped(&self.layout(LARGE), later.unwrap_or(self.run.end), LARGE.1)
    }

    /// The story's parts in this run, with their events.
    fn beats(&self) -> impl Iterator<Item = (&Beat, EventId)> {
        let own = self.lesson.story().iter().filter(|beat| beat.variant == self.variant);
        own.filter_map(|beat| Some((beat, anchor(self.run, &beat.at.text).ok()?)))
    }

    /// The event that answers the question.
    fn shown(&self) -> Option<EventId> {
        anchor(self.run, &self.question?.shown.text).ok()
    }

    fn time_of(&self, id: EventId) -> Micros {
        self.run.record.events.get(id.0 as usize).map_or(self.run.end, |event| event.at)
    }

    /// A part with a chart speaks of that chart, which the hand-out lacks.
    fn prose(&self, beat: &Beat) -> Vec<Element> {
        let blocks = if beat.sweep.is_some() { &[][..] } else { &beat.blocks };
        Prose { lesson: self.lesson, links: false }.blocks(blocks)
    }

    fn layout(&self, (width, height): (i32, i32)) -> Picture {
        let asked = self.question.map(|_| self.event);
        let told = self.beats().map(|(_, at)| at).chain(asked).chain(self.shown()).collect();
        layout_story(self.run, &StoryLayout { width, height, tokens: true, told })
    }

    /// The layout without later events, because the answer may come in the question's instant.
    fn known(&self, size: (i32, i32)) -> Picture {
        let (mut picture, at) = (self.layout(size), self.time_of(self.event));
        let is_known = |from, event| from < at || event <= self.event;
        picture.marks.retain(|mark| is_known(mark.from, mark.event));
        let lanes = picture.lanes.iter_mut().map(|lane| &mut lane.statuses);
        for statuses in lanes.chain(picture.groups.iter_mut().map(|group| &mut group.statuses)) {
            statuses.retain(|status| is_known(status.from, status.event));
        }
        picture
    }

    /// A long run loses its beginning.
    fn cropped(&self, picture: &Picture, at: Micros, height: i32) -> Element {
        let top = picture.header_height + (picture.y_of(at) + BELOW - height).max(0);
        still(self.run, picture, &Still { at: Some(at), top: Some(top), ..Still::default() })
    }
}
