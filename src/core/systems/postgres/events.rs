//! PostgreSQL's own events, with their sentences and marks.

use crate::judge::Weight::{Decision, Detail, Step};
use crate::judge::{EventMark, EventMeaning, EventSpec, MarkIcon, MarkTone, OwnEvent, Testimony};
use crate::sim::{Cx, ProcId};
use crate::systems::Locks;

/// Reports an event that concerns a client.
pub(super) fn report(cx: &mut Cx<'_, Locks>, client: ProcId, event: OwnEvent) {
    cx.note(Testimony::Own(OwnEvent { client: Some(client), ..event }));
}

/// The mark for a changed row. Only the long label names the table.
const fn row_mark(label: &'static str, long: &'static str) -> Option<EventMark> {
    Some(EventMark {
        icon: MarkIcon::LabelOnly,
        tone: MarkTone::Neutral,
        label,
        long_label: Some(long),
    })
}

pub(super) const STATEMENT: EventSpec = EventSpec {
    kind: "statement",
    meaning: EventMeaning::Other,
    about: "A client sends a statement.",
    weight: Step,
    says: "{node} sends “{text}”.",
    mark: None,
};

pub(super) const PING: EventSpec = EventSpec {
    kind: "ping",
    meaning: EventMeaning::Other,
    about: "A client tests its session.",
    weight: Step,
    says: "{node} sends “SELECT 1” to test its session.",
    mark: None,
};

pub(super) const NO_ANSWER: EventSpec = EventSpec {
    kind: "no-answer",
    meaning: EventMeaning::NoAnswer,
    about: "A statement gets no result.",
    weight: Decision,
    says: "{node} closes its connection because its statement got no result.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Stale, "no result"),
};

pub(super) const NOT_SENT: EventSpec = EventSpec {
    kind: "not-sent",
    meaning: EventMeaning::NotSent,
    about: "A client has no connection for a statement.",
    weight: Step,
    says: "{node} cannot send its statement because it has no connection.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Stale, "no connection"),
};

pub(super) const COMMIT: EventSpec = EventSpec {
    kind: "commit",
    meaning: EventMeaning::Commit,
    about: "A transaction commits.",
    weight: Decision,
    says: "{node} commits {client}'s transaction.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Hold, "commit"),
};

pub(super) const ROLLBACK: EventSpec = EventSpec {
    kind: "rollback",
    meaning: EventMeaning::Rollback,
    about: "A transaction is rolled back.",
    weight: Decision,
    says: "{node} rolls back {client}'s transaction.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Fenced, "rollback"),
};

pub(super) const ABORTED: EventSpec = EventSpec {
    kind: "aborted",
    meaning: EventMeaning::Other,
    about: "A statement arrives in a failed transaction.",
    weight: Step,
    says: "{node} refuses {client}'s statement because the transaction has already failed.",
    mark: None,
};

pub(super) const LATE_LEVEL: EventSpec = EventSpec {
    kind: "late-level",
    meaning: EventMeaning::Other,
    about: "A second `BEGIN` names another isolation level after the transaction’s first query.",
    weight: Step,
    says: "{node} refuses to change the isolation level of {client}'s transaction, which has \
           already run a query. The transaction fails.",
    mark: None,
};

pub(super) const OUT_OF_RANGE: EventSpec = EventSpec {
    kind: "out-of-range",
    meaning: EventMeaning::Other,
    about: "A statement computes a number that does not fit in 64 bits.",
    weight: Decision,
    says: "{node} fails {client}'s statement with the error “bigint out of range”.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Danger, "out of range"),
};

pub(super) const UNCOMMITTED: EventSpec = EventSpec {
    kind: "uncommitted",
    meaning: EventMeaning::Uncommitted,
    about: "A transaction writes a cell.",
    weight: Step,
    says: "{node} sets “{text}” to {value} inside {client}'s transaction. Other clients cannot see \
           the new value yet.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "{value} uncommitted"),
};

pub(super) const LOCK_ROW: EventSpec = EventSpec {
    kind: "lock-row",
    meaning: EventMeaning::RowLock,
    about: "A transaction locks the row of a cell.",
    weight: Step,
    says: "{node} locks the “{text}” row until {client}'s transaction ends.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Hold, "row locked"),
};

pub(super) const SELECT: EventSpec = EventSpec {
    kind: "select",
    meaning: EventMeaning::Select,
    about: "A select finds the row whose id is `value`.",
    weight: Step,
    says: "{node} returns row {value} of the {text} table to {client}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "finds row {value}"),
};

pub(super) const ROW_LOCK: EventSpec = EventSpec {
    kind: "row-lock",
    meaning: EventMeaning::RowLock,
    about: "A select locks the row whose id is `value`.",
    weight: Step,
    says: "{node} locks row {value} of the {text} table until {client}'s transaction ends.",
    mark: None,
};

