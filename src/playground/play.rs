//! A learner's play in one tab.

use std::rc::Rc;

use lockscope_cluster::{Act, Controls, Options, RowFault, fix, hand};
use lockscope_core::judge::Testimony;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_core::systems::Check;
use lockscope_diagram::MOST_HUES;
use lockscope_lesson::{Defence, SourceText, Variant};
use lockscope_narrate::Tone;
use lockscope_narrate::account::{Account, Moment};
use lockscope_player::StepSize;
use lockscope_state::action::{EditAction, GuideAction, PageAction, PlaybackAction, StageAction};
use lockscope_state::stage::View;
use lockscope_state::stage::progress::Progress;
use lockscope_state::{Action, State, own_edits};

use crate::free_caption::free_caption;
use crate::guide::{Chance, end_of_round, first_moment, offered_chance};
use crate::link;
use crate::mode::Mode;
use crate::scenario::{ADD, Playground, SWITCH, Stop};
use crate::simulated::Simulated;
use crate::tab;

/// A client that still works has an event at least this often.
const LAST_SECONDS: Micros = Micros::from_secs(15);
/// If the player's next stop is further away than this, time also stops after each round of writes.
const LONGEST_STRETCH: Micros = Micros::from_secs(45);

/// A press on one of the playground's own controls.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Press {
    /// Turns the rejection of stale writes on or off.
    Switch,
    /// Leaves the story for free play.
    Free,
    /// Lets one more client start now.
    AddClient,
    /// Goes back to the scenario's first moment, without the learner's faults.
    Again,
    /// Leaves free play for the start of the tab's first story.
    Story,
    /// Goes on as the caption asks.
    Forward,
    /// Takes that back.
    Back,
    /// Does what the main button says.
    Main,
}

impl Press {
    /// The press of the button with this `data-press`, or of a clicker's key.
    pub fn named(name: &str) -> Option<Press> {
        Some(match name {
            "switch" => Press::Switch,
            "free" => Press::Free,
            "client" => Press::AddClient,
            "again" => Press::Again,
            "story" => Press::Story,
            "forward" => Press::Forward,
            "back" => Press::Back,
            "main" => Press::Main,
            _ => return None,
        })
    }
}

/// A learner's play in one tab.
#[derive(Clone, Debug)]
pub struct Play {
    /// The run, the playhead and all else that a lesson's stage has too.
    pub state: Rc<State>,
    /// How much the learner is guided.
    pub mode: Mode,
    /// Whether *Reject stale writes* has been on. Its switch then stays, even if it is off again.
    pub(crate) has_checked: bool,
    pub(crate) file: Rc<Playground>,
}

impl Play {
    /// A tab at its first moment. `None` if the tab's system has not loaded, or no client reads.
    pub fn open(file: &Rc<Playground>, tab: usize, mode: Mode) -> Option<Play> {
        Play::of(Simulated { mode, ..Simulated::of_tab(file, tab)? })
    }

    /// Creates the play for a run that is already simulated. `None` if no client reads.
    pub fn of(Simulated { state, file, mode, is_linked }: Simulated) -> Option<Play> {
        let text = fix::edit(&state.show().run);
        let edit = SourceText { text, ..SourceText::default() };
        let state = state.with_defence(Defence { title: fix::TITLE.into(), edit });
        let can_open = mode != Mode::Comparison || file.comparison().is_some();
        let mode = if can_open { mode } else { Mode::Story };
        let play = Play { state: Rc::new(state), mode, has_checked: false, file }.with_guidance();
        if is_linked { Some(play) } else { play.started() }
    }

    /// Whether all controls are offered.
    pub fn is_free(&self) -> bool {
        self.mode.is_free()
    }

    /// Returns a copy of the play in another mode.
    #[must_use]
    pub fn in_mode(&self, mode: Mode) -> Play {
        Play { mode, ..self.clone() }.with_guidance()
    }

    /// Whether the panel has the switch *Reject stale writes*. A first story turns it on with the
    /// main button.
    pub fn offers_switch(&self) -> bool {
        self.is_free() || self.has_checked && self.mode != Mode::Comparison
    }

    /// Whether the switch is on.
    pub fn is_checking(&self) -> bool {
        self.state.show().run.check_at(self.state.head().at) != Check::None
    }

    /// Whether there is a hue left for another client.
    pub fn has_room_for_client(&self) -> bool {
        let clients = self.state.show().run.compiled.scenario.clients.len();
        clients < MOST_HUES && !self.is_at_limit()
    }

