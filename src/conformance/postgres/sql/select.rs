//! Translates `SELECT` and `VALUES`.

use std::cmp::Ordering;
use std::rc::Rc;

use lockscope_core::judge::Mode;
use lockscope_core::systems::postgres::engine::{Order, Query, Row, RowAction, Scan, WaitPolicy};
use sqlparser::ast::{self, Expr, SelectItem, SetExpr};

use super::aggregates::Grouping;
use super::planner::{Planner, Relation, Rows};
use super::rejection::{INVALID_COLUMN_REFERENCE, Planned, SYNTAX_ERROR, forbid, unmodelled};
use super::syntax::{folded, literal_number, unqualified};
use super::typed::{Form, Typed, evaluate, unify};
use super::types::{Column, Type};

/// One key of `ORDER BY`.
struct SortKey {
    value: Typed,
    descending: bool,
}

impl Planner<'_> {
    pub fn query(&mut self, query: &ast::Query) -> Planned<Relation> {
        self.nested(|planner| {
            forbid(&[(query.fetch.is_some(), "FETCH")])?;
            if let Some(with) = &query.with {
                planner.with(with)?;
            }
            match &*query.body {
                SetExpr::Select(select) => planner.select(select, query),
                SetExpr::Values(values) if is_bare(query) => planner.values(values),
                SetExpr::Insert(write) | SetExpr::Update(write) | SetExpr::Delete(write)
                    if planner.bindings.is_empty() =>
                {
                    planner.modify(write)
                }
                _ => unmodelled("the query", query),
            }
        })
    }

    fn select(&mut self, select: &ast::Select, query: &ast::Query) -> Planned<Relation> {
        forbid(&[(select.distinct.is_some(), "DISTINCT"), (select.into.is_some(), "INTO")])?;
        let outer_width = self.bindings.len();
        let source = self.source(&select.from, select.selection.as_ref())?;
        let filter = self.condition(select.selection.as_ref())?;
        self.aggregates = Some(Vec::new());
        let list = self.select_list(&select.projection)?;
        let keys = self.sort_keys(query.order_by.as_ref(), &list)?;
        let grouping = self.grouping(select)?;
        let (offset, limit) = window(query.limit_clause.as_ref())?;
        let action = row_action(&query.locks)?;
        let rows = match (source.table, column_order(&keys, outer_width), grouping) {
            (Some(table), Some(order), None) => {
                scanned(Scan { table, filter: None, order, limit, action }, filter)
            }
            _ if !query.locks.is_empty() => {
                return unmodelled("row locks beyond a scan of one table, as in", query);
            }
            (_, _, None) if keys.is_empty() => filtered(source.rows, filter, limit),
            (_, _, None) => sorted(filtered(source.rows, filter, None), keys, limit),
            (_, _, Some(grouping)) => {
                let input = filtered(source.rows, filter, None);
                let groups: Rows = Rc::new(move |cx, outer| {
                    input(cx, outer).and_then(|rows| grouping.run(cx, outer, rows))
                });
                sorted(groups, keys, limit)
            }
        };
        // The rows before the offset still take their locks.
        let Relation { columns, rows } = projected(rows, list);
        let rows: Rows =
            Rc::new(move |cx, outer| Ok(rows(cx, outer)?.into_iter().skip(offset).collect()));
        Ok(Relation { columns, rows })
    }

    pub fn select_list(&mut self, items: &[SelectItem]) -> Planned<Vec<Typed>> {
        use ast::SelectItemQualifiedWildcardKind::ObjectName;
        let mut list = Vec::new();
        for item in items {
            match item {
                SelectItem::UnnamedExpr(expr) => list.push(self.expr(expr)?),
                SelectItem::ExprWithAlias { expr, alias } => {
                    list.push(self.expr(expr)?.named(&folded(alias)));
                }
                SelectItem::Wildcard(_) => list.extend(self.wildcard(None)?),
                SelectItem::QualifiedWildcard(ObjectName(table), _) => {
                    list.extend(self.wildcard(Some(&unqualified(table)?))?);
                }
                _ => return unmodelled("the output", item),
            }
        }
        Ok(list)
    }

    fn wildcard(&self, table: Option<&str>) -> Planned<Vec<Typed>> {
        let mut list = Vec::new();
        for (index, binding) in self.bindings.iter().enumerate() {
            if binding.depth == self.depth && table.is_none_or(|table| table == binding.table) {
                if binding.is_partial {
                    return unmodelled("all columns of", &binding.table);
                }
                list.push(Typed::column(binding.column.ty, index).named(&binding.column.name));
            }
        }
        Ok(list)
    }

    fn sort_keys(
        &mut self,
        clause: Option<&ast::OrderBy>,
        list: &[Typed],
    ) -> Planned<Vec<SortKey>> {
        let Some(clause) = clause else { return Ok(Vec::new()) };
        let ast::OrderByKind::Expressions(items) = &clause.kind else {
            return unmodelled("the clause", clause);
        };
        let mut keys = Vec::new();
        for item in items {
            let descending = match (&item.options.sort, item.options.nulls_first) {
                (None | Some(ast::OrderBySort::Asc), None) => false,
                (Some(ast::OrderBySort::Desc), None) => true,
                _ => return unmodelled("the order", item),
            };
            let output = match &item.expr {
                Expr::Identifier(name) => list.iter().find(|it| it.name == Some(folded(name))),
                Expr::Value(_) => {
                    let index = literal_number::<usize>(&item.expr)?.wrapping_sub(1);
                    Some(list.get(index).ok_or(INVALID_COLUMN_REFERENCE)?)
                }
                _ => None,
            };
            let value = output.cloned().map_or_else(|| self.expr(&item.expr), Ok)?;
            keys.push(SortKey { value, descending });
        }
        Ok(keys)
    }

    fn grouping(&mut self, select: &ast::Select) -> Planned<Option<Grouping>> {
        let having = self.condition(select.having.as_ref())?;
        let aggregates = self.aggregates.take().unwrap_or_default();
        let is_position = |key: &Expr| matches!(key, Expr::Value(_));
        let keys = match &select.group_by {
            ast::GroupByExpr::Expressions(keys, _) if !keys.iter().any(is_position) => {
                self.exprs(keys)?
            }
            other => return unmodelled("the clause", other),
        };
        let groups = !keys.is_empty() || !aggregates.is_empty() || select.having.is_some();
        Ok(groups.then_some(Grouping { keys, aggregates, having, width: self.bindings.len() }))
    }

    fn values(&mut self, values: &ast::Values) -> Planned<Relation> {
        let mut lists = vec![Vec::new(); values.rows.len()];
        let mut columns = Vec::new();
        for index in 0..values_width(values)? {
            let (ty, cells) =
                unify(self.exprs(values.rows.iter().map(|row| &row.content[index]))?)?;
            columns.push(Column { name: format!("column{}", index + 1), ty });
            lists.iter_mut().zip(cells).for_each(|(list, cell)| list.push(cell));
        }
        let rows: Rows =
            Rc::new(move |cx, outer| lists.iter().map(|list| evaluate(list, cx, outer)).collect());
        Ok(Relation { columns, rows })
    }
}

