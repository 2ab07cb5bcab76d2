//! Judges statements that find nothing only because their snapshot lacks a row.
//!
//! Under Read Committed, a statement sees the rows that were committed when it began, however long
//! it waits afterwards.

use super::Judge;
use crate::judge::data::matches;
use crate::judge::ids::{RowId, Section};
use crate::judge::question::Question;
use crate::judge::report::RowQuery;
use crate::judge::table_state::{EarlyLookup, LateRow};
use crate::judge::work::{Subject, Work};
use crate::sim::{EventId, Micros};

impl Judge {
    /// Notes the uncommitted inserts that a statement would have found.
    pub(super) fn note_early_lookup(&mut self, query: &RowQuery) {
        // A job that polls for any row, or in each period, does not expect one to exist.
        let work = self.tasks.of(query.section).named;
        let work = work
            .filter(|work| query.tested & 1 == 1 && !matches!(work.subject, Subject::Period(_)));
        for (_, _, change) in &self.tables.uncommitted {
            let row = RowId { table: change.write.query.table, id: change.id };
            if row.table == query.table
                && !self.data.rows.contains_key(&row)
                && change.values.as_ref().is_some_and(|new| matches(query.filter.as_ref(), new))
            {
                let (client, inserter) = (query.section.client, change.write.attempt.section);
                let lookup = EarlyLookup { work, client, row, inserter, committed: None };
                self.tables
                    .early_lookups
                    .retain(|other| (other.work, other.client, other.row) != (work, client, row));
                self.tables.early_lookups.push(lookup);
            }
        }
    }

    /// Notes the matching rows that were committed while a `SELECT` waited, and that it has not found.
    pub(super) fn note_late_rows(&mut self, query: &RowQuery) {
        for late in self.tables.late_rows.iter().filter(|late| late.meets(query, &self.data)) {
            let LateRow { row, waiter: client, writer: inserter, committed, .. } = *late;
            let lookup =
                EarlyLookup { work: None, client, row, inserter, committed: Some(committed) };
            self.tables.early_lookups.push(lookup);
        }
    }

    /// A job that finds the row after all has not dropped it.
    pub(super) fn note_found_row(&mut self, section: Section, row: RowId) {
        let job = self.tasks.of(section).named.map(|work| work.job);
        let is_other_job =
            |early: &EarlyLookup| early.work.is_some_and(|work| Some(work.job) != job);
        self.tables.early_lookups.retain(|early| early.row != row || is_other_job(early));
    }

    /// A task that writes again goes on with its job, and its statement gets a new snapshot.
    pub(super) fn note_new_write(&mut self, section: Section) {
        let named = self.tasks.of(section).named;
        self.tables.early_lookups.retain(|early| early.work.is_none() || early.work != named);
        self.tables
            .late_rows
            .retain(|late| late.waiter != section.client || late.missed_by.is_some());
    }

    /// A change is committed. Whoever writes a row again has dealt with it.
    pub(super) fn note_committed_row(
        &mut self,
        at: Micros,
        event: EventId,
        writer: Section,
        row: RowId,
    ) {
        self.tables.early_lookups.retain_mut(|early| {
            if early.inserter == writer {
                early.committed = Some(at);
            }
            early.inserter == writer || early.row != row
        });
        self.tables.late_rows.retain(|late| late.row != row);
        for wait in &self.progress.row_waits {
            if wait.conn.is_some() && wait.blockers.contains(&writer.client) {
                let waiter = wait.client;
                self.tables.late_rows.push(LateRow {
                    row,
                    event,
                    committed: at,
                    writer,
                    waiter,
                    missed_by: None,
                });
            }
        }
    }

    /// Notes the late rows that a write should have matched, although it matched nothing.
    pub(super) fn note_missed_rows(&mut self, query: &RowQuery) {
        for late in self.tables.late_rows.iter_mut().filter(|late| late.meets(query, &self.data)) {
            late.missed_by = Some(query.section);
        }
    }

    /// A section that saw one change of a transaction and missed another comes both after and
    /// before it. Returns the two sections, and the missed change.
    pub(super) fn half_seen_commit(&mut self, section: Section) -> Option<(Vec<Section>, EventId)> {
        let late = *self.tables.late_rows.iter().find(|late| late.missed_by == Some(section))?;
        self.tables.late_rows.retain(|late| late.missed_by != Some(section));
        Some((vec![section, late.writer], late.event))
    }

    /// Whether a job gave up on a row that exists now. A living client gets time to look again.
    pub(super) fn is_dropped(&self, work: Work, end: Micros) -> bool {
        self.tables
            .early_lookups
            .iter()
            .any(|early| early.work == Some(work) && self.is_over(early, end))
    }

    fn is_over(&self, early: &EarlyLookup, end: Micros) -> bool {
        let patience = self.patience_with(early.client);
        early.committed.is_some_and(|at| self.is_gone(early.client) || end.since(at) >= patience)
    }

    /// Without a job, such a row may or may not have been meant for the client that missed it.
    pub(super) fn close_unseen_rows(&mut self, end: Micros) {
        let mut lookups = self.tables.early_lookups.iter();
        let unseen = lookups.find(|early| {
            early.work.is_none()
                && self.is_over(early, end)
                && !self.crashed.contains(&early.client)
        });
        if let Some(&EarlyLookup { client, inserter, row, .. }) = unseen {
            self.out.questions.push(Question::UnseenRow { client, writer: inserter.client, row });
        }
    }
}
