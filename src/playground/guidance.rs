//! Where a play stands in its scenario, and what comes next.

use std::rc::Rc;

use lockscope_lesson::NextLesson;
use lockscope_narrate::Tone;
use lockscope_state::action::{GuideAction, StageAction, TimingChange};
use lockscope_state::stage::{HiddenDetails, Puzzle};
use lockscope_state::{Action, own_edits};

use crate::comparison::Comparison;
use crate::mode::Mode;
use crate::play::Play;
use crate::scenario::{Scenario, Stop};
use crate::tab;

/// What follows a story.
#[derive(Clone, Copy, Debug)]
pub enum Next<'p> {
    /// The first story of the tab with this index and title.
    Tab(usize, &'p str),
    /// The comparison of all tabs.
    Comparison,
    /// A lesson.
    Lesson(&'p NextLesson),
    /// The list of lessons, if the site lacks the lesson that the last story names.
    Course,
}

impl Play {
    /// The name of the scenario that this play has begun with.
    pub fn scenario_name(&self) -> &str {
        tab::without_joins(&self.state.lesson().variants[self.state.variant()].name)
    }

    /// The title of that scenario.
    pub fn scenario_title(&self) -> Option<&str> {
        self.scenario().map(|scenario| scenario.title.as_str())
    }

    pub(crate) fn scenario(&self) -> Option<&Scenario> {
        self.file.scenario(self.scenario_name())
    }

    /// The comparison of the tabs, while it is on screen.
    pub fn comparison(&self) -> Option<Comparison<'_>> {
        self.file.comparison().filter(|_| self.mode == Mode::Comparison)
    }

    /// Whether the scenario asks for something that only the sequence diagram has.
    pub fn needs_diagram(&self) -> bool {
        self.scenario().is_some_and(|scenario| scenario.needs_diagram)
    }

    /// The scenario's stops in the run on screen.
    pub(crate) fn stops(&self) -> impl DoubleEndedIterator<Item = &Stop> {
        let all = self.scenario().into_iter().flat_map(|scenario| &scenario.stops);
        let ttl = self.state.ttl().map(|(_, ttl)| ttl.0).unwrap_or_default();
        let is_guided = self.mode != Mode::Unguided;
        all.filter(move |stop| is_guided && stop.run == self.state.show().hash() && stop.ttl == ttl)
    }

    /// The stop at which time stands. A link has only a time, so it opens at the end of that instant.
    pub(crate) fn reached_stop(&self) -> Option<&Stop> {
        let (head, playback) = (self.state.head(), self.state.playback());
        let is_here =
            |stop: &&Stop| Some(stop.event) <= head.event && stop.at(&self.state) == head.at;
        self.stops().find(is_here).filter(|_| !playback.playing)
    }

    /// The scenario's next stop in the run on screen.
    pub(crate) fn stop_ahead(&self) -> Option<&Stop> {
        self.stops().find(|stop| Some(stop.event) > self.state.head().event)
    }

    /// Copies the scenario's beats, stops and puzzle into the state, and marks the current stop.
    pub(crate) fn with_guidance(mut self) -> Play {
        self.has_checked |= self.is_checking();
        let hidden = self.hidden_details();
        if hidden != self.state.stage.hidden_details() {
            self.guide(GuideAction::Hide(hidden));
        }
        if self.state.is_guided() != self.stops().next().is_some() {
            let legs = self.stops().map(Stop::leg).collect();
            self.guide(GuideAction::Legs(legs));
        }
        if !self.state.is_free_play() {
            self.guide(GuideAction::FreePlay);
        }
        let is_puzzle = self.scenario().is_some_and(|scenario| scenario.is_puzzle);
        match (is_puzzle, self.state.stage.puzzle()) {
            (true, None) => {
                let open = StageAction::Timing(TimingChange::Puzzle(Puzzle::Open));
                self.state = Rc::new(self.reduced(Action::Stage(open)));
            }
            (false, Some(_)) => self.guide(GuideAction::EndPuzzle),
            _ => {}
        }
        if self.reached_stop().is_some() {
            self.guide(GuideAction::MarkStop);
        }
        self
    }

    pub(crate) fn guide(&mut self, action: GuideAction) {
        self.state = Rc::new(self.reduced(Action::Guide(action)));
    }

    /// What a first story has not explained yet. Nothing uses a token until the storage checks it.
    fn hidden_details(&self) -> HiddenDetails {
        let is_plain = !self.is_free() && self.scenario().is_some_and(|story| story.is_plain);
        HiddenDetails { tokens: is_plain && !self.has_checked, protocol: is_plain }
    }

    /// Whether playback is paused at an unsolved puzzle, in which the learner looks for the
    /// shortest fault duration that does harm.
    pub(crate) fn asks_for_shortest(&self) -> bool {
        let state = &self.state;
        state.stage.puzzle() == Some(Puzzle::Open)
            && !state.playback().playing
            && state.timed_fault().is_some()
    }

    /// What the last stop asks the learner to find out. It stays while they change only its numbers.
    pub(crate) fn open_question(&self) -> Option<&str> {
        let scenario = self.scenario().filter(|_| self.mode != Mode::Unguided)?;
        let state = &self.state;
        let stop = scenario.stops.last().filter(|stop| !stop.ask.is_empty())?;
        let is_retimed = scenario.stops.iter().all(|stop| stop.press.is_empty())
            && !state.is_guided()
            && state.edits().len() == own_edits(state.lesson(), state.variant()).len();
        (is_retimed && !state.playback().playing).then_some(&stop.ask)
    }

    /// Whether time stands at the last stop, with no press left. Away from the stops, an open
    /// question or a rejected write ends a scenario too.
    pub fn is_scenario_over(&self) -> bool {
        let last = self.scenario().and_then(|scenario| scenario.stops.last());
        match self.reached_stop().zip(last) {
            _ if self.asks_for_shortest() || self.mode == Mode::Unguided => false,
            Some((stop, last)) => stop.press.is_empty() && std::ptr::eq(stop, last),
            None => {
                let rests_at_rejection = !self.state.playback().playing
                    && self.stop_ahead().is_none()
                    && self.tone() == Tone::Fenced
                    && self.asked_act().is_none();
                self.open_question().is_some() || rests_at_rejection || self.has_played_past_end()
            }
        }
    }

    /// Whether the learner has let a first story's run go on beyond its last stop.
    fn has_played_past_end(&self) -> bool {
        let last = self.stops().next_back().filter(|stop| stop.press.is_empty());
        !self.is_free() && last.is_some_and(|stop| Some(stop.event) < self.state.head().event)
    }

    /// Where the main button leads once a story is over. The first stories lead from one to the
    /// next. Any other scenario leads on only if it names a lesson.
    pub fn next(&self) -> Option<Next<'_>> {
        let scenario = self.scenario()?;
        let lesson = scenario.then.as_ref().map(Next::Lesson);
        if self.mode == Mode::Comparison {
            return lesson.or(Some(Next::Course));
        }
        if !self.is_scenario_over() {
            return None;
        }
        let tabs = &self.file.lesson.variants;
        let next_tab =
            (scenario.tab + 1..tabs.len()).find(|tab| self.file.first_story(*tab).is_some());
        match next_tab {
            _ if scenario.variant != tabs[scenario.tab].name => lesson,
            Some(tab) => Some(Next::Tab(tab, &tabs[tab].title)),
            None if self.file.comparison().is_some() => Some(Next::Comparison),
            None => lesson,
        }
    }
}