    /// Whether the run has ended because its time is up.
    pub(crate) fn is_at_limit(&self) -> bool {
        let now = self.state.moment_of_press(self.state.head().at).at;
        self.state.at_end() && self.state.show().run.compiled.plan.until.since(now) < LAST_SECONDS
    }

    /// Whether time cannot go on.
    pub(crate) fn is_over(&self) -> bool {
        self.state.at_end() || self.state.is_stuck()
    }

    /// The route of a link to this moment.
    pub fn link(&self) -> String {
        link::write(&self.state, self.mode)
    }

    /// The chance to pause a client that the guided round offers next.
    pub(crate) fn chance(&self) -> Option<Chance> {
        let (show, head) = (self.state.show(), self.state.head());
        let is_needed = !self.is_free() && show.cluster().outcomes().is_empty();
        is_needed.then(|| offered_chance(&show.run, head)).flatten()
    }

    /// The client that the guided round offers to pause now.
    pub(crate) fn open_chance(&self) -> Option<ProcId> {
        let (head, cluster) = (self.state.head(), self.state.show().cluster());
        let client = self.chance().filter(|chance| Some(chance.from) <= head.event)?.client;
        let (act, _) = cluster.main_press(head.moment(), client)?;
        (act == Act::Pause(client)).then_some(client)
    }

    /// The same, unless it has come up during the beats. *Skip* would turn into a pause under the learner's finger.
    pub(crate) fn early_chance(&self) -> Option<ProcId> {
        if self.reached_stop().is_some() {
            return None;
        }
        let opening = self.scenario().filter(|_| self.stop_ahead().is_some());
        let since = self.state.show().time(self.chance()?.from);
        self.open_chance().filter(|_| opening.is_none_or(|scenario| since.0 <= scenario.from))
    }

    /// The next event at which time waits, besides the player's own stops.
    pub fn stop(&self) -> Option<u32> {
        let (state, ahead) = (&self.state, self.stop_ahead().map(|stop| stop.event));
        let chance = || Some(self.chance()?.stop).filter(|stop| Some(*stop) > state.head().event);
        ahead.or_else(chance).or_else(|| {
            let is_near = |halt| state.show().time(halt).since(state.head().at) <= LONGEST_STRETCH;
            let has_halt = Progress::new(state).halt.is_some_and(is_near);
            end_of_round(&state.show().run, state.head()).filter(|_| !has_halt)
        })
    }

    /// The press that time has stopped for.
    pub fn asked_act(&self) -> Option<Act> {
        let (state, head) = (&self.state, self.state.head());
        if state.playback().playing || self.is_at_limit() {
            return None;
        }
        if let Some(stop) = self.reached_stop() {
            return stop.act();
        }
        let is_at_stop = self.chance().is_some_and(|chance| Some(chance.stop) == head.event);
        self.open_chance().filter(|_| is_at_stop).map(Act::Pause).or_else(|| state.asked_act())
    }

    /// Whether time has stopped for a press on the switch.
    pub fn asks_for_switch(&self) -> bool {
        match self.reached_stop() {
            Some(stop) => stop.press == SWITCH,
            None if self.state.playback().playing || self.open_question().is_some() => false,
            None => !self.is_checking() && self.tone() == Tone::Harm,
        }
    }

    /// The tone of the caption of free play.
    pub(crate) fn tone(&self) -> Tone {
        free_caption(&self.state).caption.tone
    }

    /// How to draw the cluster.
    pub fn options(&self) -> Options {
        let (usual, asked) = (self.state.options_for_cluster(true), self.asked_act());
        Options {
            controls: if self.is_free() { Controls::All } else { Controls::Few },
            more_faults: false,
            clocks: false,
            invited: match asked {
                _ if self.is_at_limit() => None,
                Some(Act::Pause(client) | Act::Wake(client)) => Some(client),
                _ => self.early_chance().or(usual.invited),
            },
            marked: usual.subjects.first().copied().filter(|node| self.is_client(*node)),
            asked,
            ..usual
        }
    }

    fn is_client(&self, node: ProcId) -> bool {
        self.state.show().run.names().node(node).kind == NodeKind::Client
    }

