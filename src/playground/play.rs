//! A learner's play in one tab.

use std::rc::Rc;

use lockscope_cluster::{Act, Controls, Options, fix};
use lockscope_core::internal::Check;
use lockscope_core::judge::Testimony;
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_diagram::MOST_HUES;
use lockscope_lesson::{Defence, Lesson, PictureKind, SourceText};
use lockscope_player::StepSize;
use lockscope_state::action::{EditAction, PageAction, PlaybackAction};
use lockscope_state::shown_run::simulated;
use lockscope_state::{Action, Destination, State, own_edits};

use crate::experiment::{Experiment, watched_waiter};
use crate::guide::{Chance, first_moment, offered_chance, surprise};
use crate::link::{self, Linked};
use crate::tab;

/// A client that still works has an event at least this often.
const LAST_SECONDS: Micros = Micros::from_secs(15);

/// A press on one of the playground's own controls.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Press {
    /// Turns the rejection of stale writes on or off.
    Switch,
    /// Ends the guided round.
    Free,
    /// Lets one more client start now.
    AddClient,
    /// Goes back to the first moment, without any fault.
    Again,
    /// Sets up the experiment that the tab proposes.
    Experiment,
}

/// A learner's play in one tab.
#[derive(Clone, Debug)]
pub struct Play {
    /// The run, the playhead and all else that a lesson's stage has too.
    pub state: Rc<State>,
    /// The guided round is over, so all controls are there.
    pub is_free: bool,
    pub(crate) experiment: Option<Experiment>,
    /// The switch has sent the playhead back, and time has not stopped since.
    pub(crate) is_replay: bool,
}

impl Play {
    /// A tab at its first moment. `None` if the tab's system has not loaded, or no client reads.
    pub fn open(file: &Lesson, tab: usize, is_free: bool) -> Option<Play> {
        let play = Play::at(tab::lesson_of(file, tab)?, &Destination::default(), is_free)?;
        let at = first_moment(&play.state.show.run)?;
        Some(play.playing(PlaybackAction::Seek(at)).playing(PlaybackAction::Play))
    }

    /// The moment of a link, with time stopped. The state's notes name what did not fit.
    pub fn of_link(file: &Lesson, linked: &Linked) -> Option<Play> {
        let mut lesson = tab::lesson_of(file, linked.tab(file))?;
        let larger = linked.place.variant.as_ref().and_then(|name| tab::named(&lesson, name));
        lesson.variants.extend(larger);
        Play::at(lesson, &linked.place, linked.is_free)
    }

    fn at(lesson: Lesson, place: &Destination, is_free: bool) -> Option<Play> {
        let lesson = Lesson { picture: PictureKind::Cluster, ..lesson };
        let mut state = State::open_without_workbench(lesson, place).ok()?;
        let text = format!("set {} {}", Check::KEY, fix::check_for(&state.show.run).word());
        let edit = SourceText { text, ..SourceText::default() };
        Rc::make_mut(&mut state.lesson).defences = vec![Defence { title: fix::TITLE.into(), edit }];
        Some(Play { state: Rc::new(state), is_free, experiment: None, is_replay: false })
    }

    /// Whether the switch is on.
    pub fn is_checking(&self) -> bool {
        self.state.show.run.check_at(self.state.head.at) != Check::None
    }

    /// Whether there is a hue left for another client.
    pub fn has_room_for_client(&self) -> bool {
        let clients = self.state.show.run.compiled.scenario.clients.len();
        clients < MOST_HUES && !self.is_at_limit()
    }

    /// Whether the run has ended because its time is up.
    pub(crate) fn is_at_limit(&self) -> bool {
        let left = self.state.show.run.compiled.plan.until.since(self.state.head.at);
        self.state.at_end() && left < LAST_SECONDS
    }

    /// The experiment that the tab proposes next, if it has another one.
    pub fn proposal(&self) -> Option<Experiment> {
        Experiment::after(self.experiment, &self.state.show.cluster(), self.state.head)
    }

    /// The route of a link to this moment.
    pub fn link(&self) -> String {
        link::write(&self.state, self.is_free)
    }

