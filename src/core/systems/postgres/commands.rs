//! Turns a client's command into a statement, and the engine's answer into testimony and a reply.

use std::rc::Rc;

use super::engine::{
    Answer, Function, Progress, Query, Scope, SessionId, SqlState, Statement, TableId,
    TransactionStatus,
};
use super::events::{self, report};
use super::protocol::{Command, Patience, Reply, Response};
use super::rows::call;
use super::state::{Alarm, Connection, Holder, Received, Server};
use crate::judge::{OwnEvent, Report, Testimony, TruthEnd, WaitFor};
use crate::sim::{ClockKind, Cx};
use crate::systems::Locks;

impl Server {
    /// The statement for a connection's first command.
    pub(super) fn statement(&self, cx: &mut Cx<'_, Locks>, index: usize) -> Statement {
        Statement::Query(Rc::new(match &self.connections[index].inbox[0].command {
            Command::Begin(level) => return Statement::Begin(level.unwrap_or(self.isolation())),
            Command::Commit => return Statement::Commit,
            Command::Rollback => return Statement::Rollback,
            Command::Ping => Query::Values(Vec::new()),
            Command::Lock(hold, patience) => self.lock_query(*hold, *patience),
            Command::Unlock(lock, mode) => self.unlock_query(*lock, *mode),
            Command::UnlockAll => Query::Values(vec![vec![call(Function::UnlockAll)]]),
            Command::Cell(request) => self.cell_query(index, request),
            Command::LockRow(cell) => self.lock_row_query(*cell),
            Command::Rows(call) => {
                let table = TableId(call.statement.table);
                cx.charge_scan(call.statement.cost(self.db.versions(table) as u64));
                if call.scans() {
                    cx.charge_file_scan(call.statement.cost(self.db.row_count(table) as u64));
                }
                call.statement.query(self.time_of(cx, index, call), &call.locals)
            }
        }))
    }

    /// Executes it. A second `BEGIN` changes the level of the open transaction, if it names one.
    pub(super) fn execute(
        &mut self,
        (index, session): (usize, SessionId),
        statement: &Statement,
    ) -> Progress {
        let command = &self.connections[index].inbox[0].command;
        if let Command::Begin(Some(level)) = *command
            && let Err(error) = self.db.set_isolation(session, level)
        {
            return self.db.fail(session, error);
        }
        let id = if let Command::Rows(call) = command { call.only_id() } else { None };
        self.db.execute_by_id(session, statement, id)
    }

    /// Acts on the progress of a session's statement.
    pub(super) fn advance(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        session: SessionId,
        progress: Progress,
    ) {
        let Some(index) = self.user_of(session) else { return };
        let result = match progress {
            Progress::Waiting => return self.wait(cx, index, session),
            Progress::Done(answer) => Ok(answer),
            Progress::Failed(error) => Err(error),
        };
        let received = self.connections[index].inbox.remove(0);
        let Connection { id, client, waits, .. } = self.connections[index];
        if waits && result.is_ok() && !matches!(received.command, Command::Lock(..)) {
            let meaning = Report::Proceeds(id).sealed();
            report(cx, client, OwnEvent { report: meaning, ..events::PROCEED.event() });
        }
        let undone = result.as_ref().map_or(true, |answer| answer.rolled_back);
        let reply = match result {
            Ok(answer) => self.succeeded(cx, (index, session), &received, answer),
            Err(error) => self.failed(cx, index, &received, error),
        };
        let status = self.db.status(session).unwrap_or_default();
        let stays_open = status == TransactionStatus::InTransaction;
        if !stays_open {
            self.connections[index].snapshot = None;
            match undone {
                true => self.roll_back(cx, index),
                false => self.commit(cx, index),
            }
            let ends = |h: &Holder| h.session == session && h.hold.scope == Scope::Transaction;
            self.end_holds(cx, &ends, TruthEnd::TransactionEnded);
        }
        let connection = &mut self.connections[index];
        (connection.waits, connection.in_transaction) = (false, stays_open);
        cx.send(connection.id, Response(reply, status).body(received.number), None);
        self.rest(cx, index, session);
    }

    fn wait(&mut self, cx: &mut Cx<'_, Locks>, index: usize, session: SessionId) {
        self.cancel_session_timers(cx, session);
        self.connections[index].waits = true;
        let Connection { id, client, .. } = self.connections[index];
        if let Command::Lock(hold, patience) = self.connections[index].inbox[0].command {
            let why = self.obstacle(cx, (client, session), hold.lock);
            cx.note(Testimony::Queue(hold.lock, client, why));
            if let Patience::Wait(Some(limit)) = patience {
                self.set_timer(cx, Alarm::LockTimeout(session), limit);
            }
        } else {
            let other = self.db.blockers(session).first().and_then(|other| self.client_of(*other));
            let meaning = Report::Waits(WaitFor::Row, id, client, Vec::from_iter(other)).sealed();
            report(cx, client, OwnEvent { other, report: meaning, ..events::ROW_WAIT.event() });
        }
        let delay = self.settings.duration("postgres.deadlock_timeout");
        self.set_timer(cx, Alarm::Deadlock(session), delay);
    }

