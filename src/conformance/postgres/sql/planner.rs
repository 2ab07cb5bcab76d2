//! The state of translating one statement: which names are in scope, and what they stand for.
//!
//! An expression sees one row. It holds the columns of all enclosing queries, then its own.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::{Context, Database, Row, SessionId, Value};

use super::aggregates::Aggregate;
use super::catalog::Catalog;
use super::rejection::{AMBIGUOUS_COLUMN, Planned, UNDEFINED_COLUMN, UNDEFINED_TABLE, unmodelled};
use super::typed::{Evaluated, Typed};
use super::types::Column;
use super::views::Activity;

/// Names that PostgreSQL resolves although no table declares them.
const SYSTEM_COLUMNS: [&str; 6] = ["ctid", "xmin", "xmax", "cmin", "cmax", "tableoid"];

/// What a statement can learn from its server.
pub struct Environment {
    pub session: SessionId,
    pub sessions: Vec<Activity>,
    pub transaction_start: Micros,
    /// The server's clock. It advances while the statement waits.
    pub clock: Rc<Cell<Micros>>,
}

/// What a statement asks its server to do.
#[derive(Clone)]
pub enum Effect {
    Cancel(SessionId),
    Terminate(SessionId),
    Notify { channel: String, payload: String },
}

/// The state of one attempt to run a statement. After a wait, the engine starts a new attempt.
#[derive(Default)]
pub struct Attempt {
    pub effects: Vec<Effect>,
    /// The rows of the subqueries that run only once.
    results: BTreeMap<usize, Vec<Row>>,
}

/// Produces rows, given the row of the enclosing queries.
pub type Rows = Rc<dyn Fn(&mut dyn Context, &[Value]) -> Evaluated<Vec<Row>>>;

/// A translated query.
#[derive(Clone)]
pub struct Relation {
    pub columns: Vec<Column>,
    pub rows: Rows,
}

/// A column that expressions can name.
pub struct Binding {
    pub table: String,
    pub column: Column,
    /// The nesting depth of its query.
    pub depth: usize,
    /// The table is a system view, so it has more columns than the model knows.
    pub is_partial: bool,
}

/// Translates one statement. The neighbouring files add the methods for each part of the grammar.
pub struct Planner<'a> {
    pub catalog: &'a Catalog,
    pub database: &'a Database,
    pub environment: &'a Environment,
    pub attempt: Rc<RefCell<Attempt>>,
    pub bindings: Vec<Binding>,
    pub depth: usize,
    /// The queries of `WITH`, by name.
    pub common_tables: Vec<(String, Relation)>,
    /// The queries of `WITH` that write. They run even if nothing reads them.
    pub writers: Vec<Rows>,
    /// The aggregates found so far. `None` in a clause that allows none.
    pub aggregates: Option<Vec<Aggregate>>,
    /// The first binding that the present query has used.
    first_used: usize,
    subqueries: usize,
}

impl<'a> Planner<'a> {
    pub fn new(catalog: &'a Catalog, database: &'a Database, environment: &'a Environment) -> Self {
        Planner {
            catalog,
            database,
            environment,
            attempt: Rc::default(),
            bindings: Vec::new(),
            depth: 0,
            common_tables: Vec::new(),
            writers: Vec::new(),
            aggregates: None,
            first_used: usize::MAX,
            subqueries: 0,
        }
    }

    /// Brings a table's columns into scope.
    pub fn bind(&mut self, table: &str, columns: &[Column], is_partial: bool) {
        for column in columns.iter().cloned() {
            self.bindings.push(Binding {
                table: table.into(),
                column,
                depth: self.depth,
                is_partial,
            });
        }
    }

    /// Resolves a column name in the innermost query that has it.
    pub fn resolve(&mut self, table: Option<&str>, name: &str) -> Planned<Typed> {
        let all = self.bindings.iter().enumerate().rev();
        let mut candidates = all.filter(|(_, it)| table.is_none_or(|table| table == it.table));
        let mut matches = candidates.clone().filter(|(_, it)| it.column.name == name);
        let Some((index, found)) = matches.next() else {
            if table.is_some() && candidates.clone().next().is_none() {
                return Err(UNDEFINED_TABLE.into());
            }
            let may_exist = SYSTEM_COLUMNS.contains(&name)
                || candidates.any(|(_, it)| it.is_partial || it.table == name);
            return if may_exist {
                unmodelled("the column", name)
            } else {
                Err(UNDEFINED_COLUMN.into())
            };
        };
        if matches.any(|(_, other)| other.depth == found.depth) {
            return Err(AMBIGUOUS_COLUMN.into());
        }
        self.first_used = self.first_used.min(index);
        Ok(Typed::column(found.column.ty, index).named(name))
    }

    /// Translates a query in a scope of its own. A query that uses no outer column runs only once,
    /// which matters if it takes locks.
    pub fn nested(
        &mut self,
        plan: impl FnOnce(&mut Self) -> Planned<Relation>,
    ) -> Planned<Relation> {
        let (width, common_tables) = (self.bindings.len(), self.common_tables.len());
        let aggregates = self.aggregates.take();
        let first_used = std::mem::replace(&mut self.first_used, usize::MAX);
        self.depth += 1;
        let Relation { columns, rows } = plan(self)?;
        self.depth -= 1;
        self.bindings.truncate(width);
        self.common_tables.truncate(common_tables);
        self.aggregates = aggregates;
        let is_correlated = self.first_used < width;
        self.first_used = self.first_used.min(first_used);
        let rows: Rows = Rc::new(move |cx, outer| rows(cx, &outer[..width]));
        Ok(Relation { columns, rows: if is_correlated { rows } else { self.once(rows) } })
    }

    fn once(&mut self, rows: Rows) -> Rows {
        self.subqueries += 1;
        let (attempt, number) = (self.attempt.clone(), self.subqueries);
        Rc::new(move |cx, outer| {
            if let Some(result) = attempt.borrow().results.get(&number) {
                return Ok(result.clone());
            }
            let result = rows(cx, outer)?;
            attempt.borrow_mut().results.insert(number, result.clone());
            Ok(result)
        })
    }
}
