//! Follows the tables that programs have declared to be locks. Their rows are no data, so nothing
//! that happens to them is harm.

use super::{Heard, Judge};
use crate::judge::ids::{LockId, RowId, Targets};
use crate::judge::report::{Report, RowChange};
use crate::judge::table_state::Applied;

impl Judge {
    pub(super) fn is_lock_table(&self, table: u16) -> bool {
        self.setup.lock_tables.contains_key(&table)
    }

    /// Whether no lock service grants this lock, for example because it is a table.
    pub(super) fn is_unserved(&self, lock: LockId) -> bool {
        self.setup.unserved_locks.contains(&lock)
    }

    /// The tables that have behaved like a lock so far, although no `locked` line names them.
    pub(crate) fn maybe_locks(&self) -> Vec<u16> {
        self.tables.maybe_locks.iter().copied().collect()
    }

    /// Whether a report is about a statement on such a table, and leaves its rows as they are.
    pub(super) fn only_asks_lock(&self, report: &Report) -> bool {
        match report {
            Report::Sends(attempt) => {
                let mut tables = self.setup.lock_tables.keys();
                tables.any(|table| attempt.target == Targets::table(*table))
            }
            Report::Finds(query, _) => self.is_lock_table(query.table),
            Report::Declines(write) | Report::Collides(write, _) => {
                self.is_lock_table(write.query.table)
            }
            _ => false,
        }
    }

    /// Applies a committed change, because a condition may name the table and a failover may undo it.
    pub(super) fn change_lock_row(&mut self, heard: Heard, change: &RowChange) {
        let id = RowId { table: change.write.query.table, id: change.id };
        let old = self.data.put(id, change.values.clone());
        self.journal.push((heard.node, change.write.attempt.section, Applied::Row(id, old)));
    }
}
