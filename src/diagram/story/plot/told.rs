//! A few words for any event that the story speaks of and that has no mark otherwise.

use lockscope_core::judge::{Ask, BeliefEnd, Testimony, TruthEnd};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{Event, EventId, MsgId, Outcome, What};
use lockscope_narrate as narrate;

use super::draft::Plot;
use super::model::{Arrow, Subject};
use crate::scene::names::short;

impl Plot<'_> {
    pub(super) fn told_events(&mut self) {
        for id in self.told.clone().iter().copied() {
            let event = self.run.record.event(id);
            if matches!(event.what, What::End(0)) {
                self.draw(self.confirmation(id), Arrow::ROUTINE);
                continue;
            }
            if self.has_note(id) {
                continue;
            }
            match (event.note(), self.trigger(id)) {
                // The sign at the resource already says how the write went.
                (Some(Testimony::Told(..)), Some(answer)) => {
                    self.draw(Some(answer), Arrow::ROUTINE);
                    self.say(id, Subject::Moment, &[]);
                }
                _ => self.mention(id),
            }
        }
    }

    /// The database's reply that lets a program end. Only that reply tells the client of its commit.
    fn confirmation(&self, end: EventId) -> Option<MsgId> {
        let (record, ended) = (&self.run.record, self.run.record.event(end));
        let mut instant =
            record.events[..end.0 as usize].iter().rev().take_while(|e| e.at == ended.at);
        let arrival =
            instant.find(|e| e.node == ended.node && matches!(e.what, What::Deliver(_)))?;
        arrival
            .message()
            .filter(|reply| Some(record.message(*reply).from) == self.run.names().database)
    }

    pub(super) fn has_note(&self, id: EventId) -> bool {
        self.notes.iter().any(|note| note.event == id)
            || self.arrow_words.values().any(|words| words.event == Some(id))
            || self.shared.iter().any(|s| s.0 == id)
    }

    /// Shows an event with its message or the request that it answers.
    pub(super) fn mention(&mut self, id: EventId) {
        let run = self.run;
        let event = run.record.event(id);
        let client = event::client(&run.record, event);
        let mut node = event.node;
        match (&event.what, client) {
            (What::Lose(message) | What::Hold(message) | What::Copy(message, _), _) => {
                self.single_out(*message);
                node = run.record.message(*message).from;
            }
            (What::Note(_), Some(client)) if run.names().group.is_none() => {
                self.draw(self.request(id, client), Arrow::ROUTINE);
            }
            // The arrow says what it is.
            (What::Send(message, _), _) if self.is_client(node) => {
                return self.draw(Some(*message), Arrow::ROUTINE);
            }
            _ => self.draw(event.message(), Arrow::ROUTINE),
        }
        // The service's lane often has an expiry in the same instant.
        if let Some(Testimony::Grant { client, .. }) = event.note() {
            node = *client;
        }
        let client = client.map(|client| short(run, client)).unwrap_or_default();
        let words = match event.note() {
            Some(Testimony::Own(_)) => event
                .message()
                .map(|message| format!("sends {}", run.record.message(message).body.name)),
            Some(note) => statement(run, note, &client),
            None => self.happening(event),
        };
        let words = words.unwrap_or_else(|| event::kind(event).replace('-', " "));
        self.say(id, Subject::Moment, &[&words]).node = node;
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
            What::Send(..) => format!("sends {message}"),
            What::Copy(..) => format!("{message} sent twice"),
            What::Deliver(_) => format!("{message} arrives"),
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
            What::End(_) => "task ends".into(),
            _ => return None,
        })
    }
}

/// The words for a statement about `client`.
fn statement(run: &Run, note: &Testimony, client: &str) -> Option<String> {
    Some(match note {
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
        Testimony::Ask { ask, .. } => match ask {
            Ask::Acquire | Ask::Enter => "asks for the\u{a0}lock",
            Ask::Renew => "renews",
            Ask::Release => "releases",
            Ask::Token => "asks for a\u{a0}token",
            Ask::Holder => "asks who has\u{a0}it",
            Ask::List => "reads the queue",
            Ask::Watch | Ask::WatchAll => "sets a watch",
            Ask::Find => "looks for its number",
        },
        Testimony::Check(_, true) => "checks: still\u{a0}mine",
        Testimony::Check(_, false) => "checks: expired",
        Testimony::Answer(.., Outcome::Closed) => "connection closed",
        Testimony::Answer(.., outcome) if outcome.unknown() => "gets no reply",
        Testimony::Answer(.., Outcome::Refused) => "is refused",
        Testimony::Answer(..) | Testimony::Told(..) => "gets the reply",
        Testimony::Believe(..) => "gets the\u{a0}lock",
        Testimony::Doubt(_, BeliefEnd::Ignored) => "ignores the refusal",
        Testimony::Doubt(_, why) if why.is_loss() => "learns that it lost the\u{a0}lock",
        Testimony::Doubt(..) => "gives up the\u{a0}lock",
        Testimony::Begin(_) | Testimony::Job { .. } => "starts work",
        Testimony::Close(..) => "stops work",
        Testimony::Session(_) => "new session",
        Testimony::Read(_) => "reads",
        _ => return None,
    })
}
