//! The life of a session: the pool that lends it, its timeouts, and its end.

use super::engine::{SessionId, TransactionStatus};
use super::events::{
    ASSIGN, DISCONNECT, IDLE_TIMEOUT, KEEPALIVE, POOL_CLOSE, POOL_WAIT, TERMINATE, report,
};
use super::protocol::{Reply, Response};
use super::state::{Alarm, Connection, Received, Server};
use crate::judge::{OwnEvent, Report, Testimony, TruthEnd, WaitFor};
use crate::sim::{ConnId, Cx, Micros, ProcId};
use crate::systems::Locks;

/// The keepalive time has this many equal intervals, with a probe between each two.
const KEEPALIVE_INTERVALS: u8 = 4;

/// Shorter intervals would fill a run with timers that leave no event.
const SHORTEST_INTERVAL: Micros = Micros::from_millis(100);

impl Server {
    pub(super) fn enqueue(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        client: ProcId,
        id: ConnId,
        received: Received,
    ) {
        let index = self.connections.iter().position(|c| c.id == id).unwrap_or_else(|| {
            self.connections.push(Connection {
                id,
                client,
                session: None,
                inbox: Vec::new(),
                waits: false,
                in_transaction: false,
                began: 0,
                snapshot: None,
                uncommitted: Vec::new(),
                row_writes: Vec::new(),
            });
            self.connections.len() - 1
        });
        self.connections[index].inbox.push(received);
        if self.connections[index].session.is_none() && self.pool_is_full() {
            let users = self.connections.iter().filter(|c| c.session.is_some()).map(|c| c.client);
            let meaning = Report::Waits(WaitFor::Pool, id, client, users.collect()).sealed();
            report(cx, client, OwnEvent { report: meaning, ..POOL_WAIT.event() });
        }
        self.cancel_probe(cx, id);
        let keepalive = self.settings.duration("postgres.keepalive");
        if keepalive > Micros::ZERO {
            let interval = Micros(keepalive.0 / u64::from(KEEPALIVE_INTERVALS));
            self.set_timer(cx, Alarm::Probe(id, 0), interval.max(SHORTEST_INTERVAL));
        }
    }

    pub(super) fn has_pool(&self) -> bool {
        self.settings.choice("pool.mode") != "none"
    }

    fn pool_is_full(&self) -> bool {
        let lent = self.connections.iter().filter(|c| c.session.is_some()).count();
        self.has_pool() && (1..=lent as u64).contains(&self.settings.count("pool.size"))
    }

    /// Starts the oldest command that has a session or can get one. Returns false if there is none.
    pub(super) fn start_next(&mut self, cx: &mut Cx<'_, Locks>) -> bool {
        let full = self.pool_is_full();
        let all = self.connections.iter().enumerate();
        let ready = all.filter(|(_, c)| !c.waits && (c.session.is_some() || !full));
        let oldest = ready.filter_map(|(index, c)| Some((c.inbox.first()?.msg, index))).min();
        let Some((_, index)) = oldest else { return false };
        let session = self.connections[index].session.unwrap_or_else(|| self.assign(cx, index));
        self.cancel_session_timers(cx, session);
        let statement = self.statement(cx, index);
        self.note_snapshot(cx, (index, session), &statement);
        let progress = self.execute((index, session), &statement);
        self.advance(cx, session, progress);
        true
    }

    fn assign(&mut self, cx: &mut Cx<'_, Locks>, index: usize) -> SessionId {
        let session = self.pooled.pop().unwrap_or_else(|| self.db.connect());
        self.connections[index].session = Some(session);
        if self.has_pool() {
            let meaning = Report::Proceeds(self.connections[index].id).sealed();
            let event =
                OwnEvent { value: Some(session.0.into()), report: meaning, ..ASSIGN.event() };
            report(cx, self.connections[index].client, event);
        }
        session
    }

    /// A session has answered. Returns it to the pool if that is due, and starts its idle timeout.
    pub(super) fn rest(&mut self, cx: &mut Cx<'_, Locks>, index: usize, session: SessionId) {
        let limit = if self.db.status(session) != Some(TransactionStatus::Idle) {
            "postgres.idle_in_transaction"
        } else if self.settings.choice("pool.mode") == "transaction" {
            self.connections[index].session = None;
            self.pooled.push(session);
            "pool.idle_timeout"
        } else {
            "postgres.idle_timeout"
        };
        self.cancel_session_timers(cx, session);
        let span = self.settings.duration(limit);
        if span > Micros::ZERO {
            self.set_timer(cx, Alarm::Idle(session), span);
        }
    }

