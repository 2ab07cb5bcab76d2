//! A server that speaks SQL: adds connections, timeouts and signals to the database engine.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::{
    Answer, Database, Progress, SessionId, SqlState, TransactionStatus, TryRule, Value,
};
use sqlparser::ast;

use super::backend::{Backend, Timer};
use super::reply::{Message, Notification, Outcome, Reply};
use super::session_state::Timeouts;
use super::sql::{Catalog, Column, Effect, Rejection, Type};

const IDLE_IN_TRANSACTION_TIMEOUT: SqlState = SqlState("25P03");
const QUERY_CANCELED: SqlState = SqlState("57014");
const ADMIN_SHUTDOWN: SqlState = SqlState("57P01");
const CRASH_SHUTDOWN: SqlState = SqlState("57P02");
const IDLE_SESSION_TIMEOUT: SqlState = SqlState("57P05");

/// One server. Its caller advances the clock and collects the messages.
#[derive(Clone, Default)]
pub struct Server {
    pub database: Database,
    pub catalog: Catalog,
    pub defaults: Timeouts,
    pub backends: Vec<Backend>,
    pub clock: Rc<Cell<Micros>>,
    /// For each client whose session the server has ended, the reply to its next statement.
    ended: BTreeMap<String, Reply>,
    outgoing: Vec<(String, Message)>,
}

impl Server {
    pub fn new(defaults: Timeouts, try_rule: TryRule) -> Server {
        Server { defaults, database: Database::with_try_rule(try_rule), ..Server::default() }
    }

    /// Runs a client's statement. The client's first statement opens its connection.
    pub fn submit(&mut self, client: &str, sql: &ast::Statement) {
        if self.ended.contains_key(client) {
            return self.report_end(client);
        }
        let index = self.serving(client).unwrap_or_else(|| {
            self.backends.push(Backend::new(self.database.connect(), client, self.defaults));
            self.backends.len() - 1
        });
        let (now, status) = (self.clock.get(), self.status(index));
        let backend = &mut self.backends[index];
        if backend.is_busy {
            let outcome = Outcome::NotModelled("a statement in a session that is waiting".into());
            let reply = Reply { outcome, warnings: Vec::new(), status: Some(status) };
            return self.outgoing.push((client.into(), Message::Reply(reply)));
        }
        if status == TransactionStatus::Idle {
            backend.transaction_start = now;
        }
        backend.is_busy = true;
        backend.timers.clear();
        backend.start(Timer::StatementTimeout, now, |timeouts| timeouts.statement);
        match self.execute(index, sql) {
            Ok(()) => {}
            Err(Rejection::Error(error)) => self.fail(index, error),
            Err(Rejection::NotModelled(what)) => {
                self.reply(index, Outcome::NotModelled(what), Vec::new())
            }
        }
        self.wake();
    }

    /// A client closes its connection or dies.
    pub fn close(&mut self, client: &str) {
        self.ended.remove(client);
        if let Some(index) = self.serving(client) {
            self.backends[index].is_connected = false;
            if !self.backends[index].is_busy {
                self.end(index, Outcome::Disconnected, Vec::new());
                self.wake();
            }
        }
    }

    /// Kills a client's backend. PostgreSQL then ends all other sessions too.
    pub fn kill_backend(&mut self, client: &str) {
        while let Some(backend) = self.backends.first() {
            let warning = (backend.client != client).then_some(CRASH_SHUTDOWN);
            self.end(0, Outcome::Disconnected, warning.into_iter().collect());
        }
        self.catalog.crash();
    }

    /// Takes the messages for the clients, in order.
    pub fn take_messages(&mut self) -> Vec<(String, Message)> {
        std::mem::take(&mut self.outgoing)
    }

    /// The next timer: its deadline, its kind and its backend.
    pub fn next_timer(&self) -> Option<(Micros, Timer, usize)> {
        let timers = self.backends.iter().enumerate().flat_map(|(index, backend)| {
            backend.timers.iter().map(move |&(at, timer)| (at, timer, index))
        });
        timers.min_by_key(|timer| timer.0)
    }

    /// Advances the clock, and fires the timers that become due.
    pub fn advance_to(&mut self, now: Micros) {
        while let Some((at, timer, index)) = self.next_timer().filter(|timer| timer.0 <= now) {
            self.clock.set(at);
            self.backends[index].stop(timer);
            self.fire(index, timer);
            self.wake();
        }
        self.clock.set(now);
    }

    fn fire(&mut self, index: usize, timer: Timer) {
        match timer {
            Timer::DeadlockCheck => {
                match self.database.check_deadlock(self.backends[index].session) {
                    Progress::Waiting => {}
                    victim => self.proceed(index, victim),
                }
            }
            Timer::LockTimeout => self.fail(index, SqlState::LOCK_NOT_AVAILABLE),
            Timer::StatementTimeout => self.fail(index, QUERY_CANCELED),
            Timer::IdleSession => self.terminate(index, IDLE_SESSION_TIMEOUT),
            Timer::IdleInTransaction => self.terminate(index, IDLE_IN_TRANSACTION_TIMEOUT),
            Timer::SleepEnds => {
                let columns = vec![Column { name: "pg_sleep".into(), ty: Type::Void }];
                let rows = vec![vec![Value::Text("".into())]];
                self.reply(index, Outcome::Rows { verb: "SELECT", columns, rows }, Vec::new());
            }
        }
    }

