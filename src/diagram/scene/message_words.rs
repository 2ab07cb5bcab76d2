//! What a message says, in the same words on a wire of the cluster and on an arrow of the diagram.

use lockscope_core::internal::Mechanism;
use lockscope_core::judge::{Ask, Testimony, Token};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::MsgId;

use super::inbox::{SEND_EMAIL, is_email};
use super::messages::message_label;

/// The kind of the event in which a table refuses a second row with one key.
pub const CONFLICT: &str = "conflict";

/// A request has the word of its step, and a reply says what was decided.
pub fn message_words(run: &Run, id: MsgId) -> (String, Option<Token>) {
    let record = &run.record;
    let sending = record.event(record.sending(id));
    let (words, token, _) = message_label(run, id, record.message(id));
    let cause = sending.causes.iter().next().and_then(|cause| record.event(cause).note());
    let is_number = words.parse::<i64>().is_ok();
    let words = match (sending.note(), cause) {
        (Some(Testimony::Write(op, _)), _) if is_email(run, op.cell) => SEND_EMAIL.into(),
        (Some(Testimony::Ask { .. }), _) if let Some(command) = server_command(run, id) => {
            return (command, None);
        }
        (None, Some(Testimony::Free(..))) if is_number => "deleted".into(),
        (Some(Testimony::Ask { lock, .. }), _) if run.names().locks.len() > 1 => {
            format!("{} {}", event::kind(sending), run.names().lock(*lock))
        }
        (Some(Testimony::Ask { .. }), _) => return (event::kind(sending).into(), None),
        (Some(Testimony::Wake(..)), _) => "notification".into(),
        (Some(_), _) => words,
        (None, Some(Testimony::Grant { .. } | Testimony::Mint(..)))
            if words.is_empty() || is_number =>
        {
            if run.mechanism() == Mechanism::Grant { "granted" } else { "OK" }.into()
        }
        (None, Some(Testimony::Accept(..))) if answers_commit(run, id) => "committed".into(),
        (None, Some(Testimony::Accept(..) | Testimony::Mark(_))) => "accepted".into(),
        (None, Some(Testimony::Reject(..))) => "rejected".into(),
        (None, Some(Testimony::Own(own))) if own.spec.kind == CONFLICT => "key exists".into(),
        (None, Some(Testimony::Refuse(..) | Testimony::Decline(..))) => "no".into(),
        (None, _) if let Some(words) = step_answered(run, id) => words.into(),
        (None, _) if words.is_empty() => "OK".into(),
        // One of several requests that a client sends at once shares the words of the first.
        (None, _) => match id.0.checked_sub(1).map(MsgId).filter(|m| are_twins(run, id, *m)) {
            Some(twin) => return message_words(run, twin),
            None => words,
        },
    };
    (words, token)
}

/// The command that one would type, as short as a wire needs it: `SET NX PX`, `EVAL release`.
/// The many wires to independent servers have room only for the word of the step.
pub fn server_command(run: &Run, id: MsgId) -> Option<String> {
    let (body, locks) = (&run.record.message(id).body, &run.names().locks);
    let in_full = body.in_full(locks).filter(|_| !run.names().deployment.is_independent())?;
    let sending = run.record.event(run.record.sending(id));
    let command = match in_full.split(' ').next()? {
        "EVAL" => format!("EVAL {}", event::kind(sending)),
        word if word.chars().all(|c| c.is_ascii_uppercase()) && body.name.starts_with(word) => {
            body.name.into()
        }
        _ => return None,
    };
    let lock = sending.note()?.lock().filter(|_| locks.len() > 1);
    Some(lock.map_or(command.clone(), |lock| format!("{command} {}", run.names().lock(lock))))
}

/// The plain word for the reply to a step of the queue's recipe, in place of the protocol's.
fn step_answered(run: &Run, id: MsgId) -> Option<&'static str> {
    match request_of(run, id)? {
        Testimony::Ask { ask: Ask::List, .. } => Some("the queue"),
        Testimony::Ask { ask: Ask::Watch | Ask::WatchAll, .. } => Some("reply"),
        _ => None,
    }
}

fn answers_commit(run: &Run, id: MsgId) -> bool {
    let Some(Testimony::Own(own)) = request_of(run, id) else { return false };
    own.text.as_deref().and_then(|text| text.split_whitespace().next()) == Some("commit")
}

/// What the client said as it sent the request that this message answers.
fn request_of(run: &Run, id: MsgId) -> Option<&Testimony> {
    let (record, reply) = (&run.record, run.record.message(id));
    let mut earlier = record.messages[..id.0 as usize].iter().rev();
    let request = earlier.find(|other| (other.from, other.to) == (reply.to, reply.from))?;
    record.event(request.sent).note().filter(|_| request.body.request == reply.body.request)
}

fn are_twins(run: &Run, one: MsgId, other: MsgId) -> bool {
    let outline = |id| {
        let message = run.record.message(id);
        (message.from, message.body.name, run.record.event(message.sent).at)
    };
    outline(one) == outline(other)
}
