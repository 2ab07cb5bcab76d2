//! A database's tables: the newest rows, with their former values, their locks and their waiters.

use lockscope_core::sim::RowNote;
use lockscope_core::systems::TableRow;
use lockscope_diagram::{Element, tag};
use lockscope_narrate::{StoryTerms, ValueFormat, column_label, column_value};

use super::html::{when, words};
use super::painter::Painter;
use crate::scene::{Server, Table};

/// A table shows this many rows, so that the clients keep their room.
const ROWS: usize = 3;

impl Painter<'_> {
    /// The last rows of the server's table with this index, under a caption that says if there are
    /// more.
    pub fn table(&self, server: &Server, index: usize) -> Element {
        let table = &server.tables[index];
        let cell = |kind, text: &str| tag(kind, "", [words("", text)]);
        let head = table
            .columns
            .iter()
            .map(|column| cell("th", column_label(self.run, &table.name, column)));
        let mut rows = vec![tag("tr", "", head.chain([cell("td", "")]))];
        for row in &table.rows[table.rows.len().saturating_sub(ROWS)..] {
            let mut notes = server.insides.rows.iter();
            let note = notes.find(|note| note.table == Some(index) && note.id == row.values[0]);
            rows.push(self.table_row(table, row, note));
        }
        let caption = match table.earlier + table.rows.len() {
            0 => format!("{}: empty", table.name),
            all if all > ROWS => format!("{}: last {ROWS} of {all}", table.name),
            _ => table.name.to_string(),
        };
        let class = ["rows", when(table.rows.len() > 1, " has-several")].concat();
        tag("div", &class, [tag("table", "", [cell("caption", &caption), tag("tbody", "", rows)])])
    }

    fn is_countdown(&self, table: &Table, column: usize) -> bool {
        let name = format!("{}.{}", table.name, table.columns[column]);
        let terms = StoryTerms::of(self.run).and_then(|terms| terms.values.get(&name));
        terms.is_some_and(|terms| terms.format == Some(ValueFormat::Countdown))
    }

    /// A row's values, and a last cell that says who has written it, locks it or waits for it.
    fn table_row(&self, table: &Table, row: &TableRow, note: Option<&RowNote>) -> Element {
        let before = note.and_then(|note| note.before.as_ref());
        let values = row.values.iter().enumerate().map(|(column, value)| {
            // A countdown has moved on since the write, so its former value would only confuse.
            let former = before
                .map(|values| values[column])
                .filter(|former| former != value && !self.is_countdown(table, column));
            let class = ["row-value", when(former.is_some(), " has-changed")].concat();
            let shown = |value| {
                column_value(self.run, (&table.name, &table.columns[column]), value, self.now)
            };
            let cell = tag("td", "", [words(&class, &shown(*value))]);
            cell.holding(former.map(|former| words("former", &format!(" was {}", shown(former)))))
        });
        let by = |class: &str, what: &str, client| {
            words(&(self.hue(client) + class), &format!(" {what} by\u{a0}{}", self.name(client)))
        };
        let owner = row.uncommitted.or(row.locked_by);
        let states = [
            note.and_then(|note| note.writer).map(|writer| by("row-writer", "committed", writer)),
            row.uncommitted.map(|_| words("", " uncommitted,")),
            owner.map(|owner| {
                by("", if row.locked_by.is_some() { "locked" } else { "written" }, owner)
            }),
            self.waiters(note),
        ];
        let class = [&self.hue(owner), when(row.uncommitted.is_some(), "is-open")].concat();
        tag("tr", &class, values.chain([tag("td", "row-state", states.into_iter().flatten())]))
    }
}
