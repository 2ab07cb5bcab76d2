//! What tasks have read from tables, and which later changes made those reads outdated.
//!
//! A statement that computes from the row itself cannot be outdated, so the order of two such
//! statements never matters. Only a client's earlier read can be.

use super::data::matches;
use super::ids::Section;
use super::report::{RowChange, RowQuery, RowWrite};
use crate::sim::{EventId, ProcId};

/// A change by another section.
#[derive(Clone, Copy, Debug)]
struct Outdated {
    by: Section,
    event: EventId,
    columns: u64,
    /// A cycle through this change has been reported, or would do no harm.
    is_settled: bool,
}

#[derive(Clone, Debug)]
struct RowRead {
    query: RowQuery,
    /// The row as the task knows it, or `None` if no row matched.
    row: Option<Vec<i64>>,
    /// The columns that the task still relies on.
    columns: u64,
    outdated: Vec<Outdated>,
    /// The task knows the row because it has reserved it.
    is_reservation: bool,
    /// The task has read the table again. The read stays while a cycle can lead through its section.
    is_past: bool,
}

impl RowRead {
    fn new(query: RowQuery, row: Option<Vec<i64>>, columns: u64, is_reservation: bool) -> RowRead {
        RowRead { query, row, columns, outdated: Vec::new(), is_reservation, is_past: false }
    }

    fn is_of_task(&self, query: &RowQuery) -> bool {
        !self.is_past
            && self.query.section.shares_task_with(query.section)
            && self.query.table == query.table
    }

    /// Applies a committed change of these columns.
    fn apply(&mut self, change: &RowChange, columns: u64, event: EventId) {
        let query = &change.write.query;
        if self.query.table != query.table {
            return;
        }
        let is_own = self.is_of_task(query);
        let affected = match (&mut self.row, &change.values) {
            (Some(row), _) if row[0] != change.id => 0,
            (Some(row), new) if is_own => {
                // The statement has tested some columns again, and the task knows what it wrote.
                let known = query.tested | change.write.assigned & !change.write.relative;
                for (column, value) in new.iter().flatten().enumerate().take(64) {
                    if known >> column & 1 == 1 {
                        row[column] = *value;
                    }
                }
                let retested = query.tested & !change.write.computed & !1;
                self.outdated.iter_mut().for_each(|other| other.columns &= !retested);
                0
            }
            (Some(_), _) => columns & self.columns,
            (None, Some(new)) if !is_own && matches(self.query.filter.as_ref(), new) => columns,
            (None, _) => 0,
        };
        // Sums come out the same in any order, so they conflict only if they change a decision.
        let is_harmless = affected & !change.write.additive == 0
            && self.query.guards.agree(self.row.as_deref(), change.values.as_deref());
        if affected != 0 {
            self.outdated
                .retain(|other| other.columns & !affected != 0 || other.by != query.section);
            self.outdated.push(Outdated {
                by: query.section,
                event,
                columns: affected,
                is_settled: is_harmless,
            });
        }
    }

    fn key(&self) -> Option<i64> {
        self.row.as_ref().map(|row| row[0])
    }
}

/// An update that a change overwrites.
pub(super) struct Overwritten {
    pub event: EventId,
    /// The writer computed its value from the outdated one.
    pub is_computed: bool,
}

#[derive(Clone, Default, Debug)]
pub(super) struct RowReads {
    reads: Vec<RowRead>,
    /// The commits since the run's first snapshot. A read from a snapshot can miss earlier commits.
    commits: Option<Vec<Commit>>,
}

#[derive(Clone, Debug)]
struct Commit {
    change: RowChange,
    columns: u64,
    made: EventId,
    committed: EventId,
}

impl RowReads {
    /// Records a read. It replaces the task's reads of that table in earlier sections.
    pub fn read(&mut self, query: &RowQuery, row: Option<&[i64]>) {
        let columns = query.tested | query.returned;
        let key = row.map(|row| row[0]);
        let current = self.reads.iter().filter(|read| !read.is_past);
        let missed =
            Vec::from_iter(current.flat_map(|read| &read.outdated).map(|change| change.by));
        self.reads.retain_mut(|read| {
            read.is_past |= read.is_of_task(query)
                && read.query.section != query.section
                && query.returned != 0
                && missed.contains(&read.query.section);
            if read.is_past {
                return missed.contains(&read.query.section);
            }
            let is_declined_write = query.returned == 0 && read.row.is_some();
            if !read.is_of_task(query) || is_declined_write {
                return true;
            }
            if key.is_some() && read.key() == key {
                read.columns &= !columns;
            }
            read.query.section == query.section && (read.columns != 0 || read.row.is_none())
        });
        let mut read = RowRead::new(query.clone(), row.map(<[i64]>::to_vec), columns, false);
        if let (Some(snapshot), Some(commits)) = (read.query.snapshot, &self.commits) {
            for unseen in &commits[commits.partition_point(|commit| commit.committed < snapshot)..]
            {
                read.apply(&unseen.change, unseen.columns, unseen.made);
            }
        }
        self.reads.push(read);
    }

