//! Translates `INSERT`, `UPDATE` and `DELETE`. No query encloses them, so there is no outer row.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_core::systems::postgres::engine::{
    Expr, OnConflict, Query, Row, RowAction, TableId, Value,
};
use sqlparser::ast::{self, ConflictTarget, OnConflictAction, SetExpr, TableFactor};

use super::catalog::{ColumnDefault, Table};
use super::from::full_scan;
use super::planner::{Planner, Relation, Rows};
use super::rejection::{INVALID_COLUMN_REFERENCE, Planned, SYNTAX_ERROR, forbid, unmodelled};
use super::select::{filtered, is_bare, projected, scanned, values_width};
use super::syntax::{folded, is_default, unqualified};
use super::typed::{Typed, evaluate};

impl<'a> Planner<'a> {
    /// Without `RETURNING`, the result has an empty row for each row that the statement wrote.
    pub fn modify(&mut self, statement: &ast::Statement) -> Planned<Relation> {
        let (rows, returning) = match statement {
            ast::Statement::Insert(insert) => (self.insert(insert)?, &insert.returning),
            ast::Statement::Update(update) => (self.update(update)?, &update.returning),
            ast::Statement::Delete(delete) => (self.delete(delete)?, &delete.returning),
            _ => return unmodelled("the statement", statement),
        };
        Ok(projected(rows, self.select_list(returning.as_deref().unwrap_or_default())?))
    }

    fn target(&mut self, target: &ast::TableWithJoins) -> Planned<(TableId, &'a Table)> {
        let (TableFactor::Table { name, alias, args: None, .. }, []) =
            (&target.relation, &target.joins[..])
        else {
            return unmodelled("the target", target);
        };
        let name = unqualified(name)?;
        let (id, table) = self.catalog.table(&name)?;
        self.bind(&alias.as_ref().map_or(name, |alias| folded(&alias.name)), &table.columns, false);
        Ok((id, table))
    }

    fn delete(&mut self, delete: &ast::Delete) -> Planned<Rows> {
        forbid(&[(delete.using.is_some(), "USING"), (delete.limit.is_some(), "LIMIT")])?;
        let (id, _) = match &delete.from {
            ast::FromTable::WithFromKeyword(from) if from.len() == 1 => self.target(&from[0])?,
            _ => return Err(SYNTAX_ERROR.into()),
        };
        Ok(scanned(full_scan(id, RowAction::Delete), self.condition(delete.selection.as_ref())?))
    }

    fn update(&mut self, update: &ast::Update) -> Planned<Rows> {
        forbid(&[(update.limit.is_some(), "LIMIT")])?;
        let (id, table) = self.target(&update.table)?;
        let from = match &update.from {
            None => &[][..],
            Some(ast::UpdateTableFromKind::AfterSet(from)) => from,
            Some(ast::UpdateTableFromKind::BeforeSet(_)) => return Err(SYNTAX_ERROR.into()),
        };
        let joined = self.source(from, update.selection.as_ref())?.rows;
        let first_match = filtered(joined, self.condition(update.selection.as_ref())?, Some(1));
        Ok(updated(id, first_match, self.assignments(table, &update.assignments)?))
    }

    fn assignments(
        &mut self,
        table: &Table,
        list: &[ast::Assignment],
    ) -> Planned<Vec<(usize, Expr)>> {
        let mut set = Vec::new();
        for assignment in list {
            let ast::AssignmentTarget::ColumnName(name) = &assignment.target else {
                return unmodelled("the assignment", assignment);
            };
            let column = table.position(&unqualified(name)?)?;
            let value = self.unless_default(&assignment.value)?;
            set.push((column, self.stored(table, column, value)?.eval));
        }
        Ok(set)
    }

    fn unless_default(&mut self, expr: &ast::Expr) -> Planned<Option<Typed>> {
        if is_default(expr) { Ok(None) } else { self.expr(expr).map(Some) }
    }

    /// The given value or the column's default, in the column's type.
    fn stored(&mut self, table: &Table, column: usize, given: Option<Typed>) -> Planned<Typed> {
        let value = match (given, &table.defaults[column]) {
            (Some(value), _) => value,
            (None, ColumnDefault::Null) => Typed::null(),
            (None, ColumnDefault::Expr(expr)) => self.expr(expr)?,
            (None, ColumnDefault::Sequence(name)) => self.next_value(name)?,
        };
        value.assign(table.columns[column].ty)
    }

