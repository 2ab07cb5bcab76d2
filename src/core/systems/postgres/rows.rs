//! A program's statements on the scenario's tables, and the engine's queries for them.

use std::rc::Rc;

use super::engine::{
    Expr, Function, OnConflict, Order, Query, RowAction, Scan, SequenceId, TableId, Value,
    WaitPolicy,
};
use crate::judge::Mode;
use crate::sim;

/// Columns with their new values.
pub(super) type Assignments = Vec<(usize, sim::Expr)>;

/// The variables of an expression are the row's columns if there is a row, `now`, and the locals.
pub(super) struct RowStatement {
    /// The index of the table, which is also that of its sequence.
    pub table: usize,
    pub width: usize,
    pub verb: RowVerb,
    pub filter: Option<sim::Expr>,
    /// Each returned column, with the local that receives it.
    pub outputs: Vec<(usize, usize)>,
}

pub(super) enum RowVerb {
    /// With a policy, `FOR UPDATE`.
    Select(Option<WaitPolicy>),
    /// The values, and those of `ON CONFLICT`. `DO NOTHING` has none.
    Insert(Assignments, Option<Assignments>),
    Update(Assignments),
    Delete,
}

/// The value of a column. A scenario stores only integers.
pub(super) fn int(value: &Value) -> i64 {
    if let Value::Int(number) = value { *number } else { 0 }
}

pub(super) fn call(function: Function) -> Expr {
    Rc::new(move |context, _| context.call(function))
}

pub(super) fn constant(number: i64) -> Expr {
    Rc::new(move |_, _| Ok(Value::Int(number)))
}

impl RowStatement {
    pub fn query(&self, now_ms: i64, locals: &[i64]) -> Query {
        let bind = |expr: &sim::Expr, wrap: fn(i64) -> Value| -> Expr {
            let (expr, width, locals) = (expr.clone(), self.width, locals.to_vec());
            Rc::new(move |_, row| {
                let mut variables: Vec<i64> = row.iter().take(width).map(int).collect();
                variables.push(now_ms);
                variables.extend_from_slice(&locals);
                Ok(wrap(expr.eval(&variables)))
            })
        };
        let bind_all = |set: &Assignments| -> Vec<(usize, Expr)> {
            set.iter().map(|(column, expr)| (*column, bind(expr, Value::Int))).collect()
        };
        let table = TableId(self.table);
        let filter = self.filter.as_ref().map(|expr| bind(expr, |n| Value::Bool(n != 0)));
        let (action, limit) = match &self.verb {
            RowVerb::Select(None) => (RowAction::Read, Some(1)),
            RowVerb::Select(Some(policy)) => (RowAction::Lock(Mode::Exclusive, *policy), Some(1)),
            RowVerb::Update(set) => (RowAction::Update(bind_all(set)), None),
            RowVerb::Delete => (RowAction::Delete, None),
            RowVerb::Insert(values, on_conflict) => {
                let mut row = vec![constant(0); self.width];
                row[0] = call(Function::NextValue(SequenceId(self.table)));
                for (column, expr) in bind_all(values) {
                    row[column] = expr;
                }
                let clause = |set| OnConflict { key: None, set: bind_all(set), filter };
                let values = Rc::new(Query::Values(vec![row]));
                return Query::Insert(table, values, on_conflict.as_ref().map(clause));
            }
        };
        Query::Scan(Scan { table, filter, order: vec![Order::Ascending(0)], limit, action })
    }
}
