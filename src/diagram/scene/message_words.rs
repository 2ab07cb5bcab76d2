//! What a message says, in the same words on a wire of the cluster and on an arrow of the diagram.

use lockscope_core::judge::{Ask, EventMeaning, Testimony, Token};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::MsgId;
use lockscope_core::systems::Label;
use lockscope_narrate::{short_name, tally};

use super::inbox::{email_name, is_email};
use super::messages::message_label;

/// A wire has room for this many letters.
const MOST_LETTERS: usize = 22;
/// The ids that a server chooses have at least this many letters.
const SHORTEST_ID: usize = 6;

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

        if let Ok(count) = label.gloss.parse()
            && answers(run, id, "WAIT")
        {
            label.gloss = tally(count, "replica");
        }

        // A statement has the spacing of its program.
        let code = Vec::from_iter(label.code.split_whitespace()).join(" ");
        let [code, gloss] = [code, label.gloss].map(|text| with_owners(run, text));
        return (Label { code, gloss, ..label }, None);
    }
    let (record, message) = (&run.record, run.record.message(id));
    let sending = record.event(record.sending(id));
    let (words, token, _) = message_label(run, id);
    let words = match sending.note() {
        Some(Testimony::Write(op, _)) if is_email(run, op.cell) => {
            return (Label::new("", &format!("send {}", email_name(run, op.cell))), token);
        }
        Some(Testimony::Ask { ask: Ask::Holder, .. }) if words == "question" => "holder check",
        Some(Testimony::Ask { .. }) => return (Label::new("", &words), None),
        None if follows_conflict(run, id) => "key exists",
        _ if words.is_empty() => message.body.name,
        _ => &words,
    };
    (Label::new("", words), token)
}

/// Replaces each opaque id with its owner's name: `lock/a00001` becomes `lock/A`, and the key of
/// A's next lease becomes `lock/A#2`.
fn with_owners(run: &Run, text: String) -> String {
    // Most systems have no such ids, and the cluster labels its messages in every frame.
    if run.opaque_ids().is_empty() {
        return text;
    }
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric();
    let mut replaced = String::new();
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
        // A program may choose a short id, which an ordinary number or word could equal.
        match run.opaque_ids().get(&word.to_owned()).filter(|_| word.len() >= SHORTEST_ID) {
            Some(id) if id.number == 1 => replaced += &short_name(run, id.owner),
            Some(id) => replaced += &format!("{}#{}", short_name(run, id.owner), id.number),
            None => replaced += word,
        }
        replaced += &piece[word.len()..];
    }
    replaced
}

/// Whether a message is the reply to a request of this name.
fn answers(run: &Run, reply: MsgId, request_name: &str) -> bool {
    let (reply, earlier) = (run.record.message(reply), &run.record.messages[..reply.0 as usize]);
    let request = earlier
        .iter()
        .rfind(|other| other.from == reply.to && other.body.request == reply.body.request);
    request.is_some_and(|request| request.body.name == request_name)
}

/// What the sender reported in the event that caused this reply.
pub(crate) fn cause(run: &Run, reply: MsgId) -> Option<&Testimony> {
    let cause = run.record.event(run.record.sending(reply)).causes.iter().next()?;
    run.record.event(cause).note()
}

fn follows_conflict(run: &Run, reply: MsgId) -> bool {
    cause(run, reply).and_then(Testimony::meaning) == Some(EventMeaning::Conflict)
}

/// What it means when Redis answers a release or a renewal with a bare 1 or 0.
fn meaning_of_count(run: &Run, reply: MsgId) -> Option<&'static str> {
    match cause(run, reply)? {
        // One row stands for the replies of all independent servers, which may differ.
        Testimony::Free(..) if run.names().deployment.is_independent() => None,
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
