//! A run that stops at a question: the words and pictures that do not give the answer away.

use std::rc::Rc;

use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros};
use lockscope_core::systems::{Check, Mechanism};
use lockscope_diagram::{
    Element, LaneStatus, Picture, Primitive, Still, StoryLayout, StoryRows, StoryView, header,
    layout_story_view, still,
};
use lockscope_documents::prose::{Prose, tag, text_tag};
use lockscope_lesson::{Beat, Lesson, Predict, anchor};
use lockscope_state::story::script::{Content, Script};

/// The width and the greatest height of a picture that has a page to itself.
pub const LARGE: (i32, i32) = (640, 760);
/// The same for a picture beside the steps.
pub const MEDIUM: (i32, i32) = (520, 700);
/// The same for a picture beside a question.
pub const SMALL: (i32, i32) = (420, 360);
/// The lifelines are higher than a page. The style cuts them off.
const BLANK_HEIGHT: i32 = 1000;
/// The room that the newest marks take below their moment.
const BELOW: i32 = 40;
/// Shorter lanes show next to nothing.
const LEAST_HEIGHT: i32 = 100;

/// A run that stops at an event.
pub struct Stop<'l> {
    pub lesson: &'l Lesson,
    pub run: &'l Run,
    pub question: Option<&'l Predict>,
    variant: &'l str,
    event: EventId,
    /// Whether the story has spoken of tokens by then.
    knows_tokens: bool,
}

impl<'l> Stop<'l> {
    pub fn at_question(
        lesson: &'l Lesson,
        script: &Script,
        run: &'l Run,
        question: &'l Predict,
    ) -> Option<Self> {
        let event = anchor(run, &question.at.text).ok()?;
        let index = lesson.predictions.iter().position(|one| one.id == question.id)?;
        let slide = script.position(Content::Question(index));
        let knows_tokens = slide.is_none_or(|slide| slide >= script.tokens_from);
        let variant = &question.variant;
        Some(Stop { lesson, run, question: Some(question), variant, event, knows_tokens })
    }

    /// The stop of a lesson without a question.
    pub fn halfway(lesson: &'l Lesson, run: &'l Run, variant: &'l str) -> Self {
        let event = EventId(run.record.events.len() as u32 / 2);
        Stop { lesson, run, question: None, variant, event, knows_tokens: true }
    }

    /// If this run has hardly begun: the stop in the run that the story has shown before.
    pub fn instead_of_empty(&self, runs: &'l [Option<Rc<Run>>]) -> Option<Self> {
        let (lesson, (picture, _)) = (self.lesson, self.layout(LARGE));
        let height = picture.y_of(self.time_of(self.event)) - picture.header_height;
        let beat = self.deed().filter(|_| height < LEAST_HEIGHT)?;
        let run = runs.get(lesson.variant_index(&beat.variant)?)?.as_deref()?;
        let event = anchor(run, &beat.at.text).ok()?;
        Some(Stop { run, question: None, variant: &beat.variant, event, ..*self })
    }

    /// The last part that the story has told of this run.
    pub fn words(&self) -> Element {
        tag("div", "prose", self.told().last().map(|beat| self.prose(beat)).unwrap_or_default())
    }

    /// Like `words`, after the variant's title, which says how this run differs from the lesson's others.
    pub fn situation(&self) -> Element {
        let variant = self.lesson.variant(self.variant);
        let title =
            variant.filter(|_| self.lesson.variants.len() > 1).map(|variant| &variant.title);
        let lead = title.map(|title| text_tag("p", "", format!("This run: {title}.")));
        tag("div", "prose", lead).holding(self.words().children)
    }

    /// The parts up to the stop. One with a deed would lead away from the run, unless the stop is its own.
    fn told(&self) -> Vec<&Beat> {
        let shown = self.shown();
        let known = self.beats().filter(|(beat, at)| {
            let stays = beat.deed.is_none() || self.question.is_none() && *at == self.event;
            stays && *at <= self.event && shown.is_none_or(|shown| *at < shown)
        });
        known.map(|(beat, _)| beat).collect()
    }

