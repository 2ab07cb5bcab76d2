//! What the cluster draws inside the server: sessions with their advisory locks, and who waits for which row.

use super::engine::{
    AdvisoryKey, Isolation, LockTag, Row, Scope, SessionId, TableId, TransactionStatus,
};
use super::facts::SHOWN_ROWS;
use super::protocol::Command;
use super::rows::int;
use super::settings::advisory_key;
use super::state::{Alarm, Role, Server};
use crate::judge::row_history::committed_changes;
use crate::judge::{LockId, Testimony};
use crate::sim::insides::{Insides, LockWait, RowNote, Session, SessionLock, Timer};
use crate::sim::{Clocks, Event, Micros, sort_by_key};
use crate::systems::Settings;

impl Server {
    pub(super) fn shown_insides(&self, now: Micros, clocks: &Clocks) -> Insides {
        let used = self.connections.iter().filter_map(|connection| connection.session);
        let mut sessions = Vec::from_iter(used.chain(self.pooled.iter().copied()));
        sort_by_key(&mut sessions, |id| id.0);
        let waiting = self.connections.iter().filter(|connection| connection.waits);
        let waits = waiting.filter_map(|connection| {
            let Command::Lock(hold, _) = connection.inbox.first()?.command else { return None };
            Some(LockWait { lock: hold.lock.0, client: connection.client, is_watch: false })
        });
        Insides {
            summary: self.serves().then(|| self.summary(&sessions)),
            sessions: sessions.iter().map(|id| self.shown_session(*id, now, clocks)).collect(),
            has_pool: self.has_pool(),
            waits: waits.collect(),
            rows: (0..=self.cell_table().0)
                .flat_map(|table| self.row_notes(TableId(table)))
                .collect(),
            primary: self.peer.filter(|_| self.role == Role::Standby),
            timers: Vec::new(),
        }
    }

    /// The words beside the server's name: its role, its pool's mode, or else its isolation level.
    /// A `BEGIN` can name a level of its own, so the open transactions come before the setting.
    fn summary(&self, sessions: &[SessionId]) -> String {
        if self.peer.is_some() {
            return "primary".into();
        }
        if self.has_pool() {
            return format!("pool in {} mode", self.settings.choice("pool.mode"));
        }
        let is_open =
            |id: &&SessionId| self.db.status(**id) == Some(TransactionStatus::InTransaction);
        let mut levels = sessions.iter().filter(is_open).map(|id| self.db.keeps_snapshot(*id));
        let keeps_snapshot = levels.next().unwrap_or(self.isolation() == Isolation::RepeatableRead);
        if levels.any(|other| other != keeps_snapshot) {
            return "mixed isolation levels".into();
        }
        if keeps_snapshot { "repeatable read" } else { "read committed" }.into()
    }

    /// A label for a lock's advisory key, such as `key 42`. Empty for the default key, which is
    /// only the lock's index plus 1.
    fn chosen_key(&self, lock: LockId) -> String {
        match advisory_key(&self.settings, lock) {
            AdvisoryKey::Single(key) if key == i64::from(lock.0) + 1 => String::new(),
            AdvisoryKey::Single(key) => format!("key {key}"),
            AdvisoryKey::Pair(class, key) => format!("key ({class}, {key})"),
        }
    }

    fn shown_session(&self, id: SessionId, now: Micros, clocks: &Clocks) -> Session {
        let user = self.user_of(id).map(|index| &self.connections[index]);
        let state = match self.db.status(id).unwrap_or_default() {
            _ if user.is_some_and(|user| user.waits) => "waits for a lock",
            TransactionStatus::Idle => "idle",
            TransactionStatus::InTransaction => "in a transaction",
            TransactionStatus::Failed => "transaction failed",
        };
        let timeout =
            self.timers.iter().find(|timer| matches!(timer.alarm, Alarm::Idle(of) if of == id));
        let locks =
            self.holders.iter().filter(|holder| holder.session == id).map(|holder| SessionLock {
                lock: holder.hold.lock.0,
                client: holder.client,
                noun: "advisory lock",
                name: String::new(),
                detail: self.chosen_key(holder.hold.lock),
                tie: match holder.hold.scope {
                    Scope::Session => "held by the session",
                    Scope::Transaction => "ends with the transaction",
                },
            });
        Session {
            id: if self.has_pool() { id.0.to_string() } else { String::new() },
            client: user.map(|user| user.client),
            state,
            timer: timeout.map(|timer| Timer {
                until: clocks.mono.when(now, timer.deadline),
                span: timer.span,
            }),
            locks: locks.collect(),
        }
    }

    /// The values, the lock's holder and the waiters of each row that the cluster shows of a table.
    fn row_notes(&self, table: TableId) -> Vec<RowNote> {
        let is_of_cells = table == self.cell_table();
        let earlier = if is_of_cells {
            0
        } else {
            self.db.row_states(table).count().saturating_sub(SHOWN_ROWS)
        };
        let values = |row: &Row| Vec::from_iter(row.iter().map(int));
        let notes = self.db.row_states(table).skip(earlier).filter_map(|state| {
            let changed = state.uncommitted.map(|(_, row)| row);
            let requests = self.db.awaited_locks().iter();
            let waiting = requests.filter(|request| request.tag == LockTag::Row(table, state.slot));
            Some(RowNote {
                table: (!is_of_cells).then_some(table.0),
                id: int(&changed.or(state.committed)?[0]),
                settled: state.committed.filter(|_| changed.is_none()).map(values),
                before: changed.and(state.committed).map(values),
                writer: None,
                locked_by: self.locker(table, state.slot),
                waiting: waiting.filter_map(|request| self.client_of(request.session)).collect(),
            })
        });
        notes.collect()
    }
}

/// Adds to each committed row who has written it, and which values it had before.
pub(super) fn add_row_history(
    settings: &Settings,
    past: &[Event<Testimony>],
    notes: &mut [RowNote],
) {
    let changes = committed_changes(past);
    for note in notes.iter_mut().filter(|note| note.settled.is_some()) {
        let (Some(table), id) = (note.table, note.id) else { continue };
        let mut versions =
            changes.iter().rev().filter(|change| (change.table, change.id) == (table, id));
        // A standby may lack the newest change.
        let Some(newest) = versions.find(|change| change.values == note.settled.as_deref()) else {
            continue;
        };
        note.writer = newest.client;
        note.before = match versions.next() {
            Some(older) => older.values.map(Vec::from),
            None => settings.stored().tables[table].rows.iter().find(|row| row[0] == id).cloned(),
        };
    }
}
