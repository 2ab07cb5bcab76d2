//! Keeps the words true: decides which slide, if any, describes the run that the learner has made.

use lockscope_core::run::{Edit, EditArgument, Run};
use lockscope_lesson::live::{self, LiveValue};
use lockscope_lesson::{Variant, cells_at_end};
use lockscope_narrate as narrate;

use super::model::{Fit, Stride};
use super::script::{Content, variant_index};
use super::{Destination, State, own_edits};

impl State {
    /// Whether the words of the slide are on screen. A task or the learner's own run replaces them.
    pub fn shows_slide(&self) -> bool {
        self.tasks.level.is_none()
            && self.selection.perspective.is_none()
            && (self.story.fit != Fit::Other || self.holds_for_this_run())
    }

    /// Whether the slide's words hold although they were written for another run.
    fn holds_for_this_run(&self) -> bool {
        if let Content::Point(point) = self.slide().content {
            // The learner may change a point's runs, but any other run says nothing about it.
            let name = &self.lesson.variants[self.variant].name;
            return self.lesson.debate[point].runs.iter().any(|run| run.variant.text == *name);
        }
        if self.slide().content == Content::End {
            // Outside the workbench, the summary would hide another run on a phone.
            return self.workbench;
        }
        self.deed().is_some_and(|deed| deed.goal.is_some())
            || self.deed_is_done()
            || self.linked_run().is_some()
    }

    /// The lesson's variant that is on screen unchanged.
    pub fn exact_variant(&self) -> Option<&Variant> {
        let mut nearest = [self.variant, self.show.variant].into_iter();
        self.lesson.variants.get(nearest.find(|index| self.is_exactly(*index))?)
    }

    /// The variant on screen, if it is another run that the slide links to.
    pub fn linked_run(&self) -> Option<&Variant> {
        let Content::Part(beat) = self.slide().content else { return None };
        let variant = self.exact_variant().filter(|_| self.story.fit == Fit::Other)?;
        self.lesson.beats[beat].blocks.iter().any(|b| b.links_to(&variant.name)).then_some(variant)
    }

    fn has_scene_of(&self, variant: usize) -> bool {
        let variants = &self.lesson.variants;
        self.lesson.scenario.seed == self.own_seed
            && variants[variant].same_scene(&variants[self.variant])
    }

    fn is_exactly(&self, variant: usize) -> bool {
        let own = own_edits(&self.lesson, variant);
        // A switch appends its edit, so the order may differ. Then only the run can tell.
        let same_run = |written: &Run| {
            own.len() == self.edits.len()
                && written.compiled.edits.iter().all(|e| self.show.run.compiled.edits.contains(e))
                && written.record.events == self.show.run.record.events
        };
        self.has_scene_of(variant)
            && (own == self.edits || self.written[variant].as_deref().is_some_and(same_run))
    }

    /// How well words about this variant describe the run on screen.
    pub(super) fn fit(&self, variant: usize) -> Fit {
        if self.is_exactly(variant) {
            return Fit::Exact;
        }
        let same_outcome = |written: &Run| {
            let mut parts = self.story.script.slides.iter().filter(|slide| {
                slide.variant == variant && matches!(slide.content, Content::Part(_))
            });
            narrate::result(written).word == self.show.headline.word
                && cells_at_end(written) == cells_at_end(&self.show.run)
                && parts.all(|slide| self.event_of_slide(*slide).is_some())
        };
        let retimed = !self.changed_numbers(variant).is_empty()
            && self.written[variant].as_deref().is_some_and(same_outcome);
        if retimed { Fit::Retimed } else { Fit::Other }
    }

    /// The live numbers that differ from a variant's, with the variant's values. Empty if anything
    /// else differs too.
    pub fn changed_numbers(&self, variant: usize) -> Vec<(&str, LiveValue)> {
        let (names, run) = (self.lesson.live_names(), &*self.show.run);
        let comparable = |written: &&Run| {
            self.has_scene_of(variant)
                && without_numbers(written, &names) == without_numbers(run, &names)
        };
        let Some(written) = self.written[variant].as_deref().filter(comparable) else {
            return Vec::new();
        };
        let values = names.iter().filter_map(|name| Some((*name, live::value(written, name)?)));
        values.filter(|(name, value)| live::value(run, name) != Some(*value)).collect()
    }

    /// Whether the run differs from the slide's in nothing but live numbers.
    #[doc(hidden)]
    pub fn has_own_numbers(&self) -> bool {
        !self.changed_numbers(self.slide().variant).is_empty()
    }

