//! Evidence lookup: finds the documented system rules that explain an event.

use super::event::kind;
use super::run::Run;
use crate::judge::Testimony;
use crate::sim::{Event, EventId, MessageInfo, What};
use crate::systems::{Body, RESOURCE_RULES, Rule, Rules};

/// A reference to one rule in the rule set of one kind of node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleRef {
    /// The rule set.
    pub rules: &'static Rules,
    /// The rule's index in the set, from 0.
    pub place: usize,
    /// The rule itself.
    pub rule: &'static Rule,
}

/// The rules behind an event, in the system's order. A reply without its own rules inherits those
/// of the decision or forwarded message that caused it.
pub fn rules_behind(run: &Run, id: EventId) -> Vec<RuleRef> {
    let own = rules_of(run, id);
    if !own.is_empty() {
        return own;
    }
    let Some(event) = run.record.events.get(id.0 as usize) else { return own };
    let (What::Send(message, None) | What::Deliver(message)) = event.what else { return own };
    let sent = run.record.event(run.record.message(message).sent);
    let at_once = |id: &EventId| {
        let cause = run.record.event(*id);
        cause.node == sent.node && cause.at == sent.at
    };
    sent.causes
        .iter()
        .filter(at_once)
        .map(|id| rules_behind(run, id))
        .find(|g| !g.is_empty())
        .unwrap_or(own)
}

impl RuleRef {
    /// Iterates over the rules of a set.
    pub fn each(rules: &'static Rules) -> impl Iterator<Item = RuleRef> {
        let list = rules.list.iter().enumerate();
        list.map(move |(place, rule)| RuleRef { rules, place, rule })
    }
}

fn rules_of(run: &Run, id: EventId) -> Vec<RuleRef> {
    let Some(event) = run.record.events.get(id.0 as usize) else { return Vec::new() };
    let (kind, answer) = (kind(event), answer(run, event));
    let rests = |found: &RuleRef| {
        found.rule.of.iter().any(|of| match of.rsplit_once(' ') {
            Some((of, condition)) if condition.contains('=') => {
                is(of, kind, answer) && holds(run, condition, id)
            }
            _ => is(of, kind, answer),
        })
    };
    let all = run.names().rules.iter().chain([&RESOURCE_RULES]);
    all.flat_map(RuleRef::each).filter(rests).collect()
}

/// Whether a rule's pattern matches this event kind or this reply.
fn is(of: &str, kind: &str, answer: Option<(&str, &str)>) -> bool {
    match answer {
        None => of == kind,
        Some((request, answer)) => {
            of.strip_prefix(request).and_then(|rest| rest.strip_prefix(' ')) == Some(answer)
        }
    }
}

/// Whether a condition on a setting holds at an event: `resource.check=token`.
fn holds(run: &Run, condition: &str, id: EventId) -> bool {
    condition.split_once('=').is_some_and(|(key, value)| run.setting(key, id) == value)
}

/// The request name and reply name, if the event sends or delivers a reply. A refusal yields its
/// kind and the refused request. An unsolicited message yields `send` and its name.
fn answer<'r>(run: &'r Run, event: &Event<Testimony>) -> Option<(&'r str, &'r str)> {
    match event.note() {
        Some(Testimony::Refuse(_, _, ask, _)) => return Some(("refuse", ask.kind())),
        Some(Testimony::Decline(_, _, ask)) => return Some(("decline", ask.kind())),
        _ => {}
    }
    let (What::Send(message, None) | What::Deliver(message)) = event.what else { return None };
    let answer = run.record.message(message);
    let asked = |m: &&MessageInfo<Body>| {
        (m.from, m.to, m.conn) == (answer.to, answer.from, answer.conn)
            && m.body.request == answer.body.request
    };
    let before = run.record.messages.iter().take(message.0 as usize);
    let request = before.rev().find(asked).filter(|_| answer.body.request > 0);
    let request = request.map_or("send", |request| request.body.name);
    Some((request, answer.body.name))
}
