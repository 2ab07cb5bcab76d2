//! Moves through the story: plays to the next slide, and waits there.

use std::rc::Rc;

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{Event, EventId};
use lockscope_core::systems::Check;
use lockscope_lesson::{Deed, anchor};
use lockscope_narrate::{Explained, Headline};

use super::script::{Content, Slide, variant_index};
use super::{Fit, Pace, Stride};
use crate::State;
use crate::action::StoryAction;
use crate::current_run::Snapshot;
use crate::stage::{Playhead, View};

impl State {
    pub(crate) fn reduce_story(&mut self, action: StoryAction) {
        match action {
            StoryAction::Next => self.go_on(Stride::Slide),
            StoryAction::GoOn => self.go_on(Stride::GuardedSlide),
            StoryAction::Back => self.go_back(),
            StoryAction::Read(slide) => self.end_guard(slide),
            StoryAction::Open(content) => self.open_content(content),
            StoryAction::Resume => self.resume(),
            StoryAction::Follow(variant) => self.follow_link(variant),
            StoryAction::MovePause(instruction) => self.move_pause(instruction),
        }
    }

    /// The slide on screen.
    pub fn slide(&self) -> Slide {
        self.slide_at(self.story.slide)
    }

    pub(crate) fn slide_at(&self, index: usize) -> Slide {
        self.story.script.slides[index]
    }

    /// What the slide on screen asks the learner to do.
    pub fn deed(&self) -> Option<&Deed> {
        self.slide().content.deed(self.lesson())
    }

    /// Whether the story plays towards its next slide.
    pub fn is_travelling(&self) -> bool {
        matches!(self.story.pace, Pace::Travel(_))
    }

    /// Whether the playhead has reached the last event.
    pub fn at_end(&self) -> bool {
        self.head().event.is_some() && self.head().event == self.show().last()
    }

    /// The verdict up to the playhead.
    pub fn verdict(&self) -> Option<Rc<Headline>> {
        self.show().result(self.head())
    }

    /// That verdict with its explanation and evidence, once the workbench's code has loaded.
    pub fn explained_verdict(&self) -> Option<Rc<Explained>> {
        (self.workbench.logic()?.explained)(self.show(), self.head())
    }

    /// Whether the shown verdict already matches the verdict on the whole run.
    pub fn knows_outcome(&self) -> bool {
        self.verdict().is_some_and(|so_far| so_far.ending == self.show().headline.ending)
    }

    /// Whether the picture shows tokens: once the words speak of them, or the storage compares them.
    pub fn shows_tokens(&self) -> bool {
        // Without a story, no words will come that explain them.
        // One with a name of its own, such as a czxid, waits until the storage checks it.
        self.lesson().beats.is_empty()
            && !self.stage.hidden_details().tokens
            && self.show().run.has_ordered_tokens()
            && self.show().run.names().wording.token == "token"
            || self.story.slide >= self.story.script.tokens_from && !self.lesson().is_quiz()
            || self.story.tasks.level.is_some()
                && self.story.script.tokens_from <= self.story.script.end
            || matches!(self.show().run.check_at(self.show().run.end), Check::Token(_))
    }

    /// Whether the story is on screen with one of its own runs.
    pub fn shows_story(&self) -> bool {
        // Some slides, such as one with a goal, stay beside a run of the learner's own.
        self.shows_slide() && (self.story.fit != Fit::Other || self.exact_variant().is_some())
    }

    /// The events of this run that the words speak of.
    pub fn told_events(&self) -> Vec<EventId> {
        let variant = match (self.story.pace, self.story.fit) {
            (Pace::Travel(target), _) => self.slide_at(target).variant,
            (_, Fit::Exact | Fit::Retimed) => self.slide().variant,
            (_, Fit::Other) => self.show().variant,
        };
        let slides = self.story.script.slides.iter().filter(|slide| slide.variant == variant);
        slides.filter_map(|slide| self.fits().event(*slide)).map(EventId).collect()
    }

