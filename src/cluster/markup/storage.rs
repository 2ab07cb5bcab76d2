//! Values and the last writes.

use lockscope_core::sim::{ProcId, RowNote};
use lockscope_diagram::{Element, Role, tag};
use lockscope_narrate as narrate;

use super::html::{MAIL, aloud, icon, nothing, when, words};
use super::painter::{Controls, Painter};
use crate::scene::{Belief, Server, Value, Write};

const ENVELOPES: usize = 3;

impl Painter<'_> {
    pub fn data(&self, server: &Server) -> Vec<Element> {
        let mut parts = match &server.inbox {
            Some(senders) => vec![self.inbox(senders)],
            None => Vec::from_iter(server.values.iter().map(|value| {
                let mut notes = server.insides.rows.iter();
                let row =
                    notes.find(|note| note.table.is_none() && note.id == i64::from(value.cell.0));
                self.value(value, row)
            })),
        };
        if parts.len() > 1 && self.has_only_values(server) {
            parts = vec![tag("div", "values", parts)];
        }
        // The writes of clients that go on for ever are routine, until something is wrong.
        let matters = self.run.cut_off.is_empty()
            || matches!(self.options.controls, Controls::Hidden | Controls::Usual)
            || self.options.hides_commands
            || server.writes.iter().any(|write| write.role != Role::Hold || write.is_erased)
            || self.scene.clients.iter().any(|client| {
                matches!(client.belief, Belief::Stale | Belief::Suspended | Belief::Lost)
            });
        if !server.values.is_empty() && !server.writes.is_empty() && matters {
            parts.push(tag("ol", "writes", server.writes.iter().map(|write| self.write(write))));
        }
        let meaning = self.tiers.system.and_then(|system| system.token_meaning());
        // A program with `fence` chooses its own tokens, and a story explains them itself.
        let is_explained = matches!(self.options.controls, Controls::Few | Controls::Hidden);
        let meaning = meaning.filter(|_| !self.run.names().fences && !is_explained);
        if let Some(meaning) =
            meaning.filter(|_| server.writes.iter().any(|own| own.token.is_some()))
        {
            let name = self.run.names().wording.token;
            parts.push(words("token-meaning", &format!("token = {name}, {meaning}")));
        }

        parts
    }

    /// An envelope for each of the last emails, in its sender's colour.
    fn inbox(&self, senders: &[ProcId]) -> Element {
        let count = match senders.len() {
            0 => "Inbox: empty".into(),
            1 => "Inbox: 1 email".into(),
            count => format!("Inbox: {count} emails"),
        };
        let last = &senders[senders.len().saturating_sub(ENVELOPES)..];
        let envelopes = last.iter().map(|sender| tag("span", &self.hue(*sender), [icon(MAIL)]));
        tag("div", "value", [words("value-name", &count), tag("div", "envelopes", envelopes)])
    }

    /// `row` is there if the value is a row of a database.
    fn value(&self, value: &Value, row: Option<&RowNote>) -> Element {
        let names = self.run.names();
        let is_only = names.cells.len() == 1;
        let amount = |number| narrate::pictured_value(self.run, value.cell, number, self.now);
        let name = format!("{} ", narrate::cell_label(self.run, value.cell));
        let note = match (value.expected, value.uncommitted, value.locked_by) {
            (_, Some((writer, new)), _) => words(
                &(self.hue(writer) + "value-note is-open"),
                &format!("{}: {} uncommitted", self.name(writer), amount(new)),
            ),
            _ if !value.snapshots.is_empty() => {
                let seen = |&(reader, old): &(ProcId, i64)| {
                    format!("{}’s snapshot: {}", self.name(reader), amount(old))
                };
                words(
                    "value-note is-open",
                    &Vec::from_iter(value.snapshots.iter().map(seen)).join(", "),
                )
            }
            (.., Some(owner)) => words(
                &(self.hue(owner) + "value-note is-open"),
                &format!("row locked by {}", self.name(owner)),
            ),
            (Some(right), ..) => words("value-note", &format!("should be {}", amount(right))),
            _ => nothing(),
        };
        let is_plain = is_only && row.is_none() && self.run.compiled.scenario.currency.is_some();
        let name = if is_plain { aloud(&name) } else { words("value-name", &name) };
        let class = [
            "value ",
            when(value.expected.is_some(), "is-wrong "),
            when(row.is_some(), "is-row "),
            when(value.locked_by.is_some(), "is-locked "),
            &self.hue(value.locked_by),
        ]
        .concat();
        tag(
            "div",
            &class,
            [
                name,
                words("amount", &amount(value.value)),
                self.rider(value.version.as_deref()),
                note,
            ],
        )
        .holding(self.waiters(row))
    }

    /// The clients that wait for a row.
    pub fn waiters(&self, row: Option<&RowNote>) -> Option<Element> {
        match row?.waiting[..] {
            [] => None,
            [only] => {
                Some(words(&(self.hue(only) + "waiter"), &format!(" {} waits", self.name(only))))
            }
            ref many => Some(words("waiter", &format!(" {} clients wait", many.len()))),
        }
    }

    fn write(&self, write: &Write) -> Element {
        let class = format!(
            "{}is-{} {}",
            self.hue(write.client),
            write.role.word(),
            when(write.is_erased, "is-erased")
        );
        let is_alone = self.run.names().cells.len() == 1;
        let fate = (!write.fate.is_empty()).then(|| words("fate", &format!(" {}", write.fate)));
        tag(
            "li",
            &class,
            [
                self.token(
                    write.token,
                    is_alone && self.run.has_ordered_tokens() && !self.run.names().fences,
                ),
                self.rider(write.version.as_deref()),
                words("written", &write.text),
                fate.unwrap_or_else(nothing),
            ],
        )
    }
}