pub(super) const SKIP: EventSpec = EventSpec {
    kind: "skip",
    meaning: EventMeaning::Skip,
    about: "A select passes over the locked row whose id is `value`.",
    weight: Step,
    says: "{node} skips row {value} of the {text} table for {client}, because {other} has locked it.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "skips row {value}"),
};

pub(super) const DISCARD: EventSpec = EventSpec {
    kind: "discard",
    meaning: EventMeaning::Discard,
    about: "A write to a table is never committed.",
    weight: Detail,
    says: "{node} discards {client}'s write to a table.",
    mark: None,
};

pub(super) const PROCEED: EventSpec = EventSpec {
    kind: "proceed",
    meaning: EventMeaning::Proceed,
    about: "A statement’s wait for a row is over.",
    weight: Step,
    says: "{node} continues {client}'s statement because the row is no longer locked.",
    mark: row_mark("rechecks the row", "checks the row again"),
};

pub(super) const UNREPLICATED: EventSpec = EventSpec {
    kind: "unreplicated",
    meaning: EventMeaning::Other,
    about: "The new primary lacks a commit of the old one.",
    weight: Decision,
    says: "{other} is the primary now, but it lacks the last commit.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Danger, "commit lost"),
};

pub(super) const READ_COLUMN: EventSpec = EventSpec {
    kind: "read-column",
    meaning: EventMeaning::ReadColumn,
    about: "A client reads `value` from a returned row, in a column other than `id`.",
    weight: Step,
    says: "{node} reads {text} = {value} from the returned row.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Neutral, "reads {text}: {value}"),
};

pub(super) const INSERT: EventSpec = EventSpec {
    kind: "insert",
    meaning: EventMeaning::Insert,
    about: "A statement inserts the row whose id is `value`.",
    weight: Decision,
    says: "{node} inserts row {value} into the {text} table for {client}{detail}.",
    mark: row_mark("inserts row {value}", "inserts row {value}\ninto {text}"),
};

pub(super) const UPDATE: EventSpec = EventSpec {
    kind: "update",
    meaning: EventMeaning::Update,
    about: "An update or upsert writes the row whose id is `value`.",
    weight: Step,
    says: "{node} writes row {value} of the {text} table for {client}{detail}.",
    mark: row_mark("writes row {value}", "writes row {value}\nof {text}"),
};

pub(super) const DELETE: EventSpec = EventSpec {
    kind: "delete",
    meaning: EventMeaning::Delete,
    about: "A statement deletes the row whose id is `value`.",
    weight: Step,
    says: "{node} deletes row {value} of the {text} table for {client}.",
    mark: row_mark("deletes row {value}", "deletes row {value}\nfrom {text}"),
};

pub(super) const NO_ROW: EventSpec = EventSpec {
    kind: "no-row",
    meaning: EventMeaning::NoRow,
    about: "A statement matches no row.",
    weight: Step,
    says: "{node} finds no row for {client} in the {text} table.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Neutral, "no row matches"),
};

pub(super) const CONFLICT: EventSpec = EventSpec {
    kind: "conflict",
    meaning: EventMeaning::Conflict,
    about: "A row’s key already exists.",
    weight: Decision,
    says: "{node} rejects {client}'s row because the {text} table already has that key.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Fenced, "key exists"),
};

pub(super) const ROW_WAIT: EventSpec = EventSpec {
    kind: "row-wait",
    meaning: EventMeaning::RowWait,
    about: "A statement waits for another transaction.",
    weight: Step,
    says: "{node} makes {client} wait because {other}'s transaction is using the same row.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "{client} waits"),
};

pub(super) const LOCK_TIMEOUT: EventSpec = EventSpec {
    kind: "lock-timeout",
    meaning: EventMeaning::Other,
    about: "A statement may not wait any longer for a lock.",
    weight: Decision,
    says: "{node} cancels {client}'s statement because a lock is still taken.",
    mark: EventMark::short(MarkIcon::Hourglass, MarkTone::Neutral, "still locked"),
};

pub(super) const DEADLOCK: EventSpec = EventSpec {
    kind: "deadlock",
    meaning: EventMeaning::Deadlock,
    about: "The server cancels the victim of a deadlock.",
    weight: Decision,
    says: "{node} detects a deadlock and cancels {client}'s statement.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Stale, "deadlock"),
};

pub(super) const SNAPSHOT: EventSpec = EventSpec {
    kind: "snapshot",
    meaning: EventMeaning::Other,
    about: "A REPEATABLE READ transaction takes its snapshot.",
    weight: Step,
    says: "{node} takes a snapshot for {client}'s transaction, which will see no later commit.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "{client}'s snapshot"),
};

pub(super) const SERIALIZATION_FAILURE: EventSpec = EventSpec {
    kind: "serialization-failure",
    meaning: EventMeaning::Other,
    about: "A statement writes or locks a row that is newer than its snapshot.",
    weight: Decision,
    says: "{node} rejects {client}'s statement because the row has changed since the snapshot.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Fenced, "row has changed"),
};