    /// The chance to pause a client that the guided round offers next.
    pub(crate) fn chance(&self) -> Option<Chance> {
        let State { show, head, .. } = &*self.state;
        let is_needed = !self.is_free && show.cluster().outcomes().is_empty();
        is_needed.then(|| offered_chance(&show.run, *head)).flatten()
    }

    /// The client that the guided round offers to pause now.
    pub(crate) fn open_chance(&self) -> Option<ProcId> {
        let (head, cluster) = (self.state.head, self.state.show.cluster());
        let client = self.chance().filter(|chance| Some(chance.from) <= head.event)?.client;
        let (act, _) = cluster.main_press(head.moment(), client)?;
        (act == Act::Pause(client)).then_some(client)
    }

    /// The next event at which time waits, besides the player's own stops.
    pub fn stop(&self) -> Option<u32> {
        match self.is_free {
            true => surprise(&self.state.show.cluster()),
            false => self.chance().map(|chance| chance.stop),
        }
    }

    /// The press that time has stopped for.
    pub fn asked_act(&self) -> Option<Act> {
        let (state, head) = (&self.state, self.state.head);
        if state.playback.playing {
            return None;
        }
        if self.experiment == Some(Experiment::CrashWaiter) && self.is_untouched() {
            return watched_waiter(&state.show.run).map(Act::Crash);
        }
        let is_at_stop = self.chance().is_some_and(|chance| Some(chance.stop) == head.event);
        self.open_chance().filter(|_| is_at_stop).map(Act::Pause).or_else(|| state.asked_act())
    }

    /// Whether the learner has caused no fault yet.
    pub(crate) fn is_untouched(&self) -> bool {
        self.state.show.run.compiled.edits.iter().all(|edit| !edit.fault.is_fault)
    }

    /// How to draw the cluster.
    pub fn options(&self) -> Options {
        let usual = self.state.cluster_options();
        Options {
            controls: if self.is_free { Controls::All } else { Controls::Few },
            more_faults: false,
            invited: self.open_chance().or(usual.invited),
            ..usual
        }
    }

    /// The play after an action of the stage.
    #[must_use]
    pub fn after(&self, action: Action) -> Play {
        let is_asked = matches!(action, Action::Hand(act, _) if Some(act) == self.asked_act());
        let is_undo = action == Action::Edit(EditAction::Undo);
        let is_passive = matches!(action, Action::Page(_));
        let Some(state) = self.state.after_without_workbench(self.without_log(action)) else {
            return self.clone();
        };
        let mut next = self.with(state);
        // This undo leads back to the run before the experiment.
        next.experiment.take_if(|own| is_undo && own.is_at_start(&self.state.show.run));
        if !is_passive && !next.state.notices.notes.is_empty() {
            next = next.after(Action::Page(PageAction::HideLinkNotes));
        }
        // At the end of a run, *Play* would rewind it.
        let can_go_on = !next.state.playback.playing && !next.state.at_end();
        if is_asked && can_go_on && next.asked_act().is_none() {
            next = next.playing(PlaybackAction::Play);
        }
        next
    }

    /// A step to a decision would need the log's sentences, which this page does not load. It steps to
    /// the next instant with a decision instead.
    fn without_log(&self, action: Action) -> Action {
        let State { show, head, .. } = &*self.state;
        let mut times = show.decisions.iter().map(|event| show.time(*event));
        Action::Playback(PlaybackAction::Seek(match action {
            Action::Playback(PlaybackAction::Step(StepSize::Decision, true)) => {
                times.find(|at| *at > head.at).unwrap_or(show.run.end)
            }
            Action::Playback(PlaybackAction::Step(StepSize::Decision, false)) => {
                times.rfind(|at| *at < head.at).unwrap_or_default()
            }
            Action::Playback(PlaybackAction::Start) => Micros::ZERO,
            Action::Playback(PlaybackAction::End) => show.run.end,
            other => return other,
        }))
    }

    fn playing(&self, action: PlaybackAction) -> Play {
        self.after(Action::Playback(action))
    }

