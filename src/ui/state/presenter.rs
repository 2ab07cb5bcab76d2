//! State of presenter mode.
//!
//! On a projector, every prediction first opens a vote by show of hands. The counts never leave the
//! page.

use super::action::{EditAction, HandCountChange, PlaybackAction, PresentAction, StoryAction};
use super::model::HandCount;
use super::playhead::Playhead;
use super::{Action, State, own_edits};

/// The maximum number of votes for one answer.
const MOST: u32 = 9_999;

impl HandCount {
    /// A tally for a question with that many answers.
    pub fn of(answers: usize) -> HandCount {
        HandCount { hands: vec![[0; 2]; answers], ..HandCount::default() }
    }

    /// Applies a change.
    pub fn take(&mut self, count: HandCountChange) {
        let round = usize::from(self.again);
        match count {
            HandCountChange::Set(answer, hands) => {
                if let Some(place) = self.hands.get_mut(answer).and_then(|h| h.get_mut(round)) {
                    *place = hands.min(MOST);
                }
            }
            HandCountChange::Again => self.again = true,
            HandCountChange::Over => self.over = true,
        }
    }

    /// The total number of votes in a round.
    pub fn all(&self, round: usize) -> u32 {
        self.hands.iter().filter_map(|h| h.get(round)).sum()
    }
}

impl State {
    pub(super) fn reduce_present(&mut self, action: PresentAction) {
        match action {
            PresentAction::Enter => self.on_projector(true),
            PresentAction::Leave => self.leave(),
            PresentAction::Turn(forward) => self.turn_class(forward),
            PresentAction::Count(count) => self.count(count),
            PresentAction::Blank(on) => self.presenter.blank = on,
        }
    }

    /// Leaves the open vote, or else presenter mode.
    pub(crate) fn leave(&mut self) {
        if self.presenter.vote.take().is_none() {
            self.on_projector(false);
        }
    }

    /// The last question that has votes and that the run has answered.
    pub fn voted(&self) -> Option<usize> {
        let counted = |i: usize| self.presenter.hand_counts.get(i).is_some_and(|t| t.all(0) > 0);
        (0..self.presenter.hand_counts.len()).rev().find(|i| counted(*i) && self.answered(*i))
    }

    pub(crate) fn on_projector(&mut self, on: bool) {
        self.presenter.present = on;
        if on {
            // The class sees the whole run, so reset the selection and the perspective.
            self.selection = super::model::Selection::default();
        }
        self.presenter.vote = None;
        self.playback.playing = false;
        self.playback.jumps += 1;
    }

    /// Opens a vote if the action would skip a question. Returns whether a vote opened.
    pub(crate) fn asks_first(&mut self, action: &Action) -> bool {
        let target = match action {
            // Playback stops at every later question anyway, so only a question at the playhead
            // counts.
            Action::Playback(PlaybackAction::Play) => self.head.event,
            Action::Playback(PlaybackAction::Step(size, true)) => {
                self.show.stepped(self.head, *size, true).event
            }
            Action::Playback(PlaybackAction::End) => self.show.last(),
            _ => return false,
        };
        let playing = *action == Action::Playback(PlaybackAction::Play);
        let Some(question) = self.passed(self.head.event, target, playing) else { return false };
        self.put(question);
        true
    }

    /// The first unanswered question that a move from `from` to `target` passes.
    fn passed(&self, from: Option<u32>, target: Option<u32>, arriving: bool) -> Option<usize> {
        let mut questions = self.show.questions.iter().enumerate();
        questions.find_map(|(i, question)| {
            let (asked, shown) = (*question)?;
            let open = self.said.get(i).is_some_and(Option::is_none)
                && self.presenter.hand_counts.get(i).is_some_and(|t| !t.over);
            let reached = if arriving { Some(asked) <= target } else { Some(asked) < target };
            (open && reached && from < Some(shown)).then_some(i)
        })
    }

    /// Moves the playhead to a question and opens its vote.
    fn put(&mut self, question: usize) {
        let place = self.show.questions.get(question).copied().flatten();
        let Some((asked, shown)) = place else { return };
        // After a switch of runs, the answer may already be visible.
        if self.head.event < Some(asked) || self.head.event >= Some(shown) {
            let head: Playhead = self.show.head(Some(asked));
            self.jump_and_say(head);
        }
        self.playback.playing = false;
        self.presenter.vote = Some(question);
    }

    /// Opens the vote when playback reaches a question in presenter mode.
    pub(crate) fn ask_class(&mut self, event: u32) {
        if self.presenter.present {
            self.presenter.vote = self.passed(self.head.event, Some(event), true);
        }
    }

