//! The hold on a row that has an owner and an expiry time, such as a reserved seat.

use lockscope_core::judge::{CommittedChange, EventMeaning, Testimony, committed_changes};
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;
use lockscope_narrate::{StoryTerms, ValueFormat};

use super::clients::rounded;
use super::coordinates::{Lane, Span};
use super::story_facts::{Look, Note, Request, StoryFacts};

/// More rows would leave no room for the clients.
const MOST_ROWS: usize = 2;

/// A table whose rows have an owner and an expiry time. The numbers are indices of its columns.
struct HeldTable<'r> {
    run: &'r Run,
    name: &'r str,
    columns: Vec<&'r str>,
    owner: usize,
    expiry: usize,
    /// The first column whose values have names, such as `sold`. A nonzero value ends the hold.
    flag: Option<usize>,
}

impl<'r> HeldTable<'r> {
    /// Finds the columns by their formats in the lesson's terms. `None` unless the table has both
    /// an owner and an expiry column.
    fn of(run: &'r Run, terms: &StoryTerms, index: usize) -> Option<HeldTable<'r>> {
        let table = &run.compiled.settings.stored().tables[index];
        let (name, columns) =
            (&*table.name, Vec::from_iter(table.columns.iter().map(|column| &**column)));
        let find = |is_it: fn(&ValueFormat) -> bool| {
            columns.iter().position(|column| {
                let shown = terms.values.get(&format!("{name}.{column}"));
                shown.and_then(|shown| shown.format.as_ref()).is_some_and(is_it)
            })
        };
        let owner = find(|format| *format == ValueFormat::Client)?;
        let expiry = find(|format| *format == ValueFormat::Countdown)?;
        let flag = find(|format| matches!(format, ValueFormat::Names(_)));
        Some(HeldTable { run, name, columns, owner, expiry, flag })
    }

    fn label(&self, column: usize) -> &str {
        narrate::column_label(self.run, self.name, self.columns[column])
    }

    fn value(&self, row: &[i64], column: usize) -> String {
        narrate::column_value(
            self.run,
            (self.name, self.columns[column]),
            row[column],
            Micros::ZERO,
        )
    }

    fn look(&self, row: &[i64]) -> Look {
        narrate::client_with_id(self.run, row[self.owner]).map_or(Look::Plain, Look::Owned)
    }

    /// Whether the row's flag is set, such as for a seat that is sold.
    fn is_settled(&self, row: &[i64]) -> bool {
        self.flag.is_some_and(|flag| row[flag] != 0)
    }
}

impl StoryFacts {
    /// Adds lanes for the first rows of each table with an owner and an expiry time: one for the
    /// row's holds, and one for its flag if it has one.
    pub(super) fn add_rows(&mut self, run: &Run, terms: &StoryTerms) {
        let changes = committed_changes(&run.record.events);
        let mut requests = Vec::new();
        for (index, stored) in run.compiled.settings.stored().tables.iter().enumerate() {
            let Some(table) = HeldTable::of(run, terms, index) else { continue };
            let is_alone = stored.rows.len() == 1;
            for row in stored.rows.iter().take(MOST_ROWS) {
                let own =
                    changes.iter().filter(|change| (change.table, change.id) == (index, row[0]));
                let own = Vec::from_iter(own.copied());
                let number = if is_alone { String::new() } else { format!(" {}", row[0]) };
                if let Some(flag) = table.flag {
                    let lane = self.add_lane(&format!("{}{number}", table.label(flag)), true);
                    requests.extend(self.add_flag(&table, (flag, lane), row, &own));
                }
                let lane = self.add_lane(&format!("{}{number}", table.label(table.expiry)), true);
                requests.extend(self.add_holds(&table, lane, &own));
                // A statement that matches nothing has no row id, so it can only be given a lane if
                // the table has a single row.
                if is_alone {
                    requests.extend(unmatched(run, table.name, lane));
                }
            }
        }
        requests.sort_by_key(|request| request.at);
        requests.into_iter().for_each(|request| self.add_request(request));
    }

    /// Adds the periods in which a row is held, and returns the requests that began them.
    fn add_holds(
        &mut self,
        table: &HeldTable,
        lane: Lane,
        changes: &[CommittedChange],
    ) -> Vec<Request> {
        let (noun, end) = (table.label(table.expiry), table.run.end);
        let mut requests = Vec::new();
        for (index, &CommittedChange { at, client, values, .. }) in changes.iter().enumerate() {
            let Some(row) = values.filter(|row| !table.is_settled(row)) else { continue };
            let deadline =
                Micros::from_millis(row[table.expiry].clamp(0, i64::MAX / 1_000).cast_unsigned());
            if deadline <= at {
                continue;
            }
            let name = table.value(row, table.owner);
            let hold = format!("{name}’s {noun}");
            let next = changes.get(index + 1).map_or(end, |next| next.at);
            if deadline <= next {
                self.notes.push(Note {
                    at: deadline,
                    texts: vec![format!("{hold} expires"), "expires".into()],
                });
            }
            let texts = vec![format!("{hold}, for {}", rounded(deadline.since(at))), hold, name];
            self.begin(lane, Span { from: at, to: deadline.min(next) }, texts, table.look(row));
            let texts = vec![format!("takes the {noun}"), noun.into()];
            requests.extend(client.map(|client| Request::accepted(lane, client, at, texts)));
        }
        requests
    }

    /// Adds the values of a row's flag, and returns the requests that set it or took it over.
    fn add_flag(
        &mut self,
        table: &HeldTable,
        (flag, lane): (usize, Lane),
        first: &[i64],
        changes: &[CommittedChange],
    ) -> Vec<Request> {
        let state = |row: &[i64]| {
            let (value, name) = (table.value(row, flag), table.value(row, table.owner));
            if !table.is_settled(row) {
                return (vec![value], Look::Plain);
            }
            let with_owner = format!("{value}, {} {name}", table.label(table.owner));
            (vec![with_owner, format!("{value}: {name}"), name], table.look(row))
        };
        let since = |from| Span { from, to: table.run.end };
        let (mut shown, mut requests) = (state(first), Vec::new());
        self.begin(lane, since(Micros::ZERO), shown.0.clone(), shown.1);
        for &CommittedChange { at, client, values, .. } in changes {
            let Some(next) = values.map(state).filter(|next| *next != shown) else { continue };
            shown = next;
            self.begin(lane, since(at), shown.0.clone(), shown.1);
            let texts = vec![format!("marks it {}", table.label(flag)), table.label(flag).into()];
            requests.extend(client.map(|client| Request::accepted(lane, client, at, texts)));
        }
        requests
    }
}

/// The statements that have matched no row of a table.
fn unmatched<'r>(run: &'r Run, table: &'r str, lane: Lane) -> impl Iterator<Item = Request> + 'r {
    run.record.events.iter().filter_map(move |event| {
        let Testimony::Own(own) = event.note()? else { return None };
        let is_here = own.spec.meaning == EventMeaning::NoRow && own.text.as_deref() == Some(table);
        let texts = vec!["matches no row".into(), "no row".into()];
        let client = own.client.filter(|_| is_here)?;
        Some(Request { lane, client, at: event.at, has_failed: true, texts })
    })
}
