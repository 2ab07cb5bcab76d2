//! Keeps the words true: shows the slide that `slide_fit` finds for the learner's run, if any.

use lockscope_lesson::Variant;
use lockscope_lesson::live::LiveValue;

use super::role::StoryRole;
use super::script::Content;
use super::slide_fit::SlideFit;
use super::{Fit, Stride};
use crate::{Destination, State};

impl State {
    /// What decides which slides describe the run on screen.
    pub(crate) fn fits(&self) -> SlideFit<'_> {
        SlideFit {
            lesson: self.lesson(),
            script: &self.story.script,
            written: self.current.written(),
            show: self.show(),
            variant: self.variant(),
            edits: self.edits(),
            has_own_seed: self.lesson().scenario.seed == self.current.own_seed(),
        }
    }

    /// The start page, a problem and the sandbox have a run, but no story.
    pub fn has_story(&self) -> bool {
        !self.lesson().beats.is_empty() || self.lesson().is_quiz()
    }

    /// Whether the words of the slide are on screen. A task or the learner's own run replaces them.
    pub fn shows_slide(&self) -> bool {
        self.story.tasks.level.is_none()
            && self.workbench.selection().perspective.is_none()
            && (self.story.fit != Fit::Other || self.holds_for_this_run())
    }

    /// Whether the slide's words hold although they were written for another run.
    fn holds_for_this_run(&self) -> bool {
        if let Content::Point(point) = self.slide().content {
            // The learner may change a point's runs, but any other run says nothing about it.
            let name = &self.lesson().variants[self.variant()].name;
            return self.lesson().debate[point].runs.iter().any(|run| run.variant.text == *name);
        }
        if self.slide().content == Content::End {
            // Outside the workbench, the summary would hide another run on a phone.
            return self.workbench.is_open();
        }
        self.deed().is_some_and(|deed| deed.goal.is_some())
            || self.deed_is_done()
            || self.linked_run().is_some()
    }

    /// The lesson's variant that is on screen unchanged.
    pub fn exact_variant(&self) -> Option<&Variant> {
        let mut nearest = [self.variant(), self.show().variant].into_iter();
        self.lesson().variants.get(nearest.find(|index| self.fits().is_exactly(*index))?)
    }

    /// The variant on screen, if it is another run that the slide links to.
    pub fn linked_run(&self) -> Option<&Variant> {
        let part = self.slide().content.part(self.lesson())?;
        let variant = self.exact_variant().filter(|_| self.story.fit == Fit::Other)?;
        part.blocks.iter().any(|b| b.links_to(&variant.name)).then_some(variant)
    }

    /// The live numbers that differ from a variant's, with the variant's values. Empty if anything
    /// else differs too.
    pub fn changed_numbers(&self, variant: usize) -> Vec<(&str, LiveValue)> {
        self.fits().changed_numbers(variant)
    }

    /// Whether the run differs from the slide's in nothing but live numbers.
    pub fn has_own_numbers(&self) -> bool {
        !self.changed_numbers(self.slide().variant).is_empty()
    }

    /// Finds the slide that a link leads to.
    pub(crate) fn open_story(&mut self, place: &Destination) {
        let mut slides = self.story.script.slides.iter();
        let named = slides.position(|slide| Some(slide.content.id(self.lesson())) == place.part);
        let names_a_moment = place.event.is_some()
            || place.time.is_some()
            || place.variant.is_some()
            || place.level.is_some();
        if !names_a_moment && self.fits().is_exactly(0) {
            self.open_first_slide(named.unwrap_or(0));
        } else if let Some(index) = named {
            self.set_slide(index);
            // The sender had seen the run up to the slide, even if the playhead is before it.
            let told = self.head_of_slide(self.slide());
            if self.story.fit != Fit::Other && told.event > self.head().event {
                self.stage.set_seen(told);
            }
        } else {
            self.set_slide(0);
            self.find_slide(self.story.script.slides.len());
        }
        self.story.run_id = self.run_key().id();
    }

    fn open_first_slide(&mut self, index: usize) {
        let page = self.page.clone();
        self.open_slide(index);
        // Opening a page is nothing to announce or to undo.
        self.page = page;
        self.set_undo(Vec::new(), Vec::new());
        let seen = self.head().at;
        self.player().set_seen(seen);
    }

    /// Goes to the slide below `limit` that the playhead has passed last in this run, if any.
    fn find_slide(&mut self, limit: usize) {
        if let Some(index) = self.fits().last_passed(self.head(), limit) {
            self.set_slide(index);
        }
    }

    /// Makes the run on screen the learner's own, even if it differs from the story's in one number.
    pub(crate) fn leave_story(&mut self) {
        (self.story.run_id, self.story.fit) = (self.run_key().id(), Fit::Other);
    }

    /// Chooses the words after an action. `from` is the playhead's event before it.
    pub(crate) fn keep_words_true(&mut self, before: &State, role: StoryRole, from: Option<u32>) {
        // New words would take the dragged field from under the pointer.
        if self.current.editing().drag.is_some() || self.current.editing().tuning {
            return;
        }
        let run_id = self.run_key().id();
        let new_run = std::mem::replace(&mut self.story.run_id, run_id) != run_id;
        if role == StoryRole::Leads {
            return;
        }
        if !self.has_story() {
            self.set_slide(self.story.slide);
        } else if new_run {
            self.fit_words_to_run(before);
        } else if self.head().event > from && self.story.slide == before.story.slide {
            self.fit_words_to_playhead(from);
        }
    }

    /// Chooses the words after the learner has changed the run.
    pub(super) fn fit_words_to_run(&mut self, before: &State) {
        let index = self.story.slide;
        self.set_slide(index);
        if self.story.tasks.level.is_some() || self.judge_deed(before) {
            return;
        }
        self.set_slide(self.fits().in_place_of(index));
        if self.story.fit != Fit::Other {
            if !self.workbench.is_open() {
                self.jump(self.head_of_slide(self.slide()));
            }
        } else if self.holds_for_this_run() {
        } else if self.has_own_numbers() {
            self.jump(self.show().end());
            self.done(self.short_verdict().unwrap_or_default());
        } else if let Some(deed) = self.fits().undone_deed(self.story.slide) {
            self.set_slide(deed);
        } else if self.workbench.is_open() {
            // In the story view the learner keeps their place, and the main button leads back to it.
            self.find_slide(self.story.script.end);
        }
    }

    /// Lets the words follow a playhead that moved forward from `from`. A move back keeps them, so
    /// that the learner can look at what they describe.
    fn fit_words_to_playhead(&mut self, from: Option<u32>) {
        if self.story.tasks.level.is_some() || self.is_travelling() {
            return;
        }
        if self.story.fit == Fit::Other {
            if (self.workbench.is_open() || self.story.slide == 0) && !self.holds_for_this_run() {
                self.find_slide(self.story.script.end);
            }
            return;
        }
        for index in self.fits().passed_since(self.story.slide, from, self.head()) {
            if self.slide_at(index).content.question().is_some() && !self.workbench.is_open() {
                self.story.stride = Stride::Slide;
                return self.arrive_at(index);
            }
            self.story.slide = index;
        }
    }
}