    /// The part whose deed begins this run.
    fn deed(&self) -> Option<&'l Beat> {
        let mut earlier =
            self.lesson.story().iter().take_while(|beat| beat.variant != self.variant);
        earlier.find(|beat| beat.deed.as_ref().is_some_and(|deed| deed.variant == self.variant))
    }

    /// The steps of the clients. No client has its badge on one, because that could tell the answer.
    pub fn steps(&self) -> Option<Element> {
        let options = Options { tokens: self.knows_tokens, ..Options::default() };
        let run = Run::of(self.lesson.compile(self.variant, &[]).ok()?);
        Cluster::of(Rc::new(run)).steps(Moment::default(), &options)
    }

    /// The run up to the stop.
    pub fn picture(&self, size: (i32, i32)) -> Element {
        self.cropped(&self.known(size), self.time_of(self.event), size.1)
    }

    /// Empty lifelines, under the nodes as they are at the stop.
    pub fn lifelines(&self) -> Element {
        let (mut picture, _) = self.known(LARGE);
        // “B’s znode is lowest” would suggest that B may go on without asking again.
        if matches!(self.run.mechanism(), Mechanism::Queue(_)) {
            keep_statuses(&mut picture, |_| false);
        }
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

    fn layout(&self, (width, height): (i32, i32)) -> (Picture, StoryRows) {
        let asked = self.question.map(|_| self.event);
        let told = self.beats().map(|(_, at)| at).chain(asked).chain(self.shown()).collect();
        let tokens =
            self.knows_tokens || matches!(self.run.check_at(self.run.end), Check::Token(_));
        let view = StoryView { horizon: self.run.end, ..StoryView::default() };
        layout_story_view(self.run, &StoryLayout { width, height, tokens, told }, &view)
    }

    /// The layout without later events, because the answer may come in the question's instant.
    fn known(&self, size: (i32, i32)) -> (Picture, StoryRows) {
        let ((mut picture, rows), at) = (self.layout(size), self.time_of(self.event));
        let is_known = |from, event| from < at || event <= self.event;
        picture.marks.retain(|mark| is_known(mark.from, mark.event));
        keep_statuses(&mut picture, |status| is_known(status.from, status.event));
        (picture, rows)
    }

    /// A long run loses its beginning. Paper is read from the top, so the heads show the state there.
    fn cropped(&self, (picture, rows): &(Picture, StoryRows), at: Micros, height: i32) -> Element {
        let (excess, mut top) = (picture.y_of(at) + BELOW - height, picture.header_height);
        if excess > 0 {
            top += excess;
            top = first_whole_row(rows, top).filter(|row| *row < picture.y_of(at)).unwrap_or(top);
        }
        let crop = Still { at: Some(at), top: Some(top), ..Still::default() };
        let mut drawn = picture.clone();
        // “Free” or “waits” above a held lock reads as a mistake, and the bars show who has the lock.
        for lane in drawn.lanes.iter_mut().filter(|lane| lane.kind != NodeKind::Resource) {
            lane.statuses.clear();
        }
        for group in &mut drawn.groups {
            group.statuses.clear();
        }
        keep_statuses(&mut drawn, |status| {
            status.from == Micros::default() || picture.y_of(status.from) <= top
        });
        // A screen reader gets no marks, so the picture's name keeps the last state.
        Element {
            children: still(self.run, &drawn, &crop).children,
            ..still(self.run, picture, &crop)
        }
    }
}

fn keep_statuses(picture: &mut Picture, keeps: impl Fn(&LaneStatus) -> bool) {
    let lanes = picture.lanes.iter_mut().map(|lane| &mut lane.statuses);
    for statuses in lanes.chain(picture.groups.iter_mut().map(|group| &mut group.statuses)) {
        statuses.retain(&keeps);
    }
}

/// The top of the first row from `y` on that does not go on with a call above it.
fn first_whole_row(rows: &StoryRows, y: i32) -> Option<i32> {
    let mut calls = Vec::new();
    for text in &rows.texts {
        let call = text.exchanges.first().and_then(|exchange| exchange.request);
        let goes_on = call.is_some_and(|call| calls.contains(&call));
        if let Some(area) = rows.area_of(text).filter(|area| area.top >= y && !goes_on) {
            return Some(area.top);
        }
        calls.extend(call);
    }
    None
}
