//! What the server sends to a client.

use lockscope_core::systems::postgres::engine::{Row, SqlState, TransactionStatus};

use super::sql::Column;
use crate::transcript::NotModelled;

/// A message to a client.
#[derive(Clone, Debug)]
pub enum Message {
    Reply(Reply),
    Notification(Notification),
}

/// The reply to a statement.
#[derive(Clone, Debug)]
pub struct Reply {
    pub outcome: Outcome,
    pub warnings: Vec<SqlState>,
    /// `None` if the session has ended.
    pub status: Option<TransactionStatus>,
}

/// How a statement ended.
#[derive(Clone, Debug)]
pub enum Outcome {
    /// The command tag of a statement that counts no rows.
    Command(&'static str),
    /// A query's result. Without columns, the client learns only the number of rows.
    Rows {
        verb: &'static str,
        columns: Vec<Column>,
        rows: Vec<Row>,
    },
    Error(SqlState),
    /// The connection closed without an error from the server.
    Disconnected,
    NotModelled(NotModelled),
}

impl Outcome {
    /// Names a column whose values cannot be compared with a real server's, such as a timestamp.
    pub fn irreproducible(&self) -> Option<NotModelled> {
        let Outcome::Rows { columns, rows, .. } = self else { return None };
        let column = columns.iter().find(|it| !it.ty.is_reproducible() && !rows.is_empty())?;
        Some(format!("the value of `{}`, which has the type `{}`", column.name, column.ty.name()))
    }
}

/// The message of a `NOTIFY`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Notification {
    pub channel: String,
    pub payload: String,
}
