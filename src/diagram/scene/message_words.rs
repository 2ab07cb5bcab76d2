//! What a message says, in the same words on a wire of the cluster and on an arrow of the diagram.

use lockscope_core::internal::Label;
use lockscope_core::judge::{Testimony, Token};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::MsgId;
use lockscope_narrate::CONFLICT;

use super::inbox::{SEND_EMAIL, is_email};
use super::messages::message_label;

/// A wire has room for this many letters.
const MOST_LETTERS: usize = 22;

/// A message under its name in the protocol, with what it carries, and the token to show.
pub(crate) fn label(run: &Run, id: MsgId) -> (Label, Option<Token>) {
    if let Some(mut label) = run.label(id) {
        if follows_conflict(run, id) {
            label.gloss = format!("key exists: {}", label.gloss);
        }
        if let Some(meaning) =
            meaning_of_count(run, id).filter(|_| matches!(&*label.gloss, "0" | "1"))
        {
            label.gloss = format!("{} ({meaning})", label.gloss);
        }

        // A statement has the spacing of its program.
        let code = Vec::from_iter(label.code.split_whitespace()).join(" ");
        return (Label { code, ..label }, None);
    }
    let (record, message) = (&run.record, run.record.message(id));
    let sending = record.event(record.sending(id));
    let (words, token, _) = message_label(run, id, message);
    let words = match sending.note() {
        Some(Testimony::Write(op, _)) if is_email(run, op.cell) => SEND_EMAIL,
        Some(Testimony::Ask { .. }) => return (Label::new("", &words), None),
        None if follows_conflict(run, id) => "key exists",
        _ if words.is_empty() => message.body.name,
        _ => &words,
    };
    (Label::new("", words), token)
}

fn cause(run: &Run, reply: MsgId) -> Option<&Testimony> {
    let cause = run.record.event(run.record.sending(reply)).causes.iter().next()?;
    run.record.event(cause).note()
}

fn follows_conflict(run: &Run, reply: MsgId) -> bool {
    matches!(cause(run, reply), Some(Testimony::Own(reported)) if reported.spec.kind == CONFLICT)
}

/// What it means when Redis answers a release or a renewal with a bare 1 or 0.
fn meaning_of_count(run: &Run, reply: MsgId) -> Option<&'static str> {
    match cause(run, reply)? {
        Testimony::Free(..) => Some("deleted"),
        Testimony::Extend(..) => Some("renewed"),
        Testimony::Refuse(..) => Some("refused"),
        _ => None,
    }
}

/// The start of a message's label, as short as a wire needs it: a call without its arguments.
pub fn message_words(run: &Run, id: MsgId) -> (String, Option<Token>) {
    if let Some(command) = server_command(run, id) {
        return (command, None);
    }
    let (Label { code, gloss, .. }, token) = label(run, id);
    let name = run.record.message(id).body.name;
    let words = match code.split(' ').next() {
        Some("") | None if gloss.len() > MOST_LETTERS && run.label(id).is_some() => name,
        Some("") | None => &gloss,
        // The second word of `EVAL renew` is no argument.
        Some("EVAL") if !gloss.is_empty() => &code,
        Some(_) if code.starts_with(name) => name,
        Some(word) => word,
    };
    (words.into(), token)
}

/// The command that one would type, with its options or its purpose: `SET NX PX`, `EVAL release`.
/// The many wires to independent servers have room only for its first word.
pub fn server_command(run: &Run, id: MsgId) -> Option<String> {
    let (body, locks) = (&run.record.message(id).body, &run.names().locks);
    let sending = run.record.event(run.record.sending(id));
    let Testimony::Ask { lock, .. } = sending.note()? else { return None };
    let in_full = body.in_full(locks).filter(|_| !run.names().deployment.is_independent())?;
    let command = match in_full.split(' ').next()? {
        "EVAL" => format!("EVAL {}", event::kind(sending)),
        word if word.chars().all(|c| c.is_ascii_uppercase()) && body.name.starts_with(word) => {
            body.name.into()
        }
        _ => return None,
    };
    Some(if locks.len() > 1 { format!("{command} {}", run.names().lock(*lock)) } else { command })
}

/// Whether a message opens a client's first session with a group of servers. That is no step of a lock's algorithm.
pub fn is_first_connect(run: &Run, id: MsgId) -> bool {
    let (message, earlier) = (run.record.message(id), &run.record.messages[..id.0 as usize]);
    message.body.name == "connect"
        && run.names().deployment.is_consensus()
        && earlier.iter().all(|other| other.from != message.from)
}
