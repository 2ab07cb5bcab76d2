//! Why a statement does not start, and the error codes that only SQL can cause.

use std::fmt::Display;

use lockscope_core::systems::postgres::engine::SqlState;

use crate::transcript::NotModelled;

pub const OUT_OF_RANGE: SqlState = SqlState("22003");
pub const DIVISION_BY_ZERO: SqlState = SqlState("22012");
pub const INVALID_TEXT: SqlState = SqlState("22P02");
pub const NOT_NULL_VIOLATION: SqlState = SqlState("23502");
pub const CHECK_VIOLATION: SqlState = SqlState("23514");
pub const SYNTAX_ERROR: SqlState = SqlState("42601");
pub const AMBIGUOUS_COLUMN: SqlState = SqlState("42702");
pub const UNDEFINED_COLUMN: SqlState = SqlState("42703");
pub const UNDEFINED_FUNCTION: SqlState = SqlState("42883");
pub const UNDEFINED_TABLE: SqlState = SqlState("42P01");
pub const DUPLICATE_TABLE: SqlState = SqlState("42P07");
pub const INVALID_COLUMN_REFERENCE: SqlState = SqlState("42P10");

/// Why a statement does not start.
pub enum Rejection {
    /// PostgreSQL rejects the statement too.
    Error(SqlState),
    /// The model does not know what PostgreSQL does.
    NotModelled(NotModelled),
}

impl From<SqlState> for Rejection {
    fn from(state: SqlState) -> Rejection {
        Rejection::Error(state)
    }
}

/// The result of translating a piece of SQL.
pub type Planned<T> = Result<T, Rejection>;

/// Names a piece of SQL that is not modelled.
pub fn unmodelled<T>(kind: &str, sql: impl Display) -> Planned<T> {
    Err(Rejection::NotModelled(format!("{kind} `{sql}`")))
}

/// Names the first of these clauses that is present.
pub fn forbid(clauses: &[(bool, &str)]) -> Planned<()> {
    let present = clauses.iter().find(|clause| clause.0);
    present.map_or(Ok(()), |clause| unmodelled("the clause", clause.1))
}
