//! Playback state: playing, stepping and jumping.

use std::rc::Rc;

use lockscope_core::run::event;
use lockscope_player::Player;

use super::{Playhead, StepSize};
use crate::action::{EditAction, PlaybackAction};
use crate::page::announcer::Announcement;
use crate::story::Pace;
use crate::story::script::first_harm;
use crate::{Action, State, strings};

impl State {
    /// The way to change the playhead and the playback.
    pub(crate) fn player(&mut self) -> &mut Player {
        &mut self.stage.player
    }

    /// The event after the playhead. Its index is the number of events that have happened.
    pub fn next_event(&self) -> u32 {
        self.head().event.map_or(0, |event| event + 1)
    }

    /// A copy with the playhead in another place, to ask what is true there.
    pub(crate) fn seen_from(&self, head: Playhead) -> State {
        let mut copy = self.clone();
        copy.player().reach(head);
        copy
    }

    /// Notes how much of the run an action has shown. `before` is the state before it.
    pub(crate) fn note_seen(&mut self, before: &State, is_step: bool) {
        let is_same_run = Rc::ptr_eq(&self.show().run, &before.show().run);
        self.player().note_seen(&before.stage.player, is_same_run);
        let (head, run) = (self.head(), &mut self.stage.this_run);
        run.stepped = is_step || run.stepped && is_same_run && head == before.head();
        let seen = run.furthest_event.max(before.head().event).filter(|_| is_same_run);
        run.furthest_event = seen.max(head.event);
    }

    /// Plays the run from just before its first fault.
    pub(crate) fn play_from_first_fault(&mut self) {
        let first = self.show().run.edit_events.iter().flatten().min();
        self.jump(self.show().head(first.and_then(|event| event.0.checked_sub(1))));
        self.player().play();
    }

    /// Whether the transport's button for this action would do anything.
    pub fn allows(&self, action: &Action) -> bool {
        match action {
            Action::Playback(PlaybackAction::Play) => self.at_end() || !self.is_stuck(),
            Action::Playback(PlaybackAction::Step(_, true)) => !self.at_end() && !self.is_stuck(),
            Action::Playback(PlaybackAction::Step(_, false)) => self.head().event.is_some(),
            Action::Edit(EditAction::Undo) => !self.current.undo().past().is_empty(),
            _ => true,
        }
    }

    pub(crate) fn reduce_playback(&mut self, action: PlaybackAction) {
        match action {
            PlaybackAction::Play => self.play(),
            PlaybackAction::Pause => self.player().stop(),
            PlaybackAction::Reached(event) => self.reach(event),
            PlaybackAction::Arrived(event) => self.arrive(event),
            PlaybackAction::Seek(at) => {
                self.jump(self.show().head_at(at));
                self.say(Announcement::Moving);
            }
            PlaybackAction::GoTo(event) => self.go_to(event),
            PlaybackAction::Step(StepSize::Event, forward) if self.steps_by_call() => {
                self.step_by_call(forward)
            }
            PlaybackAction::Step(size, forward) => self.step(size, forward),
            PlaybackAction::Start => self.jump_and_say(Playhead::default()),
            PlaybackAction::End => self.jump_and_say(self.show().end()),
            PlaybackAction::Size(size) => self.player().set_step_size(size),
            PlaybackAction::Speed(speed) => {
                self.player().set_speed(speed);
                self.done(strings::at_speed(speed));
            }
        }
    }

    pub(crate) fn play(&mut self) {
        if self.head().event == self.show().last() {
            self.jump(Playhead::default());
        }
        self.player().play();
    }

    pub(super) fn reach(&mut self, event: u32) {
        let (before, passed) = (self.head().event, self.next_event()..=event);
        let head = self.show().head(Some(event));
        self.player().reach(head);
        if self.is_travelling() {
            // The slides tell these events.
            return;
        }
        // Many events can happen between two frames. Announce only the last decision.
        if self.takes_presses() {
            if let Some(words) = self.remark_since(before) {
                self.say(Announcement::Passed { kind: "remark", words });
            }
        } else if let Some(event) = passed.rev().find(|e| self.decides(*e)) {
            let kind = self.show().run.record.events.get(event as usize).map_or("", event::kind);
            let words = self.event_told(event).unwrap_or_default();
            self.say(Announcement::Passed { kind, words });
        }
        if Some(event) == self.show().last() {
            let end = self.show().end();
            self.player().jump(end);
            let verdict = self.verdict().unwrap_or_else(|| self.show().headline.clone());
            let words = match self.workbench.selection().perspective {
                // A node never learns the verdict.
                Some(_) => strings::NOTHING_MORE_SEEN.into(),
                None if let Some(result) = &self.stage.this_run.missed_goal => result.clone(),
                None => self.short_verdict().map_or(verdict.word.clone(), |line| line + "."),
            };
            self.say(Announcement::Passed { kind: "end", words });
        }
    }

    fn arrive(&mut self, event: u32) {
        if let Pace::Travel(target) = self.story.pace() {
            self.arrive_at(target);
        } else if self.playback().playing && self.takes_presses() {
            self.jump(self.show().head(Some(event)));
            self.done(self.stop_in_words());
        } else if self.playback().playing {
            self.jump_and_say(self.show().head(Some(event)));
        }
    }

    /// The events at which playing stops: the story's next slide, or else each harm, each
    /// rejection, and where the run waits for the learner's hand.
    pub fn halts(&self) -> Vec<u32> {
        match self.story.pace() {
            Pace::Travel(target) => Vec::from_iter(self.fits().event(self.slide_at(target))),
            _ if self.is_attempt() && !self.workbench.is_open() => vec![self.end_of_attempt()],
            // The learner has done all that the task needs, so the run plays on until that shows.
            _ if self.will_reach_goal() => {
                self.hand_waits().into_iter().chain([self.goal_event()]).collect()
            }
            _ if self.takes_presses() => {
                let waits = self
                    .hand_waits()
                    .into_iter()
                    .chain(self.conclusion().map(|answer| answer.event));
                self.show().cluster().outcomes().iter().copied().chain(waits).collect()
            }
            _ => Vec::from_iter(first_harm(&self.show().run)),
        }
    }

    fn decides(&self, event: u32) -> bool {
        self.show().decisions.binary_search(&event).is_ok() && self.sees(event)
    }

    pub(crate) fn jump(&mut self, head: Playhead) {
        self.player().jump(head);
        self.workbench.select_event(None);
    }

    /// Goes to an event and selects it.
    pub(crate) fn go_to(&mut self, event: Option<u32>) {
        self.jump_and_say(self.show().head(event));
        self.workbench.select_event(event);
    }

    /// Steps to the adjacent stop, or to the adjacent observation in a node's perspective.
    pub(crate) fn step(&mut self, size: StepSize, forward: bool) {
        let head = self.stepped_in_perspective(forward);
        let head = head.unwrap_or_else(|| self.show().stepped(self.head(), size, forward));
        self.jump_and_say(head);
    }

    pub(crate) fn jump_and_say(&mut self, head: Playhead) {
        self.jump(head);
        self.say(match head.event {
            Some(event) => Announcement::Step {
                words: self.event_told(event).unwrap_or_default(),
                decision: self.decides(event),
            },
            None => Announcement::Step { words: strings::AT_START.into(), decision: true },
        });
    }
}

/// The playback speeds, in quarters of normal speed.
pub const SPEEDS: [u32; 5] = [1, 2, 4, 8, 16];