pub(super) const STACK: EventSpec = EventSpec {
    kind: "stack",
    meaning: EventMeaning::Other,
    about: "A session locks or unlocks, and then holds the lock `value` times.",
    weight: Step,
    says: "{node} sets {client}'s hold count for {lock} to {value}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Hold, "hold count {value}"),
};

pub(super) const SAME_KEY: EventSpec = EventSpec {
    kind: "same-key",
    meaning: EventMeaning::Other,
    about: "Two locks collide on one key.",
    weight: Step,
    says: "{node} cannot grant {client} {lock} because {other} holds another lock with the same \
           key.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Stale, "same key"),
};

pub(super) const ASSIGN: EventSpec = EventSpec {
    kind: "assign",
    meaning: EventMeaning::PooledSession,
    about: "The pool gives a client the session numbered `value`.",
    weight: Step,
    says: "The connection pool gives {client} session {value}.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "session {value}"),
};

pub(super) const POOL_WAIT: EventSpec = EventSpec {
    kind: "pool-wait",
    meaning: EventMeaning::Other,
    about: "A client waits for the pool.",
    weight: Step,
    says: "{client} waits because all sessions of the connection pool are in use.",
    mark: EventMark::short(MarkIcon::LabelOnly, MarkTone::Muted, "pool full"),
};

pub(super) const POOL_CLOSE: EventSpec = EventSpec {
    kind: "pool-close",
    meaning: EventMeaning::Other,
    about: "The pool closes an unused session.",
    weight: Decision,
    says: "The connection pool closes session {value} because it was unused for {span}.",
    mark: EventMark::short(MarkIcon::Hourglass, MarkTone::Neutral, "session {value} closed"),
};

pub(super) const DISCONNECT: EventSpec = EventSpec {
    kind: "disconnect",
    meaning: EventMeaning::Disconnect,
    about: "A session ends with its connection.",
    weight: Step,
    says: "{node} ends {client}'s session because the connection is closed.",
    mark: None,
};

pub(super) const KEEPALIVE: EventSpec = EventSpec {
    kind: "keepalive",
    meaning: EventMeaning::Other,
    about: "TCP keepalive finds a connection dead.",
    weight: Decision,
    says: "{node} closes {client}'s connection because the client's machine has not answered for \
           {span}.",
    mark: EventMark::short(MarkIcon::Hourglass, MarkTone::Neutral, "keepalive fails"),
};

pub(super) const IDLE_TIMEOUT: EventSpec = EventSpec {
    kind: "idle-timeout",
    meaning: EventMeaning::IdleTimeout,
    about: "The server ends an idle session.",
    weight: Decision,
    says: "{node} ends {client}'s session because it was idle for {span}.",
    mark: EventMark::short(MarkIcon::Hourglass, MarkTone::Neutral, "idle timeout"),
};

pub(super) const TERMINATE: EventSpec = EventSpec {
    kind: "terminate",
    meaning: EventMeaning::Other,
    about: "An administrator ends a session.",
    weight: Decision,
    says: "{node} ends {client}'s session at an administrator's request.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Neutral, "session terminated"),
};

pub(super) const NO_SESSION: EventSpec = EventSpec {
    kind: "no-session",
    meaning: EventMeaning::Other,
    about: "A request arrives without a session.",
    weight: Step,
    says: "{node} refuses {client}'s request because the connection has no session.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Fenced, "no session"),
};

pub(super) const NOT_PRIMARY: EventSpec = EventSpec {
    kind: "not-primary",
    meaning: EventMeaning::Other,
    about: "A server that is not the primary refuses a client.",
    weight: Step,
    says: "{node} refuses {client}'s request because it is not the primary.",
    mark: None,
};

pub(super) const STEP_DOWN: EventSpec = EventSpec {
    kind: "step-down",
    meaning: EventMeaning::Other,
    about: "The old primary learns of a failover.",
    weight: Decision,
    says: "{node} learns of the failover and ends all its sessions.",
    mark: EventMark::short(MarkIcon::Notice, MarkTone::Neutral, "steps down"),
};

pub(super) const EVENTS: &[EventSpec] = &[
    STATEMENT,
    PING,
    NO_ANSWER,
    NOT_SENT,
    COMMIT,
    ROLLBACK,
    ABORTED,
    UNCOMMITTED,
    LOCK_ROW,
    SELECT,
    ROW_LOCK,
    SKIP,
    READ_COLUMN,
    INSERT,
    UPDATE,
    DELETE,
    NO_ROW,
    CONFLICT,
    ROW_WAIT,
    PROCEED,
    DISCARD,
    LOCK_TIMEOUT,
    DEADLOCK,
    SNAPSHOT,
    SERIALIZATION_FAILURE,
    STACK,
    SAME_KEY,
    ASSIGN,
    POOL_WAIT,
    POOL_CLOSE,
    DISCONNECT,
    KEEPALIVE,
    IDLE_TIMEOUT,
    TERMINATE,
    NO_SESSION,
    NOT_PRIMARY,
    UNREPLICATED,
    STEP_DOWN,
    LATE_LEVEL,
    OUT_OF_RANGE,
];