    pub(crate) fn head_of_slide(&self, slide: Slide) -> Playhead {
        match slide.content {
            Content::End => self.show().end(),
            Content::Opening if self.fits().is_exactly(slide.variant) => {
                self.show().head(slide.event)
            }
            // The run of an unsorted card would give its tray away.
            Content::Card(card) if self.story.answers.trays[card].is_some() => self.show().end(),
            Content::Point(_) => self.show().head(Some(self.show().decided)),
            _ => self.show().head(self.fits().event(slide)),
        }
    }

    pub(crate) fn go_on(&mut self, stride: Stride) {
        self.story.stride = stride;
        match self.story.pace {
            Pace::Travel(target) => self.arrive_at(target),
            // The press was meant for the slide before.
            Pace::Guard => {}
            Pace::Still if !self.shows_slide() => self.open_slide(self.story.slide),
            Pace::Still => self.leave_slide(),
        }
    }

    fn leave_slide(&mut self) {
        let index = self.story.slide;
        if let Some(deed) = self.deed().filter(|_| !self.deed_is_done()) {
            let variant = variant_index(self.lesson(), &deed.variant);
            let before = self.show().run.clone();
            self.change_variant(variant);
            return self.play_deed(index, &before);
        }
        let next = self.go_past(index);
        let variant = self.slide_at(next).variant;
        if self.lesson().is_quiz() && (index == 0 || variant != self.slide().variant) {
            // No part tells a quiz's run, so it plays from its start beside the words that it leads to.
            self.load_variant(variant);
            self.rewind();
            self.set_slide(next);
            return self.travel_to(next);
        }
        if !self.can_stay_for(variant) {
            // The words on screen do not describe the next run, so it is not played under them.
            self.load_variant(variant);
            return self.arrive_at(next);
        }
        if self.slide().content == Content::Opening && self.slide().event.is_some() {
            // A case has shown its symptom, and now tells how it came about.
            self.rewind();
        }
        self.travel_to(next);
    }

    /// Returns the slide that follows this one.
    fn go_past(&mut self, index: usize) -> usize {
        let next = self.fits().after(index);
        self.story.has_led_to_end |= index < next && next == self.story.script.end;
        next
    }

    /// Whether the learner has followed the lesson to its end.
    pub fn has_finished(&self) -> bool {
        self.story.has_led_to_end
            && self.slide().content == Content::End
            && !self.lesson().is_quiz()
    }

    /// Goes to the run's start, as if the learner had seen none of it.
    fn rewind(&mut self) {
        self.jump(Playhead::default());
        self.stage.set_seen(Playhead::default());
    }

    /// Plays the run that a deed has made, from just before it differs from the run `before`.
    pub(super) fn play_deed(&mut self, deed: usize, before: &Run) {
        self.jump(self.show().head(last_shared_moment(before, &self.show().run)));
        let next = self.go_past(deed);
        if deed < self.story.script.end && self.fits().of(self.slide_at(next).variant) != Fit::Other
        {
            return self.travel_to(next);
        }
        // No words describe this run, so it plays under those of the deed.
        self.set_slide(deed);
        self.player().play();
    }

    fn travel_to(&mut self, target: usize) {
        if self.fits().event(self.slide_at(target)) <= self.head().event {
            return self.arrive_at(target);
        }
        self.story.pace = Pace::Travel(target);
        self.player().play();
    }

    /// Shows a slide of the run on screen. The story waits there.
    pub(crate) fn arrive_at(&mut self, index: usize) {
        let slide = self.slide_at(index);
        self.jump(self.head_of_slide(slide));
        self.story.pace = match slide.content {
            Content::Question(_) if self.story.stride != Stride::Slide => Pace::Guard,
            _ => Pace::Still,
        };
        self.set_slide(index);
        self.story.debate.run = 0;
        self.done(self.slide_announcement());
    }

    pub(super) fn set_slide(&mut self, index: usize) {
        self.story.slide = index;
        self.story.fit = self.fits().of_slide(index);
    }

