//! The playground's state, and how presses and time change it.

use std::rc::Rc;

use lockscope_cluster::{Act, Cluster, Moment, Options};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::Element;
use lockscope_lesson::Lesson;

use crate::guide::{Cue, Phase, Stop, first_moment, next_stop};
use crate::history::history;
use crate::link;
use crate::round::Round;
use crate::sections::{interrupted_at, since_read, stale_grant};

/// What the learner has seen before plays this many times faster, except for its end.
const HASTE: f64 = 1.75;
const CALM_END: Micros = Micros::from_millis(100);

/// A press on a control around the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Press {
    /// Turns the rejection of stale writes on or off.
    Switch,
    /// Stops or starts time.
    Time,
    /// Shows the sequence diagram in a box of this width and height, or the cluster again.
    Why([i32; 2]),
}

/// A learner's play in one tab.
pub struct Play {
    pub(crate) lesson: Rc<Lesson>,
    pub(crate) tab: usize,
    pub(crate) round: Round,
    pub(crate) at: Micros,
    pub(crate) phase: Phase,
    /// The sequence diagram, while it stands in the cluster's place.
    pub(crate) history: Option<Element>,
    /// The end of the last story that the captions have told. Earlier remarks do not come back.
    pub(crate) told_until: Micros,
    cue: Option<Cue>,
    /// For how many more milliseconds the cue holds time.
    hold_millis: Option<f64>,
    is_stopped_by_hand: bool,
    /// Whether the run repeats what the learner has seen: the pause, or a deposit after its rejection.
    pub(crate) is_repeating: bool,
    next_stop: Option<Stop>,
}

impl Play {
    /// A tab at its first moment. `None` if the tab's system has not loaded, or no client reads.
    pub fn open(lesson: &Rc<Lesson>, tab: usize) -> Option<Play> {
        Play::of(lesson, tab, Round::of(lesson, tab, None, None)?, None, Phase::Guided)
    }

    /// The moment of a link. A link that cannot be read opens its tab, and the caption says so.
    pub fn of_link(lesson: &Rc<Lesson>, route: &str) -> Option<Play> {
        let tab = link::tab_of_link(lesson, route);
        let linked = link::read(lesson, route);
        let Some(mut play) =
            linked.and_then(|(round, at, phase)| Play::of(lesson, tab, round, at, phase))
        else {
            let mut play = Play::open(lesson, tab)?;
            play.wait(Cue::BrokenLink);
            return Some(play);
        };
        let stop = next_stop(play.cluster(), play.phase, play.at.since(Micros(1)));
        play.wait(stop.filter(|stop| stop.0 == play.at).map_or(Cue::Link, |stop| stop.1));
        play.hold_millis = None;
        Some(play)
    }

    fn of(
        lesson: &Rc<Lesson>,
        tab: usize,
        round: Round,
        at: Option<Micros>,
        phase: Phase,
    ) -> Option<Play> {
        let at = at.or(first_moment(round.run()))?.min(round.run().end);
        Some(Play {
            lesson: lesson.clone(),
            tab,
            next_stop: next_stop(&round.cluster, phase, at),
            round,
            at,
            phase,
            history: None,
            told_until: Micros::ZERO,
            cue: None,
            hold_millis: None,
            is_stopped_by_hand: false,
            is_repeating: false,
        })
    }

    /// The index of the tab's variant.
    pub fn tab(&self) -> usize {
        self.tab
    }

    /// The run.
    pub fn cluster(&self) -> &Rc<Cluster> {
        &self.round.cluster
    }

    /// The moment that the picture shows.
    pub fn moment(&self) -> Moment {
        Moment::at(self.round.run(), self.at)
    }

    /// Why time stands, unless it runs or the learner has stopped it.
    pub fn cue(&self) -> Option<Cue> {
        self.cue
    }

    /// Whether the switch is on.
    pub fn is_checking(&self) -> bool {
        self.round.is_checking(self.at)
    }

    /// Whether anything changes without a press.
    pub fn is_running(&self) -> bool {
        !self.is_stopped_by_hand && (self.cue.is_none() || self.hold_millis.is_some())
    }

    /// Whether the sequence diagram stands in the cluster's place.
    pub fn shows_history(&self) -> bool {
        self.history.is_some()
    }

    /// The route of a link to this moment.
    pub fn link(&self) -> String {
        link::write(&self.lesson, self.tab, &self.round, self.at, self.phase)
    }

    /// How to draw the cluster.
    pub fn options(&self, reduced_motion: bool) -> Options {
        // A moving picture names the speed of a wait, and would name a wrong one in haste.
        let is_moving = self.is_running() && self.cue.is_none() && !self.is_repeating;
        let invited = self.invited();
        Options { tokens: true, invited, is_moving, reduced_motion, ..Options::default() }
    }