    pub fn keep_commits(&mut self) {
        self.commits.get_or_insert_default();
    }

    /// A task that reserves a row relies on the whole row, until it writes the row again.
    pub fn reserve(&mut self, change: &RowChange, is_reservation: bool) {
        let query = change.write.query.clone();
        self.reads.retain(|read| !(read.is_reservation && read.is_of_task(&query)));
        if is_reservation {
            self.reads.push(RowRead::new(query, change.values.clone(), u64::MAX, true));
        }
    }

    /// The columns of a row that a writer has read as values.
    pub fn returned(&self, change: &RowChange) -> u64 {
        self.of_row(change).fold(0, |all, read| all | read.query.returned)
    }

    fn of_row<'r>(&'r self, change: &'r RowChange) -> impl Iterator<Item = &'r RowRead> {
        let is_own = |read: &&RowRead| read.is_of_task(&change.write.query);
        self.reads.iter().filter(is_own).filter(|read| read.key() == Some(change.id))
    }

    /// The change that a write replaces, although its task knows only an older value.
    pub fn overwritten(&self, change: &RowChange, old: &[i64]) -> Option<Overwritten> {
        let RowWrite { query, assigned, relative, computed, .. } = &*change.write;
        // A statement with a condition on the row finds out whether its reservation still stands.
        self.of_row(change).filter(|read| !read.is_reservation || query.tested <= 1).find_map(
            |read| {
                (1..old.len().min(64)).find_map(|column| {
                    let bit = 1 << column;
                    let is_computed = computed & read.query.returned & bit != 0;
                    let new = change.values.as_ref().map(|row| row[column]);
                    let is_blind = query.tested & bit == 0 && new != Some(old[column]);
                    let replaces = assigned & !relative & read.columns & bit != 0;
                    let is_outdated = read.row.as_ref()?[column] != old[column];
                    let last = read.outdated.iter().rfind(|other| other.columns & bit != 0)?;
                    (replaces && is_outdated && (is_computed || is_blind))
                        .then_some(Overwritten { event: last.event, is_computed })
                })
            },
        )
    }

    /// Applies a committed change of these columns to every read.
    pub fn change(&mut self, change: &RowChange, columns: u64, made: EventId, committed: EventId) {
        self.reads.iter_mut().for_each(|read| read.apply(change, columns, made));
        if let Some(commits) = &mut self.commits {
            commits.push(Commit { change: change.clone(), columns, made, committed });
        }
    }

    /// Sections that each missed a change of the next one, beginning with `start`, and the change
    /// that `start` missed. No serial order explains them.
    pub fn cycle(&mut self, start: Section) -> Option<(Vec<Section>, EventId)> {
        let mut paths = vec![(vec![start], None)];
        let mut seen = Vec::new();
        while let Some((path, first)) = paths.pop() {
            let reads = self
                .reads
                .iter()
                .filter(|read| !read.is_reservation && Some(&read.query.section) == path.last());
            for next in reads
                .flat_map(|read| &read.outdated)
                .filter(|next| next.columns != 0 && !next.is_settled)
            {
                let missed = first.unwrap_or(next.event);
                if next.by == start {
                    // Each further write of the section would find the same cycle.
                    let own = self.reads.iter_mut().filter(|read| read.query.section == start);
                    own.flat_map(|read| &mut read.outdated)
                        .for_each(|other| other.is_settled |= other.event == missed);
                    return Some((path, missed));
                }
                if !seen.contains(&next.by) {
                    seen.push(next.by);
                    paths.push(([&path[..], &[next.by]].concat(), Some(missed)));
                }
            }
        }
        None
    }

    /// Drops the knowledge of a restarted client.
    pub fn forget(&mut self, client: ProcId) {
        self.reads.retain(|read| read.query.section.client != client);
    }
}
