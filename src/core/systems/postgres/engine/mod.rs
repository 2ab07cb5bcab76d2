//! The database engine: sessions, transactions, locks and rows. It has no clock and no network.
//!
//! The caller passes a [`Statement`] to [`Database::execute`], and gets an answer or a wait. After
//! every call that can free a lock, it calls [`Database::wake`] until that returns `None`.
//!
//! The caller owns names, types, defaults and timers. It calls [`Database::check_deadlock`] after
//! `deadlock_timeout`, and [`Database::fail`] after `lock_timeout` or `statement_timeout`.
//!
//! An [`Expr`] is a closure, so SQL's operators and functions stay out of the page's download.

mod database;
mod executor;
mod heap;
mod lock_manager;
mod session;
mod statement;

pub use database::Database;
pub use heap::{RowState, TableDef};
pub use lock_manager::{LockEntry, LockTag, TryRule};
pub use session::TransactionStatus;
pub use statement::{
    AdvisoryKey, Answer, Context, Expr, Function, Interrupt, Isolation, OnConflict, Order,
    Progress, Query, Row, RowAction, Scan, Scope, SequenceId, SessionId, SqlState, Statement,
    TableId, Value, WaitPolicy,
};
