//! The main button: what it says and what it does next.

use lockscope_lesson::Level;

use super::Stride;
use super::script::Content;
use crate::action::{PlaybackAction, StoryAction, TaskAction};
use crate::stage::progress::Progress;
use crate::{Action, State, strings};

/// The page keeps the query of its address, which names the assignment.
pub const ASSIGNMENT_ROUTE: &str = "#/lesson/homework";

/// The main button.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MainButton {
    /// The words on the button.
    pub label: String,
    /// What a press does.
    pub effect: MainEffect,
}

/// What a press on the main button does.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MainEffect {
    /// Dispatches an action.
    Do(Action),
    /// Leaves the lesson for this URL fragment.
    Visit(String),
}

impl State {
    /// A teacher means every press. A learner may hurry, and must not pass a question that way.
    pub(crate) fn stride(&self) -> Stride {
        if self.page.is_presenting() { Stride::Slide } else { Stride::GuardedSlide }
    }

    /// The main button as it is now.
    pub fn main_button(&self) -> MainButton {
        let (label, action) = if self.playback().playing && !self.is_travelling() {
            (strings::STOP_PLAYING.into(), Action::Playback(PlaybackAction::Pause))
        } else if self.at_goal() && (self.has_solved() || self.story.slide >= self.story.script.end)
        {
            if self.is_homework() {
                let effect = MainEffect::Visit(ASSIGNMENT_ROUTE.into());
                return MainButton { label: strings::BACK_TO_ASSIGNMENT.into(), effect };
            }
            if self.story.slide >= self.story.script.end {
                return self.button_to_next_lesson();
            }
            self.button_after_task()
        } else if let Some((act, label)) = self.awaited_act() {
            (label, Action::Hand(act, self.head().at))
        } else if !self.has_story() {
            (strings::PLAY_THIS_RUN.into(), Action::Playback(PlaybackAction::Play))
        } else if !self.shows_slide() && !self.is_travelling() {
            if let Some(race) = self.race_address().filter(|_| self.is_decided()) {
                return MainButton {
                    label: strings::RACE_ALL.into(),
                    effect: MainEffect::Visit(race),
                };
            }
            self.button_beside_story()
        } else if self.slide().content == Content::End {
            return self.button_to_next_lesson();
        } else {
            let action =
                if self.stride() == Stride::Slide { StoryAction::Next } else { StoryAction::GoOn };
            (self.story_label(), Action::Story(action))
        };
        MainButton { label, effect: MainEffect::Do(action) }
    }

    /// Whether the summary offers the lesson's unsolved exercise beside the main button. In the
    /// class view and in homework, it does not.
    pub fn offers_exercise(&self) -> bool {
        let exercise = self.lesson().task(Level::Help);
        self.slide().content == Content::End
            && self.shows_slide()
            && !self.page.is_presenting()
            && !self.is_homework()
            && exercise.is_some_and(|(index, _)| !self.story.tasks.solved[index])
    }

    /// The action of the *Skip* button during playback, which jumps to the next stop.
    pub fn skip_action(&self) -> Option<Action> {
        if self.is_travelling() {
            return Some(Action::Story(StoryAction::GoOn));
        }
        let stop = || Progress::new(self).halt.or(self.show().last());
        let stop = (self.playback().playing && self.has_story()).then(stop)??;
        Some(Action::Playback(PlaybackAction::Arrived(stop)))
    }

    fn story_label(&self) -> String {
        let next = self.slide_at(self.fits().after(self.story.slide));
        if self.is_travelling() {
            return strings::SKIP_AHEAD.into();
        }
        if let Some(deed) = self.deed().filter(|_| !self.deed_is_done()) {
            return deed.button.clone();
        }
        match (self.slide().content, next.content) {
            (Content::Opening, _) if self.lesson().report.is_some() => {
                strings::frame::HOW_IT_HAPPENED.into()
            }
            (Content::Opening, Content::Intro) => strings::GO_ON.into(),
            (Content::Opening | Content::Intro, _) => strings::PLAY_STORY.into(),
            (Content::Question(_), _) => strings::LET_THE_RUN_DECIDE.into(),
            (Content::Card(card), _) if self.story.answers.trays[card].is_none() => {
                strings::SKIP_CARD.into()
            }
            (_, Content::End) if self.story.slide > self.story.script.end => {
                strings::BACK_TO_SUMMARY.into()
            }
            // The title of a later moment would tell its outcome before the picture does.
            (_, Content::Part(_))
                if next.content.deed(self.lesson()).is_none()
                    && next.variant == self.slide().variant
                    && self.fits().event(next) > self.head().event =>
            {
                strings::GO_ON.into()
            }
            (_, content) => strings::next_slide(&self.slide_title(content)),
        }
    }

    fn is_decided(&self) -> bool {
        // In the cluster, what follows an outcome is still to be seen.
        let last =
            if self.cluster().is_some() { self.show().finished } else { self.show().decided };
        self.head().event >= Some(last)
    }

    /// The main button's label and action while the learner is outside the story. It plays their
    /// run to its outcome, and then returns to the story. It never leaves an unsolved task, because
    /// learners click it after every attempt.
    fn button_beside_story(&self) -> (String, Action) {
        if self.is_at_start_of_task() {
            let has_opened = self.head().event.is_some() && self.head() == self.opening_of_task();
            let has_solution = self.task().is_some_and(|(_, task)| !task.hides_solution);
            if (has_opened || self.at_end()) && !self.is_homework() && has_solution {
                return (strings::SHOW_SOLUTION.into(), Action::Task(TaskAction::Solve));
            }
        } else if self.story.tasks.level.is_some() && self.at_end() && !self.shows_solution() {
            return (strings::TRY_AGAIN.into(), Action::Task(TaskAction::Restart));
        }
        if !self.is_decided() || self.story.tasks.level.is_some() {
            let has_begun =
                self.cluster().is_some() && self.head().event.is_some() && !self.at_end();
            let label = if has_begun { strings::PLAY_ON } else { strings::PLAY_THIS_RUN };
            return (label.into(), Action::Playback(PlaybackAction::Play));
        }
        let label = match self.changed_numbers(self.slide().variant).as_slice() {
            [(_, value)] => strings::back_to_value(&value.to_string()),
            _ => strings::RESUME_STORY.into(),
        };
        (label, Action::Story(StoryAction::Resume))
    }

    fn button_after_task(&self) -> (String, Action) {
        let has_challenge = self.lesson().task(Level::Challenge).is_some();
        match self.story.tasks.level {
            Some(Level::Help) if has_challenge => (
                strings::next_slide(strings::level(Some(Level::Challenge))),
                Action::Task(TaskAction::Level(Some(Level::Challenge))),
            ),
            _ => (strings::RESUME_STORY.into(), Action::Story(StoryAction::Resume)),
        }
    }

    /// The way on from the end of this lesson.
    pub fn button_to_next_lesson(&self) -> MainButton {
        let class = if self.page.is_presenting() { "?present=1" } else { "" };
        let is_case = self.lesson().report.is_some();
        let name_next = if is_case { strings::frame::next_case } else { strings::next_lesson };
        let (label, address) = match &self.lesson().next {
            Some(next) => (name_next(&next.title), format!("#/lesson/{}{class}", next.id)),
            None if is_case => (strings::frame::ALL_CASES.into(), "#/cases".into()),
            None => (strings::ALL_LESSONS.into(), "#/".into()),
        };
        MainButton { label, effect: MainEffect::Visit(address) }
    }
}