    pub(crate) fn count(&mut self, count: HandCountChange) {
        let Some(hand_count) =
            self.presenter.vote.and_then(|v| self.presenter.hand_counts.get_mut(v))
        else {
            return;
        };
        hand_count.take(count);
        if hand_count.over {
            self.presenter.vote = None;
        }
    }

    /// The variant to switch to for a beat, if a switch is needed. The beat's text may fit the
    /// current run too. However, only the beat's own run asks its questions.
    fn run_for(&self, beat: usize) -> Option<usize> {
        let name = &self.lesson.beats.get(beat)?.variant;
        let variant = self.lesson.variants.iter().position(|v| v.name == *name)?;
        let untouched = own_edits(&self.lesson, self.variant) == self.edits;
        let other = untouched && self.variant != variant;
        (other || !self.show.story.contains(&beat)).then_some(variant)
    }

    /// Moves to the next or previous beat, and switches runs if needed.
    pub(crate) fn turn_class(&mut self, forward: bool) {
        if self.presenter.vote.is_some() {
            if forward {
                self.count(HandCountChange::Over);
            }
            self.presenter.vote = None;
            return;
        }
        if self.turn_cards(forward) || self.turn_points(forward) {
            return;
        }
        let toward = self.toward.filter(|_| forward);
        let Some(beat) = toward.or_else(|| self.neighbour(forward)) else {
            let target = if forward { self.show.end() } else { Playhead::default() };
            let last = self.lesson.beats.len().checked_sub(1).filter(|_| forward);
            match self.passed(self.head.event, target.event, false).filter(|_| forward) {
                Some(question) => self.put(question),
                None => self.jump_and_say(target),
            }
            // Other beats may occur later in this run. Keep showing the story's last beat.
            self.told = last.filter(|l| self.show.story.contains(l));
            return;
        };
        let mut from = self.head.event;
        if let Some(variant) = self.run_for(beat) {
            self.reduce_edit(EditAction::Variant(variant));
            // The class has not seen this run yet, regardless of the playhead's position.
            from = None;
        }
        let event = self.show.beats.get(beat).and_then(|b| b.as_ref().ok().copied());
        match self.passed(from, event, false).filter(|_| forward) {
            Some(question) => {
                self.put(question);
                self.toward = Some(beat);
            }
            None => self.turn(beat),
        }
    }
}

impl State {
    /// Steps through the cards, which follow the last beat in presenter mode. Returns whether the
    /// cards handled the step.
    fn turn_cards(&mut self, forward: bool) -> bool {
        let (top, all) = (self.cards.top, self.lesson.cards.len());
        let next = if self.cards.sorting.is_some() && self.heard().is_none() {
            if forward { Some(top + 1) } else { top.checked_sub(1) }
        } else if forward && all > 0 && self.at_end() && self.neighbour(true).is_none() {
            Some(0)
        } else {
            return false;
        };
        match next.filter(|card| *card < all) {
            Some(card) => self.deal(card),
            None => self.settle_cards(&Action::Story(StoryAction::Resume)),
        }
        true
    }

    /// Steps through the debate points, which follow the cards.
    fn turn_points(&mut self, forward: bool) -> bool {
        let all = self.lesson.debate.len();
        let next = match self.heard() {
            Some((point, _, _)) if forward => Some(point + 1),
            Some((point, _, _)) => point.checked_sub(1),
            None if forward && all > 0 && self.at_end() && self.neighbour(true).is_none() => {
                Some(0)
            }
            None => return false,
        };
        match next.filter(|point| *point < all) {
            Some(point) => self.hear(point, 0),
            // After the last point, jump to the end of its run instead of starting over.
            None if forward => self.jump_and_say(self.show.end()),
            None => self.settle_cards(&Action::Story(StoryAction::Resume)),
        }
        true
    }
}

/// Story navigation for a single learner.
impl State {}

#[cfg(test)]
mod tests {
    use crate::ui::state::action::HandCountChange;
    use crate::ui::state::model::HandCount;

    #[test]
    fn hands_are_counted_twice() {
        let mut hand_count = HandCount::of(2);
        for count in [
            HandCountChange::Set(0, 1),
            HandCountChange::Set(0, 11),
            HandCountChange::Set(1, 3),
            HandCountChange::Set(7, 1),
            HandCountChange::Again,
            HandCountChange::Set(1, 14),
        ] {
            hand_count.take(count);
        }
        assert_eq!(hand_count.hands, [[11, 0], [3, 14]]);
        assert_eq!([hand_count.all(0), hand_count.all(1)], [14, 14]);
        assert!(!hand_count.over);
        hand_count.take(HandCountChange::Over);
        assert!(hand_count.over);
    }
}