    /// Finds the slide that a link leads to.
    pub(super) fn open_story(&mut self, place: &Destination) {
        let mut slides = self.story.script.slides.iter();
        let named = slides.position(|slide| Some(slide.content.id(&self.lesson)) == place.part);
        let names_a_moment = place.event.is_some()
            || place.time.is_some()
            || place.variant.is_some()
            || place.level.is_some();
        if !names_a_moment && self.is_exactly(0) {
            self.open_first_slide(named.unwrap_or(0));
        } else if let Some(index) = named {
            self.set_slide(index);
            // The sender had seen the run up to the slide, even if the playhead is before it.
            let told = self.head_of_slide(self.slide());
            if self.story.fit != Fit::Other && told.event > self.head.event {
                (self.playback.seen, self.stage.furthest_event) = (told.at, told.event);
            }
        } else {
            self.set_slide(0);
            self.find_slide(self.story.script.slides.len());
        }
        self.story.run_id = self.run_key().id();
    }

    fn open_first_slide(&mut self, index: usize) {
        let spoken = self.notices.spoken.clone();
        self.open_slide(index);
        // Opening a page is nothing to announce or to undo.
        self.notices.spoken = spoken;
        self.editing.past.clear();
        self.playback.seen = self.head.at;
    }

    /// Goes to the slide below `limit` that the playhead has passed last in this run, if any.
    fn find_slide(&mut self, limit: usize) {
        let passed = (0..limit).filter(|index| {
            let slide = self.slide_at(*index);
            let told = matches!(slide.content, Content::Opening | Content::Part(_));
            told && slide.event <= self.head.event && self.is_exactly(slide.variant)
        });
        if let Some(index) = passed.rev().max_by_key(|index| self.slide_at(*index).event) {
            self.set_slide(index);
        }
    }

    /// Chooses the words after the learner has changed the run.
    pub(super) fn fit_words_to_run(&mut self, before: &State) {
        let index = self.story.slide;
        self.set_slide(index);
        if self.tasks.level.is_some() || self.judge_deed(before) {
            return;
        }
        if self.skips(index) {
            let answered = matches!(self.slide().content, Content::Feedback(_));
            let earlier = (0..index).rev().find(|index| !self.skips(*index)).unwrap_or(0);
            let later = Some(self.slide_after(index))
                .filter(|later| answered && self.slide_at(*later).variant == self.slide().variant);
            self.set_slide(later.unwrap_or(earlier));
        }
        let retimed = !self.changed_numbers(self.slide().variant).is_empty();
        if self.story.fit != Fit::Other {
            if !self.workbench {
                self.jump(self.head_of_slide(self.slide()));
            }
        } else if self.holds_for_this_run() {
        } else if retimed {
            self.jump(self.show.end());
            self.done(self.short_verdict().unwrap_or_default());
        } else if let Some(deed) = self.undone_deed() {
            self.set_slide(deed);
        } else if self.workbench {
            // In the story view the learner keeps their place, and the main button leads back to it.
            self.find_slide(self.story.script.end);
        }
    }

    /// The slide whose deed the learner has just taken back.
    fn undone_deed(&self) -> Option<usize> {
        (0..self.story.slide).rev().find(|index| {
            let slide = self.slide_at(*index);
            let leads_to =
                slide.content.deed(&self.lesson).map(|d| variant_index(&self.lesson, &d.variant));
            leads_to == Some(self.slide().variant) && self.fit(slide.variant) != Fit::Other
        })
    }

    /// Lets the words follow a playhead that moved forward from `from`. A move back keeps them, so
    /// that the learner can look at what they describe.
    pub(super) fn fit_words_to_playhead(&mut self, from: Option<u32>) {
        if self.tasks.level.is_some() || self.is_travelling() {
            return;
        }
        if self.story.fit == Fit::Other {
            if (self.workbench || self.story.slide == 0) && !self.holds_for_this_run() {
                self.find_slide(self.story.script.end);
            }
            return;
        }
        for index in self.story.slide + 1..self.story.script.end {
            let slide = self.slide_at(index);
            let event = self.event_of_slide(slide);
            if slide.content == Content::Intro || self.skips(index) {
                continue;
            }
            if slide.variant != self.slide().variant || event <= from || event > self.head.event {
                return;
            }
            if slide.content.question().is_some() && !self.workbench {
                self.story.stride = Stride::Slide;
                return self.arrive_at(index);
            }
            self.story.slide = index;
        }
    }
}

/// A run's edits without the values of these live numbers.
fn without_numbers(run: &Run, names: &[&str]) -> Vec<Edit> {
    let edits = run.compiled.edits.iter().cloned().enumerate();
    edits
        .filter_map(|(index, edit)| {
            if !names.iter().any(|name| live::edit_index(run, name) == Some(index)) {
                return Some(edit);
            }
            edit.setting().is_none().then_some(Edit {
                lasts: None,
                argument: EditArgument::None,
                ..edit
            })
        })
        .collect()
}