    fn insert(&mut self, insert: &ast::Insert) -> Planned<Rows> {
        let ast::TableObject::TableName(name) = &insert.table else {
            return unmodelled("the target", &insert.table);
        };
        forbid(&[(insert.overriding.is_some(), "OVERRIDING")])?;
        let name = unqualified(name)?;
        let (id, table) = self.catalog.table(&name)?;
        let mut input: Rows = Rc::new(|_, _| Ok(vec![Vec::new()]));
        let mut lists = Vec::new();
        match insert.source.as_deref().map(|query| (query, &*query.body)) {
            None => lists.push(self.whole_row(table, &[], Vec::new())?),
            Some((query, SetExpr::Values(values))) if is_bare(query) && query.with.is_none() => {
                values_width(values)?;
                for row in &values.rows {
                    let given = row.content.iter().map(|expr| self.unless_default(expr));
                    let given = given.collect::<Planned<_>>()?;
                    lists.push(self.whole_row(table, &insert.columns, given)?);
                }
            }
            Some((query, _)) => {
                let Relation { columns, rows } = self.query(query)?;
                let given =
                    columns.iter().zip(0..).map(|(it, index)| Some(Typed::column(it.ty, index)));
                lists.push(self.whole_row(table, &insert.columns, given.collect())?);
                input = rows;
            }
        }
        let name = insert.table_alias.as_ref().map_or(name, |it| folded(&it.alias));
        self.bind(&name, &table.columns, false);
        let on_conflict = insert.on.as_ref().map(|on| self.on_conflict(table, on)).transpose()?;
        Ok(Rc::new(move |cx, _| {
            // Rows go in one by one, so those after an error draw no value from a sequence.
            let mut inserted = Vec::new();
            for source in input(cx, &[])? {
                for list in &lists {
                    let row = evaluate(list, cx, &source)?;
                    let row = Query::Computed(Rc::new(move |_| Ok(vec![row.clone()])));
                    inserted.extend(cx.query(&Query::Insert(
                        id,
                        row.into(),
                        on_conflict.clone(),
                    ))?);
                }
            }
            Ok(inserted)
        }))
    }

    /// Puts the given values in the table's order, and adds the defaults.
    fn whole_row(
        &mut self,
        table: &Table,
        names: &[ast::ObjectName],
        given: Vec<Option<Typed>>,
    ) -> Planned<Vec<Typed>> {
        if given.len() > table.columns.len() || (!names.is_empty() && names.len() != given.len()) {
            return Err(SYNTAX_ERROR.into());
        }
        let mut row = vec![None; table.columns.len()];
        for (index, value) in given.into_iter().enumerate() {
            let column =
                names.get(index).map_or(Ok(index), |it| table.position(&unqualified(it)?))?;
            row[column] = value;
        }
        row.into_iter().enumerate().map(|(column, it)| self.stored(table, column, it)).collect()
    }

    fn on_conflict(&mut self, table: &Table, on: &ast::OnInsert) -> Planned<OnConflict> {
        let ast::OnInsert::OnConflict(clause) = on else { return Err(SYNTAX_ERROR.into()) };
        let key = match &clause.conflict_target {
            None => None,
            Some(ConflictTarget::Columns { columns, .. }) => {
                let columns = table.key(&columns.iter().map(folded).collect::<Vec<_>>())?;
                Some(
                    table
                        .keys
                        .iter()
                        .position(|key| key.1 == columns)
                        .ok_or(INVALID_COLUMN_REFERENCE)?,
                )
            }
            Some(ConflictTarget::OnConstraint(name)) => {
                let name = unqualified(name)?;
                let key = table.keys.iter().position(|key| key.0.as_ref() == Some(&name));
                Some(key.map_or_else(|| unmodelled("the constraint", name), Ok)?)
            }
        };
        match &clause.action {
            OnConflictAction::DoNothing => Ok(OnConflict { key, ..OnConflict::default() }),
            OnConflictAction::DoUpdate(_) if key.is_none() => Err(SYNTAX_ERROR.into()),
            OnConflictAction::DoUpdate(update) => {
                self.bind("excluded", &table.columns, false);
                let set = self.assignments(table, &update.assignments)?;
                let filter = Some(self.condition(update.selection.as_ref())?.eval);
                self.bindings.truncate(table.columns.len());
                Ok(OnConflict { key, set, filter })
            }
        }
    }
}

/// The joined rows of a running `UPDATE`.
#[derive(Default)]
struct Matches {
    /// The row that last passed the filter.
    current: Row,
    /// One row for each update so far.
    used: Vec<Row>,
}

/// Updates each row for which `first_match` finds a joined row. `SET` and `RETURNING` see the
/// columns of that row too.
fn updated(table: TableId, first_match: Rows, set: Vec<(usize, Expr)>) -> Rows {
    Rc::new(move |cx, _| {
        let matches = Rc::new(RefCell::new(Matches::default()));
        let mut joined_set: Vec<(usize, Expr)> = Vec::new();
        for (index, (column, value)) in set.iter().cloned().enumerate() {
            let matches = matches.clone();
            let value: Expr = Rc::new(move |cx, _| {
                let Matches { current, used } = &mut *matches.borrow_mut();
                if index == 0 {
                    used.push(current.clone());
                }
                value(cx, current)
            });
            joined_set.push((column, value));
        }
        let mut scan = full_scan(table, RowAction::Update(joined_set));
        let (first_match, found) = (first_match.clone(), matches.clone());
        scan.filter = Some(Rc::new(move |cx, row| {
            let Some(joined) = first_match(cx, row)?.pop() else { return Ok(Value::Bool(false)) };
            found.borrow_mut().current = joined;
            Ok(Value::Bool(true))
        }));
        let rows = cx.query(&Query::Scan(scan))?.into_iter().zip(matches.take().used);
        Ok(rows.map(|(new, joined)| [&new[..], &joined[new.len()..]].concat()).collect())
    })
}
