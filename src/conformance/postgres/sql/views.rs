//! The modelled rows and columns of `pg_locks` and `pg_stat_activity`.

use lockscope_core::judge::Mode;
use lockscope_core::systems::postgres::engine::{
    AdvisoryKey, Database, LockTag, Row, SessionId, TransactionStatus, Value,
};

use super::types::{Column, Type, text};

/// What the server knows about a session, beyond the engine's state.
#[derive(Clone)]
pub struct Activity {
    pub session: SessionId,
    pub application_name: String,
    pub is_active: bool,
}

pub fn pid(session: SessionId) -> Value {
    Value::Int(session.0.into())
}

/// The advisory locks. Repeats of one lock share a row.
pub fn locks(database: &Database) -> (Vec<Column>, Vec<Row>) {
    let mut rows = Vec::new();
    let held = database.held_locks().iter().map(|lock| (lock, true));
    for (lock, granted) in held.chain(database.awaited_locks().iter().map(|lock| (lock, false))) {
        let key = match lock.tag {
            LockTag::Advisory(AdvisoryKey::Single(key)) => [(key >> 32) as u32, key as u32, 1],
            LockTag::Advisory(AdvisoryKey::Pair(high, low)) => [high as u32, low as u32, 2],
            LockTag::Row(..) | LockTag::Writes(_) => continue,
        };
        let mode = if lock.mode == Mode::Shared { "ShareLock" } else { "ExclusiveLock" };
        let mut row = vec![text("advisory"), pid(lock.session), text(mode), Value::Bool(granted)];
        row.extend(key.map(|part| Value::Int(part.into())));
        if !rows.contains(&row) {
            rows.push(row);
        }
    }
    let header = [
        ("locktype", Type::Text),
        ("pid", Type::Pid),
        ("mode", Type::Text),
        ("granted", Type::Bool),
        ("classid", Type::Int8),
        ("objid", Type::Int8),
        ("objsubid", Type::Int2),
    ];
    (columns(&header), rows)
}

/// The clients' sessions.
pub fn activity(database: &Database, sessions: &[Activity]) -> (Vec<Column>, Vec<Row>) {
    let row = |activity: &Activity| {
        let state = match database.status(activity.session) {
            _ if activity.is_active => "active",
            Some(TransactionStatus::InTransaction) => "idle in transaction",
            Some(TransactionStatus::Failed) => "idle in transaction (aborted)",
            Some(TransactionStatus::Idle) | None => "idle",
        };
        vec![pid(activity.session), text(&activity.application_name), text(state)]
    };
    let header = [("pid", Type::Pid), ("application_name", Type::Text), ("state", Type::Text)];
    (columns(&header), sessions.iter().map(row).collect())
}

fn columns(header: &[(&str, Type)]) -> Vec<Column> {
    header.iter().map(|&(name, ty)| Column { name: name.into(), ty }).collect()
}
