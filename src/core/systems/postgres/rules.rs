//! The rules of PostgreSQL and its pool, and the evidence for each.

use crate::systems::rules::steps;
use crate::systems::{Rule, Rules};

const SERVER: &str = "PostgreSQL 15.20";
const MODEL: &str = "Lockscope’s model of PostgreSQL";

pub(super) const RULES: Rules =
    Rules { name: "postgres", title: "PostgreSQL and its connection pool", list: LIST };

const LIST: &[Rule] = &[
    Rule::recorded(
        "Clients get an advisory lock in the order in which they asked for it.",
        SERVER,
        &[steps("postgres-15/advisory_blocking", 1, 6)],
    )
    .under(&["grant", "queue"]),
    Rule::recorded(
        "A try returns false at once if another session holds the lock.",
        SERVER,
        &[steps("postgres-15/advisory_try", 1, 2)],
    )
    .under(&["refuse acquire"]),
    Rule::recorded(
        "A session can take the same lock several times. It must then unlock as many times.",
        SERVER,
        &[steps("postgres-15/advisory_try", 1, 7)],
    )
    .under(&["stack", "remove", "release done"]),
    Rule::recorded(
        "An unlock returns false if the session does not hold the lock.",
        SERVER,
        &[steps("postgres-15/advisory_try", 8, 9)],
    )
    .under(&["refuse release"]),
    Rule::recorded(
        "The server knows a lock only by its key. A one-part key never collides with a two-part \
         key.",
        SERVER,
        &[steps("postgres-15/advisory_try", 11, 13)],
    )
    .under(&["same-key"]),
    Rule::recorded(
        "A transaction lock ends at commit or rollback. A session lock survives a rollback.",
        SERVER,
        &[steps("postgres-15/advisory_transaction", 1, 17)],
    )
    .under(&["free"]),
    Rule::recorded(
        "An error rolls the transaction back at once. The server refuses further statements \
         until the client ends the transaction.",
        SERVER,
        &[steps("postgres-15/advisory_transaction", 33, 39)],
    )
    .under(&["aborted", "discard", "rollback", "commit rolled back", "rollback done"]),
    Rule::recorded(
        "An advisory lock has no TTL. A crashed client loses it when the connection closes, but \
         a paused client keeps it.",
        SERVER,
        &[steps("postgres-15/session_death", 3, 11)],
    )
    .under(&["disconnect", "free"]),
    Rule::recorded(
        "An administrator can end a session, which frees its locks. The client finds out at its \
         next statement.",
        SERVER,
        &[steps("postgres-15/advisory_blocking", 15, 17)],
    )
    .under(&["terminate", "no-session", "ping done", "reject postgres.cells=inside"]),
    Rule::recorded(
        "A server crash ends all sessions and advisory locks. Committed rows survive.",
        SERVER,
        &[steps("postgres-15/session_death", 14, 21)],
    )
    .under(&["forget"]),
    Rule::recorded(
        "The server cancels a statement that waits longer than its lock timeout.",
        SERVER,
        &[steps("postgres-15/advisory_blocking", 7, 8)],
    )
    .under(&["lock-timeout"]),
    Rule::recorded(
        "The session that detects a deadlock loses its transaction, but it keeps its session \
         locks.",
        SERVER,
        &[steps("postgres-15/deadlock", 3, 21)],
    )
    .under(&["deadlock"]),
    Rule::recorded(
        "Other sessions see all writes of a transaction after its commit, and none after a \
         rollback.",
        SERVER,
        &[steps("postgres-15/outbox", 3, 21)],
    )
    .under(&[
        "begin done",
        "commit done",
        "commit",
        "uncommitted",
        "void postgres.cells=inside",
        "accept postgres.cells=inside",
    ]),
    Rule::recorded(
        "An update waits for a locked row, and then tests its condition on the newest version.",
        SERVER,
        &[steps("postgres-15/optimistic_version", 8, 18)],
    )
    .under(&[
        "row-wait",
        "proceed",
        "update",
        "delete",
        "no-row",
        "reject postgres.cells=inside",
    ]),
    Rule::recorded(
        "A row gets its id at the insert, so a lower id can commit later. A rollback leaves a \
         gap.",
        SERVER,
        &[steps("postgres-15/outbox", 3, 20)],
    )
    .under(&["insert"]),
    Rule::recorded(
        "`FOR UPDATE` locks a row until the transaction ends. `SKIP LOCKED` passes over locked \
         rows.",
        SERVER,
        &[steps("postgres-15/skip_locked", 5, 24)],
    )
    .under(&["select", "lock-row", "row-lock", "skip"]),
    Rule::document(
        "An insert waits for an uncommitted row with the same key. It conflicts only if that row \
         commits.",
        "PostgreSQL manual, “Index Uniqueness Checks”",
    )
    .under(&["conflict"]),
    Rule::document(
        "The server ends an idle session only if an idle timeout is set.",
        "PostgreSQL manual, “Client Connection Defaults”",
    )
    .under(&["idle-timeout"]),
    Rule::document(
        "An unreachable client keeps its session until TCP keepalive closes the connection.",
        "PostgreSQL manual, “Connections and Authentication”",
    )
    .under(&["keepalive"]),
    Rule::document(
        "A standby receives committed rows, but no advisory locks.",
        "PostgreSQL manual, “Hot Standby”",
    )
    .under(&["lead", "forget", "send replication"]),
    Rule::document(
        "In transaction mode, a pool lends a session for one transaction and does not reset it. \
         It reuses the most recent session first.",
        "PgBouncer, config.md",
    )
    .under(&["assign", "pool-wait", "pool-close"]),
    Rule::inference(
        "A client looks for the primary when it connects. An old primary serves clients until it \
         learns of the failover.",
        MODEL,
    )
    .under(&[
        "connect done",
        "not-primary",
        "step-down",
        "unreplicated",
        "send failover notice",
        "send restart notice",
    ]),
    Rule::inference(
        "The server tells the storage whether a token belongs to a current holder.",
        MODEL,
    )
    .under(&["question yes", "question no", "question unknown"]),
    Rule::document(
        "A server crash can undo an uncommitted draw from a sequence, so the same number can \
         come twice.",
        "PostgreSQL manual, “Sequence Manipulation Functions”",
    )
    .under(&["grant lock.token=sequence"]),
    Rule::recorded(
        "A REPEATABLE READ transaction takes its snapshot when its first query starts, even if \
         that query then waits for an advisory lock.",
        "PostgreSQL 15.18",
        &[
            steps("more-postgres-15/write_skew", 3, 13),
            steps("more-postgres-15/write_skew", 46, 48),
        ],
    )
    .under(&["snapshot"]),
    Rule::recorded(
        "Under REPEATABLE READ, a statement fails with error 40001 if it writes or locks a row \
         that has changed since the snapshot.",
        "PostgreSQL 15.18",
        &[
            steps("more-postgres-15/write_skew", 24, 30),
            steps("more-postgres-15/write_skew", 41, 44),
        ],
    )
    .under(&["serialization-failure"]),
    Rule::recorded(
        "A number that does not fit its type fails the statement with error 22003.",
        "PostgreSQL 15.18",
        &[steps("more-postgres-15/expressions", 8, 8)],
    )
    .under(&["out-of-range"]),
];
