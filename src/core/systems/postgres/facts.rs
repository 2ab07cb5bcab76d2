//! The server's facts for display: locks, committed data and sessions.

use super::engine::{SessionId, TableId, TransactionStatus};
use super::protocol::Command;
use super::rows::int;
use super::state::{Connection, Role, Server, VALUE};
use crate::judge::{CellId, LockId};
use crate::sim::ProcId;
use crate::systems::{Fact, Piece};

/// The inspector shows only the newest rows of a table.
const SHOWN_ROWS: usize = 8;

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
        }
        self.table_facts(&mut facts);
        for connection in &self.connections {
            self.connection_facts(connection, &mut facts);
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

    fn table_facts(&self, facts: &mut Vec<Fact>) {
        for (index, table) in self.settings.stored().tables.iter().enumerate() {
            let (name, rows) =
                (Piece::Name(table.name.clone()), || self.db.committed_rows(TableId(index)));
            let count = rows().count();
            let unit = Piece::Word(if count == 1 { "row" } else { "rows" });
            facts.push(Fact::Row {
                key: vec![name.clone()],
                value: vec![Piece::Number(count as i64), unit],
            });
            for row in rows().skip(count.saturating_sub(SHOWN_ROWS)) {
                let mut value = Vec::new();
                for (column, content) in table.columns.iter().zip(row) {
                    value.push(Piece::Name(column.as_str().into()));
                    value.push(Piece::Number(int(content)));
                    value.push(Piece::Word("·"));
                }
                value.pop();
                facts.push(Fact::Row { key: vec![name.clone(), Piece::Word("row")], value });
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
            let key = vec![Piece::Word("uncommitted"), Piece::Cell(own.op.cell)];
            facts.push(Fact::Row { key, value: vec![Piece::Number(own.write.value)] });
        }
    }
}

fn session_row(session: SessionId, value: Vec<Piece>) -> Fact {
    Fact::Row { key: vec![Piece::Word("session"), Piece::Number(session.0.into())], value }
}
