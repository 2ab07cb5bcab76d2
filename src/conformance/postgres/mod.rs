//! Conformance checks for PostgreSQL. Transcripts hold SQL text.
//!
//! `sql/` translates the text for the engine that the lessons' server also uses. `server` adds
//! connections and timeouts to that engine. `adapter` and `psql` are its two clients.

mod adapter;
mod answers;
mod backend;
mod display;
mod process;
mod protocol;
mod psql;
mod psql_output;
mod reply;
mod server;
mod session_state;
mod sql;
mod statements;

use super::replay::replay_with;
use super::system::RecordedSystem;

/// The entry for the registry.
pub const SYSTEM: RecordedSystem = RecordedSystem {
    names: &["postgres"],
    deviations: DEVIATIONS,
    replay: replay_with::<protocol::PostgresProtocol>,
    shell_client: "psql",
    run_shell: psql::run_shell,
    version_text: |version| version.replace("postgresql", "PostgreSQL"),
    heading: |_, version| {
        format!("{version}: advisory locks, row locks, transactions, deadlocks, sessions")
    },
    request_text: display::request_text,
    reply_text: display::reply_text,
    event_text: display::event_text,
};

const DEVIATIONS: &[&str] = &[
    "The PostgreSQL recordings test the database engine that the lessons use: its locks, rows and \
     transactions. They do not test the lessons’ timeouts, connection pool or failover.",
    "The simulated PostgreSQL has no SERIALIZABLE level, table locks, foreign keys or triggers. Its \
     lock table never fills up.",
    "The simulated PostgreSQL scans whole tables and evaluates conditions from left to right. A real \
     server may use an index, so a lock function in a WHERE clause may lock different rows.",
    "The simulated PostgreSQL serves the sessions that wait for a row in arrival order. On a real \
     server, those sessions can race when the row becomes free.",
    "After a crash, a real PostgreSQL sequence may skip values. A simulated sequence skips none. It \
     loses exactly the draws since the last commit that wrote or drew. A real one can lose fewer or more.",
];
