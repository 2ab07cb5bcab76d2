//! Queries about story progress: the current beat, the open question and the verdict's visibility.

use std::rc::Rc;

use super::State;
use crate::lesson::{Variant, anchor};
use crate::narrate::Headline;

impl State {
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
        self.level.is_none()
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

    /// The question to show at the playhead. An unanswered question disappears once the run reveals
    /// the result or the story moves on.
    pub fn question(&self) -> Option<usize> {
        // The story asks no questions during card sorting.
        let event = self.head.event.filter(|_| self.cards.sorting.is_none())?;
        let asked = |q: &Option<(u32, u32)>| q.is_some_and(|q| q.0 <= event);
        let last = self.show.questions.iter().rposition(asked)?;
        let (asked, shown) = self.show.questions.get(last).copied().flatten()?;
        let stays = match self.said.get(last).is_some_and(Option::is_some) {
            // An answered question stays while the story discusses it.
            true => self.must_look(last) || !self.told_since(shown),
            false => !self.answered(last) && !self.told_since(asked),
        };
        stays.then_some(last)
    }

    /// Whether a beat lies after this event, up to the playhead.
    fn told_since(&self, event: u32) -> bool {
        let told = |beat: &usize| match self.show.beats.get(*beat) {
            Some(Ok(at)) => *at > event && Some(*at) <= self.head.event,
            _ => false,
        };
        self.show.story.iter().any(told)
    }

    /// Whether the run on screen has shown the answer of a question.
    pub fn answered(&self, question: usize) -> bool {
        let place = self.show.questions.get(question).copied().flatten();
        place.is_some_and(|(_, shown)| Some(shown) <= self.head.event)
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
}
