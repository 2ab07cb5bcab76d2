//! A program's statements on the scenario's tables, and the engine's queries for them.

use std::cmp::Ordering;
use std::rc::Rc;

use super::engine::{
    Expr, Function, Interrupt, OnConflict, Order, Query, Row, RowAction, Scan, SequenceId,
    SqlState, TableId, Value, WaitPolicy,
};
use crate::judge::{Attempt, Guards, Mode, RowQuery, RowWrite, Section};
use crate::sim::{self, Binary, EventId, MsgId};

/// The work of copying a row, in instructions.
pub(super) const COPY_OF_ROW: u64 = 4;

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
    /// Its last key is the `id`.
    pub order: Vec<Order>,
    pub limit: Option<usize>,
    pub moment: Option<Moment>,
}

/// The moment that a statement takes for the time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Moment {
    /// `now()`
    TransactionStart,
    /// `statement_timestamp()`
    StatementStart,
    /// `clock_timestamp()`, which goes on during a wait for a lock.
    Evaluation,
}

/// The variable for the `clock_timestamp()` in a value of `excluded`, which is read before any wait.
pub(super) const PROPOSED_AT: usize = usize::MAX / 2;

/// One execution of a statement, with the values of the client's locals.
pub(super) struct RowCall {
    pub statement: Rc<RowStatement>,
    pub locals: Vec<i64>,
    /// The local that gets the number of rows.
    pub rowcount: Option<usize>,
    /// Only the judge uses these four.
    pub section: Section,
    pub attempt: Option<Attempt>,
    pub is_kept: bool,
    pub guards: Option<Rc<[sim::Expr]>>,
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

/// The variables below `width` as a set of columns, and whether any is a local.
fn inputs(expr: &sim::Expr, width: usize) -> (u64, bool) {
    let (mut columns, mut has_local) = (0, false);
    expr.places(&mut |place| match place < width {
        true => columns |= 1 << place.min(63),
        false => has_local |= place > width && place != PROPOSED_AT,
    });
    (columns, has_local)
}

/// Whether an expression only adds something to a column, or subtracts something from it.
fn is_summand(expr: &sim::Expr, column: usize) -> bool {
    let lacks_it = |other| inputs(other, column + 1).0 >> column.min(63) == 0;
    match expr {
        sim::Expr::Binary(Binary::Add, a, b) if lacks_it(a) => is_summand(b, column),
        sim::Expr::Binary(Binary::Add | Binary::Sub, a, b) => lacks_it(b) && is_summand(a, column),
        _ => *expr == sim::Expr::Var(column),
    }
}

impl RowCall {
    /// What the statement reads, for the judge.
    pub fn query(&self, now_ms: i64, snapshot: Option<EventId>) -> RowQuery {
        let RowStatement { table, width, filter, outputs, order, limit, verb, .. } =
            &*self.statement;
        let counts = self.rowcount.is_some() && *limit != Some(1);
        let skips = matches!(verb, RowVerb::Select(Some(WaitPolicy::SkipLocked)));
        let into = outputs.iter().fold(1 << 63, |all, output| all | 1 << output.1.min(63));
        let over_columns = |guard: &sim::Expr| {
            guard.replaced(&|place| match outputs.iter().find(|output| output.1 == place) {
                Some(output) => sim::Expr::Var(output.0),
                None => sim::Expr::Const(self.locals[place]),
            })
        };
        RowQuery {
            section: self.section,
            snapshot,
            table: *table as u16,
            filter: self.statement.bound_filter(now_ms, &self.locals),
            tested: filter.as_ref().map_or(0, |filter| inputs(filter, *width).0),
            returned: outputs.iter().fold(0, |all, output| all | 1 << output.0.min(63)),
            into: if self.is_kept { 0 } else { into },
            spans: !skips && (counts || !matches!(order[0], Order::Ascending(0))),
            guards: Guards(self.guards.as_ref().map(|all| all.iter().map(over_columns).collect())),
        }
    }

    /// The `id` that the condition demands, as in `WHERE id = job AND state = 0`.
    pub fn only_id(&self) -> Option<i64> {
        self.id_in(self.statement.filter.as_ref()?)
    }

    fn id_in(&self, condition: &sim::Expr) -> Option<i64> {
        let value = match condition {
            sim::Expr::Binary(Binary::And, a, b) => return self.id_in(a).or_else(|| self.id_in(b)),
            sim::Expr::Binary(Binary::Equal, a, b) if **a == sim::Expr::Var(0) => b,
            sim::Expr::Binary(Binary::Equal, a, b) if **b == sim::Expr::Var(0) => a,
            _ => return None,
        };
        let local = |place: usize| self.locals.get(place.checked_sub(self.statement.width + 1)?);
        let value = value.bound(&|place| local(place).copied());
        value.first_var().is_none().then(|| value.compute_strictly(&[]).ok())?
    }

    /// Whether the statement goes through all rows. `SKIP LOCKED` does so to name those it skips.
    pub fn scans(&self) -> bool {
        match self.statement.verb {
            RowVerb::Insert(..) => false,
            RowVerb::Select(Some(WaitPolicy::SkipLocked)) => true,
            _ => self.only_id().is_none(),
        }
    }

    /// The columns that an insert names, with their values.
    pub fn inserted(&self, now_ms: i64) -> Vec<(usize, i64)> {
        let RowVerb::Insert(values, _) = &self.statement.verb else { return Vec::new() };
        let mut variables = vec![now_ms];
        variables.extend_from_slice(&self.locals);
        values.iter().map(|(column, expr)| (*column, expr.eval(&variables))).collect()
    }

