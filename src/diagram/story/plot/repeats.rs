//! Folds the calls that a client has made before with the same result, such as polls and renewals.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::sim::{Event, EventId, ProcId, What, sort};

use super::draft::Plot;
use super::model::{Call, Content, FoldKind, Leg, Row};
use super::row_reports::RowReports;
use crate::scene::message_words::label;
use crate::story::summaries::ask_of;

/// A client's calls since it last had news.
#[derive(Clone, Default)]
struct Routine {
    outlines: Vec<String>,
    is_repeating: bool,
}

impl Plot<'_> {
    /// Marks the rows of each call whose outline its client has had before, with no news since. An
    /// *outline* is a text that is equal for equal calls. A call's later rows fold only with its
    /// first.
    pub(super) fn fold_repeats(&mut self) {
        let record = &self.run.record;
        let mut is_needed = vec![false; self.rows.len()];
        let mut outlines = vec![Vec::new(); self.rows.len()];
        for (index, row) in self.rows.iter().enumerate() {
            let first = row.origin.unwrap_or(index);
            is_needed[first] |= self.is_needed(row);
            if let Some(call) = row.call() {
                self.outline(call, &mut outlines[first]);
            }
        }
        let mut routines = vec![Routine::default(); self.statuses.len()];
        let reports = RowReports::of(&record.events);
        let mut events = (0..).zip(&record.events).peekable();
        // The fold that the last row is in begins here.
        let mut fold_start = 0;
        for (index, mut outline) in outlines.into_iter().enumerate() {
            let row = &self.rows[index];
            let repeats = if let Some(call) = row.call().filter(|_| row.origin.is_none()) {
                while let Some((id, event)) = events.next_if(|(id, _)| *id < row.when.event.0) {
                    if let Some(node) = has_news(event).filter(|_| !reports.is_no_news(EventId(id)))
                    {
                        routines[usize::from(node.0)] = Routine::default();
                    }
                }
                // The order in which a broadcast reaches its servers is no news.
                sort(&mut outline);
                let client = record.message(call.messages[0]).from;
                // A fold's label counts a clean-up as part of its attempt, so it needs that too.
                let is_own = |call: &Call| record.message(call.messages[0]).from == client;
                let has_attempt = ask_of(self, self.pairs.call(call.messages[0]))
                    != Some(Ask::Release)
                    || self.rows[fold_start..index].iter().filter_map(Row::call).rev().any(is_own);
                self.is_client(client)
                    && routines[usize::from(client.0)].record(outline.concat())
                    && has_attempt
                    && !is_needed[index]
            } else if let Content::Note(note) = row.content
                && reports.repeated.contains(&self.notes[note].event)
            {
                // The note on a folded poll's unchanged result is folded too.
                fold_start < index && !self.notes[note].strong && !is_needed[index]
            } else {
                row.origin.is_some_and(|origin| origin >= fold_start)
            };
            if repeats {
                self.rows[index].fold = Some(FoldKind::Repeat);
            } else {
                fold_start = index + 1;
            }
        }
    }

    /// Whether a row must stay open even as a repeat: a fault or the lesson concerns it, it has a
    /// strong note, or it wins a vote.
    fn is_needed(&self, row: &Row) -> bool {
        match &row.content {
            Content::Call(call) => {
                let is_outcome = |note: &usize| self.notes[*note].strong;
                call.messages.iter().any(|id| self.wanted.contains(id))
                    || call.effects.iter().any(is_outcome)
            }
            _ => {
                let said = self.run.record.event(row.when.event).note();
                let wins = matches!(said, Some(Testimony::Count(_, Ask::Acquire, .., Some(_))));
                wins || self.told.contains(&row.when.event)
            }
        }
    }

    /// Adds what two calls must share to be the same. Each attempt at a lock may have a new value.
    fn outline(&self, call: &Call, parts: &mut Vec<String>) {
        let (run, first) = (self.run, self.pairs.call(call.messages[0]));
        let lock = match run.record.event(run.record.sending(first)).note() {
            Some(Testimony::Ask { ask: Ask::List | Ask::Watch, .. }) => None,
            Some(Testimony::Ask { lock, .. }) => Some(run.names().lock(*lock)),
            _ => None,
        };
        // The replies to a release have no arrow, but they say which keys it has deleted.
        let answered = call.messages.iter().filter(|_| call.leg != Leg::Departure);
        let hidden = answered.filter_map(|id| self.pairs.reply(*id)).filter(|id| !self.shows(*id));
        for id in call.messages.iter().chain(&call.replies).chain(&Vec::from_iter(hidden)) {
            let message = run.record.message(*id);
            let mut part = String::from(char::from(call.leg as u8));
            part.extend([lock.unwrap_or_default(), message.body.name]);
            if self.is_with_a_voter(*id) {
                part.extend([message.from, message.to].map(|end| &*run.names().node(end).id));
            }
            if self.is_countdown(*id) {
                part.push('+');
            } else if lock.is_none() || run.names().deployment.is_consensus() {
                // The reply to a `create` names a new znode, which later listings have.
                let words = label(run, *id).0;
                // Ignore a lease record's version, which rises with each renewal.
                part.extend([
                    &words.code,
                    words.gloss.split("version ").next().unwrap_or_default(),
                ]);
            } else if !self.pairs.is_broadcast(first) {
                part.extend(label(run, *id).0.gloss.chars().filter(|c| c.is_alphabetic()));
            }
            parts.push(part);
        }
        parts.extend(call.effects.iter().map(|note| self.notes[*note].words.clone()));
    }
}

/// The node whose next calls are no routine after this event.
fn has_news(event: &Event<Testimony>) -> Option<ProcId> {
    if matches!(event.what, What::Restart | What::Resume) {
        return Some(event.node);
    }
    match event.note()? {
        Testimony::Believe(..) | Testimony::Doubt(..) | Testimony::Session(_) => Some(event.node),
        note @ (Testimony::Wake(..) | Testimony::Accept(..)) => note.client(),
        Testimony::Own(reported) if reported.detail.is_some() => reported.client,
        _ => None,
    }
}

impl Routine {
    /// Records the next call, and returns whether it is a repeat. A new call after repeats begins a
    /// new routine, which is shown whole.
    fn record(&mut self, outline: String) -> bool {
        let is_known = self.outlines.contains(&outline);
        if !is_known {
            if self.is_repeating {
                self.outlines.clear();
            }
            self.outlines.push(outline);
        }
        self.is_repeating = is_known;
        is_known
    }
}
