//! The rows in words, for a screen reader and for *Step*.

use lockscope_core::sim::sort_by_key;
use lockscope_narrate as narrate;

use super::plot::Plot;

use super::labels::Piece;
use super::plot::model::{Call, Instant, Note, Row};
use super::result::{Exchange, RowText};
use super::steps::completion;
use super::summaries::summaries;
use super::wording::{GIVES, Wording};

/// Words that join a row at an instant.
type Addition = (Instant, String);

/// One text for each row or fold that has words.
pub(super) fn texts(wording: Wording) -> Vec<RowText> {
    let plot = wording.plot;
    let mut next_row = 0;
    let text = |rows: &[Row]| {
        let row = next_row;
        next_row += rows.len();
        let versions = if rows[0].fold.is_some() {
            let summaries = summaries(plot, rows).into_iter();
            summaries.map(|summary| (summary.from, spoken(&summary.words))).collect()
        } else {
            versions(wording, &rows[0])
        };
        let call = rows[0].call().filter(|_| rows[0].fold.is_none());
        let exchanges = call.map(|call| exchanges(plot, call)).unwrap_or_default();
        RowText { completed: completion(plot, &rows[rows.len() - 1]), versions, exchanges, row }
    };
    let texts = plot.rows.chunk_by(Row::folds_with).map(text);
    texts.filter(|text| !text.versions.is_empty()).collect()
}

/// A call's request and reply, for each server that it goes to.
fn exchanges(plot: &Plot, call: &Call) -> Vec<Exchange> {
    let first = plot.pairs.call(call.messages[0]);
    if !plot.is_request(first) {
        return vec![Exchange { request: None, reply: Some(first) }];
    }
    // A queued `acquire` has two replies, and the later one has a row of its own.
    let on_row =
        |request| call.messages.iter().copied().find(|id| plot.pairs.request(*id) == Some(request));
    let exchange = |request| Exchange {
        request: Some(request),
        reply: on_row(request).or(plot.pairs.reply(request)),
    };
    plot.pairs.broadcast(first).map(exchange).collect()
}

/// A row's text at each instant at which it grows: `A: read`, and then `A: read gives 100`.
fn versions(wording: Wording, row: &Row) -> Vec<(Instant, String)> {
    let mut additions = row.call().map(|call| of_call(wording, row, call)).unwrap_or_default();
    for note in wording.plot.notes_of(row).filter(|note| !note.words.is_empty()) {
        additions.extend(of_note(note));
    }
    // An effect is known before its reply, but is read after it.
    let mut instants = Vec::from_iter(additions.iter().map(|(from, _)| *from));
    sort_by_key(&mut instants, |instant| *instant);
    let version = |now: Instant| {
        let known = additions.iter().filter(|(from, _)| *from <= now);
        let words = String::from_iter(known.map(|(_, words)| words.as_str()));
        let words = words.trim_start_matches(". ").replace(" \n", "\n").replace('\n', ", ");
        (now, words.replace('\u{a0}', " "))
    };
    instants.into_iter().map(version).collect()
}

/// A call's label, its outcome and any loss, each with the instant from which it is known.
fn of_call(wording: Wording, row: &Row, call: &Call) -> Vec<Addition> {
    let plot = wording.plot;
    let mut additions = vec![(row.opens, joined(&wording.label(row, call)))];
    if let Some(outcome) = wording.outcome(row, call) {
        additions.push((outcome.known, format!(" {}", joined(&outcome.words))));
    }
    let mut messages = call.messages.iter().chain(&call.replies);
    if let Some(id) = messages.find(|id| plot.lost_at_once.contains(id))
        && let Some(lost) = plot.run.record.message(*id).lost
        && lost != row.when.event
    {
        let words = if call.replies.contains(id) { ". A reply is lost" } else { ". It is lost" };
        additions.push((plot.instant(lost), words.into()));
    }
    additions
}

fn of_note(note: &Note) -> Vec<Addition> {
    let mut additions = vec![(note.instant(), format!(". {}", note.words))];
    if let Some(length) = note.length
        && let Some(lasts) = length.lasts
    {
        let known = Instant { at: length.known, event: note.event };
        additions.push((known, format!(" {} {}", length.preposition, narrate::span(lasts))));
    }
    additions
}

/// A fold's label as one line.
pub(super) fn spoken(pieces: &[Piece]) -> String {
    joined(pieces).replace(" \n", "; ")
}

/// A screen reader may skip an arrow, so it gets a word.
fn joined(pieces: &[Piece]) -> String {
    let words = pieces.iter().map(|piece| if piece.text == GIVES { "gives" } else { &piece.text });
    Vec::from_iter(words.filter(|words| !words.is_empty())).join(" ")
}