    fn end_guard(&mut self, slide: usize) {
        if self.story.pace == Pace::Guard && slide == self.story.slide {
            self.story.pace = Pace::Still;
        }
    }

    /// Stops the story, because the learner does something else.
    pub(crate) fn hold_story(&mut self) {
        if let Pace::Travel(target) = self.story.pace {
            self.player().stop();
            // After a deed, the words on screen belong to another run.
            if self.slide_at(target).variant != self.slide().variant {
                self.arrive_at(target);
            }
        }
        self.story.pace = Pace::Still;
    }

    /// Whether *Back* leads anywhere.
    pub fn can_go_back(&self) -> bool {
        self.has_story() && (self.story.slide > 0 || !self.shows_slide() || self.is_travelling())
    }

    fn go_back(&mut self) {
        let now = self.story.slide;
        // On the way to the next slide, the one before is the one that was just left.
        if !self.shows_slide() || self.is_travelling() {
            return self.open_slide(now);
        }
        let earlier = self.fits().before(now);
        let is_in_debate = matches!(self.slide().content, Content::Point(_));
        self.turn_to_slide(if is_in_debate { earlier } else { earlier.min(self.story.script.end) });
    }

    pub(super) fn open_content(&mut self, content: Content) {
        if let Some(index) = self.story.script.position(content) {
            self.turn_to_slide(index);
        }
    }

    /// Shows a slide and waits there. Changed live numbers stay if its words hold with them.
    fn turn_to_slide(&mut self, index: usize) {
        if !self.shows_slide() || self.fits().skips(index) || index > self.story.script.end {
            return self.open_slide(index);
        }
        self.change_variant(self.slide_at(index).variant);
        self.story.stride = Stride::Slide;
        self.arrive_at(index);
    }

    /// Shows a slide with the run that it was written for, and waits there.
    pub(crate) fn open_slide(&mut self, index: usize) {
        self.load_variant(self.slide_at(index).variant);
        self.set_level(None);
        self.workbench.end_perspective();
        self.story.stride = Stride::Slide;
        self.arrive_at(index);
    }

    /// Returns to the slide, and to the picture that its words are about.
    fn resume(&mut self) {
        self.open_slide(self.story.slide);
        if self.chosen_tab() != Some(View::Both) {
            self.open_picture(None);
        }
    }

    /// Puts one of the lesson's own runs on screen.
    pub(super) fn load_variant(&mut self, variant: usize) {
        let (before, run_key) = (self.snapshot(), self.own_run_key(variant));
        let wanted = Snapshot { level: before.level, run_key, head: Playhead::default() };
        if wanted.run_key != before.run_key && self.restore(wanted, "") {
            self.remember(before);
        }
    }

    /// Shows a run that the words link to, where its outcome is visible.
    fn follow_link(&mut self, index: usize) {
        if index == self.slide().variant {
            return self.open_slide(self.story.slide);
        }
        let lesson = self.lesson().clone();
        let Some(variant) = lesson.variants.get(index) else { return };
        self.hold_story();
        self.load_variant(index);
        let named = variant.at.as_ref().and_then(|at| anchor(&self.show().run, &at.text).ok());
        self.jump(self.show().head(Some(named.map_or(self.show().decided, |event| event.0))));
        self.set_slide(self.story.slide);
        self.done(format!(
            "{}. {}",
            variant.title,
            variant.shows.as_deref().unwrap_or(&self.show().headline.word)
        ));
    }
}

/// The last event before the moment at which `after` differs from `before`.
pub(super) fn last_shared_moment(before: &Run, after: &Run) -> Option<u32> {
    let events = &after.record.events;
    // Only what the picture shows counts: a setting also changes the contents of earlier events.
    let outline = |e: &Event<Testimony>| (event::kind(e), e.at, e.node);
    let pairs = before.record.events.iter().zip(events);
    let shared = pairs.take_while(|(one, other)| outline(one) == outline(other)).count();
    let differs_at = events.get(shared).map_or(after.end, |event| event.at);
    (events.partition_point(|event| event.at < differs_at) as u32).checked_sub(1)
}
