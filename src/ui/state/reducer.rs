//! The reducer: computes the state that follows an action.

use std::rc::Rc;

use super::announcer::Announcement;
use super::branches::SaveEffect;
use super::model::{Comparison, ThresholdResult};
use super::playhead::Playhead;
use super::shown_run::picture;
use super::{Action, State};
use crate::narrate::edit_text;
use crate::run::MOST_EDITS;
use crate::sim::Micros;
use crate::ui::strings;

/// The event limit for a threshold search, which blocks the page while it simulates hundreds of
/// runs.
const MOST_SOUGHT: usize = 4_000;

impl State {
    /// The state after an action.
    #[must_use]
    pub fn after(&self, action: Action) -> State {
        let mut next = self.clone();
        let effect = SaveEffect::of(&action, self);
        if !(next.present && next.asks_first(&action)) {
            next.take(action);
        }
        // A new run invalidates the selection and the time seen so far.
        let same = Rc::ptr_eq(&next.show.run, &self.show.run);
        if !same {
            next.reset_selection();
        }
        if next.jumps != self.jumps {
            next.elsewhere = !same && next.head.at != self.head.at;
        }
        next.seen = if same { self.seen } else { Micros::ZERO }.max(next.head.at);
        next.ask_to_look(self);
        next.notice_the_goal();
        next.keep_label();
        next.keep_up(self, effect);
        next
    }

    fn take(&mut self, action: Action) {
        self.settle(&action);
        self.settle_cards(&action);
        match action {
            Action::Width(width) => {
                let mut show = (*self.show).clone();
                show.picture = Rc::new(picture(&show.run, width));
                self.show = Rc::new(show);
                self.jumps += 1;
            }
            Action::Play => self.play(),
            Action::Pause => self.playing = false,
            Action::Reached(event) => self.reach(event),
            Action::Arrived(event) => self.arrive(event),
            Action::Rested(at) => self.head.at = self.head.at.max(at.min(self.show.run.end)),
            Action::Seek(at) => {
                self.jump(self.show.head_at(at));
                self.say(Announcement::Moving);
            }
            Action::GoTo(event) => self.go_to(event),
            Action::Step(size, forward) => self.step(size, forward),
            Action::Start => self.jump_and_say(Playhead::default()),
            Action::End => self.jump_and_say(self.show.end()),
            Action::Beat(beat) => self.turn(beat),
            Action::Next(forward) => self.turn_story(forward),
            Action::Size(size) => self.size = size,
            Action::Speed(speed) => {
                self.speed = speed;
                self.done(strings::at_speed(speed));
            }
            Action::StopAtBeats(stop) => self.stop_at_beats = stop,
            Action::Program(node) => self.program = node,
            Action::Commit(question, said) => {
                if let Some(place) = self.said.get_mut(question) {
                    *place = Some(said);
                }
                self.done(strings::COMMITTED.into());
            }
            Action::Select(node) => {
                self.program = node;
                let label = self.show.run.names().node(node).label.clone();
                self.done(strings::selected(&label));
            }
            Action::Notice(words) => {
                self.notice = Some(words);
                self.done(words.into());
            }
            Action::Seen => self.notice = None,
            Action::Heard => self.notes.clear(),
            Action::See(see) => self.see(see),
            Action::Blank(on) => self.blank = on,
            Action::Present => self.on_projector(true),
            Action::Leave => self.leave(),
            Action::Turn(forward) => self.turn_class(forward),
            Action::Count(count) => self.count(count),
            Action::Look(question, seen) => self.look(question, seen),
            Action::Level(level) => self.turn_to(level),
            Action::Find(edit) => self.find(edit),
            Action::AllClaims(on) => self.show_all_claims(on),
            Action::PinLabel => self.pin_label(),
            Action::TryAttack => self.try_attack(),
            Action::Compare(against) => {
                self.playing = false;
                self.comparison =
                    against.and_then(|other| Comparison::of(self, &other)).map(Rc::new);
                self.tell_compared();
            }
            edit => self.take_edit(edit),
        }
    }

    /// Runs the threshold search, if the run is short enough to simulate hundreds of times.
    fn find(&mut self, edit: Option<usize>) {
        self.playing = false;
        if edit.is_some() && self.show.run.record.events.len() > MOST_SOUGHT {
            self.notice = Some(strings::TOO_LONG_TO_SEARCH);
            self.done(strings::TOO_LONG_TO_SEARCH.into());
            return;
        }
        self.found = edit.and_then(|edit| ThresholdResult::of(self, edit)).map(Rc::new);
    }

    pub(super) fn take_edit(&mut self, action: Action) {
        if self.is_full(&action) {
            self.notice = Some(strings::EDITS_FULL);
            return self.done(strings::EDITS_FULL.into());
        }
        let mut edits = self.edits.clone();
        match action {
            Action::Defend(index) => {
                let Some(defence) = self.lesson.defences.get(index).cloned() else { return };
                let words = match edits.iter().position(|e| *e == defence.edit.text) {
                    Some(place) => {
                        edits.remove(place);
                        strings::switched(&defence.title, false)
                    }
                    None => {
                        edits.push(defence.edit.text);
                        strings::switched(&defence.title, true)
                    }
                };
                self.edit(self.variant, edits, None, words);
            }
            Action::Break(injection) => {
                let edit = self.edit_for(&injection);
                edits.push(edit.to_string());
                let words = edit_text(self.show.run.names(), &edit, injection.button.done);
                self.edit(self.variant, edits, edit.at(), words);
            }
            Action::Add(text) => {
                let text = text.trim().to_string();
                if text.is_empty() {
                    self.wrong = Some((text, strings::EMPTY_EDIT.into()));
                    return;
                }
                edits.push(text);
                self.edit(self.variant, edits, None, strings::ADDED.into());
            }
            Action::Remove(index) if index < edits.len() => {
                let gone = edits.remove(index);
                self.edit(self.variant, edits, None, strings::removed(&gone));
            }
            Action::Variant(index) => {
                let Some(variant) = self.lesson.variants.get(index) else { return };
                let title = variant.title.clone();
                edits = variant.edits.iter().map(|e| e.text.clone()).collect();
                self.edit(index, edits, None, title);
            }
            Action::Solve => self.solve(),
            Action::Follow(index) => self.follow(index),
            Action::Deal(card) => self.deal(card),
            Action::Sort(tray) => self.sort_card(tray),
            Action::Point(point, run) => self.hear(point, run),
            Action::ShowAttack(attack) => self.show_attack(attack),
            Action::Send(token) => self.send(token),
            Action::Undo => self.undo(),
            Action::Redo => self.redo(),
            other => self.take_hand(other),
        }
    }

    /// Whether an action would exceed the limit on edits per run.
    fn is_full(&self, action: &Action) -> bool {
        let adds = match action {
            Action::Break(_) | Action::Send(_) => true,
            Action::Defend(index) => {
                self.lesson.defences.get(*index).is_some_and(|d| !self.edits.contains(&d.edit.text))
            }
            _ => false,
        };
        adds && self.edits.len() >= MOST_EDITS
    }
}
