//! Translates `FROM`: tables, system views, subqueries and joins.

use std::rc::Rc;

use lockscope_core::systems::postgres::engine::{Query, Row, RowAction, Scan, TableId, Value};
use sqlparser::ast::{self, BinaryOperator, Expr, JoinConstraint, JoinOperator, TableFactor};

use super::planner::{Planner, Relation, Rows};
use super::rejection::{Planned, forbid, unmodelled};
use super::syntax::{folded, literal_number, positional, unqualified};
use super::types::{Column, Type};
use super::views;

/// The most rows of `generate_series`. The engine searches tables and locks linearly.
const LONGEST_SERIES: u32 = 2_000;

/// The input of a query.
pub struct Source {
    /// The joined rows. Each starts with the row of the enclosing queries.
    pub rows: Rows,
    /// The table, if the input is just one.
    pub table: Option<TableId>,
}

impl Planner<'_> {
    /// Brings the columns of `FROM` into scope. `filter` is the query's `WHERE`.
    pub fn source(
        &mut self,
        from: &[ast::TableWithJoins],
        filter: Option<&Expr>,
    ) -> Planned<Source> {
        use JoinOperator::{Inner, Join, Left, LeftOuter};
        let mut inputs = Vec::new();
        for item in from {
            inputs.push((&item.relation, None, false));
            for join in &item.joins {
                let (on, is_outer) = match &join.join_operator {
                    Join(JoinConstraint::On(on)) | Inner(JoinConstraint::On(on)) => (on, false),
                    Left(JoinConstraint::On(on)) | LeftOuter(JoinConstraint::On(on)) => (on, true),
                    _ => return unmodelled("the join", join),
                };
                inputs.push((&join.relation, Some(on), is_outer));
            }
        }
        let mut source = Source { rows: Rc::new(|_, outer| Ok(vec![outer.to_vec()])), table: None };
        for &(factor, on, is_outer) in &inputs {
            let (right, table) = self.factor(factor, filter)?;
            source.table = table.filter(|_| inputs.len() == 1);
            source.rows = self.join(source.rows, right, on, is_outer)?;
        }
        Ok(source)
    }

    fn join(
        &mut self,
        left: Rows,
        right: Rows,
        on: Option<&Expr>,
        is_outer: bool,
    ) -> Planned<Rows> {
        let (on, width) = (self.condition(on)?, self.bindings.len());
        Ok(Rc::new(move |cx, outer| {
            let mut joined = Vec::new();
            for mut row in left(cx, outer)? {
                let before = joined.len();
                for other in right(cx, &row)? {
                    let both = [&row[..], &other].concat();
                    if on.holds(cx, &both)? {
                        joined.push(both);
                    }
                }
                if is_outer && joined.len() == before {
                    row.resize(width, Value::Null);
                    joined.push(row);
                }
            }
            Ok(joined)
        }))
    }

    fn factor(
        &mut self,
        factor: &TableFactor,
        filter: Option<&Expr>,
    ) -> Planned<(Rows, Option<TableId>)> {
        let (name, alias, (mut relation, table)) = match factor {
            TableFactor::Table {
                name, alias, args, sample: None, with_ordinality: false, ..
            } => {
                let name = unqualified(name)?;
                let input = match args {
                    None => self.named_relation(&name, filter)?,
                    Some(call) => (series(&name, &call.args, alias.as_ref())?, None),
                };
                (name, alias, input)
            }
            TableFactor::Derived { subquery, alias, .. } => {
                (String::new(), alias, (self.query(subquery)?, None))
            }
            _ => return unmodelled("the source", factor),
        };
        let is_partial = name.starts_with("pg_");
        let name = alias.as_ref().map_or(name, |alias| rename(&mut relation, alias));
        self.bind(&name, &relation.columns, is_partial);
        Ok((relation.rows, table))
    }

    fn named_relation(
        &self,
        name: &str,
        filter: Option<&Expr>,
    ) -> Planned<(Relation, Option<TableId>)> {
        if let Some((_, relation)) = self.common_tables.iter().rfind(|it| it.0 == name) {
            return Ok((relation.clone(), None));
        }
        // The real views also list table locks and background processes.
        let (columns, rows) = match name {
            "pg_locks" if filter.is_some_and(selects_advisory) => views::locks(self.database),
            "pg_locks" => return unmodelled("`pg_locks` without", "WHERE locktype = 'advisory'"),
            "pg_stat_activity" if filter.is_none() => {
                return unmodelled("`pg_stat_activity` without", "WHERE");
            }
            "pg_stat_activity" => views::activity(self.database, &self.environment.sessions),
            _ => {
                let (id, table) = self.catalog.table(name)?;
                let scan = Query::Scan(full_scan(id, RowAction::Read));
                let rows: Rows = Rc::new(move |cx, _| cx.query(&scan));
                return Ok((Relation { columns: table.columns.clone(), rows }, Some(id)));
            }
        };
        Ok((fixed(columns, rows), None))
    }

    /// Brings the queries of `WITH` into scope.
    pub fn with(&mut self, with: &ast::With) -> Planned<()> {
        forbid(&[(with.recursive, "WITH RECURSIVE"), (self.depth > 1, "WITH in a subquery")])?;
        for common in &with.cte_tables {
            let mut relation = self.query(&common.query)?;
            if !matches!(*common.query.body, ast::SetExpr::Select(_) | ast::SetExpr::Values(_)) {
                self.writers.push(relation.rows.clone());
            }
            self.common_tables.push((rename(&mut relation, &common.alias), relation));
        }
        Ok(())
    }
}

pub fn full_scan(table: TableId, action: RowAction) -> Scan {
    Scan { table, filter: None, order: Vec::new(), limit: None, action }
}

fn fixed(columns: Vec<Column>, rows: Vec<Row>) -> Relation {
    Relation { columns, rows: Rc::new(move |_, _| Ok(rows.clone())) }
}

/// Applies an alias to the columns, and returns the relation's new name.
fn rename(relation: &mut Relation, alias: &ast::TableAlias) -> String {
    for (column, renamed) in relation.columns.iter_mut().zip(&alias.columns) {
        column.name = folded(&renamed.name);
    }
    folded(&alias.name)
}

fn series(
    name: &str,
    args: &[ast::FunctionArg],
    alias: Option<&ast::TableAlias>,
) -> Planned<Relation> {
    let ("generate_series", &[first, last]) = (name, &positional(args)?[..]) else {
        return unmodelled("in `FROM`, this call of", name);
    };
    let (first, last): (i32, i32) = (literal_number(first)?, literal_number(last)?);
    if first.abs_diff(last) >= LONGEST_SERIES {
        return unmodelled(&format!("more than {LONGEST_SERIES} rows of"), name);
    }
    let name = alias.map_or(name.into(), |alias| folded(&alias.name));
    let rows = (first..=last).map(|number| vec![Value::Int(number.into())]);
    Ok(fixed(vec![Column { name, ty: Type::Int4 }], rows.collect()))
}

fn selects_advisory(filter: &Expr) -> bool {
    match filter {
        Expr::Nested(inner) => selects_advisory(inner),
        Expr::BinaryOp { left, op: BinaryOperator::And, right } => {
            selects_advisory(left) || selects_advisory(right)
        }
        Expr::BinaryOp { left, op: BinaryOperator::Eq, right } => {
            left.to_string().to_lowercase().ends_with("locktype")
                && right.to_string() == "'advisory'"
        }
        _ => false,
    }
}