    /// The client that the learner should pause or wake now.
    pub(crate) fn invited(&self) -> Option<ProcId> {
        match (self.cue, self.next_stop) {
            (Some(Cue::Pause(client) | Cue::Wake(client)), _) => Some(client),
            (None, Some((_, Cue::Pause(client)))) => {
                since_read(self.round.run(), client, self.at).map(|_| client)
            }
            _ => None,
        }
    }

    /// Lets this much real time pass. Returns whether the screen has changed.
    pub fn advance(&mut self, millis: f64) -> bool {
        if !self.is_running() {
            return false;
        }
        if let Some(left) = &mut self.hold_millis {
            *left -= millis;
            let is_over = *left <= 0.0;
            if is_over {
                self.go_on();
            }
            return is_over;
        }
        let is_far = self.next_stop.is_some_and(|(at, _)| self.at.plus(CALM_END) < at);
        let millis = if self.is_repeating && is_far { millis * HASTE } else { millis };
        self.at = self.cluster().tempo().after(self.at, millis);
        match self.next_stop {
            Some((at, cue)) if at <= self.at => {
                self.at = at;
                self.wait(cue);
            }
            _ if self.round.run().end <= self.at => self.begin_next_round(),
            _ => {}
        }
        true
    }

    /// Applies a press on the cluster. Time goes on, unless the learner has stopped it.
    pub fn act(&mut self, act: Act) {
        let Some((edits, at)) = act.apply(self.round.run(), &self.round.edits, self.moment())
        else {
            return;
        };
        if let Some(round) = self.round.with(edits) {
            (self.round, self.at, self.is_repeating) = (round, at, false);
            self.go_on();
        }
    }

    /// Applies a press on a control.
    pub fn press(&mut self, press: Press) {
        match press {
            Press::Switch => self.switch(),
            Press::Time if self.is_running() => self.is_stopped_by_hand = true,
            Press::Time => {
                self.is_stopped_by_hand = false;
                self.go_on();
            }
            Press::Why(_) if self.shows_history() => {
                (self.history, self.is_stopped_by_hand) = (None, false);
            }
            Press::Why(size) => {
                self.history = history(&self.round, self.at, size);
                self.is_stopped_by_hand = self.shows_history();
            }
        }
    }

    fn switch(&mut self) {
        let (run, is_on) = (self.round.run(), !self.is_checking());
        let repeats = self.cue.is_some_and(Cue::is_outcome);
        // A storage without the check remembers no tokens. So the check must begin with the pause.
        let pause = match interrupted_at(run, self.at) {
            // A held message or a cut wire has made the write late.
            None if repeats => stale_grant(run, self.at),
            pause => pause.filter(|_| repeats || is_on),
        };
        let from = pause.unwrap_or(self.at);
        let Some(round) = self.round.checking_from(from, is_on) else { return };
        self.round = round;
        if self.phase != Phase::Free {
            self.phase = Phase::Guided;
        }
        if repeats {
            (self.at, self.history, self.is_stopped_by_hand) = (from, None, false);
            self.wait(Cue::Replay);
        } else if self.cue == Some(Cue::Replay) {
            self.wait(Cue::Replay);
        } else {
            // The learner's next press is still the one that the guide asks for.
            self.next_stop = next_stop(self.cluster(), self.phase, self.at);
        }
    }

    fn wait(&mut self, cue: Cue) {
        (self.cue, self.hold_millis) = (Some(cue), cue.hold_millis());
        self.phase = match (cue, self.phase) {
            (Cue::Harm, Phase::Guided) => Phase::Unfixed,
            (Cue::Rejection(client), Phase::Guided | Phase::Unfixed) => Phase::Retrying(client),
            (Cue::Counted | Cue::NewRound | Cue::Harm, Phase::Retrying(_)) => Phase::Free,
            (_, phase) => phase,
        };
        self.is_repeating = cue == Cue::Replay || matches!(self.phase, Phase::Retrying(_));
    }

    fn go_on(&mut self) {
        if matches!(self.cue, Some(Cue::Counted | Cue::Harm)) {
            self.told_until = self.at;
        }
        (self.cue, self.hold_millis, self.history) = (None, None, None);
        self.next_stop = next_stop(self.cluster(), self.phase, self.at);
    }

    fn begin_next_round(&mut self) {
        let seed = self.round.seed().wrapping_add(1);
        let mut round = Round::of(&self.lesson, self.tab, Some(seed), None);
        if self.is_checking() {
            round = round.and_then(|round| round.checking_from(Micros::ZERO, true));
        }
        match round.and_then(|round| Play::of(&self.lesson, self.tab, round, None, self.phase)) {
            Some(next) => {
                let undoes_fault = self.round.has_open_fault(self.at);
                *self = next;
                self.wait(Cue::NewRound);
                // The learner's fault is gone, so the reason stays until a press.
                if undoes_fault {
                    self.hold_millis = None;
                }
            }
            None => (self.at, self.is_stopped_by_hand) = (self.round.run().end, true),
        }
    }
}
