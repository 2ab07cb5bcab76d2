//! A few words for any event that the story speaks of and that has no mark otherwise.

use lockscope_core::judge::{Ask, BeliefEnd, Testimony, TruthEnd};
use lockscope_core::run::why::is_presumed;
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{Event, EventId, MsgId, Outcome, What};
use lockscope_core::systems::Mechanism;
use lockscope_narrate as narrate;
use lockscope_narrate::account::is_suspension;

use super::draft::Plot;
use super::model::Bearing;
use crate::scene::names::task_name;

impl Plot<'_> {
    pub(super) fn told_events(&mut self) {
        let record = &self.run.record;
        for id in self.told.clone().iter().copied() {
            let event = record.event(id);
            let heard = self.trigger(id).filter(|_| self.is_client(event.node));
            self.want(event.message().or(heard).or(self.request(id)));
            // An arrow already says what it is, and what its client learns.
            let arrow = match (&event.what, event.note()) {
                _ if self.is_marked(id) => continue,
                (What::End(0), _) => continue,
                (What::Send(message, _) | What::Deliver(message), _) => Some(*message),
                (_, Some(Testimony::Learn(_) | Testimony::Told(..) | Testimony::Answer(..))) => {
                    heard
                }
                _ => None,
            };
            match arrow {
                Some(message) => self.shared.push((id, record.message(message).sent)),
                None => self.mention(id),
            }
        }
    }

    /// Whether the event has a note, or another event's mark shows it. A note dated after its event
    /// does not count: “answers again” belongs to a restart, but does not show it.
    pub fn is_marked(&self, id: EventId) -> bool {
        self.notes.iter().any(|note| note.event == id && note.at <= self.time(id))
            || self.shared.iter().any(|(event, _)| *event == id)
    }

    /// Gives an event a note, under the request that it answers if there is one.
    pub(super) fn mention(&mut self, id: EventId) {
        let run = self.run;
        let event = run.record.event(id);
        let client = event::client(&run.record, event).map(|client| self.name(client));
        let words = match event.note() {
            _ if is_suspension(run, id) => Some("suspends its\u{a0}lock".into()),
            Some(note) => statement(run, note, &client.unwrap_or_default()),
            None => self.happening(event),
        };
        let words = words.unwrap_or_else(|| event::kind(event).replace('-', " "));
        let (is_client, who) = (self.is_client(event.node), self.name(event.node));
        let words = match event.note().and_then(deed) {
            _ if !is_client || event.message().is_some() => words,
            None if !matches!(event.what, What::Work(_) | What::Sleep(_)) => {
                format!("{who}: {words}")
            }
            _ => format!("{who} {words}"),
        };
        let request = self.request(id);
        let note = self.say(id, &words);
        note.message = request;
        if is_client && event.message().is_none() {
            note.bearing = Bearing::Concludes;
        }
    }

    /// A message by its purpose, or else by its name in the protocol.
    pub(super) fn message_name(&self, message: MsgId) -> &'static str {
        let record = &self.run.record;
        let info = record.message(message);
        match record.event(record.sending(message)).note() {
            Some(Testimony::Ask { ask: Ask::Renew, .. }) => "renewal",
            Some(Testimony::Ask { ask: Ask::Release, .. }) => "release",
            Some(Testimony::Ask { .. }) => "request",
            Some(Testimony::Wake(..)) => "notification",
            None if self.is_client(info.to) => "reply",
            None if self.is_client(info.from) => "request",
            _ => info.body.name,
        }
    }

    fn happening(&self, event: &Event<Testimony>) -> Option<String> {
        let message = event.message().map_or("", |message| self.message_name(message));
        Some(match event.what {
            What::Copy(..) => format!("{message} sent twice"),
            What::Lose(_) => format!("{message} lost"),
            What::Hold(_) => format!("{message} stuck"),
            What::Work(span) => format!("works for {}", narrate::span(span)),
            What::Sleep(span) => format!("sleeps for {}", narrate::span(span)),
            What::Outside(index) => {
                format!("{} by hand", self.run.compiled.edits.get(index)?.fault.word)
            }
            What::Resume => "wakes up".into(),
            What::Reset(_) => "connection lost".into(),
            What::Handle(task) if self.run.compiled.is_handler(event.node, task) => {
                "handler runs".into()
            }
            What::Handle(_) => "task starts".into(),
            What::End(task) if task > 0 => {
                format!("{} ends", task_name(self.run, event.node, task))
            }
            What::End(_) => "program ends".into(),
            _ => return None,
        })
    }
}

/// The words for a statement about `client`.
fn statement(run: &Run, note: &Testimony, client: &str) -> Option<String> {
    Some(match note {
        Testimony::Grant { .. } if let Mechanism::Queue(entry) = run.mechanism() => {
            format!("{client}’s {entry} is first")
        }
        Testimony::Grant { .. } if run.mechanism() == Mechanism::Quorum => {
            format!("most nodes have {client}’s key")
        }
        Testimony::Believe(_, grant, _) if is_presumed(run, grant.0) => "acts as the holder".into(),
        Testimony::Extend(..) => format!("renews {client}’s lock"),
        Testimony::Line(_, seats) => format!("{} in the queue", seats.len()),
        Testimony::Watched { .. } => format!("sets {client}’s watch"),
        Testimony::Keep { of: Some(_), .. } => format!("stores {client}’s key"),
        Testimony::Keep { .. } => "the key is gone".into(),
        Testimony::Grant { .. } => format!("{client} gets\u{a0}it"),
        Testimony::Mint(_, token) => {
            format!("{client} gets {}", narrate::figure(run.names(), *token))
        }
        Testimony::Refuse(_, _, Ask::Renew, _) => "renewal refused".into(),
        Testimony::Refuse(_, _, Ask::Release, _) => "release refused".into(),
        Testimony::Refuse(..) | Testimony::Decline(..) => format!("refuses {client}"),
        Testimony::Queue(..) => format!("{client} waits"),
        Testimony::Wake(..) => format!("notifies {client}"),
        Testimony::Free(_, TruthEnd::TransactionEnded) => format!("{client}’s transaction ends"),
        Testimony::Free(..) => format!("{client} released\u{a0}it"),
        Testimony::Lapse { .. } => format!("{client} is silent"),
        Testimony::Serve(.., value) => format!("returns {value}"),
        _ => deed(note)?.replace("lock", run.names().wording.lock),
    })
}

/// The words for what a client does.
fn deed(note: &Testimony) -> Option<&'static str> {
    Some(match note {
        Testimony::Check(_, true, _) => "checks: still\u{a0}mine",
        Testimony::Check(_, false, _) => "checks: expired",
        Testimony::Answer(.., Outcome::Closed) | Testimony::Told(_, Outcome::Closed, _) => {
            "loses its connection"
        }
        Testimony::Answer(.., outcome) | Testimony::Told(_, outcome, _) if outcome.unknown() => {
            "gets no reply"
        }
        Testimony::Answer(.., Outcome::Refused) => "is refused",
        Testimony::Answer(..) | Testimony::Told(..) => "gets the reply",
        Testimony::Believe(..) => "gets the\u{a0}lock",
        Testimony::Doubt(_, BeliefEnd::Ignored) => "ignores the refusal",
        Testimony::Doubt(_, why) if why.is_loss() => "learns that it lost the\u{a0}lock",
        Testimony::Doubt(..) => "gives up the\u{a0}lock",
        Testimony::Begin(_) | Testimony::Job { .. } => "starts work",
        Testimony::Close(..) => "stops work",
        Testimony::Session(_) => "has a new session",
        Testimony::Read(_) => "reads",
        _ => return None,
    })
}
