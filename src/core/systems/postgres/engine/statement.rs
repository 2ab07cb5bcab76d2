//! Statements as typed operations, and their answers.

use std::rc::Rc;

use crate::judge::Mode;

/// A session, which PostgreSQL serves with one backend process. Sessions count from 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SessionId(pub u32);

/// A table, in the order of creation and from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TableId(pub usize);

/// A sequence, in the order of creation and from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SequenceId(pub usize);

/// The value of a column or an expression. `Null` sorts last, as in PostgreSQL.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[allow(missing_docs, reason = "the names are SQL's")]
pub enum Value {
    Bool(bool),
    Int(i64),
    Text(Rc<str>),
    Null,
}

/// The values of one row, by column.
pub type Row = Vec<Value>;

/// The code of an error or a warning.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SqlState(pub &'static str);

#[allow(missing_docs, reason = "the names are PostgreSQL's")]
impl SqlState {
    pub const WARNING: SqlState = SqlState("01000");
    pub const CONNECTION_DOES_NOT_EXIST: SqlState = SqlState("08003");
    pub const CARDINALITY_VIOLATION: SqlState = SqlState("21000");
    pub const OUT_OF_RANGE: SqlState = SqlState("22003");
    pub const UNIQUE_VIOLATION: SqlState = SqlState("23505");
    pub const ACTIVE_TRANSACTION: SqlState = SqlState("25001");
    pub const NO_ACTIVE_TRANSACTION: SqlState = SqlState("25P01");
    pub const IN_FAILED_TRANSACTION: SqlState = SqlState("25P02");
    pub const INVALID_SAVEPOINT: SqlState = SqlState("3B001");
    pub const SERIALIZATION_FAILURE: SqlState = SqlState("40001");
    pub const DEADLOCK_DETECTED: SqlState = SqlState("40P01");
    pub const LOCK_NOT_AVAILABLE: SqlState = SqlState("55P03");
}

/// Why a query does not run to its end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Interrupt {
    /// The query fails.
    Error(SqlState),
    /// The query waits for a lock. An expression only passes this on from its [`Context`].
    Wait,
}

/// What an expression can ask of the database.
pub trait Context {
    /// Calls a built-in function.
    fn call(&mut self, function: Function) -> Result<Value, Interrupt>;
    /// Runs a subquery with the statement's snapshot.
    fn query(&mut self, query: &Query) -> Result<Vec<Row>, Interrupt>;
}

/// An expression over one row. A statement that has waited evaluates its expressions again.
pub type Expr = Rc<dyn Fn(&mut dyn Context, &[Value]) -> Result<Value, Interrupt>>;

/// The key of an advisory lock. Keys of different forms never collide.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AdvisoryKey {
    /// One `bigint`.
    Single(i64),
    /// Two `integer`s.
    Pair(i32, i32),
}

/// How long a lock lasts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scope {
    /// Until the session unlocks it or ends.
    Session,
    /// Until the transaction ends.
    Transaction,
}

/// A built-in function that depends on the database's state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Function {
    /// `pg_advisory_lock` and its variants. Returns true after any wait.
    Lock(AdvisoryKey, Mode, Scope),
    /// `pg_try_advisory_lock` and its variants.
    TryLock(AdvisoryKey, Mode, Scope),
    /// `pg_advisory_unlock`. Returns false, with a warning, if the session has no such lock.
    Unlock(AdvisoryKey, Mode),
    /// `pg_advisory_unlock_all`.
    UnlockAll,
    /// `nextval`.
    NextValue(SequenceId),
    /// `pg_current_xact_id`.
    TransactionId,
    /// `pg_snapshot_xmin(pg_current_snapshot())`.
    SnapshotXmin,
}

/// What a query does about a row that another transaction has locked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are SQL's")]
pub enum WaitPolicy {
    Wait,
    NoWait,
    SkipLocked,
}

/// One key of `ORDER BY`: a direction and a column.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are SQL's")]
pub enum Order {
    Ascending(usize),
    Descending(usize),
}

/// `SELECT`, `UPDATE` or `DELETE` on one table.
#[derive(Clone)]
pub struct Scan {
    /// The table.
    pub table: TableId,
    /// `WHERE`.
    pub filter: Option<Expr>,
    /// `ORDER BY`. Without it, rows come in the order in which they were last written.
    pub order: Vec<Order>,
    /// `LIMIT`.
    pub limit: Option<usize>,
    /// What happens to each matching row.
    pub action: RowAction,
}

/// What a scan does to a matching row.
#[derive(Clone)]
pub enum RowAction {
    /// A plain `SELECT`.
    Read,
    /// `FOR UPDATE` or `FOR SHARE`.
    Lock(Mode, WaitPolicy),
    /// Sets these columns.
    Update(Vec<(usize, Expr)>),
    /// Deletes the row.
    Delete,
}

/// `ON CONFLICT`.
#[derive(Clone, Default)]
pub struct OnConflict {
    /// The index of the unique key that the clause covers. `None` covers all keys.
    pub key: Option<usize>,
    /// `DO UPDATE SET`, or empty for `DO NOTHING`. The expressions see the existing row's columns,
    /// followed by those of `excluded`.
    pub set: Vec<(usize, Expr)>,
    /// The `WHERE` of `DO UPDATE`, over the same columns.
    pub filter: Option<Expr>,
}

/// A query. It returns the whole rows that it has read, written or deleted.
#[derive(Clone)]
pub enum Query {
    /// `VALUES`, or a `SELECT` without a table.
    Values(Vec<Vec<Expr>>),

    /// `SELECT`, `UPDATE` or `DELETE`.
    Scan(Scan),
    /// Inserts the rows of another query, which supplies every column.
    Insert(TableId, Rc<Query>, Option<OnConflict>),
    /// Rows that the caller computes from other queries, such as a join.
    Computed(Computation),
}

type Computation = Rc<dyn Fn(&mut dyn Context) -> Result<Vec<Row>, Interrupt>>;

/// Which commits of other transactions a statement sees.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Isolation {
    /// Those before the statement.
    ReadCommitted,
    /// Those before the transaction's first query.
    RepeatableRead,
}

/// A statement. Outside a transaction block, a query is a transaction of its own.
#[derive(Clone)]
#[allow(missing_docs, reason = "the names are SQL's")]
pub enum Statement {
    Begin(Isolation),
    Commit,
    Rollback,
    Savepoint(Rc<str>),
    RollbackTo(Rc<str>),
    ReleaseSavepoint(Rc<str>),
    Query(Rc<Query>),
}

/// The result of a successful statement.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Answer {
    /// The query's rows. Their number is the row count.
    pub rows: Vec<Row>,
    /// The warnings, in order.
    pub warnings: Vec<SqlState>,
    /// The statement rolled its transaction back. So does the `COMMIT` of a failed transaction.
    pub rolled_back: bool,
}

/// How far a statement has come.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Progress {
    /// The statement succeeded.
    Done(Answer),
    /// The statement failed, and so did its transaction.
    Failed(SqlState),
    /// The statement waits for a lock. Until that ends, its session must execute nothing else.
    Waiting,
}
