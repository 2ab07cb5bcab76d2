//! The server's facts for display: locks, data and sessions.

use super::engine::{LockTag, Row, RowState, SessionId, TableId, TransactionStatus};
use super::protocol::Command;
use super::rows::int;
use super::state::{Connection, Role, Server, VALUE};
use crate::judge::{CellId, LockId};
use crate::sim::ProcId;
use crate::systems::stored::TableSpec;
use crate::systems::{Fact, Piece, TableRow};

/// A table shows only its newest rows.
pub(super) const SHOWN_ROWS: usize = 8;

impl Server {
    pub(super) fn shown_facts(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        if self.serves() {
            self.lock_facts(&mut facts);
        } else {
            let role = if self.role == Role::Standby { "standby" } else { "former primary" };
            facts
                .push(Fact::Row { key: vec![Piece::Word("role")], value: vec![Piece::Word(role)] });
        }
        for (cell, row) in (0..).map(CellId).zip(self.db.committed_rows(self.cell_table())) {
            facts.push(Fact::Cell { cell, value: int(&row[VALUE]) });
            let locker = self.locker(self.cell_table(), usize::from(cell.0));
            facts.extend(locker.map(|client| Fact::CellLock { cell, client }));
        }
        self.table_facts(&mut facts);
        for connection in &self.connections {
            self.connection_facts(connection, &mut facts);
            self.snapshot_facts(connection, &mut facts);
        }
        for session in &self.pooled {
            facts.push(session_row(*session, vec![Piece::Word("unused, in the pool")]));
        }
        facts
    }

    fn lock_facts(&self, facts: &mut Vec<Fact>) {
        for lock in (0..self.settings.locks().len() as u16).map(LockId) {
            let before = facts.len();
            for (index, holder) in self.holders.iter().enumerate() {
                let repeats = self.holders[..index].iter().any(|h| h.grant == holder.grant);
                if holder.hold.lock == lock && !repeats {
                    facts.push(Fact::holder(lock, holder.client, holder.token));
                }
            }
            if facts.len() == before {
                facts.push(Fact::free(lock));
            }
            let waiters = self.db.awaited_locks().iter().filter_map(|request| {
                let Connection { client, inbox, .. } =
                    &self.connections[self.user_of(request.session)?];
                let Command::Lock(hold, _) = inbox.first()?.command else { return None };
                (hold.lock == lock).then_some(*client)
            });
            let waiting: Vec<ProcId> = waiters.collect();
            if !waiting.is_empty() {
                facts.push(Fact::Queue { lock, waiting });
            }
        }
    }

    /// The client that has locked a row. Programs take only exclusive row locks.
    pub(super) fn locker(&self, table: TableId, slot: usize) -> Option<ProcId> {
        let held =
            self.db.held_locks().iter().find(|held| held.tag == LockTag::Row(table, slot))?;
        self.client_of(held.session)
    }

    fn table_row(&self, table: TableId, state: &RowState<'_>) -> Option<TableRow> {
        let row = state.uncommitted.map(|(_, row)| row).or(state.committed)?;
        Some(TableRow {
            values: row.iter().map(int).collect(),
            uncommitted: state.uncommitted.and_then(|(session, _)| self.client_of(session)),
            locked_by: self.locker(table, state.slot),
        })
    }

    fn table_facts(&self, facts: &mut Vec<Fact>) {
        for (id, table) in (0..).map(TableId).zip(&self.settings.stored().tables) {
            let earlier = self.db.row_states(id).count().saturating_sub(SHOWN_ROWS);
            let shown = || self.db.row_states(id).skip(earlier);
            facts.push(Fact::Table {
                name: table.name.clone(),
                columns: table.columns.iter().map(|column| column.as_str().into()).collect(),
                rows: shown().filter_map(|state| self.table_row(id, &state)).collect(),
                earlier,
            });
            // Other transactions still read the values that an uncommitted update replaces.
            let replaced = shown().filter_map(|state| state.uncommitted.and(state.committed));
            facts.extend(replaced.map(|row| row_fact(table, row, Vec::new())));
        }
    }

    /// Shows a snapshot where it differs from the newest data, and all its cells during a wait.
    fn snapshot_facts(&self, connection: &Connection, facts: &mut Vec<Fact>) {
        let Connection { snapshot: Some(snapshot), client, waits, .. } = connection else { return };
        let is_old = |table, row: &Row| self.db.committed_rows(table).all(|now| now != row);
        for (id, table) in (0..).map(TableId).zip(&self.settings.stored().tables) {
            let old = snapshot.tables[id.0].iter().filter(|row| is_old(id, row)).take(SHOWN_ROWS);
            let whose = || vec![Piece::Client(*client), Piece::Word("still sees")];
            facts.extend(old.map(|row| row_fact(table, row, whose())));
        }
        for (cell, row) in (0..).map(CellId).zip(&snapshot.tables[self.cell_table().0]) {
            if *waits || is_old(self.cell_table(), row) {
                facts.push(Fact::Snapshot { cell, value: int(&row[VALUE]), client: *client });
            }
        }
    }

    fn connection_facts(&self, connection: &Connection, facts: &mut Vec<Fact>) {
        let Some(session) = connection.session else { return };
        let state = match self.db.status(session).unwrap_or_default() {
            _ if connection.waits => "waits for a lock",
            TransactionStatus::Idle => "is idle",
            TransactionStatus::InTransaction => "is in a transaction",
            TransactionStatus::Failed => "is in a failed transaction",
        };
        facts
            .push(session_row(session, vec![Piece::Client(connection.client), Piece::Word(state)]));
        for own in &connection.uncommitted {
            let (cell, value) = (own.op.cell, own.write.value);
            facts.push(Fact::Uncommitted { cell, value, client: connection.client });
        }
    }
}

fn row_fact(table: &TableSpec, row: &Row, mut key: Vec<Piece>) -> Fact {
    let mut value = Vec::new();
    for (column, content) in table.columns.iter().zip(row) {
        value.push(Piece::Name(column.as_str().into()));
        value.push(Piece::Number(int(content)));
        value.push(Piece::Word("·"));
    }
    value.pop();
    key.extend([Piece::Name(table.name.clone()), Piece::Word("row")]);
    Fact::Row { key, value }
}

fn session_row(session: SessionId, value: Vec<Piece>) -> Fact {
    Fact::Row { key: vec![Piece::Word("session"), Piece::Number(session.0.into())], value }
}
