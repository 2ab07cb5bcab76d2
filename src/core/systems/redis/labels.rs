//! Redis's commands and replies, as the pictures name them.

use std::rc::Rc;

use super::instruction::{Action, NamedRequest};
use super::protocol::{Command, Packet, Reply};
use super::scripts::Script;
use crate::judge::{Ask, Testimony};
use crate::systems::Body;
use crate::systems::label::Label;

pub(super) fn label(body: &Body, note: Option<&Testimony>, locks: &[String]) -> Option<Label> {
    Some(match body.get() {
        Some(Packet::Ask(command)) if let Command::Eval(script, call) = &**command => {
            let lock = note.and_then(Testimony::lock).filter(|_| locks.len() > 1);
            let lock = lock.map(|lock| format!(" {}", locks[usize::from(lock.0)]));
            let lock = lock.unwrap_or_default();
            let gloss = match (script, call.args.first()) {
                (Script::Release, Some(value)) => format!("delete{lock} if it is {value}"),
                (Script::Extend, Some(value)) => format!("extend{lock} if it is {value}"),
                (Script::AddHold, _) => format!("lock{lock}"),
                (Script::ExtendHold, _) => format!("renew{lock}"),
                (Script::DropHold, _) => format!("unlock{lock}"),
                _ => format!("{}{lock}", script.name()),
            };
            Label::new("EVAL", &gloss)
        }
        Some(Packet::Answer(Reply::Number(number))) => Label::new("", &number.to_string()),
        Some(Packet::Answer(Reply::Bulk(text))) => Label::new("", &text.to_string()),
        Some(Packet::Answer(Reply::Array(parts)))
            if let [Reply::Bulk(what), _, Reply::Number(_)] = &parts[..]
                && what.to_string().ends_with("subscribe") =>
        {
            Label::new("", &format!("{what}d"))
        }
        Some(Packet::Answer(reply)) => Label::new("", reply.name()),
        Some(Packet::Ask(_)) => Label::new(body.in_full(locks).as_deref().unwrap_or(body.name), ""),
        _ if body.name == "stream" => Label::new("", "replication"),
        _ if let Some(script) = typed_script(body) => script,
        _ => Label::new(&body.in_full(locks)?, ""),
    })
}

/// A program's own script has no name, so its label says what it asks of the lock: `EVAL renew`.
fn typed_script(body: &Body) -> Option<Label> {
    let NamedRequest { instruction, values, ask, .. } = &**body.get::<Rc<NamedRequest>>()?;
    let Action::Script(..) = instruction.action else { return None };
    let code = match (*ask)? {
        Ask::Acquire => "EVAL acquire",
        Ask::Renew => "EVAL renew",
        Ask::Release => "EVAL release",
        _ => return None,
    };
    let arguments = Vec::from_iter(instruction.keys.iter().chain(values).map(ToString::to_string));
    Some(Label::new(code, &arguments.join(" ")))
}
