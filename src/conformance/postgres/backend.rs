//! The server's side of one connection, with its timers.

use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::SessionId;

use super::reply::Notification;
use super::session_state::{SessionState, Timeouts};
use super::sql::Prepared;

/// What happens when a timer fires.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Timer {
    DeadlockCheck,
    LockTimeout,
    StatementTimeout,
    IdleSession,
    IdleInTransaction,
    SleepEnds,
}

/// The process that serves one connection.
#[derive(Clone)]
pub struct Backend {
    pub session: SessionId,
    /// The client's name, which is also its `application_name`.
    pub client: String,
    /// False once the client has left. A busy backend notices that only when it replies.
    pub is_connected: bool,
    pub is_busy: bool,
    pub query: Option<Prepared>,
    pub state: SessionState,
    pub transaction_start: Micros,
    /// The notifications that wait for the end of this session's transaction.
    pub inbox: Vec<Notification>,
    pub timers: Vec<(Micros, Timer)>,
}

impl Backend {
    pub fn new(session: SessionId, client: &str, timeouts: Timeouts) -> Backend {
        Backend {
            session,
            client: client.into(),
            is_connected: true,
            is_busy: false,
            query: None,
            state: SessionState::new(timeouts),
            transaction_start: Micros::ZERO,
            inbox: Vec::new(),
            timers: Vec::new(),
        }
    }

    /// Starts or restarts a timer, unless its setting is off.
    pub fn start(&mut self, timer: Timer, now: Micros, setting: fn(&Timeouts) -> Micros) {
        self.stop(timer);
        let span = setting(&self.state.current.timeouts);
        if span > Micros::ZERO {
            self.timers.push((now.plus(span), timer));
        }
    }

    pub fn stop(&mut self, timer: Timer) {
        self.timers.retain(|running| running.1 != timer);
    }
}