    pub fn status(&self, index: usize) -> TransactionStatus {
        self.database.status(self.backends[index].session).unwrap_or_default()
    }

    fn serving(&self, client: &str) -> Option<usize> {
        self.backends.iter().position(|backend| backend.is_connected && backend.client == client)
    }

    fn index(&self, session: SessionId) -> Option<usize> {
        self.backends.iter().position(|backend| backend.session == session)
    }

    fn wake(&mut self) {
        while let Some((session, progress)) = self.database.wake() {
            if let Some(index) = self.index(session) {
                self.proceed(index, progress);
            }
        }
    }

    fn fail(&mut self, index: usize, error: SqlState) {
        let progress = self.database.fail(self.backends[index].session, error);
        self.proceed(index, progress);
    }

    /// Acts on the engine's report about a backend's statement.
    pub fn proceed(&mut self, index: usize, progress: Progress) {
        let (now, backend) = (self.clock.get(), &mut self.backends[index]);
        match progress {
            Progress::Waiting => {
                backend.start(Timer::DeadlockCheck, now, |timeouts| timeouts.deadlock);
                backend.start(Timer::LockTimeout, now, |timeouts| timeouts.lock);
            }
            Progress::Failed(error) => {
                backend.state.undo();
                self.reply(index, Outcome::Error(error), Vec::new());
            }
            Progress::Done(answer) => self.finish_query(index, answer),
        }
    }

    fn finish_query(&mut self, index: usize, Answer { rows, warnings, .. }: Answer) {
        let session = self.backends[index].session;
        let Some(query) = self.backends[index].query.take() else { return };
        for effect in query.take_effects() {
            self.apply(session, effect);
        }
        // A query that has signalled its own backend already has its reply.
        if let Some(index) = self.index(session).filter(|index| self.backends[*index].is_busy) {
            self.reply(
                index,
                Outcome::Rows { verb: query.verb, columns: query.columns, rows },
                warnings,
            );
        }
    }

    fn apply(&mut self, caller: SessionId, effect: Effect) {
        let target = match effect {
            Effect::Cancel(target) | Effect::Terminate(target) => target,
            Effect::Notify { .. } => caller,
        };
        let Some(index) = self.index(target) else { return };
        match effect {
            Effect::Cancel(_) if self.backends[index].is_busy => self.fail(index, QUERY_CANCELED),
            Effect::Cancel(_) => {}
            Effect::Terminate(_) => self.terminate(index, ADMIN_SHUTDOWN),
            Effect::Notify { channel, payload } => {
                self.backends[index].state.current.notify(Notification { channel, payload });
            }
        }
    }

    /// Ends a backend's statement.
    pub fn reply(&mut self, index: usize, outcome: Outcome, warnings: Vec<SqlState>) {
        let (now, status) = (self.clock.get(), self.status(index));
        let backend = &mut self.backends[index];
        (backend.is_busy, backend.query) = (false, None);
        backend.timers.clear();
        let mut notifications = Vec::new();
        if status == TransactionStatus::Idle {
            notifications = backend.state.commit();
            backend.start(Timer::IdleSession, now, |timeouts| timeouts.idle_session);
        } else {
            backend.start(Timer::IdleInTransaction, now, |timeouts| timeouts.idle_in_transaction);
        }
        if backend.is_connected {
            let reply = Reply { outcome, warnings, status: Some(status) };
            self.outgoing.push((backend.client.clone(), Message::Reply(reply)));
        } else {
            self.end(index, Outcome::Disconnected, Vec::new());
        }
        self.deliver(&notifications);
    }

    /// Passes notifications to the listeners. A listener receives them between transactions.
    fn deliver(&mut self, notifications: &[Notification]) {
        for Backend { session, client, is_busy, state, inbox, .. } in &mut self.backends {
            inbox.extend_from_slice(notifications);
            inbox.retain(|notification| state.committed.channels.contains(&notification.channel));
            if !*is_busy && self.database.status(*session) == Some(TransactionStatus::Idle) {
                self.outgoing
                    .extend(inbox.drain(..).map(|it| (client.clone(), Message::Notification(it))));
            }
        }
    }

    fn terminate(&mut self, index: usize, error: SqlState) {
        self.end(index, Outcome::Error(error), Vec::new());
    }

    /// Ends a session. An idle client learns of that with its next statement.
    fn end(&mut self, index: usize, outcome: Outcome, warnings: Vec<SqlState>) {
        let backend = self.backends.remove(index);
        self.database.disconnect(backend.session);
        if backend.is_connected {
            self.ended.insert(backend.client.clone(), Reply { outcome, warnings, status: None });
            if backend.is_busy {
                self.report_end(&backend.client);
            }
        }
    }

    fn report_end(&mut self, client: &str) {
        let later = Reply { outcome: Outcome::Disconnected, warnings: Vec::new(), status: None };
        let reply = self.ended.insert(client.into(), later);
        self.outgoing.extend(reply.map(|reply| (client.into(), Message::Reply(reply))));
    }
}
