//! The state of a session that a rollback restores: settings, channels and unsent notifications.

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::Statement;

use super::reply::Notification;
use super::sql::{Planned, duration, unmodelled};

/// The modelled settings. A timeout of zero is off.
#[derive(Clone, Copy, Default)]
pub struct Timeouts {
    pub deadlock: Micros,
    pub lock: Micros,
    pub statement: Micros,
    pub idle_session: Micros,
    pub idle_in_transaction: Micros,
}

impl Timeouts {
    /// PostgreSQL's defaults.
    pub fn standard() -> Timeouts {
        Timeouts { deadlock: Micros::from_secs(1), ..Timeouts::default() }
    }

    /// Changes a setting. Without a value, the setting returns to that of `defaults`.
    pub fn set(&mut self, name: &str, value: Option<&str>, mut defaults: Timeouts) -> Planned<()> {
        let default = *defaults.named(name)?;
        *self.named(name)? = value.map_or(Ok(default), |text| duration(text, "ms"))?;
        Ok(())
    }

    fn named(&mut self, name: &str) -> Planned<&mut Micros> {
        match name {
            "deadlock_timeout" => Ok(&mut self.deadlock),
            "lock_timeout" => Ok(&mut self.lock),
            "statement_timeout" => Ok(&mut self.statement),
            "idle_session_timeout" => Ok(&mut self.idle_session),
            "idle_in_transaction_session_timeout" => Ok(&mut self.idle_in_transaction),
            _ => unmodelled("the setting", name),
        }
    }
}

/// The state at one point of a transaction.
#[derive(Clone, Default)]
pub struct State {
    /// The settings in force.
    pub timeouts: Timeouts,
    /// The settings without those of `SET LOCAL`.
    pub lasting: Timeouts,
    pub channels: Vec<String>,
    unsent: Vec<Notification>,
}

impl State {
    pub fn new(timeouts: Timeouts) -> State {
        State { timeouts, lasting: timeouts, ..State::default() }
    }

    /// Queues a notification until the commit. A transaction sends equal ones only once.
    pub fn notify(&mut self, notification: Notification) {
        if !self.unsent.contains(&notification) {
            self.unsent.push(notification);
        }
    }
}

/// The present state, and the states to which a rollback can return.
#[derive(Clone)]
pub struct SessionState {
    pub current: State,
    pub committed: State,
    savepoints: Vec<(Rc<str>, State)>,
}

impl SessionState {
    pub fn new(timeouts: Timeouts) -> SessionState {
        let state = State::new(timeouts);
        SessionState { current: state.clone(), committed: state, savepoints: Vec::new() }
    }

    /// Follows a savepoint command that the engine has accepted.
    pub fn follow(&mut self, statement: &Statement) {
        let depth =
            |name: &Rc<str>| self.savepoints.iter().rposition(|it| it.0 == *name).unwrap_or(0);
        match statement {
            Statement::Savepoint(name) => {
                self.savepoints.push((name.clone(), self.current.clone()))
            }
            Statement::ReleaseSavepoint(name) => self.savepoints.truncate(depth(name)),
            Statement::RollbackTo(name) => {
                self.savepoints.truncate(depth(name) + 1);
                self.undo();
            }
            _ => {}
        }
    }

    /// Returns to the last savepoint, or else to the start of the transaction.
    pub fn undo(&mut self) {
        self.current = self.savepoints.last().map_or(&self.committed, |it| &it.1).clone();
    }

    pub fn roll_back(&mut self) {
        self.savepoints.clear();
        self.undo();
    }

    /// Ends the transaction, and returns its notifications.
    pub fn commit(&mut self) -> Vec<Notification> {
        let unsent = std::mem::take(&mut self.current.unsent);
        self.savepoints.clear();
        self.current.timeouts = self.current.lasting;
        self.committed = self.current.clone();
        unsent
    }
}
