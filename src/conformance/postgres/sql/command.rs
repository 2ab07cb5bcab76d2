//! Sorts statements by what the server must do with them, and prepares queries for the engine.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::{Database, Isolation, Query, Statement};
use sqlparser::ast::{self, SetExpr, Statement as Sql, TransactionIsolationLevel as Level};

use super::catalog::Catalog;
use super::planner::{Attempt, Effect, Environment, Planner, Relation};
use super::rejection::{Planned, unmodelled};
use super::syntax::{call_parts, folded, is_default, literal_text, unqualified};
use super::types::{Column, duration};

/// The kind of a statement.
pub enum Command {
    /// A statement for [`prepare`].
    Query,
    /// A statement for [`define`](super::define).
    Define,
    /// Transaction control, with its command tag.
    Control(&'static str, Statement),
    /// `SELECT pg_sleep(…)` and nothing else.
    Sleep(Micros),
    Session(SessionCommand),
}

/// A statement that changes the state of its own session.
pub enum SessionCommand {
    SetIsolation(Isolation),
    /// `None` stands for the default.
    Set {
        name: String,
        value: Option<String>,
        is_local: bool,
    },
    /// `None` stands for all settings.
    Reset(Option<String>),
    DiscardAll,
    Listen(String),
    /// `None` stands for all channels.
    Unlisten(Option<String>),
    Notify {
        channel: String,
        payload: String,
    },
}

impl Command {
    pub fn of(sql: &Sql) -> Planned<Command> {
        use Command::Control;
        Ok(match sql {
            Sql::Query(query) => sleep(query).map_or(Command::Query, Command::Sleep),
            Sql::Insert(_) | Sql::Update(_) | Sql::Delete(_) => Command::Query,
            Sql::CreateTable(_)
            | Sql::CreateIndex(_)
            | Sql::Truncate(_)
            | Sql::CreateSequence { .. } => Command::Define,
            Sql::StartTransaction { modes, begin, .. } => {
                let tag = if *begin { "BEGIN" } else { "START TRANSACTION" };
                Control(tag, Statement::Begin(isolation(modes)?))
            }
            Sql::Commit { chain: false, .. } => Control("COMMIT", Statement::Commit),
            Sql::Rollback { chain: false, savepoint: None } => {
                Control("ROLLBACK", Statement::Rollback)
            }
            Sql::Rollback { chain: false, savepoint: Some(name) } => {
                Control("ROLLBACK", Statement::RollbackTo(folded(name).into()))
            }
            Sql::Savepoint { name } => {
                Control("SAVEPOINT", Statement::Savepoint(folded(name).into()))
            }
            Sql::ReleaseSavepoint { name } => {
                Control("RELEASE", Statement::ReleaseSavepoint(folded(name).into()))
            }
            _ => Command::Session(SessionCommand::of(sql)?),
        })
    }
}

impl SessionCommand {
    /// Whether the command's effect ends with the transaction.
    pub fn is_local(&self) -> bool {
        matches!(self, Self::SetIsolation(_) | Self::Set { is_local: true, .. })
    }

    fn of(sql: &Sql) -> Planned<SessionCommand> {
        Ok(match sql {
            Sql::Set(ast::Set::SetTransaction { modes, snapshot: None, session: false }) => {
                Self::SetIsolation(isolation(modes)?)
            }
            Sql::Set(ast::Set::SingleAssignment { scope, variable, values, .. }) => {
                let value = match &values[..] {
                    [value] if is_default(value) => None,
                    [ast::Expr::Identifier(word)] => Some(folded(word)),
                    [value] => Some(literal_text(value)?.into()),
                    _ => return unmodelled("the statement", sql),
                };
                let is_local = *scope == Some(ast::ContextModifier::Local);
                Self::Set { name: unqualified(variable)?, value, is_local }
            }
            Sql::Reset(ast::ResetStatement { reset: ast::Reset::ALL }) => Self::Reset(None),
            Sql::Reset(ast::ResetStatement { reset: ast::Reset::ConfigurationParameter(name) }) => {
                Self::Reset(Some(unqualified(name)?))
            }
            Sql::Discard { object_type: ast::DiscardObject::ALL } => Self::DiscardAll,
            Sql::LISTEN { channel } => Self::Listen(folded(channel)),
            Sql::UNLISTEN { channel } => {
                Self::Unlisten(Some(folded(channel)).filter(|it| it != "*"))
            }
            Sql::NOTIFY { channel, payload } => Self::Notify {
                channel: folded(channel),
                payload: payload.clone().unwrap_or_default(),
            },
            _ => return unmodelled("the statement", sql),
        })
    }
}

fn isolation(modes: &[ast::TransactionMode]) -> Planned<Isolation> {
    use ast::TransactionMode::IsolationLevel;
    modes.iter().try_fold(Isolation::ReadCommitted, |_, mode| match mode {
        IsolationLevel(Level::ReadCommitted | Level::ReadUncommitted) => {
            Ok(Isolation::ReadCommitted)
        }
        IsolationLevel(Level::RepeatableRead) => Ok(Isolation::RepeatableRead),
        _ => unmodelled("the transaction mode", mode),
    })
}

fn sleep(query: &ast::Query) -> Option<Micros> {
    let SetExpr::Select(select) = &*query.body else { return None };
    let [ast::SelectItem::UnnamedExpr(ast::Expr::Function(call))] = &select.projection[..] else {
        return None;
    };
    let (name, args) = call_parts(call).ok()?;
    let ("pg_sleep", [seconds]) = (name.as_str(), &args[..]) else { return None };
    let span = duration(literal_text(seconds).ok()?, "s").ok()?;
    (query.to_string() == format!("SELECT {call}")).then_some(span)
}

/// A query that the engine can run.
#[derive(Clone)]
pub struct Prepared {
    pub statement: Statement,
    /// The command tag without the row count.
    pub verb: &'static str,
    /// Empty if the query returns no rows to its client.
    pub columns: Vec<Column>,
    attempt: Rc<RefCell<Attempt>>,
}

impl Prepared {
    /// Takes what the finished query asks of the server.
    pub fn take_effects(&self) -> Vec<Effect> {
        self.attempt.take().effects
    }
}

/// Translates `SELECT`, `VALUES`, `INSERT`, `UPDATE` or `DELETE`.
pub fn prepare(
    sql: &Sql,
    catalog: &Catalog,
    database: &Database,
    environment: &Environment,
) -> Planned<Prepared> {
    let mut planner = Planner::new(catalog, database, environment);
    let Relation { columns, rows } = match sql {
        Sql::Query(query) => planner.query(query)?,
        _ => planner.nested(|planner| planner.modify(sql))?,
    };
    let (attempt, writers) = (planner.attempt.clone(), planner.writers);
    let query = Query::Computed(Rc::new(move |cx| {
        attempt.replace(Attempt::default());
        let result = rows(cx, &[])?;
        for writer in &writers {
            writer(cx, &[])?;
        }
        Ok(result)
    }));
    let statement = Statement::Query(query.into());
    Ok(Prepared { statement, verb: verb(sql), columns, attempt: planner.attempt })
}

fn verb(sql: &Sql) -> &'static str {
    match sql {
        Sql::Insert(_) => "INSERT 0",
        Sql::Update(_) => "UPDATE",
        Sql::Delete(_) => "DELETE",
        Sql::Query(query) => match &*query.body {
            SetExpr::Insert(write) | SetExpr::Update(write) | SetExpr::Delete(write) => verb(write),
            _ => "SELECT",
        },
        _ => "SELECT",
    }
}
