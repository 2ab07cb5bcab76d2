//! The settings of PostgreSQL, its pool and its client.

use super::engine::AdvisoryKey;
use crate::judge::LockId;
use crate::systems::{Setting, SettingKind, Settings};

pub(super) fn keeps_cells(settings: &Settings) -> bool {
    settings.choice("postgres.cells") == "inside"
}

pub(super) fn advisory_key(settings: &Settings, lock: LockId) -> AdvisoryKey {
    let setting = |key| settings.count_for(key, usize::from(lock.0)) as i32;
    let key = match setting("lock.key") {
        0 => i32::from(lock.0) + 1,
        key => key,
    };
    match setting("lock.class") {
        0 => AdvisoryKey::Single(key.into()),
        class => AdvisoryKey::Pair(class, key),
    }
}

pub(super) const SETTINGS: &[Setting] = &[
    Setting {
        key: "postgres.cells",
        kind: SettingKind::Choice(&["inside", "outside"]),
        default: "inside",
        fixed: true,
        about: "Where the scenario’s `cells` are stored: inside the database and its \
                transactions, or outside in the node `resource`.",
    },
    Setting {
        key: "postgres.standby",
        kind: SettingKind::Choice(&["no", "yes"]),
        default: "no",
        fixed: true,
        about: "Whether a node `standby` receives the commits asynchronously and can take over.",
    },
    Setting {
        key: "postgres.connections",
        kind: SettingKind::Choice(&["shared", "per-task"]),
        default: "shared",
        fixed: true,
        about: "Whether all tasks of a client share one connection and its transaction, or each \
                task has its own.",
    },
    Setting {
        key: "postgres.reconnect",
        kind: SettingKind::Choice(&["start-over", "retry"]),
        default: "start-over",
        fixed: true,
        about: "When a client connects again after it has lost a transaction or a lock with its \
                session: when its program starts that work over; also when its program tries a \
                failed statement again.",
    },
    Setting {
        key: "postgres.isolation",
        kind: SettingKind::Choice(&["read-committed", "repeatable-read"]),
        default: "read-committed",
        fixed: false,
        about: "The isolation level of a `BEGIN` that names none. With `repeatable-read`, a transaction \
                reads from the snapshot of its first query. It is `rejected` if it writes or \
                locks a row that another commit has changed since.",
    },
    Setting {
        key: "postgres.deadlock_timeout",
        kind: SettingKind::Span,
        default: "1s",
        fixed: false,
        about: "How long a statement waits for a lock before the server looks for a deadlock.",
    },
    Setting {
        key: "postgres.idle_timeout",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long a session may be idle outside a transaction (`idle_session_timeout`), \
                unless it is in the pool. `0s` sets no limit.",
    },
    Setting {
        key: "postgres.idle_in_transaction",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long a session may be idle inside a transaction \
                (`idle_in_transaction_session_timeout`). `0s` sets no limit.",
    },
    Setting {
        key: "postgres.keepalive",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long TCP keepalive takes to close the connection of an unreachable machine. \
                With `0s`, the model sends no probes. A real server uses the system’s default, \
                which is 7875 s on Linux.",
    },
    Setting {
        key: "lock.scope",
        kind: SettingKind::Choice(&["auto", "session"]),
        default: "auto",
        fixed: false,
        about: "With `auto`, an `acquire` or `try-acquire` inside a transaction locks until that \
                ends. With `session`, it locks until `release`.",
    },
    Setting {
        key: "lock.key",
        kind: SettingKind::UpTo(i32::MAX as u64),
        default: "0",
        fixed: true,
        about: "The advisory key; `lock.key.NAME` sets it for one lock. 0 stands for the lock’s \
                position in `locks`, from 1.",
    },
    Setting {
        key: "lock.class",
        kind: SettingKind::UpTo(i32::MAX as u64),
        default: "0",
        fixed: true,
        about: "The first half of a two-part advisory key; `lock.class.NAME` sets it for one \
                lock. With 0, the key has one part.",
    },
    Setting {
        key: "lock.token",
        kind: SettingKind::Choice(&["none", "sequence"]),
        default: "none",
        fixed: false,
        about: "Whether the statement that gets a lock also takes a fencing token from a \
                sequence. Inside a transaction, a server crash can undo that draw.",
    },
    Setting {
        key: "lock.first_token",
        kind: SettingKind::Number,
        default: "1",
        fixed: true,
        about: "The first value of a lock’s sequence.",
    },
    Setting {
        key: "pool.mode",
        kind: SettingKind::Choice(&["none", "session", "transaction"]),
        default: "none",
        fixed: true,
        about: "How long a connection pool lends a session to a client: until the client \
                disconnects, or for one transaction.",
    },
    Setting {
        key: "pool.size",
        kind: SettingKind::UpTo(64),
        default: "20",
        fixed: true,
        about: "The most sessions that the pool opens. 0 sets no limit.",
    },
    Setting {
        key: "pool.idle_timeout",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "How long a `transaction` pool keeps an unused session. `0s` sets no limit. \
                PgBouncer’s default is 600 s.",
    },
];
