//! When a prediction is asked and answered, and what the learner observes at the resource.

use super::State;
use super::action::AnswerAction;
use super::announcer::Announcement;
use super::answer::ResourceOutcome;
use crate::judge::Finding;
use crate::ui::strings;

impl State {
    pub(super) fn reduce_answer(&mut self, action: AnswerAction) {
        match action {
            AnswerAction::Commit(question, said) => {
                if let Some(place) = self.said.get_mut(question) {
                    *place = Some(said);
                }
                self.done(strings::COMMITTED.into());
            }
            AnswerAction::Look(question, seen) => self.look(question, seen),
        }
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

    /// The prediction that now asks for the learner's observation. Its result is visible, but
    /// explanations stay hidden until the story continues.
    pub fn looking(&self) -> Option<usize> {
        let question =
            self.question().filter(|q| self.tasks.level.is_none() && self.must_look(*q))?;
        let shown = self.show.questions.get(question).copied().flatten()?.1;
        let told = |beat: &&usize| match self.show.beats.get(**beat) {
            Some(Ok(event)) => *event > shown && Some(*event) <= self.head.event,
            _ => false,
        };
        let went_on = self.turned.is_some() || self.show.story.iter().any(|b| told(&b));
        (!went_on).then_some(question)
    }

    /// Whether a committed prediction has a visible result but still lacks the learner's
    /// observation.
    pub fn must_look(&self, question: usize) -> bool {
        let said = self.said.get(question).is_some_and(Option::is_some);
        let looked = self.looked.get(question).is_some_and(Option::is_some);
        let asks = self.lesson.predictions.get(question).is_some_and(|p| p.look);
        asks && said && !looked && !self.skipped.contains(&question) && self.answered(question)
    }

    /// Skips the observation question and reveals the result.
    pub(crate) fn skip_look(&mut self, question: usize) {
        self.skipped.push(question);
        self.stopped = None;
        let told = self.beat().and_then(|i| self.lesson.beats.get(i)).map(|b| b.title.clone());
        self.done(told.unwrap_or_default());
    }

    /// When the playhead reaches an answer, first asks the learner what they observed. This holds
    /// for playing, stepping and jumping.
    pub(crate) fn ask_to_look(&mut self, before: &State) {
        if self.looking().is_none() || before.looking().is_some() {
            return;
        }
        self.stopped = Some(strings::STOPPED_TO_LOOK);
        if let Announcement::Step { words, decision } = &mut self.notices.spoken.1 {
            *words = format!("{words} {}", strings::LOOK);
            *decision = true;
        }
    }

    pub(crate) fn look(&mut self, question: usize, seen: ResourceOutcome) {
        if let Some(place) = self.looked.get_mut(question) {
            *place = Some(seen);
        }
        let (was, _) = self.decided_by(question);
        self.done(seen.feedback(was));
    }

    /// The outcome of a prediction's late write, and the event that decides the prediction.
    pub fn decided_by(&self, question: usize) -> (ResourceOutcome, Option<u32>) {
        let Some((_, shown)) = self.show.questions.get(question).copied().flatten() else {
            return (ResourceOutcome::Nothing, None);
        };
        // Without an observation question, the event that shows the answer decides.
        if !self.lesson.predictions.get(question).is_some_and(|p| p.look) {
            return (ResourceOutcome::Nothing, Some(shown));
        }
        let findings = self.show.run.judgement.findings.iter().rev();
        let late = findings.filter(|f| f.event().0 <= shown).find_map(|finding| match finding {
            Finding::StaleAccepted { event } => Some((ResourceOutcome::Accepted, event.0)),
            Finding::StaleRejected { event } => Some((ResourceOutcome::Rejected, event.0)),
            _ => None,
        });
        late.map_or((ResourceOutcome::Nothing, Some(shown)), |(seen, event)| (seen, Some(event)))
    }
}
