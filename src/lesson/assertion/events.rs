//! References to events, which anchor beats, and assertions about those events.

use std::fmt;

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Names, Run, event};
use lockscope_core::sim::{Event, EventId, LineError, Micros, ProcId, Scanner, instead, list};

use super::restriction::scan_node;

/// A reference to an event by kind, node and occurrence number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventRef {
    /// One of [`event::kinds`].
    pub kind: &'static str,
    /// The node where the event happens, or the client that it concerns. For a lost or held
    /// message, either end matches.
    pub node: ProcId,
    /// The occurrence number, from 1.
    pub number: u32,
}

/// A fact about an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum EventFact {
    At(Micros),
    Token(i64),
    Value(i64),
}

impl EventRef {
    /// Parses a reference such as `grant client-a#1`. The number defaults to 1.
    ///
    /// # Errors
    /// The kind or node is unknown. The message lists valid ones.
    pub fn parse(text: &str, names: &Names) -> Result<EventRef, LineError> {
        let mut s = Scanner::new(text);
        let event = EventRef::scan(&mut s, names)?;
        s.end()?;
        Ok(event)
    }

    pub(super) fn scan(s: &mut Scanner<'_>, names: &Names) -> Result<EventRef, LineError> {
        let token = s.take("the kind of an event such as `grant`")?;
        let Some(kind) = event::kinds(names.events).find(|kind| *kind == token.text) else {
            let known = instead(token.text, "kinds", event::kinds(names.events));
            let message = format!("no kind of event `{}`{known}", token.text);
            return Err(s.wrong(token, message));
        };
        let node = scan_node(s, names)?;
        let mut number = 1;
        if s.accept("#") {
            if s.peek_text() == "0" {
                return Err(s.expected("a number from 1"));
            }
            number = s.number("a number from 1")?;
        }
        Ok(EventRef { kind, node, number })
    }

    /// The event in this run, if it happens.
    pub fn find(&self, run: &Run) -> Option<EventId> {
        let skipped = usize::try_from(self.number.saturating_sub(1)).unwrap_or(usize::MAX);
        self.all(run).nth(skipped)
    }

    fn all<'r>(&self, run: &'r Run) -> impl Iterator<Item = EventId> + use<'r> {
        let EventRef { kind, node, .. } = *self;
        let events = run.record.events.iter().enumerate();
        let is = move |e: &Event<Testimony>| {
            event::kind(e) == kind && (e.node == node || event::concerns(&run.record, e, node))
        };
        events.filter(move |(_, e)| is(e)).map(|(i, _)| EventId(i as u32))
    }

    pub(super) fn words(&self, names: &Names) -> String {
        format!("{} {}#{}", self.kind, names.node(self.node).id, self.number)
    }

    /// Lists the event kinds that the node does have, in run order, for an error message.
    fn others(&self, run: &Run) -> String {
        let mut kinds = Vec::new();
        for event in run.record.events.iter().filter(|event| event.node == self.node) {
            let kind = event::kind(event);
            if event::weight(event) > event::Weight::Detail && !kinds.contains(&kind) {
                kinds.push(kind);
            }
        }
        format!("; `{}` has {}", run.names().node(self.node).id, list(kinds))
    }

    /// Explains why the event is not in this run.
    fn absence(&self, run: &Run) -> String {
        let of = format!("{} {}", self.kind, run.names().node(self.node).id);
        match self.all(run).count() {
            0 => format!("there is no `{of}` in this run{}", self.others(run)),
            1 => format!("there is only one `{of}` in this run"),
            n => format!("there are only {n} `{of}` in this run"),
        }
    }
}

/// Finds the event that a beat or prediction is anchored to.
///
/// # Errors
/// The reference cannot be parsed for this run, or the event did not happen.
pub fn anchor(run: &Run, text: &str) -> Result<EventId, String> {
    let event = EventRef::parse(text, run.names()).map_err(|e| e.to_string())?;
    event.find(run).ok_or_else(|| event.absence(run))
}

/// Checks that these events happen in this order, each with its facts.
pub(crate) fn happen(events: &[(EventRef, Vec<EventFact>)], run: &Run) -> Result<(), String> {
    let mut last: Option<(EventRef, EventId)> = None;
    for (event, facts) in events {
        let id = event.find(run).ok_or_else(|| event.absence(run))?;
        facts_hold(event, run.record.event(id), facts, run)?;
        if let Some((earlier, before)) = last.filter(|(_, before)| *before >= id) {
            return Err(format!(
                "`{}` at {} does not come before `{}` at {}",
                earlier.words(run.names()),
                seconds(run.record.event(before).at),
                event.words(run.names()),
                seconds(run.record.event(id).at),
            ));
        }
        last = Some((*event, id));
    }
    Ok(())
}

fn facts_hold(
    event: &EventRef,
    found: &Event<Testimony>,
    facts: &[EventFact],
    run: &Run,
) -> Result<(), String> {
    for fact in facts {
        let (holds, given) = match fact {
            EventFact::At(at) => (found.at == *at, format!("at {}", seconds(found.at))),
            EventFact::Token(token) => {
                let given = event::token(&run.record, found).map(|t| t.0);
                (given == Some(*token), or_none("token", given))
            }
            EventFact::Value(value) => {
                let given = event::value(&run.record, found);
                (given == Some(*value), or_none("value", given))
            }
        };
        if !holds {
            return Err(format!("`{}` {given}", event.words(run.names())));
        }
    }
    Ok(())
}

fn or_none(what: &str, given: Option<impl fmt::Display>) -> String {
    given.map_or_else(|| format!("without a {what}"), |g| format!("{what} {g}"))
}

/// A moment as assertions write it: `10.05s`.
pub(super) fn seconds(at: Micros) -> String {
    let (whole, rest) = (at.0 / 1_000_000, at.0 % 1_000_000);
    if rest == 0 {
        return format!("{whole}s");
    }
    format!("{whole}.{}s", format!("{rest:06}").trim_end_matches('0'))
}
