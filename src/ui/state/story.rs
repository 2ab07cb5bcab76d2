//! Story progress: the current beat, turning to the next, and the verdict's visibility.

use std::rc::Rc;

use super::action::{EditAction, StoryAction};
use super::playhead::Playhead;
use super::{State, own_edits};
use crate::lesson::{Variant, anchor};
use crate::narrate::Headline;
use crate::ui::strings;

impl State {
    /// Whether playing leads to the story's next part.
    pub fn is_travelling(&self) -> bool {
        self.playback.playing && self.stop_at_beats
    }

    /// Whether the picture shows tokens.
    pub fn shows_tokens(&self) -> bool {
        self.show.run.compiled.setup.tokens
    }

    /// The events that the words speak of.
    pub fn told_events(&self) -> Vec<crate::sim::EventId> {
        self.show.halts(true).into_iter().map(crate::sim::EventId).collect()
    }

    /// The events at which the open question is asked and decided.
    pub fn open_question(&self) -> Option<(u32, u32)> {
        self.show.questions[self.question().filter(|q| !self.answered(*q))?]
    }

    /// The event that decided the question.
    pub fn ringed(&self) -> Option<u32> {
        Some(self.show.questions[self.question()?]?.1)
    }

    pub(super) fn reduce_story(&mut self, action: StoryAction) {
        match action {
            StoryAction::Beat(beat) => self.turn(beat),
            StoryAction::Next(forward) => self.turn_story(forward),
            StoryAction::Follow(index) => self.follow(index),
            StoryAction::Resume => {}
            StoryAction::StopAtBeats(stop) => self.stop_at_beats = stop,
        }
    }

    /// The beat whose text is shown: normally the last one reached.
    pub fn beat(&self) -> Option<usize> {
        let event = self.head.event;
        let happened = |i: &&usize| match self.show.beats.get(**i) {
            Some(Ok(at)) => Some(*at) <= event,
            _ => false,
        };
        self.turned
            .or_else(|| self.linked())
            .or(self.told)
            .or_else(|| self.show.story.iter().rev().find(happened).copied())
    }

    /// Whether the playhead is exactly at the event that the current text describes.
    pub fn stands_at_beat(&self) -> bool {
        let of_beat = || self.show.beats.get(self.beat()?)?.as_ref().ok().copied();
        // A linked variant's text describes the position that the variant names.
        let there = |variant: &Variant| anchor(&self.show.run, &variant.at.as_ref()?.text).ok();
        let event = self.followed().and_then(there).map(|event| event.0).or_else(of_beat);
        self.strayed().is_none() && event.is_some() && event == self.head.event
    }

    /// The variant that the run diverged from, once the story no longer applies.
    pub fn strayed(&self) -> Option<usize> {
        let told = self.turned.is_some() || self.linked().is_some();
        let (event, variant) = self.show.leaves.filter(|_| !told)?;
        (Some(event) <= self.head.event).then_some(variant)
    }

    /// Whether the story text is shown. Tasks, cards, pending questions, a diverged run and a
    /// node's perspective all replace it.
    pub fn tells_story(&self) -> bool {
        self.tasks.level.is_none()
            && self.cards.sorting.is_none()
            && self.looking().is_none()
            && self.toward.is_none()
            && self.strayed().is_none()
            && self.selection.perspective.is_none()
    }

    /// Whether the playhead has reached the last event.
    pub fn at_end(&self) -> bool {
        self.head.event.is_some() && self.head.event == self.show.last()
    }

    /// The neighbouring beat in the order of the lesson.
    pub fn neighbour(&self, forward: bool) -> Option<usize> {
        let story = &self.show.story;
        match (self.beat(), forward) {
            (Some(beat), false) if self.strayed().is_some() => Some(beat),
            (None, true) => story.first().copied().or(Some(0)),
            (None, false) => None,
            (Some(beat), true) => Some(beat + 1),
            (Some(beat), false) => beat.checked_sub(1),
        }
        .filter(|i| *i < self.lesson.beats.len())
    }