/// Whether no clause follows a query's body.
pub fn is_bare(query: &ast::Query) -> bool {
    query.order_by.is_none() && query.limit_clause.is_none() && query.fetch.is_none()
}

pub fn values_width(values: &ast::Values) -> Planned<usize> {
    let width = values.rows.first().map_or(0, |row| row.content.len());
    let is_even = values.rows.iter().all(|row| row.content.len() == width);
    if is_even { Ok(width) } else { Err(SYNTAX_ERROR.into()) }
}

/// The offset, and the number of rows to read including those before the offset.
fn window(clause: Option<&ast::LimitClause>) -> Planned<(usize, Option<usize>)> {
    match clause {
        None => Ok((0, None)),
        Some(ast::LimitClause::LimitOffset { limit, offset, .. }) => {
            let offset = offset.as_ref().map_or(Ok(0), |offset| literal_number(&offset.value))?;
            let limit = limit.as_ref().map(literal_number::<usize>).transpose()?;
            Ok((offset, limit.map(|limit| limit.saturating_add(offset))))
        }
        Some(other) => unmodelled("the clause", other),
    }
}

fn row_action(locks: &[ast::LockClause]) -> Planned<RowAction> {
    let lock = match locks {
        [] => return Ok(RowAction::Read),
        [lock] => lock,
        [_, second, ..] => return unmodelled("the second locking clause", second),
    };
    let mode = match lock.lock_type {
        ast::LockType::Share => Mode::Shared,
        ast::LockType::Update => Mode::Exclusive,
    };
    let policy = match lock.nonblock {
        None => WaitPolicy::Wait,
        Some(ast::NonBlock::Nowait) => WaitPolicy::NoWait,
        Some(ast::NonBlock::SkipLocked) => WaitPolicy::SkipLocked,
    };
    Ok(RowAction::Lock(mode, policy))
}

