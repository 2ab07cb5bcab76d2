//! A bar on a database's lane for the lock of the first row that a client has to wait for.

use std::ops::Range;

use lockscope_core::judge::{EventMeaning, Testimony};
use lockscope_core::run::event;
use lockscope_core::sim::{Discard, EventId, Micros, ProcId, RowNote};
use lockscope_core::systems::Fact;

use super::draft::Plot;
use super::model::{Bar, Instant, Standing};
use crate::palette::Role;

impl Plot<'_> {
    /// Simulates the run again, and begins a new bar whenever that row's lock changes hands. No
    /// event reports that an update locks its row, so this follows the server's state.
    pub(super) fn row_lock(&mut self, horizon: Micros) {
        let Some((server, RowNote { table, id, .. })) = self.first_awaited_row() else { return };
        // The empty bars would say that these clients work without any lock.
        self.spans.sections.clear();
        let (run, mut world) = (self.run, self.run.compiled.world());
        let mut row = RowNote::default();
        loop {
            let first = world.events();
            if !world.step(&mut Discard) || world.now() > horizon {
                return;
            }
            let step = first..world.events().min(run.record.events.len() as u32);
            if step.clone().all(|id| run.record.event(EventId(id)).node != server) {
                continue;
            }
            let mut rows =
                world.insides(server).rows.into_iter().filter(|_| !world.is_down(server));
            let now = rows.find(|other| (other.table, other.id) == (table, id));
            let before = std::mem::replace(&mut row, now.unwrap_or_default());
            if before.locked_by == row.locked_by {
                continue;
            }
            let end = before.locked_by.map(|holder| self.first_about(holder, step.clone()));
            if let Some((bar, end)) = self.bars.last_mut().zip(end) {
                bar.to = end;
            }
            let Some(holder) = row.locked_by else { continue };
            let (from, to) = (self.first_about(holder, step), Instant::end_of(run.end));
            self.bars.push(Bar {
                node: server,
                event: from.event,
                standing: Standing::Keeps(holder),
                from,
                to,
            });
            if before.waiting.contains(&holder) {
                self.tell_handover(
                    from.event,
                    holder,
                    committed_values(&row, &world.facts(server)),
                );
            }
        }
    }

    /// The first table row that a client waits for, with its server. `None` in a crowd, and if the
    /// run has other locks: beside their bars, a second kind would mislead.
    fn first_awaited_row(&self) -> Option<(ProcId, RowNote)> {
        let run = self.run;
        if self.crowd || run.judgement.metrics.attempts > 0 || run.judgement.verdict.grants > 0 {
            return None;
        }
        let (id, wait) = (0..).map(EventId).zip(&run.record.events).find(|(_, event)| {
            event.note().and_then(Testimony::meaning) == Some(EventMeaning::RowWait)
        })?;
        let rows = run.world_at(id).insides(wait.node).rows;
        Some((wait.node, rows.into_iter().find(|row| !row.waiting.is_empty())?))
    }

    /// The first event of a server's step that concerns a client, or else the step's first.
    fn first_about(&self, client: ProcId, step: Range<u32>) -> Instant {
        let record = &self.run.record;
        let is_about = |id: &EventId| event::client(record, record.event(*id)) == Some(client);
        self.instant(step.clone().map(EventId).find(is_about).unwrap_or(EventId(step.start)))
    }

    /// Rewords the note that the waiter's statement goes on.
    fn tell_handover(&mut self, event: EventId, holder: ProcId, values: Option<String>) {
        let row = values.map(|values| format!("\nthe row now has {values}"));
        let words = format!("{} gets the row lock{}", self.name(holder), row.unwrap_or_default());
        if let Some(note) = self.notes.iter_mut().find(|note| note.event == event) {
            (note.words, note.message) = (words, None);
            note.stress(Role::Hold);
        }
    }
}

/// A row's committed values without its id: `seats = 0`. The row of a cell has no columns to name.
fn committed_values(row: &RowNote, facts: &[Fact]) -> Option<String> {
    let mut tables = facts.iter().filter_map(|fact| match fact {
        Fact::Table { columns, .. } => Some(columns),
        _ => None,
    });
    let values = row.settled.as_ref().or(row.before.as_ref()).filter(|values| values.len() > 1)?;
    let after_id = tables.nth(row.table?)?.iter().zip(values).skip(1);
    Some(
        Vec::from_iter(after_id.map(|(column, value)| format!("{column}\u{a0}=\u{a0}{value}")))
            .join(", "),
    )
}
