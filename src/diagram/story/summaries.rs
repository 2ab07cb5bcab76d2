//! The labels of folded rows: which client did what, and with which result.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::sim::{MsgId, ProcId, Set};
use lockscope_narrate as narrate;

use super::labels::{Font, Piece};
use super::plot::Plot;
use super::plot::model::{FoldKind, Instant, Row};
use super::wording::GIVES;
use crate::palette::Role;

/// If a fold has more kinds of repeated calls than this, they are all counted on one line.
const MOST_LINES: usize = 3;
/// A longer reply would not fit beside its call.
const LONGEST_RESULT: usize = 20;
/// The result shown if the replies are too long or too varied to quote. The same call and its reply
/// appear in an earlier row.
const AS_BEFORE: &str = "as before";
const ATTEMPT: &str = "attempt";

/// A folded row's label, shown from the instant `from` until the next summary replaces it.
pub(super) struct Summary {
    pub from: Instant,
    pub words: Vec<Piece>,
}

/// Repeated calls of one kind that have all had the same result.
struct Tally {
    noun: String,
    result: String,
    clients: Set<ProcId>,
    count: u32,
}

/// The successive labels of one fold, in time order. The first has no result yet.
pub(super) fn summaries(plot: &Plot, rows: &[Row]) -> Vec<Summary> {
    let Some(FoldKind::Operation(begins)) = rows[0].fold else { return of_repeats(plot, rows) };
    let Some(operation) = plot.folded.get(&begins) else { return Vec::new() };
    let head = format!("{}: {}", plot.name(operation.client), operation.name);
    vec![
        Summary { from: rows[0].opens, words: vec![Piece::new(&head, Font::Plain, Role::Hold)] },
        Summary { from: operation.known, words: line(&head, &operation.result, Role::Hold).into() },
    ]
}

/// The pieces of one line of a label: `head → result`.
fn line(head: &str, result: &str, role: Role) -> [Piece; 3] {
    [
        Piece::new(head, Font::Plain, role),
        Piece::new(GIVES, Font::Plain, Role::Muted),
        Piece::new(result, Font::Strong, role),
    ]
}

/// The labels of a fold of repeated calls, such as `B: 10 attempts → refused`. There is a new label
/// each time a call ends, so the count rises during playback.
fn of_repeats(plot: &Plot, rows: &[Row]) -> Vec<Summary> {
    let (mut tallies, mut summaries) = (Vec::<Tally>::new(), Vec::<Summary>::new());
    for row in rows.iter().filter(|row| row.origin.is_none()) {
        let Some(call) = row.call() else { continue };
        let request = plot.pairs.call(call.messages[0]);
        let (client, noun) = (plot.run.record.message(request).from, noun(plot, request));
        if summaries.is_empty() {
            let head = format!("{}: {noun}", plot.name(client));
            let words = vec![Piece::new(&head, Font::Plain, Role::Hold)];
            summaries.push(Summary { from: row.opens, words });
        }
        // The clean-up after a failed attempt is part of that attempt.
        let has_tried = |tally: &Tally| tally.noun == ATTEMPT && tally.clients.contains(&client);
        if ask_of(plot, request) == Some(Ask::Release) && tallies.iter().any(has_tried) {
            continue;
        }
        let (result, known) = result(plot, request);
        let index = tallies.iter().position(|tally| tally.noun == noun && tally.result == result);
        let index = index.unwrap_or_else(|| {
            tallies.push(Tally { noun, result, clients: Set::new(), count: 0 });
            tallies.len() - 1
        });
        tallies[index].count += 1;
        tallies[index].clients.insert(client);
        let from = known.max(row.ends).max(summaries[summaries.len() - 1].from);
        summaries.push(Summary { from, words: lines(plot, &tallies) });
    }
    summaries
}

/// Formats the tallies as one line each, or as a single total if there are too many.
fn lines(plot: &Plot, tallies: &[Tally]) -> Vec<Piece> {
    let clients = Set::from_iter(tallies.iter().flat_map(|tally| tally.clients.iter()).copied());
    let role = if clients.len() == 1 { Role::Hold } else { Role::Ink };
    let head = |clients: &Set<ProcId>, count: u32, noun: &str| {
        let names = Vec::from_iter(clients.iter().map(|client| plot.name(*client))).join(", ");
        match noun {
            ATTEMPT | "renewal" | "call" => format!("{names}: {}", narrate::tally(count, noun)),
            command if count == 1 => format!("{names}: {command} again"),
            command => format!("{names}: {count} × {command}"),
        }
    };
    if tallies.len() > MOST_LINES {
        let count = tallies.iter().map(|tally| tally.count).sum();
        return line(&head(&clients, count, "call"), AS_BEFORE, role).into();
    }
    let line_of = |(index, tally): (usize, &Tally)| {
        let head = head(&tally.clients, tally.count, &tally.noun);
        line(&if index > 0 { format!("\n{head}") } else { head }, &tally.result, role)
    };
    tallies.iter().enumerate().flat_map(line_of).collect()
}

/// The lock operation that a request asks for, such as acquire or renew. `None` for other messages.
pub(super) fn ask_of(plot: &Plot, request: MsgId) -> Option<Ask> {
    match plot.run.record.event(plot.run.record.sending(request)).note()? {
        Testimony::Ask { ask, .. } => Some(*ask),
        _ => None,
    }
}

/// What a label calls this request: `attempt`, `renewal`, or the name of its command.
fn noun(plot: &Plot, request: MsgId) -> String {
    match ask_of(plot, request) {
        Some(Ask::Acquire | Ask::Enter) => ATTEMPT.into(),
        Some(Ask::Renew) => "renewal".into(),
        _ => plot.words(request),
    }
}

/// The result of a repeated call, such as `refused` or `OK`, and when its last reply was sent.
/// Replies sent later than a slow round trip are ignored.
fn result(plot: &Plot, request: MsgId) -> (String, Instant) {
    let (record, sent) = (&plot.run.record, plot.sent(request));
    let replies = plot.pairs.broadcast(request).filter_map(|twin| plot.pairs.reply(twin));
    let deadline = sent.at.plus(plot.slow).plus(plot.slow);
    let replies = Vec::from_iter(replies.filter(|reply| plot.sent(*reply).at <= deadline));
    let Some(known) = replies.iter().map(|reply| plot.sent(*reply)).max() else {
        return ("no reply".into(), sent);
    };
    let is_refusal = |reply: &&MsgId| {
        // Look for a refusal among the events between the previous message event and this reply.
        let before = record.events[..record.sending(**reply).0 as usize].iter().rev();
        let mut notes = before.take_while(|event| event.message().is_none());
        notes.any(|event| {
            matches!(event.note(), Some(Testimony::Refuse(..) | Testimony::Decline(..)))
        })
    };
    let accepted = replies.len() - replies.iter().filter(is_refusal).count();
    let is_minority = plot.pairs.is_broadcast(request)
        && ask_of(plot, request) == Some(Ask::Acquire)
        && 2 * accepted <= plot.server_count();
    let words = Set::from_iter(replies.iter().map(|reply| plot.words(*reply)));
    let result = match &Vec::from_iter(words.iter())[..] {
        _ if accepted == 0 => "refused",
        _ if is_minority => "no quorum",
        _ if replies.iter().all(|reply| plot.is_countdown(*reply)) => "counting down",
        // Redis answers a renewal with 1.
        _ if ask_of(plot, request) == Some(Ask::Renew) && accepted == replies.len() => "OK",
        [only] if only.len() <= LONGEST_RESULT => only.as_str(),
        _ => AS_BEFORE,
    };
    (result.into(), known)
}