    /// The play after an action of the stage.
    #[must_use]
    pub fn after(&self, action: Action) -> Play {
        match action {
            _ if !self.state.allows(&action) => self.clone(),
            Action::Hand(act, now) if let Some(fault) = self.scripted_pause(act) => {
                let plays = self.state.playback().playing || self.reached_stop().is_some();
                self.reduce(Action::Hand(Act::AtRow { fault, plays }, now))
            }
            // An early pause counts as the first stop's. At its own time it would make a run without beats.
            Action::Hand(act, _) if let Some(stop) = self.stop_asking_for(act) => {
                self.at_stop(stop).reduce(Action::Hand(act, stop.at(&self.state)))
            }
            Action::Hand(Act::AtRow { .. }, _) => {
                let mode = if self.is_free() { self.mode } else { Mode::StoryWithControls };
                Play { mode, ..self.clone() }.reduce(action)
            }
            Action::Drag(_) if self.state.stage.view() != View::Timing => {
                self.reduce(action).at_answer()
            }
            _ => self.reduce(action),
        }
    }

    /// The story's pause before a write, if `act` pauses that client and the write is still to come.
    /// In free play, a pause that no stop has asked for takes effect at once instead.
    fn scripted_pause(&self, act: Act) -> Option<RowFault> {
        let stop = self.stops().find(|stop| stop.act() == Some(act))?;
        // The learner would miss the stops before it.
        let is_next = self
            .reached_stop()
            .or_else(|| self.stop_ahead())
            .is_none_or(|next| next.event == stop.event);
        let fault = stop.pause_before_write().filter(|_| is_next)?;
        let is_ahead = Some(fault.event(&self.state.show().run)?.0) > self.state.head().event;
        (is_ahead && (!self.is_free() || self.asked_act() == Some(act))).then_some(fault)
    }

    fn stop_asking_for(&self, act: Act) -> Option<&Stop> {
        let is_offered =
            self.state.playback().playing && self.open_chance().map(Act::Pause) == Some(act);
        self.stop_ahead().filter(|stop| is_offered && stop.act() == Some(act))
    }

    /// Moves to the run's first harm or rejection, or else to its conclusion, if a question is
    /// open. While a scenario asks for a number, each new one shows what comes of it.
    fn at_answer(self) -> Play {
        let outcome = self.state.show().cluster().outcomes().first().copied();
        let answer = outcome.or_else(|| Some(self.state.conclusion()?.event));
        match answer.filter(|_| self.open_question().is_some()) {
            Some(event) => self.with(self.reduced(Action::Guide(GuideAction::StopAt(event)))),
            None => self,
        }
    }

    /// Applies an action of the stage. It hides notices that the learner has moved on from, and
    /// starts time after a press that the caption has asked for.
    fn reduce(&self, action: Action) -> Play {
        let is_asked = matches!(action, Action::Hand(act, _) if Some(act) == self.asked_act());

        let is_passive = match action {
            Action::Stage(StageAction::Front(_)) => false,
            Action::Stage(_) | Action::Page(_) | Action::Playback(PlaybackAction::Speed(_)) => true,
            _ => false,
        };
        let Some(state) = self.state.after_without_workbench(self.without_log(action)) else {
            return self.clone();
        };
        let mut next = self.with(state);
        if !is_passive
            && self.state.page.notice().is_some()
            && next.state.head() != self.state.head()
        {
            next = next.after(Action::Page(PageAction::HideNotice));
        }
        if !is_passive && !next.state.page.link_notes().is_empty() {
            next = next.after(Action::Page(PageAction::HideLinkNotes));
        }
        // At the end of a run, *Play* would rewind it.
        let can_go_on = !next.state.playback().playing
            && !next.state.at_end()
            && !next.state.is_at_conclusion();
        if is_asked && can_go_on && next.asked_act().is_none() && next.reached_stop().is_none() {
            next = next.playing(PlaybackAction::Play);
        }
        next
    }