    /// The first rejection ends the guided round.
    fn with(&self, state: State) -> Play {
        let cluster = state.show.cluster();
        let mut seen = cluster.outcomes().iter().filter(|event| Some(**event) <= state.head.event);
        let has_rejected = seen.any(|event| {
            matches!(
                state.show.run.record.event(EventId(*event)).note(),
                Some(Testimony::Reject(..))
            )
        });
        let is_replay = self.is_replay && state.playback.playing;
        Play { state: Rc::new(state), is_free: self.is_free || has_rejected, is_replay, ..*self }
    }

    /// The play after a press on one of its own controls. `now` is the time on screen.
    #[must_use]
    pub fn press(&self, press: Press, now: Micros) -> Play {
        let next = match press {
            Press::Switch => Some(self.switched()),
            Press::Free => Some(Play { is_free: true, ..self.clone() }),
            Press::AddClient => self.with_client(now.max(self.state.head.at)),
            Press::Again => self.again(),
            Press::Experiment => self.in_experiment(),
        };
        next.unwrap_or_else(|| self.clone())
    }

    fn switched(&self) -> Play {
        let state = &self.state;
        // A link of version 0.3.0 switches the check on at some time, and may switch it off again.
        let edits = state.edits.iter().zip(&state.show.run.compiled.edits);
        let others =
            edits.filter(|(_, edit)| edit.setting().is_none_or(|(key, ..)| key != Check::KEY));
        let mut plain = Vec::from_iter(others.map(|(text, _)| text.clone()));
        plain.extend(self.is_checking().then(|| state.lesson.defences[0].edit.text.clone()));
        let is_plain =
            plain.len() == state.edits.len() && plain.iter().all(|e| state.edits.contains(e));
        let play = if is_plain {
            self.clone()
        } else {
            self.with(state.with_run(state.variant, plain, state.head.at))
        };
        let next = play.after(Action::Edit(EditAction::Defend(0)));
        Play { is_replay: next.state.head.at < state.head.at, ..next }
    }

    fn with_client(&self, now: Micros) -> Option<Play> {
        let mut state = self.has_room_for_client().then(|| (*self.state).clone())?;
        let start = Micros(now.0.next_multiple_of(10_000));
        let larger = tab::with_client(&state.lesson, &state.lesson.variants[state.variant], start)?;
        let variant = state.lesson.variant_index(&larger.name).unwrap_or_else(|| {
            Rc::make_mut(&mut state.lesson).variants.push(larger);
            Rc::make_mut(&mut state.written).push(None);
            state.written.len() - 1
        });
        let next = self.with(state.with_run(variant, state.edits.clone(), start));
        Some(if state.playback.playing { next.playing(PlaybackAction::Play) } else { next })
    }

    /// The switch and the TTL stay as they are.
    fn again(&self) -> Option<Play> {
        let state = &self.state;
        let edits = state.edits.iter().zip(&state.show.run.compiled.edits);
        let settings = edits.filter(|(_, edit)| matches!(edit.setting(), Some((_, _, None))));
        let mut edits = own_edits(&state.lesson, 0);
        edits.extend(Vec::from_iter(
            settings.map(|own| own.0.clone()).filter(|own| !edits.contains(own)),
        ));
        let at = first_moment(&simulated(&state.lesson, 0, &edits).ok()?).unwrap_or_default();
        let next = Play { experiment: None, ..self.with(state.with_run(0, edits, at)) };
        Some(next.playing(PlaybackAction::Play))
    }

    fn in_experiment(&self) -> Option<Play> {
        let (state, experiment) = (&self.state, self.proposal()?);
        let own = own_edits(&state.lesson, 0);
        let (added, at) = experiment.start(&simulated(&state.lesson, 0, &own).ok()?)?;
        let next = self.with(state.with_run(0, [own, added].concat(), at));
        let mut next = Play { experiment: Some(experiment), ..next };
        if experiment == Experiment::ShortestPause {
            let show = next.state.show.clone();
            let harm = show.cluster().outcomes().first().map_or(at, |event| show.time(*event));
            next = next.playing(PlaybackAction::Seek(harm));
        }
        Some(next)
    }
}
