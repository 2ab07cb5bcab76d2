//! Builds the sentence for each event: the actor, the action and the consequences.

mod client;
mod consensus;
mod faults;
mod logged;
mod messages;
mod own_event;
mod program;
mod refusal;
mod resource;
mod service;
mod votes;

pub(super) use client::{checks, request};
use client::{close, session};
use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Outcome, ProcId};
pub(crate) use logged::is_logged;
pub use own_event::{fill, fill_at};
pub use program::overflowed;

use crate::articles::sentence_case;
use crate::format::ordinal;
use crate::narrator::Narrator;

/// An event's sentence, followed by its consequences. The event's time is omitted.
pub fn sentence(run: &Run, id: EventId) -> String {
    told_by(Narrator::of(run), id)
}

/// Like `sentence`, but as of the event's time. The future duration of an overlap is omitted.
pub fn sentence_then(run: &Run, id: EventId) -> String {
    let now = run.record.events.get(id.0 as usize).map_or(run.end, |e| e.at);
    told_by(Narrator { now, ..Narrator::of(run) }, id)
}

fn told_by(narrator: Narrator<'_>, id: EventId) -> String {
    let Some(event) = narrator.run.record.events.get(id.0 as usize) else {
        return "Nothing happens.".into();
    };
    let mut text = match event.note() {
        Some(note) => narrator.testimony(id, event.node, note),
        None => narrator.happening(id, event.node, &event.what),
    };
    for consequence in narrator.consequences(id) {
        text.push(' ');
        text.push_str(&consequence);
    }
    sentence_case(narrator.run.names(), &text)
}

impl Narrator<'_> {
    pub fn testimony(&self, id: EventId, node: ProcId, note: &Testimony) -> String {
        let me = self.name(node);
        match note {
            Testimony::Grant { .. }
            | Testimony::Mint(..)
            | Testimony::Extend(..)
            | Testimony::Expires(..)
            | Testimony::Queue(..)
            | Testimony::Wake(..)
            | Testimony::Lead(_)
            | Testimony::Evict(_)
            | Testimony::Free(..) => self.by_service(id, &me, note),
            Testimony::Refuse(lock, client, ask, why) => {
                self.refuse(id, node, (*lock, *client, *ask), *why)
            }
            Testimony::Keep { .. }
            | Testimony::Moves(..)
            | Testimony::Decline(..)
            | Testimony::Count(..) => self.vote_sentence(id, node, note),
            Testimony::Stand(_)
            | Testimony::Decide(..)
            | Testimony::Line(..)
            | Testimony::Watched { .. }
            | Testimony::Lapse { .. } => self.consensus_sentence(id, node, note),
            // A program that names the entry need not choose the one ahead of its own.
            Testimony::Ask { ask: Ask::Watch, .. } if self.has_verb(node, "exists") => {
                self.in_full(id, format!("{me} asks to watch a {}.", self.entry()))
            }
            Testimony::Answer(_, Ask::Watch, Outcome::Ok) if self.has_verb(node, "exists") => {
                format!("{me} now watches that {}.", self.entry())
            }
            // Do not call a raw `SET` a renewal. Only the server knows whether the value stays the
            // same.
            Testimony::Ask { lock, ask: Ask::Renew, .. } if self.sends_own_set(id) => {
                self.in_full(id, format!("{me} asks to set the key of {} again.", self.lock(*lock)))
            }
            Testimony::Ask { lock, ask, first, .. } => {
                let asked = self.ask(&me, *lock, *ask, *first);
                self.in_full(id, asked)
            }
            Testimony::Session(state) => session(&me, *state),
            Testimony::Answer(lock, ask, outcome) => self.answer(id, node, *lock, *ask, *outcome),
            Testimony::Believe(lock, grant, mode) => self.believe(id, &me, *lock, *grant, *mode),
            Testimony::Doubt(lock, why) => {
                let doubt = self.doubt(id, node, *lock, *why);
                match self.stops(id, node, *why) {
                    true => format!("{doubt} {me} stops its program."),
                    false => doubt,
                }
            }
            Testimony::Check(lock, holds, deadline) => {
                self.check(id, node, *lock, *holds, *deadline)
            }
            Testimony::Begin(section) => {
                format!("{me} enters its {} critical section.", ordinal(section.number))
            }
            Testimony::Job { job, subject, .. } => {
                format!("{me} starts {}.", self.work(*job, *subject))
            }
            Testimony::Close(section, why, _) => {
                let noun = self.run.names().wording.lock;
                close(&me, section.number, *why, noun, || self.went_down(node, id))
            }
            Testimony::Own(own) => {
                fill_at(self.run, (node, Some(self.run.record.event(id).at)), own, own.spec.says)
            }
            _ => self.at_resource(id, &me, note),
        }
    }
}