    /// A step to a decision would need the log's sentences, which this page does not load. It steps to
    /// the next instant with a decision instead.
    fn without_log(&self, action: Action) -> Action {
        let (show, head) = (self.state.show(), self.state.head());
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

    pub(crate) fn playing(&self, action: PlaybackAction) -> Play {
        self.after(Action::Playback(action))
    }

    /// A tab without a story has nothing to lead on to, so its first rejection opens free play.
    fn with(&self, state: State) -> Play {
        let next = Play { state: Rc::new(state), ..self.clone() };
        let is_over = next.mode == Mode::Story && next.scenario().is_none() && next.has_rejected();
        Play { mode: if is_over { Mode::StoryWithControls } else { next.mode }, ..next }
            .with_guidance()
    }

    /// Whether the storage has rejected a request so far.
    pub(crate) fn has_rejected(&self) -> bool {
        let (show, head) = (self.state.show(), self.state.head());
        let is_rejection = |event: &u32| {
            matches!(show.run.record.event(EventId(*event)).note(), Some(Testimony::Reject(..)))
        };
        show.cluster()
            .outcomes()
            .iter()
            .any(|event| Some(*event) <= head.event && is_rejection(event))
    }

    /// The play after a press on one of its own controls. `now` is the time on screen.
    #[must_use]
    pub fn press(&self, press: Press, now: Micros) -> Play {
        let next = match press {
            Press::Switch => Some(self.switched()),
            Press::Free => Some(self.in_mode(Mode::Unguided)),
            Press::AddClient => self.with_client(self.state.moment_of_press(now).at),
            Press::Again => self.again(),
            Press::Story => self.in_first_story(),
            Press::Forward => Some(self.forward()),
            Press::Main => Some(self.press_main(now)),
            Press::Back => Some(self.back()),
        };
        next.unwrap_or_else(|| self.clone())
    }

    fn switched(&self) -> Play {
        let state = &self.state;
        // A link of version 0.3.0 switches the check on at some time, and may switch it off again.
        let edits = state.edits().iter().zip(&state.show().run.compiled.edits);
        let others =
            edits.filter(|(_, edit)| edit.setting().is_none_or(|(key, ..)| key != Check::KEY));
        let mut plain = Vec::from_iter(others.map(|(text, _)| text.clone()));
        plain.extend(self.is_checking().then(|| state.lesson().defences[0].edit.text.clone()));
        let is_plain =
            plain.len() == state.edits().len() && plain.iter().all(|e| state.edits().contains(e));
        let play = if is_plain {
            self.clone()
        } else {
            self.with_run(state.variant(), plain, state.head().at)
        };
        let mut next = play.after(Action::Edit(EditAction::Defend(0)));
        // A scenario repeats only what its beats tell.
        let first_beat = next.stop_ahead().and_then(|stop| stop.beats.first());
        if let Some(beat) = first_beat.filter(|_| self.asks_for_switch()) {
            let at = next.state.show().time(beat.event);
            next = next.playing(PlaybackAction::Seek(at)).playing(PlaybackAction::Play);
        }
        next
    }

    fn with_client(&self, now: Micros) -> Option<Play> {
        let state = self.has_room_for_client().then_some(&self.state)?;
        let start = Micros(now.0.next_multiple_of(10_000));
        let larger =
            tab::with_client(state.lesson(), &state.lesson().variants[state.variant()], start)?;
        let (run, mut edits) = (&state.show().run, state.edits().to_vec());
        let new = larger.clients.keys().find(|id| run.names().find(id).is_none())?;
        edits.extend(hand::joining_cut(run, state.head().moment(), new, start));
        let next = self.with_variant(larger, edits, start);
        Some(if state.playback().playing { next.playing(PlaybackAction::Play) } else { next })
    }

    /// The length of the pause that the learner could try on another lock. It must be a holder's, and
    /// must have ended.
    pub fn finished_pause(&self) -> Option<Micros> {
        let (run, edit) = (&self.state.show().run, self.state.timed_fault()?.edit);
        let began = run.edit_events[edit]?;
        let account = Account::at(run, Moment::of_event(run, began.0));
        account.believed().find(|hold| hold.client == run.record.event(began).node)?;
        let (compiled, pause) = (&run.compiled, &run.compiled.edits[edit]);
        pause.lasts.filter(|length| pause.is_stop() && *length < compiled.plan.until)
    }

    /// This tab's own run with a pause as long as that of `other`, before the first client's write.
    /// It opens at the result, and takes the switch and the picture from `other`.
    pub fn with_pause_of(&self, other: &Play) -> Option<Play> {
        let run = &self.state.show().run;
        let mut edits = own_edits(self.state.lesson(), 0);
        let index = edits.len();
        let client = &run.names().node(run.names().of_kind(NodeKind::Client).next()?).id;
        edits.push(format!("pause {client} before write#1 for {}", other.finished_pause()?));
        edits.extend(other.is_checking().then(|| fix::edit(run)));
        let mut next = Play { mode: Mode::Unguided, ..self.clone() };
        next.guide(GuideAction::EndPuzzle);
        next.state = next.reduced(Action::Edit(EditAction::ShowResult(0, edits, index))).into();
        if let Some(tab) = other.state.chosen_tab() {
            next.state = next.reduced(Action::Stage(StageAction::Tab(tab))).into();
        }
        Some(next.with_guidance())
    }

    /// Adds the edit that the stop asks for, if it does, and lets time run.
    pub(crate) fn with_asked_edit(&self) -> Option<Play> {
        let edit = self.reached_stop()?.press.strip_prefix(ADD)?;
        let edits = [self.state.edits(), &[edit.into()]].concat();
        let next = self.with_run(self.state.variant(), edits, self.state.head().at);
        Some(next.playing(PlaybackAction::Play))
    }

    fn with_variant(&self, variant: Variant, edits: Vec<String>, at: Micros) -> Play {
        let known = self.state.lesson().variant_index(&variant.name);
        let index = known.unwrap_or(self.state.lesson().variants.len());
        let mut next = self.clone();
        next.guide(GuideAction::AddVariant(variant.into()));
        next.with_run(index, edits, at)
    }

    fn with_run(&self, variant: usize, edits: Vec<String>, at: Micros) -> Play {
        self.with(self.reduced(Action::Edit(EditAction::Show(variant, edits, at))))
    }

    /// The state after an action, without the rules of this page. The start page lacks the
    /// workbench's code, so an action that needs it changes nothing.
    pub(crate) fn reduced(&self, action: Action) -> State {
        self.state.after_without_workbench(action).unwrap_or_else(|| (*self.state).clone())
    }

    /// The switch and the TTL stay as they are.
    fn again(&self) -> Option<Play> {
        let (state, own) = (&self.state, own_edits(self.state.lesson(), self.state.variant()));
        let edits = state.edits().iter().zip(&state.show().run.compiled.edits);
        let settings = edits.filter(|(_, edit)| matches!(edit.setting(), Some((_, _, None))));
        let kept = settings.map(|(text, _)| text.clone()).filter(|text| !own.contains(text));
        self.restarted(self.scenario_name(), kept.collect())
    }

    /// Whether *Start again* would change nothing.
    pub(crate) fn is_at_start(&self) -> bool {
        let state = &self.state;
        self.scenario().is_some_and(|scenario| scenario.from == state.head().at.0)
            && (state.playback().playing && state.is_guided() || self.reached_stop().is_some())
            && state.edits() == own_edits(state.lesson(), state.variant())
    }

    fn in_first_story(&self) -> Option<Play> {
        let beginner = Play { mode: Mode::Story, has_checked: false, ..self.clone() };
        beginner.in_scenario(&self.state.lesson().variants[0].name)
    }

    /// One of this tab's scenarios, at its start. *Undo* leads back.
    pub fn in_scenario(&self, name: &str) -> Option<Play> {
        self.restarted(name, Vec::new())
    }

    fn restarted(&self, name: &str, settings: Vec<String>) -> Option<Play> {
        let variant = tab::named(&self.file, self.state.lesson(), name)?;
        let edits = variant.edits.iter().map(|edit| edit.text.clone()).chain(settings).collect();
        let is_first = variant.name == self.state.lesson().variants[0].name;
        let mode = if is_first { self.mode.for_new_story() } else { Mode::StoryWithControls };
        let mut before = Play { mode, ..self.clone() };
        before.guide(GuideAction::EndPuzzle);
        before.with_variant(variant, edits, Micros::ZERO).started()
    }

    /// Goes to the scenario's first moment, and plays unless that is a stop.
    fn started(&self) -> Option<Play> {
        let own = self.scenario().map(|own| Micros(own.from));
        let at = own.or_else(|| first_moment(&self.state.show().run))?;
        let play = self.playing(PlaybackAction::Seek(at));
        let stop = play.reached_stop();
        Some(stop.map_or_else(|| play.playing(PlaybackAction::Play), |stop| play.at_stop(stop)))
    }

    /// Goes to a stop's event, which need not be the last one of its instant.
    pub(crate) fn at_stop(&self, stop: &Stop) -> Play {
        let before = stop.at(&self.state).since(Micros(1));
        if before == Micros::ZERO {
            return self.playing(PlaybackAction::Pause).playing(PlaybackAction::Seek(Micros(1)));
        }
        let playing = self.playing(PlaybackAction::Seek(before)).playing(PlaybackAction::Play);
        playing.playing(PlaybackAction::Arrived(stop.event))
    }
}
