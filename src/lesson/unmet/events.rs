//! Words for a goal about events.

use lockscope_core::judge::Token;
use lockscope_core::run::{NodeKind, Run};
use lockscope_narrate as narrate;

use crate::assertion::{EventFact, EventRef, happen};

/// An event's kind, its subject if that is not the node itself, and its verb.
const PHRASES: &[(&str, &str, &str)] = &[
    ("acquire", "", "ask for the lock"),
    ("ask-holder", "", "ask who holds the lock"),
    ("believe", "", "learn that it holds the lock"),
    ("doubt", "", "stop thinking it holds the lock"),
    ("check", "", "check its lease"),
    ("renew", "", "ask for a renewal"),
    ("release", "", "send its release"),
    ("job", "", "begin its job"),
    ("read", "", "send a read"),
    ("learn", "", "finish a read"),
    ("write", "", "send a write"),
    ("conflict", "", "find that its key exists"),
    ("idle-timeout", "", "time out in its transaction"),
    ("end", "", "finish"),
    ("wake-up", "", "be notified"),
    ("stand", "", "change its role"),
    ("keep", "key", "change on a server"),
    ("grant", "lock", "be granted"),
    ("mint", "token", "be handed out"),
    ("extend", "lock", "be renewed"),
    ("expire", "lock", "expire"),
    ("free", "lock", "be released"),
    ("remove", "lock", "be deleted by another client"),
    ("forget", "lock", "be lost by the lock service"),
    ("queue", "request", "wait in the queue"),
    ("refuse", "request", "be refused by the lock service"),
    ("serve", "read", "be answered"),
    ("accept", "write", "be accepted"),
    ("reject", "request", "be rejected"),
    ("lose", "message", "get lost"),
    ("hold", "message", "be held up"),
    ("hand", "", "receive a message sent by hand"),
    ("pass", "", "accept a token sent by hand"),
    ("block", "", "reject a token sent by hand"),
    ("pause", "", "be paused"),
    ("pause-task", "task", "be paused"),
    ("suspend", "", "be suspended"),
    ("freeze", "", "be frozen"),
    ("resume", "", "wake up"),
    ("crash", "", "crash"),
    ("restart", "", "restart"),
    ("cut", "", "be cut off"),
    ("heal", "", "be reconnected"),
    ("clock", "clock", "be changed"),
];

/// Names the first event of a sequence that is missing, differs, or comes too early.
pub fn missed(run: &Run, events: &[(EventRef, Vec<EventFact>)]) -> String {
    let index = (0..events.len()).find(|last| happen(&events[..=*last], run).is_err()).unwrap_or(0);
    let (event, facts) = &events[index];
    let (subject, verb) = phrase(run, event);
    if index > 0 && happen(&events[index..=index], run).is_ok() {
        let (earlier, first) = phrase(run, &events[index - 1].0);
        return format!("{earlier} must {first} before {subject} may {verb}");
    }
    let facts: String = facts.iter().map(|fact| detail(run, event, *fact)).collect();
    let must = if event.find(run).is_some() { "must" } else { "has yet to" };
    format!("{subject} {must} {verb}{facts}")
}

/// Names an event that must not happen.
pub fn forbidden(run: &Run, event: &EventRef) -> String {
    let (subject, verb) = phrase(run, event);
    format!("{subject} must not {verb}")
}

/// The subject and the verb of an event.
fn phrase(run: &Run, event: &EventRef) -> (String, String) {
    let node = run.names().node(event.node);
    let (thing, mut verb) = match PHRASES.iter().find(|phrase| phrase.0 == event.kind) {
        Some((_, thing, verb)) => (*thing, (*verb).to_string()),
        None => ("", format!("reach the step “{}”", event.kind)),
    };
    if event.number > 1 {
        let nth = narrate::ordinal(event.number.try_into().unwrap_or(u16::MAX));
        verb += &format!(" for the {nth} time");
    }
    let name = narrate::with_article(&node.label);
    // Use the active voice for a server: “the storage has yet to reject a request”.
    let active = [("be rejected", "reject"), ("be accepted", "accept")];
    let active = active.iter().find(|(passive, _)| verb.starts_with(passive));
    if let Some((passive, active)) = active.filter(|_| node.kind != NodeKind::Client) {
        return (name, verb.replacen(passive, &format!("{active} a {thing}"), 1));
    }
    let subject = match thing {
        "" => name,
        _ if node.kind == NodeKind::Client => format!("{name}’s {thing}"),
        _ => format!("a {thing} at {name}"),
    };
    (subject, verb)
}

fn detail(run: &Run, event: &EventRef, fact: EventFact) -> String {
    match fact {
        EventFact::At(at) => format!(" at {}", narrate::span(at)),
        EventFact::Token(token) => {
            format!(" (token {})", narrate::figure(run.names(), Token(token)))
        }
        EventFact::Value(0) if event.kind == "check" => " and find it expired".into(),
        EventFact::Value(_) if event.kind == "check" => " and find it valid".into(),
        EventFact::Value(value) => format!(" with the value {value}"),
    }
}