    /// The verdict up to the playhead. Hidden while the learner is asked for an observation.
    pub fn verdict(&self) -> Option<Rc<Headline>> {
        if self.looking().is_some() { None } else { self.show.verdict(self.head) }
    }

    /// Whether a verdict is shown.
    pub fn decided(&self) -> bool {
        self.verdict().is_some()
    }

    /// Whether the shown verdict already matches the verdict on the whole run.
    pub fn knows_outcome(&self) -> bool {
        let whole = self.show.headline.word.trim_end_matches('.');
        self.verdict().is_some_and(|now| now.word.starts_with(whole))
    }

    /// Moves forward or back in the story. Stops to reveal the result of an answered question, or
    /// to ask an unanswered one.
    pub(crate) fn turn_story(&mut self, forward: bool) {
        if forward && let Some(question) = self.looking() {
            // The learner skips the observation question, so reveal the result.
            self.skip_look(question);
            return;
        }
        let decides = self.question().filter(|q| {
            forward && self.said.get(*q).is_some_and(Option::is_some) && !self.answered(*q)
        });
        let place = |state: &State, q: usize| state.show.questions.get(q).copied().flatten();
        let toward = self.toward.filter(|_| forward);
        let beat = toward.or_else(|| self.neighbour(forward));
        let event_of = |state: &State, beat: usize| {
            state.show.beats.get(beat).and_then(|b| b.as_ref().ok().copied())
        };
        // If this run has a beat before the result, show that beat first.
        let here = beat.filter(|b| self.show.story.contains(b)).and_then(|b| event_of(self, b));
        let shown = decides.and_then(|q| place(self, q)).map(|p| p.1);
        if let Some(shown) = shown.filter(|s| here.is_none_or(|h| h > *s)) {
            self.jump_and_say(self.show.head(Some(shown)));
            self.toward = toward;
            return;
        }
        let before = self.head.event;
        let mut since = before;
        if let Some(name) = beat.and_then(|b| self.lesson.beats.get(b)).map(|b| b.variant.clone())
            && beat.is_some_and(|b| !self.show.story.contains(&b))
        {
            // Keep a run that the learner has edited. The text then names the run it describes.
            let untouched = own_edits(&self.lesson, self.variant) == self.edits;
            let variant = self.lesson.variants.iter().position(|v| v.name == name);
            if let Some(variant) = variant.filter(|_| untouched) {
                self.reduce_edit(EditAction::Variant(variant));
                since = None;
            }
        }
        let target = match beat {
            Some(beat) => event_of(self, beat),
            None if forward => self.show.last(),
            None => None,
        };
        // Each question belongs to one part of the story. Do not repeat a skipped question when a
        // later beat returns to the same run.
        let told = |other: &usize| beat.is_some_and(|b| *other < b);
        let told = self.show.story.iter().filter(|b| told(b)).filter_map(|b| event_of(self, *b));
        let since = since.max(told.max());
        let asked = self.show.questions.iter().enumerate().find_map(|(i, place)| {
            let (asked, _) = (*place)?;
            let open = self.said.get(i).is_some_and(Option::is_none);
            (open && since < Some(asked) && Some(asked) < target).then_some(asked)
        });
        match (asked.filter(|_| forward && self.tasks.level.is_none()), beat) {
            (Some(asked), _) => {
                self.jump_and_say(self.show.head(Some(asked)));
                self.stopped = Some(strings::STOPPED_TO_ASK);
                self.toward = beat;
            }
            (None, Some(beat)) => self.turn(beat),
            (None, None) if forward => {
                let last = self.beat();
                self.jump_and_say(self.show.end());
                // Other beats may occur later in this run. Keep showing the story's last beat.
                self.told = last.filter(|l| self.show.story.contains(l));
            }
            (None, None) => self.jump_and_say(Playhead::default()),
        }
    }
}
