//! Parses `SELECT`, `INSERT`, `UPDATE` and `DELETE` on one table.
//!
//! A few forms that PostgreSQL rejects are the *short spelling* of a standard one: `==`, `now`,
//! `10s` and `insert into … set`. They mean the same as the standard form.

use super::engine::{Order, WaitPolicy};
use super::rows::{Assignments, Moment, RowStatement, RowVerb};
use super::sql_expressions::{
    Parsed, Scope, as_condition, expression, other_table, position, qualified,
};
use crate::sim::{Expr, LocalNames, Scanner, instead, local_name};
use crate::systems::Vocabulary;

pub(super) type ParseStatement =
    fn(&mut Scanner<'_>, &mut LocalNames, &Vocabulary) -> Parsed<RowStatement>;

/// Takes all these keywords if the first one comes next.
pub(super) fn phrase(s: &mut Scanner<'_>, words: &[&str]) -> Parsed<bool> {
    let found = s.peek_text().eq_ignore_ascii_case(words[0]);
    for word in words.iter().filter(|_| found) {
        demand(s, word)?;
    }
    Ok(found)
}

pub(super) fn demand(s: &mut Scanner<'_>, keyword: &str) -> Parsed<()> {
    if s.accept_keyword(keyword) { Ok(()) } else { Err(s.expected(&format!("`{keyword}`"))) }
}

/// Declares the locals that a faulty statement may have meant to set, so that the lines that use
/// them get no errors of their own.
pub(super) fn declare_outputs(code: &str, names: &mut LocalNames, known: &Vocabulary) {
    let (mut s, mut is_list) = (Scanner::new(code), false);
    while let Ok(token) = s.take("") {
        if position(&["SELECT", "RETURNING", "FROM"], token.text).is_some() {
            is_list = !token.text.eq_ignore_ascii_case("FROM");
        } else if is_list && token.text == "*" {
            for column in known.stored.tables.iter().flat_map(|table| &table.columns) {
                names.local(column);
            }
        } else if is_list && [",", ";", "", "from"].contains(&&*s.peek_text().to_ascii_lowercase())
        {
            names.local(token.text.rsplit('.').next().unwrap_or_default());
        }
    }
}

/// The local for a returned column. PostgreSQL ignores the case of the name after `AS`.
pub(super) fn output_local(names: &mut LocalNames, name: &str) -> usize {
    let known = position(&names.locals, name).map(|place| names.locals[place].clone());
    names.local(known.as_deref().unwrap_or(name))
}

pub(super) fn select(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<RowStatement> {
    // The columns can only be resolved once the table is known.
    let mut columns = s.clone();
    while !s.accept_keyword("FROM") {
        s.take("`FROM` and a table")?;
    }
    let mut table = TableParser::new(s, names, known, &AFTER_TABLE)?;
    table.filter(s, None)?;
    if phrase(s, &["ORDER", "BY"])? {
        table.order(s, &columns)?;
    }
    let limit = limit(s)?;
    let mut policy = None;
    if phrase(s, &["FOR", "UPDATE"])? {
        policy = Some(if phrase(s, &["SKIP", "LOCKED"])? {
            WaitPolicy::SkipLocked
        } else if s.accept_keyword("NOWAIT") {
            WaitPolicy::NoWait
        } else {
            WaitPolicy::Wait
        });
    }
    let limit = if limit.is_some() { limit } else { self::limit(s)? };
    if !columns.accept("1") {
        table.outputs(&mut columns)?;
    }
    demand(&mut columns, "FROM")?;
    Ok(RowStatement { limit, ..table.finish(RowVerb::Select(policy)) })
}

fn limit(s: &mut Scanner<'_>) -> Parsed<Option<usize>> {
    s.accept_keyword("LIMIT")
        .then(|| s.number("a number of rows").map(|rows| rows as usize))
        .transpose()
}

pub(super) fn insert(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<RowStatement> {
    let mut table = TableParser::new(s, names, known, &[])?;
    let values = table.values(s)?;
    let mut on_conflict = None;
    if phrase(s, &["ON", "CONFLICT"])? {
        let has_target = s.accept("(");
        if has_target && !(s.accept_keyword("ID") && s.accept(")")) {
            return Err(s.expected("`(id)`, because only that column is unique here"));
        }
        demand(s, "DO")?;
        let untargeted =
            s.expected("`NOTHING`; PostgreSQL updates only after `ON CONFLICT (id) DO`");
        if phrase(s, &["UPDATE", "SET"])? {
            if !has_target && !table.is_short {
                return Err(untargeted);
            }
            on_conflict = Some(table.assignments(s, table.columns, Some(&values))?);
            table.filter(s, Some(&values))?;
        } else {
            demand(s, "NOTHING")?;
            on_conflict = Some(Vec::new());
        }
    }
    table.returning(s, RowVerb::Insert(values, on_conflict))
}

pub(super) fn update(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<RowStatement> {
    let mut table = TableParser::new(s, names, known, &["SET"])?;
    demand(s, "SET")?;
    let set = table.assignments(s, table.columns, None)?;
    table.filter(s, None)?;
    table.returning(s, RowVerb::Update(set))
}

pub(super) fn delete(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<RowStatement> {
    demand(s, "FROM")?;
    let mut table = TableParser::new(s, names, known, &AFTER_TABLE)?;
    table.filter(s, None)?;
    table.returning(s, RowVerb::Delete)
}

/// What can follow the table of a `SELECT` or a `DELETE`.
const AFTER_TABLE: [&str; 8] = ["", ";", "WHERE", "ORDER", "LIMIT", "FOR", "RETURNING", "within"];

/// The table's alias. One without `AS` needs one of these words after it, so that a mistyped
/// keyword gets its own error.
fn alias(s: &mut Scanner<'_>, followers: &[&str]) -> Parsed<Option<String>> {
    const RESERVED: &str = "all and any as asc both case check column cross default desc distinct do \
        else end except false fetch from full group having in inner into is join left like not null \
        offset on only or outer right select set some table then to true union unique user using \
        values when with";
    let has_as = s.accept_keyword("AS");
    let name = s.peek_text();
    let is_name = name.starts_with(|c: char| c.is_alphabetic() || c == '_')
        && !name.contains(['.', '-'])
        && !RESERVED.split(' ').chain(AFTER_TABLE).any(|word| word.eq_ignore_ascii_case(name));
    if is_name && (has_as || position(followers, s.peek_second()).is_some()) {
        s.accept(name);
        return Ok(Some(name.into()));
    }
    if has_as { Err(s.expected("an alias for the table")) } else { Ok(None) }
}

type Excluded<'e> = Option<&'e [(usize, Expr)]>;

/// Parses the clauses of a statement on one table.
struct TableParser<'a> {
    table: usize,
    /// An alias hides the table's own name.
    name: String,
    columns: &'a [String],
    names: &'a mut LocalNames,
    /// The scenario's first rows.
    rows: &'a [Vec<i64>],
    /// The statement is an insert without `VALUES`. Its `DO UPDATE` needs no key and no table names.
    is_short: bool,
    moment: Option<Moment>,
    filter: Option<Expr>,
    order: Vec<Order>,
    outputs: Vec<(usize, usize)>,
}

impl<'a> TableParser<'a> {
    fn new(
        s: &mut Scanner<'_>,
        names: &'a mut LocalNames,
        known: &'a Vocabulary,
        followers: &[&str],
    ) -> Parsed<Self> {
        let tables = &known.stored.tables;
        let table =
            match position(&Vec::from_iter(tables.iter().map(|own| &*own.name)), s.peek_text()) {
                Some(table) => s.take("a table").map(|_| table)?,
                None => known.table(s)?,
            };
        let name = alias(s, followers)?.unwrap_or_else(|| tables[table].name.to_string());
        let (columns, rows) = (&tables[table].columns, &tables[table].rows);
        let (order, outputs) = (Vec::new(), Vec::new());
        Ok(TableParser {
            table,
            name,
            columns,
            names,
            rows,
            is_short: false,
            moment: None,
            filter: None,
            order,
            outputs,
        })
    }

    fn column(&self, s: &mut Scanner<'_>) -> Parsed<usize> {
        let token = s.take("the name of a column")?;
        let found = position(self.columns, token.text);
        found.or_else(|| position(self.columns, qualified(token.text, &self.name)?)).ok_or_else(
            || {
                let known = instead(token.text, "columns", self.columns.iter().map(String::as_str));
                let hint = other_table(token.text, &self.name).unwrap_or(known);
                s.wrong(token, format!("no column `{}`{hint}", token.text))
            },
        )
    }

    /// A column that is not among those before it.
    fn further_column(
        &self,
        s: &mut Scanner<'_>,
        mut before: impl Iterator<Item = usize>,
    ) -> Parsed<usize> {
        let twice = s.expected("each column at most once");
        let column = self.column(s)?;
        if before.any(|other| other == column) { Err(twice) } else { Ok(column) }
    }

    fn expression(
        &mut self,
        s: &mut Scanner<'_>,
        columns: &[String],
        excluded: Excluded<'_>,
    ) -> Parsed<Expr> {
        let scope = Scope {
            table: &self.name,
            columns,
            locals: &self.names.locals,
            excluded,
            rows: self.rows,
            is_short: self.is_short,
        };
        expression(s, &scope, &mut self.moment)
    }

    fn assignments(
        &mut self,
        s: &mut Scanner<'_>,
        row: &[String],
        excluded: Excluded<'_>,
    ) -> Parsed<Assignments> {
        let mut set: Assignments = Vec::new();
        while set.is_empty() || s.accept(",") {
            let column = self.further_column(s, set.iter().map(|own| own.0))?;
            s.demand_set(&self.columns[column])?;
            set.push((column, self.expression(s, row, excluded)?));
        }
        Ok(set)
    }

    /// What an insert gives its columns. The others get 0, or the next `id`.
    fn values(&mut self, s: &mut Scanner<'_>) -> Parsed<Assignments> {
        self.is_short =
            position(&["SET", "", ";", "ON", "RETURNING", "within"], s.peek_text()).is_some();
        if s.accept_keyword("SET") {
            return self.assignments(s, &[], None);
        } else if self.is_short || phrase(s, &["DEFAULT", "VALUES"])? {
            return Ok(Vec::new());
        }
        let mut columns = Vec::new();
        if s.accept("(") {
            while columns.is_empty() || s.accept(",") {
                columns.push(self.further_column(s, columns.iter().copied())?);
            }
            s.demand(")")?;
        }
        demand(s, "VALUES")?;
        s.demand("(")?;
        let named = columns.len();
        let columns = if named == 0 { (0..self.columns.len()).collect() } else { columns };
        let mut values = Vec::new();
        for (index, column) in columns.into_iter().enumerate() {
            if index > 0 && !s.accept(",") {
                if index >= named {
                    break;
                }
                return Err(s.expected(&format!("`,` and a value for `{}`", self.columns[column])));
            }
            if !s.accept_keyword("DEFAULT") {
                values.push((column, self.expression(s, &[], None)?));
            }
        }
        if !s.accept(")") {
            return Err(s.expected("`)`, with one value for each column"));
        } else if s.peek_text() == "," {
            return Err(s.expected("one row; give each further row an `INSERT` of its own"));
        }
        Ok(values)
    }

    fn filter(&mut self, s: &mut Scanner<'_>, excluded: Excluded<'_>) -> Parsed<()> {
        if s.accept_keyword("WHERE") {
            let start = s.clone();
            let condition = self.expression(s, self.columns, excluded)?;
            self.filter = Some(as_condition(condition, self.columns.len(), &start)?);
        }
        Ok(())
    }

    /// The column that the select list returns under this name.
    fn renamed(&self, name: &str, mut list: Scanner<'_>) -> Option<usize> {
        loop {
            let column = self.column(&mut list).ok()?;
            if list.accept_keyword("AS") && list.take("").ok()?.text.eq_ignore_ascii_case(name) {
                return Some(column);
            }
            list.demand(",").ok()?;
        }
    }

    /// In `ORDER BY`, a name of the select list comes before a column.
    fn order(&mut self, s: &mut Scanner<'_>, list: &Scanner<'_>) -> Parsed<()> {
        while self.order.is_empty() || s.accept(",") {
            let column = match self.renamed(s.peek_text(), list.clone()) {
                Some(column) => s.take("a name").map(|_| column)?,
                None => self.column(s)?,
            };
            let descends = !s.accept_keyword("ASC") && s.accept_keyword("DESC");
            self.order.push(if descends {
                Order::Descending(column)
            } else {
                Order::Ascending(column)
            });
        }
        Ok(())
    }

    fn outputs(&mut self, s: &mut Scanner<'_>) -> Parsed<()> {
        if s.accept("*") {
            self.outputs =
                self.columns.iter().map(|column| self.names.local(column)).enumerate().collect();
            return Ok(());
        }
        while self.outputs.is_empty() || s.accept(",") {
            let column = self.column(s)?;
            let local = if s.accept_keyword("AS") { local_name(s)? } else { &self.columns[column] };
            self.outputs.push((column, output_local(self.names, local)));
        }
        Ok(())
    }

    fn returning(mut self, s: &mut Scanner<'_>, verb: RowVerb) -> Parsed<RowStatement> {
        if s.accept_keyword("RETURNING") {
            self.outputs(s)?;
        }
        Ok(self.finish(verb))
    }

    fn finish(self, verb: RowVerb) -> RowStatement {
        let TableParser { table, columns, filter, mut order, outputs, moment, .. } = self;
        // PostgreSQL leaves the order of equal rows open. A run must be the same each time.
        order.push(Order::Ascending(0));
        RowStatement {
            table,
            width: columns.len(),
            verb,
            filter,
            order,
            limit: None,
            outputs,
            moment,
        }
    }
}
