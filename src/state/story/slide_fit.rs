//! Decides which slides describe a run. It changes nothing, and knows nothing of the page.
//!
//! A slide's words still hold if a pause goes from 12 s to 13 s with the same outcome. Otherwise the
//! page describes the run itself. So no tool needs to know the story.

use std::rc::Rc;

use lockscope_core::run::{Edit, EditArgument, Run};
use lockscope_lesson::live::{self, LiveValue};
use lockscope_lesson::{Lesson, cells_at_end};
use lockscope_narrate as narrate;
use lockscope_player::Playhead;

use super::Fit;
use super::script::{Content, Script, Slide, variant_index};
use crate::current_run::shown_run::{ShownRun, own_edits};

/// The run on screen, beside the runs that a lesson's words were written for.
#[derive(Clone, Copy)]
pub(crate) struct SlideFit<'s> {
    pub lesson: &'s Lesson,
    pub script: &'s Script,
    /// The run of each variant that has words.
    pub written: &'s [Option<Rc<Run>>],
    /// The run on screen, with its variant and its edits.
    pub show: &'s ShownRun,
    pub variant: usize,
    pub edits: &'s [String],
    /// The run on screen has the lesson's seed.
    pub has_own_seed: bool,
}

impl<'s> SlideFit<'s> {
    fn has_scene_of(self, variant: usize) -> bool {
        let variants = &self.lesson.variants;
        self.has_own_seed && variants[variant].same_scene(&variants[self.variant])
    }

    /// Whether the run is this variant's, unchanged.
    pub fn is_exactly(self, variant: usize) -> bool {
        let (own, run) = (own_edits(self.lesson, variant), &self.show.run);
        // A switch appends its edit, so the order may differ. Then only the run can tell.
        let same_run = |written: &Run| {
            own.len() == self.edits.len()
                && written.compiled.edits.iter().all(|edit| run.compiled.edits.contains(edit))
                && written.record.events == run.record.events
        };
        self.has_scene_of(variant)
            && (own == self.edits || self.written[variant].as_deref().is_some_and(same_run))
    }

    /// How well words about this variant describe the run.
    pub fn of(self, variant: usize) -> Fit {
        if self.is_exactly(variant) {
            return Fit::Exact;
        }
        let same_outcome = |written: &Run| {
            let mut parts = self.script.slides.iter().filter(|slide| {
                slide.variant == variant && matches!(slide.content, Content::Part(_))
            });
            narrate::Ending::of(written) == self.show.headline.ending
                && cells_at_end(written) == cells_at_end(&self.show.run)
                && parts.all(|slide| self.event(*slide).is_some())
        };
        let retimed = !self.changed_numbers(variant).is_empty()
            && self.written[variant].as_deref().is_some_and(same_outcome);
        if retimed { Fit::Retimed } else { Fit::Other }
    }

    /// How well the slide with this index describes the run.
    pub fn of_slide(self, index: usize) -> Fit {
        let slide = self.script.slides[index];
        let has_sweep = slide.content.part(self.lesson).is_some_and(|part| part.sweep.is_some());
        match self.of(slide.variant) {
            // The chart would hide a run with other numbers.
            Fit::Retimed if has_sweep => Fit::Other,
            fit => fit,
        }
    }

    /// The live numbers that differ from a variant's, with the variant's values. Empty if anything
    /// else differs too.
    pub fn changed_numbers(self, variant: usize) -> Vec<(&'s str, LiveValue)> {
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

    /// A slide's event in the run.
    pub fn event(self, slide: Slide) -> Option<u32> {
        match slide.content {
            Content::Part(beat) => self.show.beats[beat].as_ref().ok().copied(),
            Content::Question(index) => self.show.questions[index].map(|(asked, _)| asked),
            Content::Feedback(index) => self.show.questions[index].map(|(_, shown)| shown),
            Content::Opening
            | Content::Intro
            | Content::Card(_)
            | Content::Point(_)
            | Content::End => None,
        }
    }

    /// Whether to skip a slide. A prediction quotes numbers from its run, so it is skipped once the
    /// learner has changed a live number. A "why" question is kept, because its answer still holds.
    pub fn skips(self, index: usize) -> bool {
        let slide = self.script.slides[index];
        let question = slide.content.question().map(|index| &self.lesson.predictions[index]);
        question.is_some_and(|question| !question.asks_why())
            && self.of(slide.variant) == Fit::Retimed
    }

    /// The slide after this one. The points of a debate follow each other, and all else of *Go deeper*
    /// leads back to the end.
    pub fn after(self, index: usize) -> usize {
        let end = self.script.end;
        let next = self.script.slides.get(index + 1).map(|slide| slide.content);
        if index > end && matches!(next, Some(Content::Point(_))) {
            return index + 1;
        }
        (index + 1..end).find(|next| !self.skips(*next)).unwrap_or(end)
    }

    /// The slide before this one.
    pub fn before(self, index: usize) -> usize {
        (0..index).rev().find(|earlier| !self.skips(*earlier)).unwrap_or(0)
    }

    /// This slide, or the one that stands in for it if it is skipped.
    pub fn in_place_of(self, index: usize) -> usize {
        let (slides, later) = (&self.script.slides, self.after(index));
        let is_answered = matches!(slides[index].content, Content::Feedback(_));
        match self.skips(index) {
            false => index,
            true if is_answered && slides[later].variant == slides[index].variant => later,
            true => self.before(index),
        }
    }

    /// The slide below `limit` that the playhead has passed last in this run, if any.
    pub fn last_passed(self, head: Playhead, limit: usize) -> Option<usize> {
        let slides = &self.script.slides;
        // A case's opening shows a late event, but comes before all parts.
        let start = |slide: Slide| slide.event.filter(|_| slide.content != Content::Opening);
        let passed = (0..limit).filter(|index| {
            let slide = slides[*index];
            let told = matches!(slide.content, Content::Opening | Content::Part(_));
            told && start(slide) <= head.event && self.is_exactly(slide.variant)
        });
        passed.rev().max_by_key(|index| start(slides[*index]))
    }

    /// The earlier slide whose deed leads to this one, if the learner has just taken that deed back.
    pub fn undone_deed(self, index: usize) -> Option<usize> {
        let slides = &self.script.slides;
        (0..index).rev().find(|earlier| {
            let slide = slides[*earlier];
            let deed = slide.content.deed(self.lesson);
            let leads_to = deed.map(|deed| variant_index(self.lesson, &deed.variant));
            leads_to == Some(slides[index].variant) && self.of(slide.variant) != Fit::Other
        })
    }

    /// The slides after this one that a playhead has passed on its way forward from an event.
    pub fn passed_since(self, index: usize, from: Option<u32>, head: Playhead) -> Vec<usize> {
        let slides = &self.script.slides;
        let is_told = |next: &usize| slides[*next].content != Content::Intro && !self.skips(*next);
        let is_passed = |next: &usize| {
            let event = self.event(slides[*next]);
            slides[*next].variant == slides[index].variant && from < event && event <= head.event
        };
        (index + 1..self.script.end).filter(is_told).take_while(is_passed).collect()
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