    fn succeeded(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        (index, session): (usize, SessionId),
        received: &Received,
        Answer { rows, rolled_back, .. }: Answer,
    ) -> Reply {
        let (client, waited) = (self.connections[index].client, self.connections[index].waits);
        match &received.command {
            Command::Commit if rolled_back => Reply::RolledBack,
            Command::Begin(_) if !self.connections[index].in_transaction => {
                self.connections[index].began = cx.clock(ClockKind::Wall).0 / 1_000;
                Reply::Done
            }
            Command::Begin(_) | Command::Commit | Command::Rollback | Command::Ping => Reply::Done,
            Command::UnlockAll => {
                let ends = |h: &Holder| h.session == session && h.hold.scope == Scope::Session;
                self.end_holds(cx, &ends, TruthEnd::Released);
                Reply::Done
            }
            Command::Lock(hold, _) => {
                self.locked(cx, (client, session), *hold, &rows[0][0], waited)
            }
            Command::Unlock(lock, mode) => {
                self.unlocked(cx, (client, session), (*lock, *mode), &rows[0][0])
            }
            Command::Cell(request) => {
                self.cell_done(cx, index, request, received.msg, rows.first())
            }
            Command::LockRow(cell) => {
                let text = self.cell_name(*cell);
                report(cx, client, OwnEvent { text, ..events::LOCK_ROW.event() });
                Reply::Done
            }
            Command::Rows(call) => self.rows_done(cx, index, (call, received), &rows),
        }
    }

    fn failed(
        &self,
        cx: &mut Cx<'_, Locks>,
        index: usize,
        received: &Received,
        error: SqlState,
    ) -> Reply {
        let client = self.connections[index].client;
        let fails = Report::Fails(client);
        let (event, meaning) = match (error, &received.command) {
            (SqlState::UNIQUE_VIOLATION, Command::Rows(call)) => {
                let now = self.time_of(cx, index, call);
                let write = call.write(now, received.msg, None).map(Rc::new);
                let meaning =
                    write.map_or(fails, |write| Report::Collides(write, call.inserted(now)));
                (OwnEvent { text: self.table_name(call), ..events::CONFLICT.event() }, meaning)
            }
            (SqlState::DEADLOCK_DETECTED, _) => {
                (events::DEADLOCK.event(), Report::Sacrifices(client))
            }
            (SqlState::LOCK_NOT_AVAILABLE, _) => (events::LOCK_TIMEOUT.event(), fails),
            (SqlState::SERIALIZATION_FAILURE, _) => (events::SERIALIZATION_FAILURE.event(), fails),
            (SqlState::OUT_OF_RANGE, _) => {
                (events::OUT_OF_RANGE.event(), Report::Overflows(client))
            }
            (SqlState::ACTIVE_TRANSACTION, _) => (events::LATE_LEVEL.event(), fails),
            // A program's statements can raise only one other error.
            _ => {
                report(cx, client, events::ABORTED.event());
                received.void(cx, client);
                return Reply::Error(error);
            }
        };
        report(cx, client, OwnEvent { report: meaning.sealed(), ..event });
        if error != SqlState::UNIQUE_VIOLATION {
            received.void(cx, client);
        }
        Reply::Error(error)
    }

    fn commit(&mut self, cx: &mut Cx<'_, Locks>, index: usize) {
        let Connection { id, client, in_transaction, .. } = self.connections[index];
        if in_transaction {
            let meaning = Report::Commits(id, client).sealed();
            report(cx, client, OwnEvent { report: meaning, ..events::COMMIT.event() });
        }
        let connection = &mut self.connections[index];
        let writes =
            connection.uncommitted.len() + std::mem::take(&mut connection.row_writes).len();
        self.accept_uncommitted(cx, index);
        self.count_commit(cx, writes);
    }

    pub(super) fn roll_back(&mut self, cx: &mut Cx<'_, Locks>, index: usize) {
        let connection = &mut self.connections[index];
        if connection.in_transaction {
            let meaning = Report::RollsBack(connection.id, connection.client).sealed();
            report(cx, connection.client, OwnEvent { report: meaning, ..events::ROLLBACK.event() });
            connection.row_writes.clear();
        }
        connection.void_uncommitted(cx);
    }
}
