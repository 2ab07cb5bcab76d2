//! A slide as plain text: its title, and what a screen reader hears.

use lockscope_core::sim::EventId;
use lockscope_lesson::live;
use lockscope_narrate as narrate;

use super::Pace;
use super::script::{Content, plain_text};
use crate::{State, strings};

/// How long a question ignores the main button after it appears.
const GUARD_MS: u32 = 1200;

impl State {
    /// A slide's name in the list of parts and on the main button.
    pub fn slide_title(&self, content: Content) -> String {
        let lesson = self.lesson();
        match content {
            Content::Opening | Content::Intro => lesson.title.clone(),
            Content::Part(beat) => lesson.beats[beat].title.clone(),
            Content::Question(index) if lesson.is_quiz() => strings::quiz::question(index + 1),
            Content::Question(_) => strings::A_QUESTION.into(),
            Content::Feedback(_) => strings::THE_ANSWER.into(),
            Content::Card(card) => strings::card_of(card + 1, lesson.cards.len()),
            Content::Point(point) => lesson.debate[point].title.clone(),
            Content::End => strings::SUMMARY.into(),
        }
    }

    /// The title and the words of the slide on screen.
    pub fn slide_text(&self) -> String {
        let (lesson, content) = (self.lesson(), self.slide().content);
        let body = match content {
            Content::Opening => {
                let symptom = lesson.report.as_ref().map_or("", |report| &report.symptom);
                format!("{} {symptom}", lesson.hook)
            }
            Content::Intro => plain_text(&lesson.intro),
            Content::Part(0) if lesson.report.is_some() => {
                format!("{} {}", plain_text(&lesson.intro), plain_text(&lesson.beats[0].blocks))
            }
            Content::Part(beat) => plain_text(&lesson.beats[beat].blocks),
            Content::Question(index) => self.question_text(index),
            Content::Feedback(index) => self.feedback_text(index),
            Content::Card(card) => lesson.cards[card].text.clone(),
            Content::Point(point) => lesson.debate[point].claim.clone(),
            Content::End => lesson.ask.as_ref().unwrap_or(&lesson.say).clone(),
        };
        strings::titled(&self.slide_title(content), body.trim())
    }

    /// What a screen reader hears when a slide appears.
    pub(super) fn slide_announcement(&self) -> String {
        let mut text = self.slide_text();
        for (name, written) in self.changed_numbers(self.slide().variant) {
            if let Some(now) = live::value(&self.show().run, name) {
                text = text.replace(&format!(" {written}"), &format!(" {now}"));
            }
        }
        let tells_outcome = matches!(self.slide().content, Content::Part(_) | Content::Feedback(_));
        match self.short_verdict().filter(|_| tells_outcome && self.slide().stops) {
            Some(verdict) => format!("{text} {verdict}."),
            None => text,
        }
    }

    /// The verdict up to the playhead, in at most six words.
    pub fn short_verdict(&self) -> Option<String> {
        Some(self.verdict_line()?.1)
    }

    /// The same, with the tone to show it in.
    pub fn verdict_line(&self) -> Option<(narrate::Tone, String)> {
        let (event, headline) = (self.head().event?, self.show().result(self.head())?);
        let is_final = event >= self.show().finished;
        Some(narrate::verdict_line(&self.show().run, &headline, EventId(event), is_final))
    }

    /// The time after which the page dispatches [`Read`](super::action::StoryAction::Read).
    pub fn reading_ms(&self) -> Option<u32> {
        (self.story.pace == Pace::Guard).then_some(GUARD_MS)
    }
}