    /// What the statement writes, for the judge.
    pub fn write(&self, now_ms: i64, msg: MsgId, snapshot: Option<EventId>) -> Option<RowWrite> {
        let (attempt, verb) = (self.attempt?, &self.statement.verb);
        let (mut assigned, mut relative, mut computed) = (0, 0, 0);
        let (mut additive, mut sources) = (0, 0);
        match verb {
            RowVerb::Update(set) | RowVerb::Insert(_, Some(set)) if !set.is_empty() => {
                for (column, expr) in set {
                    let bit = 1 << (*column).min(63);
                    let (columns, has_local) = inputs(expr, self.statement.width);
                    assigned |= bit;
                    relative |= columns & bit;
                    computed |= if has_local { bit } else { 0 };
                    let adds = columns == bit && is_summand(expr, *column);
                    additive |= if adds { bit } else { 0 };
                    sources |= if adds { 0 } else { columns };
                }
            }
            RowVerb::Insert(values, _) => {
                let computes = values.iter().filter(|value| inputs(&value.1, 0).1);
                (assigned, computed) =
                    (u64::MAX, computes.fold(0, |all, value| all | 1 << value.0.min(63)));
            }
            _ => assigned = u64::MAX,
        }
        let (query, inserts) = (self.query(now_ms, snapshot), matches!(verb, RowVerb::Insert(..)));
        Some(RowWrite {
            attempt,
            msg,
            query,
            assigned,
            relative,
            computed,
            additive,
            sources,
            inserts,
        })
    }
}

impl RowStatement {
    /// The locals that the statement sends.
    pub fn locals(&self) -> Vec<usize> {
        let mut locals = Vec::new();
        self.each_variable(&mut |local| locals.extend(local));
        locals
    }

    /// Visits each variable of the statement's expressions. A column or the time has no local.
    fn each_variable(&self, visit: &mut dyn FnMut(Option<usize>)) {
        let (values, set) = match &self.verb {
            RowVerb::Insert(values, set) => (&values[..], set.as_deref().unwrap_or_default()),
            RowVerb::Update(set) => (&[][..], &set[..]),
            _ => Default::default(),
        };
        let on_rows =
            set.iter().map(|set| &set.1).chain(&self.filter).map(|expr| (expr, self.width));
        for (expr, width) in values.iter().map(|value| (&value.1, 0)).chain(on_rows) {
            expr.places(&mut |place| visit(place.checked_sub(width + 1)));
        }
    }

    /// The work of scanning a table of this size, in instructions.
    pub fn cost(&self, rows: u64) -> u64 {
        let write = match &self.verb {
            RowVerb::Update(set) => set.iter().map(|set| set.1.cost()).sum(),
            _ => 0,
        };
        rows * (COPY_OF_ROW + self.filter.as_ref().map_or(0, sim::Expr::cost) + write)
    }

    /// Whether one row comes before another.
    pub fn precedes(&self, one: &[i64], other: &Row) -> bool {
        let decided = self.order.iter().map(|order| match *order {
            Order::Ascending(column) => one[column].cmp(&int(&other[column])),
            Order::Descending(column) => int(&other[column]).cmp(&one[column]),
        });
        decided.fold(Ordering::Equal, Ordering::then).is_lt()
    }

    /// The condition over the row's columns alone. A local without a value is 0.
    pub fn bound_filter(&self, now_ms: i64, locals: &[i64]) -> Option<sim::Expr> {
        let known = |place: usize| match place.checked_sub(self.width)? {
            0 => Some(now_ms),
            _ if place == PROPOSED_AT => Some(now_ms),
            local => Some(locals.get(local - 1).copied().unwrap_or(0)),
        };
        self.filter.as_ref().map(|filter| filter.bound(&known))
    }

    /// A number that differs if the statement would write something else with these locals.
    pub fn content(&self, locals: &[i64]) -> i64 {
        let mut content = 0i64;
        self.each_variable(&mut |local| {
            let value = local.and_then(|local| locals.get(local));
            content = content.wrapping_mul(1_000_003).wrapping_add(*value.unwrap_or(&0));
        });
        content
    }

    pub fn query(&self, now_ms: i64, locals: &[i64]) -> Query {
        // After a wait, the engine puts the time behind the stored row and the proposed one.
        let rows = if matches!(self.verb, RowVerb::Insert(..)) { 2 } else { 1 };
        let clock = (self.moment == Some(Moment::Evaluation)).then_some(rows * self.width);
        let bind = |expr: &sim::Expr, wrap: fn(i64) -> Value| -> Expr {
            let expr = expr.bound(&|place| (place == PROPOSED_AT).then_some(now_ms));
            let (width, locals) = (self.width, locals.to_vec());
            Rc::new(move |_, row| {
                let mut variables: Vec<i64> = row.iter().take(width).map(int).collect();
                variables.push(clock.and_then(|place| row.get(place)).map_or(now_ms, int));
                variables.extend_from_slice(&locals);
                expr.compute_strictly(&variables)
                    .map(wrap)
                    .map_err(|_| Interrupt::Error(SqlState::OUT_OF_RANGE))
            })
        };
        let bind_all = |set: &Assignments| -> Vec<(usize, Expr)> {
            set.iter().map(|(column, expr)| (*column, bind(expr, Value::Int))).collect()
        };
        let table = TableId(self.table);
        let filter = self.filter.as_ref().map(|expr| bind(expr, |n| Value::Bool(n != 0)));
        let action = match &self.verb {
            RowVerb::Select(None) => RowAction::Read,
            RowVerb::Select(Some(policy)) => RowAction::Lock(Mode::Exclusive, *policy),
            RowVerb::Update(set) => RowAction::Update(bind_all(set)),
            RowVerb::Delete => RowAction::Delete,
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
        Query::Scan(Scan { table, filter, order: self.order.clone(), limit: self.limit, action })
    }
}
