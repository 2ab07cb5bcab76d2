//! What the server does for each kind of statement.

use std::rc::Rc;

use lockscope_core::systems::postgres::engine::{
    Expr, Function, Progress, Query, SqlState, Statement, TransactionStatus,
};
use sqlparser::ast;

use super::backend::Timer;
use super::reply::{Notification, Outcome};
use super::server::Server;
use super::session_state::State;
use super::sql::{
    Activity, Command, Environment, Planned, SessionCommand, define, prepare, unmodelled,
};

impl Server {
    /// Starts a statement in a backend.
    pub fn execute(&mut self, index: usize, sql: &ast::Statement) -> Planned<()> {
        let session = self.backends[index].session;
        match Command::of(sql)? {
            Command::Control(tag, statement) => self.control(index, tag, &statement),
            _ if self.status(index) == TransactionStatus::Failed => {
                return Err(SqlState::IN_FAILED_TRANSACTION.into());
            }
            Command::Query => {
                let query = prepare(sql, &self.catalog, &self.database, &self.environment(index))?;
                let progress = self.database.execute(session, &query.statement);
                self.backends[index].query = Some(query);
                self.proceed(index, progress);
            }
            Command::Sleep(span) => {
                // Like any query, this one takes the transaction's snapshot.
                self.database.execute(session, &select(Vec::new()));
                self.backends[index].timers.push((self.clock.get().plus(span), Timer::SleepEnds));
            }
            Command::Define if self.status(index) == TransactionStatus::InTransaction => {
                return unmodelled("inside a transaction, the statement", sql);
            }
            Command::Define => {
                let environment = self.environment(index);
                let tag = define(sql, &mut self.catalog, &mut self.database, &environment)?;
                self.reply(index, Outcome::Command(tag), Vec::new());
            }
            Command::Session(command) => {
                let is_idle = self.status(index) == TransactionStatus::Idle;
                let warning =
                    (is_idle && command.is_local()).then_some(SqlState::NO_ACTIVE_TRANSACTION);
                let tag = self.change_session(index, command)?;
                self.reply(index, Outcome::Command(tag), warning.into_iter().collect());
            }
        }
        Ok(())
    }

    fn control(&mut self, index: usize, tag: &'static str, statement: &Statement) {
        let backend = &mut self.backends[index];
        match self.database.execute(backend.session, statement) {
            Progress::Done(answer) if answer.rolled_back => {
                backend.state.roll_back();
                self.reply(index, Outcome::Command("ROLLBACK"), answer.warnings);
            }
            Progress::Done(answer) => {
                backend.state.follow(statement);
                self.reply(index, Outcome::Command(tag), answer.warnings);
            }
            failure => self.proceed(index, failure),
        }
    }

    /// Returns the command tag.
    fn change_session(&mut self, index: usize, command: SessionCommand) -> Planned<&'static str> {
        let is_idle = self.status(index) == TransactionStatus::Idle;
        let (session, defaults) = (self.backends[index].session, self.defaults);
        let state = &mut self.backends[index].state.current;
        Ok(match command {
            SessionCommand::SetIsolation(isolation) => {
                self.database.set_isolation(session, isolation)?;
                "SET"
            }
            SessionCommand::Set { name, value, is_local } => {
                state.timeouts.set(&name, value.as_deref(), defaults)?;
                if !is_local {
                    state.lasting.set(&name, value.as_deref(), defaults)?;
                }
                "SET"
            }
            SessionCommand::Reset(Some(name)) => {
                state.timeouts.set(&name, None, defaults)?;
                state.lasting.set(&name, None, defaults)?;
                "RESET"
            }
            SessionCommand::Reset(None) => {
                (state.timeouts, state.lasting) = (defaults, defaults);
                "RESET"
            }
            SessionCommand::DiscardAll if !is_idle => {
                return Err(SqlState::ACTIVE_TRANSACTION.into());
            }
            SessionCommand::DiscardAll => {
                *state = State::new(defaults);
                let unlock_all: Expr = Rc::new(|cx, _| cx.call(Function::UnlockAll));
                self.database.execute(session, &select(vec![unlock_all]));
                "DISCARD ALL"
            }
            SessionCommand::Listen(channel) => {
                state.channels.push(channel);
                "LISTEN"
            }
            SessionCommand::Unlisten(channel) => {
                state.channels.retain(|other| channel.as_ref().is_some_and(|it| it != other));
                "UNLISTEN"
            }
            SessionCommand::Notify { channel, payload } => {
                state.notify(Notification { channel, payload });
                "NOTIFY"
            }
        })
    }

    fn environment(&self, index: usize) -> Environment {
        let sessions = self.backends.iter().map(|backend| Activity {
            session: backend.session,
            application_name: backend.client.clone(),
            is_active: backend.is_busy,
        });
        Environment {
            session: self.backends[index].session,
            sessions: sessions.collect(),
            transaction_start: self.backends[index].transaction_start,
            clock: self.clock.clone(),
        }
    }
}

fn select(list: Vec<Expr>) -> Statement {
    Statement::Query(Query::Values(vec![list]).into())
}