/// The order for the engine's scan, if every key is a column of the table.
fn column_order(keys: &[SortKey], outer_width: usize) -> Option<Vec<Order>> {
    let order = |key: &SortKey| {
        let Form::Column(index) = key.value.form else { return None };
        let direction = if key.descending { Order::Descending } else { Order::Ascending };
        index.checked_sub(outer_width).map(direction)
    };
    keys.iter().map(order).collect()
}

/// Leaves the filter to the engine, which checks a row again after waiting for its lock.
pub fn scanned(scan: Scan, filter: Typed) -> Rows {
    Rc::new(move |cx, outer| {
        let (mut scan, filter, prefix) = (scan.clone(), filter.eval.clone(), outer.to_vec());
        scan.filter = Some(Rc::new(move |cx, row| filter(cx, &[&prefix, row].concat())));
        Ok(cx.query(&Query::Scan(scan))?.iter().map(|row| [outer, row].concat()).collect())
    })
}

pub fn filtered(input: Rows, filter: Typed, limit: Option<usize>) -> Rows {
    Rc::new(move |cx, outer| {
        let mut rows = Vec::new();
        for row in input(cx, outer)? {
            if limit != Some(rows.len()) && filter.holds(cx, &row)? {
                rows.push(row);
            }
        }
        Ok(rows)
    })
}

fn sorted(input: Rows, keys: Vec<SortKey>, limit: Option<usize>) -> Rows {
    let values: Vec<Typed> = keys.iter().map(|key| key.value.clone()).collect();
    Rc::new(move |cx, outer| {
        let mut keyed: Vec<(Row, Row)> = Vec::new();
        for row in input(cx, outer)? {
            keyed.push((evaluate(&values, cx, &row)?, row));
        }
        keyed.sort_by(|(a, _), (b, _)| {
            let pairs = keys.iter().zip(a.iter().zip(b));
            let orders =
                pairs.map(|(key, (a, b))| if key.descending { b.cmp(a) } else { a.cmp(b) });
            orders.fold(Ordering::Equal, Ordering::then)
        });
        Ok(keyed.into_iter().map(|(_, row)| row).take(limit.unwrap_or(usize::MAX)).collect())
    })
}

pub fn projected(input: Rows, list: Vec<Typed>) -> Relation {
    let column = |output: &Typed| Column {
        name: output.name.clone().unwrap_or_else(|| "?column?".into()),
        ty: if output.ty == Type::Unknown { Type::Text } else { output.ty },
    };
    Relation {
        columns: list.iter().map(column).collect(),
        rows: Rc::new(move |cx, outer| {
            input(cx, outer)?.iter().map(|row| evaluate(&list, cx, row)).collect()
        }),
    }
}