    pub(super) fn time_out(&mut self, cx: &mut Cx<'_, Locks>, session: SessionId, span: Micros) {
        let client = self.client_of(session);
        let spec = if client.is_some() { &IDLE_TIMEOUT } else { &POOL_CLOSE };
        let (value, span) = (Some(session.0.into()), Some(span));
        cx.note(Testimony::Own(OwnEvent { client, value, span, ..spec.event() }));
        self.end_session(cx, session);
    }

    pub(super) fn probe(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        id: ConnId,
        missed: u8,
        interval: Micros,
    ) {
        if missed + 1 < KEEPALIVE_INTERVALS {
            let missed = if cx.peer_answers(id) { 0 } else { missed + 1 };
            self.set_timer(cx, Alarm::Probe(id, missed), interval);
        } else if let Some(connection) = self.connections.iter().find(|c| c.id == id) {
            let span = Some(Micros(interval.0 * u64::from(KEEPALIVE_INTERVALS)));
            report(cx, connection.client, OwnEvent { span, ..KEEPALIVE.event() });
            self.closed.push(id);
        }
    }

    fn cancel_probe(&mut self, cx: &mut Cx<'_, Locks>, id: ConnId) {
        self.cancel_timers(cx, &|alarm| matches!(alarm, Alarm::Probe(of, _) if of == id));
    }

    /// Drops one closed connection, and returns false if there is none. A backend notices the close
    /// only when it reads again, so a dead waiter stays in its queue.
    pub(super) fn drop_next_closed(&mut self, cx: &mut Cx<'_, Locks>) -> bool {
        let noticed = |c: &Connection| !c.waits && self.closed.contains(&c.id);
        let Some(index) = self.connections.iter().position(noticed) else { return false };
        match self.connections[index] {
            Connection { client, session: Some(session), .. } => {
                report(cx, client, DISCONNECT.event());
                self.end_session(cx, session);
            }
            _ => self.drop_connection(cx, index),
        }
        true
    }

    /// A session that a client uses, or on which it has left a lock.
    pub(super) fn session_of(&self, client: ProcId) -> Option<SessionId> {
        let used = self.connections.iter().filter(|c| c.client == client).find_map(|c| c.session);
        used.or_else(|| self.holders.iter().find(|h| h.client == client).map(|h| h.session))
    }

    pub(super) fn terminate(&mut self, cx: &mut Cx<'_, Locks>, client: ProcId) {
        while let Some(session) = self.session_of(client) {
            report(cx, client, TERMINATE.event());
            self.end_session(cx, session);
        }
    }

    fn end_session(&mut self, cx: &mut Cx<'_, Locks>, session: SessionId) {
        self.db.disconnect(session);
        self.pooled.retain(|other| *other != session);
        self.cancel_session_timers(cx, session);
        if let Some(index) = self.user_of(session) {
            self.roll_back(cx, index);
            self.drop_connection(cx, index);
        }
        self.end_holds(cx, &|holder| holder.session == session, TruthEnd::SessionEnded);
    }

    /// Only a client that waits for a reply notices the close at once.
    pub(super) fn drop_connection(&mut self, cx: &mut Cx<'_, Locks>, index: usize) {
        let mut connection = self.connections.remove(index);
        self.cancel_probe(cx, connection.id);
        connection.void_all_writes(cx);
        if self.closed.contains(&connection.id) {
            return;
        }
        self.closed.push(connection.id);
        if let Some(received) = connection.inbox.first() {
            let response = Response(Reply::Closed, TransactionStatus::Idle);
            cx.send(connection.id, response.body(received.number), None);
        }
    }

    /// Loses all sessions and sends nothing.
    pub(super) fn forget_sessions(&mut self, cx: &mut Cx<'_, Locks>) {
        for mut connection in std::mem::take(&mut self.connections) {
            connection.void_all_writes(cx);
        }
        self.end_holds(cx, &|_| true, TruthEnd::Forgotten);
        self.cancel_timers(cx, &|_| true);
        self.pooled.clear();
        self.db.crash();
    }
}
